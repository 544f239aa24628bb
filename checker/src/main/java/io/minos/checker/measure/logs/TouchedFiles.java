package io.minos.checker.measure.logs;

import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.DroppedChange;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.RecordedFault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what faults did to the files of a node that has crashed. The files that its last words name come first.
 *
 * @param message the line that gives the reason of the crash
 * @param lines what the node logged around it
 */
record TouchedFiles(String node, String message, List<String> lines) {
    private static final int FILES_MAX = 5;
    private static final int QUOTATIONS_MAX = 2;
    private static final int STEM_LENGTH_MIN = 3;
    /** The greatest distance at which the fatal message itself names a file. */
    private static final int NAMED = 1;

    List<Clue> clues(List<RecordedFault> faults) {
        List<Clue> clues = new ArrayList<>();
        List<RecordedFault> cuts = faults.stream()
                .filter(one -> one.hadOn(node, FaultTrait.LOSES_UNSYNCED_DATA))
                .toList();
        List<DroppedChange> dropped = dropped(faults);
        // A real file system does not tell what it has dropped.
        if (dropped.stream().anyMatch(change -> change.kind() != DroppedChange.Kind.UNKNOWN)) {
            clues.add(clue((cuts.size() > 1 ? "The power cuts" : "The power cut")
                    + " dropped these unsynced changes on " + node + ": " + list(dropped) + "."));
        }
        List<String> quotations = faults.stream().flatMap(this::quotations).toList();
        quotations.stream()
                .skip(Math.max(0, quotations.size() - QUOTATIONS_MAX))
                .map(this::clue)
                .forEach(clues::add);
        return clues;
    }

    private List<DroppedChange> dropped(List<RecordedFault> faults) {
        return faults.stream()
                .flatMap(fault -> fault.droppedChanges().stream())
                .filter(change -> change.node().equals(node))
                .toList();
    }

    /** Returns the one file that lost data and fits the last words best, unless these name it already. */
    Optional<String> culprit(List<RecordedFault> faults) {
        // A file that is written under a temporary name counts under the name that it was to get.
        Map<String, String> renames = dropped(faults).stream()
                .filter(change -> change.kind() == DroppedChange.Kind.RENAME)
                .collect(Collectors.toMap(DroppedChange::path, DroppedChange::to, (earlier, later) -> later));
        Map.Entry<Integer, Set<String>> nearest = dropped(faults).stream()
                .collect(Collectors.groupingBy(
                        this::distance,
                        TreeMap::new,
                        Collectors.mapping(
                                change -> NodeLogs.withoutNumbers(
                                        renames.getOrDefault(change.pathAfterCrash(), change.pathAfterCrash())),
                                Collectors.toSet())))
                .firstEntry();
        return nearest == null
                        || nearest.getKey() <= NAMED
                        || nearest.getValue().size() > 1
                ? Optional.empty()
                : nearest.getValue().stream()
                        .filter(path -> !path.equals(DroppedChange.OTHER_FILES))
                        .findFirst();
    }

    private int distance(DroppedChange change) {
        return Math.min(distance(change.path()), distance(change.to()));
    }

    private Stream<String> quotations(RecordedFault fault) {
        return fault.evidence().stream()
                .filter(seen -> !seen.against() && !seen.malfunction())
                .filter(seen -> seen.facts().kind() == EvidenceKind.SYSTEM_CALL
                        ? seen.facts().node().equals(node)
                        : fault.has(FaultTrait.DAMAGES_FILES)
                                && seen.what().equals("files")
                                && seen.detail().startsWith(node + ":"))
                .limit(1)
                .map(seen -> "The fault " + fault.record().kind() + " did this: " + NodeLogs.shortened(seen.detail())
                        + (seen.detail().endsWith(".") ? "" : "."));
    }

    private Clue clue(String sentence) {
        return new Clue(Clue.Topic.FILES, node, sentence, List.of());
    }

    private String list(List<DroppedChange> dropped) {
        Map<String, List<DroppedChange>> byFile = dropped.stream()
                .filter(change -> change.kind() != DroppedChange.Kind.UNKNOWN)
                .sorted(Comparator.<DroppedChange>comparingInt(this::distance))
                .collect(Collectors.groupingBy(DroppedChange::pathAfterCrash, LinkedHashMap::new, Collectors.toList()));
        return byFile.entrySet().stream()
                        .limit(FILES_MAX)
                        .map(file -> (file.getKey().equals(DroppedChange.OTHER_FILES) ? "other files" : file.getKey())
                                + file.getValue().stream()
                                        .map(TouchedFiles::words)
                                        .collect(Collectors.joining(", ", " (", ")")))
                        .collect(Collectors.joining(", "))
                + (byFile.size() <= FILES_MAX ? "" : " and " + Quantity.of(byFile.size() - FILES_MAX, "more file"));
    }

    private static String words(DroppedChange change) {
        return switch (change.kind()) {
                    case WRITE -> Quantity.of(change.count(), "write") + " from byte " + change.firstByte();
                    case RENAME -> "its rename to " + change.to();
                    case RESIZE -> "its new size";
                    case ATTRIBUTE -> "its attributes";
                    default -> "its " + change.kind().text();
                }
                + change.formerPath();
    }

    /**
     * Returns how loosely the last words name a file. It is often written under a temporary name, and then renamed to
     * the one that they have.
     */
    private int distance(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        String lasting = name.replaceFirst("\\.[^.]*$", "");
        if (names(message, name)) return 0;
        if (names(message, lasting)) return NAMED;
        if (lines.stream().anyMatch(line -> names(line, name))) return 2;
        String words = message.toLowerCase(Locale.ROOT);
        return Pattern.compile("[^a-z]+")
                        .splitAsStream(path.toLowerCase(Locale.ROOT))
                        .anyMatch(stem -> stem.length() >= STEM_LENGTH_MIN && words.contains(stem))
                ? 3
                : 4;
    }

    private static boolean names(String line, String name) {
        return !name.isEmpty()
                && Pattern.compile("(?<![\\w-])" + Pattern.quote(name) + "(?![\\w-])")
                        .matcher(line)
                        .find();
    }
}
