package io.minos.checker.check.excuse;

import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Sorted;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** The values of one counter or account if each addition may be lost, delayed, or repeated by {@link Repetitions}. */
public final class RepeatedSums {
    /** A sum up to this many common divisors is built from the amounts. A larger one only has to be within bounds. */
    private static final int BUILT_MAX = 256;
    /** Repetitions of larger amounts may overflow, and then give any value. */
    private static final int SPAN_BITS_MAX = 52;

    /** The additions up to and including one, whose amounts are summed by their sign. */
    private record Prefix(Operation last, long amount, BigInteger decrease, BigInteger increase, BigInteger divisor) {}

    private final History history;
    private final List<Prefix> prefixes = new ArrayList<>();

    public RepeatedSums(History history) {
        this.history = history;
    }

    /** Takes the additions in the order of their invocations. */
    public void add(Operation request, long amount) {
        Prefix before = prefixes.isEmpty()
                ? new Prefix(request, 0, BigInteger.ZERO, BigInteger.ZERO, BigInteger.ZERO)
                : prefixes.get(prefixes.size() - 1);
        BigInteger delta = BigInteger.valueOf(amount);
        prefixes.add(new Prefix(
                request,
                amount,
                before.decrease().add(delta.min(BigInteger.ZERO)),
                before.increase().add(delta.max(BigInteger.ZERO)),
                before.divisor().gcd(delta)));
    }

    /** Returns a clause that says why the read cannot show this value; empty if it can. */
    public Optional<String> whyImpossible(Operation read, long value) {
        if (value == 0) {
            return Optional.empty();
        }
        int sent = Sorted.firstNotBelow(
                read.completed(), prefixes, prefix -> prefix.last().index());
        if (sent == 0) {
            return Optional.of("before any addition was sent");
        }
        return isPossible(sent, read, value)
                ? Optional.empty()
                : Optional.of("which no loss or repetition of the additions sent by then gives");
    }

    private boolean isPossible(int sent, Operation read, long value) {
        Prefix all = prefixes.get(sent - 1);
        BigInteger span = all.increase().subtract(all.decrease());
        BigInteger sum = BigInteger.valueOf(value);
        BigInteger bound = value > 0 ? all.increase() : all.decrease();
        if (span.bitLength() > SPAN_BITS_MAX) {
            return true;
        }
        if (bound.signum() == 0 || sum.mod(all.divisor()).signum() != 0) {
            return false;
        }
        if (exceeds(sum, bound, Repetitions.EACH)
                && exceeds(
                        sum,
                        bound,
                        Repetitions.between(history, prefixes.get(0).last().invokedNanos(), read.completedNanos()))) {
            return false;
        }
        long divisor = all.divisor().longValue();
        boolean hasOneSign = all.increase().signum() == 0 || all.decrease().signum() == 0;
        long units = Math.abs(value / divisor);
        return !hasOneSign || units > BUILT_MAX || canBuild(sent, divisor, units);
    }

    private static boolean exceeds(BigInteger sum, BigInteger bound, long times) {
        return sum.abs().compareTo(bound.abs().multiply(BigInteger.valueOf(times))) > 0;
    }

    /** Amounts of one sign leave gaps among the small sums: no number of threes and fives makes 7. */
    private boolean canBuild(int sent, long divisor, long target) {
        var sums = new BitSet();
        sums.set(0);
        var tried = new BitSet();
        for (int i = 0; i < sent && !sums.get((int) target); i++) {
            long step = Math.abs(prefixes.get(i).amount() / divisor);
            if (step == 0 || step > target || tried.get((int) step)) {
                continue;
            }
            tried.set((int) step);
            for (int sum = 0; sum >= 0 && sum + step <= target; sum = sums.nextSetBit(sum + 1)) {
                sums.set((int) (sum + step));
            }
        }
        return sums.get((int) target);
    }
}
