package io.minos.checker.rule.durability;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A backup that is taken while clients write holds what a linearizable read showed just before. The nemesis records what
 * the cluster held and what a node holds that is restored from the backup; this check compares the two.
 */
public final class Backups implements Check {
    /** Evidence that a backup was restored and read. */
    public static final String RESTORED = "restored";
    /** The kind of anomaly. Histories without {@link F#BACKUP_CONTENTS} have each difference as such evidence. */
    public static final String DIFFERS = "backup-differs";

    private static final int DIFFERENCES_MAX = 10;
    /** Keeps an event within the limits of a history's line. */
    private static final int KEYS_PER_EVENT = 5000;

    private static final String MISSING = "missing";

    private record Backup(String fault, String node) {}

    /** @param count the number of keys in all events together */
    private record Side(long revision, long count, Map<String, String> keys) {}

    /**
     * Returns the values of the {@link F#BACKUP_CONTENTS} events for one side of a comparison.
     *
     * @param restored whether the keys are those of the restored node, and not of the node that was backed up
     */
    public static List<ObjectNode> contents(String node, boolean restored, long revision, Map<String, String> keys) {
        List<String> sorted = keys.keySet().stream().sorted().toList();
        List<ObjectNode> events = new ArrayList<>();
        for (int from = 0; from == 0 || from < sorted.size(); from += KEYS_PER_EVENT) {
            ObjectNode event = JsonNodeFactory.instance
                    .objectNode()
                    .put("node", node)
                    .put("restored", restored)
                    .put("revision", revision)
                    .put("count", sorted.size());
            ArrayNode pairs = event.putArray("keys");
            sorted.subList(from, Math.min(sorted.size(), from + KEYS_PER_EVENT))
                    .forEach(key -> pairs.addArray().add(key).add(keys.get(key)));
            events.add(event);
        }
        return events;
    }

    @Override
    public String name() {
        return "backup";
    }

    @Override
    public boolean concerns(History history) {
        return !evidence(history, EvidenceKind.BACKUP_RESTORED).isEmpty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(
                name(),
                "A node that is restored from a backup holds everything that was acknowledged before the backup began.",
                history);
        List<String> differences = new ArrayList<>(evidence(history, EvidenceKind.BACKUP_DIFFERS));
        Map<Backup, Side> copies = sides(history, true);
        sides(history, false).forEach((backup, original) -> {
            Side copy = copies.get(backup);
            if (copy == null
                    || copy.keys().size() != copy.count()
                    || original.keys().size() != original.count()) {
                ruling.doubt("the history has only a part of the backup of " + backup.node());
            } else {
                differences(original, copy)
                        .limit(DIFFERENCES_MAX)
                        .forEach(how -> differences.add("The backup of " + backup.node() + " " + how + "."));
            }
        });
        differences.forEach(summary -> ruling.anomaly(DIFFERS, summary, null, List.of(), List.of()));
        int restored = evidence(history, EvidenceKind.BACKUP_RESTORED).size();
        ruling.fact(RESTORED, restored);
        if (restored == 0) ruling.doubt("no backup was restored");
        return ruling.result(Quantity.of(restored, "backup") + " restored, with the keys that the cluster had");
    }

    private static Map<Backup, Side> sides(History history, boolean restored) {
        Map<Backup, Side> sides = new LinkedHashMap<>();
        for (Event note : history.notes(F.BACKUP_CONTENTS)) {
            JsonNode value = note.value();
            if (value == null || value.path("restored").asBoolean() != restored) continue;
            Side side = sides.computeIfAbsent(
                    new Backup(value.path("id").asText(), value.path("node").asText()),
                    absent -> new Side(
                            value.path("revision").asLong(), value.path("count").asLong(), new HashMap<>()));
            value.path("keys")
                    .forEach(pair ->
                            side.keys().put(pair.path(0).asText(), pair.path(1).asText()));
        }
        return sides;
    }

    private static Stream<String> differences(Side original, Side copy) {
        if (copy.revision() < original.revision()) {
            return Stream.of("ends at revision " + copy.revision() + ", and revision " + original.revision()
                    + " was read before it began");
        }
        return Stream.concat(original.keys().keySet().stream(), copy.keys().keySet().stream())
                .distinct()
                .sorted()
                .filter(key ->
                        !Objects.equals(original.keys().get(key), copy.keys().get(key)))
                .map(key -> "differs at revision " + original.revision() + ": " + key + " was "
                        + original.keys().getOrDefault(key, MISSING) + " and is "
                        + copy.keys().getOrDefault(key, MISSING));
    }

    private static List<String> evidence(History history, EvidenceKind wanted) {
        return EventIndex.of(history).faults().stream()
                .flatMap(fault -> fault.evidence(wanted).stream())
                .map(RecordedFault.Observation::detail)
                .toList();
    }
}
