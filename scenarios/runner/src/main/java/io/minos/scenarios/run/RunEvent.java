package io.minos.scenarios.run;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.registry.CheckSelection;
import io.minos.checker.rule.revision.Compactions;
import io.minos.checker.workload.shape.Shapes;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.installation.Version;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.os.build.BuildSource;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioContent;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.Upgrades;
import io.minos.scenarios.scenario.plan.BuildSettings;
import io.minos.scenarios.scenario.plan.LeftOut;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.scenario.plugin.ClassPath;
import io.minos.scenarios.scenario.section.Rate;
import io.minos.scenarios.scenario.shape.RunShapes;
import io.minos.scenarios.store.StoreProgram;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** The first line of a history, which tells the judge and the reports what was run. */
public final class RunEvent {
    /** In this process. The first run of a JVM measures a slower client. */
    private static final AtomicBoolean DRIVEN = new AtomicBoolean();

    private RunEvent() {}

    public static ObjectNode of(Plan plan, RunSpec spec, ClusterLifecycle system, TimedLoad.Source loads) {
        Scenario scenario = plan.scenario();
        ObjectNode facts = JsonNodeFactory.instance
                .objectNode()
                .put("seed", spec.seed())
                .put("scenario", scenario.name())
                .put(
                        Provenance.SCENARIO_SHA256,
                        Sha256.ofText(ScenarioContent.of(
                                spec.written(), scenario.with(plan.asked().workloads()))))
                .put("command", spec.command());
        ClassPath.absolute(scenario)
                .forEach(place -> facts.withArray(Provenance.CLASS_PATH).add(place));
        system.facts().forEach(facts::put);
        system.nodes().forEach(facts.putArray("nodes")::add);
        facts.put("version", Version.MINOS);
        facts.put("java", Runtime.version().toString());
        loads.describe(facts);
        plan.describeIn(facts);
        LeftOut.describe(plan, spec.written(), facts);
        system.capability(Shapes.class).ifPresent(accepted -> RunShapes.describe(scenario, accepted, facts));
        facts.set("rate", Rate.json(scenario.rate()));
        facts.put("concurrency", scenario.concurrency());
        facts.put("driver", DRIVEN.getAndSet(true) ? "warm" : "cold");
        facts.put("durationMillis", scenario.duration().toMillis());
        if (scenario.duration().compareTo(spec.written().duration()) < 0) {
            facts.put(Provenance.SCENARIO_DURATION, spec.written().duration().toMillis());
        }
        scenario.tellJudge(facts);
        if (scenario.cluster().compactsItself()) {
            facts.put(Compactions.COMPACTS_ITSELF, true);
        }
        Upgrades.versions(scenario)
                .forEach(version -> facts.withArray("upgradedTo").add(version));
        Upgrades.images(scenario)
                .forEach(image -> facts.withArray("upgradeImages").add(image));
        if (scenario.hasFaultThat(FaultTrait.CHANGES_VERSION)) {
            recordFinalProgram(scenario, facts);
        }
        system.capability(BuildSource.class).ifPresent(source -> recordSettings(scenario, spec, source, facts));
        scenario.checks().forEach(facts.putArray(CheckSelection.NAMED)::add);
        scenario.allFaults()
                .forEach(fault -> facts.withArray(CheckSelection.PLANNED_FAULTS)
                        .add(fault.kind().text()));
        system.profile().ifPresent(copy -> facts.set(StoreProfile.FIELD, copy));
        return facts.put(
                "started",
                Instant.now().toString()); // last: the logs' timestamps are matched with the history's clock by it
    }

    /** Records the settings of the build that the run counts for. */
    private static void recordSettings(Scenario scenario, RunSpec spec, BuildSource initial, ObjectNode facts) {
        String first = scenario.cluster().target().toString();
        String last = facts.has(Provenance.FINAL_TARGET)
                ? Upgrades.finalTargets(scenario).iterator().next()
                : first;
        boolean isSame = last.equals(first) || Upgrades.isImage(last);
        BuildSettings.ofRun(
                        StoreTarget.parse(isSame ? first : last),
                        scenario.cluster().flags(),
                        spec.written().cluster().flags(),
                        isSame ? initial : BuildSource.of(Upgrades.program(scenario, last)))
                .addTo(facts);
    }

    /** Records which build the upgrades leave the cluster with when the load ends: a gate counts the run for it. */
    private static void recordFinalProgram(Scenario scenario, ObjectNode facts) {
        Set<String> targets = Upgrades.finalTargets(scenario);
        if (targets.size() > 1) {
            facts.put(Provenance.MIXED_VERSIONS, "true");
            return;
        }
        String last = targets.iterator().next();
        StoreProgram program = last.equals(scenario.cluster().target().toString())
                ? Upgrades.program(last)
                : Upgrades.program(scenario, last);
        facts.put(Provenance.FINAL_TARGET, program.name()).put(Provenance.FINAL_VERSION, program.version());
        Optional.ofNullable(Sha256.factsOfBuild(program).get(Provenance.SHA256))
                .ifPresent(digest -> facts.put(Provenance.FINAL_SHA256, digest));
    }
}
