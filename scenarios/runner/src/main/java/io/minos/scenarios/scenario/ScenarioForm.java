package io.minos.scenarios.scenario;

import io.minos.checker.check.Guarantees;
import io.minos.checker.measure.service.AvailabilityCheck;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.shape.Shapes;
import io.minos.format.FileValue;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.ValueType;
import io.minos.nemesis.disk.crash.CrashState;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.Rate;
import io.minos.scenarios.scenario.section.RetryPolicy;
import io.minos.scenarios.scenario.section.ScenarioParameters;
import io.minos.scenarios.scenario.section.StoreAge;
import io.minos.scenarios.scenario.section.SweepAim;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Declares the top level of a scenario file. Policies pin the written text, so the keys must keep their order. */
final class ScenarioForm {
    private static final Duration DEFAULT_DURATION = Duration.ofSeconds(30);
    private static final Duration AFTER_EPISODES = Duration.ofSeconds(2);
    private static final ValueType<List<String>> TEXT_LIST = Types.list(Types.TEXT);

    private static final Section<RetryPolicy> RETRY_POLICY = new Section<>("retry", ScenarioForm::retry);
    private static final Key<Integer> ATTEMPTS = RETRY_POLICY
            .key(
                    "attempts",
                    Types.integer(1, 100).checkedLater(),
                    "A client sends a request at most this many times, including the first.")
            .orElse(3)
            .from(RetryPolicy::attempts)
            .always();
    private static final Key<Duration> BACKOFF = RETRY_POLICY
            .key(
                    "backoff",
                    Types.DURATION,
                    "Before the first retry, a"
                            + " client waits for a random time between zero and this bound. The bound doubles with each further retry.")
            .orElse(Duration.ZERO)
            .from(RetryPolicy::backoff);
    private static final Key<Duration> MAX_BACKOFF = RETRY_POLICY
            .key(
                    "maxBackoff",
                    Types.DURATION,
                    "The bound on the wait stops doubling at this length, which must not be shorter than `backoff`.")
            .orElse(RetryPolicy.NONE.maxBackoff())
            .from(RetryPolicy::maxBackoff);
    private static final Key<Integer> BUDGET = RETRY_POLICY
            .key(
                    "budget",
                    Types.percent(1, 1_000).wanted("a share from 1% to 1000%"),
                    "The retries of all clients together may amount to this share of their requests.")
            .byDefault("unlimited")
            .fromOptional(retry -> retry.budgetPercent().stream().boxed().findAny());

    private static final Section<SweepAim> CRASH = new Section<>("sweepAt", ScenarioForm::crash);
    private static final Section<SweepAim> SECOND_CRASH = new Section<>("inRecovery", crash -> crash(crash, false));
    private static final Key<String> POINT = CRASH.key(
                    "point",
                    Types.TEXT,
                    "The crash happens at this system call,"
                            + " which is named as in `sweep.json`: for example `after the rename of *.tmp to db`.")
            .required()
            .from(SweepAim::point);
    private static final Key<CrashState> STATE = CRASH.key(
                    "state",
                    Types.choice(List.of(CrashState.values()), CrashState::text),
                    "This [crash state](crash-states.md) says which of a node's unsynced changes survive the crash.")
            .required()
            .from(SweepAim::state);
    private static final Key<Boolean> ALL_NODES = CRASH.key(
                    "allNodes",
                    Types.BOOLEAN,
                    "With `true`, every node loses power. Otherwise only the node that made the system call does.")
            .orElse(false)
            .from(SweepAim::allNodes)
            .always();
    private static final Key<Boolean> SET_UP_SYNCED = CRASH.key(
                    "setUpSynced",
                    Types.BOOLEAN,
                    "With `true`, all that"
                            + " the nodes wrote before the load survives, as it would in a cluster that has run for a while.")
            .orElse(false)
            .from(SweepAim::setUpSynced)
            .always();
    private static final Key<List<String>> UNSYNCED = CRASH.key(
                    "unsynced",
                    TEXT_LIST,
                    "The crash lost these changes"
                            + " of a file's name or size. The `point` need not recur in every run, so the sweep also tries the last"
                            + " system call before each of these changes is durable.")
            .orElse(List.of())
            .from(SweepAim::unsynced);
    private static final Key<SweepAim> IN_RECOVERY = CRASH.key(
                    SweepAim.IN_RECOVERY, SECOND_CRASH, "A second crash interrupts the recovery from the first.")
            .fromOptional(SweepAim::inRecovery);

    static {
        SECOND_CRASH.key(POINT).from(SweepAim::point);
        SECOND_CRASH.key(STATE).from(SweepAim::state);
        SECOND_CRASH.key(ALL_NODES).from(SweepAim::allNodes).always();
        SECOND_CRASH.key(UNSYNCED).from(SweepAim::unsynced);
    }

