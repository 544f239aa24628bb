package io.minos.checker.rule.register;

import io.minos.checker.history.Action;
import io.minos.checker.history.Seen;
import io.minos.checker.workload.OperationGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads, writes, compare-and-sets and deletes on a few keys at a time. A key retires after a number of operations and a fresh
 * one takes its place, because the cost of judging a key grows faster than its operations. Every value is written at most
 * once, so that a read says which write it saw.
 *
 * @param prefix of all its keys
 * @param operationsPerKey after which a key retires
 * @param slots the keys in use
 * @param fresh number of the next key and of the next value
 * @param valueBytes to which shorter values are padded
 */
public record RegisterGenerator(
        String prefix, int operationsPerKey, List<Slot> slots, Fresh fresh, int valueBytes, int readPercent)
        implements OperationGenerator {
    static final int READ_PERCENT = 40;
    private static final int WRITE_PERCENT = 30;
    private static final int CAS_PERCENT = 24;
    /** How often a compare-and-set expects the current value, and a former one. The others expect a missing key. */
    private static final int INFORMED_PERCENT = 65;

    private static final int STALE_PERCENT = 25;

    /**
     * @param known what was there when last heard of, and most likely still is; null: nothing
     * @param former the last value before that; null if there was none
     */
    record Slot(
            String key,
            int used,
            @Nullable String known,
            @Nullable String former) {
        Slot(String key) {
            this(key, 0, null, null);
        }

        Slot holding(@Nullable String value) {
            return new Slot(key, used, value, known == null || known.equals(value) ? former : known);
        }

        /** Without stale expectations, only a race would show that a store does not compare. */
        @Nullable
        String expectation(int percent) {
            return percent < INFORMED_PERCENT ? known : percent < INFORMED_PERCENT + STALE_PERCENT ? former : null;
        }
    }

    record Fresh(long key, long value) {
        Fresh afterKey() {
            return new Fresh(key + 1, value);
        }

        Fresh afterValue() {
            return new Fresh(key, value + 1);
        }
    }

    public RegisterGenerator {
        slots = List.copyOf(slots);
        if (operationsPerKey < 1) {
            throw new IllegalArgumentException("operationsPerKey must be positive: " + operationsPerKey);
        }
    }

    public static RegisterGenerator of(String prefix, int keys, int operationsPerKey, int valueBytes) {
        List<Slot> slots =
                IntStream.range(0, keys).mapToObj(i -> new Slot(prefix + i)).toList();
        return new RegisterGenerator(prefix, operationsPerKey, slots, new Fresh(keys, 0), valueBytes, READ_PERCENT);
    }

    /** Returns this generator with another share of reads. The kinds of write keep their proportions. */
    RegisterGenerator reading(int percent) {
        return new RegisterGenerator(prefix, operationsPerKey, slots, fresh, valueBytes, percent);
    }

    @Override
    public Step next(RandomGenerator random, long nowNanos) {
        int index = random.nextInt(slots.size());
        Slot slot = slots.get(index);
        int drawn = random.nextInt(100);
        int percent = (drawn - readPercent) * (100 - READ_PERCENT) / (100 - readPercent);
        if (drawn < readPercent) {
            return step(index, new Action.Read(slot.key()), fresh);
        } else if (percent < WRITE_PERCENT) {
            return step(index, new Action.Write(slot.key(), value()), fresh.afterValue());
        } else if (percent < WRITE_PERCENT + CAS_PERCENT) {
            String expect = slot.expectation(random.nextInt(100));
            return step(index, new Action.Cas(slot.key(), expect, value()), fresh.afterValue());
        }
        return step(index, new Action.Delete(slot.key()), fresh);
    }

    @Override
    public OperationGenerator observe(Completion completion) {
        if (!completion.ok()) {
            return this;
        }
        Action told = completion.response();
        if (told instanceof Action.Read read) {
            return knowing(read.key(), value(read.seen()));
        } else if (told instanceof Action.Write write) {
            return knowing(write.key(), write.value());
        } else if (told instanceof Action.Cas cas) {
            if (Boolean.TRUE.equals(cas.succeeded())) {
                return knowing(cas.key(), cas.value());
            }
            return cas.seen() == null ? this : knowing(cas.key(), value(cas.seen()));
        }
        return told instanceof Action.Delete delete ? knowing(delete.key(), null) : this;
    }

    private static @Nullable String value(@Nullable Seen seen) {
        return seen == null ? null : seen.value();
    }

    private RegisterGenerator knowing(String key, @Nullable String value) {
        List<Slot> next = new ArrayList<>(slots);
        next.replaceAll(slot -> slot.key().equals(key) ? slot.holding(value) : slot);
        return new RegisterGenerator(prefix, operationsPerKey, next, fresh, valueBytes, readPercent);
    }

    private String value() {
        String unique = "v" + fresh.value();
        return unique + ".".repeat(Math.max(0, valueBytes - unique.length()));
    }

    private Step step(int index, Action operation, Fresh after) {
        List<Slot> next = new ArrayList<>(slots);
        Slot slot = slots.get(index);
        boolean retires = slot.used() + 1 >= operationsPerKey;
        next.set(
                index,
                retires
                        ? new Slot(prefix + after.key())
                        : new Slot(slot.key(), slot.used() + 1, slot.known(), slot.former()));
        return new Step(
                operation,
                new RegisterGenerator(
                        prefix, operationsPerKey, next, retires ? after.afterKey() : after, valueBytes, readPercent));
    }
}
