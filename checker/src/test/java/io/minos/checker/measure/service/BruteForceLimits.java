package io.minos.checker.measure.service;

import io.minos.checker.history.F;
import io.minos.checker.measure.service.LoadHistory.Call;
import io.minos.checker.measure.service.LoadHistory.Fault;
import io.minos.checker.measure.service.LoadHistory.Note;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Judges limits on errors, latency and throughput by trying every window, from the sentences of the manual's page on
 * service limits. It shares no code with the checker. All times are nanoseconds.
 */
final class BruteForceLimits {
    private static final long NEVER = Long.MAX_VALUE / 2;
    private static final long MILLI = 1_000_000;

    /** @param figure how the checker's text must begin; empty if any text will do */
    record Judged(Verdict verdict, String figure) {}

    /** @param next when the fault begins that ends a calm */
    private record Part(long from, long to, long next, List<Call> calls) {}

    private record Bound(String figure, double value, boolean relative, Predicate<Call> kind, long window) {}

    private final List<Call> all;
    private final List<Fault> faults;
    private final List<long[]> loads = new ArrayList<>();
    private final List<long[]> stalls = new ArrayList<>();
    private final List<Call> ofLoad;
    private final Set<Call> errors = Collections.newSetFromMap(new IdentityHashMap<>());
    private final long firstFault;
    private final long lastHeal;
    private final Part steady;

    BruteForceLimits(LoadHistory input, long tick) {
        all = input.calls.stream()
                .map(call -> new Call(
                        call.node(),
                        call.write(),
                        call.from() * tick,
                        call.to() * tick,
                        call.error(),
                        0,
                        call.arrived() * tick,
                        call.attempt()))
                .sorted(Comparator.comparingLong(Call::arrived).thenComparingLong(Call::from))
                .toList();
        faults = input.faults.stream()
                .map(fault -> new Fault(
                        fault.id(),
                        fault.nodes(),
                        fault.from() * tick,
                        fault.to() == LoadHistory.UNHEALED ? NEVER : fault.to() * tick))
                .toList();
        List<Note> phases =
                input.notes.stream().filter(note -> note.f().equals(F.PHASE)).toList();
        addLoad(-1, phases.get(1).tick() * tick);
        if (phases.size() > 2) addLoad(phases.get(2).tick() * tick, NEVER);
        input.notes.stream()
                .filter(note -> note.f().equals(F.STALL))
                .forEach(note -> stalls.add(new long[] {(note.tick() - note.length()) * tick, note.tick() * tick}));
        ofLoad = all.stream().filter(call -> isInLoad(call.arrived())).toList();
        firstFault = faults.stream().mapToLong(Fault::from).min().orElse(0);
        lastHeal = faults.stream().mapToLong(Fault::to).max().orElse(NEVER);
        steady = settle();
        findErrors();
    }

    private void addLoad(long after, long before) {
        long[] arrivals = all.stream()
                .mapToLong(Call::arrived)
                .filter(nanos -> after < nanos && nanos < before)
                .toArray();
        if (arrivals.length > 0) loads.add(new long[] {arrivals[0], arrivals[arrivals.length - 1] + 1});
    }

    private static long overlap(List<long[]> times, long from, long to) {
        long sum = 0;
        for (long[] one : times) sum += Math.max(0, Math.min(to, one[1]) - Math.max(from, one[0]));
        return sum;
    }

    private boolean isInLoad(long nanos) {
        return overlap(loads, nanos, nanos + 1) > 0;
    }

    private long length(Part part) {
        return overlap(loads, part.from(), part.to());
    }

    private static long waited(Call call) {
        return call.to() - call.arrived();
    }

    private static List<Call> only(List<Call> calls, Predicate<Call> condition) {
        return calls.stream().filter(condition).toList();
    }

    private Part settle() {
        List<Call> early = only(ofLoad, call -> call.to() < firstFault);
        List<Call> best = early;
        for (int start = 1; early.size() - start >= Math.max(20, early.size() / 4.0); start++) {
            List<Call> rest = early.subList(start, early.size());
            if (squaredError(rest) < squaredError(best)) best = rest;
        }
        return new Part(best.isEmpty() ? firstFault : best.getFirst().arrived(), firstFault, firstFault, best);
    }

