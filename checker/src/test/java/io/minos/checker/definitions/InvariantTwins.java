package io.minos.checker.definitions;

import static io.minos.checker.definitions.ModelTwin.list;
import static io.minos.checker.definitions.SmallCall.with;

import io.minos.checker.definitions.ModelTwin.Dice;
import io.minos.checker.definitions.ModelTwin.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The definitions of the imported models that are no sequential objects. */
final class InvariantTwins {
    private static final int SUBKEYS = 3;

    private InvariantTwins() {}

    static List<ModelTwin> all() {
        Function<Dice, Request> elements =
                dice -> new Request("read", null, dice.below(12) == 0 ? list(1, 1) : dice.someNumbers());
        Function<Dice, Request> sum = dice -> new Request("read", null, dice.below(6) - 1);
        return List.of(
                new ModelTwin(
                        "comments",
                        dice -> dice.coin()
                                ? new Request("write", dice.fresh())
                                : new Request("read", null, dice.someNumbers()),
                        null,
                        InvariantTwins::comments),
                new ModelTwin("sequential", InvariantTwins::subkeyRequest, null, InvariantTwins::sequential),
                new ModelTwin(
                        "sequential",
                        dice -> new Request("add", list(0, "s" + dice.fresh())),
                        InvariantTwins::namedSubkeys,
                        InvariantTwins::sequentialAdds),
                new ModelTwin(
                        "set-full",
                        dice -> dice.coin() ? new Request("add", dice.fresh()) : elements.apply(dice),
                        elements,
                        InvariantTwins::growingSet),
                new ModelTwin(
                        "g-set",
                        dice -> dice.coin() ? new Request("add", dice.fresh()) : elements.apply(dice),
                        elements,
                        InvariantTwins::growingSet),
                new ModelTwin(
                        "pn-counter",
                        dice -> dice.below(3) > 0 ? new Request("add", dice.oneOf(-1, 1, 2)) : sum.apply(dice),
                        sum,
                        InvariantTwins::eventualCounter),
                new ModelTwin(
                        "total-queue",
                        dice -> dice.below(3) > 0
                                ? new Request("enqueue", dice.fresh())
                                : new Request("dequeue", null, dice.oneOf(null, 1, 2)),
                        dice -> new Request("drain", null, dice.someNumbers()),
                        InvariantTwins::totalQueue),
                new ModelTwin(
                        "unique-ids",
                        dice -> new Request(
                                "generate",
                                null,
                                dice.oneOf(1, "\"1\"", 2, ":a", "\"a\"", list(1, 2), list("\"1\"", 2))),
                        null,
                        calls -> with(calls, SmallCall::ok).stream()
                                        .map(SmallCall::answered)
                                        .distinct()
                                        .count()
                                == with(calls, SmallCall::ok).size()),
                new ModelTwin(
                        "echo",
                        dice -> new Request("echo", 1, dice.oneOf(1, 1, 1, 1, 2, "\"1\"")),
                        null,
                        calls -> with(calls, SmallCall::ok).stream()
                                .allMatch(one -> one.answered().equals(1))),
                new ModelTwin("long-fork", InvariantTwins::forkRequest, null, InvariantTwins::longFork));
    }

    private static List<SmallCall> named(List<SmallCall> calls, String f) {
        return with(calls, call -> call.f().equals(f));
    }

    private static List<SmallCall> reads(List<SmallCall> calls) {
        return with(named(calls, "read"), SmallCall::ok);
    }

    private static Set<Object> arguments(List<SmallCall> calls) {
        return calls.stream().map(SmallCall::asked).collect(Collectors.toSet());
    }

    /** Returns whether the read has a prefix of the order, which holds only writes that began before it ended. */
    private static boolean seesPrefix(SmallCall read, Set<?> seen, List<SmallCall> order) {
        List<SmallCall> prefix = order.subList(0, Math.min(seen.size(), order.size()));
        return arguments(prefix).equals(seen) && prefix.stream().allMatch(write -> write.mayPrecede(read));
    }

    /** Each read by itself sees a prefix of some order of the writes that keeps real time. */
    private static boolean comments(List<SmallCall> calls) {
        return reads(calls).stream()
                .allMatch(read -> ModelTwin.orders(named(calls, "write"))
                        .anyMatch(order -> seesPrefix(read, Set.copyOf((List<?>) read.answered()), order)));
    }

    private static Request subkeyRequest(Dice dice) {
        if (dice.coin()) return new Request("write", dice.below(2));
        Object key = dice.oneOf(0, 0, 1, null);
        int inserted = key == null ? 0 : dice.below(SUBKEYS + 1);
        List<Object> subkeys = new ArrayList<>();
        for (int number = SUBKEYS - 1; number >= 0; number--) {
            boolean found = key != null && (number < inserted) != (dice.below(5) == 0);
            // Some clients list only what they found.
            if (found || number == 0 || dice.coin()) subkeys.add(found ? "\"" + key + "_" + number + "\"" : null);
        }
        return new Request("read", key, list(key, subkeys));
    }

