package io.minos.checker.definitions;

import static io.minos.checker.definitions.ModelTwin.list;

import io.minos.checker.definitions.ModelTwin.Dice;
import io.minos.checker.definitions.ModelTwin.Request;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The definitions of the imported models that are sequential objects. Each is a plain object that performs a call, and
 * says whether its response fits. A history is legal if some order of its calls fits.
 */
final class ObjectTwins {
    private ObjectTwins() {}

    static List<ModelTwin> all() {
        return List.of(
                twin("register", dice -> access(dice, 2), ObjectTwins::register),
                twin("cas-register", dice -> access(dice, 3), ObjectTwins::register),
                twin("versioned-register", ObjectTwins::versionedAccess, ObjectTwins::versionedRegister),
                twin("multi-register", ObjectTwins::transaction, ObjectTwins::multiRegister),
                twin(
                        "kv",
                        dice -> dice.coin()
                                ? new Request((String) dice.oneOf("put", "append"), dice.oneOf("a", "b"))
                                : new Request("get", null, dice.oneOf("\"\"", "a", "b", "ab", "ba")),
                        ObjectTwins::text),
                twin(
                        "set",
                        dice -> dice.coin()
                                ? new Request((String) dice.oneOf("add", "add", "remove"), dice.below(2))
                                : new Request("contains", dice.below(2), dice.coin()),
                        ObjectTwins::set),
                twin("fifo-queue", ObjectTwins::queueAccess, () -> queue(true)),
                twin("unordered-queue", ObjectTwins::queueAccess, () -> queue(false)),
                twin("mutex", dice -> lockAccess(dice, false), () -> new Lock(true, false)),
                twin("ownerless-mutex", dice -> lockAccess(dice, false), () -> new Lock(false, false)),
                twin("reentrant-mutex", dice -> lockAccess(dice, false), () -> new Lock(true, true)),
                twin("fenced-mutex", dice -> lockAccess(dice, true), () -> new Lock(true, false)),
                twin("reentrant-fenced-mutex", dice -> lockAccess(dice, true), () -> new Lock(true, true)),
                twin(
                        "counter",
                        dice -> dice.coin()
                                ? new Request("add", dice.oneOf(-1, 1, 2))
                                : new Request("read", null, dice.below(4)),
                        ObjectTwins::counter),
                new ModelTwin(
                        "bank",
                        ObjectTwins::bankAccess,
                        dice -> balances(dice.below(4)),
                        calls -> IntStream.rangeClosed(0, 3)
                                .anyMatch(first -> isLinearizable(calls, () -> bank(first)))));
    }

    private static ModelTwin twin(String model, Function<Dice, Request> load, Supplier<Predicate<SmallCall>> object) {
        return new ModelTwin(model, load, null, calls -> isLinearizable(calls, object));
    }

    private static boolean isLinearizable(List<SmallCall> calls, Supplier<Predicate<SmallCall>> object) {
        return ModelTwin.orders(calls).anyMatch(order -> order.stream().allMatch(object.get()));
    }

    private static boolean returns(SmallCall call, Object response) {
        return !call.ok() || Objects.equals(call.answered(), response);
    }

    private static Request access(Dice dice, int kinds) {
        Object value = dice.oneOf(1, 2, "\"1\"");
        return switch (dice.below(kinds)) {
            case 0 -> new Request("write", value);
            case 1 -> new Request("read", null, dice.oneOf(null, value));
            default -> new Request("cas", list(dice.oneOf(null, 1, 2), value));
        };
    }

    private static Predicate<SmallCall> register() {
        Object[] held = {null};
        return call -> {
            if (call.f().equals("read")) return returns(call, held[0]);
            if (call.asked() instanceof List<?> cas && !Objects.equals(cas.get(0), held[0])) return false;
            held[0] = call.asked() instanceof List<?> cas ? cas.get(1) : call.asked();
            return true;
        };
    }

    private static Request versionedAccess(Dice dice) {
        Object value = dice.oneOf(1, 2);
        Object versioned = list(1 + dice.below(2), value);
        return dice.coin() ? new Request("write", list(null, value), versioned) : new Request("read", null, versioned);
    }

    private static Predicate<SmallCall> versionedRegister() {
        List<Object> held = list(0, null);
        return call -> {
            if (call.asked() instanceof List<?> write) {
                held.set(0, (Integer) held.get(0) + 1);
                held.set(1, write.get(1));
            }
            return returns(call, held);
        };
    }

