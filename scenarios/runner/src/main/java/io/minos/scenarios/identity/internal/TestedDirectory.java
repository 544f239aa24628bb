package io.minos.scenarios.identity.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.scenarios.identity.internal.CandidateBuild.Match;
import io.minos.scenarios.identity.internal.ProgramDirectory.Entry;
import io.minos.scenarios.identity.internal.ProgramDirectory.Scope;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What a directory held when a run began.
 *
 * @param files the digests by relative path; {@value #WRITTEN} for a product of the run or of its job
 */
record TestedDirectory(ProgramDirectory directory, Map<String, String> files) {
    static final String WRITTEN = "written";
    /** Configuration in any other new directory is a product of the job. */
    private static final Pattern SETTINGS = Pattern.compile("(?i)\\.?(conf.*|cfg|etc|settings|.*\\.d)/");
    private static final Pattern TESTS = Pattern.compile("(?i)(.*[-_./])?(tests?|specs?|adapter)([-_./].*)?");

    /**
     * Returns how the present content differs. Only changed code makes another build. Any other difference may or may
     * not concern the store, so a violation must not be forgotten for it.
     *
     * @param place where the directory is now
     * @param isDeclared whether a declaration says which other files than code belong to the build
     */
    List<Match> differences(Path place, Map<String, Entry> now, boolean isDeclared) {
        List<Match> differences = new ArrayList<>();
        files.forEach((name, sha256) -> {
            Entry entry = now.get(name);
            if (sha256.equals(WRITTEN) || (entry != null && entry.sha256().equals(sha256))) {
                return;
            }
            String file = place.resolve(name).toString();
            if (entry == null && directory.scope() == Scope.PARENT) {
                return; // A checkout moves without its neighbours.
            } else if (entry == null) {
                differences.add(Match.unknown(file + " is gone. Restore it, or repeat the run."));
            } else if (entry.kind() == FileKind.CODE && directory.scope() != Scope.AROUND
                    && directory.scope() != Scope.PARENT && !TESTS.matcher(name).matches()) {
                differences.add(Match.other(file + " has changed since."));
            } else {
                differences.add(Match.unknown(file + " has changed since, and the nodes may read it. Repeat the run."));
            }
        });
        for (Map.Entry<String, Entry> entry : now.entrySet()) {
            if (!isDeclared && !files.containsKey(entry.getKey()) && mayBeLoaded(entry.getKey(), entry.getValue())) {
                differences.add(Match.unknown(place.resolve(entry.getKey()) + " is new, and the nodes may load it. "
                        + "Remove it, or repeat the run."));
            }
        }
        return differences;
    }

    /** Returns those of its own files that are at this place, however many others are there now. */
    Map<String, Entry> relisted(Path place) {
        Map<String, Entry> now = new TreeMap<>();
        for (String name : files.keySet()) {
            Path file = place.resolve(name);
            if (Files.isRegularFile(file)) {
                now.put(name, new Entry(FileKind.of(file), ProgramDirectory.sha256(file), List.of(file)));
            }
        }
        return now;
    }

    /** A new file matters if a program could prefer it to a tested one, or finds it by listing a directory. */
    private boolean mayBeLoaded(String name, Entry entry) {
        if (entry.kind() == FileKind.DATA || directory.scope() == Scope.PACKAGES
                || directory.scope() == Scope.PARENT) {
            return false;
        } else if (ProgramDirectory.isOutput(name)) {
            return FileKind.isScript(name) && hasSibling(name);
        } else if (name.matches(".*\\.(jar|class)")) {
            return hasSibling(name);
        } else if (entry.kind() == FileKind.CONFIGURATION) {
            String top = name.substring(0, name.indexOf('/') + 1);
            return top.isEmpty() || SETTINGS.matcher(top).matches()
                    || files.keySet().stream().anyMatch(other -> other.startsWith(top));
        }
        // A new executable without a suffix is a product, unless a command finds it, which the gate checks anyway.
        return name.contains("node_modules/")
                || (!entry.files().isEmpty() && BuildFile.nameOf(Path.of(name)).contains("."));
    }

    /** Returns whether a tested file has the same directory and suffix. */
    private boolean hasSibling(String name) {
        String parent = name.substring(0, name.lastIndexOf('/') + 1);
        String suffix = name.substring(name.lastIndexOf('.'));
        return files.keySet().stream().anyMatch(other -> other.startsWith(parent) && other.endsWith(suffix)
                && other.indexOf('/', parent.length()) < 0);
    }

    void writeTo(ObjectNode json) {
        json.put("path", directory.path().toString()).put("scope", directory.scope().name().toLowerCase(Locale.ROOT));
        ObjectNode listed = json.putObject("files");
        files.forEach(listed::put);
    }

    /** @throws IllegalArgumentException if it is damaged */
    static TestedDirectory of(JsonNode json) {
        Map<String, String> files = new TreeMap<>();
        json.path("files").properties().forEach(each -> files.put(each.getKey(), each.getValue().asText()));
        return new TestedDirectory(new ProgramDirectory(Path.of(json.path("path").asText()),
                Scope.valueOf(json.path("scope").asText().toUpperCase(Locale.ROOT))), files);
    }
}
