package io.minos.scenarios.campaign;

import io.minos.format.Mapping;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.SeedRange;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.shrink.RepeatRate;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads suites, as strictly as scenarios are read. */
public final class SuiteFile {
    /** @param overrides one for each target and each combination of values */
    private record Content(
            List<String> sources,
            List<RunOptions> overrides,
            SeedRange seeds,
            boolean avoidKnownBugs,
            List<Path> regressions,
            int retries) {
        List<String> targets() {
            return overrides.stream()
                    .flatMap(each -> each.target().stream())
                    .distinct()
                    .toList();
        }
    }

    private SuiteFile() {}

    /** @throws ScenarioException one line, if it is no suite, or one of its scenarios cannot be run */
    public static Suite read(Path file) {
        return read(file, Map.of());
    }

    /** @param set values for parameters and settings, which replace those of the suite */
    public static Suite read(Path file, Map<String, String> set) {
        Content content = ScenarioFile.read(
                file.toString(), ScenarioFile.text(file), SuiteKeys.SECTION.map(suite -> content(suite, set)));
        List<List<Scenario>> scenarios = content.sources.stream()
                .map(source -> content.overrides.stream()
                        .map(changed -> Catalogue.find(source, changed))
                        .map(scenario -> content.avoidKnownBugs ? scenario.avoidingKnownBugs(true) : scenario)
                        .toList())
                .toList();
        List<Regression> regressions = content.regressions.stream()
                .flatMap(regression -> Regression.read(regression, content.targets()).stream())
                .toList();
        long count =
                (content.seeds.last() - content.seeds.first() + 1) * content.sources.size() * content.overrides.size()
                        + regressions.stream().mapToLong(Regression::repeat).sum();
        if (count > Suite.RUNS_MAX) {
            throw new ScenarioException(file + " has more than " + Suite.RUNS_MAX + " runs with its regressions");
        }
        List<SuiteRun> runs = new ArrayList<>();
        for (long seed = content.seeds.first(); seed <= content.seeds.last(); seed++) {
            for (int i = 0; i < scenarios.size(); i++) {
                for (int j = 0; j < content.overrides.size(); j++) {
                    Scenario scenario = scenarios.get(i).get(j);
                    runs.add(new SuiteRun(
                            name(runs.size() + 1, count, scenario, seed),
                            content.sources.get(i),
                            scenario,
                            seed,
                            content.overrides.get(j).set(),
                            content.retries));
                }
            }
        }
        Map<String, RepeatRate> rates = new HashMap<>();
        for (Regression regression : regressions) {
            regression.rate().ifPresent(rate -> rates.put(regression.scenario().name(), rate));
            long seed = regression.scenario().seed().orElse(content.seeds.first());
            for (int i = 0; i < regression.repeat(); i++) {
                runs.add(new SuiteRun(
                        name(runs.size() + 1, count, regression.scenario(), seed),
                        regression.source(),
                        regression.scenario(),
                        seed,
                        Map.of(),
                        content.retries));
            }
        }
        return new Suite(file.getFileName().toString().replaceFirst("\\.ya?ml$", ""), runs, rates);
    }

    /** Names stand in the order of the suite: the place has as many digits as the last one. */
    private static String name(int place, long count, Scenario scenario, long seed) {
        String padded = String.format(Locale.ROOT, "%0" + Long.toString(count).length() + "d", place);
        String store = scenario.cluster().target().kind().replaceAll("[^A-Za-z0-9-]", "-");
        return String.join("-", padded, scenario.name(), store, Long.toString(seed));
    }

    private static Content content(Mapping suite, Map<String, String> set) {
        List<String> sources = suite.get(SuiteKeys.SCENARIOS);
        List<Optional<String>> targets =
                suite.get(SuiteKeys.TARGETS).stream().map(Optional::of).toList();
        List<RunOptions> overrides = (targets.isEmpty() ? Stream.of(Optional.<String>empty()) : targets.stream())
                .map(target -> RunOptions.NONE
                        .with(RunOption.TARGET, target)
                        .with(RunOption.TIME_LIMIT, suite.find(SuiteKeys.DURATION))
                        .with(RunOption.RATE, suite.find(SuiteKeys.RATE)))
                .flatMap(each -> combinations(suite, set).stream().map(each::setting))
                .toList();
        SeedRange seeds = suite.get(SuiteKeys.SEEDS);
        if (seeds.exceeds(Suite.RUNS_MAX / (sources.size() * overrides.size()))) {
            throw suite.wrong(SuiteKeys.SEEDS, "make more than " + Suite.RUNS_MAX + " runs");
        }
        return new Content(
                sources,
                overrides,
                seeds,
                suite.get(SuiteKeys.AVOID_KNOWN_BUGS),
                suite.get(SuiteKeys.REGRESSIONS),
                suite.get(SuiteKeys.RETRIES));
    }

    /** Returns every combination of the values under {@code set}. */
    private static List<Map<String, String>> combinations(Mapping suite, Map<String, String> given) {
        List<Map<String, String>> all = List.of(given);
        for (Map.Entry<String, List<String>> values : suite.get(SuiteKeys.SET).entrySet()) {
            String name = values.getKey();
            if (given.containsKey(name)) continue;
            if ((long) all.size() * values.getValue().size() > Suite.RUNS_MAX) {
                throw suite.at(SuiteKeys.SET).entry(name).wrong("must make at most " + Suite.RUNS_MAX + " runs");
            }
            all = all.stream()
                    .flatMap(others -> values.getValue().stream().map(value -> {
                        Map<String, String> combination = new TreeMap<>(others);
                        combination.put(name, value);
                        return combination;
                    }))
                    .toList();
        }
        return all;
    }
}