    private static Request transaction(Dice dice) {
        Object key = dice.oneOf(1, "\"1\"");
        List<Object> write = list(":w", dice.oneOf(1, "\"1\""), dice.below(2));
        List<Object> read = list(":r", key, dice.oneOf(null, null, 0, 1));
        return dice.coin()
                ? new Request("txn", list(write, list(":r", key, null)), list(write, read))
                : new Request("txn", list(list(":r", key, null), write), list(read, write));
    }

    private static Predicate<SmallCall> multiRegister() {
        Map<Object, Object> held = new HashMap<>();
        return call -> {
            List<Object> response = new ArrayList<>();
            for (Object each : (List<?>) call.asked()) {
                List<?> micro = (List<?>) each;
                if (micro.get(0).equals(":w")) held.put(micro.get(1), micro.get(2));
                response.add(list(micro.get(0), micro.get(1), held.get(micro.get(1))));
            }
            return returns(call, response);
        };
    }

    private static Predicate<SmallCall> text() {
        var held = new StringBuilder();
        return call -> {
            if (call.f().equals("get")) return returns(call, held.isEmpty() ? "\"\"" : held.toString());
            if (call.f().equals("put")) held.setLength(0);
            held.append(call.asked());
            return true;
        };
    }

    private static Predicate<SmallCall> set() {
        Set<Object> held = new HashSet<>();
        return call -> {
            if (call.f().equals("add")) held.add(call.asked());
            if (call.f().equals("remove")) held.remove(call.asked());
            return !call.f().equals("contains") || returns(call, held.contains(call.asked()));
        };
    }

    private static Request queueAccess(Dice dice) {
        return dice.coin()
                ? new Request("enqueue", dice.oneOf(1, 2))
                : new Request("dequeue", null, dice.oneOf(null, 1, 2));
    }

    /** It follows several states, because an indeterminate dequeue of an unordered queue may take any value. */
    private static Predicate<SmallCall> queue(boolean fifo) {
        Set<List<Object>> possible = new HashSet<>(Set.of(List.of()));
        return call -> {
            List<List<Object>> before = List.copyOf(possible);
            possible.clear();
            for (List<Object> held : before) {
                if (call.f().equals("enqueue")) {
                    List<Object> longer = new ArrayList<>(held);
                    longer.add(call.asked());
                    possible.add(longer);
                    continue;
                }
                if (held.isEmpty() && returns(call, null)) possible.add(held);
                for (int place = 0; place < (fifo ? Math.min(1, held.size()) : held.size()); place++) {
                    List<Object> rest = new ArrayList<>(held);
                    if (returns(call, rest.remove(place))) possible.add(rest);
                }
            }
            return !possible.isEmpty();
        };
    }

    private static Request lockAccess(Dice dice, boolean fenced) {
        return dice.below(3) == 0
                ? new Request("release", null)
                : new Request("acquire", null, fenced ? dice.oneOf(1, 2, 3) : null);
    }

    private static final class Lock implements Predicate<SmallCall> {
        private final boolean hasOwner;
        private final boolean reentrant;
        private int owner;
        private int holds;
        private int lastFence;

        Lock(boolean hasOwner, boolean reentrant) {
            this.hasOwner = hasOwner;
            this.reentrant = reentrant;
        }

        @Override
        public boolean test(SmallCall call) {
            boolean owns = holds > 0 && (owner == call.process() || !hasOwner);
            if (call.f().equals("release")) return owns && --holds >= 0;
            if (holds > 0 && !(owns && reentrant)) return false;
            if (call.ok() && call.answered() instanceof Integer fence) {
                if (holds > 0 ? fence != lastFence : fence <= lastFence) return false;
                lastFence = fence;
            }
            owner = call.process();
            holds++;
            return true;
        }
    }

    private static Predicate<SmallCall> counter() {
        int[] sum = {0};
        return call -> {
            if (call.asked() instanceof Integer amount) sum[0] += amount;
            return call.f().equals("add") || returns(call, sum[0]);
        };
    }

    private static Request bankAccess(Dice dice) {
        int from = dice.below(2);
        return dice.below(3) == 0
                ? balances(dice.below(4))
                : new Request("transfer", Map.of("from", from, "to", 1 - from, "amount", 1 + dice.below(2)));
    }

    private static Request balances(int first) {
        return new Request("read", null, list(first, 3 - first));
    }

    private static Predicate<SmallCall> bank(int first) {
        int[] balances = {first, 3 - first};
        return call -> {
            if (!(call.asked() instanceof Map<?, ?> transfer)) return returns(call, list(balances[0], balances[1]));
            balances[(Integer) transfer.get("from")] -= (Integer) transfer.get("amount");
            balances[(Integer) transfer.get("to")] += (Integer) transfer.get("amount");
            return balances[0] >= 0 && balances[1] >= 0;
        };
    }
}
