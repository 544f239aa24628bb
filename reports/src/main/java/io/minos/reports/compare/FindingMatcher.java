package io.minos.reports.compare;

import io.minos.checker.verdict.Fingerprint;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.finding.RunFindings;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.runs.RecordedRuns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Matches the findings of B with those of A, symptom by symptom, so that a bug of both sides hides no other. A symptom
 * is known if A shows its cause, unless A shows that only as a part of another known bug.
 */
final class FindingMatcher {
    /** The findings of A, by the keys of their symptoms. */
    private final Map<Key, List<Occurrence>> inA = new HashMap<>();

    /** @param knownBug empty if the finding is none */
    private record Key(String knownBug, String causeOrFingerprint) {}

    private record Occurrence(RecordedRun run, RunFinding finding) {}

    private FindingMatcher(List<Occurrence> ofA) {
        for (Occurrence each : ofA) {
            String bug = each.finding().knownBug() == null ? "" : each.finding().id();
            each.finding().symptoms().stream()
                    .flatMap(sign -> Stream.concat(identity(sign), Stream.of(sign.fingerprint())))
                    .distinct()
                    .forEach(text -> inA.computeIfAbsent(new Key(bug, text), first -> new ArrayList<>())
                            .add(each));
        }
    }

    /** Returns the findings of B alone, those of both sides, and those of A alone. */
    static List<Finding> findings(RecordedRuns a, RecordedRuns b) {
        List<Occurrence> ofA = occurrences(a);
        List<Occurrence> ofB = occurrences(b);
        var matcher = new FindingMatcher(ofA);
        List<Finding> findings = new ArrayList<>();
        byId(ofB.stream().flatMap(each -> matcher.part(each, false)))
                .forEach(same -> findings.add(finding(List.of(), same)));
        Set<String> matched = new HashSet<>();
        for (List<Occurrence> same : byId(ofB.stream().flatMap(each -> matcher.part(each, true)))) {
            List<Occurrence> before = same.stream()
                    .map(Occurrence::finding)
                    .flatMap(finding -> keys(finding, finding.symptoms().get(0)))
                    .distinct()
                    .flatMap(key -> matcher.inA.getOrDefault(key, List.of()).stream())
                    .toList();
            findings.add(finding(before, same));
            matched.add(same.get(0).finding().id());
            same.forEach(each -> each.finding().symptoms().forEach(sign -> matched.add(sign.cause())));
            if (same.get(0).finding().knownBug() != null) {
                before.forEach(each -> matched.add(each.finding().id()));
            }
        }
        byId(ofA.stream().filter(each -> !matched.contains(each.finding().id())))
                .forEach(same -> findings.add(finding(same, List.of())));
        return findings;
    }

    /**
     * A's result may be older than the profile's entry for a known bug, and then has only the same fingerprint.
     * An older result also names a crash without its frame.
     */
    private static Stream<Key> keys(RunFinding ofB, RunFinding.Sign sign) {
        return ofB.knownBug() == null
                ? Stream.concat(identity(sign), sign.olderNames().stream().limit(1))
                        .map(name -> new Key("", name))
                : Stream.of(new Key(ofB.id(), sign.cause()), new Key("", sign.fingerprint()));
    }

    /** One cause in different workloads is the same symptom only with a fact in common. */
    private static Stream<String> identity(RunFinding.Sign sign) {
        return sign.facts().isEmpty() || !sign.explanations().isEmpty()
                ? Stream.of(sign.cause())
                : Stream.concat(
                        sign.olderNames().stream().limit(1),
                        sign.facts().stream().filter(fact -> fact.startsWith(sign.cause())));
    }

    /** Returns the known or the new symptoms of a finding of B. The part with the gravest one keeps its id. */
    private Stream<Occurrence> part(Occurrence ofB, boolean known) {
        RunFinding whole = ofB.finding();
        List<RunFinding.Sign> signs = whole.symptoms().stream()
                .filter(sign -> keys(whole, sign).anyMatch(inA::containsKey) == known)
                .toList();
        return signs.stream()
                .limit(1)
                .map(first -> new Occurrence(
                        ofB.run(),
                        first.equals(whole.symptoms().get(0)) || (known && whole.knownBug() != null)
                                ? new RunFinding(whole.id(), whole.store(), whole.knownBug(), signs)
                                : new RunFinding(first.cause(), whole.store(), null, signs)));
    }

    private static List<Occurrence> occurrences(RecordedRuns side) {
        return side.runs().stream()
                .flatMap(run -> RunFindings.of(run.judgement()).stream().map(each -> new Occurrence(run, each)))
                .toList();
    }

    private static Collection<List<Occurrence>> byId(Stream<Occurrence> occurrences) {
        return occurrences
                .collect(Collectors.groupingBy(each -> each.finding().id(), LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    private static Finding finding(List<Occurrence> ofA, List<Occurrence> ofB) {
        RunFinding example = (ofB.isEmpty() ? ofA : ofB).get(0).finding();
        return new Finding(Fingerprint.of(example.fingerprints().get(0)), runs(ofA), runs(ofB), example);
    }

    private static List<RecordedRun> runs(List<Occurrence> occurrences) {
        return occurrences.stream().map(Occurrence::run).distinct().toList();
    }
}
