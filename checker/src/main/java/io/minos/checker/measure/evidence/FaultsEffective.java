package io.minos.checker.measure.evidence;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.linear.Budget;
import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement.FaultRecord;
import java.util.List;
import java.util.stream.Stream;

/**
 * Every fault that was injected took effect, by evidence; one that did not makes the run worth less than it claims:
 * UNKNOWN. Optional faults and episodes may miss, as far as {@link OptionalParts} allows.
 */
public final class FaultsEffective implements Check {
    private static final String SKIPPED = "faultsLeftOut";

    @Override
    public String name() {
        return "faults";
    }

    @Override
    public boolean concerns(History history) {
        return !EventIndex.of(history).faultsAfterAgeing().isEmpty() || !history.notes(F.FAULT_MISSED).isEmpty()
                || isPlanned(history) || !unfinishedEpisodes(history).isEmpty()
                || !new OptionalParts(history).doubts("").isEmpty();
    }

    /** Returns whether the run's scenario has faults, including those that its cluster cannot have. */
    public static boolean isPlanned(History history) {
        return !history.run().path("plannedFaults").isEmpty() || !history.run().path(SKIPPED).asText().isEmpty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), "Every fault that was injected took effect, and there is evidence of it.", history);
        List<FaultRecord> faults = EventIndex.of(history).records();
        for (RecordedFault recorded : EventIndex.of(history).faults()) {
            FaultRecord fault = recorded.record();
            if (fault.healedNanos() == null) ruling.doubt("fault " + fault.describe() + " was never healed" + (fault.effective() ? "" : ", so whether it took effect is not known"));
            else if (!fault.effective() && !fault.missed()) ruling.doubt("fault " + fault.describe() + whyIneffective(recorded));
        }
        unfinishedEpisodes(history).forEach(episode ->
                ruling.doubt("episode " + episode.number() + " was not completed: " + episode.missed()));
        ruling.fact("injected", faults.size());
        ruling.fact("effective", faults.stream().filter(FaultRecord::effective).count());
        long met = faults.stream().filter(fault -> !fault.missed()).count();
        long missed = faults.size() - met + EventIndex.of(history).neverInjected().size();
        if (missed > 0) ruling.fact("missed", missed);
        String skipped = history.run().path(SKIPPED).asText();
        List<String> absent = new OptionalParts(history).doubts(skipped);
        if (met == 0 && missed > 0) ruling.doubt("every fault was optional and missed its aim");
        else if (met == 0 && (isPlanned(history) || absent.isEmpty())) ruling.doubt("no fault was injected" + (skipped.isEmpty() ? "" : ", because this cluster cannot have " + skipped));
        else absent.forEach(ruling::doubt);
        ruling.proved();
        return ruling.result((met == 1 ? "1 fault, with evidence" : met + " faults, each with evidence")
                + (missed == 0 ? "" : "; " + missed + " optional missed"));
    }

    private static List<PlayedEpisode> unfinishedEpisodes(History history) {
        return PlayedEpisode.of(history).stream().filter(one -> !one.optional() && !one.missed().isEmpty()).toList();
    }

    private static String whyIneffective(RecordedFault fault) {
        return fault.evidence(EvidenceKind.ENDED_EARLY).stream().findFirst()
                .map(seen -> " ended early: " + seen.detail())
                .orElseGet(() -> " has no evidence that it took effect" + counterEvidence(fault));
    }

    /** Quotes the first observation that speaks against the fault, a malfunction before others. */
    private static String counterEvidence(RecordedFault fault) {
        return Stream.concat(fault.evidence().stream().filter(RecordedFault.Observation::malfunction),
                fault.evidence().stream()
                        .filter(seen -> seen.against() || seen.facts().kind() == EvidenceKind.NOT_INJECTED))
                .findFirst().map(seen -> ": " + seen.detail()).orElse("");
    }
}
