package io.minos.scenarios.maelstrom.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.interop.Recording;
import io.minos.reports.Reports;
import io.minos.scenarios.files.FileTrees;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.maelstrom.cluster.MaelstromProgram;
import io.minos.scenarios.maelstrom.cluster.MaelstromScenario;
import io.minos.scenarios.maelstrom.cluster.RandomPartitions;
import io.minos.scenarios.maelstrom.network.Traffic;
import io.minos.scenarios.maelstrom.workload.Workload;
import io.minos.scenarios.maelstrom.workload.Workloads;
import io.minos.scenarios.runner.Options;
import io.minos.scenarios.runner.Progress;
import io.minos.scenarios.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs one of Maelstrom's workloads against a program, and returns what was recorded.
 *
 * @deprecated Use {@link MaelstromScenario}.
 */
@Deprecated
public final class MaelstromRun {
    /**
     * What came of it.
     *
     * @param recording for the judge, {@code history} for people
     * @param messages that nodes sent to nodes
     * @param letters all messages, those of clients and services too
     */
    public record Result(Recording recording, History history, long messages, List<Traffic.Letter> letters) {}

    private final Plan plan;
    private final Workload workload;
    private final ObjectNode facts;

    /** @param facts what the history is to say of itself */
    public MaelstromRun(Plan plan, Workload workload, ObjectNode facts) {
        this.plan = plan;
        this.workload = workload;
        this.facts = facts;
    }

    public Result perform() throws IOException, InterruptedException {
        List<String> names = MaelstromProgram.numbered(0, plan.nodes());
        var program = new MaelstromProgram(String.join(" ", plan.command()), plan.command(),
                Path.of("").toAbsolutePath(), names, plan.weather(), MaelstromProgram.RECOVERY,
                new MaelstromProgram.Test(workloadName(names), () -> workload, List.of(), 0));
        Optional<RandomPartitions> partitions = Optional.of(plan.partitions()).filter(time -> !time.isZero())
                .map(time -> new RandomPartitions(time, false));
        Scenario scenario = MaelstromScenario.scenario(program, plan.concurrency(), plan.rate(), plan.load(),
                plan.timeout(), partitions.map(drawn -> drawn.schedule(plan.seed())).orElse(List.of()));
        Path directory = Files.createTempDirectory("minos-maelstrom-");
        Path logs = Files.createSymbolicLink(directory.resolve(RunLogs.NODES),
                Files.createDirectories(plan.directory()).toAbsolutePath());
        var options = new Options(scenario, plan.seed(), "", directory, false, false, Duration.ofSeconds(1));
        try (var run = MaelstromScenario.of(scenario, program, partitions).open(options, new Progress())) {
            Number messages = (Number) run.perform().run().getOrDefault("messagesBetweenNodes", 0);
            List<Event> events = new ArrayList<>(HistoryReader.read(directory.resolve(Reports.HISTORY)).events());
            events.set(0, new Event(0, 0, Event.RUNNER, null, Event.Type.INFO, F.RUN, facts, null, null));
            MaelstromHistory decoded = MaelstromHistory.of("history", events, workload);
            return new Result(decoded.recording(), decoded.history(), messages.longValue(), run.traffic().letters());
        } finally {
            Files.delete(logs);
            FileTrees.delete(directory);
        }
    }

    /** Only broadcast and g-set share a model, and they differ in their first message. */
    private String workloadName(List<String> nodes) {
        return Workloads.names().stream()
                .filter(name -> Workloads.named(name).filter(known -> known.model().equals(workload.model())
                        && known.first(nodes).isPresent() == workload.first(nodes).isPresent()).isPresent())
                .findFirst().orElseThrow(() -> new IllegalArgumentException("no workload of Maelstrom is judged as "
                        + workload.model()));
    }
}
