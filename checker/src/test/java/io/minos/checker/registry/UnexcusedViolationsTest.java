package io.minos.checker.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Guarantees.Coverage;
import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Notation;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.judge.Judge;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Violations that stand although a power cut, which the guarantees exclude, excuses others. */
final class UnexcusedViolationsTest {
    private static final long SECOND = 1_000_000_000L;

    private final List<Event> events = new ArrayList<>();
    private long nanos;

    private void afterPowerCut(ConsistencyModel isolation, String line) {
        events.addAll(Notation.events("nodes n1 n2 | fault f1 power-cut n1 | healed f1 true" + line));
        ObjectNode run = events.get(0).value().deepCopy();
        new Guarantees(
                        Reads.LINEARIZABLE,
                        isolation,
                        true,
                        new Coverage(List.of("power-cut"), true),
                        Duration.ofSeconds(1),
                        true)
                .writeTo(run);
        events.set(0, new Event(0, 0, Event.RUNNER, null, Event.Type.INFO, F.RUN, run, null, null));
        nanos = events.get(events.size() - 1).timeNanos();
    }

    private void withoutDurability() {
        new Guarantees(
                        Reads.LINEARIZABLE,
                        ConsistencyModel.STRICT_SERIALIZABLE,
                        false,
                        Coverage.ALL,
                        Duration.ofSeconds(1),
                        true)
                .writeTo((ObjectNode) events.get(0).value());
    }

    private void perform(String f, ObjectAction request, ObjectAction response) {
        events.add(new Event(events.size(), ++nanos, "0", "n1", Event.Type.INVOKE, f, request, null, null));
        events.add(new Event(events.size(), ++nanos, "0", "n1", Event.Type.OK, f, response, null, null));
    }

    private void txn(ObjectAction.ListOp op, List<ObjectAction.Elements> lists) {
        perform(F.LIST_TXN, new ObjectAction.ListTxn(List.of(op), null), new ObjectAction.ListTxn(List.of(op), lists));
    }

    private void append(String key, String element) {
        txn(new ObjectAction.ListOp(key, element), List.of());
    }

    private void read(String key, String... elements) {
        txn(new ObjectAction.ListOp(key, null), List.of(new ObjectAction.Elements(List.of(elements))));
    }

    private void duplicate(String key) {
        append(key, "a");
        read(key, "a", "a");
    }

    private void staleRead(String key) {
        append(key, "a");
        read(key);
        read(key, "a");
    }

    /** Returns nothing if the check was skipped, as it is when all its violations are excused. */
    private Optional<CheckResult> result(String check) {
        return new Judge(Runnable::run, Duration.ofMinutes(5))
                .judgeRun(History.of(events), CheckContext.NONE).checks().stream()
                        .filter(result -> result.check().equals(check))
                        .findFirst();
    }

    private List<String> kinds(String check) {
        return result(check).orElseThrow().anomalies().stream()
                .map(Anomaly::kind)
                .toList();
    }

