package io.minos.scenarios.gate;

import io.minos.checker.finding.Certification;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.verdict.Measure;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.format.FileValue;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Quantities;
import io.minos.format.ScalarType;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.Typos;
import io.minos.format.ValueType;
import io.minos.reports.gate.Amount;
import io.minos.reports.gate.CoverageDemand;
import io.minos.reports.gate.Doubt;
import io.minos.reports.gate.HuntDemand;
import io.minos.reports.gate.Policy;
import io.minos.reports.gate.Policy.Bugs;
import io.minos.reports.gate.Policy.Performance;
import io.minos.reports.gate.Policy.RunLimits;
import io.minos.reports.gate.Policy.Waiver;
import io.minos.reports.gate.Sensitivity;
import io.minos.reports.gate.Speed;
import io.minos.reports.runs.CandidatePattern;
import io.minos.scenarios.scenario.section.OutageKeys;
import io.minos.scenarios.sweep.SweepCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Declares a policy. A demand without a value is refused, because a template may have left it empty. */
public final class PolicyForm {
    private static final ScalarType<Long> COUNT = Types.atLeast(1).wanted("a whole number of at least 1");
    /** {@code [smoke, default]} is one run of each, and {@code {smoke: 5}} is at least five. */
    private static final ValueType<Map<String, Integer>> RUNS_BY_NAME =
            Types.map(Types.integer(1, Integer.MAX_VALUE).wanted("a whole number of at least 1"), 1);

    private static final ValueType<Map<String, Integer>> ONE_RUN_EACH = Types.list(Types.TEXT)
            .map(
                    names -> names.stream()
                            .collect(Collectors.toMap(name -> name, name -> 1, Math::max, LinkedHashMap::new)),
                    runs -> List.copyOf(runs.keySet()));
    private static final ValueType<Map<String, Integer>> RUNS =
            Types.either(ONE_RUN_EACH, runs -> runs.values().stream().allMatch(count -> count == 1), RUNS_BY_NAME);
    private static final ScalarType<Duration> AGE = Types.parsed(
                    "duration", "", Quantities::parseDuration, age -> age.toDays() + "d")
            .within("at least 1h", age -> age.toHours() >= 1)
            .wanted("an age such as 14d or 36h, of at least 1h")
            .pattern(Quantities.DURATION);

    public static final Section<Policy> SECTION = new Section<>("policy", top -> read(top, check -> false));
    public static final Key<Map<String, Integer>> SCENARIOS = SECTION.key(
                    "scenarios",
                    Types.either(ONE_RUN_EACH, RUNS_BY_NAME).map(PolicyForm::pinned, runs -> runs),
                    "Each of these scenarios must have this many [counted runs](#which-runs-count), as in `{kills: 3}`. A list"
                            + " asks for one run of each.")
            .orElse(Map.of())
            .from(Policy::scenarios);
    public static final Key<Map<String, Integer>> TARGETS = SECTION.key(
                    "targets",
                    RUNS.map(PolicyForm::pinned, runs -> runs),
                    "The candidate must be this store, whose name a version may follow. If you list several, one build of each"
                            + " must meet the policy. A mapping also demands a number of runs of each.")
            .orElse(Map.of(), "any")
            .from(Policy::targets)
            .always();
    public static final Key<Duration> MAX_AGE = SECTION.key(
                    "maxAge", AGE, "A run counts only if it began at most this long ago, such as `14d`.")
            .byDefault("any age")
            .needsValue()
            .fromOptional(policy -> policy.runLimits().maxAge());
    public static final Key<Map<String, Duration>> MIN_DURATION = SECTION.key(
                    "minDuration",
                    Types.either(
                            Types.DURATION.map(all -> Map.of(RunLimits.EVERY_SCENARIO, all)),
                            Types.map(Types.DURATION)),
                    "A run counts only if its load lasted this long. A mapping such as `{kills: 42s}` gives a length for each"
                            + " of the policy's `scenarios`.")
            .orElse(Map.of(), "the scenario's `duration`")
            .needsValue()
            .from(policy -> policy.runLimits().minDurations());
    public static final Key<Map<String, Integer>> CHECKS = SECTION.key(
                    "checks",
                    RUNS,
                    "Each of these [checks](checks.md) must have run, and a mapping such as `{watch: 3}` says in how many runs."
                            + " List `linearizable-register` to require linearizability, because runs with weaker `promises` skip that"
                            + " check.")
            .orElse(Map.of())
            .from(Policy::checks)
            .always();
    private static final Key<List<String>> PROVED = SECTION.key(
                    "proved",
                    Types.list(Types.TEXT),
                    "Each of these checks must have been [proved or demonstrated](../verdicts.md#valid) in every counted run"
                            + " that performed it.")
            .orElse(List.of());
    public static final Key<List<CoverageDemand>> COVERAGE = SECTION.key(
                    CoverageDemand.RULE,
                    CoverageDemands.TYPE,
                    "The store must have answered these gRPC requests, as in `[Range.limit, Txn.*]`. `result.json` has"
                            + " the names under `coverage`. `Txn.*` stands for all names below `Txn`, and `all` for every name that a"
                            + " workload can send.")
            .orElse(List.of())
            .from(Policy::coverage);

