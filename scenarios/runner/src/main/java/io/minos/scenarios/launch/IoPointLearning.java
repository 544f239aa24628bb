package io.minos.scenarios.launch;

import io.minos.checker.measure.assertion.TestCommandsWorkload;
import io.minos.format.output.Artifacts;
import io.minos.nemesis.disk.IoRule;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.IoAction;
import io.minos.nemesis.fault.IoActivity;
import io.minos.nemesis.fault.IoPoints;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.fault.definition.IoPointSpec;
import io.minos.scenarios.cluster.capacity.ClusterFootprint;
import io.minos.scenarios.hunt.Hunt;
import io.minos.scenarios.hunt.draw.ScenarioDraw;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.run.RunSpec;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.scenario.plan.Offer;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.scenario.plugin.ClassPath;
import io.minos.scenarios.store.ClusterShape;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Learns a store's I/O points from one short run, in which faults only record the calls of one node. */
public final class IoPointLearning {
    public static final String FILE = "io-points.json";
    /** The directory of the run, beside the file. */
    static final String RUN = "io-points-run";

    private static final long SEED = Hunt.PREPARATION_SEED;
    private static final Duration WARM_UP = Duration.ofMillis(500);
    private static final Duration LOAD = Duration.ofSeconds(3);
    /** A fault that starts an activity returns when that is over, so it needs almost no time of its own. */
    private static final Duration STEP = Duration.ofMillis(200);

    private IoPointLearning() {}

    /**
     * Returns the points of the subject's store from {@link #FILE} in the directory, and learns them if it is missing.
     *
     * @throws ScenarioException if the store or this machine cannot be traced; one line says why
     */
    public static IoPoints cached(RunEnvironment environment, Scenario subject, Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) {
            learn(environment, subject, directory.resolve(RUN)).write(file);
        }
        return IoPoints.read(file);
    }

    private static IoPoints learn(RunEnvironment environment, Scenario subject, Path run) throws IOException {
        if (subject.cluster().isMaelstrom()) {
            throw new ScenarioException(
                    "io-point needs a file system of Minos's own, and a Maelstrom node has a plain directory");
        }
        StoreProgram program = environment.program(subject.cluster().target());
        Scenario placed = program.isSingleNode() ? subject.onFirstNode() : subject;
        Offer offer = Plan.offer(subject.name(), placed.cluster(), program, false);
        Plan.require(FaultKind.IO_POINT, offer);
        perform(environment, scenario(configured(placed), nodeWithData(program), offer), run, Optional.empty());
        return points(run);
    }

    /** Performs a run silently. */
    static void perform(RunEnvironment environment, Scenario scenario, Path run, Optional<ClusterFootprint> footprint)
            throws IOException {
        StoreProgram program = environment.program(scenario.cluster().target());
        FileTrees.delete(run); // of an attempt that was interrupted
        Path file = Destination.empty(run).resolve("scenario.yaml");
        Artifacts.create(file, ScenarioText.full(scenario));
        String again = environment
                .line("run", file.toString())
                .with("--classpath", ClassPath.option(() -> scenario))
                .toString();
        Plan plan = Plan.of(scenario, program, false);
        new ManagedRun(
                        environment,
                        plan,
                        1,
                        program,
                        new RunSpec(plan.scenario(), scenario, SEED, again, RunOptions.NONE, run))
                .perform(run, new PrintWriter(Writer.nullWriter()), RunControl.observedBy(footprint));
    }

    /** @throws ScenarioException if the run has recorded no change of a file */
    static IoPoints points(Path run) throws IOException {
        IoPoints points = IoPoints.ofTraces(run.resolve("commands"));
        if (points.points().stream().noneMatch(point -> IoRule.CALLS.contains(point.call()))) {
            throw new ScenarioException(
                    "the store changed no file in the data directory that Minos gave it; see " + run);
        }
        return points;
    }

    /** A stateless store keeps its files on its backends, and the nodes that clients reach may write none. */
    static String nodeWithData(StoreProgram program) {
        return ClusterShape.of(program).isStateless() ? "b1" : "n1";
    }

    /**
     * Adds the first value of each of the store's ranges, with which it takes and sends snapshots soonest. A violation
     * in this run counts for the hunt, so it gets the guarantees of a drawn run.
     */
    static Scenario configured(Scenario subject) {
        ScenarioDraw draw = ScenarioDraw.of(subject, List.of(subject.cluster().nodes()), List.of());
        Map<String, String> flags = new TreeMap<>(subject.cluster().flags());
        draw.settings().forEach(range -> flags.putAll(range.choices().get(0)));
        return subject.withFlags(flags).withPromises(draw.promises(flags));
    }

    /** Returns the points as a table whose columns are the parameters of the fault. */
    public static String table(IoPoints points) {
        String row = "%-16s %-10s %6s  %s\n";
        var table = new StringBuilder(row.formatted("during", "call", "count", "file"));
        points.points()
                .forEach(point -> table.append(row.formatted(
                        point.activity().text(), point.call(), point.count(), PlainText.line(point.file()))));
        return table.toString();
    }

    /** Returns the subject's store and workloads under a light load, with each activity that the store has. */
    static Scenario scenario(Scenario subject, String node, Offer offer) {
        List<FaultSpec> faults = new ArrayList<>();
        Duration at = WARM_UP;
        for (IoActivity activity : IoActivity.values()) {
            Duration length = activity == IoActivity.LOAD ? LOAD : STEP;
            var fault = new FaultSpec(
                    FaultKind.IO_POINT,
                    new Target.Named(List.of(node)),
                    Map.of(
                            "action",
                            IoAction.RECORD.text(),
                            "during",
                            activity.text(),
                            "call",
                            String.join(",", IoPointSpec.ALL_CALLS)),
                    new Trigger.After(at),
                    length);
            boolean disturbs = TestCommandsWorkload.in(subject.workloads()).isPresent()
                    && fault.includedKinds().stream().anyMatch(Plan::changesKeys);
            if (!disturbs
                    && fault.includedKinds().stream()
                            .allMatch(kind -> offer.lacks(kind).isEmpty())) {
                // The others write meanwhile, so that the node has to catch up.
                boolean lags = activity == IoActivity.START && subject.cluster().nodes() > 1;
                faults.add(lags ? fault.with("down", "2s") : fault);
                at = at.plus(length).plus(STEP);
            }
        }
        Scenario light = Catalogue.scenario("smoke");
        return Scenario.plain(
                        "io-points",
                        "records the calls of a node on its files and sockets",
                        subject.cluster(),
                        subject.workloads(),
                        faults,
                        at,
                        light.rate(),
                        light.concurrency(),
                        subject.timeout(),
                        Duration.ZERO)
                .withPromises(subject.promises())
                .avoidingKnownBugs(subject.avoidKnownBugs());
    }
}
