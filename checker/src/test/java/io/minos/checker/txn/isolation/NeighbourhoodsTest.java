package io.minos.checker.txn.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.history.History;
import io.minos.checker.history.txn.Numbering;
import io.minos.checker.history.txn.Txns;
import io.minos.checker.history.txn.TxnsBuilder;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.txn.TxnsCheck;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A shuffled serial history is legal, and so hard that the search gives up on it. */
class NeighbourhoodsTest {
    private static final int HOT_KEYS = 10;
    /** Either order of the writers of 20 contradicts either order of the writers of 21. */
    private static final List<String> KNOT = List.of(
            "w20=1 w22=1",
            "w20=2 w23=1",
            "w21=1 w24=1",
            "w21=2 w25=1",
            "r20=1 r24=1 r25=1",
            "r20=2 r24=1 r25=1",
            "r21=1 r22=1 r23=1",
            "r21=2 r22=1 r23=1");

    @ParameterizedTest
    @ValueSource(strings = {"first", "last", "scattered", "entangled"})
    void a_few_transactions_without_an_order_are_found_among_many_hard_ones(String where) {
        List<String> txns = shuffledSerial(1_500);
        for (int i = 0; i < KNOT.size(); i++) {
            int place = where.equals("first") ? i : where.equals("last") ? txns.size() : 100 * i + 50;
            txns.add(place, KNOT.get(i) + (where.equals("entangled") ? " w" + i + "=" + (9_000 + i) : ""));
        }
        TxnTable.Builder table = TxnTable.Builder.of(parsed(txns), id -> false);
        table.untimed();

        Decision decision = IsolationSearch.decide(
                table.build(), ConsistencyModel.SERIALIZABLE, LossWindows.NONE, Budget.ofSteps(2_000_000, 32L << 20));

        assertThat(decision)
                .isInstanceOfSatisfying(
                        Decision.Refuted.class,
                        refuted -> assertThat(refuted.anomaly().operations()).hasSize(KNOT.size()));
    }

    @Test
    void the_groups_of_a_legal_history_refute_nothing() {
        TxnTable.Builder table = TxnTable.Builder.of(parsed(shuffledSerial(100)), id -> false);
        table.untimed();

        assertThat(IsolationSearch.decide(
                        table.build(), ConsistencyModel.SERIALIZABLE, LossWindows.NONE, Budget.unlimited()))
                .isInstanceOf(Decision.Proved.class);
    }

    @Test
    void a_pass_says_that_its_search_gave_up() {
        var check = new TxnsCheck(
                "rw-register", parsed(shuffledSerial(100)), Set.of(), false, List.of(ConsistencyModel.SERIALIZABLE));

        CheckResult result =
                check.check(History.of(List.of()), Budget.unlimited().limited(100));

        assertThat(result.passedAndReason()).startsWith("no anomaly found, but the search gave up: ");
    }

    private static List<String> shuffledSerial(int count) {
        var random = new Random(7);
        int[] state = new int[HOT_KEYS];
        List<String> txns = new ArrayList<>();
        for (int txn = 1; txn <= count; txn++) {
            List<String> micros = new ArrayList<>();
            for (int key : random.ints(0, HOT_KEYS).distinct().limit(3).toArray()) {
                boolean writes = state[key] == 0 || random.nextBoolean();
                if (writes) state[key] = txn;
                micros.add((writes ? "w" : "r") + key + "=" + state[key]);
            }
            txns.add(String.join(" ", micros));
        }
        Collections.shuffle(txns, random);
        return txns;
    }

    private static Txns parsed(List<String> txns) {
        var numbers = new Numbering();
        var builder = new TxnsBuilder();
        for (int txn = 0; txn < txns.size(); txn++) {
            builder.begin(2L * txn, numbers.ofProcess("p" + txn), 2L * txn, 2L * txn + 1, Txns.Outcome.OK, 0);
            for (String micro : txns.get(txn).split(" ", -1)) {
                int key = numbers.ofKey(micro.substring(1, micro.indexOf('=')));
                int value = numbers.ofValue(micro.substring(micro.indexOf('=') + 1));
                if (micro.startsWith("w")) builder.write(key, value);
                else builder.read(key, value, 0);
            }
        }
        return builder.build(numbers);
    }
}
