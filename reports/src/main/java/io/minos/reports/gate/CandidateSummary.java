package io.minos.reports.gate;

import io.minos.reports.runs.Candidate;
import io.minos.reports.runs.Provenance;
import io.minos.reports.text.Times;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is known of one candidate, for the top of the reports.
 *
 * @param files the names of the files that its digest covers; empty if no run says
 * @param tested when its counted runs started; empty if none says
 * @param clean its counted runs without any violation, waived or not
 * @param extent sentences on what its counted runs have tested, by their labels
 */
public record CandidateSummary(
        Candidate candidate,
        String files,
        Optional<Period> tested,
        Coverage coverage,
        Sensitivity clean,
        Map<String, String> extent) {
    public CandidateSummary {
        extent = Collections.unmodifiableMap(new LinkedHashMap<>(extent));
    }

    /** The starts of the first and the last run. */
    public record Period(Instant first, Instant last) {}

    static CandidateSummary of(CandidateRuns runs, Policy policy, Evidence evidence) {
        List<Instant> starts = runs.counted().stream()
                .flatMap(run -> run.provenance().started().stream())
                .sorted()
                .toList();
        Optional<Period> tested =
                starts.stream().findFirst().map(first -> new Period(first, starts.get(starts.size() - 1)));
        String files = runs.own().stream()
                .filter(run -> run.provenance().initial().equals(runs.candidate()))
                .map(run -> run.run().fact(Provenance.FILES))
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        Coverage coverage = Coverage.of(runs.counted(), policy, new ScenarioNames(evidence.builtIn()));
        return new CandidateSummary(
                runs.candidate(),
                files,
                tested,
                coverage,
                new Sensitivity(
                        runs.counted().stream().filter(WeighedRun::clean).count()),
                new TestedText(runs, coverage).rows());
    }

    /** Returns {@code 2026-12-21 14:05 to 16:40 UTC}. */
    public String testedText() {
        return tested.map(period -> {
                    String first = Times.minute(period.first());
                    String last = Times.minute(period.last());
                    String day = first.substring(0, first.indexOf(' ') + 1);
                    return first + (first.equals(last) ? "" : " to " + last.replace(day, "")) + " UTC";
                })
                .orElse(coverage.runs() == 0 ? "no run counts" : "not recorded");
    }
}
