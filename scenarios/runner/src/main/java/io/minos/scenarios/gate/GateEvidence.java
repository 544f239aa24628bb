package io.minos.scenarios.gate;

import io.minos.checker.verdict.Judgement;
import io.minos.nemesis.fault.FaultKind;
import io.minos.reports.gate.Evidence;
import io.minos.reports.gate.Evidence.BuiltInScenario;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import io.minos.scenarios.campaign.CampaignPlans;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioContent;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Gathers what a gate decides from: runs, the campaigns that planned them, and the built-in scenarios. */
public final class GateEvidence {
    private GateEvidence() {}

    public static Evidence in(List<Path> directories, List<RecordedRun> baseline) {
        return of(RecordedRuns.asFound(directories), directories, baseline);
    }

    /**
     * Returns the runs in the directories. That of a sweep has the files that its crash states have used too. A run
     * that was killed before it had a result is among them if its history shows a violation.
     */
    public static RecordedRuns runsIn(List<Path> directories) {
        RecordedRuns found = RecordedRuns.asFound(directories);
        List<RecordedRun> runs = new ArrayList<>(
                found.runs().stream().map(Sweeps::withLaterBuild).toList());
        List<RecordedRuns.Unusable> unusable = new ArrayList<>();
        for (RecordedRuns.Unusable run : found.unusable()) {
            Reverification.violationIn(run.directory()).ifPresentOrElse(runs::add, () -> unusable.add(run));
        }
        return new RecordedRuns(runs, unusable, found.copies(), found.copied());
    }

    /** Returns whether the run has played a built-in scenario unchanged. */
    static boolean isBuiltIn(RecordedRun run) {
        String name = run.scenario().toLowerCase(Locale.ROOT);
        return Catalogue.names().contains(name)
                && builtIn(Catalogue.scenario(name)).sha256().equals(new Provenance(run).scenarioSha256());
    }

    /** @param found the runs in the directories */
    public static Evidence of(RecordedRuns found, List<Path> directories, List<RecordedRun> baseline) {
        RecordedRuns runs = Regressions.markedIn(Sweeps.addedTo(Reverification.of(found), directories));
        Set<String> named = runs.runs().stream()
                .map(run -> run.scenario().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
        Map<String, BuiltInScenario> builtIn = Catalogue.names().stream()
                .filter(named::contains)
                .collect(Collectors.toMap(name -> name, name -> builtIn(Catalogue.scenario(name))));
        return new Evidence(runs, CampaignPlans.of(directories, runs), baseline, builtIn);
    }

    /** Returns the run with a fact that its result does not have. */
    static RecordedRun with(RecordedRun run, String fact, Object value) {
        Judgement stored = run.judgement();
        Map<String, Object> facts = new LinkedHashMap<>(stored.run());
        facts.put(fact, value);
        return new RecordedRun(
                run.directory(),
                new Judgement(
                        stored.formatVersion(),
                        stored.verdict(),
                        stored.reason(),
                        facts,
                        stored.checks(),
                        stored.faults(),
                        stored.availability(),
                        stored.counts(),
                        stored.performance(),
                        stored.experiment(),
                        stored.skipped(),
                        stored.coverage()));
    }

    private static BuiltInScenario builtIn(Scenario scenario) {
        return new BuiltInScenario(
                Sha256.ofText(ScenarioContent.of(scenario, scenario)),
                scenario.faultKinds().stream().map(FaultKind::text).collect(Collectors.toSet()),
                scenario.duration());
    }
}