    private static final Section<HuntDemand> HUNTS = new Section<>("hunt", PolicyForm::hunt);
    private static final Key<Long> HUNT_RUNS = HUNTS.key("runs", COUNT, "Hunts must have made this many counted runs.")
            .orElse(0L, "none")
            .needsValue()
            .from(HuntDemand::runs);
    private static final Key<Duration> HUNT_LOAD = HUNTS.key(
                    "load", Types.DURATION, "The loads of those runs must add up to this time.")
            .orElse(Duration.ZERO, "none")
            .needsValue();
    private static final Key<Double> HUNT_UNKNOWN = HUNTS.key(
                    "unknown", Types.PERCENT, "At most this share of the hunts' runs may be UNKNOWN.")
            .byDefault("the policy's `unknown` covers them")
            .needsValue()
            .fromOptional(hunt -> hunt.unknownPercent().stream().boxed().findAny());
    public static final Key<HuntDemand> HUNT = SECTION.key(
                    HuntDemand.RULE,
                    HUNTS,
                    "The build must have been [hunted](../hunt.md) this much. Give at least one of the three keys.")
            .orElse(HuntDemand.NONE, "none")
            .from(Policy::hunt);

    private static final Key<List<String>> ASSERTIONS = SECTION.key(
                    "assertions",
                    Types.either(
                            Types.list(Types.TEXT),
                            Types.TEXT
                                    .pattern("all")
                                    .check("all"::equals, "must be all, or a list of the assertions' messages")
                                    .map(all -> List.of(all))
                                    .described("`all`", Map.of())),
                    "The runs must have met the [assertions](assertions.md) with these messages. `all` stands for every"
                            + " assertion that the runs know.")
            .orElse(List.of())
            .needsValue();
    public static final List<Key<Long>> AMOUNTS = List.of(
            amount(
                    Amount.OPERATIONS,
                    COUNT,
                    "none",
                    "The counted runs must have this many operations together,"
                            + " including those outside the load, such as final reads."),
            amount(
                    Amount.FAULTS,
                    Types.atLeast(0).wanted("a whole number such as 20"),
                    "`1`",
                    "This many faults must"
                            + " have taken effect in the counted runs together, as their evidence shows. Each crash state of a"
                            + " sweep counts as one fault."),
            amount(
                    Amount.LEADER_CHANGES,
                    COUNT,
                    "none",
                    "The leader must have changed this many times in the counted runs together."));
    public static final Key<Integer> UNKNOWN = SECTION.key(
                    "unknown",
                    Types.integer(0, Integer.MAX_VALUE).wanted("a whole number such as 2"),
                    "At most this many runs may be UNKNOWN.")
            .orElse(0)
            .from(Policy::unknown)
            .always();
    private static final Key<String> LOST_WRITES = SECTION.key(
                    "lostWrites",
                    Types.choice("allow", "unknown"),
                    "A run that declares `durable: false` may lose writes and still be VALID. If it did lose writes, `allow`"
                            + " waives that [doubt](#doubts), and `unknown` makes the run UNKNOWN.")
            .byDefault("a doubt")
            .needsValue();
    public static final Key<Map<Measure, Duration>> LIMITS = SECTION.key(
                    "limits",
                    OutageKeys.SECTION.mapAt(PolicyForm::listed, limits -> limits),
                    "The counted runs must show that no [outage](service.md#outages) was longer than these limits."
                            + " `withoutSuccess` must be at least `1s`, because runs do not list shorter outages.")
            .orElse(Map.of())
            .from(Policy::limits);

