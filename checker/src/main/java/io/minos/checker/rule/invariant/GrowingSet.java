package io.minos.checker.rule.invariant;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Datum;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.FinalReadSelection;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.Words;
import io.minos.checker.workload.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A set that only grows. An element is lost if it was known to be in the set, by its acknowledgement or by a read, when a final read began
 * that does not have it. Earlier reads may be stale, but have no element twice and none that nobody had asked to add by then.
 */
final class GrowingSet implements Promise {
    private static final long MILLI = 1_000_000;

    private record Read(Recorded operation, List<Datum> elements) {}

    private static final class Element {
        /** The first that may have added it. */
        private final Recorded add;
        /** The first to complete of its acknowledgement and the reads that have it. */
        private @Nullable Recorded knownBy;
        /** How many reads have it, from the last one back to the first that does not. */
        private int lastReads;

        private Element(Recorded add) {
            this.add = add;
        }

        private void shownBy(Recorded operation) {
            if (operation.ok() && (knownBy == null || operation.returned() < knownBy.returned())) knownBy = operation;
        }
    }

    private final Recording recording;
    private final boolean everyProcess;
    private final Map<Datum, Element> elements = new LinkedHashMap<>();
    /** The last that began comes first. */
    private final List<Read> reads = new ArrayList<>();

    /** @param everyProcess whether every process ends with a final read, as in Maelstrom */
    GrowingSet(Recording recording, boolean everyProcess) {
        this.recording = recording;
        this.everyProcess = everyProcess;
        reads.addAll(recording.each(this::told));
        Collections.reverse(reads);
    }

    private @Nullable Read told(Recorded operation) {
        if (operation.f().equals("read")) {
            return operation.ok() ? new Read(operation, operation.answered().itemsOrNone()) : null;
        }
        if (!operation.f().equals("broadcast")) Words.only(operation, "add");
        if (!operation.failed()) {
            elements.computeIfAbsent(operation.argument(), absent -> new Element(operation))
                    .shownBy(operation);
        }
        return null;
    }

    @Override
    public String judge(Ruling ruling) {
        for (int place = 0; place < reads.size(); place++) look(place, ruling);
        FinalReadSelection finals = FinalReadSelection.of(recording, everyProcess);
        finals.missing().forEach(ruling::doubt);
        Set<Datum> lost = new HashSet<>();
        for (Recorded read : finals.reads().isEmpty() ? lastInPlaceOfFinal() : finals.reads()) {
            findLost(read, lost, ruling);
        }
        findDisagreement(finals.reads(), ruling);
        long stable = elements.values().stream()
                .filter(element -> element.lastReads > 0)
                .count();
        ruling.proved();
        ruling.fact("elements", elements.size());
        ruling.fact("lost", (long) lost.size());
        if (stable > 0 && reads.get(0).operation().returnedNanos() > 0) delays(ruling);
        if (stable == 0 && !reads.isEmpty()) ruling.doubt("no read saw what was added");
        return Quantity.of(stable, "element") + ", none lost in "
                + Quantity.of(finals.reads().size(), "final read") + " of " + reads.size();
    }

    /** An indeterminate addition may have landed between two final reads, or may never reach the first node. */
    private static void findDisagreement(List<Recorded> finalReads, Ruling ruling) {
        Map<Set<Datum>, Long> firstReads = new LinkedHashMap<>();
        finalReads.forEach(
                read -> firstReads.putIfAbsent(new HashSet<>(read.answered().itemsOrNone()), read.index()));
        List<Long> differing = List.copyOf(firstReads.values());
        if (differing.size() > 1) {
            ruling.doubt("the final reads disagree: #" + differing.get(0) + " and #" + differing.get(1)
                    + " have different elements");
        }
    }

    /** Jepsen's set-full holds the last read against the store even if additions go on; it then proves no more than a loss. */
    private List<Recorded> lastInPlaceOfFinal() {
        boolean planned = everyProcess || recording.operations().stream().anyMatch(Recorded::finalPhase);
        return planned || reads.isEmpty() ? List.of() : List.of(reads.get(0).operation());
    }

    private void findLost(Recorded read, Set<Datum> lost, Ruling ruling) {
        Set<Datum> present = new HashSet<>(read.answered().itemsOrNone());
        String reader = read.node() != null
                ? "the final read of " + read.node()
                : everyProcess || read.finalPhase() ? "the final read of process " + read.process() : "the last read";
        elements.forEach((name, element) -> {
            Recorded knownBy = element.knownBy;
            if (knownBy == null || knownBy.returned() > read.invoked() || present.contains(name) || !lost.add(name)) {
                return;
            }
            String shown = knownBy == element.add ? "" : "#" + knownBy.index() + " saw it, ";
            ruling.anomaly(
                    "lost",
                    "#" + element.add.index() + " added " + name + ", " + shown + "and " + reader + ", #" + read.index()
                            + ", does not have it.",
                    name.toString(),
                    List.of(element.add.index(), knownBy.index(), read.index()),
                    List.of());
        });
    }

    /** From when an element was known to the begin of the last read that did not have it: how long somebody could miss it. */
    private void delays(Ruling ruling) {
        long[] millis = elements.values().stream()
                .filter(element -> element.lastReads > 0)
                .mapToLong(this::delayNanos)
                .map(nanos -> nanos / MILLI)
                .sorted()
                .toArray();
        ruling.fact("medianUntilInEveryReadMillis", millis[millis.length / 2]);
        ruling.fact("maxUntilInEveryReadMillis", millis[millis.length - 1]);
    }

    private long delayNanos(Element element) {
        if (element.lastReads == reads.size() || element.knownBy == null) return 0;
        return Math.max(0, reads.get(element.lastReads).operation().invokedNanos() - element.knownBy.returnedNanos());
    }

    private void look(int place, Ruling ruling) {
        Recorded read = reads.get(place).operation();
        Set<Datum> once = new HashSet<>();
        for (Datum name : reads.get(place).elements()) {
            Element element = elements.get(name);
            if (!once.add(name)) {
                ruling.anomaly(
                        "duplicate",
                        "#" + read.index() + " read " + name + " twice.",
                        name.toString(),
                        List.of(read.index()),
                        List.of());
            } else if (element == null) {
                ruling.anomaly(
                        "phantom",
                        "#" + read.index() + " read " + name + ", which no operation added.",
                        name.toString(),
                        List.of(read.index()),
                        List.of());
            } else if (element.add.invoked() > read.returned()) {
                ruling.anomaly(
                        "future-read",
                        "#" + read.index() + " read " + name + " before #" + element.add.index() + " asked to add it.",
                        name.toString(),
                        List.of(read.index(), element.add.index()),
                        List.of());
            } else {
                if (element.lastReads == place) element.lastReads++;
                element.shownBy(read);
            }
        }
    }
}
