package io.minos.scenarios.bench.storemutation;

import io.minos.checker.history.HarnessFailure;
import io.minos.scenarios.bench.storemutation.TrialLedger.Fate;
import io.minos.scenarios.bench.storemutation.TrialLedger.Result;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Runs Minos on mutants of the plain store, or on the unchanged store as a control. */
public final class StoreMutationBench implements AutoCloseable {
    private final StoreBuilds builds;
    private final WarmMinos minos;
    private final StageRunner runner;
    private final TrialLedger ledger;
    private final long seed;
    private final Consumer<String> terminal;

    /**
     * @param checkout has the store and PIT
     * @param judge the checkout whose Minos is measured
     * @param out is empty, or has an earlier benchmark with the same judge and seed
     */
    public StoreMutationBench(Path checkout, Path judge, Path out, long seed, Consumer<String> terminal)
            throws IOException, InterruptedException {
        for (Path home : List.of(checkout, judge)) {
            if (!Files.isDirectory(home.resolve("scenarios/target/lib"))) {
                throw new ScenarioException(
                        "bench store-mutations needs a built checkout of Minos, and " + home + " is none");
            }
        }
        claim(out, "--minos " + judge + " --seed " + seed);
        builds = new StoreBuilds(checkout, out.resolve("classes"));
        minos = new WarmMinos(judge, out.resolve("minos"));
        runner = new StageRunner(builds, minos, out.resolve("runs"), seed);
        ledger = new TrialLedger(out.resolve("results.tsv"));
        this.seed = seed;
        this.terminal = terminal;
        if (!judge.equals(checkout)) {
            runner.omitRefused().forEach(feature -> terminal.accept("That Minos runs without " + feature + "."));
        }
    }

    private static void claim(Path out, String options) throws IOException {
        Path file = out.resolve("options.txt");
        String[] content = out.toFile().list();
        if (out.toString().contains(":")) {
            throw new ScenarioException("Java cannot load classes from " + out + ": choose an --out without a colon");
        } else if (!Files.exists(out) || (content != null && content.length == 0)) {
            Files.createDirectories(out);
            Files.writeString(file, options);
        } else if (!Files.exists(file)) {
            throw new ScenarioException(out + " is not an empty directory: choose another --out");
        } else if (!Files.readString(file).equals(options)) {
            throw new ScenarioException(out + " has results of " + Files.readString(file) + ": choose another --out");
        }
    }

    public void list() {
        builds.shuffled(seed).forEach(mutant -> terminal.accept(mutant.describe()));
    }

    /** Tries the named mutants anew, or else those of the sample that have no result yet. */
    public void mutate(List<String> names, int sample) throws IOException, InterruptedException {
        List<StoreMutant> all = builds.shuffled(seed);
        List<StoreMutant> chosen =
                (names.isEmpty() ? all.stream().limit(sample) : names.stream().map(builds::named)).toList();
        Map<StoreStage, Set<String>> coverage = coverage();
        for (StoreMutant mutant : chosen) {
            if (!names.isEmpty() || ledger.get(mutant.name()).isEmpty()) note(mutant.name(), trial(mutant, coverage));
        }
        terminal.accept("");
        for (StoreMutant mutant : chosen) {
            ledger.get(mutant.name())
                    .map(Result::fate)
                    .filter(fate -> fate != Fate.INVALID && fate != Fate.DOES_NOT_START)
                    .ifPresent(fate -> terminal.accept(fate + " " + mutant.describe()));
        }
        terminal.accept(chosen.size() + " of " + all.size() + " mutants: "
                + ledger.tally(chosen.stream().map(StoreMutant::name).toList()) + ".");
    }

    /** Returns what the unchanged store reaches in each stage. It must pass, or an INVALID would say nothing. */
    private Map<StoreStage, Set<String>> coverage() throws IOException, InterruptedException {
        Map<StoreStage, Set<String>> coverage = new LinkedHashMap<>();
        for (StoreStage stage : StoreStage.forMutants()) {
            String name = "coverage of " + stage.name();
            if (!hasPassed(name)) note(name, runner.run(StoreBuilds.PROBED, stage));
            if (!hasPassed(name)) {
                throw new HarnessFailure("the unchanged store did not pass: see "
                        + runner.coverage(stage).getParent());
            }
            coverage.put(stage, Set.copyOf(Files.readAllLines(runner.coverage(stage))));
        }
        return coverage;
    }

    /** Returns the stages in which a mutant can differ from the original. */
    static List<StoreStage> stages(StoreMutant mutant, Map<StoreStage, Set<String>> coverage) {
        if (coverage.values().stream().noneMatch(reached -> reached.contains(mutant.trigger()))) return List.of();
        List<StoreStage> reaching = coverage.keySet().stream()
                .filter(stage -> coverage.get(stage).contains(mutant.place()))
                .toList();
        List<StoreStage> fitting =
                reaching.stream().filter(stage -> stage.tries(mutant)).toList();
        return fitting.isEmpty() ? reaching : fitting;
    }

    private Result trial(StoreMutant mutant, Map<StoreStage, Set<String>> coverage)
            throws IOException, InterruptedException {
        List<StoreStage> stages = stages(mutant, coverage);
        if (stages.isEmpty()) return new Result(Fate.UNREACHED, "");
        Optional<String> failure = runner.startFailure(mutant.name());
        if (failure.isPresent()) return new Result(Fate.DOES_NOT_START, failure.get());
        Result worst = new Result(Fate.VALID, "");
        for (StoreStage stage : stages) {
            Result result = runner.run(mutant.name(), stage);
            if (result.fate() == Fate.INVALID || result.fate() == Fate.NO_VERDICT) return result;
            if (worst.fate() == Fate.VALID) worst = result;
        }
        return worst;
    }

    /** Makes the named runs of the control anew, or else all that have no result. Returns whether all are VALID. */
    public boolean control(List<String> names, boolean alone) throws IOException, InterruptedException {
        Map<String, StoreStage> stages = new LinkedHashMap<>();
        StoreStage.forControl(alone).forEach(stage -> stages.put(stage.name(), stage));
        for (String name : names) {
            if (stages.containsKey(name)) continue;
            throw new ScenarioException("the control has no run \"" + name + "\": name one such as sweep or "
                    + stages.keySet().iterator().next());
        }
        List<String> chosen = names.isEmpty() ? List.copyOf(stages.keySet()) : names;
        for (String name : chosen) {
            if (names.isEmpty() && ledger.get(name).isPresent()) {
                show(name);
            } else {
                note(name, runner.run(StoreBuilds.ORIGINAL, stages.get(name)));
            }
        }
        if (names.isEmpty()) StoreStage.inapplicable().forEach(fault -> terminal.accept("skipped         " + fault));
        terminal.accept("Runs of the unchanged store: " + ledger.tally(chosen) + ".");
        return chosen.stream().allMatch(this::hasPassed);
    }

    private boolean hasPassed(String name) {
        return ledger.get(name).filter(result -> result.fate() == Fate.VALID).isPresent();
    }

    private void note(String name, Result result) throws IOException, InterruptedException {
        // Ctrl-C ends the other JVMs too. This one must have time to end before it takes that for a result.
        if (result.fate() != Fate.UNREACHED && result.fate() != Fate.VALID) Thread.sleep(100);
        ledger.put(name, result);
        show(name);
    }

    private void show(String name) {
        Result result = ledger.get(name).orElseThrow();
        terminal.accept(String.format(Locale.ROOT, "%-15s %-30s %s", result.fate(), name, result.detail())
                .strip());
    }

    @Override
    public void close() {
        minos.close();
    }
}
