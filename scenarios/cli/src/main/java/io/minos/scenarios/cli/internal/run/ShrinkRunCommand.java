package io.minos.scenarios.cli.internal.run;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.verdict.Violations;
import io.minos.reports.RunFacts;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.cli.internal.StoreCommand;
import io.minos.scenarios.files.Sha256;
import io.minos.scenarios.internal.console.Interruption;
import io.minos.scenarios.internal.console.PlainText;
import io.minos.scenarios.internal.run.PlantedBugOfRun;
import io.minos.scenarios.internal.run.RunSeries;
import io.minos.scenarios.internal.run.ShrinkRuns;
import io.minos.scenarios.plan.Plan;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioContent;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.Template;
import io.minos.scenarios.shrink.SavedScenario;
import io.minos.scenarios.shrink.ScenarioSize;
import io.minos.scenarios.shrink.ShrinkResult;
import io.minos.scenarios.shrink.Shrinking;
import io.minos.scenarios.shrink.Symptom;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "shrink",
        description = {
            "Shrinks an INVALID run to a smaller scenario.",
            "It reruns the scenario on real processes, measures how often the smallest version reproduces the "
                    + "violation, and drafts a bug report."
        },
        footer = {
            "  minos shrink runs/20260101-120000-default-7",
            "  minos shrink runs/mine --fingerprint set/read/lost --time-limit 5m --out lost",
            "",
            "Exit codes: 1 the violation was reproduced, 2 it was not, 254 usage error,",
            "  255 harness error."
        })
public final class ShrinkRunCommand extends StoreCommand {
    @Parameters(index = "0", paramLabel = "RUN", description = "Directory of an INVALID run.")
    private Path run;

    @Option(names = "--fingerprint", paramLabel = "TEXT",
            description = "Fingerprint of the violation to reproduce, or a prefix of it (default: the most frequent "
                    + "violation of the first failed check).")
    private String wanted = "";

    @Option(names = "--matching", paramLabel = "TEXT",
            description = "Text that a node must log when it crashes, or '' for any (default: the message of the run's "
                    + "first crash).")
    private @Nullable String matching;

    @Option(names = "--time-limit", paramLabel = "TIME", defaultValue = "10m",
            description = "Total time for shrinking, including the runs that measure the reproduction rate "
                    + "(default: ${DEFAULT-VALUE}).")
    private String timeLimit;

    @Option(names = "--out", paramLabel = "DIR",
            description = "New or empty directory for the result (default: runs/<time>-shrink-<scenario>).")
    private @Nullable Path out;

    @Override
    protected int perform() throws Exception {
        Judgement judgement = Shrinking.judgement(run);
        try (var bug = PlantedBugOfRun.of(judgement)) {
            return shrink(judgement);
        }
    }

    private int shrink(Judgement judgement) {
        Duration budget = Overrides.duration(timeLimit);
        List<Violations> all = Shrinking.violations(judgement);
        Symptom symptom = symptom(all, judgement);
        Fingerprint fingerprint = symptom.fingerprint();
        Scenario scenario = scenario(judgement);
        Shrinking shrinking = Shrinking.of(run, symptom, scenario);
        var runs = new ShrinkRuns(ENVIRONMENT);
        runs.requireRunnable(scenario, judgement);
        Path directory = RunSeries.directory("shrink-" + scenario.name(), out);
        PrintWriter terminal = terminal();
        terminal.println("shrinking " + fingerprint + " for up to " + timeLimit + ": "
                + ScenarioSize.of(scenario).line());
        if (all.size() > 1 && !fingerprint.toString().equals(wanted)) {
            terminal.println("--fingerprint chooses among the run's violations:");
            all.forEach(each -> terminal.printf(Locale.ROOT, "%,8d  %s%n", each.count(), each.fingerprint()));
        }
        if (!symptom.message().isEmpty()) {
            terminal.println(PlainText.line("only crashes with this message count (--matching): " + symptom.message()));
        }
        ShrinkResult result;
        try (var interruption = new Interruption(terminal, () -> "the smallest scenario so far is in " + directory)) {
            result = shrinking.within(budget).reportingTo(terminal::println).into(directory, runs);
        }
        conclude(result, symptom, terminal);
        if (result.failure().isPresent()) {
            throw new HarnessFailure("shrinking ended early, since its runs failed: " + result.failure().get());
        }
        return (result.repeated() ? Verdict.INVALID : Verdict.UNKNOWN).exitCode();
    }

