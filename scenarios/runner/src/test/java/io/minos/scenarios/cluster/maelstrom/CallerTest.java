package io.minos.scenarios.cluster.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.scenario.maelstrom.Message;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class CallerTest {
    /** A program may fail before it is first asked. */
    @Test
    @Timeout(60)
    void who_has_given_up_waits_for_no_later_answer() throws InterruptedException {
        try (var network = new Network(List.of("n0"), Weather.FAIR, 1, new Traffic(System::nanoTime))) {
            network.join("n0", unanswered -> {});
            var caller = new Caller("c0", network);
            caller.giveUp();

            assertThat(caller.ask("n0", Message.body("init"), Duration.ofDays(1))
                            .problem())
                    .isPresent();
        }
    }
}
