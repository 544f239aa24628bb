package io.minos.checker.rule.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.history.History;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.rule.ledger.LedgerVerifier.Move;
import io.minos.checker.rule.objects.WorkloadOperations.Performed;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An order lists the operations by their positions, and {@code u0} undoes the first. */
class LedgerVerifierTest {
    @ParameterizedTest
    @CsvSource({
        "linearizable, 0 add c 1; 1 read c 1, 0 1, true",
        "linearizable, 0 add c 1; 1 read c 2, 0 1, false",
        "linearizable, 0 add c 1; 1 read c 2, 0 0 1, false",
        "linearizable, 0 add c 1; 1 read c 0, 1, false",
        "linearizable, 0 add c 1; 1 read c 0, 1 0, false",
        "sequential, 0 add c 1; 1 read c 0, 1 0, true",
        "sequential, 0 add c 1; 0 read c 0, 1 0, false",
        "sequential, 0 read c 1; 1 add c 1, 1 0, false",
        "linearizable, 0 add c 1; fault; 1 read c 0, 0 u0 1, true",
        "linearizable, 0 add c 1; fault; 1 read c -1, 0 u0 u0 1, false",
        "sequential, 0 add c 1; 0 read c 0; fault, 0 u0 1, false",
        "sequential, fault; settle; 0 add c 1; 0 read c 0, 0 u0 1, false",
        "sequential, 0 add c 1; fault; settle; 0 read c 1; 0 read c 0, 0 1 u0 2, true",
        "linearizable, 0 add c 1; fault; settle; 0 read c 1; 0 read c 0, 0 1 u0 2, false"
    })
    void only_an_order_that_explains_the_history_is_accepted(String reads, String line, String order, boolean legal) {
        History history = new LedgerHistory(reads, false).with(line).history();
        List<Performed> operations = history.operations().stream()
                .map(one -> new Performed(one, (ObjectAction) one.action(), false))
                .toList();
        List<Move> moves = Stream.of(order.split(" ", -1))
                .map(word -> new Move(Integer.parseInt(word.replace("u", "")), word.startsWith("u")))
                .toList();

        assertThat(LedgerVerifier.accepts(
                        Ledger.of(operations, Set.of(), LossWindows.of(history)),
                        LedgerLevel.of(Guarantees.Reads.named(reads)),
                        moves))
                .isEqualTo(legal);
    }
}
