package io.minos.reports.finding;

import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The findings of some runs, divided into new and known ones. With a baseline, a finding is known if the baseline
 * accepts it. Without one, a finding is known if the store's profile describes it.
 *
 * @param unused the entries in force that none of the runs needs
 */
public record Triage(Baseline baseline, List<Item> fresh, List<Item> known, List<Baseline.Accepted> unused) {

    private static final int NAMES_MAX = 5;

    /**
     * One bug in all the runs.
     *
     * @param finding as the first of the runs shows it
     * @param note sentences about why it is new or accepted; empty if there is no more to say
     */
    public record Item(RunFinding finding, List<String> runs, String note) {

        public String id() {
            return finding.id();
        }
    }

    /** Returns the triage of one run, with the baseline that the run was given. */
    public static Triage of(Judgement judgement) {
        return of(Map.of("", RunFindings.of(judgement)), Baseline.recordedIn(judgement));
    }

    /** @param runs the findings of each run by its name, in the order in which reports list the runs */
    public static Triage of(Map<String, List<RunFinding>> runs, Baseline baseline) {
        Map<List<String>, Item> fresh = new LinkedHashMap<>();
        Map<List<String>, Item> known = new LinkedHashMap<>();
        List<Baseline.Accepted> unused = new ArrayList<>(baseline.entries());
        unused.removeIf(baseline::hasExpired);
        runs.forEach((run, findings) -> findings.forEach(finding -> {
            unused.removeIf(entry ->
                    entry.names(finding) || finding.symptoms().stream().anyMatch(sign -> entry.names(finding, sign)));
            List<Baseline.Accepted> entries = baseline.inForce(finding);
            unused.removeAll(entries);
            if (entries.isEmpty()) {
                add(
                        baseline.given() || finding.knownBug() == null ? fresh : known,
                        finding,
                        run,
                        baseline.entries().stream()
                                .filter(entry -> entry.finding().equals(finding.id()) && !baseline.hasExpired(entry))
                                .findFirst()
                                .map(entry -> "The baseline accepts it for the store " + entry.store()
                                        + ", and not for " + finding.store() + ".")
                                .orElse(""));
                return;
            }
            List<RunFinding.Sign> rest = baseline.unaccepted(finding);
            List<RunFinding.Sign> accepted = finding.symptoms().stream()
                    .filter(sign -> !rest.contains(sign))
                    .toList();
            if (!accepted.isEmpty()) {
                Baseline.Accepted entry = entries.get(0);
                add(
                        known,
                        new RunFinding(finding.id(), finding.store(), finding.knownBug(), accepted),
                        run,
                        "Accepted" + (entry.until().isEmpty() ? "" : " until " + entry.until()) + ": "
                                + entry.reason());
            }
            if (!rest.isEmpty()) {
                add(
                        fresh,
                        new RunFinding(baseline.label(finding, rest.get(0)), finding.store(), null, rest),
                        run,
                        "It may belong to " + entries.get(0).finding()
                                + ", whose entry in the baseline does not list it.");
            }
        }));
        foldCrashesWithoutFile(fresh);
        return new Triage(baseline, List.copyOf(fresh.values()), List.copyOf(known.values()), List.copyOf(unused));
    }

    /** A power cut that has damaged several files names none, and is no further bug beside a run that names one. */
    private static void foldCrashesWithoutFile(Map<List<String>, Item> items) {
        for (Item vague : List.copyOf(items.values())) {
            items.values().stream()
                    .filter(named -> RunFinding.addsFile(named.id(), vague.id())
                            && named.finding().store().equals(vague.finding().store()))
                    .findFirst()
                    .ifPresent(named -> {
                        vague.runs().stream()
                                .filter(run -> !named.runs().contains(run))
                                .forEach(named.runs()::add);
                        items.values().remove(vague);
                    });
        }
    }

    private static void add(Map<List<String>, Item> items, RunFinding finding, String run, String note) {
        List<String> runs = items.computeIfAbsent(
                        List.of(finding.id(), finding.store()), absent -> new Item(finding, new ArrayList<>(), note))
                .runs();
        if (runs.isEmpty() || !runs.get(runs.size() - 1).equals(run)) {
            runs.add(run);
        }
    }

    /** Returns the new findings, and then the known ones. */
    public List<Item> all() {
        return Stream.concat(fresh.stream(), known.stream()).toList();
    }

    /** Returns whether a check's violations are all known, in the triage of one run. */
    public boolean knows(CheckResult check) {
        return check.verdict() == Verdict.INVALID
                && fresh.stream()
                        .flatMap(item -> item.finding().fingerprints().stream())
                        .noneMatch(fingerprint -> fingerprint.startsWith(check.check() + "/"));
    }

    /** Returns whether a run's reports fold its known findings, which they do unless nothing else is of interest. */
    public boolean foldsKnown() {
        return baseline.given() || !fresh.isEmpty();
    }

    /** Returns "1 new, 2 known". */
    public String counts() {
        return fresh.size() + " new, " + known.size() + " known";
    }

    /** Returns "1 new, 2 known. New: lost-write. Known: etcd issue 15220, etcd issue 20221." */
    public String sentence() {
        return counts() + "." + names(" New: ", fresh.stream().map(this::name))
                + names(" Known: ", known.stream().map(this::name));
    }

    /** Returns a finding's id, with its store if the findings are of several stores. */
    public String name(Item item) {
        String store = item.finding().store();
        boolean alone = all().stream().allMatch(other -> other.finding().store().equals(store));
        return item.id() + (alone || item.id().contains(store) ? "" : " (" + store + ")");
    }

    /** Returns sentences about the entries of the baseline that have expired or did not occur. */
    public List<String> notes() {
        Stream<String> expired = baseline.entries().stream()
                .filter(baseline::hasExpired)
                .map(entry -> "The entry " + entry.finding() + " in " + baseline.file() + " expired on " + entry.until()
                        + ".");
        String absent =
                unused.stream().map(Baseline.Accepted::finding).distinct().collect(Collectors.joining(", "));
        return Stream.concat(
                        expired,
                        absent.isEmpty()
                                ? Stream.empty()
                                : Stream.of("These entries of " + baseline.file() + " did not occur: " + absent + "."))
                .toList();
    }

    private static String names(String start, Stream<String> ids) {
        List<String> names = ids.toList();
        return names.isEmpty()
                ? ""
                : start
                        + String.join(", ", names.subList(0, Math.min(names.size(), NAMES_MAX)))
                        + (names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more." : ".");
    }
}
