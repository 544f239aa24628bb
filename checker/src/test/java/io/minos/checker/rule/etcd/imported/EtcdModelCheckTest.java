package io.minos.checker.rule.etcd.imported;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.imported.EdnNotation;
import io.minos.checker.history.imported.HistoryFile;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.linear.Budget;
import io.minos.checker.model.etcd.Answer;
import io.minos.checker.model.etcd.Compare;
import io.minos.checker.model.etcd.Etcd;
import io.minos.checker.model.etcd.KeyRange;
import io.minos.checker.model.etcd.KeyValue;
import io.minos.checker.model.etcd.Request;
import io.minos.checker.model.etcd.Store;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The twin is {@link Etcd#step}, which shares no code with the verifier's store, and is compared with etcd itself. */
class EtcdModelCheckTest {
    private static final int CLIENTS = 4;
    private static final Answer WITHOUT_HEADER = new Answer.Put(0, null);

    @TempDir
    Path directory;

    /** @param answer null if the call is indeterminate */
    private record Call(long invoked, long returned, Request request, Answer answer) {}

    private static CheckResult judged(Recording recording) {
        var spec = ModelSpec.of("etcd");
        return spec.check(spec.prepare(recording)).check(recording.history(), Budget.ofSteps(2_000_000, 1 << 24));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '\'', textBlock = """
            VALID;   put {key a, value 1} -> {header {revision 2}}
            INVALID; put {key a, value 1} -> {header {revision 3}}
            VALID;   put {key a, value 1} -> {} | range {key a} -> {kvs [{key a, value 1}], count 1}
            INVALID; put {key a, value 1} -> {} | range {key a} -> {}
            INVALID; put {key a, value 1, lease 7} -> {header {revision 2}}
            UNKNOWN; put {key a, value 1} -> {} | range {key a, serializable true} -> {kvs [{key a, value 9}], count 1}
            INVALID; put {key a, value 1} -> {} | range {key a, serializable true} -> {header {revision 2}, kvs [{key a, value 9}], count 1}
            VALID;   put {key a, value 1} -> {} | range {key a, serializable true} -> {header {revision 1}}
            UNKNOWN; ?lease-grant {TTL 5} | put {key a, value 1, lease 7} -> {header {revision 2}}
            VALID;   put {key a} -> {} | !put {key a} -> "etcdserver: too many requests"
            INVALID; put {key a} -> {} | !put {key a, ignore_value true} because "rpc error: desc = etcdserver: key not found"
            VALID;   put {key b} -> {} | range {key a, rangeEnd c} -> {kvs [{key b, modRevision 2}], count 1}
            INVALID; put {key b} -> {} | range {key a, rangeEnd c} -> {kvs [{key b, modRevision 9}], count 1}
            INVALID; put {value 1} -> {header {revision 2}}
            VALID;   put {key a, value 1} -> {} | !put {value 1} -> "etcdserver: key is not provided"
            INVALID; put {key a, value 1} -> {} | !put {key a} -> "etcdserver: key is not provided"
            INVALID; put {key a, value 1} -> {} | !range {key a, revision 1} -> "etcdserver: mvcc: required revision has been compacted"
            INVALID; put {key "a…3", value 1} -> {} | range {key aaa} -> {kvs [{key aaa, value 1}], count 1}
            INVALID; put {key a, value 1} -> {} | lease-grant {ID 7, TTL 60} -> {ID 7, TTL 30}
            VALID;   lease-grant {TTL 1} -> {ID 7, TTL 2} | put {key a, lease 7} -> {} | ?lease-revoke {ID 7} | range {key a} -> {}
            INVALID; lease-grant {TTL 1} -> {ID 7, TTL 2} | put {key a, lease 7} -> {} | range {key a} -> {}
            VALID;   put {key a, value 1} -> {header {revision 2}} | range {key a} -> {header {revision 2}, kvs [{key a, value 1, create_revision 2, \
            mod_revision 2, version 1}], count 1}
            INVALID; put {key a, value 1} -> {header {revision 2}} | range {key a} -> {header {revision 2}, count 0}
            VALID;   put {key a, value 1} -> {} | range {key a} -> {kvs [{key a, value 1, version 1}], count 1}
            INVALID; put {key a, value 1} -> {header {revision 2}} | put {key b, value 1} -> {header {revision 2}}
            VALID;   ?put {key a, value 1} | put {key b, value 1} -> {header {revision 3}}
            INVALID; ?put {key a, value 1} | put {key b, value 1} -> {header {revision 4}}
            VALID;   ~put {key a, value 1} -> {} | put {key a, value 2, prev_kv true} -> {prev_kv {key a, value 1, version 1}}
            INVALID; lease-grant {ID 7, TTL 60} -> {ID 7, TTL 60} | put {key a, value 1, lease 7} -> {} | lease-revoke {ID 7} -> {} | range {key a, \
            count_only true} -> {count 1}
            VALID;   put {key b} -> {} | lease-grant {ID 0, TTL 60} -> {ID 7, TTL 60} | !lease-grant {ID 7, TTL 60} -> "etcdserver: lease already exists" | !put {key a, \
            lease 8} -> "etcdserver: requested lease not found"
            VALID;   put {key a, value 1} -> {} | ?compact {revision 2} | range {key a, revision 1, count_only true} -> {count 0} | !range {key a, \
            revision 1} -> "etcdserver: mvcc: required revision has been compacted"
            INVALID; put {key a, value 1} -> {} | ?compact {revision 2} | !range {key a, revision 1} -> "etcdserver: mvcc: required revision has been \
            compacted" | range {key a, revision 1, count_only true} -> {count 0}
            VALID;   txn {compare [{key a, target VERSION, version 0}], success [{request_put {key a, value 1}}, {request_txn {failure \
            [{request_range {key a}}]}}]} -> {header {revision 2}, succeeded true, responses [{response_put {header {revision 2}}} {response_txn \
            {succeeded true}}]}
            INVALID; put {key a, value 1} -> {} | txn {compare [{key a, target VALUE, result NOT_EQUAL, value 1}], success [{request_delete_range \
            {key a}}]} -> {succeeded true, responses [{response_delete_range {deleted 1}}]}
            VALID;   put {key a, value 1} -> {} | ?txn {success [{request_delete_range {key a, range_end b}}]} | put {key a, ignore_value true} -> {} \
            | !put {key a, ignore_value true} -> "etcdserver: key not found"
            INVALID; put {key a} -> {} | txn {success [{request_put {key a}}]} -> {succeeded true}
            """)
    void the_store_is_new_and_has_no_clock(Verdict expected, String operations) throws IOException {
        CheckResult result = judged(EdnNotation.read(directory, operations));

        assertThat(result.verdict()).as(result.reason()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '\'', textBlock = """
            put 1;                              1 is not a map
            write {key a};                      write is not an operation of this model
            put {key a} -> {error luck};        "luck" is not an error of this model
            txn {success [{put {key a}}]} -> {}; {put {key a}} is no element of success
            range {key a, sort_order UP} -> {}; "sort_order" must be one of [NONE, ASCEND, DESCEND]
            range {key a, limit many} -> {};    many is not a whole number
            """)
    void what_etcd_does_not_know_is_refused_with_its_line(String operations, String message) {
        assertThatThrownBy(() -> judged(EdnNotation.read(directory, operations)))
                .isInstanceOf(HarnessFailure.class)
                .hasMessageContaining("line 1: " + message);
    }

    @Test
    @Tag("oracle")
    void short_histories_get_the_verdict_of_an_enumeration() throws IOException {
        var random = new SplittableRandom(Long.getLong("minos.seed", 1));
        int histories = Boolean.getBoolean("minos.deep") ? 30_000 : 1_000;
        int impossible = 0;
        for (int i = 0; i < histories; i++) {
            List<Call> calls = history(random, 8, 4, random.nextInt(10));
            CheckResult result = judged(recording(calls));
            boolean isLegal = hasOrder(calls, Store.empty());
            if (!isLegal) impossible++;

            assertThat(result.verdict() != Verdict.INVALID)
                    .as("%s%n%s", calls, result.reason())
                    .isEqualTo(isLegal);
            assertThat(result.reason()).doesNotContain("gave up");
        }
        assertThat(impossible).isBetween(histories / 5, histories * 4 / 5);
    }

    @ParameterizedTest
    @CsvSource({"1", "2", "3"})
    void a_long_history_is_explained_unless_one_response_is_stale(long seed) throws IOException {
        assertThat(judged(recording(history(new SplittableRandom(seed), 150, 20, -1)))
                        .verdict())
                .isEqualTo(Verdict.VALID);
        assertThat(judged(recording(history(new SplittableRandom(seed), 150, 20, 60)))
                        .verdict())
                .isEqualTo(Verdict.INVALID);
    }

    private static boolean hasOrder(List<Call> calls, Store store) {
        long deadline = calls.stream().mapToLong(Call::returned).min().orElse(Long.MAX_VALUE);
        return deadline == Long.MAX_VALUE
                || calls.stream().filter(call -> call.invoked() < deadline).anyMatch(call -> {
                    Etcd.Step step = Etcd.step(store, call.request()).orElseThrow();
                    return (call.answer() == null
                                    || call.answer().equals(step.answer())
                                    || (call.answer().equals(WITHOUT_HEADER) && step.answer() instanceof Answer.Put))
                            && hasOrder(
                                    calls.stream()
                                            .filter(other -> !other.equals(call))
                                            .toList(),
                                    step.after());
                });
    }

    /** @param stale the call that is answered by the store as it was in the middle of its past */
    private static List<Call> history(SplittableRandom random, int length, int indeterminateOneIn, int stale) {
        List<Store> past = new ArrayList<>(List.of(Store.empty()));
        List<Call> calls = new ArrayList<>();
        for (int i = 0; i < length; i++) {
            Store store = past.get(i == stale ? i / 2 : i);
            Request request = i == stale && length > 10
                    ? new Request.Range(KeyRange.all(), 0)
                    : request(random, store.revision());
            Etcd.Step step = Etcd.step(store, request).orElseThrow();
            boolean isIndeterminate = !request.readsOnly() && random.nextInt(indeterminateOneIn) == 0;
            long invoked = (i - random.nextLong(CLIENTS - 1)) * 1000 + i;
            long returned = isIndeterminate ? Long.MAX_VALUE : (i + random.nextLong(CLIENTS - 1)) * 1000 + 500 + i;
            Answer answer =
                    step.answer() instanceof Answer.Put && random.nextInt(4) == 0 ? WITHOUT_HEADER : step.answer();
            calls.add(new Call(invoked, returned, request, isIndeterminate ? null : answer));
            past.add(i == stale || (isIndeterminate && random.nextBoolean()) ? past.get(i) : step.after());
        }
        return calls;
    }

    private static Request request(SplittableRandom random, long revision) {
        String key = String.valueOf((char) ('a' + random.nextInt(3)));
        return switch (random.nextInt(9)) {
            case 0 -> new Request.Range(KeyRange.all(), 0);
            case 1 -> new Request.Range(KeyRange.of(key), 1 + random.nextLong(revision + 1));
            case 2 -> new Request.DeleteRange(KeyRange.of(key), true);
            case 3 ->
                new Request.Txn(
                        List.of(Compare.number(key, Compare.Target.MOD, Compare.Result.LESS, revision)),
                        List.of(new Request.Put(key, "t")),
                        List.of(new Request.Range(KeyRange.of(key), 0)));
            case 4 -> new Request.Compaction(Math.max(0, revision - 2));
            case 5 -> random.nextBoolean() ? new Request.LeaseGrant(7, 60) : new Request.LeaseRevoke(7);
            default ->
                new Request.Put(
                        key, String.valueOf(random.nextInt(3)), random.nextInt(4) == 0 ? 7 : 0, false, false, false);
        };
    }

    private Recording recording(List<Call> calls) throws IOException {
        var events = new TreeMap<Long, String>();
        for (int i = 0; i < calls.size(); i++) {
            Call call = calls.get(i);
            String[] request = edn(call.request()).split(" ", 2);
            String start = "{:process " + i + " :f :" + request[0] + " :type :";
            events.put(call.invoked(), start + "invoke :value " + request[1] + "}");
            if (call.answer() == null) continue;
            events.put(
                    call.returned(),
                    start + (call.answer() instanceof Answer.Refused ? "fail" : "ok") + " :value " + edn(call.answer())
                            + "}");
        }
        return HistoryFile.read(Files.write(directory.resolve("history.edn"), events.values()), null);
    }

    private static String edn(Request request) {
        return switch (request) {
            case Request.Range range ->
                "range {%s :revision %d}"
                        .formatted(
                                range.range().end().isEmpty()
                                        ? ":key " + range.range().key()
                                        : ":key a :range_end z",
                                range.revision());
            case Request.Put put -> "put {:key %s :value %s :lease %d}".formatted(put.key(), put.value(), put.lease());
            case Request.DeleteRange delete ->
                "delete-range {:key %s :prev_kv true}".formatted(delete.range().key());
            case Request.Txn txn ->
                "txn {:compare [{:key %s :target mod :result less :mod_revision %d}] :success [{:request_%s}] :failure [{:request_%s}]}"
                        .formatted(
                                txn.compares().getFirst().range().key(),
                                txn.compares().getFirst().number(),
                                edn(txn.success().getFirst()),
                                edn(txn.failure().getFirst()));
            case Request.Compaction compaction -> "compact {:revision %d}".formatted(compaction.revision());
            case Request.LeaseGrant _ -> "lease-grant {:ID 7 :TTL 60}";
            default -> "lease-revoke {:ID 7}";
        };
    }

    private static String edn(Answer answer) {
        if (answer instanceof Answer.Refused refused) {
            return "\"" + refused.error().text() + "\"";
        }
        return "{:header {:revision " + answer.revision() + "} "
                + switch (answer) {
                    case Answer.Range range -> ":count " + range.count() + " :kvs " + edn(range.kvs());
                    case Answer.DeleteRange delete ->
                        ":deleted " + delete.deleted() + " :prev_kvs " + edn(delete.prevs());
                    case Answer.Txn txn ->
                        ":succeeded %s :responses [{:response_%s %s}]"
                                .formatted(
                                        txn.succeeded(),
                                        txn.succeeded() ? "put" : "range",
                                        edn(txn.answers().getFirst()));
                    case Answer.LeaseGrant _ -> ":ID 7 :TTL 60";
                    default -> "";
                }
                + "}";
    }

    private static String edn(List<KeyValue> kvs) {
        return kvs.stream()
                .map(kv -> "{:key %s :value %s :create_revision %d :mod_revision %d :version %d :lease %d}"
                        .formatted(kv.key(), kv.value(), kv.create(), kv.mod(), kv.version(), kv.lease()))
                .toList()
                .toString();
    }
}
