package io.minos.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.history.index.ExitFacts;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Prelude;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A fault on the backend b1 misses its aim, and a read then loses a write. */
class MissedFaultTest {
    private static Judgement judged(boolean killsOnTheWay) {
        List<Event> events = new ArrayList<>(Notation.events(
                "nodes n1 n2 | 0 w x 1 | fault f1 io-point b1 | phase load | healed f1 false | 0 r x -"));
        ((ObjectNode) events.get(0).value()).put(RunHeader.BACKENDS, "b1");
        ObjectNode exit = ExitFacts.of(true, 137)
                .writeTo(JsonNodeFactory.instance.objectNode().put("node", "b1"));
        events.replaceAll(event -> killsOnTheWay && event.f().equals(F.PHASE)
                ? new Event(
                        event.index(),
                        event.timeNanos(),
                        Event.RUNNER,
                        null,
                        Event.Type.INFO,
                        F.NODE_STATE,
                        exit,
                        null,
                        null)
                : event);
        return new Judge(Runnable::run, Duration.ofSeconds(10))
                .judge(History.of(events), CheckRegistry.named(List.of("linearizable-register"), Map.of()));
    }

    private static List<String> eventsBefore(Judgement judgement) {
        Prelude prelude = judgement.checks().get(0).anomalies().get(0).prelude();
        return prelude.events().stream().map(Prelude.Entry::what).toList();
    }

    @Test
    void a_fault_without_effect_is_listed_before_a_violation_only_if_it_killed_a_node() {
        assertThat(eventsBefore(judged(false))).isEmpty();
        assertThat(eventsBefore(judged(true))).singleElement().asString().startsWith("fault f1");
    }

    @Test
    void the_blast_radius_counts_backends_among_the_nodes() {
        assertThat(judged(true).experiment().blastRadius().ofNodes()).isEqualTo(3);
    }
}