    private static final Section<Performance> SPEED = new Section<>("performance", PolicyForm::performance);
    private static final Key<String> BASELINE = SPEED.key(
                    "baseline",
                    Types.TEXT,
                    "This directory has the earlier runs. The path is relative to the working directory, and must lie outside"
                            + " the directories that you give the gate.")
            .required();
    private static final List<Key<Double>> BUDGETS = List.of(
            budget(Speed.P50, "The median latency may be this much higher than in the earlier runs."),
            budget(Speed.P99, "The 99th percentile of latency may be this much higher than in the earlier runs."),
            budget(Speed.THROUGHPUT, "The successes a second may be this much fewer than in the earlier runs."));
    private static final Key<Performance> PERFORMANCE = SECTION.key(
            "performance",
            SPEED,
            "The build must not be much slower than in earlier runs; give at least one percentage. To learn your"
                    + " machine's noise, first compare two sets of runs of one release.");

    private static final Section<Bugs> RARITY = new Section<>("bugs", PolicyForm::bugs);
    private static final Key<Long> ONE_RUN_IN = RARITY.key(
                    "oneRunIn", Types.atLeast(2), "The bug to rule out shows once in this many runs.")
            .required();
    private static final Key<Double> CONFIDENCE = RARITY.key(
                    "confidence",
                    Types.PERCENT
                            .check(
                                    percent -> percent > 0 && percent < 100,
                                    "must be above 0% and below 100%: nothing makes it certain")
                            .map(percent -> percent / 100, share -> share * 100),
                    "The runs would have shown such a bug with at least this probability.")
            .orElse(Sensitivity.CONFIDENCE);
    private static final Key<Bugs> BUGS =
            SECTION.key("bugs", RARITY, "Enough runs must have had no violation to rule out a bug of a given rarity.");
    private static final Key<List<Mapping>> WAIVERS = SECTION.key(
                    "waivers",
                    Types.list(WaiverForm.SECTION),
                    "Each [waiver](#waivers) lets the build ship with one known finding or doubt.")
            .orElse(List.of());

    private PolicyForm() {}

    private static Key<Long> amount(Amount amount, ValueType<Long> type, String byDefault, String meaning) {
        return SECTION.key(amount.text(), type, meaning)
                .byDefault(byDefault)
                .needsValue()
                .fromOptional(policy -> Optional.ofNullable(policy.least().get(amount)));
    }

    private static Key<Double> budget(Speed speed, String meaning) {
        return SPEED.key(speed.text(), Types.PERCENT, meaning).needsValue();
    }

    /** Reads the keys that stand for the constants of an enum, in the same order. */
    private static <E, V> Map<E, V> given(Mapping mapping, E[] constants, List<Key<V>> keys) {
        Map<E, V> values = new LinkedHashMap<>();
        IntStream.range(0, constants.length)
                .forEach(i -> mapping.find(keys.get(i)).ifPresent(value -> values.put(constants[i], value)));
        return values;
    }

