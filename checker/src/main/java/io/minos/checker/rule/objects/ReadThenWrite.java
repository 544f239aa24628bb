package io.minos.checker.rule.objects;

import io.minos.checker.history.Action;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.workload.OperationGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a generator of {@link ObjectAction}s on a store that only has keys, as Jepsen's tests do. It first reads
 * the keys that an operation changes, and then writes their new values in a transaction that succeeds only if they are
 * unchanged. Both requests are ordinary operations of the history. A conflict is not retried.
 *
 * @param objects it observes the outcome of the first request of each of its operations, without the response's content
 * @param sent the first requests that are under way
 * @param ready the guarded transactions that wait for a client
 * @param held a guarded transaction that waits until another has changed one of its keys, so that the store must refuse
 *     it. Without these, only a race would show that a store ignores a guard.
 * @param nextTag makes the next value unique
 */
public record ReadThenWrite(
        Encoding encoding,
        OperationGenerator objects,
        List<Sent> sent,
        List<Action.Txn> ready,
        Action.@Nullable Txn held,
        long nextTag)
        implements OperationGenerator {
    private static final int HELD_ONE_IN = 10;
    /** How a workload keeps its objects in keys. */
    public interface Encoding {
        /** Returns the transaction with which an operation begins; by default it reads the operation's keys. */
        default List<Action.Micro> firstRequest(ObjectAction operation) {
            return operation.keys().stream()
                    .<Action.Micro>map(Action.Micro.Read::new)
                    .toList();
        }

        /**
         * Returns what an operation does after its first request has read these values; nothing if it ends there.
         *
         * @param tag makes a written value unique
         * @throws NumberFormatException if a value is not one of this workload's
         */
        List<Action.Micro> changes(ObjectAction operation, Function<String, @Nullable String> values, long tag);
    }

    record Sent(Action request, ObjectAction purpose) {}

    public ReadThenWrite {
        sent = List.copyOf(sent);
        ready = List.copyOf(ready);
    }

    public ReadThenWrite(
            Encoding encoding, OperationGenerator objects, List<Sent> sent, List<Action.Txn> ready, long nextTag) {
        this(encoding, objects, sent, ready, null, nextTag);
    }

    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        if (!ready.isEmpty()) {
            return new Step(
                    ready.get(0),
                    new ReadThenWrite(encoding, objects, sent, ready.subList(1, ready.size()), held, nextTag));
        }
        Step step = objects.next(random, nowNanos);
        ObjectAction purpose = (ObjectAction) step.request();
        Action request = new Action.Txn(encoding.firstRequest(purpose));
        return new Step(
                request,
                new ReadThenWrite(encoding, step.next(), plus(sent, new Sent(request, purpose)), ready, held, nextTag));
    }

    @Override
    public OperationGenerator observe(Completion completion) {
        int index = sent.stream().map(Sent::request).toList().indexOf(completion.request());
        if (index < 0) {
            return held != null && outdates(completion.response(), held)
                    ? new ReadThenWrite(encoding, objects, sent, plus(ready, held), null, nextTag)
                    : this;
        }
        List<Sent> others = new ArrayList<>(sent);
        ObjectAction purpose = others.remove(index).purpose();
        Optional<Action.Txn> write = secondRequest(purpose, completion.response());
        Completion ofObjects = new Completion(purpose, completion.response(), completion.failed());
        OperationGenerator next = objects.observe(ofObjects);
        if (write.isPresent() && nextTag % HELD_ONE_IN == 0) {
            // One that is still held is dropped, because its keys may have retired.
            return new ReadThenWrite(encoding, next, others, ready, write.get(), nextTag + 1);
        }
        return new ReadThenWrite(
                encoding, next, others, write.map(txn -> plus(ready, txn)).orElse(ready), held, nextTag + 1);
    }

    private static boolean outdates(@Nullable Action response, Action.Txn guarded) {
        return response != null
                && response.effects().writes().stream()
                        .anyMatch(write -> guarded.guards().stream()
                                .anyMatch(guard -> guard.key().equals(write.key())));
    }

    private Optional<Action.Txn> secondRequest(ObjectAction purpose, @Nullable Action response) {
        Map<String, Action.Guard> guards = new TreeMap<>();
        for (Action.Micro micro : response instanceof Action.Txn txn ? txn.micros() : List.<Action.Micro>of()) {
            if (micro instanceof Action.Micro.Read read && read.seen() != null) {
                guards.put(
                        read.key(),
                        new Action.Guard(
                                read.key(), read.seen().value(), read.seen().mod()));
            }
        }
        if (response == null
                || purpose.readOnly()
                || !encoding.firstRequest(purpose).stream()
                        .map(Action.Micro::key)
                        .allMatch(guards::containsKey)) {
            return Optional.empty();
        }
        List<Action.Micro> changes;
        try {
            changes = encoding.changes(purpose, key -> guards.get(key).value(), nextTag);
        } catch (NumberFormatException garbage) {
            return Optional.empty(); // The checks report the value, which nobody wrote.
        }
        List<Action.Micro> micros = Stream.concat(
                        guards.keySet().stream().map(Action.Micro.Read::new), changes.stream())
                .toList();
        return changes.isEmpty()
                ? Optional.empty()
                : Optional.of(new Action.Txn(micros, List.copyOf(guards.values()), purpose.says(), null));
    }

    private static <T> List<T> plus(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
