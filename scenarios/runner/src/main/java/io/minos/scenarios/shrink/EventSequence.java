package io.minos.scenarios.shrink;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.profile.StoreTerms;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Origin;
import io.minos.checker.verdict.Prelude;
import io.minos.reports.document.Markdown;
import io.minos.reports.finding.RunFindings.Example;
import io.minos.reports.plot.Units;
import io.minos.reports.text.Sighting;
import io.minos.scenarios.scenario.section.SweepAim;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The numbered steps that lead to a violation: faults, elections, and the requests and responses that show it. */
final class EventSequence {
    private static final int CALLS_MAX = 12;
    private static final int FAULTS_MAX = 6;
    /** A sentence with more operations only lists them. */
    private static final int CITATIONS_MAX = 3;

    private static final int TEXT_MAX = 600;
    private static final Set<String> FINAL_CHECKS = Set.of("convergence", "durability");
    private static final Pattern REFERENCE =
            Pattern.compile("(?:[Rr]esponse )?#(\\d{1,18})(?: process \\S+ on [\\w.-]+)?");
    /** Many checks begin an explanation with one line for each operation. */
    private static final Pattern RESTATEMENT =
            Pattern.compile("(?s)(?:Known by |Given: |Response )?#(\\d{1,18}) (?:process|at) .*");

    /** @param line the index in the history by which the anomaly's texts refer to it; -1 if they do not */
    private record Step(long nanos, long line, String text) {}

    private final FailingRun run;
    private final StoreTerms terms;
    private final FaultWords words;
    private final long seenNanos;
    private final List<Step> steps = new ArrayList<>();
    private final List<FaultRecord> faults;
    private final List<Event> starts = new ArrayList<>();
    private final List<String> omissions = new ArrayList<>();

    EventSequence(FailingRun run) {
        this.run = run;
        this.terms = run.terms();
        this.words = new FaultWords(run.events().index());
        this.seenNanos = run.seenNanos(run.example()).orElse(run.events().lastNanos());
        this.faults = chooseFaults();
        addCalls();
        faults.forEach(this::addFault);
        addRestarts();
        long from =
                steps.stream().mapToLong(Step::nanos).min().orElse(run.events().loadNanos());
        addCluster(from);
        addOutcome();
        steps.sort(Comparator.comparingLong(Step::nanos));
    }

    long seenNanos() {
        return seenNanos;
    }

    /** Returns the faults that the steps have. */
    List<FaultRecord> faults() {
        return faults;
    }

    /** Returns the notes of the starts that the steps have. */
    List<Event> starts() {
        return starts;
    }

    /** Returns when the last observation began that was right; zero if that is not known. */
    long rightNanos() {
        return origin().map(Origin::rightNanos).orElse(0L);
    }

    private Optional<Origin> origin() {
        return Optional.ofNullable(run.example().prelude()).map(Prelude::origin);
    }

    /** Returns the time of the first step, or zero if there is none. */
    long firstNanos() {
        return steps.isEmpty() ? 0 : steps.get(0).nanos();
    }

    String markdown() {
        return Stream.concat(
                        IntStream.range(0, steps.size())
                                .mapToObj(i -> (i + 1) + ". **"
                                        + Units.moment(steps.get(i).nanos()) + "** "
                                        + steps.get(i).text()),
                        omissions.stream().map("\n"::concat))
                .collect(Collectors.joining("\n"));
    }

    /** Returns a text of the anomaly with steps in place of the numbers of the history's lines. */
    String withSteps(String text) {
        String brief = text;
        for (Call call : run.example().calls()) {
            if (isStep(call.index())) {
                brief = brief.replaceAll(
                        "(#" + call.index() + ") process [^:#]*: " + Pattern.quote(call.says())
                                + ", (?:ok|failed|indeterminate)",
                        "$1");
            }
        }
        return REFERENCE
                .matcher(brief)
                .replaceAll(found -> {
                    long line = Long.parseLong(found.group(1));
                    return IntStream.range(0, steps.size())
                            .filter(i -> steps.get(i).line() == line)
                            .mapToObj(i -> (found.start() == 0 ? "Step " : "step ") + (i + 1))
                            .findFirst()
                            .orElse("event " + line + " of the history");
                })
                .replaceAll("\\bprocess (?=\\d)", "client ");
    }

