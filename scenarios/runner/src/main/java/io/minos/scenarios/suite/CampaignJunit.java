package io.minos.scenarios.suite;

import io.minos.reports.plot.Markup;
import java.util.List;
import java.util.Locale;

/** {@code junit.xml} of a campaign: a test case for each run. What is not valid is red: INVALID is a failure, all else an error. */
final class CampaignJunit {
    private CampaignJunit() {}

    static String xml(CampaignState campaign) {
        List<CampaignRun> runs = campaign.runs().stream().filter(run -> run.ending() != Ending.ELSEWHERE).toList();
        List<Shard> missing = campaign.missingShards();
        long failures = runs.stream().filter(run -> run.ending() == Ending.INVALID).count();
        long valid = runs.stream().filter(run -> run.ending() == Ending.VALID).count();
        boolean toleratesUnknown = campaign.isHunt() && campaign.ending() == Ending.VALID;
        long skipped = toleratesUnknown ? runs.size() - valid : 0;
        String suite = "minos." + campaign.suite();
        Markup xml = new Markup().raw("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
        xml.open("testsuite", "name", suite, "time", seconds(runs.stream().mapToLong(CampaignRun::loadMillis).sum()), "tests", runs.size() + missing.size(),
                "errors", runs.size() + missing.size() - valid - failures - skipped, "skipped", skipped, "failures", failures).line();
        runs.forEach(run -> write(xml, suite, run, toleratesUnknown));
        missing.forEach(shard -> xml.open("testcase", "name", "shard " + shard, "classname", suite, "time", seconds(0)).line()
                .empty("error", "message", "The shard is missing.", "type", Ending.MISSING.name()).close());
        return xml.close().toString();
    }

    private static void write(Markup xml, String suite, CampaignRun run, boolean toleratesUnknown) {
        xml.open("testcase", "name", run.name(), "classname", suite + "." + run.scenario(), "time", seconds(run.loadMillis()));
        if (run.ending() == Ending.UNKNOWN && toleratesUnknown) {
            xml.line().empty("skipped", "message", run.sentence());
        } else if (run.ending() != Ending.VALID) {
            xml.line().leaf(run.ending() == Ending.INVALID ? "failure" : "error", String.join("\n", run.fingerprints()), "message", run.sentence(), "type", run.ending().name());
        }
        if (!run.skippedFaults().isEmpty()) {
            xml.line().leaf("system-out", "Skipped faults: " + run.skippedFaults());
        }
        xml.close();
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.3f", millis / 1e3);
    }
}
