package io.minos.nemesis.fault;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** A narrow moment in the life of a cluster, for which a fault can wait. */
public sealed interface Moment {
    /**
     * It is now.
     *
     * @param follower whom it is about, if it is about one
     * @param detail how it is, for people
     * @param node where the event happened, if the moment is one
     */
    record Seen(Optional<String> follower, String detail, Optional<String> node) {
        public Seen(Optional<String> follower, String detail) {
            this(follower, detail, Optional.empty());
        }
    }

    /** Empty: not now, or nobody can tell. */
    Optional<Seen> in(ClusterState now);

    /** As in "once a leader was elected …". */
    String words();

    /** Returns its name in results and in coverage, such as {@code leaderElected}. */
    default String name() {
        String type = getClass().getSimpleName();
        return Character.toLowerCase(type.charAt(0)) + type.substring(1);
    }

    /** A leader was elected less than so long ago. */
    record LeaderElected(Duration within) implements Moment {
        public LeaderElected {
            requirePositive(within);
        }

        @Override
        public String words() {
            return "a leader was elected less than " + within.toMillis() + " ms ago";
        }

        @Override
        public Optional<Seen> in(ClusterState now) {
            return now.reign()
                    .filter(reign -> reign.age().compareTo(within) < 0)
                    .map(reign -> new Seen(
                            Optional.empty(),
                            reign.leader() + " was elected" + (reign.term() == 0 ? "" : " in term " + reign.term())
                                    + ", at most " + reign.age().toMillis() + " ms ago"));
        }
    }

    /** A follower has yet to apply so many entries. */
    record FollowerLags(long entries) implements Moment {
        public FollowerLags {
            if (entries < 1) {
                throw new IllegalArgumentException("a follower that lags is at least 1 entry behind, not " + entries);
            }
        }

        @Override
        public String words() {
            return "a follower was " + entries + " entries behind";
        }

        @Override
        public Optional<Seen> in(ClusterState now) {
            return now.lags().entrySet().stream()
                    .filter(lag -> lag.getValue() >= entries)
                    .max(Map.Entry.comparingByValue())
                    .map(lag -> new Seen(
                            Optional.of(lag.getKey()), lag.getKey() + " is " + lag.getValue() + " entries behind"));
        }
    }

    /** A follower is so far behind that the leader sends it a snapshot, which has not arrived yet. */
    record SnapshotOnItsWay() implements Moment {
        @Override
        public String words() {
            return "a snapshot was on its way to a follower";
        }

        @Override
        public Optional<Seen> in(ClusterState now) {
            return now.snapshotReceivers().stream()
                    .findFirst()
                    .map(follower -> new Seen(Optional.of(follower), "a snapshot is on its way to " + follower));
        }
    }

    /** The first of the leases that clients hold runs out within this time, unless it is renewed. */
    record LeaseEnds(Duration within) implements Moment {
        public LeaseEnds {
            requirePositive(within);
        }

        @Override
        public String words() {
            return "a lease was less than " + within.toMillis() + " ms from its end";
        }

        @Override
        public Optional<Seen> in(ClusterState now) {
            return now.leaseEnds()
                    .filter(left -> left.compareTo(within) < 0)
                    .map(left -> new Seen(Optional.empty(), "a lease expires in " + left.toMillis() + " ms"));
        }
    }

    /** Every node accepts writes. Later faults wait with the one that waits for this, so that none of them ends a hang. */
    record Recovered() implements Moment {
        @Override
        public String words() {
            return "every node served writes and reads";
        }

        @Override
        public Optional<Seen> in(ClusterState now) {
            return now.hasRecovered()
                    ? Optional.of(new Seen(Optional.empty(), "every node serves writes and reads"))
                    : Optional.empty();
        }
    }

    /** What Minos's own requests make a node do. */
    enum Work {
        COMPACTION,
        DEFRAGMENTATION,
        SNAPSHOT,
        MEMBERSHIP_CHANGE,
        LEADERSHIP_TRANSFER;

        /** Returns its name in scenario files. */
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** A moment that an event on one node begins. It is too short to be polled for. */
    sealed interface OnEvent extends Moment {
        /** Returns how long after the event the fault comes. */
        Duration delay();

        @Override
        default Optional<Seen> in(ClusterState now) {
            return now.await(this);
        }
    }

    /** A request for this work was sent {@code delay} ago, and has no response yet. */
    record During(Work work, Duration delay) implements OnEvent {
        public During {
            requireShort(delay);
        }

        @Override
        public String name() {
            return "during " + work.text();
        }

        @Override
        public String words() {
            return "a " + work.text() + " was in flight" + (delay.isZero() ? "" : " for " + delay.toMillis() + " ms");
        }
    }

    /** A request for this work succeeded {@code delay} ago. */
    record After(Work work, Duration delay) implements OnEvent {
        public After {
            requireShort(delay);
        }

        @Override
        public String name() {
            return "after " + work.text();
        }

        @Override
        public String words() {
            return "a " + work.text() + " had just succeeded";
        }
    }

    /** A node logged a line {@code delay} ago in which the regular expression is found. */
    record LogLine(String regex, Duration delay) implements OnEvent {
        private static final int CHARACTERS_MAX = 1000;

        public LogLine {
            requireShort(delay);
            if (regex.isEmpty() || regex.length() > CHARACTERS_MAX) {
                throw new IllegalArgumentException("logLine must have 1 to " + CHARACTERS_MAX + " characters");
            }
            try {
                Pattern.compile(regex);
            } catch (PatternSyntaxException e) {
                throw new IllegalArgumentException("logLine is not a regular expression: " + e.getDescription(), e);
            }
        }

        @Override
        public String words() {
            return "a node had logged a line that matches " + regex;
        }
    }

    /**
     * A step of an episode is due. The episode injects the fault itself, so no schedule can wait for this.
     *
     * @param state whose sign the episode has just seen; empty if the step follows no sign
     */
    record InEpisode(String state) implements OnEvent {
        @Override
        public Duration delay() {
            return Duration.ZERO;
        }

        @Override
        public String name() {
            return state.isEmpty() ? "episode" : state;
        }

        @Override
        public String words() {
            return "its step of an episode was due";
        }
    }

    private static void requireShort(Duration delay) {
        if (delay.isNegative() || delay.compareTo(Duration.ofSeconds(2)) > 0) {
            throw new IllegalArgumentException("delay must be from 0ms to 2s, not " + delay.toMillis() + "ms");
        }
    }

    private static void requirePositive(Duration within) {
        if (within.isNegative() || within.isZero()) {
            throw new IllegalArgumentException("a trigger's window must be positive, not " + within);
        }
    }
}
