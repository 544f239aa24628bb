package io.minos.scenarios.run.maelstrom.cluster;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.judge.MaelstromChecks;
import io.minos.checker.verdict.Judgement;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Nemesis;
import io.minos.reports.Reports;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.maelstrom.Traffic;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.run.Progress;
import io.minos.scenarios.run.Run;
import io.minos.scenarios.run.RunSpec;
import io.minos.scenarios.run.TimedLoad;
import io.minos.scenarios.run.maelstrom.MaelstromHistory;
import io.minos.scenarios.run.maelstrom.MessagePicture;
import io.minos.scenarios.run.maelstrom.workload.Workload;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.plan.Plan;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * A scenario as a Maelstrom program will run it.
 *
 * @param partitions draws the sides of the scenario's partitions, if it comes from {@code minos maelstrom}
 */
public record MaelstromScenario(Plan plan, MaelstromProgram program, Optional<RandomPartitions> partitions) {
    /** In a run's directory: the messages around the first counterexample. */
    public static final String MESSAGES = "messages.svg";

    /**
     * Plans a scenario whose target is {@code maelstrom:FILE}.
     *
     * @throws ScenarioException if the file has a mistake, or the run is refused
     */
    public static MaelstromScenario of(Scenario asked) {
        return of(asked, MaelstromFile.of(asked.cluster()), Optional.empty());
    }

    /** @throws ScenarioException if the run is refused */
    public static MaelstromScenario of(
            Scenario asked, MaelstromProgram program, Optional<RandomPartitions> partitions) {
        if (asked.cluster().hosts().isPresent()) {
            throw new ScenarioException(asked.name() + ": a Maelstrom program has its network in memory; remove hosts");
        }
        if (!asked.checks().isEmpty() || asked.hasLimits() || !asked.promises().equals(Guarantees.UNSTATED)) {
            throw new ScenarioException(asked.name() + ": a Maelstrom program gets the checks of its workload;"
                    + " remove checks, limits and promises");
        }
        Plan faults = Plan.of(asked.with(List.of()), new MaelstromOffer());
        Map<String, String> replaced = new LinkedHashMap<>();
        asked.workloads()
                .forEach(workload -> replaced.put(
                        workload.kind(), "Maelstrom's " + program.test().name() + " runs instead"));
        return new MaelstromScenario(
                new Plan(asked, faults.scenario(), replaced, faults.skippedFaults(), Map.of(), faults.retargeted()),
                program,
                partitions);
    }

    /**
     * Returns the scenario of a run that no file describes.
     *
     * @param faults dropped if there is only one node, since they are between nodes
     * @throws IllegalArgumentException if a value is not allowed
     */
    public static Scenario scenario(
            MaelstromProgram program,
            int concurrency,
            double rate,
            Duration load,
            Duration timeout,
            List<FaultSpec> faults) {
        int nodes = program.names().size();
        var cluster = new Scenario.Cluster(new StoreTarget.Maelstrom(program.title()), nodes, Map.of(), 1);
        return Scenario.plain(
                program.test().name(),
                "",
                cluster,
                List.of(),
                nodes > 1 ? faults : List.of(),
                load,
                rate,
                concurrency,
                timeout,
                Duration.ZERO);
    }

    /** Prepares one run, which starts nothing yet. */
    public Execution open(RunSpec spec, Progress progress) {
        return new Execution(this, spec, progress);
    }

    /** One run. Closing it, from any thread, ends the nodes. */
    public static final class Execution implements Closeable {
        private final MaelstromScenario scenario;
        private final RunSpec spec;
        private final Workload workload;
        private final MaelstromCluster cluster;
        private final Run run;

        private Execution(MaelstromScenario scenario, RunSpec spec, Progress progress) {
            this.scenario = scenario;
            // The checks that judge a run while it goes on know only etcd's operations.
            this.spec = spec.with(RunOption.FAIL_FAST, false);
            workload = scenario.program.test().workload().get();
            cluster = new MaelstromCluster(
                    scenario.program,
                    workload,
                    spec.directory().resolve(RunLogs.NODES),
                    new SplittableRandom(~spec.seed()));
            run = new Run(scenario.plan, this.spec, cluster, new Loads(), this::faults, progress);
        }

        /** Returns the messages of the run, which can be watched from before it is performed. */
        public Traffic traffic() {
            return cluster.traffic();
        }

        /**
         * Runs, judges and writes the reports.
         *
         * @throws io.minos.checker.history.HarnessFailure if a node exits by itself or violates the protocol
         */
        public Judgement perform() throws IOException, InterruptedException {
            Judgement judgement = run.perform();
            var anomaly = judgement.checks().stream()
                    .flatMap(check -> check.anomalies().stream())
                    .findFirst();
            if (anomaly.isPresent()) {
                Reports.replace(
                        spec.directory().resolve(MESSAGES),
                        MessagePicture.of(anomaly.get(), traffic().letters()));
            }
            return judgement;
        }

        private Faults faults(Recorder recorder, RandomGenerator random) {
            Faults nemesis = Faults.of(new Nemesis(cluster.capabilities(), recorder, random));
            return scenario.partitions
                    .map(drawn -> drawn.aim(nemesis, cluster.nodes(), cluster.network(), new Random(random.nextLong())))
                    .orElse(nemesis);
        }

        @Override
        public void close() throws IOException {
            cluster.close();
        }

        private final class Loads implements TimedLoad.Source {
            @Override
            public void describe(ObjectNode facts) {
                MaelstromProgram.Test test = scenario.program.test();
                facts.put(Recording.RECORDED_AS, MaelstromHistory.RECORDED_AS)
                        .put(MaelstromHistory.WORKLOAD, test.name());
                if (!test.consistency().isEmpty()) {
                    facts.put(
                            MaelstromChecks.CONSISTENCY_MODELS,
                            test.consistency().stream().map(Object::toString).collect(Collectors.joining(",")));
                }
                if (test.availability() > 0) {
                    facts.put(MaelstromChecks.AVAILABILITY, test.availability());
                }
                scenario.partitions.ifPresent(drawn ->
                        facts.put(MaelstromChecks.PARTITIONS, drawn.interval().toMillis()));
            }

            @Override
            public TimedLoad open(Recorder recorder, ProcessIds ids, SplittableRandom random, Progress progress) {
                return new MaelstromLoad(
                        scenario.plan.scenario(),
                        workload,
                        scenario.program.recovery(),
                        cluster,
                        recorder,
                        ids,
                        random,
                        progress);
            }
        }
    }
}
