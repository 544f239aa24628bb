package io.minos.scenarios.internal.sweep;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Quantity;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.Exhibit;
import io.minos.reports.Headline;
import io.minos.reports.Reports;
import io.minos.scenarios.shrink.Symptom;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The states that a sweep has tried and its findings, for the console and for {@code sweep.json}. */
final class SweepResult {
    static final String FILE = "sweep.json";
    private static final int FORMAT_VERSION = 1;
    private static final int KEPT_PER_FINDING = 3;
    private static final int UNKNOWN_ONE_IN = 5;

    /** @param directory relative to the sweep's; empty if the state's files were not kept */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    record State(int number, String point, String moment, String fault, Verdict verdict, String reason,
            String directory) {
        String line() {
            return String.format(Locale.ROOT, "%5d  %-8s %s %s", number, verdict, fault, moment);
        }
    }

    /** The states that share their symptoms, which may be those of a known bug. */
    record Group(Set<String> symptoms, boolean known, List<Integer> states) {}

    private final String command;
    private final int points;
    private final List<String> notes;
    private final List<String> doubts;
    private final List<State> states = new ArrayList<>();
    private final List<Group> groups = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private boolean hasUnprovedViolation;

    /** @param doubts why the sweep cannot pass, whatever its states show */
    SweepResult(String command, int points, List<String> notes, List<String> doubts) {
        this.command = command;
        this.points = points;
        this.notes = new ArrayList<>(notes);
        this.doubts = doubts;
    }

    void note(String sentence) {
        notes.add(sentence);
    }

    int size() {
        return states.size();
    }

    /** @param inexact why the state may be one that no crash leaves, so that it proves no violation */
    State add(ClusterCrash crash, Judgement judgement, Optional<String> inexact, String directory) {
        List<CheckResult> objections = RecoveryTrial.objections(judgement);
        Verdict verdict = objections.isEmpty() ? Verdict.VALID
                : inexact.isPresent() ? Verdict.UNKNOWN : judgement.verdict();
        hasUnprovedViolation |= verdict == Verdict.UNKNOWN && judgement.verdict() == Verdict.INVALID;
        String reason = "";
        boolean kept = false;
        if (verdict != Verdict.VALID) {
            reason = verdict == Verdict.INVALID ? violation(judgement)
                    : objections.get(0).check() + ": " + objections.get(0).reason();
            List<Integer> alike = group(verdict == Verdict.INVALID ? symptoms(judgement)
                    : Set.of(objections.get(0).check()), isKnown(judgement)).states();
            alike.add(size() + 1);
            kept = alike.size() <= KEPT_PER_FINDING;
        }
        states.add(new State(size() + 1, crash.point(), crash.moment(), crash.fault(), verdict, reason,
                kept ? directory : ""));
        return states.get(size() - 1);
    }

    private static boolean isKnown(Judgement judgement) {
        return Exhibit.of(judgement).stream().anyMatch(exhibit -> exhibit.anomaly().looksLike() != null);
    }

    private static String violation(Judgement judgement) {
        String headline = Headline.of(judgement).sentence();
        return headline + Exhibit.of(judgement).stream().map(exhibit -> exhibit.anomaly().looksLike())
                .filter(Objects::nonNull).map(known -> " " + known.sentence()).distinct()
                .filter(known -> !headline.contains(known)).collect(Collectors.joining());
    }

    /** What a node logged as it failed says more than the requests that failed in consequence. */
    private static Set<String> symptoms(Judgement judgement) {
        List<Symptom> all = Exhibit.of(judgement).stream()
                .map(exhibit -> Symptom.of(exhibit.fingerprint(), exhibit.anomaly().summary())).toList();
        List<String> messages = all.stream().map(Symptom::message).filter(message -> !message.isEmpty()).toList();
        return new TreeSet<>(messages.isEmpty() ? all.stream().map(Symptom::toString).toList() : messages);
    }