    private static final Section<Mapping> RATE_OF_FAILURE = Section.of("repeatRate");
    static final Key<Integer> FAILED = RATE_OF_FAILURE
            .key(
                    "failed",
                    Types.integer(0, ScenarioFile.REPEAT_MAX).checkedLater(),
                    "The bug showed in this many of the runs.")
            .required();
    static final Key<Integer> RUNS = RATE_OF_FAILURE
            .key(
                    "runs",
                    Types.integer(0, ScenarioFile.REPEAT_MAX).checkedLater(),
                    "The scenario ran this many times against the store with the bug.")
            .required();

    static final Section<Scenario> TOP = new Section<>("scenario", ScenarioForm::read);
    static final Key<String> NAME = TOP.key(
                    "name",
                    Types.TEXT.pattern("[A-Za-z0-9-]{1,200}"),
                    "Reports and the run's" + " directory use this name, which consists of letters, digits and dashes.")
            .required()
            .from(Scenario::name);
    private static final Key<String> DESCRIPTION = TOP.key(
                    "description", Types.TEXT, "This line tells a reader what the scenario is for.")
            .orElse("")
            .from(Scenario::description)
            .inFull();
    static final Key<Scenario.Cluster> CLUSTER = TOP.key(
                    "cluster",
                    ClusterSection.TYPE,
                    "This [section](cluster.md) says which store is tested, and how its nodes are started or reached.")
            .orElse(ClusterSection.DEFAULT, "three reference nodes")
            .from(Scenario::cluster)
            .always();
    static final Key<List<WorkloadDefinition>> WORKLOADS = TOP.key(
                    "workloads",
                    Types.list(WorkloadForm.TYPE).inLines(),
                    "The clients run these [workloads](workloads.md) at the same time. Only a Maelstrom program needs none.")
            .orElse(List.of())
            .from(Scenario::workloads);
    private static final Key<Duration> DURATION = TOP.key(
                    "duration",
                    Types.DURATION,
                    "The load lasts this long,"
                            + " counted from the end of the last episode. It goes on for up to 30 s more if the checks lack evidence.")
            .byDefault("`30s`, or `2s` with `episodes` but without `faults` and `storm`")
            .from(Scenario::duration);
    private static final Key<Double> RATE = TOP.key(
                    "rate",
                    Rate.TYPE,
                    "All clients together send this many"
                            + " operations a second. With `max`, each client sends a request as soon as the last one has ended.")
            .orElse(200.0)
            .from(Scenario::rate)
            .always();
    private static final Key<Integer> CONCURRENCY = TOP.key(
                    "concurrency",
                    Types.integer(1, Integer.MAX_VALUE).checkedLater(),
                    "This many clients run, and each has one open request at a time. The most is 200, or"
                            + " 5,000 in an [open loop](scenario.md#arrivals-and-retries).")
            .orElse(6)
            .from(Scenario::concurrency)
            .always();
    private static final Key<List<String>> CLIENT_NODES = TOP.key(
                    AvailabilityCheck.CLIENT_NODES,
                    TEXT_LIST,
                    "The load goes [only to these nodes](service.md#clients-like-your-own), as in `[n1, n2]`. Faults can still hit the others.")
            .orElse(List.of(), "all")
            .from(Scenario::clientNodes);
    private static final Key<Duration> TIMEOUT = TOP.key(
                    "timeout",
                    Types.DURATION,
                    "A client gives up on an operation after this time, and the operation is then indeterminate.")
            .orElse(Duration.ofSeconds(3))
            .from(Scenario::timeout)
            .always();
    private static final Key<Boolean> OPEN_LOOP = TOP.key(
                    "arrivals",
                    Types.toggle("closed-loop", "open-loop"),
                    "In a closed loop, a slow store gets fewer requests, because each client waits for its response. In an"
                            + " [open loop](scenario.md#arrivals-and-retries), requests arrive at `rate` whatever the store does.")
            .orElse(false)
            .from(Scenario::openLoop);
    private static final Key<RetryPolicy> RETRY = TOP.key(
                    RetryPolicy.FIELD,
                    RETRY_POLICY,
                    "Clients retry the requests that failed or timed out. This needs `arrivals: open-loop`.")
            .orElse(RetryPolicy.NONE, "no retries")
            .from(Scenario::retry);
    private static final Key<Duration> COMPACT_EVERY = TOP.key(
                    "compactEvery",
                    Types.DURATION,
                    "At this interval during the load, Minos asks the store to compact its old revisions.")
            .orElse(Duration.ZERO, "never")
            .from(Scenario::compactEvery)
            .inFull();
    private static final Key<List<String>> CHECKS = TOP.key(
                    "checks",
                    Types.list(Types.lazy(() -> Types.TEXT
                            .pattern(String.join("|", CheckRegistry.names()) + "|" + PlannedWorkloads.CHECK_PREFIX
                                    + ".+")
                            .keywords(Map.of("examples", CheckRegistry.names())))),
                    "Only these [checks](checks.md) judge the run, apart from basic ones such as `evidence`, which always do.")
            .orElse(List.of(), "all that apply")
            .from(Scenario::checks);
    private static final Key<Boolean> AVOID_KNOWN_BUGS = TOP.key(
                    Scenario.AVOID_KNOWN_BUGS,
                    Types.BOOLEAN,
                    "With `true`, the load omits the requests that trigger a known bug of the store's version.")
            .orElse(false)
            .from(Scenario::avoidKnownBugs);
    private static final Key<StoreAge> AGED = TOP.key(
                    StoreAge.FIELD,
                    Types.parsed(
                                    "boolean or path",
                                    "true, false or the file of a kept state",
                                    text -> text,
                                    text -> text)
                            .check(text -> !text.isBlank(), "must be true, false or the file of a kept state")
                            .mapAt(
                                    (text, at) -> at.checked(() -> StoreAge.parse(text, Path.of(at.file()))),
                                    StoreAge::text),
                    "With `true`, Minos [ages the store](scenario.md#aged-stores) by filling and restarting it before the load."
                            + " A path, relative to this file, names a kept state from which the nodes start instead.")
            .orElse(StoreAge.EMPTY)
            .from(Scenario::age);
    private static final Key<Boolean> MAJORITY_FIRST = TOP.key(
                    "heal",
                    Types.toggle("all", "majority-first"),
                    "With `majority-first`, Minos heals only a bare majority of the nodes after the load, and demands that it"
                            + " serves before the others return. That finds [hangs](../hunt.md#hangs-and-leaks) that `all` would cure.")
            .orElse(false)
            .from(Scenario::majorityFirst);
    private static final Key<Duration> SWEEP = TOP.key(
                    "sweep",
                    Types.DURATION,
                    "After the run, Minos spends this long"
                            + " on restarting the store from the [states that a power cut could have left](crash-states.md).")
            .orElse(Duration.ZERO, "no sweep")
            .from(Scenario::sweep);
    private static final Key<List<String>> SWEPT = TOP.key(
                    "swept",
                    TEXT_LIST,
                    "The sweep tries these crash points"
                            + " last. A hunt writes this key, with the ids of the points that its earlier sweeps have tried.")
            .orElse(List.of())
            .from(Scenario::swept);
    private static final Key<SweepAim> SWEEP_AT = TOP.key(
                    SweepAim.FIELD,
                    CRASH,
                    "The sweep tries only this kind of"
                            + " crash. `minos shrink` writes this key, which needs `sweep`.")
            .fromOptional(Scenario::sweepAt);
    private static final Key<Boolean> LEAKS = TOP.key(
                    "leaks",
                    Types.BOOLEAN,
                    "With `true`, Minos repeats the load and"
                            + " its faults for as long as the nodes' resources grow, to find [leaks](../hunt.md#hangs-and-leaks).")
            .orElse(false)
            .from(Scenario::leaks);
    private static final Key<List<String>> SHAPES = TOP.key(
                    "shapes",
                    TEXT_LIST.map(words -> Shapes.of(words).words(), words -> words),
                    "Keys and values take only these"
                            + " [shapes](workloads.md#shapes), as far as the store accepts them. An empty list turns shapes off.")
            .byDefault("those that the store accepts")
            .fromOptional(Scenario::shapes);
    static final Key<Guarantees> PROMISES = TOP.key(
                    Guarantees.FIELD,
                    PromisesSection.SECTION,
                    "The checks hold the store to these [guarantees](guarantees.md).")
            .orElse(Guarantees.UNSTATED, "the strongest")
            .fromOptional(scenario -> Optional.of(scenario.promises()).filter(Guarantees::stated));
    private static final Key<ExperimentForm.Limits> LIMITS = TOP.key(
                    "limits",
                    ExperimentForm.LIMITS,
                    "The run is INVALID if the store misses one of these [bounds on its service](service.md).")
            .orElse(ExperimentForm.Limits.NONE, "none")
            .from(scenario -> new ExperimentForm.Limits(
                    scenario.limits(), scenario.experiment().serviceLimits()));

