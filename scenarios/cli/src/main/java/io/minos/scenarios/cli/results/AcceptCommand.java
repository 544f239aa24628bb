package io.minos.scenarios.cli.results;

import io.minos.checker.history.HarnessFailure;
import io.minos.reports.FileProblem;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.finding.Triage;
import io.minos.reports.finding.TriageText;
import io.minos.reports.runs.RecordedRuns;
import io.minos.scenarios.cli.common.FileFormat;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.gate.baseline.BaselineFile;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "accept",
        description = {
            "Adds the findings of runs to a baseline.",
            "They then no longer fail a command that is given the baseline. Without --reason, it only lists the findings."
        },
        footer = {
            "  minos accept runs --baseline baseline.yaml",
            "  minos accept runs --baseline baseline.yaml --reason 'fixed in the next release'",
            "  minos accept runs --baseline baseline.yaml --only lost-write --reason 'bug 12'",
            "",
            "Exit codes: 0 done, 254 usage error, 255 harness error."
        })
public final class AcceptCommand extends Subcommand {

    @Parameters(arity = "1..*", paramLabel = "DIR", description = "Directories of runs, campaigns or hunts.")
    private List<Path> directories = List.of();

    @Option(
            names = "--baseline",
            paramLabel = "FILE",
            required = true,
            description = "The baseline, which is created if it does not exist.")
    private Path file;

    @Option(names = "--reason", paramLabel = "TEXT", description = "Why the findings are accepted.")
    private @Nullable String reason;

    @Option(
            names = "--until",
            paramLabel = "DAY",
            description = "The last day on which they are accepted, such as 2030-06-30 (default: no expiry).")
    private @Nullable String until;

    @Option(
            names = "--only",
            paramLabel = "FINDING",
            description = "Accept only the finding of this name. Repeat it for several.")
    private List<String> only = List.of();

    @Override
    public Integer call() throws IOException {
        if (reason != null && reason.isBlank()) {
            throw new ScenarioException("--reason is empty; say why the findings are accepted");
        }
        String lastDay = until == null ? "" : lastDay(until);
        Baseline baseline = BaselineFile.readOrEmpty(file);
        Map<String, List<RunFinding>> runs = findings();
        List<RunFinding> chosen =
                chosen(runs.values().stream().flatMap(List::stream).toList(), baseline);
        TriageText.console(Triage.of(runs, baseline)).forEach(line -> terminal().println(PlainText.line(line)));
        if (reason == null) {
            terminal()
                    .println(
                            chosen.stream().allMatch(baseline::accepts)
                                    ? "Nothing is new."
                                    : "Nothing was written. To accept the new findings, add --reason TEXT.");
            return 0;
        }
        List<Baseline.Accepted> added = baseline.missing(chosen, reason.strip(), lastDay);
        boolean isNew = !Files.exists(file);
        if (!added.isEmpty() || isNew) {
            try {
                BaselineFile.append(file, FileFormat.BASELINE.pointer(), added);
                if (isNew) FileFormat.BASELINE.writeSchemaBeside(file, terminal());
            } catch (IOException e) {
                throw new ScenarioException(
                        "cannot write " + file + ": " + FileProblem.in(e).orElse(e.toString()));
            }
        }
        terminal()
                .println(
                        added.isEmpty()
                                ? "There is nothing to add to " + file + "."
                                : "Added to " + file + ": "
                                        + added.stream()
                                                .map(entry -> entry.finding()
                                                        + (entry.with().isEmpty()
                                                                ? ""
                                                                : " with " + String.join(", ", entry.with()))
                                                        + (entry.until().isEmpty() ? "" : ", until " + entry.until()))
                                                .collect(Collectors.joining("; "))
                                        + ".");
        if (BaselineFile.read(file).entries().size() < baseline.entries().size() + added.size()) {
            terminal().println("An entry that was extended keeps its reason.");
        }
        TriageText.guesses(runs, added).forEach(line -> terminal().println(PlainText.line(line)));
        return 0;
    }

    private static String lastDay(String text) {
        try {
            if (BaselineFile.day(text).compareTo(BaselineFile.today()) >= 0) {
                return text;
            }
        } catch (IllegalArgumentException e) {
            throw new ScenarioException("--until must be a day such as 2030-06-30, not \"" + text + "\"");
        }
        throw new ScenarioException("--until " + text + " has passed; give a later day");
    }

    private Map<String, List<RunFinding>> findings() {
        try {
            RecordedRuns found = RecordedRuns.in(directories);
            found.unusable().forEach(run -> terminal().println("Skipped " + run.directory() + ". " + run.why()));
            if (found.runs().isEmpty()) {
                throw new ScenarioException("none of the runs has a result that can be read");
            }
            Map<String, List<RunFinding>> runs = new LinkedHashMap<>();
            Stream.concat(found.runs().stream(), found.copied().stream())
                    .forEach(run -> runs.put(run.directory().toString(), RunFindings.of(run.judgement())));
            return runs;
        } catch (HarnessFailure e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    private List<RunFinding> chosen(List<RunFinding> findings, Baseline baseline) {
        Set<String> names = new TreeSet<>();
        List<RunFinding> chosen = new ArrayList<>();
        for (RunFinding finding : findings) {
            Triage own = Triage.of(Map.of("", List.of(finding)), baseline);
            own.all().forEach(item -> names.add(item.id()));
            List<String> aliases = finding.aliases().stream()
                    .filter(only::contains)
                    .filter(name ->
                            findings.stream().noneMatch(other -> other.id().equals(name)))
                    .toList();
            names.addAll(aliases);
            if (only.isEmpty()
                    || !aliases.isEmpty()
                    || own.fresh().stream().anyMatch(item -> only.contains(item.id()))) {
                chosen.add(finding);
            }
        }
        only.stream().filter(name -> !names.contains(name)).findFirst().ifPresent(name -> {
            throw new ScenarioException("--only: these runs have no finding \"" + name + "\"; they have "
                    + (names.isEmpty() ? "none" : String.join(", ", names)));
        });
        return chosen;
    }
}
