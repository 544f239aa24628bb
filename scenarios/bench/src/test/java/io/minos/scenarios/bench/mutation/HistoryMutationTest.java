package io.minos.scenarios.bench.mutation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.WatchLimits;
import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.ObjectAction.PredicateTxn;
import io.minos.checker.history.ObjectAction.Row;
import io.minos.checker.history.ObjectAction.RowOp;
import io.minos.checker.history.ObjectAction.Rows;
import io.minos.checker.history.WatchStream;
import io.minos.checker.rule.predicate.PredicateWorkload;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.OperationGenerator;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.cluster.program.InMemoryRun;
import io.minos.scenarios.sim.SimulatedRun;
import io.minos.scenarios.sim.SimulatedScenarioFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The small, seeded form of {@code minos bench mutations}. The histories are fixed, because together they must have
 * every field. {@code minos.seed} chooses the operations that are changed.
 */
@Tag("long")
@Tag("oracle")
class HistoryMutationTest {
    /** The true histories of this class, which {@link ExportedMutations} mutates too. */
    static final List<History> HISTORIES = new ArrayList<>();

    private static final long SEED = Long.getLong("minos.seed", 1);
    private static final Map<TrueHistory, List<HistoryMutation>> MUTATIONS = new IdentityHashMap<>();
    private static final String LOAD = """
            name: mutated
            workloads:
              - {kind: register, keys: 2, operationsPerKey: 20}
              - {kind: readers, rate: 2}
              - {kind: set, elementsPerSet: 8}
              - {kind: txn, groups: 1, transactionsPerGroup: 15}
              - {kind: sessions, clients: 1, rate: 5}
              - {kind: lease, held: 3, operationsPerLease: 12}
              - {kind: lock}
              - {kind: watch, streams: 4, old: 1, restartEvery: 2s}
            rate: 50
            timeout: 1s
            duration: 8s
            """;
    private static final TrueHistory CALM = simulated(LOAD + "faults: [{kind: member-add-learner, at: 1s, for: 5s}]");
    private static final TrueHistory WITH_TIMEOUTS = simulated(
            LOAD
                    + "faults: [{kind: partition, target: leader, at: 1s, for: 2s}, {kind: disk-full, target: all, at: 5s, for: 2s}]");

    private static final String OBJECTS =
            "workloads: [{kind: bank}, {kind: list-append}, {kind: counter}]\nduration: 2s\n";
    /** Lists, counters and accounts, built from guarded transactions and as a store's own. */
    private static final List<TrueHistory> OF_OBJECTS = List.of(
            simulated("name: objects\nrate: 100\n" + OBJECTS),
            listed("an adapter", InMemoryRun.correct(OBJECTS)),
            serialSelects());

    /** Neither the simulator nor an adapter has selects, so one client performs them on a list of rows. */
    private static TrueHistory serialSelects() {
        var random = new Random(1);
        List<Event> events = new ArrayList<>();
        List<Row> table = new ArrayList<>();
        OperationGenerator generator = new PredicateWorkload(1, 4, 30).generator(f -> true);
        for (int i = 0; i < 60; i += 2) {
            OperationGenerator.Step step = generator.next(random, 0);
            generator = step.next();
            var txn = (PredicateTxn) step.request();
            List<Rows> results = new ArrayList<>();
            for (RowOp op : txn.ops()) {
                if (op.insert() != null) {
                    table.add(op.insert());
                } else {
                    results.add(
                            new Rows(table.stream().filter(op.select()::matches).toList()));
                }
            }
            events.add(new Event(i, i, "0", null, Event.Type.INVOKE, txn.f(), txn, null, null));
            events.add(new Event(
                    i + 1,
                    i + 1,
                    "0",
                    null,
                    Event.Type.OK,
                    txn.f(),
                    new PredicateTxn(txn.group(), txn.ops(), results),
                    null,
                    null));
        }
        return listed("selects", History.of(events));
    }

    private static final TrueHistory OF_CALLS = simulated("""
            name: calls
            workloads: [{kind: api}]
            rate: 100
            timeout: 1s
            duration: 5s
            faults: [{kind: partition, target: leader, at: 3s, for: 1s}]
            """);

    /** The simulated node splits even small responses. */
    private static final TrueHistory OF_WATCHES = simulated("""
            name: watches
            workloads:
              - {kind: txn, groups: 1, transactionsPerGroup: 15}
              - {kind: api}
              - {kind: watch, streams: 2, old: 0, restartEvery: 2s, perStream: 8, askProgress: true, negative: true}
            rate: 40
            compactEvery: 3s
            duration: 6s
            simulation: {node: {watchFragment: 1KiB, watchProgress: 1s}}
            """);

