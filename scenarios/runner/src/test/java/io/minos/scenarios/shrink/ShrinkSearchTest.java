package io.minos.scenarios.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.rule.set.SetWorkload;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.StoreAge;
import io.minos.scenarios.shrink.Observation.Injection;
import io.minos.scenarios.shrink.ShrinkSearch.Attempt;
import io.minos.scenarios.shrink.ShrinkSearch.Job;
import io.minos.scenarios.shrink.ShrinkSearch.Outcome;
import io.minos.scenarios.shrink.ShrinkSearch.Purpose;
import io.minos.scenarios.shrink.ShrinkSearch.State;
import io.minos.scenarios.shrink.ShrinkSearch.Stint;
import io.minos.scenarios.shrink.episode.FaultTimeline;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The search in virtual time, against a store whose plays fail by a seeded chance. */
class ShrinkSearchTest {
    private static final Duration OVERHEAD = Duration.ofSeconds(4);
    private static final Duration PLAY = Duration.ofMillis(1_500);
    private static final Duration THREE_MINUTES = Duration.ofMinutes(3);
    private static final List<String> SHAPES = List.of("unicode", "decrements", "128KiB-values", "64B-keys");
    private static final Scenario STORM = ScenarioFile.parse("storm.yaml", """
            name: storm
            cluster: {nodes: 5, flags: {snapshot-count: 50, election-timeout: 500}}
            workloads: [{kind: register}, {kind: txn}, {kind: set}, {kind: lease}]
            concurrency: 24
            duration: 26s
            seed: 1
            storm: {kinds: [kill, pause, partition]}
            """);

    private record FakeFailure(Scenario scenario, boolean cannotStart) implements ShrinkSearch.Failure {
        FakeFailure(Scenario scenario) {
            this(scenario, false);
        }

        @Override
        public Observation observation() {
            List<Injection> injections = scenario.allFaults().stream()
                    .map(fault -> new Injection(
                            fault.kind(),
                            List.of("n1"),
                            Map.of(),
                            Duration.ofSeconds(1),
                            Duration.ofSeconds(2),
                            Optional.of("n1")))
                    .toList();
            return new Observation(
                    injections,
                    Optional.of(Duration.ofSeconds(9)),
                    Set.of("set"),
                    scenario.shapes().orElse(SHAPES),
                    OptionalInt.empty(),
                    Optional.empty());
        }

        @Override
        public FaultTimeline timeline() {
            List<FaultTimeline.Fault> faults = new ArrayList<>();
            for (FaultSpec fault : scenario.allFaults()) {
                long nanos = Duration.ofSeconds(2L * faults.size() + 1).toNanos();
                faults.add(new FaultTimeline.Fault(fault.kind(), Map.of(), List.of("n2"), nanos, nanos + 500_000_000));
            }
            return new FaultTimeline(
                    List.of("n1", "n2", "n3", "n4", "n5"),
                    faults,
                    List.of(),
                    new TreeMap<>(Map.of(0L, "n1")),
                    List.of(),
                    0,
                    Duration.ofMillis(300),
                    30);
        }

        @Override
        public Duration overhead() {
            return OVERHEAD;
        }
    }

    private record Performed(Job<FakeFailure> job, Attempt<FakeFailure> attempt, Duration end) {}

    private static class FlakyStore {
        final List<Performed> performed = new ArrayList<>();
        private final SplittableRandom random;
        private final ToDoubleFunction<Scenario> chanceOfPlay;
        int clustersMax;
        Duration saved = Duration.ZERO;

        FlakyStore(long seed, ToDoubleFunction<Scenario> chanceOfPlay) {
            random = new SplittableRandom(seed);
            this.chanceOfPlay = chanceOfPlay;
        }

