package io.minos.nemesis.fault;

import io.minos.checker.history.index.FaultFacts;
import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.definition.CrashParameters;
import io.minos.nemesis.fault.definition.IoPointSpec;
import io.minos.nemesis.fault.definition.NamedWays;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.network.Way;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A fault as a value.
 *
 * @param parameters by the names that the {@link FaultKind} says; durations as {@code 200ms} or {@code 2s}, sizes as
 *     {@code 65536}, {@code 64KiB} or {@code 1MiB}
 * @param duration from active to heal; zero means until the end of the load
 * @param optional whether it may miss without making the run UNKNOWN: its moment does not come, it finds no target, or
 *     there is no evidence of an effect
 */
public record FaultSpec(FaultKind kind, Target target, Map<String, String> parameters, Trigger trigger,
        Duration duration, boolean optional) {
    /** @throws IllegalArgumentException a parameter is unknown or malformed; the message is for people */
    public FaultSpec {
        parameters = Collections.unmodifiableMap(new TreeMap<>(parameters));
        kind.check(parameters);
        Optional<String> group = target.choices().flatMap(choice -> choice.group().stream()).findFirst();
        if (group.isPresent() && kind.definition().isForOneNode()) {
            throw new IllegalArgumentException(kind.text() + " takes one node, so its target cannot be " + group.get());
        }
        if (duration.isNegative()) {
            throw new IllegalArgumentException(kind.text() + ": a duration cannot be negative: " + duration);
        }
        if (trigger.repetition().isPresent() && duration.isZero() && !(trigger instanceof Trigger.Storm)) {
            throw new IllegalArgumentException(kind.text() + ": one that repeats must end, so it needs a duration");
        }
    }

    /** Creates a fault that must take effect. */
    public FaultSpec(FaultKind kind, Target target, Map<String, String> parameters, Trigger trigger,
            Duration duration) {
        this(kind, target, parameters, trigger, duration, false);
    }

    /** Without parameters, at once, until healed. */
    public static FaultSpec of(FaultKind kind, Target target) {
        return new FaultSpec(kind, target, Map.of(), new Trigger.After(Duration.ZERO), Duration.ZERO);
    }

    public FaultSpec with(String parameter, String value) {
        Map<String, String> all = new TreeMap<>(parameters);
        all.put(parameter, value);
        return new FaultSpec(kind, target, all, trigger, duration, optional);
    }

    /** Returns the same fault with another duration. */
    public FaultSpec lasting(Duration other) {
        return new FaultSpec(kind, target, parameters, trigger, other, optional);
    }

    public boolean isOfStorm() {
        return trigger instanceof Trigger.Storm;
    }

    /** Returns the same fault with another target. */
    public FaultSpec withTarget(Target other) {
        return new FaultSpec(kind, other, parameters, trigger, duration, optional);
    }

    /** The same at a moment that it has waited for: where it has the choice, it hits the node that the moment is about. */
    public FaultSpec at(Moment.Seen moment) {
        if (target instanceof Target.Any && moment.node().isPresent()) {
            return withTarget(new Target.Named(List.of(moment.node().get())));
        }
        return target instanceof Target.Follower && moment.follower().isPresent()
                ? withTarget(new Target.Named(List.of(moment.follower().get())))
                : this;
    }

    /**
     * What a parameter says, or its default.
     *
     * @param type {@link Duration}, {@link Double} for a rate, {@link Integer} for a factor, {@link Long} for bytes, {@link Boolean} or {@link String}
     */
    public <T> T value(String parameter, Class<T> type) {
        return value(kind, parameter, type);
    }

    private <T> T value(FaultKind owner, String parameter, Class<T> type) {
        return type.cast(owner.parameter(parameter).in(parameters));
    }

    /** Returns what it does to a store, as the history states it. */
    public FaultFacts facts() {
        return kind.definition().facts(parameters);
    }

    /** Returns its own kind and those that it amounts to. Guarantees cover it only if they cover them all. */
    public List<FaultKind> kindsToCover() {
        return Stream.concat(Stream.of(kind), facts().amountsTo().stream().map(FaultKind::parse)).toList();
    }

    /** Returns the other kinds whose work it does and whose needs it has, as a torn write has those of a power cut. */
    public List<FaultKind> includedKinds() {
        List<FaultKind> kinds = new ArrayList<>();
        if (kind == FaultKind.IO_POINT) {
            IoPointSpec point = IoPointSpec.of(parameters);
            if (point.action().cutsPower()) kinds.add(FaultKind.POWER_CUT);
            switch (point.activity()) {
                case COMPACTION -> kinds.add(FaultKind.COMPACT);
                case DEFRAGMENTATION -> kinds.add(FaultKind.DEFRAGMENT);
                case SNAPSHOT -> kinds.add(FaultKind.SNAPSHOT);
                case LOAD, START -> { }
            }
        }
        if (CrashParameters.needDevices(parameters)) {
            kinds.add(FaultKind.READ_ONLY_DISK);
        }
        return kinds;
    }

    /** Returns the parameter by which it promotes a learner, if that is true. */
    public Optional<String> promotingParameter() {
        return kind.parameters().stream().map(Parameter::name)
                .filter(name -> (name.equals("learner") || name.equals("promote")) && value(name, Boolean.class))
                .findFirst();
    }

    /** Returns whether it stops its targets gracefully in whatever state they are, and starts them when it is healed. */
    public boolean stopsAtOnce() {
        return kind == FaultKind.ROLLING_RESTART && !Parameters.WAITS.in(parameters);
    }

    /** Returns whether it fills the store's quota, where the store has one. */
    public boolean fillsQuota() {
        return kind == FaultKind.DISK_FULL && Parameters.QUOTA.in(parameters);
    }

    /** Returns whether it damages files by a pattern or leaves the damage, which only some stores promise to bear. */
    public boolean needsDetection() {
        Set<FaultTrait> traits = facts().traits();
        return traits.contains(FaultTrait.DAMAGES_CHOSEN_FILES) || traits.contains(FaultTrait.LEAVES_DAMAGE);
    }

    /** Returns whether it is a command that is run on the target's host, and not on this machine. */
    public boolean runsOnHost() {
        return kind == FaultKind.COMMAND && Parameters.WHERE.in(parameters).equals("host");
    }

    /** Whether the parameters alone say which nodes are meant. */
    public boolean namesItsNodes() {
        return !NamedWays.of(parameters).isEmpty();
    }

    /** The nodes that the parameters name. */
    public List<String> namedNodes() {
        return NamedWays.of(parameters).nodes();
    }

    /** The ways that a fault of the network is about. */
    public List<Way> ways(List<String> nodes, List<String> targets) {
        if (!kind.needsPacketFilter() && !kind.needsClients()) {
            throw new IllegalStateException(kind.text() + " is not of the network");
        }
        return kind.definition().reach().ways(parameters, nodes, targets);
    }
}
