package io.minos.checker.judge;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.Oracles;
import io.minos.checker.history.Datum;
import io.minos.checker.history.Event;
import io.minos.checker.history.imported.Accesses;
import io.minos.checker.history.imported.Format;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.invariant.NamedCheck;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impasse;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the verdicts and the explanations of small imported histories with a search of all orders. */
class ImportedExplanationsTest {
    private static final int HISTORIES = Oracles.histories(300, 5_000);

    @ParameterizedTest
    @CsvSource({"cas-register, linearizable", "cas-register, sequential", "counter, linearizable", "counter, sequential"
    })
    @Tag("oracle")
    void the_operations_shown_are_a_violation_and_no_response_among_them_can_go(String model, String level) {
        var random = new Random(Long.getLong("minos.seed", 1));
        boolean realTime = level.equals("linearizable");
        int violations = 0;
        List<String> withSpareResponse = new ArrayList<>();
        for (int i = 0; i < HISTORIES; i++) {
            List<Recorded> all = draw(random, model.equals("counter"));
            CheckResult result = check(model, level, all);
            String story = all.stream()
                            .map(one -> one.process() + ": " + one.words() + " from " + one.invoked()
                                    + (one.ok() ? " to " + one.returned() : ""))
                            .toList()
                    + "\n" + result.reason();
            assertThat(result.verdict() != Verdict.INVALID).as(story).isEqualTo(hasOrder(all, 0, realTime));
            if (result.verdict() != Verdict.INVALID) continue;
            violations++;
            List<Long> shown = result.anomalies().get(0).operations();
            // The other writes stay, since any read is wrong without the write that it saw.
            assertThat(hasOrder(
                            all.stream()
                                    .filter(one -> shown.contains(one.index()) || Accesses.writes(one))
                                    .toList(),
                            0,
                            realTime))
                    .as(story)
                    .isFalse();
            if (!model.equals("counter")) {
                assertThat(hasOrder(
                                all.stream()
                                        .filter(one -> shown.contains(one.index()))
                                        .toList(),
                                0,
                                realTime))
                        .as(story)
                        .isFalse();
            }
            // The write of a value that was read is shown to say where the value came from.
            List<String> seen = all.stream()
                    .filter(one -> shown.contains(one.index()))
                    .flatMap(one -> one.f().equals("cas")
                            ? Stream.of(one.asked().items(2).get(0).toString())
                            : Accesses.observed(one).stream())
                    .toList();
            List<Long> answered = new ArrayList<>(shown);
            Stream.ofNullable(result.anomalies().get(0).impasse())
                    .flatMap(impasse -> impasse.parts().stream())
                    .filter(Impasse.Part::unanswered)
                    .map(Impasse.Part::operation)
                    .forEach(answered::remove);
            for (long spared : shown) {
                if (all.stream()
                        .anyMatch(one -> one.index() == spared
                                && (!one.ok()
                                        || one.f().equals("add")
                                        || Accesses.written(one).stream().anyMatch(seen::contains)))) {
                    continue;
                }
                List<Recorded> fewer = all.stream()
                        .map(one -> one.f().equals("add") || (answered.contains(one.index()) && one.index() != spared)
                                ? one
                                : one.indeterminate())
                        .toList();
                if (hasOrder(fewer, 0, realTime)) continue;
                assertThat(hasOrder(
                                fewer.stream()
                                        .map(ImportedExplanationsTest::withoutComparison)
                                        .toList(),
                                0,
                                realTime))
                        .as("without #" + spared + ": " + story)
                        .isTrue();
                withSpareResponse.add(story);
            }
        }
        // The explanations that need no search do not ask where a compare-and-set found its value. In about one
        // history of 200 that is a second violation, which remains when a response of the first is taken away.
        assertThat(withSpareResponse).hasSizeLessThanOrEqualTo(HISTORIES / 100);
        assertThat(violations).isBetween(HISTORIES / 10, HISTORIES - HISTORIES / 20);
    }

    private static Recorded withoutComparison(Recorded one) {
        if (!one.f().equals("cas")) return one;
        Datum value = one.asked().items(2).get(1);
        return new Recorded(
                one.index(),
                one.line(),
                one.process(),
                "write",
                null,
                value,
                value,
                one.outcome(),
                Datum.NIL,
                one.invoked(),
                one.returned(),
                0,
                0);
    }

