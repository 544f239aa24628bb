package io.minos.scenarios.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.OmittedFields;
import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.etcd.api.ApiCheck;
import io.minos.checker.rule.watch.WatchCheck;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.node.sim.WorldOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.etcd.kubernetes.KubernetesWorkload;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KubernetesWorkloadTest {
    private static final Played PLAYED = SimulatedRun.play(scenario(), 1);
    private static final History HISTORY = History.of(PLAYED.history());

    private static SimulatedScenario scenario() {
        Scenario scenario = Scenario.plain(
                "k8s",
                "",
                new Scenario.Cluster(StoreTarget.parse("reference"), 3, Map.of(), 1 << 20),
                List.of(new KubernetesWorkload(1, 12, 4, 100)),
                List.of(),
                Duration.ofSeconds(12),
                200,
                10,
                Duration.ofSeconds(2),
                Duration.ZERO);
        return new SimulatedScenario(
                scenario,
                WorldOptions.quiet(3),
                Duration.ofSeconds(30),
                0,
                0,
                Duration.ZERO,
                SimulatedScenario.WITHOUT_END);
    }

    private static Stream<Operation> answered(String f) {
        return HISTORY.operations(ApiCall.class).stream()
                .filter(call -> call.ok() && call.f().equals(f));
    }

    private static ApiCall call(Operation operation) {
        return (ApiCall) operation.action();
    }

    @Test
    void the_reference_node_passes_and_a_seed_repeats_its_history() {
        assertThat(PLAYED.violation()).isEmpty();
        assertThat(PLAYED.doubts()).isEmpty();
        assertThat(SimulatedRun.play(scenario(), 1).history()).isEqualTo(PLAYED.history());
    }

    @Test
    void a_later_page_begins_after_the_last_key_at_the_revision_of_the_first() {
        Set<String> continuations = answered(ApiCall.RANGE)
                .filter(page -> call(page).response().has("more"))
                .map(page -> {
                    JsonNode kvs = call(page).response().path("kvs");
                    return kvs.get(kvs.size() - 1).path("key").asText() + "\0@"
                            + call(page).request().path("revision").asLong(page.revision());
                })
                .collect(Collectors.toSet());
        List<Operation> later = answered(ApiCall.RANGE)
                .filter(page -> call(page).request().path("key").asText().endsWith("\0"))
                .toList();

        assertThat(later)
                .extracting(page -> call(page).request().path("key").asText() + "@"
                        + call(page).request().path("revision"))
                .hasSizeGreaterThan(50)
                .isSubsetOf(continuations);
        assertThat(later)
                .anyMatch(page ->
                        page.revision() > call(page).request().path("revision").asLong());
    }

    @Test
    void some_writes_expect_a_revision_that_was_replaced_before_they_were_sent() {
        Map<String, Long> replacedAt = new HashMap<>();
        int stale = 0;
        for (Operation txn : answered(ApiCall.TXN).toList()) {
            JsonNode compare = call(txn).request().at("/compare/0");
            if (call(txn).madeRevision() && compare.path("mod_revision").asLong() > 0) {
                replacedAt.put(compare.toString(), txn.completedNanos());
            } else if (txn.invokedNanos() > replacedAt.getOrDefault(compare.toString(), Long.MAX_VALUE)) {
                stale++;
            }
        }
        assertThat(stale).isGreaterThan(60);
    }

    @Test
    void writes_meet_conflicts_and_only_events_have_leases() {
        List<ApiCall> txns =
                answered(ApiCall.TXN).map(KubernetesWorkloadTest::call).toList();

        assertThat(txns)
                .filteredOn(txn -> txn.space().equals("/k8s/"))
                .extracting(ApiCall::madeRevision)
                .contains(true, false);
        assertThat(txns)
                .filteredOn(txn -> txn.request().at("/success/0/request_put").has("lease"))
                .isNotEmpty()
                .allMatch(txn -> txn.request().at("/compare/0/key").asText().startsWith("/k8s/events/"));
    }

    @Test
    void each_compaction_follows_a_claim_of_its_revision_and_some_claims_are_lost() {
        List<ApiCall> claims = answered(ApiCall.TXN)
                .map(KubernetesWorkloadTest::call)
                .filter(txn -> txn.space().equals("compact_rev_key"))
                .toList();
        List<Long> won = claims.stream()
                .filter(ApiCall::madeRevision)
                .map(claim -> claim.request().at("/success/0/request_put/value").asLong())
                .toList();

        assertThat(won).hasSizeLessThan(claims.size());
        assertThat(HISTORY.operations(Action.Compact.class))
                .extracting(compact -> ((Action.Compact) compact.action()).revision())
                .hasSizeGreaterThan(10)
                .isSubsetOf(won)
                .doesNotContain(0L);
    }

    @Test
    void an_informer_whose_revision_was_compacted_lists_again_and_watches_from_there() {
        WatchStream cancelled = HISTORY.watches().stream()
                .filter(stream -> stream.responses().stream().anyMatch(response -> response.compactRevision() > 0))
                .findFirst()
                .orElseThrow();
        List<Long> afterLists = answered(ApiCall.RANGE)
                .filter(list -> list.index() > cancelled.request().completed()
                        && call(list)
                                .request()
                                .path("key")
                                .asText()
                                .equals(cancelled.watch().prefix()))
                .map(list -> list.revision() + 1)
                .toList();

        assertThat(HISTORY.watches())
                .filteredOn(stream -> stream.request().index()
                                > cancelled.request().completed()
                        && stream.watch().prefix().equals(cancelled.watch().prefix()))
                .first()
                .matches(stream -> afterLists.contains(stream.watch().startRevision()));
    }

    @Test
    void responses_without_versions_pass_only_if_the_run_says_that_the_store_omits_them() {
        assertThat(judged("", kv -> kv.remove("version")).verdict()).isEqualTo(Verdict.INVALID);
        assertThat(judged(OmittedFields.VERSION, kv -> kv.remove("version")).verdict())
                .isEqualTo(Verdict.VALID);
    }

    @Test
    void a_store_that_omits_versions_is_still_held_to_the_other_fields() {
        CheckResult result =
                judged(OmittedFields.VERSION, kv -> kv.put("create_revision", 1).remove("version"));

        assertThat(result.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(result.reason()).contains("create 1,");
    }

    @Test
    void a_claim_without_its_details_passes_only_if_the_run_says_that_the_store_omits_them() {
        Consumer<JsonNode> asKine = call -> {
            if (call.path("space").asText().equals("compact_rev_key")
                    && call.path("response").has("responses")) {
                if (call.at("/response/responses/0/response_range") instanceof ObjectNode read) {
                    ((ObjectNode) read.without("header").at("/kvs/0"))
                            .remove(List.of("create_revision", "mod_revision"));
                } else {
                    ((ObjectNode) call.get("response")).remove("responses");
                }
            }
        };

        assertThat(judged(new ApiCheck(), "", asKine).verdict()).isEqualTo(Verdict.INVALID);
        assertThat(judged(new ApiCheck(), OmittedFields.CLAIM_DETAILS, asKine).verdict())
                .isEqualTo(Verdict.VALID);
    }

    @Test
    void events_may_lack_the_previous_lease_if_the_run_says_so_but_never_the_previous_value() {
        Consumer<JsonNode> withoutLease = previous(kv -> kv.remove("lease"));

        assertThat(judged(new WatchCheck(), "", withoutLease).verdict()).isEqualTo(Verdict.INVALID);
        assertThat(judged(new WatchCheck(), OmittedFields.EVENT_DETAILS, withoutLease)
                        .verdict())
                .isEqualTo(Verdict.VALID);
        assertThat(judged(new WatchCheck(), OmittedFields.EVENT_DETAILS, previous(kv -> kv.put("value", "")))
                        .verdict())
                .isEqualTo(Verdict.INVALID);
    }

    private static Consumer<JsonNode> previous(Consumer<ObjectNode> change) {
        return message -> message.path("events").findValues("prev").stream()
                .filter(JsonNode::isObject)
                .forEach(kv -> change.accept((ObjectNode) kv));
    }

    /** Judges the history by the check api, after a change to every object that a response shows. */
    private static CheckResult judged(String omitted, Consumer<ObjectNode> change) {
        return judged(new ApiCheck(), omitted, call -> {
            if (call.path("space").asText().equals("/k8s/")) {
                call.findValues("kvs").forEach(kvs -> kvs.forEach(kv -> change.accept((ObjectNode) kv)));
            }
        });
    }

    /** Judges the history after a change to the value of every event. */
    private static CheckResult judged(Check check, String omitted, Consumer<JsonNode> change) {
        List<Event> events = PLAYED.history().stream()
                .map(event -> {
                    JsonNode value =
                            event.value() == null ? null : event.value().deepCopy();
                    if (event.f().equals(F.RUN)) {
                        ((ObjectNode) value).put(OmittedFields.FACT, omitted);
                    } else if (value != null) {
                        change.accept(value);
                    }
                    return new Event(
                            event.index(),
                            event.timeNanos(),
                            event.process(),
                            event.node(),
                            event.type(),
                            event.f(),
                            value,
                            event.error(),
                            event.facts());
                })
                .toList();
        return check.check(History.of(events), Budget.unlimited());
    }
}
