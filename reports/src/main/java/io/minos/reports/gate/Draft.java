package io.minos.reports.gate;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.minos.checker.measure.plan.PlanAccount;
import io.minos.checker.verdict.ApiCoverage;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Measure;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.RunFinding;
import io.minos.reports.gate.Policy.RunLimits;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.Candidate;
import io.minos.reports.runs.CandidatePattern;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.Violation;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A policy to begin with, which the next campaign of the same suite meets, also on the next build. What the suite
 * decides is pinned: release lines, scenarios, numbers of runs, lengths and checks. What varies from run to run gets
 * room. Every demand is one that each of the candidates meets.
 *
 * @param violations that somebody may want to waive
 * @param candidates the builds that it was drafted from; none if no run counts
 * @param warnings sentences on why it may demand less than its user expects
 * @param findings the bugs that the violations belong to
 * @param doubts that the runs raise, and that somebody may want to waive
 */
public record Draft(
        Policy policy,
        List<Fingerprint> violations,
        List<Candidate> candidates,
        List<String> warnings,
        List<RunFinding> findings,
        List<Doubt> doubts) {
    /** Amounts may fall to a half, and outages may double. */
    private static final int ROOM = 2;
    /** An election that needs a second round can take several times as long as all that a few runs saw. */
    private static final Duration LIMIT_MIN = Duration.ofSeconds(10);

    private static final Duration MAX_AGE = Duration.ofDays(14);
    /** An RPC that was answered this often is no accident of a seed. */
    private static final long ANSWERS_MIN = 100;
    /** As many as a hunt itself tolerates. */
    private static final double HUNT_UNKNOWN_PERCENT = 20;

    private static final int SET_ASIDE_MAX = 5;
    private static final MathContext TWO_DIGITS = new MathContext(2, RoundingMode.DOWN);
    private static final RunLimits ANY_LENGTH =
            new RunLimits(Optional.empty(), Map.of(RunLimits.EVERY_SCENARIO, Duration.ZERO));

    /** @param picks the builds to draft from; without any, the one that was tested last of each release line */
    public static Draft of(Evidence evidence, List<CandidatePattern> picks) {
        ScenarioNames names = new ScenarioNames(evidence.builtIn());
        List<WeighedRun> weighed = WeighedRun.all(evidence.runs().runs(), Waivers.NONE, true);
        List<CandidateRuns> candidates = candidates(evidence, weighed, picks, names);
        List<WeighedRun> all =
                candidates.stream().flatMap(runs -> runs.counted().stream()).toList();
        Function<WeighedRun, String> scenario =
                run -> HuntDemand.isDrawn(run) ? HuntDemand.RULE : names.label(run.run());
        List<Map<String, List<WeighedRun>>> suites = candidates.stream()
                .map(runs -> runs.counted().stream().collect(groupingBy(scenario)))
                .toList();

        Map<String, Integer> scenarios = new TreeMap<>();
        all.stream()
                .filter(run -> !run.run().scenario().isEmpty())
                .map(scenario)
                .distinct()
                .forEach(name -> scenarios.put(
                        name,
                        suites.stream()
                                .mapToInt(suite ->
                                        suite.getOrDefault(name, List.of()).size())
                                .min()
                                .orElse(0)));
        scenarios.values().removeIf(count -> count == 0);
        scenarios.remove(HuntDemand.RULE);
        Map<String, Integer> targets = new TreeMap<>();
        candidates.stream()
                .filter(runs -> !runs.candidate().store().isEmpty())
                .forEach(runs -> targets.put(releaseLine(runs.candidate()), 1));
        RunLimits runLimits = runLimits(
                candidates.stream()
                        .flatMap(runs -> runs.own().stream()
                                .filter(run -> runs.exclusion(run).isEmpty() || runs.isRepeat(run)))
                        .toList(),
                scenarios.keySet());
        // A shortened scenario that is not demanded has no minDuration, so its runs will not count.
        List<CandidateRuns> counting = candidates.stream()
                .map(runs -> runs.under(new RunLimits(Optional.empty(), runLimits.minDurations()), names))
                .toList();
        List<Map<String, List<WeighedRun>>> counted = counting.stream()
                .map(runs -> runs.counted().stream().collect(groupingBy(scenario)))
                .toList();
        Map<String, Integer> checks = new LinkedHashMap<>();
        reliable(counted, WeighedRun::checks).forEach(check -> checks.put(check, 1));
        Policy policy = new Policy(
                "",
                scenarios,
                targets,
                checks,
                amounts(counting),
                0,
                limits(counting, counted),
                null,
                null,
                List.of(),
                runLimits,
                coverage(counting),
                hunt(counting, evidence.campaigns()),
                List.of(),
                true,
                List.of());
        List<Fingerprint> violations = candidates.stream()
                .flatMap(runs -> runs.ownWithStates().stream())
                .flatMap(run -> run.violations().stream())
                .map(Violation::fingerprint)
                .distinct()
                .toList();
        return new Draft(
                policy,
                violations,
                candidates.stream().map(CandidateRuns::candidate).toList(),
                warnings(evidence, candidates, policy, setAside(evidence, weighed, counting, names)),
                candidates.stream()
                        .flatMap(runs -> runs.ownWithStates().stream())
                        .flatMap(run -> run.findings().stream())
                        .toList(),
                Stream.of(Doubt.values())
                        .filter(doubt -> counting.stream()
                                .anyMatch(
                                        runs -> !doubt.places(new Doubt.Grounds(runs, policy, evidence, Instant.EPOCH))
                                                .isEmpty()))
                        .toList());
    }

    /** Says which runs the draft does not rest on. A run that repeats a seed adds no demand anyway. */
    private static List<String> setAside(
            Evidence evidence, List<WeighedRun> runs, List<CandidateRuns> candidates, ScenarioNames names) {
        List<WeighedRun> distinct = runs.stream()
                .filter(run -> candidates.stream().noneMatch(build -> build.isRepeat(run)))
                .toList();
        List<ListedRun> aside = ListedRun.all(distinct, evidence.runs(), candidates, names).stream()
                .filter(run -> !run.counted())
                .toList();
        List<String> sentences = new ArrayList<>();
        aside.stream()
                .limit(SET_ASIDE_MAX)
                .forEach(run -> sentences.add("This draft sets aside " + run.directory() + ". " + run.why()));
        if (aside.size() > SET_ASIDE_MAX) {
            sentences.add("It also sets aside " + Units.count(aside.size() - SET_ASIDE_MAX, "further run") + ".");
        }
        return sentences;
    }

    private static List<String> warnings(
            Evidence evidence, List<CandidateRuns> candidates, Policy policy, List<String> setAside) {
        List<String> warnings = new ArrayList<>(setAside);
        candidates.stream()
                .flatMap(runs -> Campaigns.findings(evidence.campaigns(), runs.candidate()).stream())
                .filter(finding -> finding.verdict() != Verdict.VALID)
                .map(Finding::says)
                .distinct()
                .forEach(says -> warnings.add(says + " This draft demands only the runs that are here."));
        if (policy.least().getOrDefault(Amount.FAULTS, 1L) == 0) {
            warnings.add("No fault took effect in the runs of a target, so this draft ships without any.");
        }
        return warnings;
    }

    private static List<CandidateRuns> candidates(
            Evidence evidence, List<WeighedRun> runs, List<CandidatePattern> picks, ScenarioNames names) {
        return new Selection(evidence.runs().runs(), List.of(), picks)
                .builds().stream()
                        .filter(build -> picks.isEmpty() || picks.stream().anyMatch(pick -> pick.matches(build)))
                        .map(build -> new CandidateRuns(build, runs, ANY_LENGTH, names, Instant.EPOCH))
                        .filter(build -> !build.counted().isEmpty())
                        .collect(groupingBy(build -> releaseLine(build.candidate()), TreeMap::new, toList()))
                        .values()
                        .stream()
                        .map(line -> line.get(0))
                        .toList();
    }

    /** Returns {@code etcd 3.6} for etcd 3.6.17. */
    private static String releaseLine(Candidate candidate) {
        return (candidate.store() + " " + candidate.version().replaceFirst("^(v?\\d+\\.\\d+)\\..*", "$1")).strip();
    }

    /** Returns what each candidate has in every run of some scenario, and so is likely to have next time. */
    private static <T extends Comparable<T>> Set<T> reliable(
            List<Map<String, List<WeighedRun>>> suites, Function<WeighedRun, Collection<T>> has) {
        Set<T> reliable = new TreeSet<>();
        suites.forEach(suite -> suite.values().forEach(runs -> reliable.addAll(has.apply(runs.get(0)))));
        reliable.removeIf(each -> !suites.stream()
                .allMatch(suite -> suite.values().stream()
                        .anyMatch(runs ->
                                runs.stream().allMatch(run -> has.apply(run).contains(each)))));
        return reliable;
    }

    private static Map<Amount, Long> amounts(List<CandidateRuns> candidates) {
        Map<Amount, Long> least = new EnumMap<>(Amount.class);
        for (Amount amount : Amount.values()) {
            // A leader change in a run without faults is an accident of the machine.
            long count = candidates.stream()
                    .mapToLong(runs -> runs.counted().stream()
                            .map(run -> run.run().judgement())
                            .filter(judgement -> amount == Amount.OPERATIONS
                                    || !judgement.faults().isEmpty()
                                    || Amount.FAULTS.in(judgement) > 0)
                            .mapToLong(amount::in)
                            .sum())
                    .min()
                    .orElse(0);
            if (count >= ROOM || (count == 0 && amount == Amount.FAULTS)) {
                least.put(
                        amount,
                        BigDecimal.valueOf(count / ROOM).round(TWO_DIGITS).longValue());
            }
        }
        return least;
    }

    /** The next hunt draws other scenarios, so only its size is demanded. */
    private static HuntDemand hunt(List<CandidateRuns> candidates, List<CampaignPlan> hunts) {
        long runs = candidates.stream()
                .mapToLong(build -> HuntDemand.bySettings(build.counted(), hunts).values().stream()
                        .mapToInt(List::size)
                        .max()
                        .orElse(0))
                .min()
                .orElse(0);
        return runs == 0
                ? HuntDemand.NONE
                : new HuntDemand(Math.max(1, runs / ROOM), Duration.ZERO, OptionalDouble.of(HUNT_UNKNOWN_PERCENT));
    }

    private static List<CoverageDemand> coverage(List<CandidateRuns> candidates) {
        List<ApiCoverage> tables = candidates.stream()
                .map(runs -> ApiCoverage.merge(runs.counted().stream()
                        .map(run -> run.run().judgement().coverage())
                        .toList()))
                .toList();
        return ApiCoverage.merge(tables).rows().keySet().stream()
                .filter(name -> ApiCoverage.parentOf(name).isEmpty())
                .filter(rpc -> tables.stream().allMatch(table -> table.row(rpc).answered() >= ANSWERS_MIN))
                .map(rpc -> new CoverageDemand(rpc, List.of(rpc), 1, List.of()))
                .toList();
    }

    private static Map<Measure, Duration> limits(
            List<CandidateRuns> candidates, List<Map<String, List<WeighedRun>>> suites) {
        Map<Measure, Duration> limits = new EnumMap<>(Measure.class);
        reliable(
                        suites,
                        run -> run.run()
                                .judgement()
                                .availability()
                                .distributions()
                                .keySet())
                .forEach(measure -> limits.put(measure, LIMIT_MIN));
        candidates.stream()
                .flatMap(runs -> runs.ownWithStates().stream())
                .forEach(run -> OutageDemand.longest(run).forEach((measure, outage) -> {
                    Duration room = Duration.ofSeconds(
                            Duration.ofNanos(ROOM * outage.nanosMax()).toSeconds() + 1);
                    limits.computeIfPresent(measure, (same, limit) -> limit.compareTo(room) > 0 ? limit : room);
                }));
        return limits;
    }

    private static RunLimits runLimits(List<WeighedRun> runs, Set<String> scenarios) {
        Map<String, Duration> shortest = new TreeMap<>();
        runs.stream()
                .filter(run -> !run.run().scenario().isEmpty())
                .forEach(run -> shortest.merge(
                        run.run().scenario(), fixedLength(run.provenance()), (a, b) -> a.compareTo(b) < 0 ? a : b));
        shortest.values().removeIf(Duration::isZero);
        shortest.keySet().retainAll(scenarios.stream().map(ScenarioNames::name).toList());
        boolean dated = runs.stream().allMatch(run -> run.provenance().started().isPresent());
        return new RunLimits(dated ? Optional.of(MAX_AGE) : Optional.empty(), shortest);
    }

    /** Returns the length of a run's load without its episodes, which take as long as the store needs for them. */
    private static Duration fixedLength(Provenance run) {
        Duration whole = run.duration().orElse(Duration.ZERO);
        return PlanAccount.in(run.facts())
                .filter(account -> account.episodes().planned() > 0)
                .map(account -> Duration.ofMillis(account.loadMillis().happened()))
                .filter(load -> load.compareTo(whole) < 0)
                .orElse(whole);
    }
}
