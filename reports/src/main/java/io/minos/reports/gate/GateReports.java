package io.minos.reports.gate;

import io.minos.reports.JunitXml;
import io.minos.reports.JunitXml.Case;
import io.minos.reports.Reports;
import io.minos.reports.document.Markdown;
import io.minos.reports.document.Page;
import io.minos.reports.document.Resources;
import io.minos.reports.summary.OutputDirectory;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a decision for people, for build servers and for programs. */
public final class GateReports {
    public static final String HTML = "gate.html";
    public static final String MARKDOWN = "gate.md";
    public static final String JSON = "gate.json";
    public static final String SARIF = "gate.sarif";
    /** The reports that only a gate writes. */
    public static final List<String> OWN = List.of(JSON, HTML, MARKDOWN, SARIF);

    private GateReports() {}

    /**
     * Writes all reports, each whole or not at all, in place of older ones.
     *
     * @param directory there already
     * @param line returns the line of the policy's file that a finding is about
     * @param warn gets a sentence for each file that stays, because it is a run's or the user's
     */
    public static void write(Path directory, Decision decision, ToIntFunction<Finding> line, Consumer<String> warn)
            throws IOException {
        var out = new OutputDirectory(directory);
        out.write(JSON, GateJson.of(decision), warn);
        out.write(
                HTML,
                Page.html(
                        decision.headline() + ": " + decision.sentence(),
                        Resources.text(GatePage.class, "gate.css"),
                        GatePage.of(decision, links(directory, decision))),
                warn);
        // The summary of a CI job is shown apart from the runs' files, so it has no links to them.
        String markdown = Markdown.of(GatePage.of(decision, Map.of()));
        out.write(MARKDOWN, markdown, warn);
        out.write(SARIF, GateSarif.of(decision, uri(fromHere(decision.policy())), line), warn);
        out.write(Reports.SUMMARY, markdown, warn);
        out.write(Reports.JUNIT, junit(decision), warn);
    }

    /** Has one test case for each finding. A demand that is not met is an error, and a violation is a failure. */
    private static String junit(Decision decision) {
        Map<String, Object> properties = new LinkedHashMap<>();
        properties.put("decision", decision.words());
        properties.put("headline", decision.headline());
        decision.candidates()
                .forEach(summary -> properties.put(
                        "candidate " + summary.candidate().id(),
                        summary.candidate().sha256()));
        properties.put("policy", decision.policy());
        properties.put("day", decision.day());
        decision.waivers()
                .forEach(use -> properties.put("waiver " + use.waiver().subject(), use.says()));
        return JunitXml.of(
                "minos.gate",
                properties,
                decision.findings().stream()
                        .map(finding -> new Case(
                                finding.rule(), finding.title(), 0, finding.verdict(), finding.says(), finding.text()))
                        .toList());
    }

    /** Deletes the reports of an earlier decision, so that a gate that fails does not leave an old SHIP behind. */
    public static void withdraw(Path directory) throws IOException {
        var out = new OutputDirectory(directory);
        if (Files.exists(directory.resolve(JSON))) out.withdraw(List.of(Reports.SUMMARY, Reports.JUNIT));
        out.withdraw(OWN);
    }

    /** GitHub finds a file by its path from the root of the repository, which is where a job's commands run. */
    private static String fromHere(String file) {
        Path here = absolute(Path.of(""));
        Path path = absolute(Path.of(file));
        return path.startsWith(here) ? here.relativize(path).toString() : path.toString();
    }

    /** Where the reports of the runs lie, seen from the page, so that all can be moved together. */
    private static Map<String, String> links(Path directory, Decision decision) {
        List<String> runs = Stream.concat(
                        decision.runs().stream().map(ListedRun::directory),
                        decision.findings().stream()
                                .flatMap(finding -> finding.places().stream())
                                .map(Finding.Place::run))
                .distinct()
                .toList();
        return runs.stream()
                .filter(run -> Files.exists(Path.of(run, Reports.HTML)))
                .collect(Collectors.toMap(
                        run -> run,
                        run -> uri("./" + absolute(directory).relativize(absolute(Path.of(run, Reports.HTML))))));
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    /** A path as links have it. */
    static String uri(String path) {
        try {
            return new URI(null, null, path, null).toASCIIString();
        } catch (URISyntaxException impossible) { // any path is one, once it is quoted
            throw new IllegalStateException(impossible);
        }
    }
}
