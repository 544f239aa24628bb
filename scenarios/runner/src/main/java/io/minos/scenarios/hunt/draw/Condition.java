package io.minos.scenarios.hunt.draw;

import io.minos.checker.measure.state.GeneralState;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Something that holds of a cluster for a while. Most bugs that a hunt misses need two conditions at once. */
public record Condition(String name, Dimension dimension) implements Comparable<Condition> {
    public static final Condition STARTING = situation(GeneralState.STARTING.text());
    public static final Condition CATCHING_UP = situation(GeneralState.CATCHING_UP.text());
    public static final Condition JUST_ELECTED = situation(GeneralState.JUST_ELECTED.text());
    public static final Condition AGED = new Condition("aged-store", Dimension.LOAD);
    public static final Condition LARGE_VALUES = new Condition("large-values", Dimension.LOAD);
    public static final Condition CONTENTION = new Condition("contention", Dimension.LOAD);
    /** It meets the conditions of the round that it ends. */
    public static final Condition BARE_MAJORITY = new Condition("bare-majority", Dimension.HEALING);

    /** A value is large if it has more bytes than this. */
    public static final int USUAL_VALUE_BYTES_MAX = 1 << 10;

    private static final Set<Condition> OF_PROCESS =
            of(FaultFamily.KILL, FaultFamily.POWER_CUT, FaultFamily.GRACEFUL_STOP, FaultFamily.STALL);
    private static final Set<Condition> OF_BROKEN_DISK = of(FaultFamily.DISK_ERROR, FaultFamily.FULL_DISK);

    /** What a condition is about. */
    public enum Dimension {
        FAULT,
        ACTION,
        SITUATION,
        LOAD,
        HEALING
    }

    public static Condition situation(String state) {
        return new Condition(state, Dimension.SITUATION);
    }

    private static Set<Condition> of(FaultFamily... families) {
        return Stream.of(families).map(FaultFamily::condition).collect(Collectors.toUnmodifiableSet());
    }

    /** Returns the name of the pair, which is the same in either order. */
    public String with(Condition other) {
        return name.compareTo(other.name) < 0 ? name + " + " + other.name : other.name + " + " + name;
    }

    /** Returns why no hunt combines the two conditions, if there is a reason. */
    public Optional<String> whyNeverWith(Condition other, boolean isReplicated) {
        return excludes(other, isReplicated).or(() -> other.excludes(this, isReplicated));
    }

    private Optional<String> excludes(Condition other, boolean isReplicated) {
        if (equals(FaultFamily.DAMAGED_FILES.condition())
                && other.dimension != Dimension.SITUATION
                && other.dimension != Dimension.LOAD) {
            return Optional.of("A cluster survives the loss of one node's files only while the other nodes are well.");
        } else if (isReplicated) {
            return Optional.empty();
        } else if (OF_PROCESS.contains(this) && OF_PROCESS.contains(other)) {
            return Optional.of("The store has only one process.");
        } else if (OF_BROKEN_DISK.contains(this)
                && (OF_BROKEN_DISK.contains(other) || other.equals(FaultFamily.SLOW_DISK.condition()))) {
            return Optional.of("The store has only one disk.");
        } else if (OF_BROKEN_DISK.contains(this) && (OF_PROCESS.contains(other) || other.equals(STARTING))) {
            return Optional.of("A store need not start on a disk that is full or fails.");
        }
        return Optional.empty();
    }

    @Override
    public int compareTo(Condition other) {
        return Comparator.comparing(Condition::dimension)
                .thenComparing(Condition::name)
                .compare(this, other);
    }
}
