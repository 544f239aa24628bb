package io.minos.scenarios.launch.doctor;

import io.minos.checker.history.Action;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.Seen;
import io.minos.checker.workload.shape.Shape;
import io.minos.checker.workload.shape.Shapes;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.scenarios.cluster.SystemUnderTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tries each shape on keys of its own. It comes last, since a shape that was not declared may crash the store. */
final class ShapeTrials {
    private static final String SUBJECT = "shapes";
    private static final int ATTEMPTS_MAX = 8;
    private static final Duration VISIBLE_WITHIN = Duration.ofSeconds(2);

    private final SystemUnderTest cluster;
    private final Clients clients;
    private final ScriptTrials scripts;
    private int trials;

    ShapeTrials(SystemUnderTest cluster, Clients clients, MessageTrials messages) {
        this.cluster = cluster;
        this.clients = clients;
        scripts = new ScriptTrials(cluster, clients, messages);
    }

    /** @param place where the store's author declares shapes */
    Diagnosis declared(Shapes accepted, String place) throws InterruptedException {
        List<String> failures = new ArrayList<>();
        for (String word : accepted.words()) failure(word, accepted).ifPresent(why -> failures.add(word + ": " + why));
        return failures.isEmpty()
                ? Diagnosis.ok(SUBJECT, "no declared shape of keys and values is refused or changed")
                : Diagnosis.failed(
                        SUBJECT,
                        String.join("; ", failures),
                        "If the store need not take a shape, remove it" + " from accepts " + place
                                + ". Otherwise the store or its client has a bug.");
    }

    /** Returns nothing if every shape is declared. */
    Optional<Diagnosis> undeclared(Shapes accepted, String place) throws InterruptedException {
        List<String> words = new Shapes(
                        Shapes.ALL.kinds(),
                        accepted.valueBytes() > 0 ? 0 : 128 << 10,
                        accepted.keyBytes() > 0 ? 0 : 200)
                .words();
        words.removeAll(accepted.words());
        words.remove(Shape.BYTES.toString()); // A client that does not translate them would pass.
        if (!cluster.answers(F.TXN) && !cluster.answers(F.TRANSFER)) words.remove(Shape.REPEATED_KEYS.toString());
        if (!cluster.answers(F.COUNTER_ADD)) words.remove(Shape.DECREMENTS.toString());
        if (!cluster.answers(F.LEASE_PUT)) words.remove(Shape.LEASE_MOVES.toString());
        ScriptTrials.OPERATIONS.keySet().stream()
                .filter(kind -> !scripts.concerns(kind))
                .forEach(kind -> words.remove(kind.toString()));
        List<String> working = new ArrayList<>();
        List<String> sentences = new ArrayList<>();
        for (String word : words) {
            if (failure(word, accepted.or(Shapes.of(working))).isEmpty()) working.add(word);
        }
        words.removeAll(working);
        if (!words.isEmpty()) sentences.add("these are not declared and did not work: " + String.join(", ", words));
        if (!working.isEmpty()) {
            sentences.add("to test the shapes that work, write this " + place
                    + ", with larger sizes if the store takes them: accepts: "
                    + accepted.or(Shapes.of(working)).words());
        }
        return Optional.of(Diagnosis.skipped(SUBJECT, String.join("; ", sentences)))
                .filter(any -> !sentences.isEmpty());
    }

