package io.minos.checker.rule.predicate;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.Oracles;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction.PredicateTxn;
import io.minos.checker.history.ObjectAction.Row;
import io.minos.checker.history.ObjectAction.RowOp;
import io.minos.checker.history.ObjectAction.Rows;
import io.minos.checker.linear.Budget;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the check with a twin that tries every order, and evaluates each select on the table itself. */
@Tag("oracle")
class PredicateBruteForceTest {
    private static final int HISTORIES = Oracles.histories(400, 10_000);

    private record Sample(PredicateTxn txn, Event.Type outcome) {}

    @ParameterizedTest
    @EnumSource(names = {"READ_COMMITTED", "REPEATABLE_READ", "SNAPSHOT_ISOLATION", "SERIALIZABLE"})
    void the_check_agrees_with_the_twin(ConsistencyModel level) {
        var random = new Random(Long.getLong("minos.seed", 1));
        int legal = 0;
        for (int i = 0; i < HISTORIES; i++) {
            List<Sample> samples = draw(random);
            History history = history(samples);
            boolean expected = explains(List.of(), samples, level);
            CheckResult result = PredicateCheck.of(history).at(List.of(level)).check(history, Budget.unlimited());

            // A history in which no select meets another transaction's row is no evidence.
            boolean passed = result.proved() || result.reason().startsWith("no transaction read");
            assertThat(expected ? passed : result.verdict() == Verdict.INVALID)
                    .as("%s: %s", samples, result)
                    .isTrue();
            legal += expected ? 1 : 0;
        }
        assertThat(legal).isBetween(HISTORIES / 10, HISTORIES * 9 / 10);
    }

    private static List<Sample> draw(Random random) {
        List<PredicateTxn> requests = IntStream.range(0, 4)
                .mapToObj(i -> (PredicateTxn) new PredicateGenerator(new PredicateWorkload(1, 3, 4), i)
                        .next(random, 0)
                        .request())
                .toList();
        List<Sample> samples = new ArrayList<>();
        for (PredicateTxn txn : requests) {
            List<Row> visible = new ArrayList<>();
            requests.stream()
                    .filter(other -> !other.equals(txn) && random.nextInt(3) == 0)
                    .forEach(other -> visible.addAll(other.inserts()));
            List<Rows> results = new ArrayList<>();
            for (RowOp op : txn.ops()) {
                if (op.insert() != null) {
                    visible.add(op.insert());
                } else {
                    results.add(new Rows(requests.stream()
                            .flatMap(any -> any.inserts().stream())
                            .filter(op.select()::matches)
                            .filter(row -> visible.contains(row) != (random.nextInt(20) == 0))
                            .toList()));
                }
            }
            samples.add(
                    random.nextInt(6) > 0
                            ? new Sample(new PredicateTxn(txn.group(), txn.ops(), results), Event.Type.OK)
                            : new Sample(txn, random.nextBoolean() ? Event.Type.FAIL : Event.Type.INFO));
        }
        return samples;
    }

    private static History history(List<Sample> samples) {
        List<Event> events = new ArrayList<>();
        for (int i = 0; i < 2 * samples.size(); i++) {
            Sample sample = samples.get(i % samples.size());
            boolean invoking = i < samples.size();
            events.add(new Event(
                    i,
                    i,
                    Integer.toString(i % samples.size()),
                    "n1",
                    invoking ? Event.Type.INVOKE : sample.outcome(),
                    F.PREDICATE_TXN,
                    invoking
                            ? new PredicateTxn(
                                    sample.txn().group(), sample.txn().ops())
                            : sample.txn(),
                    null,
                    null));
        }
        return History.of(events);
    }

    private static boolean explains(List<PredicateTxn> committed, List<Sample> left, ConsistencyModel level) {
        return left.stream().noneMatch(one -> one.outcome() == Event.Type.OK)
                || left.stream()
                        .anyMatch(next -> next.outcome() != Event.Type.FAIL
                                && IntStream.rangeClosed(
                                                level == ConsistencyModel.SERIALIZABLE ? committed.size() : 0,
                                                committed.size())
                                        .anyMatch(snapshot -> reads(next.txn(), committed.subList(0, snapshot), level))
                                && explains(
                                        Stream.concat(committed.stream(), Stream.of(next.txn()))
                                                .toList(),
                                        left.stream()
                                                .filter(other -> !other.equals(next))
                                                .toList(),
                                        level));
    }

    private static boolean reads(PredicateTxn txn, List<PredicateTxn> earlier, ConsistencyModel level) {
        Set<Row> table = new HashSet<>();
        earlier.forEach(one -> table.addAll(one.inserts()));
        Set<Row> mustSee = level.contains(ConsistencyModel.SNAPSHOT_ISOLATION) ? table : new HashSet<>();
        List<Boolean> fits = new ArrayList<>();
        txn.replay(
                row -> {
                    table.add(row);
                    mustSee.add(row);
                },
                (condition, rows) -> {
                    fits.add(table.containsAll(rows)
                            && mustSee.stream().filter(condition::matches).allMatch(rows::contains));
                    if (level == ConsistencyModel.REPEATABLE_READ) {
                        earlier.stream()
                                .map(PredicateTxn::inserts)
                                .filter(inserts -> !Collections.disjoint(inserts, rows))
                                .forEach(mustSee::addAll);
                    }
                });
        return !fits.contains(false);
    }
}
