package io.minos.reports.gate;

import io.minos.checker.verdict.Verdict;
import io.minos.reports.gate.Policy.RunLimits;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.Candidate;
import io.minos.reports.runs.Provenance;
import io.minos.reports.text.BuildMatch;
import io.minos.reports.text.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A candidate's own runs, and which of them count towards the demands. What speaks against the candidate is taken from
 * all its runs: a violation stays one although its run is old, short or repeated.
 */
final class CandidateRuns {
    /** The clocks of the machines that ran and of the one that decides may differ. */
    private static final Duration CLOCK_SKEW_MAX = Duration.ofHours(1);
    /** Of runs with one seed, the one counts that makes the statistics least favourable, then the longest. */
    private static final Comparator<WeighedRun> PREFERRED = Comparator.comparing(WeighedRun::clean)
            .thenComparing(run -> run.provenance().duration().orElse(Duration.ZERO), Comparator.reverseOrder());

    private final Candidate candidate;
    private final List<WeighedRun> all;
    private final List<WeighedRun> own;
    private final List<WeighedRun> counted;
    private final List<WeighedRun> undecided;
    private final Map<WeighedRun, String> excluded = new IdentityHashMap<>();
    private final Set<WeighedRun> repeats = Collections.newSetFromMap(new IdentityHashMap<>());

    /** @param all the runs of every build */
    CandidateRuns(Candidate candidate, List<WeighedRun> all, RunLimits limits, ScenarioNames names, Instant now) {
        this.candidate = candidate;
        this.all = all;
        this.own = all.stream().filter(run -> isOwn(run.provenance())).toList();
        for (WeighedRun run : own) {
            Optional<String> settings = Optional.of(run.match().otherSettings()).filter(why -> !why.isEmpty());
            run.provenance()
                    .buildDoubt()
                    .or(() -> settings)
                    .or(() -> age(run.provenance(), limits, now))
                    .or(() -> length(run, limits, names))
                    .ifPresent(why -> excluded.put(run, why));
        }
        this.undecided = own.stream()
                .filter(run -> !run.decided() && !excluded.containsKey(run))
                .toList();
        undecided.forEach(run ->
                excluded.put(run, "It gave no verdict: " + run.undecided().says()));
        excludeRepeats(names);
        this.counted = own.stream().filter(run -> !excluded.containsKey(run)).toList();
    }

    /** Returns the same runs as they count under limits that have no maxAge. */
    CandidateRuns under(RunLimits limits, ScenarioNames names) {
        return new CandidateRuns(candidate, all, limits, names, Instant.EPOCH);
    }

    Candidate candidate() {
        return candidate;
    }

    List<WeighedRun> own() {
        return own;
    }

    /** Returns its own runs and their crash states, in any of which something may speak against it. */
    List<WeighedRun> ownWithStates() {
        return own.stream().flatMap(WeighedRun::withStates).toList();
    }

    /** Returns the runs that are decided, recent and long enough, each scenario and seed once. */
    List<WeighedRun> counted() {
        return counted;
    }

    /** Returns the runs that would count if they were decided. */
    List<WeighedRun> undecided() {
        return undecided;
    }

    /** Returns why one of the candidate's own runs does not count; empty if it does. */
    Optional<String> exclusion(WeighedRun run) {
        return Optional.ofNullable(excluded.get(run));
    }

    /** Returns whether a run would count if no other had its scenario and seed. */
    boolean isRepeat(WeighedRun run) {
        return repeats.contains(run);
    }

    boolean isOwn(Provenance run) {
        return run.plantedBug().isEmpty()
                && !run.isMixed()
                && run.candidate().equals(candidate)
                && BuildMatch.in(run.facts()).objection().isEmpty();
    }

    /** Returns the runs in which the candidate's program has or may have taken part. */
    Stream<WeighedRun> involved() {
        return all.stream().flatMap(WeighedRun::withStates).filter(run -> isInvolved(run.provenance()));
    }

    boolean isInvolved(Provenance run) {
        return isOwn(run) || (run.plantedBug().isEmpty() && !run.isSimulated() && mayInvolve(run));
    }

    /** Returns the INVALID ones among them that are not its own. */
    List<WeighedRun> suspects() {
        return involved()
                .filter(run -> run.verdict() == Verdict.INVALID && !isOwn(run.provenance()))
                .toList();
    }