    /** Returns whether a line of the anomaly's explanation says only what a step says. */
    boolean repeats(String explanation) {
        Matcher restated = RESTATEMENT.matcher(explanation);
        return restated.matches() && isStep(Long.parseLong(restated.group(1)));
    }

    private boolean isStep(long line) {
        return steps.stream().anyMatch(step -> step.line() == line);
    }

    private void addCalls() {
        Anomaly anomaly = run.example();
        List<Call> calls = anomaly.calls();
        Impossible impossible = anomaly.impossible();
        for (int i = 0; i < calls.size(); i++) {
            Call call = calls.get(i);
            boolean isWrong = impossible != null && impossible.operation() == call.index();
            if (isWrong || i >= calls.size() - CALLS_MAX || isCited(call)) {
                steps.add(new Step(
                        call.invokedNanos(),
                        call.index(),
                        call(call) + (isWrong && impossible.line() == null ? wrong(impossible) : "")));
            }
        }
        if (steps.size() < calls.size()) {
            omissions.add("Earlier requests that take part in the contradiction are in the report.");
        }
        if (impossible != null) {
            run.events().line(impossible.line()).ifPresent(event -> {
                run.events()
                        .responsesBefore(event)
                        .forEach(earlier ->
                                steps.add(new Step(earlier.timeNanos(), earlier.index(), response(earlier))));
                steps.add(new Step(event.timeNanos(), event.index(), response(event) + wrong(impossible)));
            });
        }
    }

    /** Returns whether a sentence of the anomaly relies on this request. */
    private boolean isCited(Call call) {
        return Stream.concat(Stream.of(run.example().summary()), run.example().steps().stream())
                .filter(text -> !RESTATEMENT.matcher(text).matches() || text.startsWith("Known by "))
                .map(text -> REFERENCE
                        .matcher(text)
                        .results()
                        .map(found -> found.group(1))
                        .toList())
                .anyMatch(lines -> lines.size() <= CITATIONS_MAX && lines.contains(Long.toString(call.index())));
    }

    private static String wrong(Impossible impossible) {
        return " **This response shows the violation.**"
                + (impossible.possible() == null ? "" : " Expected: " + DraftText.prose(impossible.possible()) + ".");
    }

    private String call(Call call) {
        String f = run.events().line(call.index()).map(Event::f).orElse("");
        String request = run.events()
                .line(call.index())
                .map(event -> RunEvents.text(event, "rpc"))
                .filter(rpc -> rpc.matches("\\w+"))
                .or(() -> Optional.ofNullable(terms.requests().get(f)))
                .map(name -> " (" + name + ")")
                .orElse("");
        String[] says = call.says().split(" → ", -1);
        boolean splits = says.length == 2 && !says[0].startsWith("txn ["); // such a transaction has its results inside
        String sent = "Client " + DraftText.prose(call.process()) + " sends "
                + Markdown.code(DraftText.cut(splits ? says[0] : call.says(), TEXT_MAX)) + request
                + (call.node().isEmpty() ? "" : " to " + DraftText.prose(call.node())) + ".";
        if (f.equals(F.WATCH)) {
            return sent;
        }
        String error = run.events().completion(call.index()).map(this::error).orElse("");
        String when = call.completedNanos() == null ? "" : " at " + Units.moment(call.completedNanos());
        String revision = call.revision() == 0 ? "" : ", " + terms.revision() + " " + call.revision();
        return sent
                + switch (call.outcome()) {
                    case OK ->
                        (splits
                                        ? " The response" + when + " is "
                                                + Markdown.code(DraftText.cut(says[1], TEXT_MAX))
                                        : " It succeeds" + when)
                                + revision + "." + valueOfKey(call);
                    case FAIL -> " It fails" + when + error + ".";
                    case INFO -> " It gets no definite response" + error + ", so it may or may not have taken effect.";
                };
    }