        Attempt<FakeFailure> run(Job<FakeFailure> job) {
            Scenario scenario = job.scenario();
            List<Stint> stints = new ArrayList<>();
            boolean failed = false;
            for (int index = 0; index < job.trials().size(); index++) {
                Trial<FakeFailure> trial = job.trials().get(index);
                long plays = trial.isScript
                        ? scenario.episodes().get(index).repeat()
                        : scenario.duration().dividedBy(PLAY);
                int missed = 0;
                int suspected = 0;
                while (!failed && missed < plays) {
                    failed = random.nextDouble() < chanceOfPlay.applyAsDouble(trial.scenario);
                    missed += failed ? 0 : 1;
                    suspected += failed ? 1 : 0;
                }
                stints.add(new Stint(missed, suspected, PLAY.multipliedBy(missed + suspected)));
            }
            return new Attempt<>(
                    failed ? Outcome.RECURRED : Outcome.MISSED,
                    failed ? Optional.of(new FakeFailure(scenario)) : Optional.empty(),
                    stints,
                    stints.stream()
                            .map(Stint::time)
                            .reduce(OVERHEAD, Duration::plus)
                            .plus(failed && job.purpose() == Purpose.CONFIRMATION ? saved : Duration.ZERO));
        }

        State<FakeFailure> shrink(Duration budget, int lanes) {
            var search = new ShrinkSearch<>(STORM, new FakeFailure(STORM), budget, saved);
            var running = new PriorityQueue<Performed>(Comparator.comparing(Performed::end));
            Duration now = Duration.ZERO;
            while (true) {
                while (running.size() < lanes) {
                    Optional<Job<FakeFailure>> job = search.next(budget.minus(now), running.size());
                    if (job.isEmpty()) break;
                    Attempt<FakeFailure> attempt = run(job.get());
                    running.add(new Performed(job.get(), attempt, now.plus(attempt.took())));
                }
                clustersMax = Math.max(clustersMax, running.size());
                if (running.isEmpty() || running.peek().end().compareTo(budget) > 0) return search.state();
                Performed ended = running.remove();
                now = ended.end();
                performed.add(ended);
                search.record(ended.job(), ended.attempt(), budget.minus(now));
            }
        }
    }

    /** A storm meets any bug of its kinds now and then. A script must aim at the leader, with the set's load. */
    private static double ofLeader(FaultKind kind, double chance, Scenario scenario) {
        if (!scenario.faultKinds().contains(kind)
                || scenario.workloads(SetWorkload.class).findAny().isEmpty()) return 0;
        return scenario.hasStorm()
                ? 0.03
                : scenario.episodes().stream().anyMatch(episode -> episode.node() instanceof Target.Leader)
                        ? chance
                        : 0;
    }

    private static double partitionOfLeader(Scenario scenario) {
        return ofLeader(FaultKind.PARTITION, 0.6, scenario);
    }

    @Test
    void a_storm_becomes_one_fault_against_the_leader_with_a_plain_load() {
        var store = new FlakyStore(1, ShrinkSearchTest::partitionOfLeader);
        State<FakeFailure> result = store.shrink(Duration.ofMinutes(10), 2);

        Episode episode = result.scenario().episodes().get(0);
        assertThat(episode.faults()).map(FaultSpec::kind).containsExactly(FaultKind.PARTITION);
        assertThat(episode.node()).isEqualTo(new Target.Leader());
        assertThat(result.scenario().faults()).isEmpty();
        assertThat(result.scenario().shapes()).contains(List.of());
        assertThat(ScenarioSize.of(result.scenario()).line()).contains("3 nodes, 1 workload,", "0 settings");
        assertThat(result.finished()).isTrue();
        assertThat(result.rate().runs()).isEqualTo(ShrinkSearch.MEASURED_RUNS_MAX);
        assertThat(result.faults())
                .singleElement()
                .extracting(fault -> fault.sentence(result.scenario()))
                .asString()
                .matches("It needs a partition of the leader: with that fault it happened in \\d+ of 10 runs, after"
                        + " \\d+ s of load in all, and without it never in \\d+ s.");
        assertThat(store.performed)
                .anyMatch(run -> run.job().shared() && run.job().trials().size() > 3);
        assertThat(store.clustersMax).isEqualTo(2);
    }

