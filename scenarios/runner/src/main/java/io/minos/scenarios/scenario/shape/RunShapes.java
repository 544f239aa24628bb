package io.minos.scenarios.scenario.shape;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.rule.counter.CounterWorkload;
import io.minos.checker.rule.durability.BallastWorkload;
import io.minos.checker.rule.lease.LeaseWorkload;
import io.minos.checker.rule.lease.LockWorkload;
import io.minos.checker.rule.register.RegisterWorkload;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.workload.shape.Shape;
import io.minos.checker.workload.shape.Shapes;
import io.minos.checker.workload.shape.draw.ShapedWorkload;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.definition.DrawRule;
import io.minos.reports.Caveats;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The shapes of a run are those that the scenario wants and the store accepts. */
public final class RunShapes {
    private static final int USUAL_VALUE_BYTES = 128 << 10;
    private static final int USUAL_KEY_BYTES = 64;
    private static final int MODEST_VALUE_BYTES = 1 << 10;

    private RunShapes() {}

    public static Shapes acceptedBy(StoreProgram program) {
        return ProgramProfile.of(program.profile())
                .whole()
                .accepts(program.name())
                .or(program instanceof Shapes.Declaring own ? own.accepts() : Shapes.NONE);
    }

    public static Shapes of(Scenario scenario, Shapes accepted) {
        // A flag may lower the store's limits.
        boolean mayBeLarge =
                hasRoomForLargeValues(scenario) && scenario.cluster().flags().isEmpty();
        Shapes sent = accepted.and(scenario.shapes()
                .map(Shapes::of)
                .orElseGet(() -> new Shapes(
                        Shapes.ALL.kinds(), mayBeLarge ? USUAL_VALUE_BYTES : MODEST_VALUE_BYTES, USUAL_KEY_BYTES)));
        // Stores differ in whether a watch shows a value that its own transaction overwrote.
        return scenario.workloads(WatchWorkload.class).findAny().isPresent() ? sent.without(Shape.REPEATED_KEYS) : sent;
    }

    /** Small disks, slow links and the JSON gateway have limits of their own. */
    public static boolean hasRoomForLargeValues(Scenario scenario) {
        return scenario.cluster().connections().gatewayPercent().orElse(0) == 0
                && scenario.cluster().diskBytes() >= 512 << 20
                && !scenario.faultKinds().contains(FaultKind.DATA_LIMIT)
                && scenario.faultKinds().stream()
                        .flatMap(kind -> kind.definition().drawRule().stream())
                        .allMatch(DrawRule::withLargeValues);
    }

    static List<ShapedWorkload> workloads(Scenario scenario) {
        return scenario.workloads().stream()
                .filter(ShapedWorkload.class::isInstance)
                .map(ShapedWorkload.class::cast)
                .toList();
    }

    /** Returns the shapes with just those of {@link ScriptedGenerator} that the scenario's workloads can have. */
    static Shapes withScripts(Shapes shapes, Scenario scenario) {
        boolean leases = scenario.workloads(LeaseWorkload.class).findAny().isPresent();
        boolean locks = scenario.workloads(LockWorkload.class).findAny().isPresent();
        Map<Shape, Boolean> scripted = Map.of(
                Shape.LOCK_MOVES,
                locks,
                Shape.ENDED_LEASES,
                leases || locks,
                Shape.LONG_LEASES,
                leases || locks,
                Shape.PREFIXES,
                leases || watchesRegisters(scenario));
        return new Shapes(
                Shapes.ALL.kinds().stream()
                        .filter(kind -> scripted.getOrDefault(kind, shapes.has(kind)))
                        .collect(Collectors.toSet()),
                shapes.valueBytes(),
                shapes.keyBytes());
    }

    static boolean watchesRegisters(Scenario scenario) {
        return scenario.workloads(WatchWorkload.class).findAny().isPresent()
                && scenario.workloads(RegisterWorkload.class).findAny().isPresent();
    }

    /** Adds to the facts of the run which shapes it draws, and which it leaves out. */
    public static void describe(Scenario scenario, Shapes accepted, ObjectNode facts) {
        List<ShapedWorkload> workloads = workloads(scenario);
        Shapes possible = workloads.isEmpty() ? Shapes.NONE : Shapes.ALL;
        if (workloads.stream().noneMatch(ShapedWorkload::mayRepeatKeys)) {
            possible = possible.without(Shape.REPEATED_KEYS);
        }
        if (scenario.workloads(CounterWorkload.class).findAny().isEmpty()) {
            possible = possible.without(Shape.DECREMENTS);
        }
        if (scenario.workloads(LeaseWorkload.class).findAny().isEmpty()) possible = possible.without(Shape.LEASE_MOVES);
        possible = withScripts(possible, scenario);
        if (workloads.stream().noneMatch(BallastWorkload.class::isInstance)) {
            possible = possible.without(Shape.REPEATED_VALUES);
        }
        of(scenario, accepted)
                .and(possible)
                .words()
                .forEach(word -> facts.withArray(Shapes.DRAWN).add(word));
        List<String> missing = of(scenario, accepted).missingOf(possible);
        if (!missing.isEmpty()) {
            facts.put(
                    Caveats.SKIPPED_SHAPES,
                    String.join(", ", missing)
                            + (accepted.equals(Shapes.NONE)
                                    ? "; 'minos doctor' finds those that the store accepts"
                                    : ""));
        }
    }
}
