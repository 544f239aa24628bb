package io.minos.checker.rule.watch;

import io.minos.checker.check.facts.Timeline;
import io.minos.checker.history.Effects;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream.WatchEvent;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Compares the order of two events of one revision with the order in which their transaction wrote the keys. */
final class TransactionOrder {
    private TransactionOrder() {}

    /** Returns a transaction that can have made both events, if all that can have made them did so in reverse order. */
    static Optional<Operation> reversedBy(WatchEvent first, WatchEvent second, Timeline timeline) {
        if (first.delete() && timeline.mayRunOut(first.kv().key())) {
            return Optional.empty();
        }
        WatchEvent rarer = first.delete() ? second : first;
        List<Operation> makers = timeline.attempts(rarer.kv().key(), value(rarer)).stream()
                .filter(one -> one.revision() == 0 || one.revision() == first.revision())
                .filter(one ->
                        !places(one, first).isEmpty() && !places(one, second).isEmpty())
                .toList();
        boolean reversed = makers.stream()
                .allMatch(one -> places(one, second).stream()
                        .allMatch(place -> place < places(one, first).get(0)));
        return reversed ? makers.stream().findFirst() : Optional.empty();
    }

    private static List<Integer> places(Operation operation, WatchEvent event) {
        List<Effects.Write> writes = operation.effects().writes();
        return IntStream.range(0, writes.size())
                .filter(i -> writes.get(i).key().equals(event.kv().key())
                        && Objects.equals(writes.get(i).value(), value(event)))
                .boxed()
                .toList();
    }

    private static @Nullable String value(WatchEvent event) {
        return event.delete() ? null : event.kv().value();
    }
}
