package io.minos.reports;

import io.minos.checker.measure.plan.PlanAccount;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.plot.Markup;
import io.minos.reports.plot.Units;
import io.minos.reports.series.Percentiles;
import io.minos.reports.text.PlanText;
import java.util.List;

/** The run in a few figures, what was run, and the commands to do it again. */
record RunSection(Markup page, RunReport report) {
    void write() {
        tiles();
        report.judgement().experiment().sentences().forEach(sentence -> page.leaf("p", sentence));
        PlanAccount.in(report.judgement().run()).ifPresent(account -> planTable(account));
        RunFacts facts = report.facts();
        page.open("details", "class", "settings").leaf("summary", "Settings, versions and digests");
        page.open("dl", "class", "facts");
        facts.readable().forEach((label, text) -> page.open("div").leaf("dt", label).leaf("dd", text).close());
        if (report.series().watchEvents() > 0) {
            page.open("div").leaf("dt", "Events to watchers").leaf("dd", Units.count(report.series().watchEvents())).close();
        }
        page.close().close();
        page.open("dl", "class", "commands");
        facts.again().filter(command -> !command.equals(facts.recheck())).ifPresent(command -> page.leaf("dt", "Run it again").open("dd").leaf("code", command).close());
        facts.recover().ifPresent(command ->
                page.leaf("dt", "Start the store on the crash's files").open("dd").leaf("code", command).close());
        page.leaf("dt", "Check this history again").open("dd").leaf("code", facts.recheck()).close();
        page.close();
    }

    private void planTable(PlanAccount account) {
        page.open("div", "class", "scroll").open("table", "class", "narrow");
        TableHead.write(page, "Plan", ">Planned", ">Happened");
        page.open("tbody");
        for (List<String> row : new PlanText(account).rows()) {
            page.open("tr").leaf("td", row.get(0));
            page.leaf("td", row.get(1), "class", "number").leaf("td", row.get(2), "class", "number").close();
        }
        page.close().close().close();
    }

    private void tiles() {
        Judgement judgement = report.judgement();
        Judgement.Counts counts = judgement.counts();
        long longest = judgement.availability().windows().stream().mapToLong(w -> w.toNanos() - w.fromNanos()).max().orElse(0);
        page.open("div", "class", "tiles");
        tile("Checks held", count(Verdict.VALID) + " of " + judgement.checks().size(), count(Verdict.INVALID) + " broken, " + count(Verdict.UNKNOWN) + " undecided"
                + (judgement.skipped().isEmpty() ? "" : ", " + judgement.skipped().size() + " skipped"));
        faultsTile();
        tile("Operations", Units.count(counts.operations()), Units.share(counts.ok(), counts.operations()) + " ok, "
                + Units.share(counts.fail(), counts.operations()) + " fail, " + Units.share(counts.info(), counts.operations()) + " info");
        latencyTile(report.series().latency());
        tile("Longest outage", longest == 0 ? "–" : Units.duration(longest), Units.count(judgement.availability().windows().size(), "window"));
        tile("Duration", Units.duration(report.series().durationNanos()), "of the whole history");
        page.close();
    }

    private long count(Verdict verdict) {
        return report.judgement().checks().stream().filter(check -> check.verdict() == verdict).count();
    }

    private void faultsTile() {
        int all = report.judgement().injectedFaults().size();
        int never = report.judgement().faults().size() - all;
        long effective = report.judgement().faults().stream().filter(FaultRecord::effective).count();
        tile("Faults with effect", effective + " of " + all, (all == 0 ? "none recorded" : effective == all ? "each with evidence" : all - effective + " without evidence")
                + (never == 0 ? "" : "; " + never + " never injected"));
    }

    private void latencyTile(Percentiles ok) {
        if (ok.count() == 0) {
            tile("Median latency", "–", "no ok operation");
        } else {
            tile("Median latency", Units.duration(ok.p50Nanos()), "p99 " + Units.duration(ok.p99Nanos()) + ", max " + Units.duration(ok.maxNanos()));
        }
    }

    private void tile(String name, String figure, String note) {
        page.open("div", "class", "tile").leaf("p", name, "class", "name").leaf("p", figure, "class", "figure").leaf("p", note, "class", "note").close();
    }
}
