package io.minos.scenarios.bench.detection;

import io.minos.checker.measure.logs.RaftLog;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.bench.detection.BugScore.ControlHunt;
import io.minos.scenarios.bench.detection.BugScore.ControlState;
import io.minos.scenarios.bench.detection.BugScore.FirstFinding;
import io.minos.scenarios.bench.detection.BugScore.MissedHunt;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which findings of one method count for which bug. */
final class DetectionScores {
    /** These checks read what only the reference node offers, so they would not find the bug in a user's store. */
    private static final Set<String> REFERENCE_ONLY = Set.of("raft-log", "simulator");

    private final String method;
    private final List<HuntLedger> ledgers;
    /** The oldest first. */
    private final List<HuntLedger> releases;

    DetectionScores(SearchMethod method, Collection<HuntLedger> all) {
        this.method = method.title();
        ledgers = all.stream().filter(ledger -> ledger.method().equals(method)).toList();
        releases = ledgers.stream()
                .filter(ledger -> ledger.subject().kind() == DetectionSubject.Kind.RELEASE)
                .sorted(Comparator.comparing(ledger -> ledger.subject().parsedVersion()))
                .toList();
    }

    /** Returns the names of the bugs that a hunt on this release can find. */
    static List<String> bugsOf(DetectionSubject release) {
        return release.knownBugs().distinguishable().stream()
                .map(KnownBug::name)
                .distinct()
                .toList();
    }

    List<BugScore> all() {
        return Stream.concat(
                        ledgers.stream()
                                .filter(ledger -> ledger.subject().hasPlantedBug())
                                .map(this::planted),
                        releases.stream()
                                .flatMap(ledger -> bugsOf(ledger.subject()).stream())
                                .distinct()
                                .map(this::published))
                .toList();
    }

    private BugScore planted(HuntLedger ledger) {
        HuntLedger control = ledgers.stream()
                .filter(other -> other.subject().equals(DetectionSubject.UNCHANGED_NODE))
                .findFirst()
                .orElse(HuntLedger.empty(ledger.method(), DetectionSubject.UNCHANGED_NODE));
        Set<Fingerprint> withoutBug = control.runs().stream()
                .flatMap(run -> run.unexplained().stream())
                .collect(Collectors.toSet());
        Predicate<Fingerprint> isNew = fingerprint -> !withoutBug.contains(fingerprint);
        Predicate<Fingerprint> isApart = fingerprint -> REFERENCE_ONLY.contains(fingerprint.promise())
                && !(fingerprint.promise().equals("raft-log") && RaftLog.LOGGED_KINDS.contains(fingerprint.what()));
        Optional<FirstFinding> found = first(ledger, run -> check(run, isNew.and(isApart.negate())));
        return new BugScore(
                ledger.subject().name(),
                ledger.subject().kind().group,
                method,
                found.orElse(null),
                found.isPresent() ? List.of() : missed(Stream.of(ledger)),
                first(ledger, run -> check(run, isNew.and(isApart))).orElse(null),
                found.map(finding -> control(control, finding, Optional.empty()))
                        .orElse(null));
    }

    private static Optional<String> check(ObservedRun run, Predicate<Fingerprint> wanted) {
        return run.unexplained().stream()
                .filter(wanted)
                .map(Fingerprint::promise)
                .findFirst();
    }

    /** The oldest release that shows the bug is reported, not the quickest: that would flatter the method. */
    private BugScore published(String bug) {
        Function<ObservedRun, Optional<String>> symptom =
                run -> Optional.ofNullable(run.symptoms().get(bug));
        List<HuntLedger> faulty = releases.stream()
                .filter(ledger -> bugsOf(ledger.subject()).contains(bug))
                .toList();
        List<MissedHunt> missed =
                missed(faulty.stream().filter(ledger -> first(ledger, symptom).isEmpty()));
        for (HuntLedger ledger : faulty) {
            Optional<FirstFinding> found = first(ledger, symptom);
            if (found.isPresent()) {
                ControlHunt control = nearestWithFix(ledger.subject(), bug)
                        .map(fixed -> control(fixed, found.get(), first(fixed, symptom)))
                        .orElse(null);
                return new BugScore(
                        bug, DetectionSubject.Kind.RELEASE.group, method, found.get(), missed, null, control);
            }
        }
        return new BugScore(bug, DetectionSubject.Kind.RELEASE.group, method, null, missed, null, null);
    }

    private Optional<HuntLedger> nearestWithFix(DetectionSubject faulty, String bug) {
        return releases.stream()
                .filter(ledger -> ledger.subject().name().equals(faulty.name())
                        && ledger.subject().parsedVersion().compareTo(faulty.parsedVersion()) > 0
                        && ledger.subject().knownBugs().isFreeOf(bug))
                .findFirst();
    }

    /** @param check returns the check by which a run shows what is sought */
    private static Optional<FirstFinding> first(HuntLedger ledger, Function<ObservedRun, Optional<String>> check) {
        for (int i = 0; i < ledger.runs().size(); i++) {
            ObservedRun run = ledger.runs().get(i);
            Optional<String> by = check.apply(run);
            if (by.isPresent()) {
                return Optional.of(
                        new FirstFinding(ledger.subject().title(), run.atMillis(), i + 1, by.get(), run.directory()));
            }
        }
        return Optional.empty();
    }

    private static List<MissedHunt> missed(Stream<HuntLedger> ledgers) {
        return ledgers.filter(ledger -> ledger.huntedMillis() > 0)
                .map(ledger -> new MissedHunt(
                        ledger.subject().title(),
                        ledger.huntedMillis(),
                        ledger.runs().size()))
                .toList();
    }

    private static ControlHunt control(HuntLedger ledger, FirstFinding found, Optional<FirstFinding> symptom) {
        boolean isComplete = ledger.judgedMillis() >= found.millis()
                && ledger.runs().stream().anyMatch(run -> run.verdict() != Verdict.UNKNOWN);
        ControlState state = symptom.isPresent()
                ? ControlState.SHOWS_SYMPTOM
                : isComplete ? ControlState.CLEAN : ControlState.INCOMPLETE;
        return new ControlHunt(
                ledger.subject().title(),
                state,
                ledger.judgedMillis(),
                ledger.runs().size(),
                symptom.map(FirstFinding::run).orElse(null));
    }
}
