package io.minos.reports;

import io.minos.checker.measure.plan.PlanAccount;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Table;
import io.minos.reports.plot.Units;
import io.minos.reports.series.Series;
import io.minos.reports.text.PlanText;
import java.util.Map;

/** Shows the run in a few figures, its settings, and the commands that repeat it. */
record RunSection(Markup page, Judgement judgement, RunFacts facts) {
    void write(Series series) {
        page.group("div", "tiles", () -> tiles(series));
        judgement.experiment().sentences().forEach(page::paragraph);
        plan();
        Map<String, String> settings = facts.readable();
        if (series.watchEvents() > 0) settings.put("Events to watchers", Units.count(series.watchEvents()));
        settings(settings, "Check this history again");
    }

    /** Writes what a long run has in place of that. */
    void writeOfSegments() {
        judgement.experiment().sentences().forEach(sentence -> page.paragraph("In one segment: " + sentence));
        settings(facts.readable(), "Check all segments again");
    }

    private void settings(Map<String, String> settings, String recheck) {
        page.open("details", "class", "settings")
                .leaf("summary", "Settings, versions and digests")
                .group(
                        "dl",
                        "facts",
                        () -> settings.forEach((label, text) ->
                                page.open("div").term(label, text).close()))
                .close()
                .open("dl", "class", "commands");
        facts.again()
                .filter(command -> !command.equals(facts.recheck()))
                .ifPresent(command -> page.term("Run it again", Markup.code(command)));
        facts.recover().ifPresent(command -> page.term("Start the store on the crash's files", Markup.code(command)));
        page.term(recheck, Markup.code(facts.recheck())).close();
    }

    void plan() {
        Table table = page.table("narrow", "Plan", ">Planned", ">Happened");
        PlanAccount.in(judgement.run())
                .ifPresent(account -> new PlanText(account).rows().forEach(row -> table.row(row.stream())));
    }

    private void tiles(Series series) {
        page.tile(
                "Checks held",
                count(Verdict.VALID) + " of " + judgement.checks().size(),
                count(Verdict.INVALID) + " broken, " + count(Verdict.UNKNOWN) + " undecided"
                        + (judgement.skipped().isEmpty()
                                ? ""
                                : ", " + judgement.skipped().size() + " skipped"));
        int injected = judgement.injectedFaults().size();
        int never = judgement.faults().size() - injected;
        long effective =
                judgement.faults().stream().filter(FaultRecord::effective).count();
        page.tile(
                "Faults with effect",
                effective + " of " + injected,
                (injected == 0
                                ? "none recorded"
                                : effective == injected
                                        ? "each with evidence"
                                        : injected - effective + " without evidence")
                        + (never == 0 ? "" : "; " + never + " never injected"));
        Judgement.Counts counts = judgement.counts();
        long all = counts.operations();
        page.tile(
                "Operations",
                Units.count(all),
                Units.share(counts.ok(), all) + " ok, " + Units.share(counts.fail(), all) + " fail, "
                        + Units.share(counts.info(), all) + " info");
        judgement
                .availability()
                .load()
                .ifPresent(load -> page.tile(
                        "Median latency",
                        Units.duration(load.p50Nanos()),
                        "p99 " + Units.duration(load.p99Nanos()) + "; successes "
                                + Units.rate(load.perSecond(load.successes()))));
        var outages = judgement.availability().windows();
        long longest = outages.stream()
                .mapToLong(outage -> outage.toNanos() - outage.fromNanos())
                .max()
                .orElse(0);
        page.tile(
                "Longest outage", longest == 0 ? "–" : Units.duration(longest), Units.count(outages.size(), "window"));
        page.tile("Duration", Units.duration(series.durationNanos()), "of the whole history");
    }

    private long count(Verdict verdict) {
        return judgement.checks().stream()
                .filter(check -> check.verdict() == verdict)
                .count();
    }
}
