package io.minos.scenarios.shrink;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Quantity;
import io.minos.checker.internal.profile.StoreTerms;
import io.minos.checker.logs.LogClock;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.Violations;
import io.minos.reports.Caveats;
import io.minos.reports.RunFacts;
import io.minos.reports.internal.ViolationHeadline;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.Provenance;
import io.minos.reports.text.Demand;
import io.minos.reports.text.Sighting;
import io.minos.scenarios.internal.parameters.ConfiguredFile;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.scenario.Rate;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.YamlText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Drafts a bug report for a store's tracker from one failing run. Its reader has never heard of Minos. */
final class IssueDraft {
    private static final int TITLE_MAX = 110;
    private static final int EXPLANATIONS_MAX = 6;
    private static final int LOGS_MAX = 5;
    private static final int DESCRIPTION_MAX = 4_000;


    private final FailingRun run;
    private final ShrinkResult result;
    private final StoreTerms terms;
    private final EventSequence sequence;
    private final List<String> paragraphs = new ArrayList<>();

    private IssueDraft(FailingRun run, ShrinkResult result) {
        this.run = run;
        this.result = result;
        this.terms = run.terms();
        this.sequence = new EventSequence(run);
    }

    static String of(FailingRun run, ShrinkResult result) {
        var draft = new IssueDraft(run, result);
        draft.summary();
        draft.setup();
        draft.events();
        draft.verdict();
        draft.logs();
        draft.reproduction();
        return String.join("\n\n", draft.paragraphs) + "\n";
    }

    private void add(String... texts) {
        Stream.of(texts).filter(text -> !text.isEmpty()).forEach(paragraphs::add);
    }

    private String store() {
        return (run.fact("target") + " " + run.fact("targetVersion")).strip();
    }

    private void summary() {
        var words = new FaultWords(run.events().index());
        List<String> faults = faultsBefore().map(fault -> words.brief(fault, role(fault))).distinct().toList();
        // A reader takes what a title names for the cause, so it names faults only if few are left.
        String circumstances = faults.isEmpty() ? ", without any fault"
                : faults.size() <= 2 ? " after " + DraftText.list(faults) : "";
        add("# " + DraftText.prose(store() + ": " + symptom() + circumstances));
        add("Found by Minos, a Jepsen-style test that records the requests and responses of concurrent clients while it"
                + " injects faults, and checks them afterwards. " + rate()
                + " The cause in the code has not been looked for.");
        KnownBug bug = run.example().looksLike();
        add(bug != null ? duplicate(bug)
                : "It matches none of the known bugs that Minos has on record; the tracker has not been searched.");
        add(run.scenario().promises().stated() ? "" : terms.caveat());
    }

    private Stream<FaultRecord> faultsBefore() {
        return run.injected().stream().filter(fault -> fault.effectNanos() <= sequence.seenNanos());
    }

    private String symptom() {
        ViolationHeadline headline = ViolationHeadline.of(run.check(), run.example());
        // Where no request shows it, the summary quotes the log, and that is what people search for.
        if (run.example().calls().isEmpty()) {
            return DraftText.cut(Sighting.of(run.example()).replaceAll("\\.$", ""), TITLE_MAX);
        }
        return run.example().cycle().isEmpty() ? headline.clause() : headline.name();
    }

    private static String duplicate(KnownBug bug) {
        String link = bug.link().matches("https://[\\w./%-]+") ? "<" + bug.link() + ">" : DraftText.code(bug.link());
        String fix = bug.mendedIn().isEmpty() ? "for which Minos knows of no fix"
                : "which is fixed in " + DraftText.prose(DraftText.list(bug.mendedIn()));
        return "**This may be a duplicate.** Its symptoms match " + DraftText.prose(bug.name()) + " (" + link + "), "
                + fix + ".";
    }

    private String role(FaultRecord fault) {
        if (fault.target().size() != 1) {
            return fault.target().size() == run.scenario().cluster().nodes() ? "all nodes" : "several nodes";
        }
        boolean leads = run.leaderAt(fault.effectNanos()).filter(fault.target()::contains).isPresent();
        return run.scenario().cluster().nodes() == 1 ? "the only node" : leads ? "the " + terms.leader() : "a node";
    }