    private Optional<String> failure(String word, Shapes accepted) throws InterruptedException {
        Shapes shape = Shapes.of(List.of(word));
        String key = Clients.key("shape" + trials++ + "-");
        Map<String, String> pairs = new LinkedHashMap<>();
        for (Shape kind : shape.kinds()) {
            for (String form : kind.forms()) {
                if (Shape.OF_KEYS.contains(kind)) pairs.put(key + form, clients.nextValue());
                else pairs.put(key + pairs.size(), clients.nextValue() + "~" + form);
            }
        }
        if (shape.valueBytes() > 0) pairs.put(key, clients.nextValue() + "~" + shape.valueBytes() + "B");
        for (int i = 0; i < 2 && shape.keyBytes() > 0; i++) {
            pairs.put(key + "k".repeat(shape.keyBytes() - key.length() - 1) + i, clients.nextValue());
        }
        try {
            // A fault or an earlier shape may have closed the connection, for which this shape is not to blame.
            Optional<String> outage = clients.awaitWrite(cluster.nodes().get(0), VISIBLE_WITHIN);
            if (outage.isPresent()) return outage;
            for (Shape kind : shape.kinds()) {
                if (ScriptTrials.OPERATIONS.containsKey(kind)) return scripts.failure(kind, accepted);
            }
            if (shape.has(Shape.REPEATED_VALUES)) return writeAgain(key);
            return shape.has(Shape.DECREMENTS)
                    ? decrement(key)
                    : shape.has(Shape.REPEATED_KEYS)
                            ? repeat(key)
                            : shape.has(Shape.LEASE_MOVES) ? move(key + "/") : writeAndRead(pairs);
        } catch (HarnessFailure e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** All are written before any is read, so that two keys which the store takes for one show. */
    private Optional<String> writeAndRead(Map<String, String> pairs) throws InterruptedException {
        Optional<String> failure = Optional.empty();
        for (Map.Entry<String, String> pair : pairs.entrySet()) {
            failure = failure.or(() -> change(new Action.Write(pair.getKey(), pair.getValue())));
        }
        for (Map.Entry<String, String> pair : pairs.entrySet()) {
            if (failure.isEmpty()) failure = read(pair.getKey(), pair.getValue());
        }
        return failure;
    }

    private Optional<String> writeAgain(String key) throws InterruptedException {
        Optional<String> failure = Optional.empty();
        for (String value : List.of("v1", "v1", "v2", "v1")) {
            if (failure.isEmpty()) failure = writeAndRead(Map.of(key, value));
        }
        return failure;
    }

    private Optional<String> decrement(String key) throws InterruptedException {
        if (!cluster.answers(F.COUNTER_ADD)) return Optional.empty();
        Optional<String> failure =
                change(new ObjectAction.CounterAdd(key, 0)).or(() -> change(new ObjectAction.CounterAdd(key, -3)));
        return failure.isPresent()
                ? failure
                : await(new ObjectAction.CounterRead(key), "-3", new ObjectAction.CounterRead(key, -3L)::equals);
    }

    private Optional<String> repeat(String key) throws InterruptedException {
        Optional<String> failure = Optional.empty();
        if (cluster.answers(F.TXN)) {
            failure = change(
                    new Action.Txn(List.of(new Action.Micro.Write(key, "v1"), new Action.Micro.Write(key, "v2"))));
            if (failure.isPresent()) return failure;
            failure = await(
                    new Action.Txn(List.of(new Action.Micro.Read(key))),
                    "v2",
                    told -> told instanceof Action.Txn txn
                            && txn.micros().get(0) instanceof Action.Micro.Read read
                            && holds(read.seen(), "v2"));
        }
        if (failure.isPresent() || !cluster.answers(F.TRANSFER)) return failure;
        List<String> bank = List.of(key + "0", key + "1");
        failure = change(new ObjectAction.OpenAccounts(bank, 5))
                .or(() -> change(new ObjectAction.Transfer(bank.get(0), bank.get(0), 2)));
        return failure.isPresent()
                ? failure
                : await(
                        new ObjectAction.Balances(bank),
                        "5 after a transfer to itself",
                        told -> told instanceof ObjectAction.Balances read
                                && read.balances() != null
                                && read.balances().contains(new ObjectAction.Balance(bank.get(0), 5)));
    }

    private Optional<String> move(String prefix) throws InterruptedException {
        if (!cluster.answers(F.LEASE_PUT)) return Optional.empty();
        Optional<String> failure = Stream.<Action>of(
                        new LeaseAction.Grant(1, 30),
                        new LeaseAction.Grant(2, 30),
                        new LeaseAction.Put(1, prefix + "0", "v1"),
                        new LeaseAction.Put(2, prefix + "0", "v2"),
                        new LeaseAction.Revoke(1))
                .flatMap(request -> change(request).stream())
                .findFirst();
        return failure.isPresent()
                ? failure
                : await(
                        new Action.Range(prefix),
                        "a key whose former lease was revoked",
                        told -> told instanceof Action.Range range && range.count() == 1);
    }

    /** A request that definitely failed is sent again, since a SQL client rolls some transactions back on purpose. */
    private Optional<String> change(Action request) {
        Optional<CallError> problem = send(request).problem();
        for (int i = 1; i < ATTEMPTS_MAX && problem.filter(CallError::definite).isPresent(); i++) {
            problem = send(request).problem();
        }
        return problem.map(error -> request.says() + " failed with " + error);
    }

    private Optional<String> read(String key, String value) throws InterruptedException {
        return await(
                new Action.Read(key), value, told -> told instanceof Action.Read read && holds(read.seen(), value));
    }

    private static boolean holds(@Nullable Seen seen, String value) {
        return seen != null && value.equals(seen.value());
    }

    private Optional<String> await(Action read, String expected, Predicate<Action> isRight)
            throws InterruptedException {
        Predicate<Outcome<Answer>> good =
                outcome -> outcome.success().map(Answer::told).filter(isRight).isPresent();
        return Optional.of(Clients.retry(VISIBLE_WITHIN, () -> send(read), good))
                .filter(good.negate())
                .map(outcome -> "a read of " + expected + " " + Clients.describe(outcome));
    }

    private Outcome<Answer> send(Action request) {
        return clients.send(cluster.nodes().get(0), Operation.request(request));
    }
}