    @Test
    void a_wrong_comparison_is_told_with_the_value_that_the_register_had() {
        Datum swap = Datum.of(Datum.of("2"), Datum.of("3"));
        assertThat(check(
                                "cas-register",
                                "linearizable",
                                List.of(operation(0, 1, 0, "write", Datum.of("1")), operation(2, 3, 0, "cas", swap)))
                        .reason())
                .contains("#2 found 2, but #0 had written 1");
    }

    @ParameterizedTest
    @CsvSource({"serializable", "sequential", "snapshot-isolation"})
    void transactions_that_repeat_values_are_proved_although_their_readers_lag(String level) {
        var random = new Random(1);
        List<Recorded> all = new ArrayList<>();
        List<Datum[]> states = new ArrayList<>();
        Datum[] state = {Datum.NIL, Datum.NIL, Datum.NIL, Datum.NIL, Datum.NIL};
        for (int i = 0; i < 400; i++) {
            states.add(state.clone());
            Datum[] micros = new Datum[3];
            for (int m = 0; m < micros.length; m++) {
                int key = random.nextInt(state.length);
                boolean writes = i % 2 == 0 && m > 0;
                if (writes) state[key] = Datum.of("" + random.nextInt(5));
                micros[m] = Datum.of(
                        Datum.of(writes ? "w" : "r"),
                        Datum.of("" + key),
                        (i % 2 == 0 ? state : states.get(Math.max(0, i - 6)))[key]);
            }
            all.add(operation(2 * i, 2 * i + 5, i % 4, "txn", Datum.of(micros)));
        }
        assertThat(check("rw-register", level, all).proved()).isTrue();
    }

    private static CheckResult check(String model, String level, List<Recorded> operations) {
        var recording = new Recording("history", Format.EDN, operations);
        return new ModelSpec(
                        model, null, ConsistencyModel.allNamed(level), NamedCheck.Terms.NONE, Recording.Keys.NONE, null)
                .check(recording)
                .check(recording.history(), Budget.ofSteps(20_000_000, 1 << 24));
    }

    private static List<Recorded> draw(Random random, boolean counter) {
        List<Recorded> all = new ArrayList<>();
        int[] processes = {0, 1};
        for (int i = 0; i < 6; i++) {
            String f =
                    i > 0 && random.nextBoolean() ? "read" : counter ? "add" : random.nextInt(4) == 0 ? "cas" : "write";
            int number = f.equals("read") ? random.nextInt(counter ? 4 : 3) : 1 + random.nextInt(2);
            Datum value = number == 0 ? Datum.NIL : Datum.of("" + number);
            Recorded one = operation(
                    4 * i,
                    4 * i + (random.nextInt(3) == 0 ? 6 : 1),
                    processes[i % 2],
                    f,
                    f.equals("cas") ? Datum.of(Datum.of("" + (3 - number)), value) : value);
            all.add(random.nextInt(6) == 0 ? one.indeterminate() : one);
            if (!all.get(i).ok()) processes[i % 2] += 2;
        }
        return all;
    }

    private static Recorded operation(int start, int end, int process, String f, Datum value) {
        return new Recorded(
                start,
                start + 1,
                "" + process,
                f,
                null,
                f.equals("read") ? Datum.NIL : value,
                value,
                Event.Type.OK,
                Datum.NIL,
                start,
                end,
                0,
                0);
    }

    private static boolean hasOrder(List<Recorded> left, long state, boolean realTime) {
        return hasOrder(left, state, -1, realTime);
    }

    /** @param since the last invocation among the writes that the state shows; no read sees its future */
    private static boolean hasOrder(List<Recorded> left, long state, long since, boolean realTime) {
        if (left.stream().noneMatch(Recorded::ok)) return true;
        for (Recorded next : left) {
            boolean waits = left.stream()
                    .anyMatch(one -> one.returned() < next.invoked()
                            && (realTime || one.process().equals(next.process())));
            Datum value = next.answer();
            List<Recorded> rest =
                    left.stream().filter(one -> one.index() != next.index()).toList();
            boolean works = !waits
                    && switch (next.f()) {
                        case "add" ->
                            hasOrder(rest, state + value.number(0), Math.max(since, next.invoked()), realTime);
                        case "write" -> hasOrder(rest, value.number(0), next.invoked(), realTime);
                        case "cas" ->
                            state == value.items(2).get(0).number(0)
                                    && since < next.returned()
                                    && hasOrder(rest, value.items(2).get(1).number(0), next.invoked(), realTime);
                        default ->
                            next.ok()
                                    && state == value.number(0)
                                    && since < next.returned()
                                    && hasOrder(rest, state, since, realTime);
                    };
            if (works) return true;
        }
        return false;
    }
}
