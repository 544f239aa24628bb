package io.minos.scenarios.run.ageing;

import io.minos.reports.LongRunReports;
import io.minos.reports.Reports;
import io.minos.scenarios.cluster.BypassRestart;
import io.minos.scenarios.cluster.ClusterSpec;
import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Performs a run on a cluster that has its {@link StartingState}, and begins again on empty nodes if a copy does not
 * serve. The run then ages its own store, so whatever it finds is the store's doing.
 */
public final class AgedStart {
    private final Scenario scenario;
    private final Path run;
    private final Optional<StateCollection> collection;
    private final Consumer<String> console;
    private Scenario played;

    /** @param run the run's directory */
    public AgedStart(Scenario scenario, Path run, Optional<StateCollection> collection, Consumer<String> console) {
        this.scenario = scenario;
        this.run = run;
        this.collection = collection;
        this.console = console;
        played = scenario;
    }

    /** Does what {@link BypassRestart#perform} does. */
    public <T> T perform(
            ClusterSpec spec,
            BypassRestart.Attempt<ManagedCluster, T> attempt,
            BypassRestart.Attempt<ClusterSpec, T> inNamespaces)
            throws Exception {
        if (!scenario.aged()) return BypassRestart.perform(spec, console, attempt, inNamespaces);
        Optional<StartingState.Refused> earlier = Optional.empty();
        while (true) { // Only the first attempt copies, and each later one has fewer sizes of values to try.
            try {
                return perform(spec, earlier, attempt, inNamespaces);
            } catch (StartingState.Refused refused) {
                console.accept(PlainText.line(refused.getMessage() + " Starting again, and ageing empty nodes."));
                FileTrees.delete(spec.directory());
                Files.deleteIfExists(spec.directory().resolveSibling(Reports.HISTORY));
                FileTrees.delete(spec.directory().resolveSibling(LongRunReports.SEGMENTS));
                earlier = Optional.of(refused);
            }
        }
    }

    private <T> T perform(
            ClusterSpec spec,
            Optional<StartingState.Refused> earlier,
            BypassRestart.Attempt<ManagedCluster, T> attempt,
            BypassRestart.Attempt<ClusterSpec, T> inNamespaces)
            throws Exception {
        var start = StartingState.open(scenario, spec, run, collection, earlier);
        try (start) {
            return BypassRestart.perform(
                    spec,
                    console,
                    cluster -> {
                        start.prepare(cluster);
                        if (scenario.age().state().isPresent()) played = start.played();
                        return attempt.on(cluster);
                    },
                    again -> {
                        start.close();
                        return inNamespaces.on(again);
                    });
        }
    }

    /** Returns the scenario without a kept state that it names and that was not used. */
    public Scenario played() {
        return played;
    }
}
