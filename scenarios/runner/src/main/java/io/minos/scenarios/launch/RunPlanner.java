package io.minos.scenarios.launch;

import io.minos.scenarios.run.maelstrom.cluster.MaelstromFile;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromProgram;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromScenario;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.scenario.catalogue.Rehearsal;
import io.minos.scenarios.scenario.plan.LeftOut;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.StoreProgram;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Turns a scenario into runs on nodes that Minos starts, for {@code run}, {@code campaign} and {@code compare}.
 * Whatever is wrong with a run is found here, before a {@link RunSeries} starts any.
 */
public final class RunPlanner {
    /** Creates the run for a seed and for the command line that repeats it. */
    public interface RunFactory {
        RunSeries.Part with(long seed, String again);
    }

    /** @param segments how often the plan is played on one cluster */
    public record Planned(Plan plan, int segments, RunFactory run) {
        Planned(Plan plan, RunFactory run) {
            this(plan, 1, run);
        }
    }

    private record Key(String source, Scenario scenario) {}

    private final RunEnvironment environment;
    private final Optional<URI> toxiproxy;
    private final boolean keep;
    private final boolean failFast;
    private final boolean askHosts;
    private final Duration checkTime;
    private final Map<String, String> set;
    /** All seeds of a scenario share its plan, so that hosts are asked once. */
    private final Map<Key, Planned> planned = new HashMap<>();

    /** Plans runs with the defaults of {@code run}. */
    RunPlanner(RunEnvironment environment, Map<String, String> set) {
        this(environment, Optional.empty(), false, false, true, RunRequest.TIME_PER_CHECK, set);
    }

    /** @param askHosts whether other hosts are asked what they have, which a dry run does not do */
    RunPlanner(RunEnvironment environment, Optional<URI> toxiproxy, boolean keep, boolean failFast, boolean askHosts,
            Duration checkTime, Map<String, String> set) {
        this.set = set;
        this.environment = environment;
        this.checkTime = checkTime;
        this.toxiproxy = toxiproxy;
        this.keep = keep;
        this.failFast = failFast;
        this.askHosts = askHosts;
    }

    /**
     * @param source the scenario's file or built-in name
     * @param chosen the scenario after the options of the command line
     * @throws ScenarioException if the run is refused
     */
    Planned plan(String source, Scenario chosen) {
        return planned.computeIfAbsent(new Key(source, chosen),
                key -> chosen.cluster().isMaelstrom() ? ofMaelstrom(source, chosen) : planSegments(source, chosen, 1));
    }

    /** As {@link #plan}, for a store and a run that plays the scenario so many times on one cluster. */
    Planned planSegments(String source, Scenario chosen, int segments) {
        Scenario written = Catalogue.written(source, set);
        StoreProgram program = environment.program(chosen.cluster().target());
        Plan plan = rated(source, remarked(whole(source, written, () -> Plan.of(chosen, program, askHosts)),
                Rehearsal.remark(written, chosen)));
        if (askHosts) { // A dry run needs no digest.
            Preloading.digest(program);
        }
        return new Planned(plan, segments, (seed, again) -> new PlannedRun(environment, plan, segments, seed, again,
                program, toxiproxy, keep, failFast, checkTime, written));
    }

    /** Adds the repeat rate that the scenario's file states, so that a gate can weigh a pass. */
    static Plan rated(String source, Plan plan) {
        return ScenarioFile.repeatRate(source, Catalogue.text(source), plan::withRepeatRate).orElse(plan);
    }

    private static Plan remarked(Plan plan, Optional<String> remark) {
        return new Plan(plan.asked(), plan.scenario(), plan.skippedWorkloads(), plan.skippedFaults(),
                plan.skippedChecks(), plan.retargeted(),
                Stream.concat(remark.stream(), plan.storeLimits().stream()).toList());
    }

    private Planned ofMaelstrom(String source, Scenario chosen) {
        if (toxiproxy.isPresent() || environment.mutant().isPresent()) {
            throw new ScenarioException("--toxiproxy and --mutant do not apply to a Maelstrom program");
        }
        Scenario written = Catalogue.written(source, set);
        MaelstromProgram program = MaelstromFile.of(chosen.cluster());
        Plan plan = whole(source, written, () -> MaelstromScenario.of(chosen, program, Optional.empty()).plan());
        var scenario = new MaelstromScenario(rated(source, plan), program, Optional.empty());
        Executables.missing("cluster.maelstrom.command", program.command(), program.directory()).ifPresent(missing -> {
            throw new ScenarioException(chosen.name() + ": " + missing);
        });
        return new Planned(scenario.plan(), (seed, again) ->
                new MaelstromSession(environment, scenario, seed, again, keep, written, MaelstromSession.Logging.NONE,
                        Optional.empty()));
    }

    /** Makes a plan that leaves out nothing that a file requires. A refusal names the line of the file. */
    static Plan whole(String source, Scenario written, Supplier<Plan> planner) {
        return ScenarioException.located(source, Catalogue.text(source), () -> {
            Plan plan = planner.get();
            Scenario.Cluster cluster = plan.asked().cluster();
            boolean isOwn = cluster.target().equals(written.cluster().target())
                    && cluster.nodes() == written.cluster().nodes();
            if (Catalogue.isFile(source)) LeftOut.refuse(plan, !isOwn);
            return plan;
        });
    }
}
