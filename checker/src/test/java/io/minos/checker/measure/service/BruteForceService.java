package io.minos.checker.measure.service;

import io.minos.checker.history.F;
import io.minos.checker.measure.service.LoadHistory.Call;
import io.minos.checker.measure.service.LoadHistory.Fault;
import io.minos.checker.measure.service.LoadHistory.Note;
import io.minos.checker.verdict.Measure;
import io.minos.checker.verdict.ServiceLevels.LongestOutage;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Measures a history tick by tick, from the definitions in the manual. It shares no code with the curves. */
final class BruteForceService {
    /** An outage as a measure counts it, with the fault that labels it, which may be null. */
    record Counted(
            Fault fault, long ticks, long certainTicks, boolean ended, boolean open, boolean tried, boolean shared) {}

    /** The time between two successes of some calls. */
    private record Gap(List<Call> calls, long from, long to, boolean ended) {
        boolean failsAfter(long tick) {
            return has(call -> !call.ok() && !call.isRefused() && call.to() > tick && call.to() <= to);
        }

        boolean isTriedBy(long tick) {
            return has(call -> call.from() <= tick && call.to() > from);
        }

        boolean isObserved(long tick) {
            return isTriedBy(tick)
                    && has(call -> tick < call.to() && (call.from() <= tick || (!call.ok() && call.to() <= to)));
        }

        private boolean has(Predicate<Call> condition) {
            for (Call call : calls) {
                if (condition.test(call)) return true;
            }
            return false;
        }
    }

    private final LoadHistory input;
    private final long start;
    private final long end;
    /** When the load phase ended, and when its last request had arrived. */
    private final long phaseEnd;

    private final long loadEnd;
    /** The first arrival of the resumed load, and the tick after its last; both after the end if there is none. */
    private final long resumed;

    private final long resumedEnd;

    private final BitSet stalled = new BitSet();
    private final BitSet underFault = new BitSet();

    BruteForceService(LoadHistory input) {
        this.input = input;
        start = input.calls.stream().mapToLong(Call::arrived).min().orElseThrow();
        end = input.calls.stream().mapToLong(Call::to).max().orElseThrow();
        phaseEnd = notes(F.PHASE).get(1).tick();
        long resumedPhase = notes(F.PHASE).size() > 2 ? notes(F.PHASE).get(2).tick() : end;
        long[] late = input.calls.stream()
                .mapToLong(Call::arrived)
                .filter(tick -> tick > resumedPhase)
                .sorted()
                .toArray();
        resumed = late.length == 0 ? end + 1 : late[0];
        resumedEnd = late.length == 0 ? end + 1 : late[late.length - 1] + 1;
        loadEnd = input.calls.stream()
                        .mapToLong(Call::arrived)
                        .filter(tick -> tick < phaseEnd)
                        .max()
                        .orElseThrow()
                + 1;
        notes(F.STALL).forEach(stall -> stalled.set((int) (stall.tick() - stall.length()), (int) stall.tick()));
        input.faults.forEach(fault ->
                underFault.set((int) fault.from(), (int) Math.max(fault.from(), Math.min(fault.to(), end))));
    }

    static Optional<LongestOutage> longest(List<Counted> all) {
        long least = all.stream().mapToLong(Counted::certainTicks).max().orElse(0);
        boolean ended = all.stream().anyMatch(Counted::ended);
        boolean open = all.stream().anyMatch(Counted::open);
        if (least == 0 && !ended && !open) return Optional.empty();
        return Optional.of(new LongestOutage(
                least, all.stream().mapToLong(Counted::ticks).max().orElseThrow(), open || !ended));
    }

    List<Counted> outages(Measure measure) {
        List<Counted> outages = new ArrayList<>();
        if (measure == Measure.WITHOUT_SUCCESS && input.calls.stream().anyMatch(Call::ok)) {
            gaps(call -> true).forEach(gap -> outages.add(whole(gap, null)));
        }
        for (Fault fault : input.faults) {
            switch (measure) {
                case NEW_LEADER -> leaderless(fault, outages);
                case WRITES_AGAIN -> labelled(Call::write, fault, outages);
                case ELSEWHERE -> labelled(call -> !fault.nodes().contains(call.node()), fault, outages);
                case EVERYWHERE_AFTER_HEAL -> afterHeal(fault, outages);
                default -> {}
            }
        }
        return outages;
    }