    @Test
    void three_minutes_give_a_measured_script_even_if_few_plays_fail() {
        for (long seed = 1; seed <= 10; seed++) {
            State<FakeFailure> result = new FlakyStore(seed, scenario -> ofLeader(FaultKind.PAUSE, 0.25, scenario))
                    .shrink(THREE_MINUTES, 2);

            assertThat(result.scenario().episodes())
                    .as("seed %d", seed)
                    .singleElement()
                    .matches(episode -> Math.pow(0.75, episode.repeat()) < 0.2
                            && episode.faults().count() <= 2);
            assertThat(result.rate().runs()).as("seed %d", seed).isGreaterThanOrEqualTo(4);
        }
    }

    @Test
    void an_aged_store_is_first_replaced_by_an_empty_one() {
        Scenario aged = STORM.withAge(StoreAge.from(Path.of("start.zip")));

        assertThat(new ShrinkSearch<>(aged, new FakeFailure(aged), THREE_MINUTES, Duration.ZERO).next(THREE_MINUTES, 0))
                .get()
                .extracting(Job::scenario)
                .isEqualTo(STORM);
    }

    @Test
    void a_node_that_cannot_start_is_swept_at_once() {
        var search = new ShrinkSearch<>(STORM, new FakeFailure(STORM, true), THREE_MINUTES, Duration.ZERO);
        search.next(THREE_MINUTES, 0);
        Job<FakeFailure> sweep = search.next(THREE_MINUTES, 1).orElseThrow();
        Scenario second = sweep.scenario();

        assertThat(second.sweep()).isPositive();
        assertThat(second.allFaults()).isEmpty();

        search.record(
                sweep,
                new Attempt<>(
                        Outcome.RECURRED,
                        Optional.of(new FakeFailure(second)),
                        List.of(new Stint(0, 1, PLAY)),
                        OVERHEAD),
                THREE_MINUTES);
        assertThat(search.state().faults())
                .map(fault -> fault.sentence(second))
                .containsExactly("It also happened without a power cut.");
    }

    @Test
    void a_cut_that_has_missed_is_not_tried_on_every_relative() {
        var store =
                new FlakyStore(1, scenario -> scenario.cluster().flags().size() == 2 ? partitionOfLeader(scenario) : 0);
        store.shrink(Duration.ofMinutes(20), 2);

        assertThat(store.performed.stream().filter(run -> run.job().step().startsWith("fewer settings")))
                .hasSizeBetween(2, 6);
    }

    @Test
    void the_rate_counts_every_run_of_the_result() {
        var store = new FlakyStore(3, scenario -> ofLeader(FaultKind.KILL, 0.06, scenario));
        State<FakeFailure> result = store.shrink(Duration.ofMinutes(10), 1);

        List<Performed> own = store.performed.stream()
                .filter(run -> run.job().scenario().equals(result.scenario()))
                .toList();
        assertThat(result.rate())
                .isEqualTo(new RepeatRate(
                        (int) own.stream()
                                .filter(run -> run.attempt().failure().isPresent())
                                .count(),
                        own.size()));
        assertThat(result.rate().failed()).isLessThan(result.rate().runs());
    }

    @Test
    void a_run_without_a_verdict_counts_against_the_rate() {
        var store = new FlakyStore(1, ShrinkSearchTest::partitionOfLeader) {
            @Override
            Attempt<FakeFailure> run(Job<FakeFailure> job) {
                return job.trials().get(0).record.runs() != 3
                                || job.trials().get(0).unjudged() > 0
                        ? super.run(job)
                        : new Attempt<>(Outcome.INCONCLUSIVE, Optional.empty(), List.of(), OVERHEAD);
            }
        };
        State<FakeFailure> result = store.shrink(Duration.ofMinutes(20), 1);

        assertThat(result.rate().runs())
                .isEqualTo(ShrinkSearch.MEASURED_RUNS_MAX)
                .isGreaterThan(result.rate().failed());
    }

