package io.minos.checker.check.excuse;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Notation;
import org.junit.jupiter.api.Test;

class ExcuseEngineTest {
    @Test
    void damage_explains_forgotten_votes_only_until_the_node_has_restarted_and_served() {
        var engine = new ExcuseEngine(Notation.history("nodes n1 | fault f1 command n1 | healed f1 true | +20000"
                + " | node n1 exited | node n1 started | +1000 | 0 w x 1 @2"));
        assertThat(engine.forVotes("n1", "start", 20_500_000_000L)).isPresent();
        assertThat(engine.forVotes("n1", "start", 30_000_000_000L)).isEmpty();
    }
}
