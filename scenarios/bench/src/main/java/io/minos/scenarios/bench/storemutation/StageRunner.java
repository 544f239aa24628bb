package io.minos.scenarios.bench.storemutation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.nemesis.process.JavaCommand;
import io.minos.scenarios.bench.storemutation.TrialLedger.Fate;
import io.minos.scenarios.bench.storemutation.TrialLedger.Result;
import io.minos.scenarios.launch.console.ExitCodes;
import io.minos.scenarios.os.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/** Has a Minos judge builds of the plain store. */
final class StageRunner {
    private static final int DETAIL_CHARACTERS_MAX = 200;

    private final StoreBuilds builds;
    private final WarmMinos minos;
    private final Path runs;
    private final long seed;
    private final List<String> omitted = new ArrayList<>();

    StageRunner(StoreBuilds builds, WarmMinos minos, Path runs, long seed) {
        this.builds = builds;
        this.minos = minos;
        this.runs = runs;
        this.seed = seed;
    }

    /** Omits from all runs the features that this Minos refuses, and returns them. */
    List<String> omitRefused() throws IOException, InterruptedException {
        var whole = new StoreStage("plan", StoreStage.read("store.yaml"), List.of(), 0);
        Path file = Files.createDirectories(runs).resolve("plan.yaml");
        for (String feature : StoreStage.newerFeatures()) {
            write(
                    file,
                    StoreBuilds.ORIGINAL,
                    whole,
                    StoreStage.newerFeatures().stream()
                            .filter(other -> !other.equals(feature))
                            .toList());
            List<String> command = List.of("run", file.toString(), "--dry-run");
            OptionalInt code = minos.execute(runs.resolve("plan.log"), command, () -> false);
            if (code.equals(OptionalInt.of(ExitCodes.USAGE))) omitted.add(feature);
        }
        return List.copyOf(omitted);
    }

    /** The file to which the build with probes writes what a stage reaches. */
    Path coverage(StoreStage stage) {
        return runs.resolve(StoreBuilds.PROBED).resolve(stage.name()).resolve("coverage.txt");
    }

    Optional<String> startFailure(String build) throws IOException, InterruptedException {
        try (var cluster = new PlainCluster(
                builds.classPath(build), emptied(runs.resolve(build)).resolve("start"))) {
            return cluster.startFailure();
        }
    }

    /** Leaves the scenario and the console's text, and the run too unless it is VALID. */
    Result run(String build, StoreStage stage) throws IOException, InterruptedException {
        Path directory = emptied(runs.resolve(build).resolve(stage.name()));
        Path file = directory.resolve("scenario.yaml");
        Path console = directory.resolve("console.log");
        write(file, build, stage, omitted);
        List<String> command = new ArrayList<>(
                stage.sweepStates() == 0
                        ? List.of("run")
                        : List.of("sweep", "--states=" + stage.sweepStates(), "--time-limit=2m"));
        // Each stage has a seed of its own, and so other draws.
        long stageSeed = Math.floorMod(31 * seed + stage.name().hashCode(), 1_000_000_000);
        command.addAll(List.of(file.toString(), "--fail-fast", "--seed=" + stageSeed, "--out=" + directory + "/run"));
        // Minos would wait minutes for a crashed mutant to recover, so it is stopped, and judges the history so far.
        BooleanSupplier crashed = () -> !build.equals(StoreBuilds.ORIGINAL) && hasCrashed(directory.resolve("run"));
        OptionalInt code = minos.execute(console, command, crashed);
        if (code.isEmpty() && crashed.getAsBoolean()) {
            code = minos.execute(console, List.of("recheck", directory + "/run"), () -> false);
        }
        Fate fate = switch (code.orElse(-1)) {
            case 0 -> Fate.VALID;
            case 1 -> Fate.INVALID;
            case 2 -> Fate.UNKNOWN;
            default -> Fate.NO_VERDICT;
        };
        if (fate == Fate.VALID) {
            FileTrees.delete(directory.resolve("run"));
            return new Result(fate, "");
        }
        String said = Files.readAllLines(console).stream()
                .filter(line -> line.matches("(minos|" + fate + "): .*"))
                .map(line -> line.split(": ", 2)[1])
                .findFirst()
                .orElse("see " + console);
        return new Result(fate, stage.name() + ": " + said.replaceFirst("(.{" + DETAIL_CHARACTERS_MAX + "}).+", "$1…"));
    }

    private void write(Path file, String build, StoreStage stage, List<String> without) throws IOException {
        ObjectNode scenario = stage.without(without);
        scenario.putObject("parameters")
                .put("java", JavaCommand.PROGRAM)
                .put("classes", builds.classPath(build))
                .put("adapter", builds.adapter().toString())
                .put("coverage", coverage(stage).toString());
        StoreStage.YAML.writeValue(file.toFile(), scenario);
    }

    private static boolean hasCrashed(Path run) {
        return Stream.of("n1.log", "n2.log").anyMatch(log -> {
            try {
                return Files.readString(run.resolve("nodes").resolve(log), ISO_8859_1)
                        .contains("\n\tat ");
            } catch (IOException notStarted) {
                return false;
            }
        });
    }

    private static Path emptied(Path directory) throws IOException {
        FileTrees.delete(directory);
        return Files.createDirectories(directory);
    }
}
