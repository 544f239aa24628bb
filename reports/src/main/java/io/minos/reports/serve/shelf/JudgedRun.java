package io.minos.reports.serve.shelf;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.Headline;
import io.minos.reports.RunFacts;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.Triage;
import io.minos.reports.runs.Candidate;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.Violation;
import java.time.Instant;
import java.util.List;

/**
 * What a list says of a run: at most a few kilobytes, where its judgement may have megabytes.
 *
 * @param began if the run does not say when, the time of its judgement
 * @param sentence what the verdict rests on
 * @param fingerprints of its violations
 * @param identity the same for copies of one run
 * @param triage its findings, divided as in its own reports
 * @param sha256 the first digits of its program's digest; empty if it recorded none
 */
public record JudgedRun(
        String path,
        Instant began,
        Subject subject,
        Verdict verdict,
        String sentence,
        long operations,
        List<String> fingerprints,
        Figures figures,
        String identity,
        Triage triage,
        String sha256)
        implements Shelved {
    public JudgedRun {
        fingerprints = List.copyOf(fingerprints);
    }

    static JudgedRun of(String path, Instant judged, RecordedRun run) {
        Subject subject = Subject.of(run::fact);
        Triage triage = Triage.of(run.judgement());
        return new JudgedRun(
                path,
                RunFacts.began(run.judgement().run()).orElse(judged),
                subject,
                run.judgement().verdict(),
                Headline.of(run.judgement()).sentence(),
                run.judgement().counts().operations(),
                Violation.of(run.judgement()).stream()
                        .map(violation -> violation.fingerprint().toString())
                        .toList(),
                Figures.of(run.judgement()),
                run.identity(),
                new Triage(Baseline.NONE, triage.fresh(), triage.known(), List.of()),
                Candidate.abbreviated(run.fact(Provenance.SHA256)));
    }
}
