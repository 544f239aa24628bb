package io.minos.scenarios.campaign;

import io.minos.reports.Reports;
import io.minos.reports.document.Markup;
import io.minos.reports.finding.Triage;
import io.minos.scenarios.pool.Ending;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * {@code junit.xml} of a campaign: a test case for each run. A finding that no baseline accepts is a failure, and any
 * other run that is no pass is an error.
 */
final class CampaignJunit {
    private static final String FAILURE = "failure";
    private static final String ERROR = "error";
    private static final String SKIPPED = "skipped";

    private CampaignJunit() {}

    static String xml(CampaignState campaign, CampaignFindings findings, List<String> gaps) {
        List<CampaignRun> runs = campaign.runs().stream()
                .filter(run -> run.ending() != Ending.ELSEWHERE)
                .toList();
        List<Shard> missing = campaign.missingShards();
        boolean passes = campaign.outcome() == Ending.VALID;
        List<String> elements =
                runs.stream().flatMap(run -> element(run, passes).stream()).toList();
        String suite = "minos." + campaign.suite();
        Markup xml = new Markup().raw("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
        xml.open(
                        "testsuite",
                        "name",
                        suite,
                        "time",
                        seconds(runs.stream().mapToLong(CampaignRun::loadMillis).sum()),
                        "tests",
                        runs.size() + missing.size(),
                        "errors",
                        Collections.frequency(elements, ERROR) + missing.size(),
                        "skipped",
                        Collections.frequency(elements, SKIPPED),
                        "failures",
                        Collections.frequency(elements, FAILURE))
                .line();
        for (CampaignRun run : runs) {
            xml.open(
                    "testcase",
                    "name",
                    run.name(),
                    "classname",
                    suite + "." + run.scenario(),
                    "time",
                    seconds(run.loadMillis()));
            element(run, passes).ifPresent(element -> result(xml, element, run.outcome(), text(run, findings.of(run))));
            if (!run.skippedFaults().isEmpty()) {
                xml.line().leaf("system-out", "Skipped faults: " + run.skippedFaults());
            }
            xml.close();
        }
        for (Shard shard : missing) {
            xml.open("testcase", "name", "shard " + shard, "classname", suite, "time", seconds(0));
            result(xml, ERROR, Ending.MISSING, List.of("The shard is missing."));
            xml.close();
        }
        if (!gaps.isEmpty()) {
            xml.leaf("system-out", String.join("\n", gaps));
        }
        return xml.close().toString();
    }

    /** @param passes whether the whole passes, which a hunt does in spite of a few UNKNOWN runs */
    private static Optional<String> element(CampaignRun run, boolean passes) {
        if (run.ending() == Ending.VALID) {
            return Optional.empty();
        } else if (passes || run.outcome() == Ending.VALID) {
            return Optional.of(SKIPPED);
        }
        return Optional.of(run.outcome() == Ending.INVALID ? FAILURE : ERROR);
    }

    private static List<String> text(CampaignRun run, Triage triage) {
        if (triage.all().isEmpty()) {
            return List.of(run.reason());
        }
        List<String> lines = new ArrayList<>(List.of(
                (triage.sentence() + " "
                                + (run.doubt().isEmpty()
                                        ? triage.all().get(0).finding().summary()
                                        : run.reason()))
                        .strip(),
                ""));
        triage.all()
                .forEach(item -> lines.add((item.id() + " – " + item.finding().title() + ". " + item.note()).strip()));
        lines.addAll(List.of(
                "", "Report: " + CampaignDirectory.RUNS + "/" + run.name() + "/" + Reports.HTML, "Fingerprints:"));
        lines.addAll(run.fingerprints());
        return lines;
    }

    /** GitLab shows the element's text and not its message. Without a text it shows the attributes as a Ruby hash. */
    private static void result(Markup xml, String element, Ending type, List<String> lines) {
        if (element.equals(SKIPPED)) {
            xml.line().leaf(element, String.join("\n", lines), "message", lines.get(0));
        } else {
            xml.line().leaf(element, String.join("\n", lines), "message", lines.get(0), "type", type.name());
        }
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.3f", millis / 1e3);
    }
}