    /** A write that fails or times out may have inserted its first subkeys. */
    private static boolean sequential(List<SmallCall> calls) {
        return reads(calls).stream().allMatch(read -> {
            Set<Object> found = found(read);
            boolean begun = named(calls, "write").stream()
                    .anyMatch(write -> write.asked().equals(read.asked()) && write.invoked() < read.completed());
            return (begun || found.isEmpty())
                    && IntStream.range(0, found.size())
                            .allMatch(number -> found.contains("\"" + read.asked() + "_" + number + "\""));
        });
    }

    private static Set<Object> found(SmallCall read) {
        return ((List<?>) ((List<?>) read.answered()).get(1))
                .stream().filter(Objects::nonNull).collect(Collectors.toSet());
    }

    private static Request namedSubkeys(Dice dice) {
        List<Object> subkeys = new ArrayList<>(
                dice.someNumbers().stream().map(number -> "s" + number).toList());
        // A name that no add has is UNKNOWN, because the client may record its subkeys in another way.
        subkeys.remove("s" + dice.fresh());
        Collections.reverse(subkeys);
        return new Request("read", list(0, null), list(0, subkeys));
    }

    private static boolean sequentialAdds(List<SmallCall> calls) {
        SmallCall read = reads(calls).get(0);
        Set<Object> seen = found(read).stream().map(subkey -> list(0, subkey)).collect(Collectors.toSet());
        return ModelTwin.orders(named(calls, "add")).anyMatch(order -> seesPrefix(read, seen, order));
    }

    private static boolean growingSet(List<SmallCall> calls) {
        Set<Object> known = new HashSet<>(arguments(with(named(calls, "add"), SmallCall::ok)));
        for (SmallCall read : reads(calls)) {
            List<?> elements = (List<?>) read.answered();
            if (Set.copyOf(elements).size() < elements.size()) return false;
            if (!arguments(with(named(calls, "add"), add -> add.mayPrecede(read)))
                    .containsAll(elements)) return false;
            if (read.isFinal() && !elements.containsAll(known)) return false;
            known.addAll(elements);
        }
        return true;
    }

    private static boolean eventualCounter(List<SmallCall> calls) {
        return reads(calls).stream().allMatch(read -> {
            Stream<Integer> sums = Stream.of(0);
            for (SmallCall add : with(named(calls, "add"), one -> one.mayPrecede(read))) {
                int amount = (Integer) add.asked();
                sums = sums.flatMap(
                        sum -> read.isFinal() && add.ok() ? Stream.of(sum + amount) : Stream.of(sum, sum + amount));
            }
            return sums.anyMatch(read.answered()::equals);
        });
    }

    /** As in Jepsen, an indeterminate dequeue takes nothing. */
    private static boolean totalQueue(List<SmallCall> calls) {
        List<SmallCall> enqueues = named(calls, "enqueue");
        Set<Object> taken = new HashSet<>();
        for (SmallCall take : with(calls, call -> call.ok() && !enqueues.contains(call) && call.answered() != null)) {
            List<?> values = take.answered() instanceof List<?> several ? several : list(take.answered());
            if (!arguments(with(enqueues, enqueue -> enqueue.mayPrecede(take))).containsAll(values)) return false;
            taken.addAll(values);
        }
        return taken.containsAll(arguments(with(enqueues, SmallCall::ok)));
    }

    private static Request forkRequest(Dice dice) {
        if (dice.coin()) return new Request("write", list(list(":w", dice.fresh(), 1)));
        List<Object> seen = dice.someNumbers();
        return new Request(
                "read",
                IntStream.rangeClosed(1, 7)
                        .mapToObj(key -> list(":r", key, null))
                        .toList(),
                IntStream.rangeClosed(1, 7)
                        .mapToObj(key -> list(":r", key, seen.contains(key) ? 1 : null))
                        .toList());
    }

    /** All reads see prefixes of one order of the writes, which need not keep real time. */
    private static boolean longFork(List<SmallCall> calls) {
        List<SmallCall> unordered = with(named(calls, "write"), write -> !write.failed()).stream()
                .map(write -> new SmallCall(0, "write", write.asked(), null, "info", write.invoked(), 0, false))
                .toList();
        return ModelTwin.orders(unordered)
                .anyMatch(order -> reads(calls).stream().allMatch(read -> seesPrefix(read, writesSeenBy(read), order)));
    }

    private static Set<Object> writesSeenBy(SmallCall read) {
        return ((List<?>) read.answered())
                .stream()
                        .map(micro -> (List<?>) micro)
                        .filter(micro -> micro.get(2) != null)
                        .map(micro -> list(list(":w", micro.get(1), 1)))
                        .collect(Collectors.toSet());
    }
}
