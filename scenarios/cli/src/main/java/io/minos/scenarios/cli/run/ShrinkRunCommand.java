package io.minos.scenarios.cli.run;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.verdict.Violations;
import io.minos.reports.Reports;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.finding.Triage;
import io.minos.reports.runs.Provenance;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.cli.common.StoreCommand;
import io.minos.scenarios.cli.common.VerboseOption;
import io.minos.scenarios.launch.PlantedBugOfRun;
import io.minos.scenarios.launch.RunSeries;
import io.minos.scenarios.launch.ShrinkRuns;
import io.minos.scenarios.launch.SideBySide;
import io.minos.scenarios.launch.console.Interruption;
import io.minos.scenarios.launch.console.ProgressLine;
import io.minos.scenarios.launch.console.Screen;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.os.terminal.Brief;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioContent;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.Template;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.shrink.ScenarioSize;
import io.minos.scenarios.shrink.ShrinkResult;
import io.minos.scenarios.shrink.Shrinking;
import io.minos.scenarios.shrink.Symptom;
import io.minos.scenarios.sweep.RecoverySweep;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "shrink",
        description = {
            "Shrinks an INVALID run to a smaller scenario.",
            "It looks for a few explicit faults that bring the violation about on real processes, measures how often "
                    + "they do, and drafts a bug report."
        },
        footer = {
            "  minos shrink runs/20260101-120000-default-7",
            "  minos shrink runs/mine --finding lost-write --time-limit 5m --out lost",
            "",
            "Exit codes: 1 the violation was reproduced, 2 it was not, 254 usage error,",
            "  255 harness error."
        })
public final class ShrinkRunCommand extends StoreCommand {
    @Parameters(index = "0", paramLabel = "RUN", description = "Directory of an INVALID run or sweep.")
    private Path run;

    @Option(
            names = "--finding",
            paramLabel = "NAME",
            description = "Name of the finding to reproduce, or a part of it (default: the gravest new finding).")
    private @Nullable String finding;

    @Option(
            names = "--fingerprint",
            paramLabel = "TEXT",
            description = "Reproduce a violation with this fingerprint, or a prefix of it, instead of a finding.")
    private String wanted = "";