    private static double squaredError(List<Call> calls) {
        double mean =
                calls.stream().mapToLong(BruteForceLimits::waited).average().orElseThrow();
        return calls.stream()
                        .mapToDouble(call -> Math.pow(waited(call) - mean, 2))
                        .sum()
                / calls.size()
                / calls.size();
    }

    private void findErrors() {
        int size = (int) Math.max(20, Math.round(2 * rate(steady.calls(), steady)));
        double sample = steady.calls().size() + 1;
        double expected = size * (only(steady.calls(), Call::isRefused).size() + 1) / sample;
        for (int i = 0; i < ofLoad.size(); i++) {
            Call call = ofLoad.get(i);
            int refusals = only(
                            ofLoad.subList(Math.max(0, i + 1 - size), i + 1),
                            one -> one.isRefused() && !errors.contains(one))
                    .size();
            boolean isExcess =
                    call.to() >= firstFault && refusals > expected + 4 * Math.sqrt(expected * (1 + size / sample));
            if (!call.ok() && (!call.isRefused() || isExcess)) errors.add(call);
        }
    }

    private double rate(List<Call> calls, Part part) {
        return calls.size() * 1e9 / Math.max(1, length(part));
    }

    private Part open(long from, long to) {
        return new Part(from, to, NEVER, only(ofLoad, call -> call.to() >= from && call.arrived() < to));
    }

    private Part calm(long from, long to) {
        return new Part(
                from,
                to,
                to,
                only(
                        ofLoad,
                        call -> from <= call.arrived()
                                && call.arrived() < to
                                && !(call.to() >= to && to - call.arrived() < 100 * MILLI)));
    }

    private List<Part> calms(long within) {
        return faults.stream()
                .map(Fault::to)
                .filter(heal -> heal < NEVER && faults.stream().noneMatch(other -> other.holds(heal)))
                .map(heal -> calm(
                        heal + within,
                        faults.stream()
                                .mapToLong(Fault::from)
                                .filter(from -> from > heal)
                                .min()
                                .orElse(NEVER)))
                .toList();
    }

    private List<Call> successes(Part part, Predicate<Call> kind) {
        return only(
                all,
                call -> call.ok()
                        && kind.test(call)
                        && part.from() <= call.to()
                        && call.to() < part.to()
                        && isInLoad(call.to()));
    }

    private boolean isAnswered(Call call) {
        return !errors.contains(call) || call.error().equals("timeout");
    }

    private long percentile(List<Call> calls, int percent) {
        long largest = 0;
        for (List<Call> some : List.of(calls, only(calls, this::isAnswered))) {
            long[] waits =
                    some.stream().mapToLong(BruteForceLimits::waited).sorted().toArray();
            if (waits.length > 0) largest = Math.max(largest, waits[Math.ceilDiv(percent * waits.length, 100) - 1]);
        }
        return largest;
    }

    /** Returns the figures of the steady state, the faults, the time after them, and the whole load. */
    List<List<Long>> periods() {
        return Stream.of(
                        steady,
                        faults.isEmpty() ? open(0, 0) : open(firstFault, lastHeal),
                        calm(lastHeal, NEVER),
                        open(0, NEVER))
                .map(part -> part.calls().isEmpty()
                        ? List.<Long>of()
                        : List.of(
                                length(part),
                                (long) part.calls().size(),
                                (long) only(part.calls(), errors::contains).size(),
                                (long) successes(part, call -> true).size(),
                                (long) successes(part, Call::write).size(),
                                percentile(part.calls(), 50),
                                percentile(part.calls(), 99)))
                .toList();
    }

