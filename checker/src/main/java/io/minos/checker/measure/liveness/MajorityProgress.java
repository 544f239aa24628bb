package io.minos.checker.measure.liveness;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Judges the periods in which only a majority of the nodes was healed. */
final class MajorityProgress {

    private static final AnomalyKind STUCK_MAJORITY = new AnomalyKind(
            "stuck-majority",
            "No progress",
            "a connected majority does not serve",
            "Any majority of the nodes serves without the others.");
    private static final Set<String> ENDS =
            Set.of(F.FAULT_INJECT, F.FAULT_HEAL, F.FAULT_HEALED, F.PHASE, LivenessNotes.MAJORITY);

    private MajorityProgress() {}

    /** Returns what the reason of a VALID adds about these periods. */
    static String check(History history, Ruling ruling) {
        Set<String> outcomes = new LinkedHashSet<>();
        for (Event note : history.notes(LivenessNotes.MAJORITY)) {
            JsonNode value = LivenessNotes.value(note);
            outcomes.add(
                    value.has("skipped")
                            ? "; no bare majority was tried, since "
                                    + value.path("skipped").asText()
                            : judge(history, note, LivenessNotes.texts(value.path("nodes")), ruling));
        }
        return String.join("", outcomes);
    }

    /** Returns whether a bare majority with this node in it has acknowledged a write since that time. */
    static boolean neededForWrite(History history, String node, long sinceNanos) {
        int bare = EventIndex.of(history).header().nodes().size() / 2 + 1;
        for (Event note : history.notes(LivenessNotes.MAJORITY)) {
            List<String> nodes = LivenessNotes.texts(LivenessNotes.value(note).path("nodes"));
            long end = endIndex(history, note);
            if (note.timeNanos() >= sinceNanos
                    && nodes.size() == bare
                    && nodes.contains(node)
                    && history.operations().stream()
                            .anyMatch(one -> one.index() > note.index() && one.completed() < end && one.didChange())) {
                return true;
            }
        }
        return false;
    }

    /** The load's overtime may begin at any moment of a storm's calm, and changes nothing for the nodes. */
    private static long endIndex(History history, Event note) {
        return history.notes().stream()
                .filter(later -> later.index() > note.index() && ENDS.contains(later.f()))
                .filter(later -> !(later.f().equals(F.PHASE)
                        && LivenessNotes.value(later).path("name").asText().equals("overtime")))
                .mapToLong(Event::index)
                .findFirst()
                .orElse(Long.MAX_VALUE);
    }

    private static String judge(History history, Event note, List<String> nodes, Ruling ruling) {
        long end = endIndex(history, note);
        String names = String.join(", ", nodes);
        // Without that node they are no majority, and the check of the logs judges its exit.
        if (EventIndex.of(history).exits().stream()
                .anyMatch(exit -> exit.isUnexpected()
                        && nodes.contains(exit.node())
                        && exit.index() > note.index()
                        && exit.index() < end)) {
            return "; the majority " + names + " was not judged, since one of its nodes exited";
        }
        List<Operation> probes = history.operations().stream()
                .filter(one -> one.index() > note.index() && one.index() < end && RecoveryCheck.needsQuorum(one))
                .toList();
        for (String node : nodes) {
            for (boolean reads : List.of(false, true)) {
                List<Operation> own = probes.stream()
                        .filter(one -> node.equals(one.node()) && one.action().readOnly() == reads)
                        .toList();
                if (own.isEmpty() || own.stream().anyMatch(Operation::ok)) continue;
                Operation last = own.get(own.size() - 1);
                Duration length =
                        Duration.ofNanos(last.invokedNanos() - own.get(0).invokedNanos());
                String what = node + (reads ? " answered no read" : " accepted no write") + " for " + length.toSeconds()
                        + " s, although " + names + " were healed and are a majority";
                if (length.compareTo(RecoveryCheck.bound(history)) < 0) {
                    ruling.suspect(what + ", which is too short to call it permanent");
                    continue;
                }
                Anomaly found = new Anomaly(
                                STUCK_MAJORITY,
                                what + " (last error: " + last.errorInWords() + ").",
                                null,
                                List.of(own.get(0).index(), last.index()),
                                List.of(own.get(0).describe() + ".", last.describe() + "."))
                        .at(List.of(node));
                Starvation.of(history, own.getFirst().invokedNanos(), last.invokedNanos())
                        .report(found, ruling);
                return "";
            }
        }
        if (probes.isEmpty()) ruling.doubt("no request was sent to the majority " + names);
        return "; " + names + " served without the others";
    }
}
