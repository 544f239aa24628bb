package io.minos.scenarios.store.reference;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.logs.RaftLog;
import io.minos.checker.verdict.Anomaly;
import io.minos.node.raft.HardState;
import io.minos.node.raft.Membership;
import io.minos.node.raft.Message;
import io.minos.node.raft.Raft;
import io.minos.node.raft.RaftConfig;
import io.minos.node.raft.SnapshotMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The check ignores lines that it does not know, so only this test notices if the node's wording drifts. */
class LoggedElectionsTest {
    private static final long SELF = 0xaaaaaaaaaaaaaaaaL;
    private static final long VOTER = 0xbbbbbbbbbbbbbbbbL;
    private static final long RIVAL = 0xccccccccccccccccL;

    @Test
    void the_check_reads_from_the_nodes_log_what_a_restart_has_lost() {
        assertThat(anomaliesAfterRestartWith(new HardState(1, SELF, 0))).isEmpty();
        assertThat(anomaliesAfterRestartWith(new HardState(1, 0, 0))).containsExactly("vote-forgotten", "voted-twice");
        assertThat(anomaliesAfterRestartWith(HardState.NONE)).contains("term-forgotten");
    }

    private static List<String> anomaliesAfterRestartWith(HardState recovered) {
        List<String> log = new ArrayList<>();
        Raft candidate = start(HardState.NONE, log);
        candidate.campaign();
        candidate.step(new Message.VoteReply(VOTER, SELF, 1, true, true));
        candidate.step(new Message.VoteReply(VOTER, SELF, 1, false, true));
        start(recovered, log).step(new Message.RequestVote(RIVAL, SELF, 1, false, 0, 0, false));

        return new RaftLog(Map.of("n1", log::stream))
                .check(History.of(List.of()), Budget.unlimited()).anomalies().stream()
                        .map(Anomaly::kind)
                        .toList();
    }

    private static Raft start(HardState state, List<String> log) {
        var empty = new SnapshotMark(0, 0, Membership.ofVoters(List.of(SELF, VOTER, RIVAL)));
        return new Raft(RaftConfig.of(SELF), state, empty, List.of(), new SplittableRandom(1), log::add);
    }
}
