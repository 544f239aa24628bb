package io.minos.scenarios.shrink;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.profile.LineKind;
import io.minos.checker.check.profile.LogClock;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.check.profile.StoreTerms;
import io.minos.checker.history.F;
import io.minos.checker.history.Quantity;
import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.measure.logs.Clue;
import io.minos.checker.measure.logs.DatedEntry;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.Violations;
import io.minos.format.Quantities;
import io.minos.reports.Caveats;
import io.minos.reports.RunFacts;
import io.minos.reports.document.Markdown;
import io.minos.reports.finding.ClueText;
import io.minos.reports.finding.CrashText;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.finding.RunFindings.Example;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.Provenance;
import io.minos.reports.text.AnomalyText;
import io.minos.reports.text.NextCommands;
import io.minos.reports.text.Sighting;
import io.minos.reports.text.ViolationHeadline;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.section.Rate;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Drafts a bug report for a store's tracker from one failing run. Its reader has never heard of Minos. */
final class IssueDraft {
    private static final int TITLE_MAX = 110;
    private static final int EXPLANATIONS_MAX = 6;
    private static final int CONSEQUENCES_MAX = 4;
    private static final int CRASH_LINES_MAX = 20;
    private static final int LINES_BEFORE_CRASH = 3;
    private static final String START_COMMAND = "+ ";
    private static final int DESCRIPTION_MAX = 4_000;

    /**
     * What a draft needs beside its run.
     *
     * @param documented the guarantees that the store itself gives
     * @param exhaustedLimit present if shrinking has run out of this time
     * @param needed the kinds of fault without which the finding did not recur
     */
    record Context(
            LogExcerpt logs,
            PassingLogs passing,
            Guarantees documented,
            Optional<Duration> exhaustedLimit,
            List<String> needed) {}

    private final Context context;
    private final FailingRun run;
    private final ShrinkResult result;
    private final StoreTerms terms;
    private final EventSequence sequence;
    private final List<String> paragraphs = new ArrayList<>();

    private IssueDraft(FailingRun run, ShrinkResult result, Context context) {
        this.context = context;
        this.run = run;
        this.result = result;
        this.terms = run.terms();
        this.sequence = new EventSequence(run);
    }

    static String of(FailingRun run, ShrinkResult result, Context context) {
        var draft = new IssueDraft(run, result, context);
        draft.summary();
        draft.setup();
        draft.events();
        draft.verdict();
        draft.consequences();
        draft.crash();
        draft.clues("## The onset in the logs", Clue.Topic.ONSET);
        draft.clues("## Where the nodes hang", Clue.Topic.STACKS);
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
        // A reader takes what a title names for the cause, so it names only faults that an experiment has confirmed.
        List<String> each = faultsBefore()
                .filter(fault -> context.needed().contains(fault.kind()))
                .map(fault -> words.brief(fault, role(fault)))
                .distinct()
                .toList();
        List<String> faults = each.size() == 1
                ? each
                : context.needed().stream().map(FaultWords::noun).toList();
        String circumstances = faultsBefore().findAny().isEmpty()
                ? ", without any fault"
                : faults.isEmpty() ? "" : " after " + DraftText.list(faults);
        add("# " + DraftText.prose(store() + ": " + crashTitle().orElseGet(() -> symptom() + circumstances)));
        run.beyond(context.documented())
                .ifPresentOrElse(
                        why -> add("**Do not file this as it is.** With these settings,"
                                + " the store documents that " + DraftText.prose(why)
                                + ". The run demanded more. State the store's"
                                + " `promises` in the scenario, and see whether it still fails."),
                        () -> add(run.scenario().promises().stated() ? "" : terms.caveat()));
        add(
                "Found by Minos, a Jepsen-style test that records the requests and responses of concurrent clients while it"
                        + " injects faults, and checks them afterwards. " + rate()
                        + " The cause in the code has not been looked for.",
                result.repeated() ? String.join(" ", result.cause()) : "");
        KnownBug bug = run.finding().knownBug();
        add(
                bug != null
                        ? duplicate(bug)
                        : "It matches none of the known bugs that Minos has on record; the tracker has not been searched.");
        context.exhaustedLimit()
                .ifPresent(limit -> add("Shrinking ran out of its time limit of "
                        + Quantities.duration(limit)
                        + (result.finished()
                                ? ", so the repeat rate rests on few runs."
                                : ", so a smaller scenario may do.")));
    }

