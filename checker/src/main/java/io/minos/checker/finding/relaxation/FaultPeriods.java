package io.minos.checker.finding.relaxation;

import io.minos.checker.check.facts.LossWindows;
import io.minos.checker.check.facts.LossWindows.Window;
import io.minos.checker.check.origin.Suspects;
import io.minos.checker.history.Event;
import io.minos.checker.history.History;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.index.RecordedFault;
import io.minos.verifier.replay.Allowances;
import io.minos.verifier.replay.Allowances.AcceptedBug;
import io.minos.verifier.replay.Deviation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says which parts of a history come after which family of faults: from an injection until the next fault's turn. */
public final class FaultPeriods {
    private final Map<String, List<Window>> byFamily = new TreeMap<>();
    private final List<Event> events;
    private final LossWindows guaranteed;

    public FaultPeriods(History history) {
        events = history.events();
        guaranteed = LossWindows.of(history);
        List<RecordedFault> faults = Suspects.injected(history);
        for (RecordedFault fault : faults) {
            long healed = Math.min(
                    Long.MAX_VALUE / 2,
                    Suspects.showsAt(fault, faults).orElse(fault).healedNanos());
            long next = faults.stream()
                    .mapToLong(RecordedFault::injectedNanos)
                    .filter(nanos -> nanos > healed)
                    .min()
                    .orElse(Long.MAX_VALUE);
            long from = index(fault.injectedNanos());
            long to = index(Math.max(next, healed + Suspects.AFTERMATH_NANOS));
            List<Window> own = byFamily.computeIfAbsent(Suspects.family(fault), absent -> new ArrayList<>());
            if (!own.isEmpty() && own.get(own.size() - 1).to() >= from) {
                Window last = own.remove(own.size() - 1);
                from = Math.min(from, last.from());
                to = Math.max(to, last.to());
            }
            own.add(new Window(from, to));
        }
    }

    private long index(long nanos) {
        return events.get(Math.min(events.size() - 1, Sorted.firstNotBelow(nanos, events, Event::timeNanos)))
                .index();
    }

    Set<String> families() {
        return byFamily.keySet();
    }

    Stream<Window> after(Set<String> families) {
        return families.equals(WeakerGuarantee.ALWAYS)
                ? Stream.of(new Window(0, index(Long.MAX_VALUE)))
                : families.stream().flatMap(family -> byFamily.getOrDefault(family, List.of()).stream());
    }

    /** Returns a step with the windows that some words of a baseline give it, such as "stale-read after restart". */
    public AcceptedBug accepted(Deviation step, List<String> facts) {
        String prefix = step + Relaxation.AFTER;
        Set<String> families = facts.stream()
                .filter(fact -> fact.startsWith(prefix))
                .map(fact -> fact.substring(prefix.length()))
                .collect(Collectors.toSet());
        return families.isEmpty()
                ? AcceptedBug.always(step)
                : new AcceptedBug(
                        step,
                        after(families)
                                .map(window -> new Allowances.Window(
                                        window.from(), nanos(window.from()), nanos(window.to()), false))
                                .sorted(Comparator.comparingLong(Allowances.Window::fromNanos))
                                .toList());
    }

    private long nanos(long index) {
        return events.get(Sorted.firstNotBelow(index, events, Event::index)).timeNanos();
    }

    /** Adds the losses that the store's own guarantees allow. */
    LossWindows losses(WeakerGuarantee guarantee) {
        Stream<Window> dirty =
                after(guarantee.after(Relaxation.DIRTY_READ)).map(one -> new Window(one.from(), one.to(), true));
        return new LossWindows(
                Stream.of(guaranteed.all().stream(), after(guarantee.after(Relaxation.LOST_WRITE)), dirty)
                        .flatMap(windows -> windows)
                        .sorted(Comparator.comparingLong(Window::from))
                        .toList());
    }
}
