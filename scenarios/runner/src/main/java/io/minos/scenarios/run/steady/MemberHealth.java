package io.minos.scenarios.run.steady;

import java.time.Duration;

/** What is known about one member. Its {@link SteadyState} guards and interprets the fields. */
final class MemberHealth {
    static final long NEVER = Long.MIN_VALUE;

    /** Probes of one kind that have failed in a row. */
    static final class Failures {
        /** A pause of Minos itself fails the probe that is under way, but not the next one. */
        private static final int PROBES_MIN = 2;

        private int count;
        private long firstSentNanos;
        private long lastEndedNanos;

        void add(long sentNanos, long endedNanos) {
            if (count++ == 0) firstSentNanos = sentNanos;
            lastEndedNanos = endedNanos;
        }

        void clear() {
            count = 0;
        }

        boolean haveLasted(Duration time) {
            return count >= PROBES_MIN && lastEndedNanos - firstSentNanos >= time.toNanos();
        }
    }

    final String name;
    final boolean hasClients;
    /** Reads that have failed although Minos's faults do not explain it. */
    final Failures reads = new Failures();
    /** Status requests that have failed for a reason that is the member's own. */
    final Failures ownStatus = new Failures();
    /** Status requests that have timed out while those of a peer have not, and that may have waited for peers. */
    final Failures relayedStatus = new Failures();

    long servedNanos = NEVER;
    long answeredNanos = NEVER;
    /** When the last probe of either kind failed. */
    long failedNanos = NEVER;
    /** How many of Minos's faults are in force on the member. */
    int faults;

    long healedNanos = NEVER;
    /** Whether the member has not served since an outage of the whole cluster that Minos's faults explain. */
    boolean sharesOutage;
    /** Whether the member has been reported as down, and not yet as up. */
    boolean isDown;

    MemberHealth(String name, boolean hasClients) {
        this.name = name;
        this.hasClients = hasClients;
    }

    /**
     * Returns when the member was last seen to serve. A response alone does not show that, because a client may have
     * sent its request to another member.
     */
    long seenNanos() {
        return hasClients ? Math.min(servedNanos, answeredNanos) : answeredNanos;
    }

    boolean isRecovering() {
        return faults == 0 && healedNanos != NEVER && seenNanos() <= healedNanos;
    }

    /** Returns whether an outage of this member is Minos's own doing. */
    boolean isHit() {
        return faults > 0 || isRecovering();
    }

    void clearFailures() {
        reads.clear();
        ownStatus.clear();
        relayedStatus.clear();
    }
}