    private Stream<FaultRecord> faultsBefore() {
        return run.injected().stream().filter(fault -> fault.effectNanos() <= sequence.seenNanos());
    }

    /** The history itself shows after which fault a node fails to start. A tracker's reader knows no node by name. */
    private Optional<String> crashTitle() {
        Anomaly crash = run.example();
        if (crash.wording() == null || crash.crash() == null || crash.excerpt() == null) return Optional.empty();
        String message = CrashText.message(crash);
        return Optional.of(DraftText.cut(
                crash.wording().clause().replace(crash.excerpt().node() + " ", "a node ")
                        + (message.isEmpty() ? "" : ": " + message.replace('#', '…')),
                TITLE_MAX));
    }

    /** Returns the finding's worst consequence, which need not be the violation that the steps show. */
    private String symptom() {
        // Where no request shows it, the summary quotes the log, and that is what people search for.
        if ((run.example().calls().isEmpty() && !run.check().check().equals(RecoveryCheck.NAME))
                || !run.symptom().message().isEmpty()) {
            String message =
                    Symptom.of(run.fingerprint(), run.example().summary()).message();
            boolean staysDown = run.symptoms().stream()
                    .anyMatch(each -> each.check().check().equals(RecoveryCheck.NAME));
            return DraftText.cut(
                    (message.isEmpty()
                                    ? Sighting.of(run.example())
                                    : (staysDown ? "a node cannot restart: " : "a node crashes: ")
                                            + message.replace('#', '…'))
                            .replaceAll("\\.$", ""),
                    TITLE_MAX);
        }
        Example worst = run.symptoms().get(0);
        return worst.anomaly().cycle().isEmpty()
                ? run.finding().symptoms().get(0).title()
                : ViolationHeadline.of(worst.check(), worst.anomaly()).name();
    }

    private static String duplicate(KnownBug bug) {
        String link = bug.link().matches("https://[\\w./%-]+") ? "<" + bug.link() + ">" : Markdown.code(bug.link());
        String fix = bug.mendedIn().isEmpty()
                ? "for which Minos knows of no fix"
                : "which is fixed in " + DraftText.prose(DraftText.list(bug.mendedIn()));
        return "**This may be a duplicate.** Its symptoms match " + DraftText.prose(bug.name())
                + (bug.link().isEmpty() ? "" : " (" + link + ")") + ", " + fix + ".";
    }

    private String role(FaultRecord fault) {
        if (fault.target().size() != 1) {
            return fault.target().size() == run.scenario().cluster().nodes() ? "all nodes" : "several nodes";
        }
        boolean leads = run.leaderAt(fault.effectNanos())
                .filter(fault.target()::contains)
                .isPresent();
        return run.scenario().cluster().nodes() == 1 ? "the only node" : leads ? "the " + terms.leader() : "a node";
    }

    private String rate() {
        RepeatRate rate = result.repeatRate();
        if (result.isUnconfirmed()) {
            return "It was seen once. A smaller scenario showed only its first sign, so this is the original run.";
        } else if (!result.repeated()) {
            int others = Math.max(0, result.runs() - rate.runs());
            return "It was seen once, and "
                    + (rate.runs() == 0
                            ? "the scenario below has not been run again."
                            : "**did not recur** in " + Quantity.of(rate.runs(), "further run")
                                    + " of the scenario below.")
                    + (others == 0
                            ? ""
                            : " Minos tried " + Quantity.of(others, "run") + " with other faults or less"
                                    + " load, in which it did not show; that says nothing about how often it recurs.");
        }
        return rate.runs() == 0
                ? "It was seen more than once; how often it recurs was not measured."
                : "With the scenario below it recurred in **" + rate.text() + "**"
                        + (rate.failed() == 0 ? ", although it had shown before." : ".");
    }