    @Test
    void every_impossible_response_to_a_drawn_watch_is_invalid() {
        assertThat(OF_WATCHES.judgement().verdict()).isNotEqualTo(Verdict.INVALID);
        List<HistoryMutation> mutations = mutationsOf(OF_WATCHES).stream()
                .filter(mutation -> mutation.path().startsWith(F.WATCH_RESPONSE))
                .toList();

        MutationScore score = OF_WATCHES.score(mutations);

        assertThat(mutations)
                .extracting(mutation -> mutation.field() + " " + mutation.edit())
                .contains(
                        "Message.watchId far",
                        "Message.watchId of no watch",
                        "Message.fragment set",
                        "Message.fragment cleared",
                        "WatchEvent.prev not asked for");
        assertThat(score.survivors()).isEmpty();
        assertThat(score.passes()).as("not named: %s", score.unnamed()).isTrue();
    }

    @Test
    void an_event_is_not_dropped_if_the_store_may_have_skipped_its_value() {
        History history = History.of(
                SimulatedRun.play(SimulatedScenarioFile.parse("test", """
                name: skipping
                workloads: [{kind: register, keys: 2}, {kind: watch, streams: 1, old: 0}]
                rate: 50
                duration: 3s
                """), 1).history());
        List<HistoryMutation> ofEtcd = droppedEvents(TrueHistory.of("keeps all values", history));
        new WatchLimits(1, WatchLimits.OF_ETCD.delay()).facts().forEach(((ObjectNode) history.run())::put);
        TrueHistory skipping = TrueHistory.of("keeps one value", history);

        assertThat(skipping.score(ofEtcd).survivors()).isNotEmpty();
        assertThat(droppedEvents(skipping)).isNotEmpty();
        assertThat(skipping.score(droppedEvents(skipping)).survivors()).isEmpty();
    }

    private static List<HistoryMutation> droppedEvents(TrueHistory history) {
        return history.mutations(15, 1).stream()
                .filter(mutation -> mutation.path().equals(F.WATCH_RESPONSE)
                        && mutation.edit().equals("dropped"))
                .toList();
    }

    /** A run of services.yaml on etcd 3.7.4: the simulator has no lock or election service, and changes members only by its own operator. */
    private static final TrueHistory OF_SERVICES = recorded("services.jsonl.gz");

