package io.minos.scenarios.policy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.BoundedJson;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads the records of recovery sweeps. The recorded run and the kept states of a sweep count as runs, but only the
 * record says whether the sweep was finished, and whether all its violations are among those runs.
 */
final class Sweeps {
    private static final String FILE = "sweep.json";
    private static final String RECORDING = "recording";
    private static final int DEPTH_MAX = 8;
    private static final ObjectMapper JSON = new ObjectMapper(BoundedJson.factory());

    private Sweeps() {}

    /** Returns the runs with an unusable entry for each sweep that must not pass on its runs alone. */
    static RecordedRuns addedTo(RecordedRuns runs, List<Path> directories) {
        Map<Path, RecordedRun> given = new LinkedHashMap<>();
        Stream.concat(runs.runs().stream(), runs.copied().stream())
                .forEach(run -> given.put(absolute(run.directory()), run));
        List<RecordedRuns.Unusable> unusable = new ArrayList<>(runs.unusable());
        Stream.concat(directories.stream().flatMap(directory -> below(absolute(directory), DEPTH_MAX, given)),
                        given.keySet().stream().filter(run -> run.endsWith(RECORDING)).map(Path::getParent))
                .distinct().filter(sweep -> Files.exists(sweep.resolve(FILE)))
                .forEach(sweep -> objection(sweep, given).ifPresent(unusable::add));
        return new RecordedRuns(runs.runs(), unusable, runs.copies(), runs.copied());
    }

    private static Stream<Path> below(Path directory, int depth, Map<Path, RecordedRun> runs) {
        File[] entries = depth == 0 || runs.containsKey(directory) ? null
                : directory.toFile().listFiles(File::isDirectory);
        return Stream.concat(Stream.of(directory), Stream.ofNullable(entries).flatMap(Stream::of).sorted()
                .flatMap(entry -> below(entry.toPath(), depth - 1, runs)));
    }

    /** A sweep that may hide a violation is not listed as a run, so no allowance for UNKNOWN runs covers it. */
    private static Optional<RecordedRuns.Unusable> objection(Path sweep, Map<Path, RecordedRun> given) {
        Provenance build = Optional.ofNullable(given.get(sweep.resolve(RECORDING))).map(Provenance::new)
                .orElseGet(() -> new Provenance(Map.of()));
        JsonNode result;
        try {
            result = BoundedJson.read(JSON, sweep.resolve(FILE), JsonNode.class);
        } catch (IOException | HarnessFailure e) {
            return Optional.of(new RecordedRuns.Unusable(sweep,
                    sweep.resolve(FILE) + " cannot be read. Restore it, or repeat the sweep.", false, build));
        }
        String verdict = result.path("verdict").asText();
        if (verdict.equals("invalid") && !hasViolations(sweep, result, given.keySet())) {
            return Optional.of(new RecordedRuns.Unusable(sweep, "The sweep in " + sweep + " is INVALID, and a state "
                    + "with a violation is missing. Give the gate the sweep's whole directory.", false, build));
        } else if (!result.path("finished").asBoolean()) {
            return Optional.of(new RecordedRuns.Unusable(sweep, "The sweep was not finished.", true, build));
        }
        return List.of("valid", "invalid").contains(verdict) ? Optional.empty() : Optional.of(new RecordedRuns.Unusable(
                sweep, "The sweep is UNKNOWN. " + result.path("reason").asText(), true, build));
    }

    private static boolean hasViolations(Path sweep, JsonNode result, Set<Path> given) {
        List<String> kept = new ArrayList<>();
        for (JsonNode state : result.path("states")) {
            if (state.path("verdict").asText().equals("invalid") && state.has("directory")) {
                kept.add(state.path("directory").asText());
            }
        }
        return !kept.isEmpty()
                && given.stream().map(run -> sweep.relativize(run).toString()).toList().containsAll(kept);
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
