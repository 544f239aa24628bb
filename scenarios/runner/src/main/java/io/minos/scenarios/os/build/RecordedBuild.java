package io.minos.scenarios.os.build;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.SystemPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * What a run records of a build, in the form that docs/reference/history.md describes. A path is relative to the home
 * if the nodes reached the file from there.
 *
 * @param machine identifies the machine of the run; empty if it is not known
 * @param declaredSha256 the digest of the declared files alone, which the history's first line has
 * @param named the files that the store's description names
 * @param onPath the programs that the nodes found on the PATH
 * @param doubt why the files may not be the whole build, and what to declare; empty if they are
 */
record RecordedBuild(
        Path home,
        String machine,
        String declaredSha256,
        List<String> named,
        List<String> onPath,
        List<Entry> entries,
        String doubt) {
    /** How the nodes depend on a path. */
    enum Role {
        /** They have read or executed it. Only a change of such a file shows that a violation may have been fixed. */
        USED,
        /** They have looked for it or at it, or the store's description names it. */
        EXAMINED,
        LISTED,
        /** It belongs to the machine. */
        SYSTEM;

        private String field() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param state a {@link FileState}, or the description of a {@link DirectoryListing} */
    record Entry(Role role, String path, String state) {}

    ObjectNode toJson() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("home", home.toString())
                .put("machine", machine)
                .put(Provenance.DECLARED_SHA256, declaredSha256);
        named.forEach(json.putArray("named")::add);
        onPath.forEach(json.putArray("onPath")::add);
        for (Role role : Role.values()) {
            ArrayNode lines = json.putArray(role.field());
            entries.stream()
                    .filter(entry -> entry.role() == role)
                    .forEach(entry -> lines.add(entry.state() + " " + entry.path()));
        }
        return doubt.isEmpty() ? json : json.put(Provenance.DOUBT, doubt);
    }

    /** @throws IllegalArgumentException if the record is damaged */
    static RecordedBuild of(JsonNode json) {
        List<Entry> entries = new ArrayList<>();
        for (Role role : Role.values()) {
            for (String line : texts(json.path(role.field()))) {
                String[] parts = line.split(" ", 2);
                if (parts.length < 2) {
                    throw new IllegalArgumentException(line);
                }
                entries.add(new Entry(role, Path.of(parts[1]).toString(), parts[0]));
            }
        }
        List<String> named = texts(json.path("named"));
        addOlderFiles(json, entries, named);
        return new RecordedBuild(
                Path.of(json.path("home").asText()).toAbsolutePath(),
                json.path("machine").asText(),
                json.path(Provenance.DECLARED_SHA256).asText(),
                named,
                texts(json.path("onPath")),
                entries,
                json.path(Provenance.DOUBT).asText());
    }

    /** Minos 0.4.0 listed the files that the nodes ran, and guessed which directories they might read. */
    private static void addOlderFiles(JsonNode json, List<Entry> entries, List<String> named) {
        Path home = Path.of(json.path("home").asText());
        for (JsonNode file : json.path("files")) {
            Path path = Path.of(file.path("path").asText());
            if (!file.has("pattern")) {
                named.add(key(path, home));
                entries.add(new Entry(
                        Files.isDirectory(path) ? Role.EXAMINED : Role.USED,
                        key(path, home),
                        file.path("sha256").asText()));
            }
        }
        for (JsonNode directory : json.path("directories")) {
            directory.path("files").properties().stream()
                    .filter(file -> FileState.isDigest(file.getValue().asText()))
                    .forEach(file -> entries.add(new Entry(
                            Role.EXAMINED,
                            key(Path.of(directory.path("path").asText(), file.getKey()), home),
                            file.getValue().asText())));
        }
    }

    private static List<String> texts(JsonNode array) {
        List<String> texts = new ArrayList<>();
        array.forEach(text -> texts.add(text.asText()));
        return texts;
    }

    /** Returns how a record spells an absolute path. It keeps symbolic links, which may be pointed elsewhere. */
    static String key(Path path, Path home) {
        Path normal = path.normalize();
        Path plain = normal.equals(path) || MachineFiles.real(path).equals(MachineFiles.real(normal))
                ? normal
                : MachineFiles.real(path);
        for (Path above = plain.startsWith(home) ? plain : path; above != null; above = above.getParent()) {
            if (above.equals(home)
                    || (!plain.startsWith(home) && MachineFiles.real(above).equals(home))) {
                String relative = (plain.startsWith(above) ? above : home)
                        .relativize(plain)
                        .toString();
                return relative.isEmpty() ? "." : relative;
            }
        }
        return plain.toString();
    }

    /** Minos 0.4.0, which recorded no machine, left out each file that was named like an interpreter or a utility. */
    boolean wouldName(Path file) {
        return !machine.isEmpty() || !SystemPrograms.includes(String.valueOf(file.getFileName()));
    }

    /** Returns the digests of the files that the nodes have used. */
    Stream<String> usedDigests() {
        return entries.stream().filter(entry -> entry.role() == Role.USED).map(Entry::state);
    }
}
