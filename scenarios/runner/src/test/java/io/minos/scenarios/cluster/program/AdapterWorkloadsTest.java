package io.minos.scenarios.cluster.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.linear.Budget;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.rule.bank.BankWorkload;
import io.minos.checker.rule.counter.CounterWorkload;
import io.minos.checker.rule.lease.LeaseCheck;
import io.minos.checker.rule.lease.LeaseWorkload;
import io.minos.checker.rule.lease.LockWorkload;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cluster.program.InMemoryAdapter.Bug;
import io.minos.scenarios.scenario.maelstrom.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Every workload that adapters can speak, against a correct store and against one with a bug in each operation. */
class AdapterWorkloadsTest {
    private static final List<String> CHECKS = List.of(
            "linearizable-register",
            "linearizable-txn",
            "bank",
            "list-append",
            "counter",
            "long-fork",
            "watch",
            "lease",
            "lock",
            "convergence",
            "responses",
            "evidence");

    private static InMemoryRun run(String kinds, String duration, Bug bug, long seed) {
        return new InMemoryRun(
                Stream.of(kinds.split(" "))
                        .map(kind -> "{kind: " + kind + "}")
                        .collect(Collectors.joining(", ", "duration: " + duration + "\nworkloads: [", "]")),
                bug,
                seed);
    }

    private static CheckResult result(String check, History history) {
        return CheckRegistry.named(List.of(check), Map.of()).get(0).check(history, Budget.unlimited());
    }

    private static Guarantees promising(Guarantees.Reads reads, ConsistencyModel isolation) {
        return new Guarantees(reads, isolation, true, Guarantees.Coverage.ALL, Duration.ofSeconds(1), true);
    }