    private void setup() {
        Scenario scenario = run.scenario();
        List<String> items = new ArrayList<>();
        items.add("Version: " + DraftText.prose(store())
                + (run.fact(Provenance.SHA256).isEmpty()
                        ? ""
                        : ", SHA-256 " + Markdown.code(run.fact(Provenance.SHA256))));
        new Provenance(run.judgement().run())
                .upgradedTo()
                .forEach(version -> items.add("Upgraded during the run to: " + DraftText.prose(version)));
        items.add("Cluster: " + Quantity.of(scenario.cluster().nodes(), "node")
                + (scenario.age().state().isPresent()
                        ? ", started on the files of an aged store, "
                        : scenario.aged()
                                ? ", aged by overwrites, deletes and restarts before the load, "
                                : ", started without data, ")
                + (scenario.cluster()
                                .hosts()
                                .filter(hosts -> !hosts.areNamespaces())
                                .isPresent()
                        ? "on a host each"
                        : "on one machine")
                + (run.fact("network").contains("Toxiproxy") ? "; all connections pass through TCP proxies" : "")
                + (run.fact("disk").isEmpty() ? "" : "; data on " + DraftText.prose(run.fact("disk")))
                + (run.fact("tls").isEmpty() ? "" : "; TLS " + DraftText.prose(run.fact("tls"))));
        List<String> settings =
                new ArrayList<>(List.of(run.fact(Caveats.IMPOSED_SETTINGS).split(", ")));
        scenario.cluster().flags().forEach((name, value) -> settings.add(name + "=" + value));
        settings.removeIf(String::isEmpty);
        if (!settings.isEmpty()) {
            items.add("Settings: " + settings.stream().map(Markdown::code).collect(Collectors.joining(", ")));
        }
        items.add("Load: " + Quantity.of(scenario.concurrency(), "client") + ", "
                + (scenario.rate() == Rate.MAX
                        ? "as fast as they can"
                        : "up to " + Rate.text(scenario.rate()) + " requests a second in all")
                + (run.fact("protocol").isEmpty() ? "" : ", over " + DraftText.prose(run.fact("protocol")))
                + (scenario.compactEvery().isZero()
                        ? ""
                        : "; a compaction every " + Quantities.duration(scenario.compactEvery())));
        add("## Version and setup", items.stream().map("- "::concat).collect(Collectors.joining("\n")));
        if (!run.fact("images").isEmpty()) {
            add("The nodes ran in containers, from " + DraftText.prose(run.fact("images")) + ". **Attach the Compose"
                    + " file and the files that it mounts.** Minos does not copy them, because they may hold secrets.");
            return;
        }
        startCommand()
                .ifPresent(command -> add(
                        scenario.cluster().nodes() == 1
                                ? "The node was started as follows:"
                                : "The first node was started as follows, and the others alike:",
                        Markdown.fenced("sh", command.replace(" --", " \\\n  --"))));
    }

    /** A store that a scenario describes by commands has its command in the first line of its log. */
    private Optional<String> startCommand() {
        Optional<String> recorded = run.events()
                .notes(F.NODE_STATE)
                .map(note -> RunEvents.text(note, "command"))
                .filter(command -> !command.isEmpty())
                .findFirst();
        return recorded.or(() -> LogExcerpt.logsIn(run.directory()).values().stream()
                .findFirst()
                .flatMap(log -> {
                    try (Stream<String> lines = log.get()) {
                        return lines.findFirst()
                                .filter(line -> line.startsWith(START_COMMAND))
                                .map(line -> line.substring(2));
                    }
                }));
    }

    private void events() {
        String steps = sequence.markdown();
        if (!steps.isEmpty()) {
            String start = RunFacts.began(run.judgement().run())
                    .map(began -> " at " + began.truncatedTo(ChronoUnit.MILLIS))
                    .orElse("");
            boolean allNeeded = sequence.faults().stream()
                            .allMatch(fault -> context.needed().contains(fault.kind()))
                    && (sequence.faults().size() <= 1
                            || (result.finished() && !run.scenario().hasStorm()));
            boolean isRerun = run.directory().startsWith(result.directory().resolve("runs"));
            add(
                    "## What happened",
                    "These are the steps that matter in "
                            + (isRerun
                                    ? "a run of the scenario below. It is not the run that first showed the bug, so its nodes,"
                                            + " keys and times are others."
                                    : "the run that showed the bug.")
                            + " Other requests ran beside them. All times count from the start of this run" + start
                            + ", as in its report."
                            + (allNeeded ? "" : " It is not established that each fault is needed.")
                            + earlierOnset(),
                    steps,
                    run.example().calls().isEmpty() ? "" : terms.notation());
        }
    }

    /** The faults among the steps cannot have caused what had shown before all of them. */
    private String earlierOnset() {
        long first = RunFindings.firstSeenNanos(run.judgement(), run.finding()).orElse(Long.MAX_VALUE);
        return sequence.faults().isEmpty() || run.injected().get(0).injectedNanos() <= first
                ? ""
                : " The bug first showed at " + Units.moment(first) + ", before any fault.";
    }

