package io.minos.scenarios.cli.results;

import io.minos.reports.runs.CandidatePattern;
import io.minos.scenarios.campaign.SuiteFile;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.gate.BuildAttribution.Given;
import io.minos.scenarios.launch.TargetBuilds;
import io.minos.scenarios.os.build.CandidateBuild;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.store.Stores;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The values of {@code --candidate}.
 *
 * @param builds those that are given by their files, which are hashed as they are now
 * @param names those that are given by a name or a digest
 */
record CandidateOption(List<Given> builds, List<CandidatePattern> names) {
    /** @param hasClassPath whether a name with dots may be the class of a store */
    static CandidateOption parse(List<String> texts, boolean hasClassPath) {
        List<Given> builds = new ArrayList<>();
        List<CandidatePattern> names = new ArrayList<>();
        for (String text : texts) {
            if ((text.contains(":") && StoreTarget.isKnown(text))
                    || (hasClassPath && text.contains(".") && !isYaml(text) && Stores.isTarget(text))) {
                builds.add(given(cluster(StoreTarget.parse(text), Map.of()), text));
            } else if (isYaml(text)) {
                clustersIn(Path.of(text))
                        .map(stated -> cluster(stated.target(), stated.flags()))
                        .distinct()
                        .forEach(cluster -> builds.add(given(cluster, text)));
            } else if (text.contains("/") && new File(text).exists()) {
                // A path has a slash, so that a file named etcd in the working directory is not taken for the store.
                requireReadable(CandidateBuild.ofFile(Path.of(text), List.of()), text);
                builds.add(new Given(runs -> CandidateBuild.ofFile(Path.of(text), runs), List.of()));
            } else {
                names.add(name(text));
            }
        }
        return new CandidateOption(builds, names);
    }

    private static boolean isYaml(String text) {
        return text.endsWith(".yaml") || text.endsWith(".yml");
    }

    /** Returns the settings that a target's file gives now; nothing if it is gone, or no longer describes a store. */
    static Optional<Map<String, String>> settingsOf(String target) {
        try {
            return Optional.of(
                    TargetBuilds.settings(Subcommand.ENVIRONMENT, cluster(StoreTarget.parse(target), Map.of())));
        } catch (ScenarioException unreadable) {
            return Optional.empty();
        }
    }

    /** Its number of nodes and the size of its disks do not matter to a build. */
    private static Scenario.Cluster cluster(StoreTarget target, Map<String, String> flags) {
        return new Scenario.Cluster(target, 1, flags, 1);
    }

    private static CandidatePattern name(String text) {
        try {
            return CandidatePattern.parse(text);
        } catch (IllegalArgumentException e) {
            throw new ScenarioException("--candidate must be a program's path, a scenario or suite file, a target, or a"
                    + " build such as 'etcd 3.6.17@205189dc' with at least 8 digits, not \"" + text + "\"");
        }
    }

    private static Stream<Scenario.Cluster> clustersIn(Path file) {
        return ScenarioFile.hasField(file, "scenarios")
                ? SuiteFile.read(file).runs().stream().map(run -> run.scenario().cluster())
                : Stream.of(ScenarioFile.read(file).cluster());
    }

    private static Given given(Scenario.Cluster cluster, String text) {
        if (!cluster.isMaelstrom() && !Stores.isTarget(cluster.target().toString())) {
            throw new ScenarioException("--candidate " + text + " names an existing cluster, whose files Minos cannot"
                    + " read; give its store and version, such as 'etcd 3.6.17@none'");
        }
        CandidateBuild build = TargetBuilds.of(Subcommand.ENVIRONMENT, cluster);
        requireReadable(build, text);
        return new Given(runs -> build, List.of(TargetBuilds.settings(Subcommand.ENVIRONMENT, cluster)));
    }

    private static void requireReadable(CandidateBuild build, String text) {
        build.unreadable().ifPresent(file -> {
            throw new ScenarioException("--candidate " + text + " cannot be read: its build has " + file
                    + ", which is missing or unreadable");
        });
    }
}