    private boolean isInLoad(long tick) {
        return (start <= tick && tick < loadEnd) || (resumed <= tick && tick < resumedEnd);
    }

    private List<Gap> gaps(Predicate<Call> kind) {
        List<Call> calls = input.calls.stream().filter(kind).toList();
        var successes = new BitSet();
        calls.stream().filter(Call::ok).forEach(call -> successes.set((int) call.to()));
        List<Gap> gaps = new ArrayList<>();
        long from = start;
        for (long tick = start + 1; tick <= end; tick++) {
            boolean ended = successes.get((int) tick);
            if (!ended && tick < end) continue;
            addGap(new Gap(calls, from, tick, ended), gaps);
            from = tick;
        }
        return gaps;
    }

    /**
     * The time from the end of a load to the first probe belongs to no outage, unless the load had tried in vain.
     * Neither does the time after a probe has succeeded, until the load is resumed.
     */
    private void addGap(Gap gap, List<Gap> gaps) {
        long stop = gap.from();
        while (isInLoad(stop)) stop++;
        if (stop > gap.from() && gap.isTriedBy(stop - 1)) {
            gaps.add(gap);
            return;
        }
        if (stop > gap.from()) gaps.add(new Gap(List.of(), gap.from(), stop, false));
        boolean isProbed = gap.has(call -> call.ok() && !isInLoad(call.arrived()) && call.to() <= gap.from());
        LongStream.concat(
                        gap.calls().stream()
                                .mapToLong(Call::arrived)
                                .filter(tick -> !isProbed && !isInLoad(tick) && tick >= gap.from()),
                        LongStream.of(resumed).filter(tick -> tick > gap.from()))
                .filter(tick -> tick < gap.to())
                .min()
                .ifPresent(next -> gaps.add(new Gap(gap.calls(), next, gap.to(), gap.ended())));
    }

    private Counted whole(Gap gap, Fault fault) {
        return counted(gap, fault, gap.from(), tick -> true, gap::isObserved);
    }

    private Counted counted(Gap gap, Fault fault, long from, LongPredicate counts, LongPredicate isShown) {
        return new Counted(
                fault,
                LongStream.range(from, gap.to()).filter(counts).count(),
                LongStream.range(from, gap.to())
                        .filter(counts)
                        .filter(isShown)
                        .filter(this::isUndisturbed)
                        .count(),
                gap.ended(),
                !gap.ended() && gap.failsAfter(from),
                gap.isTriedBy(gap.to() - 1),
                false);
    }

    private boolean isUndisturbed(long tick) {
        return (tick < loadEnd || tick >= phaseEnd) && !stalled.get((int) tick);
    }

    private void labelled(Predicate<Call> kind, Fault fault, List<Counted> outages) {
        if (input.calls.stream().noneMatch(kind)) return;
        for (Gap gap : gaps(kind)) {
            boolean overlaps = LongStream.range(gap.from(), gap.to()).anyMatch(fault::holds);
            boolean follows = fault.to() <= gap.from()
                    && LongStream.range(fault.to(), gap.to()).noneMatch(this::isUnderFault);
            if (overlaps || follows) outages.add(whole(gap, fault));
        }
    }

    private boolean isUnderFault(long tick) {
        return underFault.get((int) tick);
    }

    private void afterHeal(Fault fault, List<Counted> outages) {
        for (String node : input.calls.stream().map(Call::node).distinct().toList()) {
            gaps(call -> call.node().equals(node)).forEach(gap -> afterHeal(gap, node, fault, false, outages));
            for (boolean write : List.of(false, true)) {
                gaps(call -> call.node().equals(node) && call.write() == write)
                        .forEach(gap -> afterHeal(gap, node, fault, true, outages));
            }
        }
    }

