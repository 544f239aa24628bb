package io.minos.checker.linear.direct;

import static io.minos.checker.linear.direct.Violation.before;
import static io.minos.checker.linear.direct.Violation.name;

import io.minos.checker.model.Span;
import io.minos.checker.model.VersionedRegister.Action;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides a versioned register whose values are each written once, and whose reads all have a version.
 *
 * <p>The versions give the order, and each takes effect as early as it can. A version that no response shows goes to an
 * indeterminate compare-and-set that fits there, or else to the indeterminate write that was invoked first. This choice
 * is the best one, unless indeterminate operations depend on each other or a refusal depends on them; if it fails then,
 * a search has to decide.
 */
final class VersionChain {
    private static final class Slot {
        private final List<Span<Action>> reads = new ArrayList<>(0);
        private @Nullable String value;
        private @Nullable Span<Action> shownBy;
        private @Nullable Span<Action> write;
        /** Of the operations that cannot follow this version's write, the one that was invoked last. */
        private @Nullable Span<Action> floor;
    }

    private final List<Slot> slots = new ArrayList<>(List.of(new Slot()));
    private final Map<String, Span<Action>> writes = new HashMap<>();
    /** The writes that have no version yet, by their values. */
    private final Map<String, Span<Action>> spare = new LinkedHashMap<>();
    /** The refused compare-and-sets, by the value that they expected. */
    private final Map<@Nullable String, List<Span<Action>>> refusals = new LinkedHashMap<>();

    private VersionChain() {}

    static Optional<List<Long>> of(List<Span<Action>> spans) throws Violation {
        VersionChain chain = new VersionChain();
        List<Span<Action>> sorted =
                spans.stream().sorted(Comparator.comparingLong(Span::invoked)).toList();
        if (!sorted.stream().allMatch(chain::accept)) return Optional.empty();
        for (Span<Action> span : sorted) chain.place(span);
        chain.findShownWrites();
        chain.schedule();
        if (!chain.fillGaps()) return Optional.empty();
        try {
            chain.schedule();
        } catch (Violation ofThisChoice) {
            return Optional.empty();
        }
        return Optional.of(chain.order());
    }

    private boolean accept(Span<Action> span) {
        Action action = span.action();
        if (span.optional() && version(action) != null) return false;
        if (action instanceof Action.Cas cas && Boolean.FALSE.equals(cas.succeeded())) {
            return span.optional()
                    || refusals.computeIfAbsent(cas.expect(), value -> new ArrayList<>())
                            .add(span);
        }
        if (action instanceof Action.Read read) return read.version() != null;
        if (version(action) == null) spare.put(value(action), span);
        return writes.put(value(action), span) == null;
    }

    private static @Nullable Long version(Action action) {
        if (action instanceof Action.Cas cas) return Boolean.FALSE.equals(cas.succeeded()) ? null : cas.version();
        return action instanceof Action.Write write ? write.version() : ((Action.Read) action).version();
    }

    private static String value(Action change) {
        return change instanceof Action.Write write ? write.value() : ((Action.Cas) change).value();
    }

    private void place(Span<Action> span) throws Violation {
        Long version = version(span.action());
        if (version == null) return;
        if (version > writes.size() || version < (span.action() instanceof Action.Read ? 0 : 1)) {
            throw new Violation(
                    name(span) + " has the version " + version + ", but the writes count from 1 to at most "
                            + writes.size(),
                    span);
        }
        while (slots.size() <= version) slots.add(new Slot());
        if (span.action() instanceof Action.Read read) {
            show(version.intValue(), read.seen(), span);
            slots.get(version.intValue()).reads.add(span);
        } else {
            assign(version.intValue(), span);
        }
    }

    private void assign(int version, Span<Action> write) throws Violation {
        show(version, value(write.action()), write);
        slots.get(version).write = write;
        spare.remove(value(write.action()));
        if (write.action() instanceof Action.Cas cas) show(version - 1, cas.expect(), write);
    }

    private void show(int version, @Nullable String value, Span<Action> span) throws Violation {
        Slot slot = slots.get(version);
        if ((version == 0 || slot.shownBy != null) && !Objects.equals(slot.value, value)) {
            throw new Violation(
                    claim(span, version, value) + ", but "
                            + (slot.shownBy == null ? "it is nil" : claim(slot.shownBy, version, slot.value)),
                    Stream.of(span, slot.shownBy).filter(Objects::nonNull).toList());
        }
        if (slot.shownBy == null) slot.shownBy = span;
        slot.value = value;
    }

    private static String claim(Span<Action> span, int version, @Nullable String value) {
        return name(span) + " shows that version " + version + " is " + Objects.toString(value, "nil");
    }

    /** It goes backward, because a compare-and-set that took effect shows the version before its own. */
    private void findShownWrites() throws Violation {
        for (int version = slots.size() - 1; version > 0; version--) {
            Slot slot = slots.get(version);
            if (slot.write != null || slot.shownBy == null) continue;
            Span<Action> write = writes.get(slot.value);
            if (!spare.containsKey(slot.value)) {
                throw new Violation(
                        claim(slot.shownBy, version, slot.value) + ", but "
                                + (write == null
                                        ? "no operation wrote that"
                                        : name(write) + " wrote that as another version"),
                        Stream.of(slot.shownBy, write).filter(Objects::nonNull).toList());
            }
            assign(version, write);
        }
    }