    private boolean mayInvolve(Provenance run) {
        Candidate build = run.candidate();
        // Only the first and the last program of an upgrade run have a digest. Those between are known by version.
        List<String> passed = new ArrayList<>(run.upgradedTo());
        if (!build.equals(run.initial())) {
            passed.remove(build.version());
        }
        Optional<Set<String>> compared = BuildMatch.in(run.facts()).mayBeOf();
        if (compared.isPresent()
                && own.stream().anyMatch(each -> each.match().mayBeOf().isPresent())) {
            return compared.get().contains(candidate.sha256())
                    || (build.store().equals(candidate.store()) && passed.contains(candidate.version()));
        }
        boolean unidentified = build.version().isEmpty()
                && (build.sha256().isEmpty() || candidate.sha256().isEmpty());
        return mayBe(build)
                || mayBe(run.initial())
                || build.store().isEmpty()
                || sharesDeclaredFiles(run)
                || (build.store().equals(candidate.store())
                        && (run.isMixed() || unidentified || passed.contains(candidate.version())));
    }

    /** A run that was interrupted, is older or saw only a part of its build cannot be told from the candidate's. */
    private boolean sharesDeclaredFiles(Provenance run) {
        boolean sawWholeBuild =
                run.facts().containsKey(Provenance.BUILD) && run.buildDoubt().isEmpty();
        return !sawWholeBuild
                && run.candidate().name().equals(candidate.name())
                && (run.endedBeforeBuild()
                        || own.stream()
                                .anyMatch(each ->
                                        each.provenance().declaredSha256().equals(run.declaredSha256())));
    }

    /** Two scenario files may start the same files, and each then gives the store its own name. */
    private boolean mayBe(Candidate build) {
        return build.equals(candidate)
                || (!build.sha256().isEmpty()
                        && build.sha256().equals(candidate.sha256())
                        && build.version().equals(candidate.version()))
                || (build.name().equals(candidate.name())
                        && (build.sha256().isEmpty() || candidate.sha256().isEmpty()));
    }

    private static Optional<String> age(Provenance run, RunLimits limits, Instant now) {
        return limits.maxAge().flatMap(maxAge -> {
            if (run.started().isEmpty()) {
                return Optional.of("It does not say when it started, and the policy has a maxAge.");
            }
            Duration age = Duration.between(run.started().get(), now);
            if (age.plus(CLOCK_SKEW_MAX).isNegative()) {
                return Optional.of("It started in the future, so its age is unknown. Check the clocks.");
            }
            return age.compareTo(maxAge) <= 0
                    ? Optional.empty()
                    : Optional.of("It is " + Times.span(age) + " old; maxAge is " + Times.span(maxAge) + ".");
        });
    }

    /** The policy's minDuration replaces the scenario's own duration as the shortest load that counts. */
    private static Optional<String> length(WeighedRun run, RunLimits limits, ScenarioNames names) {
        Optional<Duration> demanded = limits.minDuration(run.run().scenario());
        if (run.provenance().duration().isEmpty()) {
            return demanded.filter(least -> !least.isZero())
                    .map(least -> "It does not say how long it was, and the policy has a minDuration.");
        }
        long millis = run.provenance().duration().get().toMillis();
        return demanded.or(() -> names.statedDuration(run.run()))
                .map(Duration::toMillis)
                .filter(least -> millis < least)
                .map(Units::millis)
                .map(least -> "Its load lasted " + Units.millis(millis)
                        + (demanded.isPresent()
                                ? "; minDuration is " + least + "."
                                : " of its scenario's " + least + ". To count it, give the policy a minDuration."));
    }

    /** An upgrade makes another run of the same scenario and seed. */
    private void excludeRepeats(ScenarioNames names) {
        Map<List<Object>, WeighedRun> first = new HashMap<>();
        List<WeighedRun> seeded = own.stream()
                .filter(run -> !excluded.containsKey(run) && !run.run().seed().isEmpty())
                .sorted(PREFERRED)
                .toList();
        for (WeighedRun run : seeded) {
            Provenance provenance = run.provenance();
            String content = provenance.scenarioSha256();
            WeighedRun same = null;
            // A renamed copy of a file has the same content, and a run without a digest has only its name.
            for (String scenario :
                    content.isEmpty() ? List.of(names.label(run.run())) : List.of(names.label(run.run()), content)) {
                WeighedRun earlier = first.putIfAbsent(
                        List.of(scenario, run.run().seed(), provenance.initial(), provenance.upgradedTo()), run);
                same = same == null ? earlier : same;
            }
            if (same != null) {
                repeats.add(run);
                excluded.put(
                        run, "It repeats the scenario and seed of " + same.run().directory() + ".");
            }
        }
    }
}
