package io.minos.reports.compare;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.compare.Finding.News;
import io.minos.reports.finding.Baseline;
import io.minos.reports.finding.Triage;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.Candidate;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What differs between two stores.
 *
 * @param pairs the same scenario with the same seed on both, in the order of A's runs
 * @param findings the bugs of either side
 * @param differences one for each {@link Quantity}
 */
public record Comparison(Side a, Side b, List<Pair> pairs, List<Finding> findings, List<Difference> differences) {
    public Comparison {
        pairs = List.copyOf(pairs);
        findings = List.copyOf(findings);
        differences = List.copyOf(differences);
    }

    public static Comparison of(RecordedRuns a, RecordedRuns b) {
        Map<String, Deque<RecordedRun>> waiting = new LinkedHashMap<>();
        ordered(b)
                .forEach(run -> waiting.computeIfAbsent(Pair.name(run), first -> new ArrayDeque<>())
                        .add(run));
        List<Pair> pairs = new ArrayList<>();
        List<RecordedRun> alone = new ArrayList<>();
        for (RecordedRun run : ordered(a)) {
            Deque<RecordedRun> counterparts = waiting.getOrDefault(Pair.name(run), new ArrayDeque<>());
            if (counterparts.isEmpty()) {
                alone.add(run);
            } else {
                pairs.add(new Pair(run, counterparts.remove()));
            }
        }
        return of(
                new Side("A", a, alone),
                new Side(
                        "B", b, waiting.values().stream().flatMap(Deque::stream).toList()),
                pairs);
    }

    /** Compares two runs that a person has chosen, whatever their scenarios and seeds. */
    public static Comparison of(Pair chosen) {
        return of(
                new Side("A", new RecordedRuns(List.of(chosen.a()), List.of(), 0), List.of()),
                new Side("B", new RecordedRuns(List.of(chosen.b()), List.of(), 0), List.of()),
                List.of(chosen));
    }

    private static Comparison of(Side a, Side b, List<Pair> pairs) {
        List<Pair> alike = pairs.stream()
                .filter(pair -> pair.unlike().isEmpty() && pair.isDecided())
                .toList();
        return new Comparison(
                a,
                b,
                pairs,
                FindingMatcher.findings(a.recorded(), b.recorded()),
                Arrays.stream(Quantity.values())
                        .map(quantity -> Difference.of(quantity, alike))
                        .toList());
    }

    /** So that several stores on each side, and several runs of one seed, meet their like. */
    private static List<RecordedRun> ordered(RecordedRuns runs) {
        return runs.runs().stream()
                .sorted(Comparator.comparing(RecordedRun::store).thenComparing(run -> run.fact("started")))
                .toList();
    }

    /** Returns "1 new, 2 known", with the names of B's findings; nothing if B has none. */
    Optional<String> newAndKnown() {
        return Optional.of(new Triage(Baseline.NONE, items(News.NEW), items(News.KNOWN), List.of()))
                .filter(triage -> !triage.all().isEmpty())
                .map(Triage::sentence);
    }

    private List<Triage.Item> items(News news) {
        return findings(news).stream()
                .map(finding -> new Triage.Item(finding.bug(), List.of(), ""))
                .toList();
    }

    /** Returns the stores of a side, with their digests if the other side's have the same names. */
    String builds(Side side) {
        String ids = side.recorded().runs().stream()
                .map(run -> new Provenance(run).initial())
                .filter(build -> !build.sha256().isEmpty())
                .map(Candidate::id)
                .distinct()
                .collect(Collectors.joining(", "));
        return a.stores().equals(b.stores()) && !ids.isEmpty() ? ids : side.stores();
    }

    public List<Finding> findings(News news) {
        return findings.stream().filter(finding -> finding.news(pairs) == news).toList();
    }