    private static TrueHistory recorded(String name) {
        try (var gzip = new GZIPInputStream(Files.newInputStream(Path.of("src/test/testdata/mutation", name)))) {
            Path file = Files.write(Files.createTempFile("history", ".jsonl"), gzip.readAllBytes());
            History history = HistoryReader.read(file);
            Files.delete(file);
            return listed(name, history);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<HistoryMutation> ofServices() {
        return mutationsOf(OF_SERVICES).stream()
                .filter(mutation -> Stream.of(
                                "lease-time",
                                "lease-revoke",
                                "service-",
                                "election-",
                                "hash-kv",
                                "status",
                                "member-update",
                                "member-list")
                        .anyMatch(mutation.path()::startsWith))
                .toList();
    }

    @Test
    void every_impossible_response_of_the_lease_lock_election_and_maintenance_services_is_invalid() {
        assertThat(OF_SERVICES.judgement().verdict()).isEqualTo(Verdict.VALID);

        MutationScore score = OF_SERVICES.score(ofServices());

        assertThat(ofServices())
                .extracting(HistoryMutation::field)
                .contains("HashKv.hash", "TimeToLive.ttl", "Status.raftIndex");
        assertThat(score.survivors()).isEmpty();
        assertThat(score.passes()).as("not named: %s", score.unnamed()).isTrue();
    }

    private static List<HistoryMutation> ofCalls() {
        return mutationsOf(OF_CALLS).stream()
                .filter(mutation -> mutation.path().startsWith("api-"))
                .toList();
    }

    @Test
    void every_impossible_response_to_a_call_of_the_whole_api_is_invalid() {
        assertThat(OF_CALLS.judgement().verdict()).isEqualTo(Verdict.VALID);
        assertThat(OF_CALLS.timeouts()).isPositive();

        MutationScore score = OF_CALLS.score(ofCalls());

        assertThat(ofCalls())
                .extracting(HistoryMutation::path)
                .contains(
                        "api-range.RangeResponse.more",
                        "api-txn.KeyValue.lease",
                        "api-txn.TxnResponse.succeeded",
                        "api-delete-range.DeleteRangeResponse.prev_kvs",
                        "api-lease-grant.LeaseGrantResponse.TTL");
        assertThat(score.survivors()).isEmpty();
        assertThat(score.passes()).as("not named: %s", score.unnamed()).isTrue();
    }

    private static final TrueHistory OF_USERS =
            simulated("name: users\nworkloads: [{kind: auth, changePercent: 10}]\nrate: 200\nduration: 3s");

    private static List<HistoryMutation> ofUsers() {
        return mutationsOf(OF_USERS).stream()
                .filter(mutation -> mutation.path().startsWith("auth-")
                        || mutation.path().contains(".as.")
                        || mutation.describe().contains("permission-denied"))
                .toList();
    }

    @Test
    void every_impossible_response_of_the_auth_service_and_every_groundless_denial_is_invalid() {
        assertThat(OF_USERS.judgement().verdict()).isEqualTo(Verdict.VALID);

        MutationScore score = OF_USERS.score(ofUsers());

        assertThat(ofUsers())
                .extracting(HistoryMutation::path)
                .contains("auth-login.response", "auth-get.response", "api-range.type");
        assertThat(score.survivors()).isEmpty();
        assertThat(score.passes()).as("not named: %s", score.unnamed()).isTrue();
    }

    private static List<HistoryMutation> ofObjects(TrueHistory history) {
        return mutationsOf(history).stream()
                .filter(mutation -> Stream.of(F.TXN, F.FINAL_READ, F.READ, F.WRITE, "member", F.ALARMS, F.LEASES)
                        .noneMatch(mutation.path()::startsWith))
                .toList();
    }

    @Test
    void every_impossible_copy_of_a_guarded_transaction_or_an_operation_on_an_object_is_invalid() {
        for (TrueHistory history : OF_OBJECTS) {
            assertThat(history.judgement().verdict()).isNotEqualTo(Verdict.INVALID);
            MutationScore score = history.score(ofObjects(history));

            assertThat(score.mutations()).isGreaterThan(history.name().equals("selects") ? 20 : 40);
            assertThat(score.survivors()).isEmpty();
        }
    }

    private static List<HistoryMutation> mutationsOf(TrueHistory history) {
        return MUTATIONS.computeIfAbsent(history, absent -> history.mutations(1, SEED));
    }

    private static TrueHistory simulated(String yaml) {
        List<Event> events =
                SimulatedRun.play(SimulatedScenarioFile.parse("test", yaml), 1).history();
        return listed("simulator", History.of(events));
    }

    private static TrueHistory listed(String name, History history) {
        HISTORIES.add(history);
        return TrueHistory.of(name, history);
    }

    @Test
    void every_impossible_copy_is_invalid_and_nearly_all_name_the_changed_operation() {
        assertThat(WITH_TIMEOUTS.timeouts()).isPositive();
        for (TrueHistory history : List.of(CALM, WITH_TIMEOUTS)) {
            assertThat(history.judgement().verdict()).isNotEqualTo(Verdict.INVALID);

            List<HistoryMutation> mutations = mutationsOf(history);
            MutationScore score = history.score(mutations);

            assertThat(mutations).hasSizeGreaterThan(500);
            assertThat(score.survivors()).isEmpty();
            assertThat(score.passes()).as("not named: %s", score.unnamed()).isTrue();
        }
    }

    /** A check that faults can excuse also judges what came before the first of them, with many requests still open. */
    @Test
    void no_beginning_of_a_true_history_is_invalid() {
        for (TrueHistory history :
                List.of(CALM, WITH_TIMEOUTS, OF_CALLS, OF_WATCHES, OF_USERS, OF_SERVICES, OF_OBJECTS.get(1))) {
            for (int percent = 10; percent < 100; percent += 10) {
                assertThat(history.judgementOfBeginning(percent).checks())
                        .as("%d%% of %s", percent, history.name())
                        .noneMatch(check -> check.verdict() == Verdict.INVALID);
            }
        }
    }

    /** The sample has each kind of mutation under about one allowance. {@code -Dminos.load=full} has all pairs. */
    @Test
    void what_no_loss_repetition_or_delay_explains_is_invalid_under_every_excuse() {
        boolean full = Boolean.getBoolean("minos.deep") || "full".equals(System.getProperty("minos.load"));
        var excused = new ExcusedMutations(full ? 1 : Allowance.all().size());

        Stream.concat(OF_OBJECTS.stream(), Stream.of(OF_USERS, OF_CALLS, OF_WATCHES, OF_SERVICES, CALM, WITH_TIMEOUTS))
                .forEach(history -> excused.add(history, SEED));

        if (full) System.out.println(excused.summary());
        assertThat(excused.wrongVerdicts()).isEmpty();
        assertThat(excused.copies()).isGreaterThan(400);
    }

    @Test
    void no_loss_explains_a_compaction_that_no_request_named() {
        var killed = new Allowance("except: [kill]", Guarantees.UNSTATED.without("kill"), FaultKind.KILL);
        int copies = 0;
        for (TrueHistory history : List.of(OF_WATCHES, OF_SERVICES, CALM, WITH_TIMEOUTS)) {
            List<HistoryMutation> moved = history.inexcusableMutations(1).stream()
                    .filter(one -> one.field().equals("Message.compactRevision")
                            && one.edit().equals("+1"))
                    .toList();
            copies += moved.size();
            assertThat(history.survivors(moved, killed)).isEmpty();
        }
        assertThat(copies).isPositive();
    }

    /** The changed key also makes its stream skip a value, which a loss does explain. */
    @Test
    void no_loss_explains_an_observed_leader_that_no_request_named() {
        var killed = new Allowance("except: [kill]", Guarantees.UNSTATED.without("kill"), FaultKind.KILL);
        List<HistoryMutation> renamed = OF_SERVICES.inexcusableMutations(1_053_497_868).stream()
                .filter(one ->
                        one.path().startsWith("election-observe") && one.field().equals("Kv.key"))
                .toList();

        assertThat(renamed).anyMatch(one -> one.describe().contains("#1243"));
        assertThat(OF_SERVICES.survivors(renamed, killed)).isEmpty();
    }

    @Test
    void a_copy_that_a_loss_explains_passes_under_its_excuse() {
        List<HistoryMutation> stale = mutationsOf(CALM).stream()
                .filter(mutation ->
                        mutation.path().equals("read.seen") && mutation.edit().equals("stale"))
                .toList();
        var killed = new Allowance("except: [kill]", Guarantees.UNSTATED.without("kill"), FaultKind.KILL);

        assertThat(CALM.score(stale).survivors()).isEmpty();
        assertThat(CALM.survivors(stale, killed)).isNotEmpty();
    }

    @Test
    void a_copy_that_is_not_invalid_survives_and_fails_the_score() {
        HistoryMutation some = mutationsOf(CALM).get(0);

        MutationScore score = MutationScore.of(some, CALM.judgement());

        assertThat(score.survivors()).singleElement().asString().startsWith(some.describe());
        assertThat(score.passes()).isFalse();
    }

    /** A new component of a record fails here until the histories above contain it, or the table lists it. */
    @Test
    void every_field_of_the_history_format_is_mutated_or_listed_as_not_guaranteed() {
        Set<String> fields = new TreeSet<>();
        Stream.of(Action.class, WatchStream.Message.class, Event.Facts.class).forEach(type -> collect(type, fields));
        Stream.of(CALM, WITH_TIMEOUTS)
                .flatMap(history -> mutationsOf(history).stream())
                .map(HistoryMutation::field)
                .forEach(fields::remove);
        OF_OBJECTS.stream()
                .flatMap(history -> ofObjects(history).stream())
                .map(HistoryMutation::field)
                .forEach(fields::remove);
        ofCalls().stream().map(HistoryMutation::field).forEach(fields::remove);
        ofUsers().stream().map(HistoryMutation::field).forEach(fields::remove);
        ofServices().stream().map(HistoryMutation::field).forEach(fields::remove);
        UnguaranteedField.ALL.forEach(unguaranteed -> fields.remove(unguaranteed.field()));

        assertThat(fields).isEmpty();
    }

    private static void collect(Class<?> type, Set<String> fields) {
        if (type == CustomAction.class) return; // Only a user's model knows its results, and each run corrupts them.
        if (type.isSealed()) {
            Stream.of(type.getPermittedSubclasses()).forEach(permitted -> collect(permitted, fields));
        }
        for (RecordComponent component :
                type.isRecord() && type != Action.Other.class ? type.getRecordComponents() : new RecordComponent[0]) {
            Class<?> inner = component.getGenericType() instanceof ParameterizedType list
                    ? (Class<?>) list.getActualTypeArguments()[0]
                    : component.getType();
            if (inner.isRecord() || inner.isSealed() && inner != String.class) collect(inner, fields);
            else fields.add(FieldWalk.name(component));
        }
    }

    @Test
    void the_manual_has_the_table_of_fields_that_no_store_guarantees() throws IOException {
        String manual = Files.readString(Path.of("..", "..", "checker", "docs", "checks.md"));

        UnguaranteedField.ALL.forEach(
                field -> assertThat(manual).contains("| " + field.what() + " | " + field.source() + " |"));
    }
}