    /** @param hasRun whether a run has a check that is not built in, so that every drafted policy can be read */
    public static Policy read(Mapping top, Predicate<String> hasRun) {
        // The registry lacks the checks of models, of a certificate, of a long run and of a sweep.
        List<String> builtIn = Stream.of(
                        CheckRegistry.names(),
                        ModelSpec.names(),
                        List.of(Certification.NAME, SegmentEnd.SEGMENTS, SweepCheck.NAME))
                .flatMap(List::stream)
                .toList();
        BiConsumer<FileValue, String> requireCheck = (place, name) -> {
            if (!name.startsWith(PlannedWorkloads.CHECK_PREFIX) && !builtIn.contains(name) && !hasRun.test(name)) {
                throw place.unknown(name, builtIn);
            }
        };
        BiConsumer<Key<?>, Collection<String>> requireChecks = (key, names) -> names.stream()
                .filter(name -> builtIn.stream().noneMatch(name::equalsIgnoreCase))
                .forEach(name -> requireCheck.accept(top.at(key), name));
        requireChecks.accept(CHECKS, top.get(CHECKS).keySet());
        requireChecks.accept(PROVED, top.get(PROVED));
        List<Waiver> waivers = new ArrayList<>();
        top.get(WAIVERS).forEach(waiver -> waivers.add(WaiverForm.read(waiver, requireCheck)));
        String lostWrites = top.find(LOST_WRITES).orElse("");
        if (lostWrites.equals("allow")) {
            waivers.add(Waiver.of(Doubt.LOST_WRITES, "lostWrites: allow", top.file(), LocalDate.MAX));
        }
        return new Policy(
                top.file(),
                top.get(SCENARIOS),
                top.get(TARGETS),
                top.get(CHECKS),
                given(top, Amount.values(), AMOUNTS),
                top.get(UNKNOWN),
                top.get(LIMITS),
                top.find(PERFORMANCE).orElse(null),
                top.find(BUGS).orElse(null),
                waivers,
                new RunLimits(top.find(MAX_AGE), minDurations(top)),
                top.get(COVERAGE),
                top.get(HUNT),
                top.get(PROVED).stream().distinct().toList(),
                !lostWrites.equals("unknown"),
                top.get(ASSERTIONS));
    }

    private static Map<String, Integer> pinned(Map<String, Integer> runs) {
        for (String name : runs.keySet()) {
            try {
                CandidatePattern.parse(name);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "cannot have \"" + name
                                + "\": write a name, and after an @, if any, 8 to 64 hex digits of a SHA-256",
                        e);
            }
        }
        return runs;
    }

    private static Map<String, Duration> minDurations(Mapping top) {
        List<String> names = top.get(SCENARIOS).keySet().stream()
                .map(name -> name.replaceFirst("@.*", ""))
                .toList();
        FileValue given = top.at(MIN_DURATION);
        if (given.node().isObject() && names.isEmpty()) {
            throw given.wrong("must be a duration such as 30s, since the policy names no scenarios");
        }
        given.node().fieldNames().forEachRemaining(name -> {
            if (names.stream().noneMatch(name::equalsIgnoreCase)) {
                throw given.entry(name)
                        .wrong("is not a field; there are " + String.join(", ", names) + Typos.hint(name, names));
            }
        });
        return top.get(MIN_DURATION);
    }

    private static HuntDemand hunt(Mapping hunt) {
        var demand = new HuntDemand(
                hunt.get(HUNT_RUNS),
                hunt.get(HUNT_LOAD),
                hunt.find(HUNT_UNKNOWN).map(OptionalDouble::of).orElse(OptionalDouble.empty()));
        if (demand.equals(HuntDemand.NONE)) {
            throw hunt.wrong("must have runs, load or unknown, as in {runs: 100, load: 20m}");
        }
        return demand;
    }

    private static Map<Measure, Duration> listed(Map<Measure, Duration> limits, FileValue place) {
        if (limits.getOrDefault(Measure.WITHOUT_SUCCESS, Duration.ofSeconds(1)).toSeconds() >= 1) return limits;
        throw place.entry(Measure.WITHOUT_SUCCESS.text()).wrong("must be 1s at least: runs do not list shorter spans");
    }

    private static Performance performance(Mapping performance) {
        String baseline = performance.get(BASELINE);
        if (!Files.isDirectory(Path.of(baseline))) {
            throw performance.wrong(BASELINE, "must be a directory with runs, and there is no directory " + baseline);
        }
        Map<Speed, Double> budget = given(performance, Speed.values(), BUDGETS);
        if (budget.isEmpty()) {
            throw performance.wrong(
                    "must say how much worse is allowed of " + String.join(", ", Speed.texts()) + ", as in p50: 20%");
        }
        return new Performance(baseline, budget);
    }

    private static Bugs bugs(Mapping bugs) {
        return new Bugs(bugs.get(ONE_RUN_IN), bugs.get(CONFIDENCE));
    }
}