    /** The history goes through JSON, because a recheck must agree with the run. */
    @ParameterizedTest
    @CsvSource({"1, false", "2, false", "3, true"})
    void a_correct_store_is_valid_although_requests_time_out(long seed, boolean guards) {
        History played = run("register bank list-append counter long-fork lease lock watch", "15s", Bug.NONE, seed)
                .withGuards(guards)
                .withTimeouts()
                .play(Guarantees.UNSTATED);
        History history = History.of(played.events().stream()
                .map(event -> new Event(
                        event.index(),
                        event.timeNanos(),
                        event.process(),
                        event.node(),
                        event.type(),
                        event.f(),
                        event.value(),
                        event.error(),
                        event.facts()))
                .toList());

        assertThat(history.operations()).isEqualTo(played.operations()).anyMatch(Operation::indefinite);
        assertThat(CheckSelection.forRun(history, CheckContext.NONE).checks().stream()
                        .filter(check -> !check.name().equals("recovery"))
                        .map(check -> check.check(history, Budget.unlimited())))
                .satisfies(results ->
                        assertThat(results.stream().map(CheckResult::check)).containsAll(CHECKS))
                .allSatisfy(result ->
                        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.VALID));
    }

    @ParameterizedTest
    @CsvSource({
        "DELETES_NOTHING, register, linearizable-register,",
        "LOSES_APPENDS, list-append, list-append,",
        "READS_OLD_LISTS, list-append, list-append,",
        "CREATES_MONEY, bank, bank, wrong-total",
        "LOSES_TRANSFERS, bank, bank, out-of-bounds",
        "REFUSES_TRANSFERS, bank, bank, wrong-refusal",
        "OVERDRAWS, bank, bank, overdrawn",
        "ADDS_TWICE, counter, counter, out-of-bounds",
        "LOSES_ADDITIONS, counter, counter, out-of-bounds",
        "DROPS_EVENTS, register watch, watch, reliable",
        "DROPS_DELETIONS, register watch, watch, reliable",
        "REPEATS_EVENTS, register watch, watch, unique",
        "SWAPS_EVENTS, register watch, watch, ordered",
        "INVENTS_EVENTS, register watch, watch, phantom",
        "INVENTS_DELETIONS, register watch, watch, phantom",
        "STOPS_WATCHING, register watch, watch, live",
        "STOPS_WATCHING, lease watch, watch, live",
        "IGNORES_RENEWALS, lease, lease, gone",
        "NEVER_EXPIRES, lease, lease, outlives",
        "REVOKES_NO_KEYS, lease, lease, unrevoked",
        "SHARES_LOCKS, lock, lock, two-holders",
        "REUSES_TOKENS, lock, lock, fence",
        "GIVES_TOKEN_ZERO, lock, lock, fence",
        "REFUSES_LOCKS, lock, lock, wrong-refusal",
        "REFUSES_UNLOCKS, lock, lock, not-held",
        "DENIES_LEASES_OF_LOCKS, lock, lock, gone",
        "DENIES_RENEWALS, lock, lock, gone",
        "DENIES_REVOCATIONS, lease, lease, gone",
        "FORKS, long-fork, long-fork, long-fork"
    })
    void a_bug_is_found_by_the_check_of_its_workload(Bug bug, String kinds, String check, @Nullable String anomaly) {
        CheckResult result = result(check, run(kinds, "4s", bug, 1).play(Guarantees.UNSTATED));

        assertThat(result.verdict()).as(result.reason()).isEqualTo(Verdict.INVALID);
        assertThat(result.anomalies())
                .anyMatch(found -> anomaly == null || found.kind().equals(anomaly));
    }

    @ParameterizedTest
    @ValueSource(strings = {"bank", "list-append", "counter"})
    void a_store_that_ignores_guards_fails_the_workload_and_the_check_of_responses(String kind) {
        History history =
                run(kind, "4s", Bug.IGNORES_GUARDS, 1).withGuards(true).play(Guarantees.UNSTATED);

        assertThat(result(kind, history).verdict()).isEqualTo(Verdict.INVALID);
        assertThat(result("responses", history).anomalies())
                .extracting(Anomaly::kind)
                .contains("wrong-comparison");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bank", "list-append", "counter", "long-fork"})
    void a_few_operations_are_no_pass(String kind) {
        CheckResult result = result(kind, run(kind, "60ms", Bug.NONE, 1).play(Guarantees.UNSTATED));

        assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.reason()).contains("and a pass needs 10");
    }

    @Test
    void lists_are_judged_by_the_promised_isolation_level_and_a_lost_append_by_durability() {
        Guarantees serializable = promising(Guarantees.Reads.SEQUENTIAL, ConsistencyModel.SERIALIZABLE);
        Guarantees weakest = promising(Guarantees.Reads.EVENTUAL, ConsistencyModel.READ_UNCOMMITTED);
        String shortTxns = "list-append, maxTxnLength: 1";

        assertThat(result(
                                "list-append",
                                run("list-append", "4s", Bug.READS_OLD_LISTS, 1).play(serializable))
                        .verdict())
                .isEqualTo(Verdict.VALID);
        assertThat(result(
                                "list-append",
                                new InMemoryRun(
                                                "duration: 4s\nworkloads: [{kind: " + shortTxns + "}]",
                                                Bug.LOSES_APPENDS,
                                                1)
                                        .play(weakest))
                        .anomalies())
                .extracting(Anomaly::kind)
                .containsOnly("lost");
    }

    @Test
    void an_eventual_counter_must_reach_its_sum() {
        Guarantees eventual = promising(Guarantees.Reads.EVENTUAL, ConsistencyModel.READ_UNCOMMITTED);

        assertThat(result("counter", run("counter", "4s", Bug.NONE, 1).play(eventual))
                        .verdict())
                .isEqualTo(Verdict.VALID);
        assertThat(result(
                                "counter",
                                run("counter", "4s", Bug.LOSES_ADDITIONS, 1).play(eventual))
                        .anomalies())
                .extracting(Anomaly::kind)
                .containsOnly("wrong-sum");
    }

    @ParameterizedTest
    @CsvSource({
        "ADDS_TWICE, LINEARIZABLE, INVALID",
        "ADDS_TWICE, EVENTUAL, INVALID",
        "LOSES_ADDITIONS, LINEARIZABLE, VALID",
        "LOSES_ADDITIONS, EVENTUAL, VALID"
    })
    void a_fault_excuses_lost_additions_and_not_repeated_ones(Bug bug, Guarantees.Reads reads, Verdict verdict) {
        var lossy = new Guarantees(
                reads, reads.defaultIsolation(), false, Guarantees.Coverage.ALL, Duration.ofSeconds(1), true);

        assertThat(selected(
                        "counter",
                        run("counter", "4s", bug, 1).withFault("kill", 0).play(lossy)))
                .containsExactly(verdict);
    }

    @ParameterizedTest
    @CsvSource({"STOPS_WATCHING, 7000, n1", "STOPS_WATCHING, 5000, n2", "NONE, 7000, ''"})
    void a_fault_hides_a_silent_watch_only_on_its_own_node_and_from_then_on(
            Bug bug, long faultMillis, String firstNode) {
        History history = run("register watch", "8s", bug, 1)
                .withFault("kill", faultMillis)
                .play(Guarantees.UNSTATED);
        CheckResult result = result("watch", history);

        assertThat(result.verdict()).isEqualTo(firstNode.isEmpty() ? Verdict.VALID : Verdict.INVALID);
        assertThat(result.anomalies().stream()
                        .map(late -> history.operation(late.impossible().operation())
                                .orElseThrow()
                                .node())
                        .findFirst()
                        .orElse(""))
                .isEqualTo(firstNode);
    }

    @ParameterizedTest
    @CsvSource({"NONE, 20s, VALID", "KEEPS_EXPIRED_LOCKS, 20s, INVALID", "KEEPS_EXPIRED_LOCKS, 7s, UNKNOWN"})
    void expiry_must_free_a_lock(Bug bug, String duration, Verdict verdict) {
        var run = new InMemoryRun("duration: " + duration + "\nworkloads: [{kind: lock, dozePercent: 20}]", bug, 1);
        CheckResult result = result("lock", (bug == Bug.NONE ? run.withTimeouts() : run).play(Guarantees.UNSTATED));

        assertThat(result.verdict()).as(result.reason()).isEqualTo(verdict);
    }

    @Test
    void leases_that_outlast_the_run_leave_expiry_open() {
        CheckResult result =
                result("lease", run("lease", "4s", Bug.GRANTS_LONG_LEASES, 1).play(Guarantees.UNSTATED));

        assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(result.reason()).contains("no lease was seen to expire", "keys remained");
    }

    @ParameterizedTest
    @CsvSource({
        "LOSES_TRANSFERS, bank, bank, linearizable, snapshot-isolation",
        "LOSES_TRANSFERS, bank, bank, sequential, strong-session-serializable",
        "LOSES_TRANSFERS, bank, bank, eventual, cursor-stability",
        "LOSES_APPENDS, list-append, list-append, linearizable, snapshot-isolation",
        "LOSES_ADDITIONS, counter, counter, sequential, snapshot-isolation",
        "LOSES_WRITES, long-fork, durable-writes, sequential, snapshot-isolation",
        "SHARES_LOCKS, lock, lock, sequential, serializable",
        "REUSES_TOKENS, lock, lock, eventual, read-uncommitted",
        "NEVER_EXPIRES, lease, lease, sequential, serializable",
        "REVOKES_NO_KEYS, lease, lease, eventual, read-uncommitted",
        "DROPS_EVENTS, register watch, watch, sequential, serializable"
    })
    void weaker_promises_do_not_hide_a_bug(Bug bug, String kinds, String check, String reads, String isolation) {
        Guarantees promises = promising(Guarantees.Reads.named(reads), ConsistencyModel.named(isolation));

        assertThat(selected(check, run(kinds, "4s", bug, 1).play(promises))).containsExactly(Verdict.INVALID);
        assertThat(selected(check, run(kinds, "4s", Bug.NONE, 1).withTimeouts().play(promises)))
                .containsExactly(Verdict.VALID);
    }

    @ParameterizedTest
    @CsvSource({
        "READS_OLD_LEASES, lease, lease",
        "REFUSES_TRANSFERS, bank, bank",
        "REFUSES_LOCKS, lock, lock",
        "SWAPS_EVENTS, register watch, watch"
    })
    void what_staleness_explains_violates_linearizable_reads_only(Bug bug, String kinds, String check) {
        Guarantees sequential = promising(Guarantees.Reads.SEQUENTIAL, ConsistencyModel.SERIALIZABLE);

        assertThat(selected(check, run(kinds, "4s", bug, 1).play(Guarantees.UNSTATED)))
                .containsExactly(Verdict.INVALID);
        assertThat(selected(check, run(kinds, "4s", bug, 1).play(sequential)))
                .hasSize(1)
                .doesNotContain(Verdict.INVALID);
    }

    private static Stream<Verdict> selected(String name, History history) {
        return CheckSelection.forRun(history, CheckContext.NONE).checks().stream()
                .filter(check -> check.name().equals(name))
                .map(check -> check.check(history, Budget.unlimited()).verdict());
    }

    @Test
    void a_final_read_of_locks_is_not_answered_for_a_node_that_refuses() {
        Conversation follower = body -> {
            throw new Unanswered(ErrorCode.of(ErrorCode.TEMPORARILY_UNAVAILABLE.answer("")));
        };
        var requests = new Requests(follower, Set.of("lin-kv", "lock"), new Written());

        assertThatThrownBy(() -> requests.told(new io.minos.client.operation.Operation.FinalRead("k/", true)))
                .isInstanceOf(Unanswered.class);
    }

    @Test
    void locks_alone_are_judged_without_the_check_of_leases() {
        History history = run("lock", "4s", Bug.NONE, 1).play(Guarantees.UNSTATED);

        assertThat(new LeaseCheck().concerns(history)).isFalse();
        assertThat(result("lock", history).reason()).endsWith("no two at a time, with rising fencing tokens");
        assertThat(result("evidence", history).verdict()).isEqualTo(Verdict.VALID);
    }

    @Test
    void a_workload_names_the_operations_that_an_adapter_does_not_speak() {
        Predicate<String> supports = f -> Requests.supports(Set.of("lin-kv", "counter", "lock"), f);

        assertThat(new CounterWorkload().missing(supports)).isEmpty();
        assertThat(new LockWorkload().missing(supports)).isEmpty();
        assertThat(new LeaseWorkload().missing(supports)).containsExactly("lease-put", "range");
        assertThat(new BankWorkload().missing(supports)).containsExactly("open-accounts", "transfer", "balances");
        assertThat(new BankWorkload().missing(F.GUARDED_TXN::equals)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"bank", "list-append", "counter", "long-fork"})
    void an_early_crash_state_of_a_sweep_passes_with_a_few_operations(String kind) {
        History history = run(kind, "60ms", Bug.NONE, 1).play(Guarantees.UNSTATED);
        ((ObjectNode) history.run()).put(RunHeader.CRASH_STATE, true);

        assertThat(result(kind, history).verdict()).isEqualTo(Verdict.VALID);
    }
}
