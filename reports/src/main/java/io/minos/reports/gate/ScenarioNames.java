package io.minos.reports.gate;

import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.reports.gate.Evidence.BuiltInScenario;
import io.minos.reports.runs.Candidate;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRun;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Decides by its content which scenario a run has performed: {@code kills}, or {@code mine@3fa1c2d4}. */
record ScenarioNames(Map<String, BuiltInScenario> builtIn) {
    /** Returns the name of a demand without the digest that it pins. */
    static String name(String demand) {
        int at = demand.indexOf('@');
        return at < 0 ? demand : demand.substring(0, at);
    }

    boolean isBuiltIn(String name) {
        return builtIn(name).isPresent();
    }

    /** Returns the name of a built-in scenario, and of any other its name and digest, as a policy would demand it. */
    String label(RecordedRun run) {
        String sha256 = new Provenance(run).scenarioSha256();
        String name = run.scenario().isEmpty() ? "unnamed" : run.scenario();
        if (isImpostor(run)) {
            return name + "@" + (sha256.isEmpty() ? Candidate.NO_DIGEST : Candidate.abbreviated(sha256));
        }
        return sha256.isEmpty() || isBuiltIn(name) ? name : name + "@" + Candidate.abbreviated(sha256);
    }

    /** Returns whether a demand stands for one content, whatever becomes of the user's files. */
    boolean isPinned(String demand) {
        return demand.contains("@") || isBuiltIn(demand);
    }

    /** Returns the duration that the run's scenario states. Older runs record none, but a built-in one is known. */
    Optional<Duration> statedDuration(RecordedRun run) {
        return new Provenance(run)
                .scenarioDuration()
                .or(() ->
                        builtIn(run.scenario()).filter(any -> !isImpostor(run)).map(BuiltInScenario::duration));
    }

    boolean meets(RecordedRun run, String demand) {
        if (!run.scenario().equalsIgnoreCase(name(demand))) {
            return false;
        }
        if (!demand.contains("@")) {
            return !isImpostor(run) && new Provenance(run).skippedFaults().isEmpty();
        }
        String pinned = demand.substring(demand.indexOf('@') + 1).toLowerCase(Locale.ROOT);
        String sha256 = new Provenance(run).scenarioSha256();
        return pinned.equals(Candidate.NO_DIGEST) ? sha256.isEmpty() : sha256.startsWith(pinned);
    }

    /** Returns whether the run has the name of a built-in scenario and another content. */
    boolean isImpostor(RecordedRun run) {
        Provenance provenance = new Provenance(run);
        return builtIn(run.scenario())
                .filter(scenario -> provenance.scenarioSha256().isEmpty()
                        ? visiblyDiffers(run, scenario)
                        : !provenance.scenarioSha256().equals(scenario.sha256()))
                .isPresent();
    }

    /** Of a run without a digest, the kinds of its faults and its command line tell a little. */
    private static boolean visiblyDiffers(RecordedRun run, BuiltInScenario scenario) {
        Provenance provenance = new Provenance(run);
        List<String> kinds = provenance.plannedFaults().isEmpty()
                ? run.judgement().faults().stream().map(FaultRecord::kind).toList()
                : provenance.plannedFaults();
        return !kinds.containsAll(scenario.faultKinds()) || provenance.hasOption("--workload");
    }

    private Optional<BuiltInScenario> builtIn(String name) {
        return Optional.ofNullable(builtIn.get(name.toLowerCase(Locale.ROOT)));
    }
}