    @Option(
            names = "--matching",
            paramLabel = "TEXT",
            description = "Text that a node must log when it crashes, or '' for any (default: the message of the run's "
                    + "first crash).")
    private @Nullable String matching;

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            defaultValue = "10m",
            description = "Total time for shrinking, including the runs that measure the reproduction rate "
                    + "(default: ${DEFAULT-VALUE}).")
    private String timeLimit;

    @Option(
            names = "--jobs",
            paramLabel = "N",
            description = "Run this many clusters at once, up to 32 (default: one more while a processor is idle, if "
                    + "the clusters keep to their own ports and directories).")
    private @Nullable Integer jobs;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "New or empty directory for the result (default: runs/<time>-shrink-<scenario>).")
    private @Nullable Path out;

    /**
     * What shrinking preserves.
     *
     * @param options the options that choose it again
     * @param notes lines about the other choices
     */
    private record Subject(String name, String options, List<String> notes, Function<Scenario, Shrinking> shrinking) {}

    @Mixin
    private VerboseOption verbose;

    @Override
    protected Optional<Path> storedRun() throws IOException {
        return Optional.of(stateOfSweep().orElse(run));
    }

    @Override
    protected int perform() throws Exception {
        run = stateOfSweep().orElse(run);
        Judgement judgement = Shrinking.judgement(run);
        try (var bug = PlantedBugOfRun.of(judgement)) {
            return shrink(judgement);
        }
    }

    /** The directory of a sweep stands for its first INVALID run, or for the first that has the wanted finding. */
    private Optional<Path> stateOfSweep() throws IOException {
        Path states = run.resolve(RecoverySweep.STATES);
        if (Files.exists(run.resolve(Reports.RESULT)) || !Files.isDirectory(run.resolve(RecoverySweep.RECORDING))) {
            return Optional.empty();
        }
        try (Stream<Path> all = Files.isDirectory(states) ? Files.list(states) : Stream.empty()) {
            return Optional.of(Stream.concat(
                            Stream.of(run.resolve(RecoverySweep.RECORDING)),
                            all.sorted(Comparator.comparing(
                                            (Path state) -> state.toString().length())
                                    .thenComparing(state -> state)))
                    .filter(state -> Files.exists(state.resolve(Reports.RESULT)))
                    .filter(state -> RunFindings.of(JudgementFile.read(state.resolve(Reports.RESULT))).stream()
                            .anyMatch(this::isWanted))
                    .findFirst()
                    .orElseThrow(() -> new ScenarioException("no crash state of the sweep " + run + " has "
                            + (finding == null ? "a violation" : "the finding " + finding)
                            + "; its report lists them")));
        }
    }

    private boolean isWanted(RunFinding one) {
        return finding == null || one.id().contains(finding) || one.aliases().contains(finding);
    }

    private int shrink(Judgement judgement) {
        Duration budget = RunOptions.duration(timeLimit);
        Subject subject = wanted.isEmpty() && matching == null ? byFinding(judgement) : bySymptom(judgement);
        Scenario scenario = scenario(judgement);
        Shrinking shrinking = subject.shrinking().apply(scenario);
        new ShrinkRuns(ENVIRONMENT).requireRunnable(scenario, judgement);
        var runs = new SideBySide(
                ENVIRONMENT,
                scenario,
                jobs == null ? OptionalInt.empty() : OptionalInt.of(jobs),
                notice -> terminal().println(PlainText.line(notice)));
        Path directory = RunSeries.directory("shrink-" + scenario.name(), out);
        PrintWriter terminal = terminal();
        Screen.row(
                terminal,
                "",
                "shrinking " + subject.name() + " for up to " + timeLimit + ": "
                        + ScenarioSize.of(scenario).line());
        subject.notes().forEach(note -> Screen.row(terminal, "", note));
        ShrinkResult result;
        try (var interruption = new Interruption(terminal, () -> "the smallest scenario so far is in " + directory);
                var progress = ProgressLine.of("repeating the run", terminal)) {
            result = shrinking
                    .within(budget)
                    .sideBySide(runs)
                    .reportingTo(line -> show(line, progress))
                    .into(directory, runs);
        }
        Screen.brief(terminal)
                .ifPresentOrElse(
                        screen -> screen.show(brief -> conclude(result, subject, brief)),
                        () -> conclude(result, subject, terminal));
        if (result.failure().isPresent()) {
            throw new HarnessFailure("shrinking ended early, since its runs failed: "
                    + result.failure().get());
        }
        return (result.repeated() ? Verdict.INVALID : Verdict.UNKNOWN).exitCode();
    }

    /** A sentence is meant to stay. The other lines form a table of the runs, whose rows begin with the time. */
    private void show(String line, ProgressLine progress) {
        if (line.isBlank() || Character.isLetter(line.charAt(0))) {
            terminal().println(line);
        } else if (Character.isDigit(line.strip().charAt(0))) {
            progress.step("after " + line.strip().replaceFirst("^\\S+ +", "").replaceAll("  +", ", "), line);
        } else {
            Screen.detail(terminal(), line);
        }
    }

    private Subject byFinding(Judgement judgement) {
        List<RunFinding> all =
                Triage.of(judgement).all().stream().map(Triage.Item::finding).toList();
        String ids = all.stream().map(each -> NextCommands.quoted(each.id())).collect(Collectors.joining(", "));
        String id = all.stream()
                .filter(this::isWanted)
                .min(Comparator.comparing(each -> !each.id().equals(finding)))
                .orElseThrow(() -> new ScenarioException(run + " has no finding " + finding + "; it has " + ids))
                .id();
        return new Subject(
                id,
                "--finding " + NextCommands.quoted(id),
                all.size() > 1 ? List.of("--finding chooses among the run's findings: " + ids) : List.of(),
                scenario -> Shrinking.ofFinding(run, id, scenario));
    }

    private Subject bySymptom(Judgement judgement) {
        if (finding != null) {
            throw new ScenarioException("--finding excludes --fingerprint and --matching; keep one or the others");
        }
        List<Violations> all = Shrinking.violations(judgement);
        Symptom symptom = symptom(all, judgement);
        String name = symptom.fingerprint().toString();
        List<String> notes = new ArrayList<>();
        if (all.size() > 1 && !name.equals(wanted)) {
            notes.add("--fingerprint chooses among the run's violations:");
            all.forEach(each -> notes.add(String.format(Locale.ROOT, "%,8d  %s", each.count(), each.fingerprint())));
        }
        if (!symptom.message().isEmpty()) {
            notes.add("only crashes with this message count (--matching): " + symptom.message());
        }
        return new Subject(
                name,
                "--fingerprint " + NextCommands.quoted(name)
                        + (symptom.message().isEmpty() ? "" : " --matching " + NextCommands.quoted(symptom.message())),
                notes,
                scenario -> Shrinking.of(run, symptom, scenario));
    }

    private Symptom symptom(List<Violations> all, Judgement judgement) {
        if (all.isEmpty()) {
            throw new ScenarioException(run + " lists no fingerprints; 'minos recheck' adds them");
        } else if (matching == null) {
            var any = new Symptom(chosen(all), "");
            return any.exampleIn(judgement)
                    .map(example -> Symptom.of(any.fingerprint(), example.summary()))
                    .orElse(any);
        }
        String text = matching;
        List<Violations> withText = all.stream()
                .filter(each -> new Symptom(each.fingerprint(), text)
                        .exampleIn(judgement)
                        .isPresent())
                .toList();
        if (withText.isEmpty()) {
            throw new ScenarioException(
                    run + " has no crash whose message contains '" + text + "'; its report lists the crashes");
        }
        return new Symptom(chosen(withText), text);
    }

    /**
     * Of those that match, this takes the first check's most frequent one, which is the likeliest to recur. A stack trace
     * has more lines than its crash, but says less.
     */
    private Fingerprint chosen(List<Violations> all) {
        List<Violations> named = all.stream()
                .filter(each -> each.fingerprint().toString().startsWith(wanted))
                .toList();
        return named.stream()
                .filter(each -> each.fingerprint()
                        .promise()
                        .equals(named.get(0).fingerprint().promise()))
                .max(Comparator.<Violations, Boolean>comparing(
                                each -> each.fingerprint().toString().equals(wanted))
                        .thenComparing(each -> !Symptom.isStackTrace(each.fingerprint()))
                        .thenComparingLong(Violations::count))
                .map(Violations::fingerprint)
                .orElseThrow(() -> new ScenarioException(run + " has no violation " + wanted + "; it has "
                        + all.stream()
                                .map(each -> each.fingerprint().toString())
                                .collect(Collectors.joining(", "))));
    }

    /** A run that has no scenario in its directory may still name it in its command, with a digest to check it by. */
    private Scenario scenario(Judgement judgement) {
        Path file = run.resolve(ScenarioCopy.FILE);
        if (Files.exists(file)) {
            return ScenarioFile.read(file);
        }
        var provenance = new Provenance(judgement.run());
        String refusal = run + " has no " + ScenarioCopy.FILE + ", and ";
        String remedy = "; repeat the run with this version of Minos, and shrink that";
        var command = new RunCommand();
        Scenario scenario;
        try {
            String line = provenance.fact("command");
            List<String> words = line.isBlank() ? List.of() : Template.words(line);
            int verb = words.size() > 1 && words.get(1).equals("--mutant") ? 3 : 1;
            if (words.size() <= verb || !words.get(verb).equals("run")) {
                throw new IllegalArgumentException("it was not made by 'minos run'");
            }
            new CommandLine(command)
                    .setExpandAtFiles(false)
                    .parseArgs(words.subList(verb + 1, words.size()).toArray(String[]::new));
            Plan plan =
                    command.planner().plan(command.firstSource(), notice -> {}).plan();
            scenario = plan.scenario();
            String digest = Sha256.ofText(ScenarioContent.of(
                    command.planner().written(command.firstSource()),
                    scenario.with(plan.asked().workloads())));
            if (!provenance.scenarioSha256().isEmpty()
                    && !provenance.scenarioSha256().equals(digest)) {
                throw new IllegalArgumentException("the scenario " + scenario.name() + " has changed since");
            }
        } catch (IllegalArgumentException | CommandLine.ParameterException | ScenarioException e) {
            throw new ScenarioException(refusal + "its command does not lead to it (" + e.getMessage() + ")" + remedy);
        }
        return scenario;
    }

    private Optional<String> continuation(ShrinkResult result, Subject subject) {
        return !result.repeated() || result.finished() || result.failure().isPresent()
                ? Optional.empty()
                : Optional.of(NextCommands.withClassPath(classpath).line("shrink", result.failingRun()) + " "
                        + subject.options() + " --time-limit " + NextCommands.quoted(timeLimit));
    }

    private void conclude(ShrinkResult result, Subject subject, Brief brief) {
        brief.gap().paragraph(result.sentence());
        result.knownBug().ifPresent(bug -> brief.row("known", bug.sentence()));
        brief.file("scenario", result.scenario())
                .file("report", result.report())
                .file("draft", result.issue());
        continuation(result, subject).ifPresent(command -> brief.literal("continue", command));
        if (result.repeated()) {
            brief.literal(
                    "next",
                    NextCommands.withClassPath(classpath)
                            .line("regression", Brief.fromHere(result.directory()), "ci/regressions"));
        }
    }

    private void conclude(ShrinkResult result, Subject subject, PrintWriter terminal) {
        terminal.println();
        terminal.println(result.sentence());
        NextCommands next = NextCommands.withClassPath(classpath);
        continuation(result, subject).ifPresent(command -> {
            terminal.println("To continue from here:");
            terminal.println("  " + command);
        });
        result.knownBug().ifPresent(bug -> terminal.println(bug.sentence()));
        terminal.println("scenario  " + result.scenario());
        terminal.println("report    " + result.report());
        terminal.println("draft     " + result.issue());
        if (result.repeated()) {
            terminal.println("To keep it as a regression scenario: "
                    + next.line("regression", result.directory(), "ci/regressions"));
        }
    }
}