    @Test
    void only_the_shape_that_a_bug_needs_stays() {
        State<FakeFailure> result = new FlakyStore(
                        1,
                        scenario -> scenario.faultKinds().contains(FaultKind.KILL)
                                        && scenario.shapes().orElse(SHAPES).contains("128KiB-values")
                                ? 0.8
                                : 0)
                .shrink(Duration.ofMinutes(10), 2);

        assertThat(result.scenario().shapes()).contains(List.of("128KiB-values"));
        assertThat(ScenarioSize.of(result.scenario()).line())
                .startsWith("1 fault repeated")
                .contains("1 workload,");
    }

    @Test
    void a_bug_that_needs_no_fault_is_seldom_blamed_on_one_even_if_it_is_flaky() {
        assertThat(new FlakyStore(1, scenario -> 0.9)
                        .shrink(THREE_MINUTES, 1)
                        .scenario()
                        .allFaults())
                .isEmpty();
        assertThat(LongStream.rangeClosed(1, 10)
                        .mapToObj(seed -> new FlakyStore(seed, scenario -> 0.15).shrink(Duration.ofMinutes(5), 2))
                        .filter(result -> result.faults().stream().anyMatch(NeededFault::isProved)))
                .hasSizeLessThan(2);
    }

    @Test
    void each_of_two_needed_kinds_is_confirmed_by_runs_without_it() {
        List<FaultKind> both = List.of(FaultKind.KILL, FaultKind.PAUSE);
        State<FakeFailure> result = new FlakyStore(
                        1, scenario -> scenario.faultKinds().containsAll(both) ? 0.5 : 0)
                .shrink(Duration.ofMinutes(15), 2);

        assertThat(result.scenario().hasStorm()).isFalse();
        assertThat(result.faults())
                .allMatch(NeededFault::isProved)
                .map(NeededFault::kind)
                .containsExactlyInAnyOrderElementsOf(both);
    }

    @Test
    void a_bug_that_only_a_storm_repeats_gets_a_storm() {
        State<FakeFailure> result = new FlakyStore(
                        1,
                        scenario -> scenario.hasStorm() && scenario.faultKinds().contains(FaultKind.PAUSE) ? 0.3 : 0)
                .shrink(THREE_MINUTES, 2);

        assertThat(result.repeated()).isTrue();
        assertThat(result.scenario().hasStorm()).isTrue();
    }

    @Test
    void a_cut_that_makes_the_bug_much_rarer_is_not_kept() {
        assertThat(LongStream.rangeClosed(1, 10)
                        .mapToObj(seed -> new FlakyStore(
                                        seed,
                                        scenario -> ofLeader(
                                                FaultKind.PARTITION,
                                                scenario.concurrency() < 12 ? 0.03 : 0.6,
                                                scenario))
                                .shrink(Duration.ofMinutes(6), 2)
                                .scenario()
                                .concurrency()))
                .allMatch(clients -> clients >= 12);
    }

    @Test
    void a_bug_that_never_shows_again_leaves_the_scenario_as_it_was() {
        var store = new FlakyStore(1, scenario -> 0);
        State<FakeFailure> result = store.shrink(Duration.ofMinutes(10), 2);

        assertThat(result.repeated()).isFalse();
        assertThat(result.scenario()).isEqualTo(STORM);
        assertThat(result.rate().runs())
                .isPositive()
                .isEqualTo(store.performed.stream()
                        .filter(run -> run.job().scenario().equals(STORM))
                        .count());
    }

    @Test
    void without_time_for_a_run_the_original_is_the_result() {
        var store = new FlakyStore(1, scenario -> 1);

        assertThat(store.shrink(Duration.ofSeconds(3), 2))
                .isEqualTo(new State<>(STORM, new FakeFailure(STORM), RepeatRate.NONE, false, false, List.of()));
        assertThat(store.performed).isEmpty();
    }

