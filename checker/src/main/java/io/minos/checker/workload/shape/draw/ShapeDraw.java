package io.minos.checker.workload.shape.draw;

import io.minos.checker.history.Action;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Kv;
import io.minos.checker.history.LeaseAction;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.workload.Magnitudes;
import io.minos.checker.workload.shape.ArgumentMap;
import io.minos.checker.workload.shape.MessageValues;
import io.minos.checker.workload.shape.Shape;
import io.minos.checker.workload.shape.Shapes;
import io.minos.checker.workload.shape.ValueEncoding;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Draws the arguments of requests from the whole domain that a store accepts. For one load. */
public final class ShapeDraw {
    private static final Pattern PLAIN_VALUE = Pattern.compile("[a-z]\\d+");
    private static final Pattern NUMBERED_KEY = Pattern.compile("(.*/)(\\d{1,9})");
    /** The limit for sets, leases and transactions, whose values are read many at a time. */
    private static final int SMALL_BYTES = 300;

    private static final int MESSAGE_BYTES = 128 << 10;
    private static final int BYTES_PER_WRITE = 200;
    /** More would make the sums that a weak store may show too many to search. */
    private static final int WIDE_DELTAS_PER_COUNTER = 3;

    private static final List<Long> WIDE = List.of(1L << 31, (1L << 32) + 1, (1L << 53) + 1, 1L << 60);

    private final Shapes shapes;
    private final RandomGenerator random;
    private final long seed;
    private final List<String> forms;
    /** The forms that each workload has not had in this round, by its prefix. */
    private final Map<String, List<String>> decks = new HashMap<>();

    private final List<String> endings;
    private final Map<String, String> shapedKeys = new HashMap<>();
    private final Map<String, String> plainKeys = new HashMap<>();
    private final Set<Kv> usedLiterals = new HashSet<>();
    private final Map<String, Integer> wideDeltas = new HashMap<>();
    private final List<LeaseAction.Put> firstPuts = new ArrayList<>();
    private final Set<Long> leases = new HashSet<>();
    private long bytesLeft;
    /** This lies above all values of a generator, and below 2^31. */
    private long extraValue = 900_000_000;

    public ShapeDraw(Shapes shapes, RandomGenerator random) {
        this.shapes = shapes;
        this.random = random;
        seed = random.nextLong();
        // A text stands for many values, and a literal for one.
        forms = Shape.OF_VALUES.stream()
                .filter(shapes::has)
                .flatMap(shape -> shape.forms().stream())
                .flatMap(form -> Collections.nCopies(ValueEncoding.isLiteral(form) ? 1 : 3, form).stream())
                .toList();
        endings = Shape.OF_KEYS.stream()
                .filter(shapes::has)
                .flatMap(shape -> shape.forms().stream())
                .toList();
        bytesLeft = 6L * shapes.valueBytes();
    }

    /** @param isElement whether the request adds to a set, whose elements must differ although their keys do */
    public synchronized Action shaped(Action request, ShapedWorkload workload, boolean isElement) {
        boolean repeats = workload.mayRepeatKeys()
                && shapes.has(Shape.REPEATED_KEYS)
                && workload.asks().contains(request.f())
                && random.nextInt(6) == 0;
        int bytesMax = request instanceof Action.OfKey && !isElement
                ? shapes.valueBytes()
                : Math.min(request instanceof CustomAction ? MESSAGE_BYTES : SMALL_BYTES, shapes.valueBytes());
        if (request instanceof CustomAction) usedLiterals.add(new Kv(request.firstKey(), MessageValues.AMBIGUOUS_FORM));
        List<String> deck = decks.computeIfAbsent(workload.prefix(), prefix -> new ArrayList<>());
        return new ArgumentMap(
                        key -> shapedKeys.computeIfAbsent(key, this::key),
                        (key, value) -> value(isElement ? workload.prefix() : key, value, bytesMax, deck),
                        (key, value) -> value)
                .apply(withNumbers(repeats ? withRepeatedKey(request) : withOtherLease(request)));
    }

    public boolean draws(Shape shape) {
        return shapes.has(shape);
    }

    /** Returns a response with the generator's own keys. The values keep their forms, for later comparisons. */
    public synchronized Action withPlainKeys(Action response) {
        return new ArgumentMap(key -> plainKeys.getOrDefault(key, key), (key, value) -> value, (key, value) -> value)
                .apply(response);
    }

    /** Two keys in a row differ only by their endings. The pairs are dealt in turn, and the last one is long. */
    String key(String plain) {
        Matcher parts = NUMBERED_KEY.matcher(plain);
        if (!parts.matches()) return plain;
        int number = Integer.parseInt(parts.group(2));
        String stem = parts.group(1) + (number - number % 2);
        int pair = Math.floorMod(seed + parts.group(1).hashCode() + number / 2, endings.size() / 2 + 1);
        int room = shapes.keyBytes() - stem.length() - 1;
        String shaped = plain;
        if (2 * pair < endings.size()) {
            shaped = stem + endings.get(2 * pair + number % 2);
        } else if (room > 0) {
            var ofPair = new SplittableRandom(seed + stem.hashCode());
            int length = ofPair.nextBoolean() ? room : (int) Magnitudes.upTo(room, ofPair);
            shaped = stem + "long".repeat(length).substring(0, length) + number % 2;
        }
        plainKeys.put(shaped, plain);
        return shaped;
    }