    private void insertAndMiss(String group) {
        var insert = List.of(new ObjectAction.RowOp(new ObjectAction.Row(group + "a", 1), null));
        var select = List.of(new ObjectAction.RowOp(null, new ObjectAction.Between(0, 9)));
        perform(
                F.PREDICATE_TXN,
                new ObjectAction.PredicateTxn(group, insert),
                new ObjectAction.PredicateTxn(group, insert, List.of()));
        perform(
                F.PREDICATE_TXN,
                new ObjectAction.PredicateTxn(group, select),
                new ObjectAction.PredicateTxn(group, select, List.of(new ObjectAction.Rows(List.of()))));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_fault_explains_a_missing_row_only_until_the_store_has_settled(boolean durable) {
        afterPowerCut(ConsistencyModel.STRICT_SERIALIZABLE, "");
        if (!durable) withoutDurability();
        insertAndMiss("early/");
        assertThat(result("predicate").map(CheckResult::anomalies).orElse(List.of()))
                .isEmpty();

        nanos += 60 * SECOND;
        insertAndMiss("late/");
        assertThat(result("predicate").orElseThrow().anomalies())
                .isNotEmpty()
                .allMatch(anomaly -> anomaly.summary().contains("late/a"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 w x 1 @2 | 0 r x 7~2.2.1 @2",
                "0 w x 1 @2 | 0 txn r,x,7~2 @2",
                "0 r x 7 | +3700 | 0 w x 7",
                "0 txn r,x,7 | +3700 | 0 txn w,x,7",
                "0 add s/1 @2 | 0 members s/ s/1~2 s/7~2 @2",
                "w1 watch x from 2 | w1 created @1 | 0 w x 1 @2 | w1 > x=7~2.2.1",
                "w1 watch x from 0 | w1 created @0 | 0 w x 1 | w1 > x=7"
            })
    void a_value_that_was_never_written_is_not_excused(String line) {
        afterPowerCut(ConsistencyModel.STRICT_SERIALIZABLE, " | " + line);

        assertThat(kinds("responses")).contains("unwritten");
    }

    @Test
    void no_lost_write_explains_a_repeated_element() {
        afterPowerCut(ConsistencyModel.STRICT_SERIALIZABLE, "");
        withoutDurability();
        append("lost", "a");
        read("lost");
        assertThat(kinds("list-append")).isEmpty();

        duplicate("l");
        assertThat(kinds("list-append")).containsExactly("duplicate-elements");
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 4})
    void no_lost_addition_takes_a_counter_outside_the_sums_of_its_additions(long impossible) {
        afterPowerCut(ConsistencyModel.STRICT_SERIALIZABLE, "");
        withoutDurability();
        perform(F.COUNTER_ADD, new ObjectAction.CounterAdd("c", 3), new ObjectAction.CounterAdd("c", 3));
        perform(F.COUNTER_READ, new ObjectAction.CounterRead("c", null), new ObjectAction.CounterRead("c", 0L));
        assertThat(kinds("counter")).isEmpty();
        assertThat(result("counter").orElseThrow().facts()).containsEntry("lostWriteCount", 1);

        perform(F.COUNTER_READ, new ObjectAction.CounterRead("c", null), new ObjectAction.CounterRead("c", impossible));
        assertThat(kinds("counter")).containsExactly("never-added");
    }

    @Test
    void reads_of_a_lost_bank_do_not_make_its_accounts_unexpected_in_an_earlier_read() {
        afterPowerCut(ConsistencyModel.STRICT_SERIALIZABLE, "");
        List<String> accounts = List.of("a", "b");
        nanos += 5 * SECOND;
        perform(
                F.OPEN_ACCOUNTS,
                new ObjectAction.OpenAccounts(accounts, 5),
                new ObjectAction.OpenAccounts(accounts, 5));
        perform(
                F.BALANCES,
                new ObjectAction.Balances(accounts, null),
                new ObjectAction.Balances(
                        accounts, List.of(new ObjectAction.Balance("a", 5), new ObjectAction.Balance("b", 5))));
        for (int read = 0; read < 3; read++) {
            perform(
                    F.BALANCES,
                    new ObjectAction.Balances(accounts, null),
                    new ObjectAction.Balances(accounts, List.of()));
        }

        assertThat(kinds("bank")).contains("missing-account").doesNotContain("unexpected-account");
    }

    @Test
    void an_element_that_was_never_appended_is_not_excused() {
        afterPowerCut(ConsistencyModel.STRICT_SERIALIZABLE, "");
        append("l", "a");
        read("l", "a");
        assertThat(kinds("responses")).isEmpty();

        read("l", "a", "b");
        assertThat(kinds("responses")).containsExactly("unwritten");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void an_anomaly_of_lists_stands_after_many_that_a_fault_may_have_caused(boolean cycle) {
        afterPowerCut(ConsistencyModel.STRICT_SERIALIZABLE, "");
        for (int key = 0; key <= 30; key++) {
            if (key == 30) {
                assertThat(result("list-append").orElseThrow().verdict()).isEqualTo(Verdict.UNKNOWN);
                nanos += 5 * SECOND;
            }
            if (cycle) {
                staleRead("l" + key);
            } else {
                duplicate("l" + key);
            }
        }

        assertThat(result("list-append").orElseThrow().anomalies())
                .singleElement()
                .extracting(Anomaly::summary)
                .asString()
                .contains("l30");
    }

    @Test
    void a_lost_append_stands_after_an_excused_violation_of_the_isolation() {
        afterPowerCut(ConsistencyModel.SERIALIZABLE, "");
        duplicate("old");
        nanos += 5 * SECOND;
        append("new", "a");
        nanos += 5 * SECOND;
        read("new");

        assertThat(kinds("list-append")).containsExactly("lost");
    }

    @Test
    void anomalies_of_lists_that_a_fault_may_have_caused_are_unknown() {
        afterPowerCut(ConsistencyModel.SERIALIZABLE, "");
        for (int key = 0; key <= 10_000; key++) {
            duplicate("l" + key);
        }

        assertThat(result("list-append")).hasValueSatisfying(result -> {
            assertThat(result.verdict()).isEqualTo(Verdict.UNKNOWN);
            assertThat(result.reason()).contains("no step of a certificate explains");
        });
    }

    @Test
    void an_element_that_is_read_before_its_append_was_sent_is_not_excused() {
        afterPowerCut(ConsistencyModel.SERIALIZABLE, "");
        read("l", "a");
        append("l", "a");

        assertThat(kinds("responses")).containsExactly("future-read");
    }

    @Test
    void a_row_that_is_read_before_its_insert_was_sent_is_not_excused() {
        afterPowerCut(ConsistencyModel.SERIALIZABLE, "");
        var select = List.of(new ObjectAction.RowOp(null, new ObjectAction.Between(0, 9)));
        perform(
                F.PREDICATE_TXN,
                new ObjectAction.PredicateTxn("g/", select),
                new ObjectAction.PredicateTxn(
                        "g/", select, List.of(new ObjectAction.Rows(List.of(new ObjectAction.Row("g/a", 1))))));
        insertAndMiss("g/");

        assertThat(kinds("responses")).containsExactly("future-read");
    }

    @ParameterizedTest(name = "{0} read as {1}")
    @CsvSource(delimiter = ';', textBlock = """
            2 2 2 2; 0;       true
            2 2 2 2; 6;       true
            2 2 2 2; 24;      true
            2 2 2 2; 7;       false
            2 2 2 2; -2;      false
            2 2 2 2; 1000008; false
            3 5;     9;       true
            3 5;     7;       false
            3 -5;    1;       true
            3 -5;    -1000;   false
            -3;      -6;      true
            -3;      3;       false
            """)
    void a_fault_excuses_only_a_counter_that_lost_or_repeated_additions_give(
            String additions, long value, boolean excused) {
        afterPowerCut(ConsistencyModel.STRICT_SERIALIZABLE, "");
        for (String delta : additions.split(" ", -1)) {
            var add = new ObjectAction.CounterAdd("c", Long.parseLong(delta));
            perform(F.COUNTER_ADD, add, add);
        }
        perform(F.COUNTER_READ, new ObjectAction.CounterRead("c", null), new ObjectAction.CounterRead("c", value));

        assertThat(kinds("responses")).isEqualTo(excused ? List.of() : List.of("unwritten"));
    }

    @ParameterizedTest
    @CsvSource({
        "10, 10, true",
        "5, 10, true",
        "0, 20, true",
        "0, 0, true",
        "7, 10, false",
        "10, 10000, false",
        "10, -5, false"
    })
    void a_fault_excuses_only_balances_that_lost_or_repeated_transfers_give(long from, long to, boolean excused) {
        afterPowerCut(ConsistencyModel.STRICT_SERIALIZABLE, "");
        List<String> accounts = List.of("a", "b");
        var open = new ObjectAction.OpenAccounts(accounts, 10);
        perform(F.OPEN_ACCOUNTS, open, open);
        perform(F.TRANSFER, new ObjectAction.Transfer("a", "b", 5), new ObjectAction.Transfer("a", "b", 5, true));
        perform(
                F.BALANCES,
                new ObjectAction.Balances(accounts),
                new ObjectAction.Balances(
                        accounts, List.of(new ObjectAction.Balance("a", from), new ObjectAction.Balance("b", to))));

        assertThat(kinds("responses")).isEqualTo(excused ? List.of() : List.of("unwritten"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            0 w x 1 @5000 | 0 w x 2 @2;                                     true
            0 w x 1 @5000 | 0 w x 2 @5001 | 0 r x 2~5003.5000.4 @5003;      true
            0 w x 1 @2 | padding | padded 900 0 | 0 w x 2 @1800;            true
            0 w x 1 @2 | 0 w x 2 @5000;                                     false
            0 w x 1 @2 | 0 r x 1~2.2.5000 @2;                               false
            0 grant 7 9 | 0 put 7 x 1 @2 | 0 r x 1~2.2.1 @2;                true
            0 grant 7 9 | 0 put 7 x 1 @2 | 0 r x 1~2.2.1^8 @2;              false
            """)
    void a_fault_excuses_only_the_revisions_and_leases_that_the_writes_give(String line, boolean excused) {
        afterPowerCut(ConsistencyModel.STRICT_SERIALIZABLE, " | " + line);

        assertThat(Stream.of("revision", "responses")
                        .flatMap(check -> result(check).stream())
                        .noneMatch(result -> result.verdict() == Verdict.INVALID))
                .isEqualTo(excused);
    }

    @Test
    void a_counter_that_is_read_before_any_addition_was_sent_is_not_excused() {
        afterPowerCut(ConsistencyModel.STRICT_SERIALIZABLE, "");
        var add = new ObjectAction.CounterAdd("c", 3);
        for (int i = 0; i < 2; i++) {
            perform(F.COUNTER_READ, new ObjectAction.CounterRead("c", null), new ObjectAction.CounterRead("c", 3L));
            perform(F.COUNTER_ADD, add, add);
        }

        assertThat(kinds("responses")).containsExactly("unwritten");
    }
}
