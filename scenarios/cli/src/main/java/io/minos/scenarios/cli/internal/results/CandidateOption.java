package io.minos.scenarios.cli.internal.results;

import io.minos.reports.gate.CandidatePattern;
import io.minos.scenarios.cli.internal.Subcommand;
import io.minos.scenarios.identity.internal.CandidateBuild;
import io.minos.scenarios.launch.internal.TargetBuilds;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.internal.ConfiguredFile;
import io.minos.scenarios.store.Stores;
import io.minos.scenarios.suite.SuiteFile;
import io.minos.scenarios.suite.SuiteRun;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The values of {@code --candidate}.
 *
 * @param builds those that are given by their files, which are hashed as they are now
 * @param names those that are given by a name or a digest
 * @param targets the target of each build; an empty text if it is given by the path of its program
 */
record CandidateOption(List<CandidateBuild> builds, List<CandidatePattern> names, List<String> targets) {
    /** @param hasClassPath whether a name with dots may be the class of a store */
    static CandidateOption parse(List<String> texts, boolean hasClassPath) {
        List<CandidateBuild> builds = new ArrayList<>();
        List<CandidatePattern> names = new ArrayList<>();
        List<String> targets = new ArrayList<>();
        for (String text : texts) {
            List<String> named = targets(text, hasClassPath);
            List<CandidateBuild> given = named.stream().map(target ->
                    target.isEmpty() ? CandidateBuild.ofFile(Path.of(text)) : ofTarget(target, text)).toList();
            targets.addAll(named);
            given.stream().flatMap(build -> build.unreadable().stream()).findFirst().ifPresent(file -> {
                throw new ScenarioException("--candidate " + text + " cannot be read: its build has " + file
                        + ", which is missing or unreadable");
            });
            builds.addAll(given);
            if (given.isEmpty()) {
                names.add(name(text));
            }
        }
        return new CandidateOption(builds, names, targets);
    }

    private static List<String> targets(String text, boolean hasClassPath) {
        if (text.contains(":") && ScenarioFile.isTarget(text)) {
            return List.of(text);
        } else if (text.endsWith(".yaml") || text.endsWith(".yml")) {
            return targetsIn(text).distinct().toList();
        } else if (hasClassPath && text.contains(".") && Stores.isTarget(text)) {
            return List.of(text);
        }
        // A path has a slash, so that a file named etcd in the working directory is not taken for the store.
        return text.contains("/") && new File(text).exists() ? List.of("") : List.of();
    }

    private static CandidatePattern name(String text) {
        try {
            return CandidatePattern.parse(text);
        } catch (IllegalArgumentException e) {
            throw new ScenarioException("--candidate must be a program's path, a scenario or suite file, a target, or a"
                    + " build such as 'etcd 3.6.17@205189dc' with at least 8 digits, not \"" + text + "\"");
        }
    }

    private static Stream<String> targetsIn(String name) {
        Path file = Path.of(name);
        return ScenarioFile.hasField(file, "scenarios")
                ? SuiteFile.read(file).runs().stream().map(SuiteRun::target)
                : Stream.of(ScenarioFile.read(file).cluster().target());
    }

    private static CandidateBuild ofTarget(String target, String text) {
        if (target.startsWith(Scenario.Cluster.MAELSTROM)) {
            Scenario scenario =
                    ScenarioFile.readTarget(ConfiguredFile.ofTarget(target).orElseThrow(), ScenarioFile::scenario);
            return TargetBuilds.of(Subcommand.ENVIRONMENT, new Overrides(Optional.of(target), Optional.empty(),
                    Optional.empty(), Optional.empty(), Optional.empty()).apply(scenario).cluster());
        } else if (!Stores.isTarget(target)) {
            throw new ScenarioException("--candidate " + text + " names an existing cluster, whose files Minos cannot"
                    + " read; give its store and version, such as 'etcd 3.6.17@none'");
        }
        return CandidateBuild.of(Subcommand.ENVIRONMENT.program(target));
    }
}