    /** INVALID: B shows a violation that A does not. UNKNOWN: nothing shows that it has none. */
    public Verdict verdict() {
        if (!findings(News.NEW).isEmpty()) {
            return Verdict.INVALID;
        }
        boolean undecided = pairs.stream().allMatch(pair -> pair.b().judgement().verdict() == Verdict.UNKNOWN);
        return undecided || missing() > 0 ? Verdict.UNKNOWN : Verdict.VALID;
    }

    /** Returns how many runs of B may hide a violation: they are missing or unreadable, or Minos failed in them. */
    private long missing() {
        return b.recorded().unusable().stream()
                        .filter(RecordedRuns.Unusable::isRun)
                        .count()
                + b.recorded().runs().stream()
                        .filter(run -> !run.judgement().harnessFailures().isEmpty())
                        .count();
    }

    /** The verdict in three words. */
    public String words() {
        return switch (verdict()) {
            case VALID -> "No new violation";
            case INVALID -> "New violations";
            case UNKNOWN -> "Not enough evidence";
        };
    }

    /** The verdict in one sentence. */
    public String sentence() {
        String compared = Units.count(pairs.size(), "pair") + " of runs";
        long unknown = pairs.stream()
                .filter(pair -> pair.b().judgement().verdict() == Verdict.UNKNOWN)
                .count();
        return switch (verdict()) {
            case VALID ->
                "In " + Units.count(pairs.size() - unknown, "pair") + " of runs, B has no violation that A lacks."
                        + (unknown == 0 ? "" : " In " + Units.count(unknown) + " more, B came to no verdict.")
                        + (a.alone().isEmpty()
                                ? ""
                                : " B has no counterpart for "
                                        + Units.count(a.alone().size(), "run") + " of A.");
            case INVALID ->
                findings(News.NEW).size() == 1
                        ? "B has a violation that A lacks."
                        : "B has " + Units.count(findings(News.NEW).size()) + " kinds of violation that A lacks.";
            case UNKNOWN ->
                missing() > 0
                        ? Units.count(missing(), "run") + (missing() == 1 ? " is" : " are")
                                + " missing, unreadable or failed, and may hide a violation of B."
                        : pairs.isEmpty()
                                ? "No scenario was run with the same seed on both sides."
                                : "No run of B in " + compared + " came to a verdict.";
        };
    }

    /** The differences in one sentence. */
    public String speed() {
        List<String> real = differences.stream()
                .filter(Difference::isReal)
                .map(difference -> difference.quantity().words().toLowerCase(Locale.ROOT))
                .toList();
        List<Difference> open = differences.stream()
                .filter(difference -> difference.morePairsNeeded() > 0)
                .toList();
        String undecided = open.stream()
                .max(Comparator.comparingInt(Difference::morePairsNeeded))
                .map(most -> "Not enough runs to tell for "
                        + open.stream()
                                .map(each -> each.quantity().words().toLowerCase(Locale.ROOT))
                                .collect(Collectors.joining(", "))
                        + ": " + most.morePairs() + ".")
                .orElse("");
        if (!real.isEmpty()) {
            return ("These differ by more than noise: " + String.join(", ", real) + ". " + undecided).strip();
        } else if (!undecided.isEmpty()) {
            return undecided;
        }
        return differences.stream().anyMatch(difference -> difference.interval().isPresent())
                ? "Speed and outages differ by no more than noise."
                : "Too few runs have the same configuration to compare speed and outages.";
    }

    /** What was not compared, or not wholly, and why: a sentence each. */
    public List<String> remarks() {
        Stream<String> unlike = pairs.stream()
                .filter(pair -> !pair.unlike().isEmpty())
                .map(pair -> pair.name() + " was not run with the same configuration, so its speed is not compared: "
                        + pair.unlike().stream().collect(Collectors.joining("; ")) + ".");
        Stream<String> undecided = pairs.stream()
                .filter(pair -> !pair.isDecided())
                .map(pair -> pair.name() + " is UNKNOWN on one side or both, so its speed is not compared.");
        return Stream.of(a.leftOut().stream(), b.leftOut().stream(), unlike, undecided)
                .flatMap(each -> each)
                .toList();
    }
}
