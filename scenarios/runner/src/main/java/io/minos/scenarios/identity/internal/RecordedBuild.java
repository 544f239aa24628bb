package io.minos.scenarios.identity.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.reports.runs.Provenance;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a run records of a build, in the form that docs/reference/history.md describes.
 *
 * @param declaredSha256 the digest of the declared files alone, which the history's first line has
 * @param declaresProgram whether a declared file is more than a shell, an interpreter or configuration
 * @param files the digest of each file
 * @param directories those from which the nodes may have loaded any file
 * @param places by the name of each file that the commands name, its directory without symbolic links
 * @param unhashed the directories and generated programs that the commands name
 * @param doubt why the files may not be the whole build, and what to declare; empty if they are
 */
record RecordedBuild(Path home, String declaredSha256, boolean declaresProgram, boolean isVouchedFor,
        String commandSha256, Map<BuildFile, String> files, List<TestedDirectory> directories,
        Map<String, Path> places, Set<String> unhashed, String doubt) {
    static final String DIRECTORIES = "directories";
    static final String DECLARES_PROGRAM = "declaresProgram";

    /** Returns whether the commands named this directory, which is relative to the home, or the nodes ran it. */
    boolean hasDirectory(String name) {
        Path directory = BuildFile.real(home).resolve(name).normalize();
        return unhashed.contains(name) || files.keySet().stream().map(BuildFile::path)
                .anyMatch(path -> BuildFile.real(path).equals(directory));
    }

    ObjectNode toJson() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("home", home.toString())
                .put(Provenance.DECLARED_SHA256, declaredSha256).put(DECLARES_PROGRAM, declaresProgram)
                .put("vouchedFor", isVouchedFor).put("commandSha256", commandSha256);
        ArrayNode listed = json.putArray("files");
        files.forEach((file, sha256) -> {
            ObjectNode entry = listed.addObject().put("path", file.path().toString()).put("sha256", sha256);
            if (!file.pattern().isEmpty()) {
                entry.put("pattern", file.pattern());
            }
        });
        ArrayNode hashed = json.putArray(DIRECTORIES);
        directories.forEach(directory -> directory.writeTo(hashed.addObject()));
        ObjectNode named = json.putObject("places");
        places.forEach((name, directory) -> named.put(name, directory.toString()));
        unhashed.forEach(json.putArray("unhashed")::add);
        return doubt.isEmpty() ? json : json.put(Provenance.DOUBT, doubt);
    }

    /** @throws IllegalArgumentException if it has a text that is no path */
    static RecordedBuild of(JsonNode json) {
        Map<BuildFile, String> files = new LinkedHashMap<>();
        json.path("files").forEach(file -> files.put(
                new BuildFile(Path.of(file.path("path").asText()), file.path("pattern").asText()),
                file.path("sha256").asText()));
        Map<String, Path> places = new LinkedHashMap<>();
        json.path("places").properties().forEach(each -> places.put(each.getKey(), Path.of(each.getValue().asText())));
        // An older Minos took this jar for a part of the build.
        files.keySet().stream().filter(BuildFile::listsTestClassPath).map(BuildFile::name).forEach(places::remove);
        files.keySet().removeIf(BuildFile::listsTestClassPath);
        List<TestedDirectory> directories = new ArrayList<>();
        json.path(DIRECTORIES).forEach(directory -> directories.add(TestedDirectory.of(directory)));
        Set<String> unhashed = new LinkedHashSet<>();
        json.path("unhashed").forEach(name -> unhashed.add(name.asText()));
        return new RecordedBuild(Path.of(json.path("home").asText()).toAbsolutePath(),
                json.path(Provenance.DECLARED_SHA256).asText(), json.path(DECLARES_PROGRAM).asBoolean(),
                json.path("vouchedFor").asBoolean(), json.path("commandSha256").asText(), files, directories, places,
                unhashed, json.path(Provenance.DOUBT).asText());
    }
}
