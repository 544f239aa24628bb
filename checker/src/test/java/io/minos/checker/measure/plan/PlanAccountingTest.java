package io.minos.checker.measure.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.measure.plan.PlanAccount.Stretch;
import io.minos.checker.measure.plan.PlanAccount.Tally;
import io.minos.checker.measure.state.PlayedEpisode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Each run plans two episodes, two partitions and a kill of 200 ms each, and then 10 s of load. */
class PlanAccountingTest {

    private static final String SERVED = " | 1 w x 1 | 2:n2 w x 1";

    private static String fault(String id, String kind, int millis, boolean effective) {
        return " | fault " + id + " " + kind + " n1 | active " + id + " | +" + millis + " | phase heal-" + id
                + " | healed " + id + " " + effective;
    }

    private static PlanAccount account(String words) {
        return PlanAccounting.of(
                        History.of(Notation.events("facts target=a concurrency=3 nodes=n1,n2 | phase load"
                                        + " | phase plan" + words)
                                .stream()
                                .map(PlanAccountingTest::completed)
                                .toList()),
                        true)
                .orElseThrow();
    }

    /** The notation has no words for these events, so phases stand for them. */
    private static Event completed(Event event) {
        String name = event.f().equals(F.PHASE) ? event.value().path("name").asText() : "";
        ObjectNode value = JsonNodeFactory.instance.objectNode();
        if (event.f().equals(F.FAULT_INJECT)) {
            value.setAll((ObjectNode) event.value());
            return note(event, event.f(), value.put(RecordedFault.PLANNED_MILLIS, 200));
        } else if (name.startsWith("heal-")) {
            return note(event, F.FAULT_HEAL, value.put("id", name.substring("heal-".length())));
        } else if (name.equals("plan")) {
            value.put("episodes", 2)
                    .put("millis", 10_000)
                    .putObject("injections")
                    .put("partition", 2)
                    .put("kill", 1);
            return note(event, "planned-load", value);
        } else if (name.endsWith("episode")) {
            boolean whole = name.equals("episode");
            return note(
                    event,
                    PlayedEpisode.EVENT,
                    new PlayedEpisode(
                                    1,
                                    "one",
                                    true,
                                    0,
                                    event.timeNanos(),
                                    List.of(),
                                    List.of(),
                                    whole ? "" : "no sign came",
                                    whole)
                            .json());
        }
        return event;
    }

    private static Event note(Event place, String f, ObjectNode value) {
        return new Event(
                place.index(), place.timeNanos(), place.process(), null, Event.Type.INFO, f, value, null, null);
    }

    private static PlanAccount asPlanned() {
        return account(fault("f1", "partition", 200, true) + " | phase episode | phase episode"
                + fault("f2", "partition", 900, true) + fault("f3", "kill", 200, true) + " | +9000 | phase heal"
                + SERVED);
    }

    @Test
    void a_run_that_keeps_to_its_plan_lacks_nothing() {
        assertThat(asPlanned())
                .isEqualTo(new PlanAccount(
                        new Tally(2, 2),
                        Map.of("partition", new Tally(2, 2), "kill", new Tally(1, 1)),
                        0,
                        List.of(),
                        new Tally(3, 3),
                        new Tally(10_000, 10_000),
                        List.of()));
    }

    @Test
    void each_departure_from_the_plan_is_counted() {
        PlanAccount account = account(fault("f1", "partition", 14_000, true) + " | phase missed-episode"
                + fault("f2", "partition", 200, false) + " | +3000 | phase heal | 1 w x 1");

        assertThat(account.episodes()).isEqualTo(new Tally(2, 0));
        assertThat(account.injections()).isEqualTo(Map.of("partition", new Tally(2, 1), "kill", new Tally(1, 0)));
        assertThat(account.mostStretched()).containsExactly(new Stretch("f1 (partition of n1)", 200, 14_003));
        assertThat(account.recoveries()).isEqualTo(new Tally(3, 0));
        assertThat(account.loadMillis().happened()).isBetween(3_200L, 3_300L);
    }

    @Test
    void more_faults_of_one_kind_do_not_make_up_for_another() {
        assertThat(account(fault("f1", "kill", 200, true)
                                + fault("f2", "kill", 200, true)
                                + fault("f3", "kill", 200, true))
                        .allInjections())
                .isEqualTo(new Tally(3, 1));
    }

    @Test
    void an_account_survives_its_file_and_adds_up_over_segments() {
        Map<String, Object> facts = new HashMap<>();
        asPlanned().plus(account(" | phase heal"), false).addTo(facts);

        assertThat(PlanAccount.in(facts).orElseThrow().allInjections()).isEqualTo(new Tally(6, 3));
        assertThat(PlanAccount.in(Map.of(PlanAccount.FACT, Map.of("episodes", "many"))))
                .isEmpty();
        assertThat(PlanAccounting.of(Notation.history("facts target=a nodes=n1" + SERVED), true))
                .isEmpty();
    }
}