    @Test
    void fail_fast_is_given_up_when_another_violation_keeps_ending_the_load() {
        var store = new FlakyStore(1, ShrinkSearchTest::partitionOfLeader) {
            @Override
            Attempt<FakeFailure> run(Job<FakeFailure> job) {
                return !job.failFast()
                        ? super.run(job)
                        : new Attempt<>(
                                Outcome.DISPLACED,
                                Optional.empty(),
                                job.trials().stream()
                                        .map(trial -> new Stint(
                                                0, trial == job.trials().get(0) ? 1 : 0, PLAY))
                                        .toList(),
                                OVERHEAD);
            }
        };
        State<FakeFailure> result = store.shrink(Duration.ofMinutes(10), 1);

        assertThat(result.scenario().faultKinds()).containsExactly(FaultKind.PARTITION);
        assertThat(store.performed.stream().filter(run -> run.job().failFast())).hasSize(3);
        assertThat(result.faults().get(0).sentence(result.scenario())).contains("showed another violation");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void runs_that_stop_at_the_first_sign_are_followed_by_a_confirmation_of_the_result(int lanes) {
        var store = new FlakyStore(1, ShrinkSearchTest::partitionOfLeader);
        store.saved = Duration.ofSeconds(50);
        State<FakeFailure> result = store.shrink(THREE_MINUTES, lanes);

        assertThat(store.performed).hasSizeGreaterThanOrEqualTo(10);
        assertThat(result.repeated()).isTrue();
        assertThat(result.scenario().allFaults()).map(FaultSpec::kind).containsExactly(FaultKind.PARTITION);
        assertThat(store.performed)
                .filteredOn(run -> run.job().purpose() == Purpose.CONFIRMATION)
                .flatMap(run -> run.attempt().failure().stream().toList())
                .singleElement()
                .isSameAs(result.failure());
    }

    @Test
    void without_time_for_a_confirmation_the_violation_does_not_count_as_repeated() {
        var store = new FlakyStore(1, ShrinkSearchTest::partitionOfLeader);
        store.saved = Duration.ofMinutes(4);
        State<FakeFailure> result = store.shrink(THREE_MINUTES, 2);

        assertThat(result.scenario().allFaults()).map(FaultSpec::kind).containsExactly(FaultKind.PARTITION);
        assertThat(result.rate().failed()).isPositive();
        assertThat(result.repeated()).isFalse();
        assertThat(result.failure()).isEqualTo(new FakeFailure(STORM));
        assertThat(result.faults()).isEmpty();
    }

    @Test
    void a_confirmed_scenario_stays_the_result_if_its_successor_is_never_confirmed() {
        int confirmed = 0;
        for (int seed = 1; seed <= 20; seed++) {
            var store = new FlakyStore(seed, ShrinkSearchTest::partitionOfLeader) {
                Optional<FakeFailure> first = Optional.empty();

                @Override
                Attempt<FakeFailure> run(Job<FakeFailure> job) {
                    Attempt<FakeFailure> attempt = super.run(job);
                    if (job.purpose() != Purpose.CONFIRMATION) return attempt;
                    if (first.isPresent()) {
                        return new Attempt<>(Outcome.INCONCLUSIVE, Optional.empty(), List.of(), OVERHEAD);
                    }
                    first = attempt.failure();
                    return attempt;
                }
            };
            store.saved = Duration.ofSeconds(20);
            State<FakeFailure> result = store.shrink(THREE_MINUTES, 2);
            if (store.first.isEmpty()) continue;

            confirmed++;
            assertThat(result.repeated()).as("seed " + seed).isTrue();
            assertThat(result.failure()).isSameAs(store.first.get());
        }
        assertThat(confirmed).isGreaterThan(10);
    }
}