    private String value(String owner, String plain, int bytesMax, List<String> deck) {
        bytesLeft += BYTES_PER_WRITE;
        if (!PLAIN_VALUE.matcher(plain).matches()) return plain;
        if (plain.substring(1).equals("0")) usedLiterals.add(new Kv(owner, "0")); // An adapter gets v0 as 0.
        int choice = random.nextInt(10);
        if (choice == 0 && bytesMax > 0) {
            long bytes = random.nextInt(16) == 0 ? bytesMax : Magnitudes.upTo(bytesMax, random);
            if (bytes < Shapes.BYTES_MIN || bytes > bytesLeft) return plain;
            bytesLeft -= bytes;
            return plain + "~" + bytes + "B";
        } else if (choice > 5 || forms.isEmpty()) {
            return plain;
        }
        if (deck.isEmpty()) deck.addAll(forms);
        String form = deck.remove(random.nextInt(deck.size()));
        return !ValueEncoding.isLiteral(form) || usedLiterals.add(new Kv(owner, form)) ? plain + "~" + form : plain;
    }

    private Action withRepeatedKey(Action request) {
        if (request instanceof ObjectAction.Transfer transfer) {
            return new ObjectAction.Transfer(transfer.from(), transfer.from(), transfer.amount());
        } else if (request instanceof Action.Txn txn) {
            List<Action.Micro> micros = new ArrayList<>(txn.micros());
            micros.add(
                    random.nextInt(micros.size() + 1),
                    new Action.Micro.Write(oneOf(micros).key(), "v" + extraValue++));
            return new Action.Txn(micros);
        }
        return request;
    }

    /**
     * The first put of a lease writes a key that the lease never writes again. A later put may move that key to its own
     * lease, or may name an old lease that has probably ended.
     */
    private Action withOtherLease(Action request) {
        if (!shapes.has(Shape.LEASE_MOVES) || !(request instanceof LeaseAction.Put put)) return request;
        if (leases.add(put.lease())) {
            firstPuts.add(new LeaseAction.Put(put.lease(), put.key() + "-moving", put.value()));
            return firstPuts.get(firstPuts.size() - 1);
        } else if (firstPuts.size() < 2 || random.nextInt(6) > 0) {
            return put;
        } else if (random.nextInt(3) == 0) {
            LeaseAction.Put old = firstPuts.get(0);
            return new LeaseAction.Put(old.lease(), old.key() + "-late-" + put.value(), put.value());
        }
        return new LeaseAction.Put(
                put.lease(),
                firstPuts.remove(random.nextInt(1, firstPuts.size())).key(),
                put.value());
    }

    private Action withNumbers(Action request) {
        boolean wide = shapes.has(Shape.WIDE_NUMBERS);
        if (request instanceof ObjectAction.CounterAdd add) {
            long delta = wide
                            && random.nextInt(16) == 0
                            && wideDeltas.merge(add.key(), 1, Integer::sum) <= WIDE_DELTAS_PER_COUNTER
                    ? oneOf(WIDE)
                    : add.delta();
            int sign = shapes.has(Shape.DECREMENTS) ? Integer.signum(random.nextInt(-4, 6)) : 1;
            return new ObjectAction.CounterAdd(add.key(), sign * delta);
        } else if (wide && request instanceof ObjectAction.OpenAccounts bank) {
            return new ObjectAction.OpenAccounts(bank.keys(), scaled(bank.firstKey(), bank.balance()));
        } else if (wide && request instanceof ObjectAction.Transfer move) {
            return new ObjectAction.Transfer(move.from(), move.to(), scaled(move.from(), move.amount()));
        } else if (wide && request instanceof ObjectAction.ListTxn txn) {
            return new ObjectAction.ListTxn(txn.ops().stream()
                    .map(op -> op.append() == null || random.nextInt(8) > 0
                            ? op
                            : new ObjectAction.ListOp(
                                    op.key(),
                                    (random.nextBoolean() ? "-" : "") + (oneOf(WIDE) + Long.parseLong(op.append()))))
                    .toList());
        }
        return request;
    }

    /** Every other bank counts in units above 32 bits. Amounts that are large already stay far below 64 bits. */
    private long scaled(String account, long amount) {
        boolean isWide = ((account.substring(0, account.lastIndexOf('/')).hashCode() + seed) & 1) == 0;
        return isWide && amount < Short.MAX_VALUE ? amount * WIDE.get(1) : amount;
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
