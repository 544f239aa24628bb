package io.minos.checker.history.index;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Changes of one kind to one file that a power cut has dropped.
 *
 * @param path relative to the node's data directory; {@link #OTHER_FILES} for those beyond the bound
 * @param to the new path of a rename; for a change to a file's content or attributes, the path that the file has after
 *     the crash, if that is another; otherwise empty
 * @param firstByte the lowest offset that a write has lost; otherwise 0
 */
public record DroppedChange(String node, Kind kind, String path, String to, long firstByte, long count) {
    /** So many entries of a node name their files. The older ones are only counted, by kind. */
    public static final int LISTED_MAX = 1_000;

    public static final String OTHER_FILES = "*";

    public enum Kind {
        CREATION,
        RENAME,
        REMOVAL,
        WRITE,
        RESIZE,
        ATTRIBUTE,
        /** A real file system has lost power, and does not tell what it has dropped. */
        UNKNOWN;

        public String text() {
            return name().toLowerCase(Locale.ROOT);
        }

        static Kind named(String text) {
            return Stream.of(values())
                    .filter(kind -> kind.text().equals(text))
                    .findFirst()
                    .orElse(UNKNOWN);
        }
    }

    /** Returns the entry for a node on a real file system. */
    public static DroppedChange unknown(String node) {
        return new DroppedChange(node, Kind.UNKNOWN, OTHER_FILES, "", 0, 1);
    }

    /** Returns the path under which the restarted node finds the file, or would have found it. */
    public String pathAfterCrash() {
        return kind == Kind.RENAME || to.isEmpty() ? path : to;
    }

    /** Returns the words that add the path at the time of the change, if the file has another one after the crash. */
    public String formerPath() {
        return pathAfterCrash().equals(path) ? "" : " under the name " + path;
    }

    /** Returns one entry for each kind and file, in the order of their first changes. */
    public static List<DroppedChange> summary(String node, List<DroppedChange> changes) {
        Map<List<Object>, DroppedChange> entries = new LinkedHashMap<>();
        for (DroppedChange one : changes) {
            boolean isListed = entries.size() < LISTED_MAX || entries.containsKey(List.of(one.kind, one.path, one.to));
            var entry = new DroppedChange(
                    node,
                    one.kind,
                    isListed ? one.path : OTHER_FILES,
                    isListed ? one.to : "",
                    one.firstByte,
                    one.count);
            entries.merge(
                    List.of(entry.kind, entry.path, entry.to),
                    entry,
                    (sum, next) -> new DroppedChange(
                            node,
                            sum.kind,
                            sum.path,
                            sum.to,
                            Math.min(sum.firstByte, next.firstByte),
                            sum.count + next.count));
        }
        return List.copyOf(entries.values());
    }

    void writeTo(ObjectNode entry) {
        entry.put("change", kind.text()).put("path", path).put("count", count);
        if (!to.isEmpty()) entry.put("to", to);
        if (kind == Kind.WRITE) entry.put("firstByte", firstByte);
    }

    static DroppedChange read(String node, JsonNode entry) {
        return new DroppedChange(
                node,
                Kind.named(entry.path("change").asText()),
                entry.path("path").asText(),
                entry.path("to").asText(),
                entry.path("firstByte").asLong(),
                entry.path("count").asLong(1));
    }
}
