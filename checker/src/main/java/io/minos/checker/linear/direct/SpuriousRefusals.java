package io.minos.checker.linear.direct;

import static io.minos.checker.linear.direct.Violation.name;

import io.minos.checker.model.Register.Action;
import io.minos.checker.model.Span;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds a compare-and-set that was refused although nothing can have replaced the value that it expected. */
final class SpuriousRefusals {
    private SpuriousRefusals() {}

    /** Returns normally if it finds none. Values need not be distinct. */
    static void refute(List<Span<Action>> spans) throws Violation {
        // For each time, the two unconditional changes that return last among those that were invoked by then.
        TreeMap<Long, List<Span<Action>>> changes = new TreeMap<>();
        Map<@Nullable String, Long> firstSwap = new HashMap<>();
        Map<@Nullable String, Span<Action>> writers = new HashMap<>();
        List<Span<Action>> last = List.of();
        for (Span<Action> span :
                spans.stream().sorted(Comparator.comparingLong(Span::invoked)).toList()) {
            Action action = span.action();
            if (action instanceof Action.Cas cas && !ReadsFromOrder.isRefusal(cas)) {
                firstSwap.putIfAbsent(cas.expect(), span.invoked());
                if (Boolean.TRUE.equals(cas.succeeded())) writers.putIfAbsent(cas.value(), span);
            } else if (action instanceof Action.Write || action instanceof Action.Delete) {
                if (action instanceof Action.Write write) writers.putIfAbsent(write.value(), span);
                last = lastTwo(last, span);
                changes.put(span.invoked(), last);
            }
        }
        for (Span<Action> refusal : spans) {
            if (refusal.optional() || !ReadsFromOrder.isRefusal(refusal.action())) continue;
            String expected = ((Action.Cas) refusal.action()).expect();
            if (firstSwap.getOrDefault(expected, Span.NEVER) <= refusal.returned()) continue;
            Map.Entry<Long, List<Span<Action>>> earlier = changes.floorEntry(refusal.returned());
            if (expected == null && earlier == null) {
                throw new Violation(name(refusal) + " was refused before anything was written", refusal);
            }
            Span<Action> writer = writers.get(expected);
            if (writer == null || writer.returned() >= refusal.invoked()) continue;
            if (earlier == null
                    || earlier.getValue().stream()
                            .allMatch(other -> other == writer || other.returned() < writer.invoked())) {
                throw new Violation(
                        name(refusal) + " was refused, but " + name(writer) + " had written the expected " + expected
                                + ", and no operation can have replaced it by then",
                        refusal,
                        writer);
            }
        }
    }

    private static List<Span<Action>> lastTwo(List<Span<Action>> last, Span<Action> span) {
        if (last.isEmpty()) return List.of(span);
        if (span.returned() > last.get(0).returned()) return List.of(span, last.get(0));
        return last.size() == 1 || span.returned() > last.get(1).returned() ? List.of(last.get(0), span) : last;
    }
}