    private String rate() {
        RepeatRate rate = result.repeatRate();
        if (!result.repeated()) {
            return "It was seen once, and " + (result.runs() == 0 ? "no attempt was made to repeat it."
                    : "**did not recur** in " + Quantity.of(result.runs(), "further run") + ", " + rate.runs()
                            + " of them with the scenario below.");
        }
        return rate.runs() == 0 ? "It was seen more than once; how often it recurs was not measured."
                : "With the scenario below it recurred in **" + rate.text() + "**"
                        + (rate.failed() == 0 ? ", although it had shown before." : ".");
    }

    private void setup() {
        Scenario scenario = run.scenario();
        List<String> items = new ArrayList<>();
        items.add("Version: " + DraftText.prose(store())
                + (run.fact(Provenance.SHA256).isEmpty()
                        ? "" : ", SHA-256 " + DraftText.code(run.fact(Provenance.SHA256))));
        new Provenance(run.judgement().run()).upgradedTo()
                .forEach(version -> items.add("Upgraded during the run to: " + DraftText.prose(version)));
        items.add("Cluster: " + Quantity.of(scenario.cluster().nodes(), "node") + ", started without data, "
                + (scenario.cluster().hosts().filter(hosts -> !hosts.areNamespaces()).isPresent()
                        ? "on a host each" : "on one machine")
                + (run.fact("network").contains("Toxiproxy") ? "; all connections pass through TCP proxies" : "")
                + (run.fact("disk").isEmpty() ? "" : "; data on " + DraftText.prose(run.fact("disk")))
                + (run.fact("tls").isEmpty() ? "" : "; TLS " + DraftText.prose(run.fact("tls"))));
        List<String> settings = new ArrayList<>(List.of(run.fact(Caveats.IMPOSED_SETTINGS).split(", ")));
        scenario.cluster().flags().forEach((name, value) -> settings.add(name + "=" + value));
        settings.removeIf(String::isEmpty);
        if (!settings.isEmpty()) {
            items.add("Settings: " + settings.stream().map(DraftText::code).collect(Collectors.joining(", ")));
        }
        items.add("Load: " + Quantity.of(scenario.concurrency(), "client") + ", "
                + (scenario.rate() == Rate.MAX ? "as fast as they can"
                        : "up to " + Rate.text(scenario.rate()) + " requests a second in all")
                + (run.fact("protocol").isEmpty() ? "" : ", over " + DraftText.prose(run.fact("protocol")))
                + (scenario.compactEvery().isZero()
                        ? "" : "; a compaction every " + YamlText.duration(scenario.compactEvery())));
        add("## Version and setup", items.stream().map("- "::concat).collect(Collectors.joining("\n")));
        startCommand().ifPresent(command -> add(scenario.cluster().nodes() == 1 ? "The node was started as follows:"
                : "The first node was started as follows, and the others alike:",
                DraftText.block("sh", command.replace(" --", " \\\n  --"))));
    }

    /** A store that a scenario describes by commands has its command in the first line of its log. */
    private Optional<String> startCommand() {
        Optional<String> recorded = run.events().notes(F.NODE_STATE).map(note -> RunEvents.text(note, "command"))
                .filter(command -> !command.isEmpty()).findFirst();
        return recorded.or(() -> nodeLogs().values().stream().findFirst().flatMap(log -> {
            try (Stream<String> lines = log.get()) {
                return lines.findFirst().filter(line -> line.startsWith("+ ")).map(line -> line.substring(2));
            }
        }));
    }

