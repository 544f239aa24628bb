package io.minos.checker.measure.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateReachTest {
    private static final String PROFILE = """
            {"states": {"installing": {"from": "begin", "until": "end"}, "purging": {"from": "purge", "for": "100ms"}}}""";

    @ParameterizedTest
    @CsvSource({"2.11.10, false", "2.12.4, false", "2.12.5, true", "2.12.10, true", "latest, true"})
    void a_state_is_not_missed_in_a_version_that_lacks_its_sign(String version, boolean isCounted) {
        List<Event> events = Notation.events("facts target=nats targetVersion=" + version + " nodes=n1 | 0 r x -");
        ((ObjectNode) events.get(0).value())
                .set("profile", StoreProfile.bundled("nats").orElseThrow().copy());

        Map<?, ?> reach = (Map<?, ?>) StateReach.fact(History.of(events), Map.of("n1", Stream::empty));

        assertThat(reach.containsKey("saving-metadata")).isEqualTo(isCounted);
    }

    /** The log of n1 has a second of the run before each line. The history has a request at 1 s and another at the end. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            installing; 1; fault pause;   1; 2 begin, 5 end;          +3000 | fault f1 pause n1 | healed f1 true
            installing; 1; fault pause;   0; 2 begin, 3 end;          +3000 | fault f1 pause n1 | healed f1 true
            installing; 1; fault pause;   0; 2 begin, 5 end;          +3000 | fault f1 pause n2 | healed f1 true
            installing; 1; fault pause;   0; 2 begin, 5 end;          +3000 | fault f1 pause n1 | healed f1 false
            installing; 2; fault pause;   0; 2 begin, 6 begin, 7 end; +3000 | fault f1 pause n1 | healed f1 true
            installing; 1; request write; 1; 2 begin, 5 end;          +3000 | 0 w x 1 | 0 w x 2
            installing; 1; request write; 0; 2 begin, 5 end;          +1200 | node n1 exited | 0 w x 1
            installing; 0; request write; 0; 0 begin, 5 end;          0 w x 1
            installing; 1; state purging; 1; 2 begin, 3 purge, 5 end; +1
            purging;    2; state installing; 1; 2 begin purge, 3 end, 4 purge; +1
            starting;   1; request write; 1; 0 quiet;                 node n1 started | 0 w x 1 | node n1 ready
            starting;   1; request write; 0; 0 quiet;                 node n1 started | node n1 ready | 0 w x 1
            """)
    void an_action_counts_if_it_meets_the_node_in_the_state(
            String state, int visits, String action, int overlaps, String log, String history) throws IOException {
        List<Event> events = Notation.events("nodes n1 n2 | +1000 | 0 r x - | " + history + " | +9000 | 0 r y -");
        ((ObjectNode) events.get(0).value())
                .put("started", "2026-01-01T00:00:00Z")
                .set("profile", new ObjectMapper().readTree(PROFILE));

        Object fact = StateReach.fact(
                History.of(events),
                Map.of(
                        "n2",
                        Stream::empty,
                        "n1",
                        () -> Stream.of(log.split(", ", -1))
                                .map(line -> "2026-01-01T00:00:0" + line.replaceFirst(" ", "Z "))));

        StateReach reach = StateReach.in(Map.of(StateReach.FACT, fact)).get(state);
        assertThat(reach.visits()).isEqualTo(visits);
        assertThat(reach.overlaps().getOrDefault(action, 0)).isEqualTo(overlaps);
    }
}