    static {
        TOP.include(ExperimentForm.SECTION, Scenario::experiment);
    }

    private static final Key<Long> SEED = TOP.key(
                    "seed",
                    Types.LONG,
                    "All of Minos's random choices follow from this"
                            + " number. The timing of real processes still differs from run to run.")
            .byDefault("a new one for each run")
            .fromOptional(scenario -> scenario.seed().stream().boxed().findAny());
    static final Key<List<Episode>> EPISODES = TOP.key(
                    "episodes",
                    Types.list(EpisodeForm.EPISODE.inLines()).inLines(),
                    "Minos plays these [sequences of steps](faults.md#steps-of-an-episode) one after the other, under load, before it"
                            + " injects `faults`.")
            .orElse(List.of())
            .from(Scenario::episodes);

    static {
        TOP.include(FaultForm.SCHEDULE, Scenario::faults);
    }

    static final Key<Integer> REPEAT = TOP.key(
                    "repeat",
                    Types.INTEGER
                            .within(
                                    "1 to " + ScenarioFile.REPEAT_MAX,
                                    runs -> runs >= 1 && runs <= ScenarioFile.REPEAT_MAX)
                            .keywords(Map.of("minimum", 1, "maximum", ScenarioFile.REPEAT_MAX)),
                    "`minos run` runs the scenario this many times, and so does a suite that has it among its `regressions`.")
            .orElse(1);
    static final Key<Mapping> REPEAT_RATE = TOP.key(
            ScenarioFile.REPEAT_RATE,
            RATE_OF_FAILURE,
            "This records how often"
                    + " a [regression scenario](../shrink.md#keep-it-as-a-test) failed before the fix, so that Minos can say"
                    + " how likely passing runs are to have missed the bug. `minos shrink` and `minos regression` write it.");
    static final Key<Map<String, String>> PARAMETERS = TOP.key(
                    ScenarioParameters.FIELD,
                    Types.TEXTS.mapAt(ScenarioForm::withDefaults, values -> values),
                    "Each entry declares a"
                            + " [parameter](scenario.md#parameters) with its default. Its value replaces `{NAME}` in the other keys.")
            .orElse(Map.of());
    static final Key<Map<String, String>> SIMULATION = TOP.key(
            ScenarioFile.SIMULATION,
            Types.TEXTS.described("mapping", Map.of("additionalProperties", true)),
            "Only `minos sim` reads [this section](simulator.md), which describes the simulated network and disks.");

