package io.minos.scenarios.store.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CompactionProofTest {
    private final List<String> answered = new ArrayList<>();
    private Set<String> dead = Set.of();
    private long oldest = 90;

    private final CompactionProof proof = new CompactionProof(new CompactionProof.Members() {
        @Override
        public List<String> running() {
            return List.of("n1", "n2");
        }

        @Override
        public long newestRevision(String node) {
            return 130;
        }

        @Override
        public Outcome<Answer> readAt(String node, long revision) {
            if (dead.contains(node) || revision < oldest) {
                return Outcome.of(new CallError(dead.contains(node) ? "connection-refused" : "compacted", true, ""));
            }
            answered.add(node + " at " + revision);
            return Outcome.ok(new Answer(new Action.ReadAt("k", revision, false), new Event.Facts(130, 1, null)));
        }
    });

    @Test
    void another_member_is_asked_when_the_node_has_crashed() throws IOException {
        dead = Set.of("n1");
        proof.require("n1", 90, 100);
        assertThat(answered).containsExactly("n2 at 100");
    }

    @Test
    void a_newer_revision_is_read_when_the_load_has_compacted_further() throws IOException {
        oldest = 120;
        proof.require("n1", 90, 100);
        assertThat(answered).containsExactly("n1 at 130");
    }

    @Test
    void a_store_that_keeps_everything_or_nothing_gives_no_proof() {
        oldest = 1;
        assertThatThrownBy(() -> proof.require("n1", 90, 100)).hasMessageContaining("89 can still be read");
        oldest = Long.MAX_VALUE;
        assertThatThrownBy(() -> proof.require("n1", 90, 100)).hasMessageContaining("a revision that is kept");
    }
}
