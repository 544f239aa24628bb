package io.minos.checker.internal.weak;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.internal.facts.RegisterAccess;
import io.minos.checker.internal.facts.RegisterAccess.Condition;
import io.minos.checker.internal.weak.SequentialSearch.Outcome;
import io.minos.checker.linear.Budget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether registers are sequentially consistent, all keys together. The problem is NP-complete, so it goes from
 * cheap to dear: an order in which writes respect real time, then a contradiction among a few keys, then any order.
 */
final class SequentialOrder {
    private static final int[] KEYS_AT_ONCE = {1, 4, 16};
    private static final long WORDS_PER_ACCESS = 600;
    private static final long WORDS_MIN = 200_000;
    /** The part of the time that shrinking may take: the verdict is known, and somebody waits for it. */
    private static final int SHRINKING = 5;
    private static final int SHOWN_MAX = 30;

    private SequentialOrder() {}

    /** @param keys the accesses of each key, in the order in which the keys were first used */
    static void judge(List<List<RegisterAccess>> keys, Ruling ruling, Budget budget) {
        List<RegisterAccess> all = merged(keys);
        if (attempt(all, true, budget) == Outcome.ORDERED) return;
        // An order of all keys is one of any few of them, so a contradiction among a few is a contradiction.
        for (int size : KEYS_AT_ONCE) {
            for (int from = 0; size < keys.size() && from < keys.size() && budget.lasts(); from += (size + 1) / 2) {
                List<RegisterAccess> some = merged(keys.subList(from, Math.min(keys.size(), from + size)));
                if (isContradictory(some, budget)) {
                    report(some, ruling, budget);
                    return;
                }
            }
        }
        Outcome outcome = new SequentialSearch(all, false).run(budget.share(1));
        if (outcome == Outcome.CONTRADICTORY) report(all, ruling, budget);
        if (outcome == Outcome.UNDECIDED) {
            ruling.unfinished("the budget ran out before an order of the " + Quantity.of(all.size(), "operation")
                    + " was found or ruled out");
        }
    }

    static List<RegisterAccess> merged(List<List<RegisterAccess>> keys) {
        return keys.stream().flatMap(List::stream)
                .sorted(Comparator.comparingLong(access -> access.operation().index())).toList();
    }

    private static Outcome attempt(List<RegisterAccess> accesses, boolean realTimeWrites, Budget budget) {
        return new SequentialSearch(accesses, realTimeWrites)
                .run(budget.limited(WORDS_MIN + WORDS_PER_ACCESS * accesses.size()));
    }

    private static boolean isContradictory(List<RegisterAccess> accesses, Budget budget) {
        return attempt(accesses, true, budget) != Outcome.ORDERED
                && attempt(accesses, false, budget) == Outcome.CONTRADICTORY;
    }

    private static void report(List<RegisterAccess> contradictory, Ruling ruling, Budget budget) {
        List<RegisterAccess> few = shrunk(contradictory, budget.share(SHRINKING));
        List<String> keys = few.stream().map(RegisterAccess::key).distinct().toList();
        List<Operation> shown = few.subList(Math.max(0, few.size() - SHOWN_MAX), few.size()).stream()
                .map(RegisterAccess::operation).toList();
        ruling.anomaly("not-sequential", "No order of " + Quantity.of(few.size(), "operation") + " on "
                + String.join(", ", keys) + " keeps each process's own order and explains the responses."
                + (few.size() > SHOWN_MAX ? " The last " + SHOWN_MAX + " are shown." : ""),
                keys.size() == 1 ? keys.get(0) : null, shown.toArray(Operation[]::new));
    }

    /** Forgets responses, in ever smaller runs, for as long as the rest stays contradictory. */
    private static List<RegisterAccess> shrunk(List<RegisterAccess> contradictory, Budget budget) {
        List<RegisterAccess> few = contradictory;
        // A condition that any other value meets keeps every write to its key, so these go first.
        for (String key : contradictory.stream().map(RegisterAccess::key).distinct().toList()) {
            List<RegisterAccess> fewer = few.stream()
                    .map(access -> access.condition() == Condition.DIFFERENT && access.key().equals(key)
                            ? access.requiring(Condition.NONE, null) : access)
                    .filter(access -> access.writes() || access.condition() != Condition.NONE).toList();
            if (budget.lasts() && isContradictory(fewer, budget)) few = fewer;
        }
        for (int run = Integer.highestOneBit(few.size()); run > 0; run /= 2) {
            for (int to = few.size(); to > 0 && budget.lasts(); to = Math.min(to - run, few.size())) {
                List<RegisterAccess> fewer = relaxed(few, Math.max(0, to - run), to);
                if (!fewer.equals(few) && isContradictory(fewer, budget)) few = fewer;
            }
        }
        return few;
    }

    /** Drops the conditions of a range of accesses, and then every access that can no longer help to meet one. */
    private static List<RegisterAccess> relaxed(List<RegisterAccess> accesses, int from, int to) {
        List<RegisterAccess> relaxed = new ArrayList<>(accesses);
        relaxed.subList(from, to).replaceAll(access -> access.requiring(Condition.NONE, null));
        Set<String> anyValueHelps = new HashSet<>();
        Set<List<@Nullable String>> expected = new HashSet<>();
        for (RegisterAccess access : relaxed) {
            if (access.condition() == Condition.DIFFERENT) anyValueHelps.add(access.key());
            if (access.condition() == Condition.EQUAL) expected.add(Arrays.asList(access.key(), access.expected()));
        }
        relaxed.removeIf(access -> access.condition() == Condition.NONE && !(access.writes()
                && (anyValueHelps.contains(access.key())
                        || expected.contains(Arrays.asList(access.key(), access.written()))
                        || isOverwriter(access, accesses, from, to))));
        return relaxed;
    }

    /** A write outside the range stays, since it may be what makes a read of an older value contradictory. */
    private static boolean isOverwriter(RegisterAccess access, List<RegisterAccess> accesses, int from, int to) {
        long index = access.operation().index();
        return index < accesses.get(from).operation().index() || index > accesses.get(to - 1).operation().index();
    }
}