    /** A response with many keys is only counted, so this adds what it has for the key of the violation. */
    private String valueOfKey(Call call) {
        String key = run.example().key();
        JsonNode kvs = run.events()
                .completion(call.index())
                .map(Event::value)
                .map(value -> value.get("kvs"))
                .orElse(null);
        if (key == null || kvs == null || !call.says().endsWith(" keys")) return "";
        return kvs.valueStream()
                .filter(kv -> kv.path("key").asText().equals(key))
                .findFirst()
                .map(kv -> " Among them is "
                        + Markdown.code(DraftText.cut(
                                escaped(key + "=" + kv.path("value").asText()), TEXT_MAX)) + ".")
                .orElse("");
    }

    /** Returns the store's own words for an error, and the error's name if they do not have it. */
    private String error(Event completion) {
        String name = completion.error() == null ? "" : terms.error(completion.error());
        String text = Objects.requireNonNullElse(completion.errorText(), "");
        String both = text.contains(name) ? text : name.contains(text) ? name : name + ": " + text;
        return both.isEmpty() ? "" : " with " + Markdown.code(DraftText.cut(both, TEXT_MAX));
    }

    private String response(Event event) {
        JsonNode value = event.value();
        String from = event.node() == null ? "" : " from " + DraftText.prose(event.node());
        if (!event.f().equals(F.WATCH_RESPONSE) || value == null) {
            return "A response arrives" + from + ": " + Markdown.code(DraftText.cut(String.valueOf(value), TEXT_MAX))
                    + ".";
        }
        List<String> events = new ArrayList<>();
        value.path("events")
                .forEach(each -> events.add(each.path("type").asText() + " "
                        + each.at("/kv/key").asText()
                        + (each.at("/kv/value").asText("").isEmpty()
                                ? ""
                                : "=" + DraftText.cut(each.at("/kv/value").asText(), 40))
                        + " (mod " + each.at("/kv/mod").asText() + ")"));
        String what = value.path("canceled").asBoolean()
                ? "a cancellation"
                : value.path("created").asBoolean()
                        ? "its confirmation"
                        : events.isEmpty()
                                ? "a progress notification"
                                : Markdown.code(DraftText.cut(escaped(String.join(", ", events)), TEXT_MAX));
        return "The watch receives " + what + from + ", " + terms.revision() + " "
                + value.path("revision").asLong() + ".";
    }

    /** A key may be any bytes, which a history has as one character each. */
    private static String escaped(String bytes) {
        return bytes.chars()
                .mapToObj(c -> c < ' ' || (c > '~' && c <= 0xff) ? "\\x%02x".formatted(c) : String.valueOf((char) c))
                .collect(Collectors.joining());
    }

    /**
     * Returns the faults that were in force after the last right observation, or else the last one before it. The
     * steps of an episode belong together, so each fault brings the others of its repetition, and of no other.
     */
    private List<FaultRecord> chooseFaults() {
        List<FaultRecord> before = run.injected().stream()
                .filter(fault -> fault.effectNanos() <= seenNanos)
                .filter(fault -> Sighting.mayMatter(fault) || FaultWords.onlyRecords(fault))
                .toList();
        List<PlayedEpisode> played = PlayedEpisode.in(run.judgement().run());
        List<String> suspects = origin().stream()
                .flatMap(origin -> origin.suspects().stream())
                .map(Origin.Suspect::fault)
                .filter(any -> played.isEmpty())
                .toList();
        List<FaultRecord> inForce = before.stream()
                .filter(fault -> suspects.contains(fault.id())
                        || fault.healedNanos() == null
                        || fault.healedNanos() >= rightNanos())
                .toList();
        List<FaultRecord> near = inForce.isEmpty() ? last(before, 1) : inForce;
        List<FaultRecord> chosen = last(
                before.stream()
                        .filter(fault -> near.contains(fault)
                                || played.stream()
                                        .anyMatch(one ->
                                                has(one, fault) && near.stream().anyMatch(other -> has(one, other))))
                        .toList(),
                FAULTS_MAX);
        if (chosen.size() < before.size()) {
            long earlier = played.stream()
                    .filter(one -> before.stream().anyMatch(fault -> has(one, fault))
                            && chosen.stream().noneMatch(fault -> has(one, fault)))
                    .count();
            omissions.add("The list omits " + Quantity.of(before.size() - chosen.size(), "earlier fault")
                    + (earlier == 0
                                    || played.stream()
                                                    .map(PlayedEpisode::number)
                                                    .distinct()
                                                    .count()
                                            > 1
                            ? "."
                            : ": the run had played the same episode " + Quantity.of(earlier, "time") + " before."));
        }
        return chosen;
    }