    private Map<String, Supplier<Stream<String>>> nodeLogs() {
        try {
            return RunLogs.in(run.directory());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void events() {
        String steps = sequence.markdown();
        if (!steps.isEmpty()) {
            String start = RunFacts.began(run.judgement().run()).map(began -> " at about "
                    + began.plusNanos(run.events().loadNanos()).truncatedTo(ChronoUnit.MILLIS)).orElse("");
            boolean allNeeded = result.finished() || faultsBefore().findAny().isEmpty();
            add("## What happened",
                    "These are the steps that matter in one failing run; other requests ran beside them."
                            + " Times count from the start of the load" + start + "."
                            + (allNeeded ? "" : " It is not established that each fault is needed."),
                    steps, run.example().calls().isEmpty() ? "" : terms.notation());
        }
    }

    private void verdict() {
        Anomaly anomaly = run.example();
        add("## Expected", DraftText.prose(Demand.of(run.check(), anomaly)));
        add("## Observed", DraftText.prose(sequence.withSteps(anomaly.summary())));
        // Many checks repeat their operations as steps of the explanation, and those stand above.
        List<String> explanation = anomaly.steps().stream()
                .filter(step -> !step.matches("(?s)(Known by |Response )?#\\d+ (process|at) .*"))
                .limit(EXPLANATIONS_MAX).map(step -> DraftText.cut(sequence.withSteps(step), 400)).toList();
        if (!explanation.isEmpty()) {
            add(anomaly.calls().isEmpty() ? DraftText.block("text", String.join("\n", explanation))
                    : explanation.stream().map(step -> "- " + DraftText.prose(step)).collect(Collectors.joining("\n")));
        }
        long count = run.check().violations().stream().filter(each -> each.fingerprint().equals(run.fingerprint()))
                .mapToLong(Violations::count).sum();
        add(count > 1 && run.symptom().message().isEmpty() ? "This run has " + Units.count(count, "violation") + " of this kind." : "");
    }

    private void logs() {
        Instant started = RunFacts.began(run.judgement().run()).orElse(null);
        List<String> excerpts = new ArrayList<>();
        nodeLogs().forEach((node, log) -> {
            long firstStart = run.events().notes(F.NODE_STATE).filter(note -> RunEvents.text(note, "node").equals(node))
                    .mapToLong(Event::timeNanos).findFirst().orElse(0);
            List<String> lines = LogExcerpt.of(log, new LogClock(started, firstStart), run, sequence.nanos(),
                    sequence.seenNanos());
            if (!lines.isEmpty() && excerpts.size() < LOGS_MAX) {
                excerpts.add(DraftText.prose(node) + ":\n\n" + DraftText.block("text", String.join("\n", lines)));
            }
        });
        if (!excerpts.isEmpty()) {
            add("## Log lines", "Crashes, changes of role and warnings from the time of these steps, chosen by pattern."
                    + " They need not be related." + memberIds(String.join("\n", excerpts)));
            paragraphs.addAll(excerpts);
        }
    }

    private String memberIds(String excerpts) {
        List<String> ids = run.events().nodesById().entrySet().stream()
                .filter(member -> excerpts.contains(member.getKey()))
                .map(member -> DraftText.prose(member.getValue()) + " is " + DraftText.code(member.getKey())).sorted()
                .toList();
        return ids.isEmpty() ? "" : " In them, " + DraftText.list(ids) + ".";
    }

    /** Returns the file that has the commands of a store behind an adapter, or of a Maelstrom program. */
    private Optional<String> description() {
        try {
            return ConfiguredFile.ofTarget(run.scenario().cluster().target())
                    .map(source -> ScenarioFile.text(source.path())).filter(text -> text.length() <= DESCRIPTION_MAX);
        } catch (ScenarioException gone) {
            return Optional.empty();
        }
    }

    private void reproduction() {
        String mutant = new Provenance(run.judgement().run()).plantedBug().map(bug -> "--mutant " + bug + " ")
                .orElse("");
        add("## How to reproduce", "Save this as `scenario.yaml`"
                + (run.scenario().cluster().target().contains(":") ? ", and adjust the path in `target`:" : ":"),
                DraftText.block("yaml", SavedScenario.text(run.scenario())));
        description().ifPresent(text -> add("`target` names this file, whose `cluster` says how the nodes are started."
                        + " It is shown as it was during shrinking, and any workloads and faults in it are not used:",
                DraftText.block("yaml", text)));
        add(DraftText.block("sh", "minos " + mutant + "run scenario.yaml"
                        + (run.fact("command").contains(" --classpath ") ? " --classpath CLASSPATH" : "")),
                "Minos " + DraftText.prose(run.fact("version")) + " starts the nodes, runs the load and the faults, and"
                        + " checks the responses. The bug has recurred if it ends with `INVALID`, and its"
                        + " `result.json` lists " + DraftText.code(run.fingerprint().toString())
                        + (run.symptom().message().isEmpty() ? "" : " with the message above")
                        + ". Timing differs from run to run, so it may take several runs.");
    }
}
