package io.minos.scenarios.scenario;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import io.minos.scenarios.scenario.section.StoreAge;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * What makes two scenarios the same: their files say the same, apart from name, description, seed, target and hosts.
 * Options that change a run's length, rate or clients, or that add nodes or an upgrade, leave it the same scenario.
 * Options that take something away do not, and neither do other values for parameters and settings.
 */
public final class ScenarioContent {
    private ScenarioContent() {}

    /**
     * Returns a canonical text, whose SHA-256 identifies the scenario. Policies pin that digest, so the text of an
     * unchanged file must not change.
     *
     * @param written as its file has it
     * @param performed after the options of the command line, and without the faults that the cluster cannot have
     */
    public static String of(Scenario written, Scenario performed) {
        Scenario.Cluster cluster = written.cluster();
        int nodes = Math.min(cluster.nodes(), performed.cluster().nodes());
        // Only a Maelstrom program can do without workloads, or have very many nodes and clients.
        String query = performed
                .cluster()
                .target()
                .client()
                .file()
                .map(ConfiguredFile::query)
                .orElse("");
        StoreTarget target = cluster.isMaelstrom()
                ? new StoreTarget.Maelstrom(query)
                : new StoreTarget.Installed("any" + query, Optional.empty());
        Map<String, String> flags = new TreeMap<>(cluster.flags());
        flags.putAll(performed.cluster().flags());
        if (flags.size() > cluster.flags().size()) { // The flags in the file of a store are part of the target.
            TargetFile.of(performed.cluster().target())
                    .ifPresent(store -> store.cluster().flags().entrySet().stream()
                            .filter(flag -> !cluster.flags().containsKey(flag.getKey()))
                            .forEach(flag -> flags.remove(flag.getKey(), flag.getValue())));
        }
        String text = ScenarioText.full(written.with(Map.of(
                "name", "scenario",
                "description", "",
                "seed", OptionalLong.empty(),
                "cluster",
                        new Scenario.Cluster(
                                target, nodes, flags, cluster.diskBytes(), Optional.empty(), cluster.connections()),
                "workloads", performed.workloads(),
                "episodes",
                        written.episodes().stream()
                                .filter(episode -> episode.faults()
                                        .map(FaultSpec::kind)
                                        .allMatch(performed.faultKinds()::contains))
                                .toList(),
                "age", performed.aged() ? StoreAge.AGED_IN_RUN : StoreAge.EMPTY,
                "compactEvery", performed.compactEvery(),
                "faults",
                        written.faults().stream()
                                .filter(fault -> performed.faultKinds().contains(fault.kind()))
                                .toList())));
        return WorkloadForm.withoutPaths(text, performed.workloads());
    }
}
