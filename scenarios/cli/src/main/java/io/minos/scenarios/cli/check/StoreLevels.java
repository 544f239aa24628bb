package io.minos.scenarios.cli.check;

import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.cli.common.AttachOptions;
import io.minos.scenarios.cli.common.SetOption;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.launch.AttachedRun;
import io.minos.scenarios.launch.Destination;
import io.minos.scenarios.launch.PlannedRun;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.launch.RunSeries;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code levels} for a store, which it runs once at each value of the setting {@code isolation}. */
final class StoreLevels {
    private static final String SETTING = "isolation";
    private static final String SCENARIO = "isolation";

    @Option(
            names = "--target",
            paramLabel = "TARGET",
            description = "Start this store, such as postgres or mariadb, once for each of its isolation levels.")
    private @Nullable String target;

    @Option(names = "--nodes", paramLabel = "N", description = "With --target: number of nodes (default: 1).")
    private @Nullable Integer nodes;

    @Option(names = "--seed", paramLabel = "N", description = "Random seed of the runs (default: random).")
    private @Nullable Long seed;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "New or empty directory for the runs (default: runs/<time>-levels-<seed>).")
    private @Nullable Path out;

    @Mixin
    private SetOption set = new SetOption();

    @Mixin
    private AttachOptions attach = new AttachOptions();

    boolean namesStore() {
        return target != null || attach.endpoints().isPresent();
    }

    /**
     * Plans all runs before it starts the first.
     *
     * @param load the duration of each load; null for the scenario's
     * @param analysis returns the levels of a run's history
     */
    StoreLevelsText run(@Nullable String load, Function<Path, LevelsText> analysis, PrintWriter progress)
            throws IOException {
        long used = seed == null ? RunPlanner.freshSeed() : seed;
        Map<String, RunPlanner.Planned> plans = new LinkedHashMap<>();
        levels().forEach(level -> plans.put(level, planner(level, load).plan(SCENARIO, progress::println)));
        Path parent = RunSeries.directory("levels-" + used, out);
        Files.deleteIfExists(parent.resolve(Destination.LOG)); // Each run has its own log.
        List<StoreLevelsText.LevelRun> runs = new ArrayList<>();
        plans.forEach((level, planned) -> {
            progress.println("run " + (runs.size() + 1) + " of " + plans.size() + ": " + PlainText.line(level));
            progress.flush();
            Path directory = Destination.fresh(parent, level.replaceAll("[^\\w-]", "-"));
            PlannedRun run = planned.run(used);
            var silent = new PrintWriter(Writer.nullWriter());
            Judgement judgement = run instanceof AttachedRun attached
                    ? attached.perform(directory, silent, progress)
                    : run.perform(directory, silent);
            runs.add(new StoreLevelsText.LevelRun(level, directory, judgement, analysis.apply(directory)));
        });
        runs.sort(Comparator.comparing(StoreLevelsText.LevelRun::expected));
        return new StoreLevelsText(used, set.values(), runs);
    }

    /** Returns the setting's values from the last to the first, since a range begins with its strongest. */
    private List<String> levels() {
        RunPlanner planner = planner(RunOptions.NONE.setting(set.values()));
        planner.scenario(SCENARIO); // This refuses an unknown target and options that exclude each other.
        List<String> offered = planner.store().stream()
                .flatMap(store -> store.settingRanges().stream())
                .flatMap(range -> range.choices().stream())
                .map(flags -> flags.get(SETTING))
                .filter(Objects::nonNull)
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
        if (offered.isEmpty()) {
            throw new ScenarioException(Objects.requireNonNullElse(target, "this cluster") + " has no setting "
                    + SETTING + "; run the scenario " + SCENARIO + " on it, and give levels the run's directory");
        }
        Collections.reverse(offered);
        return set.values().containsKey(SETTING) ? List.of(set.values().get(SETTING)) : offered;
    }

    private RunPlanner planner(RunOptions options) {
        return new RunPlanner(
                Subcommand.ENVIRONMENT,
                options.with(RunOption.TARGET, target)
                        .with(RunOption.NODES, nodes == null && target != null ? Integer.valueOf(1) : nodes),
                attach);
    }

    private RunPlanner planner(String level, @Nullable String load) {
        Map<String, String> settings = new TreeMap<>(set.values());
        settings.put(SETTING, level);
        return planner(RunOptions.NONE
                .setting(settings)
                .with(RunOption.TIME_LIMIT, load)
                .with(RunOption.SEGMENT, load == null ? null : "none"));
    }
}
