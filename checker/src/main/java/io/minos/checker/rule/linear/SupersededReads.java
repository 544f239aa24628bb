package io.minos.checker.rule.linear;

import io.minos.checker.linear.Counterexample;
import io.minos.checker.linear.Finding;
import io.minos.checker.model.Footprint;
import io.minos.checker.model.Footprint.Fact;
import io.minos.checker.model.Model;
import io.minos.checker.model.Register;
import io.minos.checker.model.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Refutes a register without a search, however often its values repeat: an operation finds a value after another one
 * has left a different value, and no write of the first value can come between them. It takes O(n log n) steps.
 */
final class SupersededReads<A> {
    private final Model<?, A> model;
    /** By value and time: of the writes invoked by then, the one that returns last. */
    private final Map<Fact, TreeMap<Long, Span<A>>> writes = new HashMap<>();
    /** By time: of the operations that had returned, the last invoked, and the last that left another value. */
    private final TreeMap<Long, List<Span<A>>> settled = new TreeMap<>();

    private SupersededReads(Model<?, A> model) {
        this.model = model;
    }

    /** Returns the first such violation. Distinct values are left to the zones, which can also draw an order. */
    static <A> Optional<Counterexample<A>> refute(List<Span<A>> spans, Model<?, A> model) {
        if (!(model instanceof Register)) return Optional.empty();
        var index = new SupersededReads<>(model);
        spans.stream().sorted(Comparator.comparingLong(Span::invoked)).forEach(index::addWrite);
        boolean repeats = index.writes.values().stream().anyMatch(ofValue -> ofValue.size() > 1);
        for (Span<A> span : spans.stream()
                .filter(one -> !one.optional())
                .sorted(Comparator.comparingLong(Span::returned))
                .toList()) {
            for (Fact found : model.footprint(span.action()).observes()) {
                Optional<Counterexample<A>> violation = index.refute(span, found);
                if (violation.isPresent()) {
                    return violation.filter(small -> repeats || small.spans().size() == 1);
                }
                // The register may have had an initial value, as the search will suggest at once.
                if (found.value() != null && index.lastWrite(found, span) == null) return Optional.empty();
            }
            index.settle(span);
        }
        return Optional.empty();
    }

    private Optional<Counterexample<A>> refute(Span<A> reader, Fact found) {
        Map.Entry<Long, List<Span<A>>> before = settled.lowerEntry(reader.invoked());
        Span<A> other = before == null
                ? null
                : before.getValue().stream()
                        .filter(one -> !found.equals(left(one)))
                        .findFirst()
                        .orElse(null);
        Span<A> write = lastWrite(found, reader);
        if (other == null || (write != null && write.returned() >= other.invoked())) return Optional.empty();
        boolean unwritten = write == null && found.value() != null;
        String why = "#" + reader.id() + " found " + text(found) + ", but #" + other.id()
                + (model.footprint(other.action()).pure() ? " had read " : " had written ")
                + text(Objects.requireNonNull(left(other))) + " before it began, and "
                + (write == null
                        ? "nothing had written " + text(found)
                        : "the last write of " + text(found) + ", #" + write.id() + ", had completed before that");
        List<Span<A>> shown =
                unwritten ? List.of(reader) : write == null ? List.of(other, reader) : List.of(write, other, reader);
        return Optional.of(new Counterexample<>(
                shown,
                new Finding.NotLinearizable(
                        List.of(), List.of(), List.of(new Finding.Blocked(reader.id(), why)), settled.size()),
                true));
    }

    private @Nullable Span<A> lastWrite(Fact value, Span<A> reader) {
        var last = writes.containsKey(value) ? writes.get(value).floorEntry(reader.returned()) : null;
        return last == null ? null : last.getValue();
    }

    private void addWrite(Span<A> span) {
        for (Fact value : model.footprint(span.action()).produces()) {
            TreeMap<Long, Span<A>> known = writes.computeIfAbsent(value, absent -> new TreeMap<>());
            Span<A> last = known.isEmpty() ? span : known.lastEntry().getValue();
            known.put(span.invoked(), last.returned() > span.returned() ? last : span);
        }
    }

    private void settle(Span<A> span) {
        if (left(span) == null) return;
        List<Span<A>> latest = new ArrayList<>(
                settled.isEmpty() ? List.of() : settled.lastEntry().getValue());
        latest.add(span);
        latest.sort(Comparator.comparingLong(one -> -one.invoked()));
        Set<Fact> values = new HashSet<>();
        latest.removeIf(one -> !values.add(Objects.requireNonNull(left(one))) || values.size() > 2);
        settled.put(span.returned(), latest);
    }

    /** Returns the value after the operation; null after a refusal, which does not show it. */
    private @Nullable Fact left(Span<A> span) {
        Footprint footprint = model.footprint(span.action());
        List<Fact> values = footprint.pure() ? footprint.observes() : footprint.produces();
        return values.isEmpty() ? null : values.get(0);
    }

    private static String text(Fact fact) {
        return Objects.requireNonNullElse(fact.value(), "nil");
    }
}