    private Symptom symptom(List<Violations> all, Judgement judgement) {
        if (all.isEmpty()) {
            throw new ScenarioException(run + " lists no fingerprints; 'minos recheck' adds them");
        } else if (matching == null) {
            var any = new Symptom(chosen(all), "");
            return any.exampleIn(judgement).map(example -> Symptom.of(any.fingerprint(), example.summary())).orElse(any);
        }
        String text = matching;
        List<Violations> withText = all.stream()
                .filter(each -> new Symptom(each.fingerprint(), text).exampleIn(judgement).isPresent()).toList();
        if (withText.isEmpty()) {
            throw new ScenarioException(run + " has no crash whose message contains '" + text + "'; its report lists the crashes");
        }
        return new Symptom(chosen(withText), text);
    }

    /**
     * Of those that match, this takes the first check's most frequent one, which is the likeliest to recur. A stack trace
     * has more lines than its crash, but says less.
     */
    private Fingerprint chosen(List<Violations> all) {
        List<Violations> named = all.stream().filter(each -> each.fingerprint().toString().startsWith(wanted))
                .toList();
        return named.stream()
                .filter(each -> each.fingerprint().promise().equals(named.get(0).fingerprint().promise()))
                .max(Comparator.<Violations, Boolean>comparing(each -> each.fingerprint().toString().equals(wanted))
                        .thenComparing(each -> !Symptom.isStackTrace(each.fingerprint()))
                        .thenComparingLong(Violations::count))
                .map(Violations::fingerprint)
                .orElseThrow(() -> new ScenarioException(run + " has no violation " + wanted + "; it has "
                        + all.stream().map(each -> each.fingerprint().toString()).collect(Collectors.joining(", "))));
    }

    /** A run that has no scenario in its directory may still name it in its command, with a digest to check it by. */
    private Scenario scenario(Judgement judgement) {
        Path file = run.resolve(SavedScenario.FILE);
        if (Files.exists(file)) {
            return ScenarioFile.read(file);
        }
        var provenance = new Provenance(judgement.run());
        String refusal = run + " has no " + SavedScenario.FILE + ", and ";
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
            new CommandLine(command).setExpandAtFiles(false)
                    .parseArgs(words.subList(verb + 1, words.size()).toArray(String[]::new));
            Plan plan = command.request().plan(command.firstSource(), notice -> { }).plan();
            scenario = plan.scenario();
            String digest = Sha256.ofText(ScenarioContent.of(command.request().written(command.firstSource()),
                    scenario.with(plan.asked().workloads())));
            if (!provenance.scenarioSha256().isEmpty() && !provenance.scenarioSha256().equals(digest)) {
                throw new IllegalArgumentException("the scenario " + scenario.name() + " has changed since");
            }
        } catch (IllegalArgumentException | CommandLine.ParameterException | ScenarioException e) {
            throw new ScenarioException(refusal + "its command does not lead to it (" + e.getMessage() + ")" + remedy);
        }
        return scenario;
    }

    private static void conclude(ShrinkResult result, Symptom symptom, PrintWriter terminal) {
        terminal.println();
        terminal.println(result.sentence());
        if (result.repeated() && !result.finished() && result.failure().isEmpty()) {
            terminal.println("The time ended before all was tried. To continue from here:");
            terminal.println("  minos shrink " + RunFacts.quoted(result.failingRun().toString()) + " --fingerprint "
                    + RunFacts.quoted(symptom.fingerprint().toString())
                    + (symptom.message().isEmpty() ? "" : " --matching " + RunFacts.quoted(symptom.message())));
        }
        result.knownBug().ifPresent(bug -> terminal.println(bug.sentence()));
        terminal.println("scenario  " + result.scenario());
        terminal.println("report    " + result.report());
        terminal.println("draft     " + result.issue());
    }
}