    /** @param key such as {@code writes.p90} */
    Judged judge(boolean isAfter, String key, String text, long within, long window) {
        double number = Double.parseDouble(text.replaceAll("[^\\d.]", ""));
        var bound = new Bound(
                key.replaceFirst(".*\\.", ""),
                number * (text.endsWith("%") ? 0.01 : text.endsWith("ms") ? MILLI : 1),
                text.endsWith("x"),
                call -> !key.contains(".") || call.write() == key.startsWith("writes"),
                window);
        if (bound.relative() && successes(steady, bound.kind()).size() < 20) return new Judged(Verdict.UNKNOWN, "");
        List<Part> parts = new ArrayList<>(calms(isAfter ? within : 0));
        Part evidence = isAfter ? calm(lastHeal + within, NEVER) : open(firstFault, lastHeal);
        if (!isAfter) {
            parts.removeIf(calm -> calm.to() == NEVER);
            faults.forEach(fault -> parts.add(open(fault.from(), fault.to())));
            if (faults.isEmpty()) parts.add(evidence);
        }
        Part usual = only(steady.calls(), bound.kind()).size() >= 20 ? steady : open(0, NEVER);
        return bound.figure().equals("throughput")
                ? throughput(bound, parts, evidence, usual)
                : share(bound, parts, evidence, usual);
    }

    private Judged share(Bound bound, List<Part> parts, Part evidence, Part usual) {
        boolean isOfErrors = bound.figure().equals("errors");
        int percent = isOfErrors ? 0 : Integer.parseInt(bound.figure().substring(1));
        List<Call> before = only(steady.calls(), bound.kind());
        double most = bound.value()
                * (!bound.relative()
                        ? 1
                        : isOfErrors
                                ? (double) only(before, errors::contains).size() / before.size()
                                : percentile(before, percent));
        double share = isOfErrors ? most : 1 - percent / 100.0;
        List<Call> usualCalls = only(usual.calls(), bound.kind());
        double rate = rate(usualCalls, usual);
        long size = Math.max(20, Math.round(rate * bound.window() / 1e9));
        while (share > 0 && size * share < 5 - 1e-9) size++;
        Predicate<Call> isBad =
                call -> isOfErrors ? errors.contains(call) : waited(call) > most || "timeout".equals(call.error());
        Predicate<Call> counts = bound.kind().and(call -> isOfErrors || isAnswered(call) || isBad.test(call));
        Verdict verdict =
                length(evidence) > 0 && only(evidence.calls(), counts).size() >= 20 ? Verdict.VALID : Verdict.UNKNOWN;
        List<String> worst = new ArrayList<>();
        double worstShare = -1;
        for (Part part : parts) {
            List<Call> calls = only(part.calls(), counts);
            int length = (int) Math.min(size, calls.size());
            Predicate<Call> isCertain = isBad.and(call -> isCertain(call, part, isOfErrors, most));
            double[] stands = stands(
                    calls,
                    part,
                    isBad,
                    node -> Math.max(
                            rate(only(usualCalls, call -> call.node().equals(node)), usual),
                            rate(
                                    only(
                                            part.calls(),
                                            bound.kind().and(call -> call.node().equals(node))),
                                    part)),
                    size / rate);
            double heaviest = -1;
            boolean holdsBack = false;
            for (int first = 0; length > 0 && first + length <= calls.size(); first++) {
                List<Call> window = calls.subList(first, first + length);
                int bad = only(window, isBad).size();
                if (only(window, isCertain).size() > share * size + 1e-9) verdict = Verdict.INVALID;
                if (bad > share * length + 1e-9) verdict = verdict.and(Verdict.UNKNOWN);
                if ((double) bad / length > worstShare) worst.clear();
                worstShare = Math.max(worstShare, (double) bad / length);
                if ((double) bad / length == worstShare) worst.add(bad + " of " + length + " ");
                double sum = Arrays.stream(stands, first, first + length).sum() / 1000;
                if (sum > heaviest) {
                    holdsBack = sum - bad > 3 * Math.sqrt(bad)
                            && sum > share * Math.clamp(rate * length(part) / 1e9, length, size) + 1e-9;
                }
                heaviest = Math.max(heaviest, sum);
            }
            if (holdsBack) verdict = verdict.and(Verdict.UNKNOWN);
        }
        return new Judged(verdict, verdict == Verdict.VALID ? "(" + String.join("|", Set.copyOf(worst)) + ")" : "");
    }