    private void verdict() {
        Anomaly anomaly = run.example();
        add(
                "## Expected",
                DraftText.prose(ViolationHeadline.of(run.check(), anomaly).expected()));
        add("## Observed", DraftText.prose(sequence.withSteps(anomaly.summary())));
        List<String> explanation = Stream.concat(anomaly.steps().stream(), AnomalyText.caption(anomaly).stream())
                .distinct()
                .filter(step -> !sequence.repeats(step) && !anomaly.summary().contains(step))
                .limit(EXPLANATIONS_MAX)
                .map(step -> DraftText.cut(sequence.withSteps(step), 400))
                .toList();
        if (!explanation.isEmpty()) {
            add(
                    anomaly.calls().isEmpty()
                            ? Markdown.fenced("text", String.join("\n", explanation))
                            : explanation.stream()
                                    .map(step -> "- " + DraftText.prose(step))
                                    .collect(Collectors.joining("\n")));
        }
        clues("", Clue.Topic.CRASH, Clue.Topic.FILES);
        long count = run.check().violations().stream()
                .filter(each -> each.fingerprint().equals(run.fingerprint()))
                .mapToLong(Violations::count)
                .sum();
        add(
                count > 1 && run.symptom().message().isEmpty()
                        ? "This run has " + Units.count(count, "violation") + " of this kind."
                        : "");
    }

    private void consequences() {
        Set<String> names = new HashSet<>(Set.of(name(run.check(), run.example())));
        String others = run.symptoms().stream()
                .filter(each -> !Symptom.isStackTrace(each.fingerprint()))
                .filter(each -> names.add(name(each.check(), each.anomaly())))
                .limit(CONSEQUENCES_MAX)
                .map(each -> "- " + DraftText.prose(DraftText.cut(Sighting.of(each.anomaly()), 400)))
                .collect(Collectors.joining("\n"));
        add(others.isEmpty() ? "" : "The same run also shows this, probably from the same cause:", others);
    }

    /** A failed start has one title for the crash and for the outage, which are two symptoms. */
    private static String name(CheckResult check, Anomaly anomaly) {
        return ViolationHeadline.of(check, anomaly).name() + (anomaly.crash() == null ? "" : check.check());
    }

    /** Quotes the report of this crash or, if no report begins with its message, the node's first. */
    private void crash() {
        Supplier<Stream<String>> log =
                LogExcerpt.logsIn(run.directory()).get(run.culprit().orElse(""));
        Symptom symptom = Symptom.of(run.fingerprint(), run.example().summary());
        if (log == null
                || (symptom.message().isEmpty()
                        && run.example().crash() == null
                        && (!run.example().calls().isEmpty()
                                || run.check().check().equals(RecoveryCheck.NAME)))) {
            return;
        }
        LogFormat format = run.profile().logs();
        Stream.<Predicate<String>>of(symptom::isLoggedIn, line -> format.is(LineKind.CRASH_REPORT, line))
                .map(begins -> {
                    LogClock clock = run.events().clock(run.culprit().orElseThrow());
                    try (Stream<String> lines = clock.lines(log)) {
                        return crashLines(
                                lines.map(line -> new LogEntry(clock.nanos(line).orElse(DatedEntry.NO_TIME), line))
                                        .iterator(),
                                begins);
                    }
                })
                .filter(report -> !report.isEmpty())
                .findFirst()
                .ifPresent(report -> add("## The crash", Markdown.fenced("text", report)));
    }

    /** Returns the lines of one process from just before its crash on. The next process only repeats them. */
    private static String crashLines(Iterator<LogEntry> log, Predicate<String> begins) {
        Deque<String> quoted = new ArrayDeque<>();
        int sinceCrash = 0;
        while (log.hasNext() && sinceCrash < CRASH_LINES_MAX) {
            LogEntry entry = log.next();
            String line = entry.text();
            if (line.startsWith(START_COMMAND)) {
                if (sinceCrash > 0) break;
                quoted.clear();
                continue;
            }
            quoted.addLast(sinceCrash > 0 ? DraftText.lines(line) : entry.quoted()); // A trace needs only one time.
            if (sinceCrash > 0 || begins.test(line)) sinceCrash++;
            else if (quoted.size() > LINES_BEFORE_CRASH) quoted.removeFirst();
        }
        return sinceCrash == 0 ? "" : String.join("\n", quoted);
    }

