package io.minos.checker.rule.etcd.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Action;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Seen;
import io.minos.checker.history.Value;
import io.minos.checker.judge.Judge;
import io.minos.checker.linear.Budget;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.rule.revision.RevisionMonotonic;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Short histories of one client after the other. HistoryMutationTest changes every field of long ones. */
class ApiCheckTest {
    private static final ObjectMapper JSON = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .build();
    private static final String ALL = "{key:'~/',range_end:'~0'}";
    private static final String WRITE_AND_READ_2 =
            "{success:[{request_put:{key:'~/a',value:'x'}},{request_range:{key:'~/a',revision:2}}]}";

    private final List<Event> events = new ArrayList<>();

    private static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }

    private void add(Action request, Event.Type type, Action response, String error, long revision) {
        String process = Integer.toString(events.size());
        events.add(new Event(
                events.size(), events.size(), process, "n1", Event.Type.INVOKE, request.f(), request, null, null));
        events.add(new Event(
                events.size(),
                events.size(),
                process,
                "n1",
                type,
                request.f(),
                response,
                error,
                revision == 0 ? null : new Event.Facts(revision, 2, "a")));
    }

    private void note(String f, String value) {
        events.add(new Event(
                events.size(),
                events.size(),
                Event.RUNNER,
                null,
                Event.Type.INFO,
                f,
                new Value.Json(json(value)),
                null,
                null));
    }

    private void ok(String rpc, String request, String response, long revision) {
        ApiCall call = new ApiCall("~/", rpc, json(request));
        add(call, Event.Type.OK, call.answered(json(response)), null, revision);
    }

    private void ended(Event.Type type, String rpc, String request, String error) {
        ApiCall call = new ApiCall("~/", rpc, json(request));
        add(call, type, call, error, 0);
    }

    private static String put(String key, String value) {
        return "{key:'~/" + key + "',value:'" + value + "'}";
    }

    private static String kv(String key, String value, long create, long mod, long version) {
        return "{key:'~/%s',value:'%s',create_revision:%d,mod_revision:%d,version:%d}"
                .formatted(key, value, create, mod, version);
    }

    private void readAll(long revision, String... kvs) {
        ok("Range", ALL, "{kvs:[" + String.join(",", kvs) + "],count:" + kvs.length + "}", revision);
    }

    private void compact(long revision) {
        add(new Action.Compact(revision), Event.Type.OK, new Action.Compact(revision), null, revision);
    }

    /** Leaves a=1 of revision 2 and b=2 of revision 3. */
    private void twoKeys() {
        ok("Put", put("a", "1"), "{}", 2);
        ok("Put", put("b", "2"), "{}", 3);
    }

    private CheckResult result() {
        return new ApiCheck().check(History.of(events), Budget.unlimited());
    }

    /** Returns the kinds of the violations, or the verdict if there are none. */
    private String found() {
        CheckResult result = result();
        return result.anomalies().isEmpty()
                ? result.verdict().name()
                : String.join(
                        " ", result.anomalies().stream().map(Anomaly::kind).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            limit:1                                 | kvs:[A],count:2,more:true   | VALID
            limit:1                                 | kvs:[A],count:1,more:true   | wrong-count
            limit:1                                 | kvs:[A],count:2             | wrong-more
            sort_order:'DESCEND'                    | kvs:[B,A],count:2           | VALID
            sort_order:'DESCEND'                    | kvs:[A,B],count:2           | wrong-kvs
            sort_order:'ASCEND',sort_target:'VERSION',limit:1 | kvs:[B],count:2,more:true | VALID
            sort_order:'ASCEND',sort_target:'MOD',limit:1     | kvs:[B],count:2,more:true | wrong-kvs
            min_mod_revision:3                      | kvs:[B],count:2             | VALID
            revision:2                              | kvs:[A],count:1             | VALID
            revision:2                              | kvs:[A,B],count:2           | wrong-kvs
            revision:4                              | kvs:[A,B],count:2           | wrong-outcome
            count_only:true                         | kvs:[A,B],count:2           | wrong-kvs
            keys_only:true                          | kvs:[A,B],count:2           | wrong-value
            """)
    void a_range_is_judged_in_every_field(String options, String response, String expected) {
        twoKeys();
        ok(
                "Range",
                "{key:'~/',range_end:'~0'," + options + "}",
                "{" + response.replace("A", kv("a", "1", 2, 2, 1)).replace("B", kv("b", "2", 3, 3, 1)) + "}",
                3);

        assertThat(found()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Put   | {key:'~/c',ignore_value:true}   | key-not-found     | VALID
            Put   | {key:'~/a',ignore_value:true}   | key-not-found     | wrong-refusal
            Put   | {key:'~/a',lease:7}             | lease-not-found   | VALID
            Put   | {key:'~/a',lease:8}             | lease-not-found   | wrong-refusal
            Put   | {key:'~/a',value:'x…1572864'}   | request-too-large | VALID
            Put   | {key:'~/a',value:'x…1500000'}   | request-too-large | wrong-refusal
            Put   | {value:'x'}                     | empty-key         | VALID
            Put   | {value:'x'}                     | duplicate-key     | wrong-refusal
            Put   | {key:'~/a'}                     | connection-refused | VALID
            Range | {key:'~/a',revision:2}          | compacted         | VALID
            Range | {key:'~/a',revision:3}          | compacted         | wrong-refusal
            Range | {key:'~/a',revision:4}          | future-revision   | VALID
            Range | {key:'~/a',revision:3}          | future-revision   | wrong-refusal
            LeaseGrant | {ID:8,TTL:1000}            | lease-exists      | VALID
            LeaseGrant | {ID:7,TTL:1000}            | lease-exists      | wrong-refusal
            Txn | {compare:[{key:'~/a',version:1}],success:[{request_range:{key:'~/a',revision:2}}]} | compacted | VALID
            Txn | {compare:[{key:'~/a',version:1}],failure:[{request_range:{key:'~/a',revision:2}}]} | compacted | wrong-refusal
            """)
    void a_refusal_needs_a_cause(String rpc, String request, String error, String expected) {
        twoKeys();
        compact(3);
        ok("LeaseGrant", "{ID:8,TTL:1000}", "{ID:8,TTL:1000}", 3);
        ended(Event.Type.FAIL, rpc, request, error);
        readAll(3, kv("a", "1", 2, 2, 1), kv("b", "2", 3, 3, 1));

        assertThat(found()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            Put   | {key:'~/a',lease:7}                         | {}        | 4
            Put   | {key:'~/a',value:'x…1572865'}               | {}        | 4
            Put   | {key:'~/a',value:'x',ignore_value:true}     | {}        | 4
            Range | {key:'~/c',revision:2}                      | {}        | 3
            Range | {key:'~/c'}                                 | {}        | 2
            LeaseRevoke | {ID:7}                                | {}        | 3
            Txn | {success:[{request_delete_range:{key:'~/c',range_end:'\\u0000'}},{request_put:{key:'~/d'}}]} | {succeeded:true,responses:[{response_delete_range:{}},{response_put:{}}]} | 4
            """)
    void a_request_that_etcd_must_refuse_or_a_stale_read_is_a_violation(
            String rpc, String request, String response, long revision) {
        twoKeys();
        compact(3);
        ok(rpc, request, response, revision);

        assertThat(found()).isEqualTo("wrong-success");
    }

    @ParameterizedTest
    @CsvSource({"4, 2, VALID", "5, 3, INVALID", "3, 2, INVALID"})
    void an_indeterminate_write_takes_effect_once_at_a_free_revision(long mod, long version, Verdict expected) {
        twoKeys();
        ended(Event.Type.INFO, "Put", put("a", "maybe"), "timeout");
        readAll(5, kv("a", "maybe", 2, mod, version), kv("b", "2", 3, 3, 1));

        assertThat(result().verdict()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"timeout, VALID", "no-space, wrong-kvs"})
    void a_write_that_was_answered_with_no_space_cannot_take_effect_later(String error, String expected) {
        ended(Event.Type.INFO, "Put", put("a", "late"), error);
        readAll(1);
        readAll(2, kv("a", "late", 2, 2, 1));

        assertThat(found()).isEqualTo(expected);
    }

    @Test
    void one_indeterminate_delete_explains_one_missing_key_and_not_two() {
        ok("Put", put("a", "1"), "{}", 2);
        ended(Event.Type.INFO, "DeleteRange", "{key:'~/a'}", "timeout");
        readAll(3);
        assertThat(found()).isEqualTo("VALID");

        ok("Put", put("a", "2"), "{}", 4);
        readAll(5);
        assertThat(found()).isEqualTo("wrong-kvs");
    }

    @Test
    void a_dozen_unobserved_writes_among_a_hundred_indeterminate_ones_are_found() {
        ok("Put", put("a", "first"), "{}", 2);
        for (int i = 0; i < 100; i++) {
            ended(Event.Type.INFO, "Put", put(i % 4 == 0 ? "a" : "k" + i % 7, "v" + i), "timeout");
        }
        readAll(14, kv("a", "v0", 2, 14, 13));

        assertThat(found()).isEqualTo("VALID");
    }

    @Test
    void a_recent_unobserved_write_is_found_among_a_thousand_old_ones() {
        ok("Put", put("a", "first"), "{}", 2);
        for (int i = 0; i <= 1_100; i++) {
            ended(Event.Type.INFO, "Put", put("a", "v" + i), "timeout");
        }
        ok("Txn", "{compare:[{key:'~/a',target:'VALUE',value:'v1100'}]}", "{succeeded:true}", 3);

        assertThat(found()).isEqualTo("VALID");
    }

    @ParameterizedTest
    @CsvSource({"~/a, 1, VALID", "~/c, 0, wrong-refusal"})
    void a_refusal_is_decided_beside_a_thousand_indeterminate_writes(String deletedKey, int deleted, String expected) {
        ok("Put", put("a", "1"), "{}", 2);
        for (int i = 0; i <= 1_100; i++) {
            ended(Event.Type.INFO, "Put", put("b", "v" + i), "timeout");
        }
        ok("Range", "{key:'~/c'}", "{}", 3);
        ApiCall refused = new ApiCall("~/", "Put", json("{key:'~/a',ignore_value:true}"));
        events.add(new Event(
                events.size(), events.size(), "slow", "n1", Event.Type.INVOKE, refused.f(), refused, null, null));
        ok("DeleteRange", "{key:'" + deletedKey + "'}", "{deleted:" + deleted + "}", 3 + deleted);
        events.add(new Event(
                events.size(),
                events.size(),
                "slow",
                "n1",
                Event.Type.FAIL,
                refused.f(),
                refused,
                "key-not-found",
                null));
        ok("Range", "{key:'~/c'}", "{}", 3 + deleted);

        assertThat(found()).isEqualTo(expected);
    }

    @Test
    void a_revocation_deletes_exactly_the_keys_that_still_have_the_lease() {
        ok("LeaseGrant", "{TTL:1000}", "{ID:8,TTL:1000}", 1);
        ok("Put", "{key:'~/a',value:'1',lease:8}", "{}", 2);
        ok("Put", "{key:'~/b',value:'2',lease:8}", "{}", 3);
        ok("Put", put("b", "3"), "{}", 4);
        ok("LeaseRevoke", "{ID:8}", "{}", 5);
        readAll(5, kv("b", "3", 3, 4, 2));
        assertThat(found()).isEqualTo("VALID");

        events.subList(events.size() - 2, events.size()).clear();
        readAll(5);
        assertThat(found()).isEqualTo("wrong-kvs");
    }

    @Test
    void a_violation_hides_no_later_one() {
        twoKeys();
        ok("Range", "{key:'~/a'}", "{}", 3);
        ok("Range", "{key:'~/a'}", "{}", 3);
        readAll(3, kv("b", "2", 3, 3, 1));
        ok("DeleteRange", "{key:'~/b'}", "{deleted:2}", 4);

        assertThat(found()).isEqualTo("wrong-kvs wrong-deleted");
        assertThat(result().anomalies().get(1).summary())
                .isEqualTo(
                        "The response to #10 (api-delete-range) is wrong: it has deleted 2 keys from ~/b on, but there are 1.");
    }

    @Test
    void a_history_of_nothing_but_calls_passes_and_a_wrong_response_is_no_gap_in_the_revisions() {
        twoKeys();
        ended(Event.Type.INFO, "Put", put("a", "maybe"), "timeout");
        readAll(4, kv("a", "maybe", 2, 4, 2), kv("b", "2", 3, 3, 1));
        Judge judge = new Judge(Runnable::run, Duration.ofMinutes(1));
        assertThat(judge.judgeRun(History.of(events), CheckContext.NONE).verdict())
                .isEqualTo(Verdict.VALID);

        readAll(4, kv("a", "1", 2, 2, 1), kv("b", "2", 3, 3, 1));

        assertThat(judge.judgeRun(History.of(events), CheckContext.NONE).checks())
                .filteredOn(check -> check.verdict() == Verdict.INVALID)
                .extracting(CheckResult::check)
                .containsExactly("api");
    }

    @ParameterizedTest
    @CsvSource({"2, 2, 1, 1, false", "3, 2, 1, 1, true", "2, 2, 2, 1, true", "2, 3, 1, 1, true", "2, 2, 1, 2, true"})
    void no_fault_excuses_a_response_that_contradicts_itself(
            long create, long mod, long version, int count, boolean isWrong) {
        ok("Put", put("a", "1"), "{}", 2);
        ok("Range", ALL, "{kvs:[" + kv("a", "1", create, mod, version) + "],count:" + count + "}", 3);
        var ruling = new Ruling("api", "", History.of(events));

        StatelessRules.check(History.of(events), ruling);

        assertThat(ruling.hasAnomalies()).isEqualTo(isWrong);
    }

    @ParameterizedTest
    @CsvSource({"true, 3, VALID", "false, 3, VALID", "true, 4, wrong-version", "false, 4, wrong-version"})
    void a_write_that_no_response_shows_may_lie_anywhere_among_the_revisions_of_others(
            boolean isOwned, int version, String expected) {
        ok("Put", put("a", "1"), "{}", 2);
        ended(Event.Type.INFO, "Put", put("a", "unseen"), "timeout");
        var other = new Action.Write("r/x", "1");
        if (isOwned) add(other, Event.Type.OK, other, null, 3);
        ok("Put", put("a", "3"), "{}", 9);
        if (!isOwned) ok("Range", "{key:'~/a',revision:5}", "{kvs:[" + kv("a", "1", 2, 2, 1) + "],count:1}", 9);
        readAll(9, kv("a", "3", 2, 9, version));
        // A wrong response elsewhere keeps the run's certificate from deciding.
        var read = new Action.Read("r/y", false, null);
        add(read, Event.Type.OK, new Action.Read("r/y", false, new Seen(new Kv("r/y", "from nowhere"))), null, 9);

        assertThat(found()).isEqualTo(expected);
    }

    @Test
    void a_bug_that_recurs_a_hundred_times_hides_no_other() {
        twoKeys();
        for (int i = 0; i < 100; i++) {
            ok("Range", "{key:'~/a',revision:2}", "{}", 3);
            ended(Event.Type.FAIL, "Put", "{key:'~/a',ignore_value:true}", "key-not-found");
        }
        ok("Range", "{key:'~/b'}", "{kvs:[" + kv("b", "2", 3, 3, 7) + "],count:1}", 3);

        assertThat(found()).isEqualTo("wrong-kvs wrong-refusal wrong-version");
        assertThat(result().facts()).doesNotContainKey(Ruling.ALSO_UNKNOWN);
    }

    @Test
    void the_wrong_response_is_blamed_although_it_misleads_the_search_long_before() {
        ok("Put", put("a", "1"), "{}", 2);
        ended(Event.Type.INFO, "Put", put("a", "never"), "timeout");
        ok("Put", put("b", "2"), "{}", 5);
        ok("Put", put("b", "3"), "{}", 6);
        readAll(6, kv("a", "1", 2, 4, 1), kv("b", "3", 5, 6, 2));

        assertThat(result().anomalies()).singleElement().satisfies(anomaly -> {
            assertThat(anomaly.kind()).isEqualTo("wrong-mod-revision");
            assertThat(anomaly.impossible().operation()).isEqualTo(8);
        });
    }

    @Test
    void the_limits_are_those_of_the_run() {
        note(F.RUN, "{maxTxnOps:'1'}");
        twoKeys();
        ended(Event.Type.FAIL, "Txn", WRITE_AND_READ_2, "too-many-operations");

        assertThat(found()).isEqualTo("VALID");
    }

    @Test
    void a_node_without_a_final_read_or_an_unknown_error_leaves_the_result_unknown() {
        note(F.RUN, "{nodes:['n1','n2']}");
        twoKeys();
        ended(Event.Type.INFO, "Put", put("c", "3"), "unknown-error");
        readAll(3, kv("a", "1", 2, 2, 1), kv("b", "2", 3, 3, 1));

        assertThat(result().verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result().reason())
                .contains("no final read of ~/* was answered by n2", "an error that etcd does not have")
                .doesNotContain("n1");
    }

    @ParameterizedTest
    @CsvSource({"0, UNKNOWN", "40, VALID"})
    void a_shape_of_request_that_always_times_out_is_unknown_unless_others_do_so_too(
            int otherTimeouts, Verdict expected) {
        for (int i = 0; i < 12; i++) {
            ok("Range", "{key:'~/a'}", "{}", 1);
            ended(Event.Type.FAIL, "Range", "{key:'~/a',sort_order:'DESCEND'}", "request-timed-out");
        }
        for (int i = 0; i < otherTimeouts; i++) {
            ended(Event.Type.FAIL, "Range", "{key:'~/a'}", "timeout");
        }

        assertThat(result().verdict()).isEqualTo(expected);
        assertThat(
                        result().reason()
                                .equals(
                                        "none of 12 requests with Range.sort_order=DESCEND was served (last error: request-timed-out)"))
                .isEqualTo(expected == Verdict.UNKNOWN);
    }

    @Test
    void a_field_of_the_wrong_type_is_a_failure_of_the_history_and_no_verdict() {
        ok("Range", "{key:'~/a',limit:'many'}", "{}", 1);

        assertThatThrownBy(this::result)
                .isInstanceOf(HarnessFailure.class)
                .hasMessage("Operation #0 (api-range) cannot be read: \"limit\" must be a 64-bit integer.");
    }

    @ParameterizedTest
    @CsvSource({"3.6.14, etcd issue 18667", "3.7.0,"})
    void a_refused_transaction_that_took_effect_when_held_back_spoils_no_other_check(String version, String bug) {
        note(F.RUN, "{target:'etcd',targetVersion:'" + version + "'}");
        twoKeys();
        compact(3);
        note(F.PHASE, "{name:'held-back'}");
        ended(Event.Type.FAIL, "Txn", WRITE_AND_READ_2, "compacted");
        readAll(4, kv("a", "x", 2, 4, 2), kv("b", "2", 3, 3, 1));
        readAll(3, kv("a", "1", 2, 2, 1), kv("b", "2", 3, 3, 1));

        Judgement judgement = new Judge(Runnable::run, Duration.ofMinutes(1))
                .judge(History.of(events), List.of(new ApiCheck(), new RevisionMonotonic(), new HeldBackRequests()));

        assertThat(judgement.checks())
                .extracting(CheckResult::verdict)
                .containsExactly(Verdict.VALID, Verdict.VALID, Verdict.INVALID);
        assertThat(judgement.checks().get(2).anomalies()).singleElement().satisfies(anomaly -> {
            assertThat(anomaly.kind()).isEqualTo("refused-write");
            assertThat(anomaly.looksLike() == null ? null : anomaly.looksLike().name())
                    .isEqualTo(bug);
        });
    }

    @Test
    void members_that_differ_after_a_refused_write_are_one_violation_even_if_its_value_is_never_seen() {
        note(F.RUN, "{target:'etcd',targetVersion:'3.6.14'}");
        twoKeys();
        compact(3);
        note(F.PHASE, "{name:'held-back'}");
        ended(Event.Type.FAIL, "Txn", WRITE_AND_READ_2, "compacted");
        readAll(4, kv("a", "1", 2, 4, 2), kv("b", "2", 3, 3, 1));

        Judgement judgement = new Judge(Runnable::run, Duration.ofMinutes(1))
                .judge(History.of(events), List.of(new HeldBackRequests()));

        assertThat(judgement.checks().get(0).anomalies())
                .singleElement()
                .satisfies(anomaly -> assertThat(anomaly.looksLike().name()).isEqualTo("etcd issue 18667"));
    }

    @Test
    void every_fingerprint_has_an_example_however_many_there_are() {
        Ruling ruling = new Ruling("api", "", History.of(events));
        for (int i = 0; i < 30; i++) {
            ruling.anomaly("kind-" + i, "Violation " + i + ".", null, List.of(), List.of());
        }
        CheckResult result = ruling.result("");

        assertThat(result.violations())
                .hasSize(30)
                .allSatisfy(alike -> assertThat(alike.fingerprint().toString())
                        .endsWith(result.anomalies().get(alike.smallest()).kind()));
    }
}
