package io.minos.nemesis.fault.definition;

import io.minos.checker.history.index.FaultFacts;
import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.OperatorAction;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.network.Way;
import io.minos.nemesis.process.HostNeed;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Everything that the plan, the hunt, the shrinker and the checks know of a kind of fault. It stands in the class that
 * injects the fault, and {@link io.minos.nemesis.fault.FaultKind} has a line for it.
 */
public final class FaultDefinition {
    /** The part of a node that a fault hits. */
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
        List<Way> ways(Map<String, String> parameters, List<String> nodes, List<String> targets);
    }

    /** How a fault is injected, as far as other faults, the cluster's set-up or the machine matter for that. */
    public enum Mechanism {
        /** It attaches to the process, which can have only one tracer. */
        TRACER,
        /** It lets nothing pass its links for as long as it is in force. */
        BLOCKED_LINKS,
        /** It needs tc(8) on the nodes' hosts. */
        TRAFFIC_CONTROL,
        /** It needs disks that are devices which can fail. */
        DEVICES,
        /** It fills a small file system. */
        SMALL_DISKS,
        /** It drops what the recorder of a node's calls knows to be unsynced. */
        RECORDER,
        /** It fails or delays a system call, or crashes a process at one. */
        IO_POINTS,
        /** Its tracer tells the recorder which syncs have failed. */
        FAILED_SYNCS,
        /** It lets strace(1) hold a thread. */
        STRACE,
        /** It limits the time of processes by a cgroup or by signals. */
        CPU_LIMIT,
        /** It limits the memory of processes by a cgroup. */
        MEMORY_LIMIT,
        /** It replaces the clock functions in the memory of a process. */
        VDSO,
        /** It lets the packet filter choose packets at random. */
        RANDOM_PACKETS,
        /** It lets the packet filter duplicate packets. */
        COPIED_PACKETS,
        /** It lets the packet filter reject packets. */
        REJECTED_PACKETS
    }

    /** Collects a definition, which {@link #says} completes. */
    public static final class Builder {
        private final Part part;
        private final boolean breaks;
        private final Making making;
        private final List<Parameter<?>> parameters;
        private final Set<Capability> capabilities = EnumSet.noneOf(Capability.class);
        private final Set<FaultTrait> traits = EnumSet.noneOf(FaultTrait.class);
        private final Set<Mechanism> mechanisms = EnumSet.noneOf(Mechanism.class);
        private Function<Map<String, String>, FaultFacts> byParameters = given -> FaultFacts.of();
        private Optional<OperatorAction> action = Optional.empty();
        private Reach reach = FaultDefinition::links;
        private HostNeed need = HostNeed.NONE;
        private Optional<DrawRule> drawRule = Optional.empty();
        private String whyNotDrawn = "";
        private boolean forOneNode;

        private Builder(Part part, boolean breaks, Making making, List<Parameter<?>> parameters) {
            this.part = part;
            this.breaks = breaks;
            this.making = making;
            this.parameters = parameters;
        }

        /** States what every fault of this kind does to a store. */
        public Builder traits(FaultTrait... all) {
            Collections.addAll(traits, all);
            return this;
        }

        /** States what a fault does besides, depending on its parameters. */
        public Builder traitsBy(Function<Map<String, String>, FaultFacts> facts) {
            byParameters = facts;
            return this;
        }

        /** Declares what the fault needs of the cluster. */
        public Builder needs(Capability... all) {
            Collections.addAll(capabilities, all);
            return this;
        }

        /** Names the action that it needs of a store that declares each by itself. */
        public Builder performs(OperatorAction needed) {
            action = Optional.of(needed);
            return this;
        }

        /** Declares the programs that it needs on the nodes' hosts, beyond those of its mechanisms. */
        public Builder needing(HostNeed what) {
            need = what;
            return this;
        }

        public Builder by(Mechanism mechanism) {
            mechanisms.add(mechanism);
            return this;
        }

        /** Puts it on other ways than those between the targets and the other nodes. */
        public Builder on(Reach ways) {
            reach = ways;
            return this;
        }

        /** States that it acts on one node or on the cluster as a whole, so that a group is no target for it. */
        public Builder forOneNode() {
            forOneNode = true;
            return this;
        }

        /** States how a hunt draws it. */
        public Builder drawn(DrawRule rule) {
            drawRule = Optional.of(rule);
            return this;
        }

        /** @param reason follows the kind's name in a hunt's coverage */
        public Builder notDrawn(String reason) {
            whyNotDrawn = reason;
            return this;
        }

        /**
         * @param deed what happens, in a sentence for {@code minos faults}
         * @param help what {@code minos faults KIND} adds, with a paragraph on each line; one names the evidence
         */
        public FaultDefinition says(String deed, String... help) {
            return new FaultDefinition(
                    this, deed, Stream.of(help).flatMap(String::lines).toList());
        }
    }

    private final Builder stated;
    private final String deed;
    private final List<String> help;

    private FaultDefinition(Builder stated, String deed, List<String> help) {
        this.stated = stated;
        this.deed = deed;
        this.help = help;
    }

    /** Begins the definition of a fault that leaves nothing of this part of a node for another fault to hit. */
    public static Builder breaking(Part part, Making making, Parameter<?>... parameters) {
        return new Builder(part, true, making, List.of(parameters));
    }

    /** Begins the definition of a fault that other faults of this part of a node may overlap with. */
    public static Builder straining(Part part, Making making, Parameter<?>... parameters) {
        return new Builder(part, false, making, List.of(parameters));
    }

    public Part part() {
        return stated.part;
    }

    public boolean breaks(Part which) {
        return stated.breaks && stated.part == which;
    }

    /** Returns whether every fault of this kind has at least one of the traits. */
    public boolean has(FaultTrait... any) {
        return Stream.of(any).anyMatch(stated.traits::contains);
    }

    /** Returns what the history says of a fault with these parameters. */
    public FaultFacts facts(Map<String, String> parameters) {
        FaultFacts more = stated.byParameters.apply(parameters);
        Set<FaultTrait> traits = EnumSet.copyOf(stated.traits);
        traits.addAll(more.traits());
        return new FaultFacts(traits, more.amountsTo());
    }

    public boolean uses(Mechanism mechanism) {
        return stated.mechanisms.contains(mechanism);
    }

    /** Returns whether it keeps a process that lives on from running. */
    public boolean freezesProcess() {
        return breaks(Part.PROCESS) && has(FaultTrait.STALLS);
    }

    /** Returns whether it can have an effect only in a cluster of several nodes. */
    public boolean needsPeers() {
        return stated.part == Part.LINKS || stated.capabilities.contains(Capability.LEADER);
    }

    public boolean isForOneNode() {
        return stated.forOneNode;
    }

    public Optional<DrawRule> drawRule() {
        return stated.drawRule;
    }

    /** Returns the empty string for a kind that a hunt can draw. */
    public String whyNotDrawn() {
        return stated.whyNotDrawn;
    }

    public Making making() {
        return stated.making;
    }

    public Reach reach() {
        return stated.reach;
    }

    public List<Parameter<?>> parameters() {
        return stated.parameters;
    }

    public Set<Capability> capabilities() {
        return Collections.unmodifiableSet(stated.capabilities);
    }

    public Optional<OperatorAction> action() {
        return stated.action;
    }

    public HostNeed need() {
        return stated.need;
    }

    public String deed() {
        return deed;
    }

    public List<String> help() {
        return help;
    }

    public static List<Way> links(Map<String, String> given, List<String> nodes, List<String> targets) {
        NamedWays named = NamedWays.of(given);
        return named.isEmpty() ? Way.between(targets, nodes) : named.ways(false);
    }
}
