package io.minos.nemesis.internal;

import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.disk.Devices;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.internal.network.NamedWays;
import io.minos.nemesis.network.Way;
import io.minos.nemesis.process.HostNeed;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * All that is particular to a kind of fault. It stands in the class that injects it, and {@link FaultKind} has a line for it.
 *
 * @param part of a node that it is about
 * @param breaks whether it leaves nothing of that part for another fault to hit
 * @param making in real runs
 * @param capabilities what it needs of the cluster
 * @param deed what happens, in a sentence for {@code minos faults}
 * @param devices whether the nodes' disks have to be devices that can fail
 */
public record FaultDefinition(Part part, boolean breaks, Making making, Reach reach, List<Parameter<?>> parameters, Set<Capability> capabilities, String deed, HostNeed need, boolean devices) {
    public enum Part {
        PROCESS("Processes"),
        DISK("Disks and files"),
        /** What connects it with other nodes. */
        LINKS("Network"),
        /** What connects it with clients. */
        CLIENTS("Network"),
        /** How it finds the address of a name. */
        NAMES("Network"),
        /** Its clock. */
        CLOCK("Clocks"),
        /** Its place among the members, or what operators do with the store. */
        MEMBERSHIP("Members and operators"),
        /** Whatever the user's commands reach. */
        COMMANDS("Your own");

        private final String heading;

        Part(String heading) {
            this.heading = heading;
        }

        /** In lists of kinds; parts may share one. */
        public String heading() {
            return heading;
        }
    }

    public interface Making {
        Fault fault(Injection it);
    }

    /** The ways that a fault of the network is on. */
    public interface Reach {
        List<Way> ways(FaultSpec spec, List<String> nodes, List<String> targets);
    }

    /** While it is in force no other fault can hit that part of the node. */
    public static FaultDefinition breaking(Part part, Making making, Parameter<?>... parameters) {
        return new FaultDefinition(part, true, making, FaultDefinition::links, List.of(parameters), Set.of(), "", HostNeed.NONE, false);
    }

    /** It hits that part of the node, and leaves it to others as well. */
    public static FaultDefinition straining(Part part, Making making, Parameter<?>... parameters) {
        return new FaultDefinition(part, false, making, FaultDefinition::links, List.of(parameters), Set.of(), "", HostNeed.NONE, false);
    }

    public boolean breaks(Part which) {
        return breaks && part == which;
    }

    /** Other ways than those between the targets and the other nodes. */
    public FaultDefinition on(Reach ways) {
        return new FaultDefinition(part, breaks, making, ways, parameters, capabilities, deed, need, devices);
    }

    /** Declares what the fault needs of the cluster. */
    public FaultDefinition needs(Capability first, Capability... others) {
        return new FaultDefinition(part, breaks, making, reach, parameters, EnumSet.of(first, others), deed, need, devices);
    }

    /** What {@code minos faults} says of it. */
    public FaultDefinition says(String sentence) {
        return new FaultDefinition(part, breaks, making, reach, parameters, capabilities, sentence, need, devices);
    }

    public FaultDefinition needing(HostNeed what) {
        return new FaultDefinition(part, breaks, making, reach, parameters, capabilities, deed, what, devices);
    }

    /** On disks that are made to fail. */
    public FaultDefinition onDevices() {
        return new FaultDefinition(part, breaks, making, reach, parameters, capabilities, deed, here -> Devices.missing(), true);
    }

    private static List<Way> links(FaultSpec spec, List<String> nodes, List<String> targets) {
        if (!spec.kind().definition().parameters().contains(NamedWays.LINKS)) {
            throw new IllegalStateException(spec.kind().text() + " is not of the network");
        }
        return spec.namesItsNodes() ? NamedWays.of(spec.parameters()).ways(false) : Way.between(targets, nodes);
    }
}