    /**
     * Finds each version's earliest time. A refusal that returned before the expected value was replaced must precede
     * that value. This delays the value's write, which may do the same to a refusal of the version before.
     */
    private void schedule() throws Violation {
        for (int version = 1; version < slots.size(); version++) {
            Slot previous = slots.get(version - 1);
            Slot slot = slots.get(version);
            slot.floor = latest(latest(slot.floor, previous.floor), slot.write);
            for (Span<Action> read : previous.reads) slot.floor = latest(slot.floor, read);
            if (delaysForRefusal(version - 1, slot.floor)) version = Math.max(0, version - 3);
        }
        int last = slots.size() - 1;
        if (delaysForRefusal(last, null)) schedule();
        for (int version = 0; version <= last; version++) {
            Slot slot = slots.get(version);
            if (slot.write != null) requireAfterFloor(slot.write, version);
            for (Span<Action> read : slot.reads) requireAfterFloor(read, version);
        }
    }

    /** @param replacedAfter the floor of the next version; null for the last version if it stays for good */
    private boolean delaysForRefusal(int version, @Nullable Span<Action> replacedAfter) throws Violation {
        Slot slot = slots.get(version);
        boolean isLast = version == slots.size() - 1;
        if (version > 0 && slot.shownBy == null || (isLast ? !spare.isEmpty() : replacedAfter == null)) return false;
        Span<Action> floor = slot.floor;
        for (Span<Action> refusal : refusals.getOrDefault(slot.value, List.of())) {
            if (replacedAfter != null && refusal.returned() >= replacedAfter.invoked()) continue;
            if (version == 0) {
                throw new Violation(
                        name(refusal) + " was refused before anything was written",
                        Stream.of(refusal, replacedAfter)
                                .filter(Objects::nonNull)
                                .toList());
            }
            slot.floor = latest(slot.floor, refusal);
        }
        return slot.floor != floor;
    }

    private static @Nullable Span<Action> latest(@Nullable Span<Action> one, @Nullable Span<Action> other) {
        return one == null || other != null && other.invoked() > one.invoked() ? other : one;
    }

    private void requireAfterFloor(Span<Action> span, int version) throws Violation {
        Span<Action> floor = slots.get(version).floor;
        if (floor == null || span.returned() >= floor.invoked()) return;
        String reason = " wrote a value that a response shows at that version or before";
        if (version(floor.action()) != null) reason = " has the version " + version(floor.action());
        if (floor.action() instanceof Action.Cas cas && Boolean.FALSE.equals(cas.succeeded())) {
            reason = " was refused, although the value that it expected was still there when it returned";
        }
        throw new Violation(
                before(span, floor) + ", but " + name(span) + " has the version " + version + " and " + name(floor)
                        + reason,
                floor,
                span);
    }

    private boolean fillGaps() throws Violation {
        Deque<Span<Action>> plain = new ArrayDeque<>();
        Map<@Nullable String, Span<Action>> conditional = new HashMap<>();
        for (Span<Action> span : spare.values()) {
            if (span.action() instanceof Action.Cas cas) conditional.putIfAbsent(cas.expect(), span);
            else plain.add(span);
        }
        boolean independent = conditional.keySet().stream().noneMatch(spare::containsKey);
        Deque<Span<Action>> deadlines = deadlines();
        for (int version = 1; version < slots.size(); version++) {
            Span<Action> deadline = deadlines.pop();
            if (slots.get(version).write != null) continue;
            Span<Action> write = conditional.get(slots.get(version - 1).value);
            if (write == null || write.invoked() > deadline.returned()) write = plain.poll();
            if (write == null || write.invoked() > deadline.returned()) {
                if (!independent) return false;
                throw new Violation(
                        name(deadline) + " has the version " + version + " or a later one, but no write is "
                                + "left that can have made the version " + version + " by then",
                        deadline);
            }
            assign(version, write);
        }
        // One more write may explain the refusals of the last value.
        Span<Action> last = conditional.get(slots.get(slots.size() - 1).value);
        if (last == null || latest(last, plain.peek()) == last && !plain.isEmpty()) last = plain.peek();
        if (last != null) {
            slots.add(new Slot());
            assign(slots.size() - 1, last);
        }
        spare.clear();
        return true;
    }

    /** Returns for each version from 1 on the first operation to return with that version or a later one. */
    private Deque<Span<Action>> deadlines() {
        Deque<Span<Action>> deadlines = new ArrayDeque<>();
        for (int version = slots.size() - 1; version > 0; version--) {
            Slot slot = slots.get(version);
            deadlines.push(Stream.concat(slot.reads.stream(), Stream.of(slot.write, deadlines.peek()))
                    .filter(Objects::nonNull)
                    .min(Comparator.comparingLong(Span::returned))
                    .orElseThrow());
        }
        return deadlines;
    }

    private List<Long> order() {
        LinearizationPoints points = new LinearizationPoints();
        Map<@Nullable String, Integer> versions = new HashMap<>();
        for (int version = 0; version < slots.size(); version++) {
            Slot slot = slots.get(version);
            versions.put(slot.value, version);
            if (slot.write != null) points.add(slot.write, time(version), 2L * version);
            for (Span<Action> read : slot.reads) {
                points.add(read, Math.max(time(version), read.invoked()), 2L * version + 1);
            }
        }
        refusals.forEach((expected, spans) -> spans.forEach(refusal -> {
            Integer version = versions.get(expected);
            boolean precedes = version == null || refusal.invoked() <= time(version);
            points.add(refusal, precedes ? refusal.invoked() : refusal.returned(), precedes ? -1 : Long.MAX_VALUE);
        }));
        return points.order();
    }

    private long time(int version) {
        Span<Action> floor = slots.get(version).floor;
        return floor == null ? Long.MIN_VALUE : floor.invoked();
    }
}