    private Group group(Set<String> symptoms, boolean isKnown) {
        Optional<Group> known = groups.stream().filter(group -> !Collections.disjoint(group.symptoms(), symptoms))
                .findFirst();
        if (known.isEmpty()) {
            groups.add(new Group(symptoms, isKnown, new ArrayList<>()));
        }
        return known.orElse(groups.get(groups.size() - 1));
    }

    /** Returns the directory of the first state with a violation, preferably one that is no known bug. */
    Optional<String> example() {
        return findings().stream().min(Comparator.comparing(Group::known)).map(group -> first(group).directory());
    }

    boolean hasNewFinding() {
        return findings().stream().anyMatch(group -> !group.known());
    }

    private long count(Verdict verdict) {
        return states.stream().filter(state -> state.verdict() == verdict).count();
    }

    private State first(Group group) {
        return states.get(group.states().get(0) - 1);
    }

    private List<Group> findings() {
        return groups.stream().filter(group -> first(group).verdict() == Verdict.INVALID).toList();
    }

    Verdict verdict() {
        if (!findings().isEmpty()) {
            return Verdict.INVALID;
        }
        return states.isEmpty() || !doubts.isEmpty() || hasUnprovedViolation
                || count(Verdict.UNKNOWN) * UNKNOWN_ONE_IN > size()
                ? Verdict.UNKNOWN : Verdict.VALID;
    }

    String sentence() {
        long seconds = Math.max(1, Duration.ofNanos(System.nanoTime() - startNanos).toSeconds());
        return String.format(Locale.ROOT, "%sThe cluster recovered from %,d of %s, at %,d of %s, in %,d s.%s",
                findings().isEmpty() ? "" : Quantity.of(findings().size(), "finding") + ". ", count(Verdict.VALID),
                Quantity.of(size(), "crash state"), states.stream().map(State::point).distinct().count(),
                Quantity.of(points, "point"), seconds,
                count(Verdict.UNKNOWN) == 0 ? "" : " " + count(Verdict.UNKNOWN) + " stayed undecided.")
                + doubts.stream().map(" "::concat).collect(Collectors.joining());
    }

    /** Returns the judgement of a VALID recorded run with this sweep, which has no finding, as one more check. */
    Judgement addedTo(Judgement run) {
        List<CheckResult> checks = new ArrayList<>(run.checks());
        checks.add(new CheckResult("sweep", "The cluster recovers from every state that a crash can leave.", verdict(),
                sentence(), List.of(), 0, Map.of("states", size()), 0));
        return new Judgement(run.formatVersion(), verdict(), verdict() == Verdict.VALID ? run.reason() : sentence(),
                run.run(), checks, run.faults(), run.availability(), run.counts(), run.performance(), run.experiment(),
                run.skipped(), run.coverage());
    }

    List<String> lines(Path directory) {
        List<String> lines = new ArrayList<>(List.of(""));
        for (Group group : groups) {
            State first = first(group);
            lines.add(first.verdict() + " in " + Quantity.of(group.states().size(), "state") + ", first with a "
                    + first.fault() + " " + first.moment() + ":");
            Path report = directory.resolve(first.directory()).resolve(Reports.HTML);
            lines.addAll(List.of("  " + first.reason(),
                    Files.exists(report) ? "  report " + report : "  files " + report.getParent(), ""));
        }
        notes.forEach(note -> lines.add("note: " + note));
        lines.add(verdict() + ": " + sentence());
        return lines;
    }

    /** A sweep that has not finished is no pass. */
    void write(Path directory, boolean finished) throws IOException {
        var json = new ObjectMapper();
        ObjectNode all = json.createObjectNode().put("formatVersion", FORMAT_VERSION)
                .putPOJO("verdict", finished || verdict() == Verdict.INVALID ? verdict() : Verdict.UNKNOWN)
                .put("reason", sentence()).put("finished", finished).put("command", command).put("points", points)
                .putPOJO("notes", notes).putPOJO("findings", findings()).putPOJO("states", states);
        Reports.replace(directory.resolve(FILE), json.writerWithDefaultPrettyPrinter().writeValueAsString(all) + "\n");
    }
}
