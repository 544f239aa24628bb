package io.minos.scenarios.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.Recorder;
import io.minos.checker.measure.assertion.TestCommandsCheck;
import io.minos.checker.measure.assertion.TestCommandsWorkload;
import io.minos.checker.measure.assertion.TestTemplate;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.cluster.SystemUnderTest;
import io.minos.scenarios.cluster.node.CommandAccess;
import io.minos.scenarios.run.composer.CommandLauncher;
import io.minos.scenarios.run.composer.TestComposer;
import io.minos.scenarios.run.recovery.FinalState;
import io.minos.scenarios.run.recovery.NodeRecovery;
import io.minos.scenarios.run.schedule.LoadedState;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** A load of test commands, alone or beside the scenario's other workloads. */
final class CommandLoad implements TimedLoad {
    private static final Duration READS_WITHIN = Duration.ofSeconds(30);
    private static final long POLL_MILLIS = 100;

    private final TestComposer commands;
    private final SystemUnderTest system;
    private final CommandAccess access;
    /** Null if the commands are alone. They may then model the whole store, so Minos writes nothing meanwhile. */
    private final @Nullable TimedLoad others;

    private final NodeRecovery recovery;

    private record Of(
            TestCommandsWorkload workload,
            Scenario scenario,
            SystemUnderTest cluster,
            CommandAccess access,
            Path directory)
            implements Source {
        @Override
        public void describe(ObjectNode facts) {
            new GeneratedLoad.Of(scenario, cluster).describe(facts);
            TestTemplate.read(workload.directory()).commands().forEach(facts.putArray(TestCommandsCheck.COMMANDS)::add);
        }

        @Override
        public void fill(Recorder recorder, ProcessIds ids, Progress progress) {
            new GeneratedLoad.Of(scenario, cluster).fill(recorder, ids, progress);
        }

        @Override
        public TimedLoad open(Recorder recorder, ProcessIds ids, SplittableRandom random, Progress progress)
                throws IOException {
            var launcher = new CommandLauncher(workload, directory, access, recorder, ids, type -> {
                if (type == Event.Type.INVOKE) {
                    progress.invoked(1);
                } else {
                    progress.completed(type);
                }
            });
            var commands = new TestComposer(workload, launcher, scenario.rate(), random.split());
            List<WorkloadDefinition> rest = scenario.workloads().stream()
                    .filter(one -> !one.equals(workload))
                    .toList();
            return new CommandLoad(
                    commands,
                    this,
                    rest.isEmpty()
                            ? null
                            : new GeneratedLoad.Of(scenario.with(rest), cluster).open(recorder, ids, random, progress),
                    new NodeRecovery(scenario.timeout(), cluster, recorder, ids));
        }
    }

    private CommandLoad(TestComposer commands, Of source, @Nullable TimedLoad others, NodeRecovery recovery) {
        this.commands = commands;
        this.system = source.cluster();
        this.access = source.access();
        this.others = others;
        this.recovery = recovery;
    }

    /** Returns the load of a scenario, with its test commands if it has any. */
    static Source of(Scenario scenario, SystemUnderTest system, Path directory) {
        Optional<TestCommandsWorkload> workload = TestCommandsWorkload.in(scenario.workloads());
        if (workload.isEmpty()) {
            return new GeneratedLoad.Of(scenario, system);
        }
        return new Of(
                workload.get(),
                scenario,
                system,
                system.capability(CommandAccess.class)
                        .orElseThrow(() -> new ScenarioException(
                                scenario.name() + ": test commands need nodes that Minos starts")),
                directory);
    }

    @Override
    public void connect(RandomGenerator random) {
        Waits.unlessInterrupted(commands::runFirst); // After an interrupt, the first wait of the load ends the run.
        if (others != null) {
            others.connect(random);
        }
    }

    @Override
    public ClusterState state() {
        return others != null
                ? others.state()
                : new LoadedState(system, Optional::empty, recovery::pollReads, System::nanoTime);
    }

    @Override
    public void workUntil(long endNanos, BooleanSupplier isOver) throws InterruptedException {
        if (others != null) {
            others.workUntil(endNanos, () -> {
                commands.poll();
                return isOver.getAsBoolean();
            });
        }
        commands.workUntil(endNanos, isOver);
    }

    /** A command may be waiting for the heal, so the commands are awaited only after it. */
    @Override
    public void drain() throws InterruptedException {
        if (others != null) {
            others.drain();
        }
    }

    @Override
    public boolean awaitRecovery() throws InterruptedException {
        if (others != null) {
            boolean recovered = others.awaitRecovery();
            commands.awaitRunning();
            return recovered;
        }
        boolean serves = awaitReads();
        commands.awaitRunning();
        if (serves) {
            commands.resume();
            commands.runLast();
        }
        return recovery.awaitRecovery();
    }

    /** Restarts dead nodes until all answer reads. The usual recovery would leave requests in the store's log. */
    private boolean awaitReads() throws InterruptedException {
        Deadline deadline = Deadline.after(READS_WITHIN);
        while (!deadline.hasPassed()) {
            if (restartDeadNodes() && recovery.pollReads()) {
                return true;
            }
            Thread.sleep(POLL_MILLIS);
        }
        return false;
    }

    private boolean restartDeadNodes() {
        try {
            access.restartDeadNodes();
            return true;
        } catch (IOException e) {
            return false; // The checks of the recovery and of the logs report a node that never starts.
        }
    }

    @Override
    public void favour(Set<String> kinds) {
        if (others != null) others.favour(kinds);
    }

    @Override
    public void resume() throws InterruptedException {
        if (others != null) {
            others.resume();
            commands.resume();
        }
    }

    @Override
    public void alsoReadBack(List<Action> responses) {
        if (others != null) others.alsoReadBack(responses);
    }

    @Override
    public void readFinalState(boolean recovered) throws InterruptedException {
        (others != null ? others : new FinalState(system, recovery, List.of())).readFinalState(recovered);
        if (others != null && recovered) {
            commands.runLast();
        }
    }

    @Override
    public void close() {
        try (others) {
            commands.close();
        }
    }
}
