package io.minos.scenarios.run.schedule;

import io.minos.nemesis.fault.ActiveFault;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.MomentSensor;
import io.minos.nemesis.fault.Nemesis;
import java.util.List;
import java.util.Optional;

/** What injects and heals; the lanes of a schedule call it side by side. No call throws for what goes wrong with a fault. */
public interface Faults {
    /** A fault in force. */
    interface Injected {
        String describe();

        void heal();

        /** Returns the nodes that it hit; none if that is not known. */
        default List<String> targets() {
            return List.of();
        }
    }

    /** From now on no more nodes than these are under faults at a time; what would take more has no target. Called if the scenario has a blast radius. */
    default void keepTo(int nodes) {
        throw new UnsupportedOperationException("these faults know no blast radius");
    }

    /** Whether what it is aimed at is there now; a fault is kept back until then. */
    boolean hasTarget(FaultSpec spec);

    Injected inject(FaultSpec spec);

    /** @param known what was seen before, and is to be written down with it */
    default Injected inject(FaultSpec spec, List<Evidence> known) {
        return inject(spec);
    }

    /** Returns a sensor for the events that begin this moment; empty if they cannot be seen. */
    default Optional<MomentSensor> sensor(Moment.OnEvent moment) {
        return Optional.empty();
    }

    /** Returns, of the faults that never had their turn, those that count against the run. */
    default List<FaultSpec> missed(List<FaultSpec> neverInjected) {
        return neverInjected;
    }

    /** To be called about once a second while a fault is in force. */
    void observe();

    /** Heals whatever is not healed. */
    void healAll();

    /** Heals what would outlive Minos, which is being shut down. Called from another thread than the others. */
    default void healAtExit() {}

    /** Takes Minos's tracers off the nodes, so that a debugger can attach. */
    default void detach() {}

    /** Ends the faults in force after the nodes were killed for good. */
    default void dismiss() {}

    /** Those of a nemesis. */
    static Faults of(Nemesis nemesis) {
        return new Faults() {
            @Override
            public void keepTo(int nodes) {
                nemesis.keepTo(nodes);
            }

            @Override
            public boolean hasTarget(FaultSpec spec) {
                return nemesis.hasTarget(spec);
            }

            @Override
            public Injected inject(FaultSpec spec) {
                return inject(spec, List.of());
            }

            @Override
            public Injected inject(FaultSpec spec, List<Evidence> known) {
                ActiveFault fault = nemesis.inject(spec, known);
                return new Injected() {
                    @Override
                    public String describe() {
                        return fault.describe();
                    }

                    @Override
                    public List<String> targets() {
                        return fault.targets();
                    }

                    @Override
                    public void heal() {
                        nemesis.heal(fault);
                    }
                };
            }

            @Override
            public Optional<MomentSensor> sensor(Moment.OnEvent moment) {
                return Optional.of(nemesis.sensor(moment));
            }

            @Override
            public void observe() {
                nemesis.observe();
            }

            @Override
            public void healAll() {
                nemesis.healAll();
            }

            @Override
            public void healAtExit() {
                nemesis.healAtExit();
            }

            @Override
            public void detach() {
                nemesis.detach();
            }

            @Override
            public void dismiss() {
                nemesis.dismiss();
            }
        };
    }
}
