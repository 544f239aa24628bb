package io.minos.reports.gate;

import static io.minos.reports.text.JsonReports.object;

import io.minos.reports.finding.TriageJson;
import io.minos.reports.text.JsonReports;
import java.util.Locale;
import java.util.Map;

/** {@code gate.json}: the decision for programs. */
final class GateJson {
    private static final int FORMAT_VERSION = 1;

    private GateJson() {}

    static String of(Decision decision) {
        return JsonReports.text(object(
                "formatVersion", FORMAT_VERSION,
                "decision", decision.words().toLowerCase(Locale.ROOT).replace(' ', '-'),
                "exitCode", decision.verdict().exitCode(),
                "headline", decision.headline(),
                "sentence", decision.sentence(),
                "policy", decision.policy(),
                "day", decision.day().toString(),
                "cleanRuns", decision.clean().runs(),
                "candidates",
                        decision.candidates().stream()
                                .map(summary -> candidate(summary, decision))
                                .toList(),
                "triage", TriageJson.of(decision.triage()),
                "findings", decision.findings(),
                "waivers", decision.waivers().stream().map(GateJson::waiver).toList(),
                "runs", decision.runs().stream().map(GateJson::run).toList()));
    }

    private static Map<String, Object> candidate(CandidateSummary summary, Decision decision) {
        Map<String, Object> candidate = object(
                "store",
                summary.candidate().store(),
                "version",
                summary.candidate().version(),
                "sha256",
                summary.candidate().sha256());
        summary.tested()
                .ifPresent(period -> candidate.putAll(object(
                        "firstStarted",
                        period.first().toString(),
                        "lastStarted",
                        period.last().toString())));
        candidate.putAll(object(
                "countedRuns",
                summary.coverage().runs(),
                "cleanRuns",
                summary.clean().runs(),
                "notes",
                decision.caveats().stream().map(Finding::says).distinct().toList(),
                "coverage",
                summary.coverage().rows()));
        return candidate;
    }

    private static Map<String, Object> run(ListedRun listed) {
        Map<String, Object> run = object(
                "run",
                listed.directory(),
                "build",
                listed.build(),
                "scenario",
                listed.scenario(),
                "seed",
                listed.seed(),
                "outcome",
                listed.outcome().text(),
                "counted",
                listed.counted(),
                "why",
                listed.why());
        listed.started().ifPresent(started -> run.put("started", started.toString()));
        listed.duration().ifPresent(duration -> run.put("durationMillis", duration.toMillis()));
        return run;
    }

    private static Map<String, Object> waiver(WaiverUse use) {
        return object(
                "fingerprint",
                use.waiver().fingerprint(),
                "reason",
                use.waiver().reason(),
                "owner",
                use.waiver().owner(),
                "until",
                use.waiver().lastDay(),
                "state",
                use.state().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                "runs",
                use.runs(),
                "matching",
                use.waiver().matching(),
                "finding",
                use.waiver().finding(),
                "doubt",
                use.waiver().doubt());
    }
}