    private static boolean has(PlayedEpisode episode, FaultRecord fault) {
        return episode.beganNanos() <= fault.injectedNanos() && fault.injectedNanos() <= episode.endedNanos();
    }

    private static <T> List<T> last(List<T> all, int count) {
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    private void addFault(FaultRecord fault) {
        String who = DraftText.prose(DraftText.list(fault.target()));
        String role = fault.target().size() == 1
                        && run.leaderAt(fault.effectNanos())
                                .filter(fault.target()::contains)
                                .isPresent()
                ? " (the " + terms.leader() + ")"
                : "";
        boolean traces = words.hit(fault).isPresent();
        steps.add(new Step(
                traces ? fault.injectedNanos() : fault.effectNanos(),
                -1,
                words.injected(fault, who + role)
                        + words.details(fault)
                        + SweepAim.ofRun(run.judgement().run())
                                .flatMap(aim -> fault.id().equals("second-crash")
                                        ? aim.inRecovery()
                                        : Optional.of(aim)
                                                .filter(any -> fault.id().equals("crash")))
                                .map(aim -> " The disk keeps " + aim.state().kept() + ".")
                                .orElse("")));
        if (words.crashedAtCall(fault)) {
            fault.target().forEach(node -> addCrash(fault, node));
        } else if (fault.tookEffectNanos() != null) {
            words.hit(fault)
                    .ifPresent(hit -> steps.add(
                            new Step(fault.effectNanos(), -1, "The fault takes effect: " + Markdown.code(hit) + ".")));
        }
        // A node is down until its process starts, which may be long after the heal has begun.
        List<Event> restarts = fault.target().stream()
                .filter(any -> words.tellsOfRestart(fault))
                .flatMap(node -> run.events()
                        .starts()
                        .filter(start ->
                                RunEvents.text(start, "node").equals(node) && start.timeNanos() >= downNanos(fault))
                        .limit(1))
                .toList();
        restarts.forEach(start -> addStart(start, " is started again on the same data directory."));
        if (restarts.isEmpty()) {
            run.events().faultNanos(F.FAULT_HEAL, fault.id()).stream()
                    .boxed()
                    .findFirst()
                    .or(() -> Optional.ofNullable(fault.healedNanos()))
                    .ifPresent(nanos -> steps.add(new Step(nanos, -1, words.healed(fault, who))));
        }
    }

    private long downNanos(FaultRecord fault) {
        return words.crashedAtCall(fault) ? fault.effectNanos() : fault.injectedNanos();
    }

    private void addStart(Event start, String predicate) {
        if (starts.contains(start)) return;
        starts.add(start);
        String node = DraftText.prose(RunEvents.text(start, "node"));
        steps.add(new Step(start.timeNanos(), -1, node + predicate));
        run.events()
                .servingNanos(start)
                .filter(nanos -> nanos < seenNanos)
                .ifPresent(nanos -> steps.add(new Step(nanos, -1, node + " is first seen to serve again.")));
    }

    /** Many faults restart a node on the way, even one without an effect of its own. That may be all a bug needs. */
    private void addRestarts() {
        long fromNanos = Stream.concat(
                        faults.stream(),
                        run.injected().stream()
                                .filter(fault -> faults.isEmpty()
                                        || (!Sighting.mayMatter(fault) && fault.injectedNanos() >= rightNanos())))
                .mapToLong(FaultRecord::injectedNanos)
                .min()
                .orElse(Long.MAX_VALUE);
        long untilNanos = Math.min(seenNanos, run.events().phaseNanos("done").orElse(Long.MAX_VALUE) - 1);
        List<FaultRecord> told =
                run.injected().stream().filter(words::tellsOfRestart).toList();
        List<Event> notes = run.events()
                .notes(F.NODE_STATE)
                .filter(note -> note.timeNanos() >= fromNanos && note.timeNanos() <= untilNanos)
                .filter(note -> !RunEvents.text(note, "state").equals("ready"))
                .filter(note -> told.stream()
                        .noneMatch(fault -> fault.target().contains(RunEvents.text(note, "node"))
                                && downNanos(fault) <= note.timeNanos()
                                && note.timeNanos() <= Objects.requireNonNullElse(fault.healedNanos(), Long.MAX_VALUE)))
                .filter(note -> !followsCrash(RunEvents.text(note, "node"), note.index()))
                .limit(CALLS_MAX)
                .toList();
        for (Event note : notes) {
            if (RunEvents.text(note, "state").equals("started")) addStart(note, " is started.");
            else words.stop(note).ifPresent(text -> steps.add(new Step(note.timeNanos(), -1, text)));
        }
    }

    /** Returns whether the node's last process before this event had ended by itself. */
    private boolean followsCrash(String node, long index) {
        List<NodeExit> before = run.events().index().exits(node).stream()
                .filter(exit -> exit.index() < index)
                .toList();
        return !before.isEmpty() && before.get(before.size() - 1).isUnexpected();
    }

    /** The node runs on after the injection of an {@code io-point}, until it makes the call. */
    private void addCrash(FaultRecord fault, String node) {
        words.hit(fault, node)
                .ifPresent(hit -> run.events().index().exits(node).stream()
                        .filter(exit -> exit.nanos() >= fault.effectNanos() && exit.nanos() <= seenNanos)
                        .findFirst()
                        .ifPresent(exit -> steps.add(new Step(
                                exit.nanos(), -1, DraftText.prose(node) + " crashes: " + Markdown.code(hit) + "."))));
    }

    /** Adds a final read or comparison that shows that the damage lasts. */
    private void addOutcome() {
        run.symptoms().stream()
                .filter(each -> FINAL_CHECKS.contains(each.check().check()))
                .map(Example::anomaly)
                .filter(last -> run.seenNanos(last).orElse(0) > seenNanos)
                .findFirst()
                .ifPresent(last -> steps.add(new Step(
                        run.seenNanos(last).orElseThrow(),
                        -1,
                        "The damage remains. " + DraftText.prose(Sighting.of(last)))));
    }

    private void addCluster(long fromNanos) {
        LongPredicate between = nanos -> nanos >= fromNanos && nanos <= seenNanos;
        run.judgement().availability().leaderChanges().stream()
                .skip(1)
                .filter(change -> between.test(change.timeNanos()))
                .forEach(change -> steps.add(new Step(
                        change.timeNanos(),
                        -1,
                        DraftText.prose(change.node()) + " is first seen as the new " + terms.leader() + ".")));
        Set<List<String>> said = new HashSet<>(); // The draft counts the repetitions of a crash.
        run.events().index().exits().stream()
                .filter(exit -> exit.isUnexpected()
                        && exit.nanos() >= fromNanos
                        && (exit.nanos() <= seenNanos || run.example().calls().isEmpty()))
                .filter(exit -> said.add(List.of(exit.node(), NodeLogs.withoutNumbers(exit.logged()))))
                .limit(FAULTS_MAX)
                .forEach(exit -> steps.add(new Step(
                        exit.nanos(),
                        -1,
                        DraftText.prose(exit.node() + " exits by itself (exit status "
                                + exit.facts().orElseThrow().status() + ")."))));
        Stream.ofNullable(run.example().prelude())
                .flatMap(prelude -> prelude.events().stream())
                .filter(entry -> entry.what().endsWith("installed a snapshot from the leader")
                        && between.test(entry.timeNanos()))
                .forEach(entry -> steps.add(new Step(
                        entry.timeNanos(),
                        -1,
                        DraftText.prose(entry.what()
                                        .replace("installed", "installs")
                                        .replace("leader", terms.leader())) + ", as its log says.")));
        // A compaction is rarely among a violation's operations, but often its cause.
        run.events().compactions().stream()
                .filter(done -> done.timeNanos() <= seenNanos)
                .reduce((earlier, later) -> later)
                .filter(done -> run.example().calls().stream()
                        .noneMatch(call -> Objects.equals(call.completed(), done.index())))
                .ifPresent(done -> steps.add(new Step(
                        done.timeNanos(),
                        -1,
                        "A compaction at revision " + DraftText.prose(RunEvents.text(done, "revision"))
                                + " succeeds, the last one so far.")));
    }
}