    private void afterHeal(Gap gap, String node, Fault fault, boolean needsError, List<Counted> outages) {
        if (gap.to() <= fault.to() || (needsError && !gap.failsAfter(gap.from()))) return;
        if (gap.from() >= fault.to()) {
            inCalm(gap, fault, needsError, outages);
            return;
        }
        long firstHeal = input.faults.stream()
                .mapToLong(Fault::to)
                .filter(tick -> tick > gap.from())
                .min()
                .orElseThrow();
        Predicate<Fault> isServedUnder = other -> gap.ended() && other.to() >= gap.to();
        LongPredicate counts = tick -> input.faults.stream()
                .filter(isServedUnder.negate())
                .noneMatch(other -> other.nodes().contains(node) && other.holds(tick));
        LongPredicate isShared = tick -> input.faults.stream()
                .anyMatch(other -> other.holds(tick) && !(isServedUnder.test(other) && other.from() < firstHeal));
        Counted outage = counted(gap, fault, fault.to(), counts, tick -> gap.isObserved(tick) && !isShared.test(tick));
        if (outage.ticks() > 0 && (!needsError || gap.failsAfter(fault.to()))) {
            outages.add(new Counted(
                    fault,
                    outage.ticks(),
                    outage.certainTicks(),
                    outage.ended(),
                    outage.open(),
                    outage.tried(),
                    LongStream.range(fault.to(), gap.to()).anyMatch(isShared)));
        }
    }

    /** The node has served since the heal, so its outage counts from its first request until the next fault. */
    private void inCalm(Gap gap, Fault fault, boolean needsError, List<Counted> outages) {
        if (LongStream.rangeClosed(fault.to(), gap.from()).anyMatch(this::isUnderFault)) return;
        long from = LongStream.range(gap.from(), gap.to())
                .filter(gap::isTriedBy)
                .findFirst()
                .orElse(gap.to());
        long to = LongStream.range(gap.from(), gap.to())
                .filter(this::isUnderFault)
                .findFirst()
                .orElse(gap.to());
        Counted outage = counted(gap, fault, from, tick -> tick < to, gap::isObserved);
        if (outage.ticks() > 0 && (!needsError || gap.failsAfter(from))) {
            outages.add(
                    to == gap.to()
                            ? outage
                            : new Counted(fault, outage.ticks(), outage.certainTicks(), true, false, true, false));
        }
    }

    private void leaderless(Fault fault, List<Counted> outages) {
        Note old = notes(F.LEADER).stream()
                .filter(note -> note.tick() <= fault.from())
                .reduce((a, b) -> b)
                .orElse(null);
        if (old == null || !fault.nodes().contains(old.value().path("node").asText())) return;
        long term = old.value().path("term").asLong();
        OptionalLong next = LongStream.concat(
                        notes(F.LEADER).stream().mapToLong(Note::tick).filter(tick -> tick > fault.from()),
                        input.calls.stream()
                                .filter(call -> call.ok() && call.term() > term)
                                .mapToLong(Call::to))
                .min();
        long to = next.orElse(end);
        List<Call> led = input.calls.stream()
                .filter(call -> call.ok() && call.term() == term && call.to() < to)
                .toList();
        long from =
                Math.max(fault.from(), led.stream().mapToLong(Call::from).max().orElse(0));
        boolean isKnown = input.calls.stream().anyMatch(Call::ok) || (next.isPresent() && to < fault.to());
        if (!isKnown || to <= from || from > fault.to()) return;
        long served = Math.max(from, led.stream().mapToLong(Call::to).max().orElse(0));
        var unserved = new Gap(input.calls, served, to, next.isPresent());
        outages.add(new Counted(
                fault,
                to - from,
                LongStream.range(from, to)
                        .filter(unserved::isTriedBy)
                        .filter(this::isUndisturbed)
                        .count(),
                next.isPresent(),
                next.isEmpty()
                        && input.calls.stream().anyMatch(call -> !call.ok() && !call.isRefused() && call.to() > from),
                unserved.isTriedBy(to - 1),
                false));
    }

    private List<Note> notes(String f) {
        return input.notes.stream().filter(note -> note.f().equals(f)).toList();
    }
}