    /** Adds a section, if the violation has clues on these topics. */
    private void clues(String heading, Clue.Topic... topics) {
        List<Clue> clues = run.clues().about(topics).clues();
        add(clues.isEmpty() ? "" : heading);
        for (Clue clue : clues) {
            String lines = DraftText.lines(String.join("\n", ClueText.lines(clue, Units::moment)));
            add(DraftText.prose(clue.sentence()), lines.isEmpty() ? "" : Markdown.fenced("text", lines));
        }
    }

    private void logs() {
        List<String> excerpts = new ArrayList<>();
        String said = String.join("\n", paragraphs);
        context.logs().entries(context.passing()).forEach((node, entries) -> {
            String lines = entries.stream()
                    .map(LogEntry::quoted)
                    .filter(quoted -> !said.contains(quoted.lines().findFirst().orElse("")))
                    .collect(Collectors.joining("\n"));
            if (!lines.isEmpty()) excerpts.add(DraftText.prose(node) + ":\n\n" + Markdown.fenced("text", lines));
        });
        if (!excerpts.isEmpty()) {
            List<String> compared = new ArrayList<>(List.of("the rest of the log"));
            if (run.scenario().cluster().nodes() > 1) compared.add("the other nodes");
            if (context.passing().runs() > 0) {
                compared.add(Quantity.of(context.passing().runs(), "passing run"));
            }
            add(
                    "## Log lines",
                    "These lines are from the time of the steps. They show a node's recovery or a change"
                            + " of its role, or they are rare compared with " + DraftText.list(compared)
                            + ". They need not be related." + memberIds(String.join("\n", excerpts)));
            paragraphs.addAll(excerpts);
        }
    }

    private String memberIds(String excerpts) {
        List<String> ids = run.events().nodesById().entrySet().stream()
                .filter(member -> excerpts.contains(member.getKey()))
                .map(member -> DraftText.prose(member.getValue()) + " is " + Markdown.code(member.getKey()))
                .sorted()
                .toList();
        return ids.isEmpty() ? "" : " In them, " + DraftText.list(ids) + ".";
    }

    /** Returns the file that has the commands of a store behind an adapter, or of a Maelstrom program. */
    private Optional<String> description() {
        try {
            return run.scenario()
                    .cluster()
                    .target()
                    .file()
                    .map(source -> ScenarioFile.text(source.path()))
                    .filter(text -> text.length() <= DESCRIPTION_MAX);
        } catch (ScenarioException gone) {
            return Optional.empty();
        }
    }

    private void reproduction() {
        String mutant = new Provenance(run.judgement().run())
                .plantedBug()
                .map(bug -> "--mutant " + bug + " ")
                .orElse("");
        add(
                "## How to reproduce",
                "Save this as `scenario.yaml`"
                        + (run.scenario().cluster().target().toString().contains(":")
                                ? ", and adjust the path in `target`:"
                                : ":"),
                Markdown.fenced("yaml", ScenarioCopy.text(ScenarioCopy.besideState(run.scenario()))),
                run.scenario().episodes().isEmpty()
                        ? ""
                        : "The load runs throughout the episodes, and then for `duration`. One repetition may be enough.");
        run.scenario()
                .age()
                .state()
                .ifPresent(state -> add("The nodes start on the files in `" + ScenarioCopy.STATE
                        + "`, which lies beside this draft. Attach it, and save it beside the scenario."));
        description()
                .ifPresent(text -> add(
                        "`target` names this file, whose `cluster` says how the nodes are started."
                                + " It is shown as it was during shrinking, and any workloads and faults in it are not used:",
                        Markdown.fenced("yaml", text)));
        add(
                Markdown.fenced(
                        "sh",
                        "minos " + mutant + "run scenario.yaml"
                                + NextCommands.of(run.judgement().run()).classPathOption()),
                "Minos " + DraftText.prose(run.fact("version")) + " starts the nodes, runs the load and the faults, and"
                        + " checks the responses. The bug has recurred if it ends with `INVALID`, and names "
                        + Markdown.code(run.finding().id())
                        + ". Timing differs from run to run, so it may take several runs.");
        if (RunFindings.precedesCrash(run.judgement(), run.finding())) return;
        RunFacts.recover(run.directory(), run.judgement().run())
                .ifPresent(command -> add(
                        "The failing run has kept"
                                + " the files that the crash left, in `nodes/*.crashed` of its directory; attach them. This starts the"
                                + " store on a copy:",
                        Markdown.fenced("sh", command)));
    }
}
