package io.minos.reports.gate;

import static io.minos.reports.text.JsonReports.object;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.document.Markup;
import io.minos.reports.text.JsonReports;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.ToIntFunction;

/**
 * {@code gate.sarif}, version 2.1.0: what keeps the release back, as alerts on the policy's file. It follows GitHub's
 * "SARIF support for code scanning". GitHub tells alerts apart by rule, file and {@code primaryLocationLineHash}, and
 * ignores other fingerprints, so each alert has a rule and a hash of its own that stay the same from build to build.
 * GitHub also ignores {@code suppressions}, so a waived violation is no result, which closes its alert.
 */
final class GateSarif {
    /** GitHub's limit for a description is 1,024 characters. */
    private static final int TITLE_MAX = 800;

    private GateSarif() {}

    /**
     * @param uri of the policy's file, from the root of the repository
     * @param line returns the line of the policy that a finding is about
     */
    static String of(Decision decision, String uri, ToIntFunction<Finding> line) {
        Map<String, List<Finding>> alerts =
                decision.reasons().stream().collect(groupingBy(GateSarif::ruleId, LinkedHashMap::new, toList()));
        Map<String, Object> run = object(
                "tool",
                        object(
                                "driver",
                                object(
                                        "name",
                                        "Minos",
                                        "rules",
                                        alerts.values().stream()
                                                .map(same -> rule(same.get(0)))
                                                .toList())),
                "results",
                        alerts.values().stream()
                                .map(same -> result(same, uri, line))
                                .toList());
        return JsonReports.text(object(
                "$schema", "https://json.schemastore.org/sarif-2.1.0.json", "version", "2.1.0", "runs", List.of(run)));
    }

    private static String ruleId(Finding finding) {
        return finding.rule()
                + (finding.subject().isEmpty() ? "" : "/" + finding.subject())
                + (finding.target().isEmpty() ? "" : "/" + finding.target());
    }

    private static Map<String, Object> rule(Finding finding) {
        String title = plain(finding.title());
        title = title.substring(0, Math.min(title.length(), TITLE_MAX));
        boolean violation = finding.rule().equals(Finding.VIOLATIONS);
        return object(
                "id",
                ruleId(finding),
                "shortDescription",
                object("text", title),
                "fullDescription",
                object(
                        "text",
                        (violation ? "A run failed: " : "A demand of the release gate is not met: ") + title + "."),
                "help",
                object(
                        "text",
                        violation
                                ? "Open the run's report.html for the counterexample. Fix the store, or waive the finding."
                                : "Open gate.html: it lists every run, and why it counts or does not."));
    }

    /** @param same findings with one rule; the gravest comes first */
    private static Map<String, Object> result(List<Finding> same, String uri, ToIntFunction<Finding> line) {
        Finding first = same.get(0);
        int start = line.applyAsInt(first);
        Map<String, Object> region = object("startLine", start, "startColumn", 1, "endLine", start, "endColumn", 2);
        String hash =
                UUID.nameUUIDFromBytes(ruleId(first).getBytes(UTF_8)).toString().replace("-", "");
        return object(
                "ruleId",
                ruleId(first),
                "level",
                first.verdict() == Verdict.UNKNOWN ? "warning" : "error",
                "message",
                object(
                        "text",
                        plain(first.title() + ": "
                                + same.stream().map(Finding::text).collect(joining(" ")))),
                "locations",
                List.of(object("physicalLocation", object("artifactLocation", object("uri", uri), "region", region))),
                "partialFingerprints",
                object("primaryLocationLineHash", hash + ":1", "minosGate/v1", first.title()));
    }

    /** Without links (§3.11.6) and placeholders (§3.11.5), whatever is in it. */
    private static String plain(String text) {
        return Markup.visible(text)
                .replaceAll("[\\\\\\[\\]]", "\\\\$0")
                .replace("{", "{{")
                .replace("}", "}}");
    }
}