    private boolean isCertain(Call call, Part part, boolean isOfErrors, double most) {
        long from = call.attempt() > 1 ? call.arrived() : call.from();
        long to = Math.min(call.to(), part.next());
        long stalled = overlap(stalls, from, to + 1);
        return isOfErrors ? stalled == 0 && call.to() < part.next() : to - from - stalled > most;
    }

    /** Returns for each call how many thousandths of requests of users it stands for, if it is bad. */
    private double[] stands(
            List<Call> calls,
            Part part,
            Predicate<Call> isBad,
            ToDoubleFunction<String> rateOfNode,
            double secondsMax) {
        double[] stands = new double[calls.size()];
        for (int i = 0; i < calls.size(); i++) {
            Call call = calls.get(i);
            if (!isBad.test(call)) continue;
            long next = calls.stream()
                    .skip(i + 1L)
                    .filter(later -> later.node().equals(call.node()))
                    .mapToLong(Call::arrived)
                    .findFirst()
                    .orElse(call.to());
            long nanos = overlap(
                    loads,
                    Math.max(part.from(), call.arrived()),
                    Math.min(part.to(), Math.min(next, call.to() + 500 * MILLI)));
            stands[i] = Math.round(1000 * rateOfNode.applyAsDouble(call.node()) * Math.min(nanos / 1e9, secondsMax));
        }
        return stands;
    }

    private Judged throughput(Bound bound, List<Part> parts, Part evidence, Part usual) {
        int before = successes(steady, bound.kind()).size();
        double least = bound.value() * (bound.relative() ? rate(successes(steady, bound.kind()), steady) : 1);
        long whole = (long) (Math.max(bound.window() / 1e9, 20 / least) * 1e9);
        double healthy = Math.max(least, rate(successes(usual, bound.kind()), usual));
        DoubleUnaryOperator floor =
                demanded -> demanded - 3 * Math.sqrt(demanded + (bound.relative() ? demanded * demanded / before : 0));
        double inAll = least * length(evidence) / 1e9;
        Verdict verdict =
                inAll >= 20 && successes(evidence, bound.kind()).size() >= inAll ? Verdict.VALID : Verdict.UNKNOWN;
        boolean hasJudged = false;
        for (Part part : parts) {
            LongUnaryOperator clock = nanos -> overlap(loads, part.from(), Math.min(nanos, part.to()));
            List<long[]> stalled = stalls.stream()
                    .map(stall -> new long[] {clock.applyAsLong(stall[0]), clock.applyAsLong(stall[1])})
                    .toList();
            long[] served = successes(part, bound.kind()).stream()
                    .mapToLong(Call::to)
                    .map(clock)
                    .toArray();
            long length = Math.min(whole, length(part));
            double demanded = least * length / 1e9;
            for (long start : LongStream.concat(LongStream.of(-1), LongStream.of(served))
                    .map(nanos -> nanos + 1)
                    .toArray()) {
                if (length == 0 || start + length > length(part)) continue;
                long[] inside = LongStream.of(served)
                        .filter(nanos -> start <= nanos && nanos < start + length)
                        .toArray();
                long undisturbed = LongStream.of(inside)
                        .filter(nanos -> overlap(stalled, nanos, nanos + 1) == 0)
                        .count();
                boolean isIgnored = length < whole
                        && demanded < 20
                        && inside.length < demanded
                        && inside.length >= floor.applyAsDouble(demanded);
                hasJudged |= !isIgnored;
                if (inside.length >= demanded) continue;
                if (!isIgnored) verdict = verdict.and(Verdict.UNKNOWN);
                if (undisturbed + healthy * (whole - length) / 1e9
                        < floor.applyAsDouble(least * (whole - overlap(stalled, start, start + length)) / 1e9)) {
                    verdict = Verdict.INVALID;
                }
            }
        }
        return new Judged(hasJudged ? verdict : verdict.and(Verdict.UNKNOWN), "");
    }
}
