package io.minos.scenarios.generator;

import io.minos.checker.history.Action;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.StoredValues;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a generator of {@link ObjectAction}s on a store that only has keys, as Jepsen's etcd tests do. It first reads
 * the keys that an operation changes, and then writes their new values in a transaction that succeeds only if they are
 * unchanged. Both requests are ordinary operations of the history. A conflict is not retried.
 *
 * @param objects it observes the outcome of the first request of each of its operations, without the response's content
 * @param sent the first requests that are under way
 * @param ready the guarded transactions that wait for a client
 * @param nextTag makes the next value unique
 */
public record ReadThenWrite(Generator objects, List<Sent> sent, List<Action.Txn> ready, long nextTag)
        implements Generator {
    record Sent(Action request, ObjectAction purpose) {}

    public ReadThenWrite {
        sent = List.copyOf(sent);
        ready = List.copyOf(ready);
    }

    public static ReadThenWrite of(Generator objects) {
        return new ReadThenWrite(objects, List.of(), List.of(), 1);
    }

    @Override
    public Step next(RandomGenerator random) {
        if (!ready.isEmpty()) {
            return new Step(ready.get(0), new ReadThenWrite(objects, sent, ready.subList(1, ready.size()), nextTag));
        }
        Step step = objects.next(random);
        ObjectAction purpose = (ObjectAction) step.operation().asked();
        Action request = new Action.Txn(firstRequest(purpose));
        return new Step(request,
                new ReadThenWrite(step.next(), plus(sent, new Sent(request, purpose)), ready, nextTag));
    }

    private static List<Action.Micro> firstRequest(ObjectAction purpose) {
        if (purpose instanceof ObjectAction.OpenAccounts open) {
            return open.keys().stream().map(key -> write(key, open.balance(), 0)).toList();
        }
        Stream<String> keys = !(purpose instanceof ObjectAction.ListTxn txn) ? purpose.keys().stream()
                : txn.readOnly() ? txn.ops().stream().map(ObjectAction.ListOp::key)
                : txn.ops().stream().filter(op -> !op.isRead()).map(ObjectAction.ListOp::key).distinct();
        return keys.<Action.Micro>map(Action.Micro.Read::new).toList();
    }

    @Override
    public Generator observe(Operation operation, Outcome<Answer> outcome) {
        int index = sent.stream().map(Sent::request).toList().indexOf(operation.asked());
        if (index < 0) {
            return this;
        }
        List<Sent> others = new ArrayList<>(sent);
        ObjectAction purpose = others.remove(index).purpose();
        Optional<Action.Txn> write = outcome.success().flatMap(response -> secondRequest(purpose, response.told()));
        return new ReadThenWrite(objects.observe(Operation.of(purpose), outcome), others,
                write.map(txn -> plus(ready, txn)).orElse(ready), nextTag + 1);
    }

    private Optional<Action.Txn> secondRequest(ObjectAction purpose, Action response) {
        Map<String, Action.Guard> guards = new TreeMap<>();
        for (Action.Micro micro : response instanceof Action.Txn txn ? txn.micros() : List.<Action.Micro>of()) {
            if (micro instanceof Action.Micro.Read read && read.seen() != null) {
                guards.put(read.key(), new Action.Guard(read.key(), read.seen().value(), read.seen().mod()));
            }
        }
        if (purpose.readOnly()
                || !firstRequest(purpose).stream().map(Action.Micro::key).allMatch(guards::containsKey)) {
            return Optional.empty();
        }
        List<Action.Micro> changes;
        try {
            changes = changes(purpose, key -> guards.get(key).value());
        } catch (NumberFormatException garbage) {
            return Optional.empty(); // The checks report the value, which nobody wrote.
        }
        List<Action.Micro> micros =
                Stream.concat(guards.keySet().stream().map(Action.Micro.Read::new), changes.stream()).toList();
        return changes.isEmpty() ? Optional.empty()
                : Optional.of(new Action.Txn(micros, List.copyOf(guards.values()), purpose.says(), null));
    }

    /** Returns nothing for a transfer that would overdraw its account. */
    private List<Action.Micro> changes(ObjectAction purpose, Function<String, @Nullable String> values) {
        if (purpose instanceof ObjectAction.CounterAdd add) {
            return List.of(write(add.key(), StoredValues.number(values.apply(add.key())) + add.delta(), nextTag));
        } else if (purpose instanceof ObjectAction.Transfer transfer) {
            long from = StoredValues.number(values.apply(transfer.from())) - transfer.amount();
            long to = StoredValues.number(values.apply(transfer.to())) + transfer.amount();
            return from < 0 ? List.of()
                    : List.of(write(transfer.from(), from, nextTag), write(transfer.to(), to, nextTag));
        }
        return appends((ObjectAction.ListTxn) purpose, values);
    }

    /** etcd refuses two writes of one key in a transaction, so the first append to a list brings all its elements. */
    private static List<Action.Micro> appends(ObjectAction.ListTxn txn, Function<String, @Nullable String> values) {
        List<Action.Micro> micros = new ArrayList<>();
        Set<String> written = new TreeSet<>();
        for (ObjectAction.ListOp op : txn.ops()) {
            if (op.isRead()) {
                micros.add(new Action.Micro.Read(op.key()));
            } else if (written.add(op.key())) {
                List<String> elements = new ArrayList<>(StoredValues.list(values.apply(op.key())));
                txn.ops().stream().filter(other -> other.key().equals(op.key())).map(ObjectAction.ListOp::append)
                        .filter(Objects::nonNull).forEach(elements::add);
                micros.add(new Action.Micro.Write(op.key(), StoredValues.ofList(elements)));
            }
        }
        return micros;
    }

    private static Action.Micro write(String key, long number, long tag) {
        return new Action.Micro.Write(key, StoredValues.ofNumber(number, tag));
    }

    private static <T> List<T> plus(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