    private ScenarioForm() {}

    private static Scenario read(Mapping top) {
        if (top.get(OPEN_LOOP) && !top.has(CONCURRENCY)) {
            throw top.wrong(
                    OPEN_LOOP,
                    "open-loop needs concurrency, the limit of open requests; rate times timeout"
                            + " is enough for a load without surges and retries");
        }
        boolean onlyEpisodes =
                top.has(EPISODES) && FaultForm.SCHEDULE.keys().stream().noneMatch(top::has);
        ExperimentForm.Limits limits = top.get(LIMITS);
        return new Scenario(
                top.get(NAME),
                top.get(DESCRIPTION),
                top.get(CLUSTER),
                top.get(WORKLOADS),
                FaultForm.schedule(top),
                top.find(DURATION).orElse(onlyEpisodes ? AFTER_EPISODES : DEFAULT_DURATION),
                top.get(RATE),
                top.get(CONCURRENCY),
                top.get(TIMEOUT),
                top.get(COMPACT_EVERY),
                top.get(CHECKS),
                limits.outages(),
                top.find(SEED).map(OptionalLong::of).orElse(OptionalLong.empty()),
                ExperimentForm.read(top, limits.service()),
                top.get(PROMISES),
                top.get(AVOID_KNOWN_BUGS),
                top.get(MAJORITY_FIRST),
                top.get(LEAKS),
                top.get(SWEEP),
                top.find(SHAPES),
                top.get(SWEPT),
                top.get(EPISODES),
                top.find(SWEEP_AT),
                top.get(OPEN_LOOP),
                top.get(RETRY),
                top.get(AGED),
                top.get(CLIENT_NODES));
    }

    private static RetryPolicy retry(Mapping retry) {
        return new RetryPolicy(
                retry.get(ATTEMPTS),
                retry.get(BACKOFF),
                retry.get(MAX_BACKOFF),
                retry.find(BUDGET).map(OptionalInt::of).orElse(OptionalInt.empty()));
    }

    private static SweepAim crash(Mapping first) {
        return crash(first, first.get(SET_UP_SYNCED)).then(first.find(IN_RECOVERY));
    }

    private static SweepAim crash(Mapping crash, boolean setUpSynced) {
        return new SweepAim(crash.get(POINT), crash.get(STATE), crash.get(ALL_NODES), setUpSynced, crash.get(UNSYNCED));
    }

    private static Map<String, String> withDefaults(Map<String, String> parameters, FileValue place) {
        for (String name : parameters.keySet()) {
            if (place.entry(name).node().isNull()) throw place.entry(name).wrong("needs a default value");
        }
        return parameters;
    }
}
