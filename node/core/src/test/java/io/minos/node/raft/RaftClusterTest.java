package io.minos.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code minos.raft.seeds} seeds from {@code minos.seed} on; {@code minos.raft.seed} runs one alone. */
final class RaftClusterTest {
    private static final long SEEDS = Long.getLong("minos.raft.seeds", Boolean.getBoolean("minos.deep") ? 5_000 : 300);

    @Test
    @Tag("long")
    @Tag("oracle")
    void clusters_keep_their_promises_whatever_happens_and_recover() {
        long first = Long.getLong("minos.raft.seed", Long.getLong("minos.seed", 1));
        long last = System.getProperty("minos.raft.seed") == null ? first + SEEDS - 1 : first;
        System.out.println("Raft clusters with seeds " + first + " to " + last);
        long applied = 0;
        long reads = 0;
        long elections = 0;
        long snapshots = 0;
        for (long seed = first; seed <= last; seed++) {
            RaftCluster cluster = new RaftCluster(seed);
            try {
                cluster.run();
            } catch (InvariantViolation e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
            applied += cluster.applied();
            reads += cluster.readsAnswered();
            elections += cluster.elections();
            snapshots += cluster.snapshotsInstalled();
        }
        System.out.println("seeds " + first + " to " + last + ": applied=" + applied + " reads=" + reads + " elections="
                + elections + " snapshotsInstalled=" + snapshots);
        if (last - first >= 99) {
            // a simulation in which nothing happens would find nothing
            long seeds = last - first + 1;
            assertThat(applied).isGreaterThan(30 * seeds);
            assertThat(reads).isGreaterThan(5 * seeds);
            assertThat(elections).isGreaterThan(2 * seeds);
            assertThat(snapshots).isGreaterThan(seeds / 10);
        }
    }

    @Test
    void a_seed_decides_everything() {
        RaftCluster one = new RaftCluster(5);
        RaftCluster other = new RaftCluster(5);
        one.run();
        other.run();
        assertThat(one.fingerprint()).isEqualTo(other.fingerprint());
    }

    /** The cluster checks itself, and fails if it has no leader after the heal. */
    @Test
    void without_pre_votes_a_candidate_with_a_short_log_does_not_starve_the_member_that_can_win() {
        assertThatCode(new RaftCluster(155_437_040)::run).doesNotThrowAnyException();
    }

    @Test
    void a_cluster_whose_election_timeout_is_one_round_trip_recovers_after_many_leaders() {
        assertThatCode(new RaftCluster(1_053_501_014)::run).doesNotThrowAnyException();
    }

    @Test
    void a_member_that_was_added_again_may_confirm_an_earlier_read() {
        assertThatCode(new RaftCluster(155_442_793)::run).doesNotThrowAnyException();
    }
}
