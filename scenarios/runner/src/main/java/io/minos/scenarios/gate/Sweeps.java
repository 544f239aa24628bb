package io.minos.scenarios.gate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.BoundedJson;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import io.minos.reports.text.SweepTally;
import io.minos.scenarios.os.build.BuildObserver;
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
 * Reads the records of recovery sweeps. A sweep counts as one run, its recorded one. Only the record says how many
 * states it tried, whether it was finished, and whether all its violations are among the states that it kept.
 */
final class Sweeps {
    private static final String FILE = "sweep.json";
    private static final String RECORDING = "recording";
    private static final ObjectMapper JSON = new ObjectMapper(BoundedJson.factory());

    private final Map<Path, RecordedRun> given = new LinkedHashMap<>();
    private final List<RecordedRuns.Unusable> unusable = new ArrayList<>();

    private Sweeps() {}

    /** Returns the runs with what the records say, and with an unusable entry for each sweep that lacks a part. */
    static RecordedRuns addedTo(RecordedRuns runs, List<Path> directories) {
        var sweeps = new Sweeps();
        Map<Path, RecordedRun> given = sweeps.given;
        Stream.concat(runs.runs().stream(), runs.copied().stream())
                .forEach(run -> given.put(absolute(run.directory()), run));
        sweeps.unusable.addAll(runs.unusable());
        Stream.concat(
                        directories.stream()
                                .flatMap(directory -> RecordedRuns.directoriesIn(absolute(directory)).stream()
                                        .filter(below -> !given.containsKey(below))),
                        given.keySet().stream()
                                .filter(run -> run.endsWith(RECORDING))
                                .map(Path::getParent))
                .distinct()
                .filter(sweep -> Files.exists(sweep.resolve(FILE)))
                .toList()
                .forEach(sweep -> sweeps.read(sweep, runs));
        return new RecordedRuns(
                runs.runs().stream()
                        .map(run -> given.get(absolute(run.directory())))
                        .toList(),
                sweeps.unusable,
                runs.copies(),
                runs.copied());
    }

    /** Returns the run with the build's files as the end of its sweep knew them; as it is, if it has no sweep. */
    static RecordedRun withLaterBuild(RecordedRun run) {
        Path file = run.directory().resolve(BuildObserver.LATER_RECORD);
        if (!Files.exists(file)) {
            return run;
        }
        try {
            return GateEvidence.with(run, Provenance.BUILD, BoundedJson.read(JSON, file, Map.class));
        } catch (IOException | HarnessFailure e) {
            return GateEvidence.with(
                    run,
                    Provenance.BUILD,
                    Map.of(Provenance.DOUBT, file + " cannot be read. Restore it, or repeat the sweep."));
        }
    }

    /** A sweep that may hide a violation is not listed as a run, so no allowance for UNKNOWN runs covers it. */
    private void read(Path sweep, RecordedRuns runs) {
        RecordedRun recording = given.get(sweep.resolve(RECORDING));
        Provenance build = recording == null ? new Provenance(Map.of()) : new Provenance(recording);
        JsonNode result;
        try {
            result = BoundedJson.read(JSON, sweep.resolve(FILE), JsonNode.class);
        } catch (IOException | HarnessFailure e) {
            unusable.add(new RecordedRuns.Unusable(
                    sweep, sweep.resolve(FILE) + " cannot be read. Restore it, or repeat the sweep.", false, build));
            return;
        }
        if (result.path("verdict").asText().equals("invalid") && !hasViolations(sweep, result, given.keySet())) {
            unusable.add(new RecordedRuns.Unusable(
                    sweep,
                    "The sweep in " + sweep + " is INVALID, and a state "
                            + "with a violation is missing. Give the gate the sweep's whole directory.",
                    false,
                    build));
        }
        SweepTally tally = tally(result);
        Optional<String> doubt = doubt(result, tally);
        if (recording == null) {
            doubt.ifPresent(
                    why -> unusable.add(new RecordedRuns.Unusable(sweep, "It gave no verdict: " + why, true, build)));
            return;
        }
        // The recorded run that counts may be a copy of this one.
        for (RecordedRun same : runs.runs()) {
            if (same.identity().equals(recording.identity())) {
                Path place = absolute(same.directory());
                RecordedRun told = GateEvidence.with(given.get(place), SweepTally.FACT, tally);
                given.put(
                        place,
                        doubt.map(why -> GateEvidence.with(told, SweepTally.DOUBT, why))
                                .orElse(told));
            }
        }
    }

    private static SweepTally tally(JsonNode result) {
        SweepTally tally = SweepTally.NONE;
        for (JsonNode state : result.path("states")) {
            Verdict verdict = switch (state.path("verdict").asText()) {
                case "valid" -> Verdict.VALID;
                case "invalid" -> Verdict.INVALID;
                default -> Verdict.UNKNOWN;
            };
            tally = tally.plus(
                    SweepTally.of(verdict, state.path("fault").asText().startsWith("power cut")));
        }
        return tally;
    }

    /** Returns why a sweep is no pass even if its violations are waived. Its verdict INVALID hides its own doubts. */
    private static Optional<String> doubt(JsonNode result, SweepTally tally) {
        if (!result.path("finished").asBoolean()) {
            return Optional.of("the sweep was not finished");
        }
        return switch (result.path("verdict").asText()) {
            case "valid" -> Optional.empty();
            case "invalid" ->
                tally.undecided() == 0
                        ? Optional.empty()
                        : Optional.of("the sweep left " + Units.count(tally.undecided(), "crash state") + " undecided");
            default ->
                Optional.of("the sweep is UNKNOWN. " + result.path("reason").asText());
        };
    }

    private static boolean hasViolations(Path sweep, JsonNode result, Set<Path> given) {
        List<String> kept = new ArrayList<>();
        for (JsonNode state : result.path("states")) {
            if (state.path("verdict").asText().equals("invalid") && state.has("directory")) {
                kept.add(state.path("directory").asText());
            }
        }
        return !kept.isEmpty()
                && given.stream()
                        .map(run -> sweep.relativize(run).toString())
                        .toList()
                        .containsAll(kept);
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }
}
