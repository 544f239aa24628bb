package io.minos.checker.txn.isolation;

/**
 * An explanation of a history, as times on one line. Commits and losses have distinct odd times, and reads have even
 * ones.
 */
final class OrderCertificate {
    static final int NEVER = Integer.MAX_VALUE;

    /** Every time but {@link #NEVER} is below this one. */
    final int endTime;
    /** By transaction. */
    final int[] commits;

    final int[] snapshots;
    final int[] losses;
    /** By micro-operation; -1 unless it reads the state of a key. */
    final int[] points;

    OrderCertificate(int endTime, int[] commits, int[] snapshots, int[] losses, int[] points) {
        this.endTime = endTime;
        this.commits = commits;
        this.snapshots = snapshots;
        this.losses = losses;
        this.points = points;
    }
}
