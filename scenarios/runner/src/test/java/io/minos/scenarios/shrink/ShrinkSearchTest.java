package io.minos.scenarios.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.Workload;
import io.minos.scenarios.shrink.Observation.Injection;
import io.minos.scenarios.shrink.ShrinkSearch.Attempt;
import io.minos.scenarios.shrink.ShrinkSearch.Outcome;
import io.minos.scenarios.shrink.ShrinkSearch.Purpose;
import io.minos.scenarios.shrink.ShrinkSearch.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The search against a store that fails, by a seeded chance, if a scenario has the cause of its bug. */
class ShrinkSearchTest {
    private static final Duration OVERHEAD = Duration.ofSeconds(6);
    private static final Scenario LARGE = ScenarioFile.parse("large.yaml", """
            name: large
            cluster: {nodes: 5, flags: {snapshot-count: 50, max-txn-ops: 64, election-timeout: 500}}
            workloads: [{kind: register, keys: 9}, {kind: txn}, {kind: set}, {kind: lease}, {kind: watch}]
            concurrency: 12
            compactEvery: 5s
            duration: 40s
            seed: 1
            faults:
              - {kind: kill, target: random, at: 2s, every: 8s, for: 2s}
              - {kind: latency, target: all, at: 5s, for: 3s}
              - {kind: pause, target: leader, at: 22s, for: 3s}
              - {kind: partition, target: follower, at: 31s, for: 4s}
            """);

    /** The bug needs a pause of 2 s, leases and a setting. */
    private static boolean hasCause(Scenario scenario) {
        return scenario.faults().stream()
                .anyMatch(fault -> fault.kind() == FaultKind.PAUSE && fault.duration().toSeconds() >= 2)
                && scenario.workloads(Workload.Lease.class).findAny().isPresent()
                && scenario.cluster().flags().containsKey("election-timeout") && scenario.cluster().nodes() >= 3;
    }

    private record FakeFailure(Scenario scenario) implements ShrinkSearch.Failure {
        @Override
        public List<Amplifications.Variant> variants() {
            Observation observed = observation();
            return Amplifications.of(scenario, observed.injections().stream()
                    .filter(one -> one.at().compareTo(observed.seen().orElse(scenario.duration())) <= 0)
                    .map(one -> new Strike(one, Optional.empty(), Optional.empty())).toList(),
                    observed, Optional.empty());
        }

        @Override
        public Observation observation() {
            List<Injection> injections = new ArrayList<>();
            for (FaultSpec fault : scenario.faults()) {
                Duration period = fault.isOfStorm() ? scenario.duration()
                        : fault.trigger().repetition().map(Trigger.Every::period).orElse(scenario.duration());
                Duration first = fault.trigger().first();
                for (Duration at = first; at.compareTo(scenario.duration()) < 0; at = at.plus(period)) {
                    injections.add(new Injection(fault.kind(), List.of("n1"), fault.parameters(), at,
                            at.plus(fault.duration()), Optional.of("n1")));
                }
            }
            injections.sort(Comparator.comparing(Injection::at));
            Optional<Duration> seen = injections.stream().filter(each -> each.kind() == FaultKind.PAUSE)
                    .map(Injection::end).findFirst();
            return new Observation(injections, seen, Set.of("lease"), true, OptionalInt.empty());
        }

        @Override
        public Duration overhead() {
            return OVERHEAD;
        }
    }

    private record Performed(Scenario scenario, Purpose purpose, boolean failFast, boolean failed) {}

    private static class FlakyStore implements ShrinkSearch.Runs<FakeFailure> {
        final List<Performed> performed = new ArrayList<>();
        final List<State<FakeFailure>> saved = new ArrayList<>();
        private final ToDoubleFunction<Scenario> rate;
        private final SplittableRandom random;
        private Duration left;
        Predicate<Scenario> cause = ShrinkSearchTest::hasCause;

        FlakyStore(long seed, Duration budget, ToDoubleFunction<Scenario> rate) {
            this.random = new SplittableRandom(seed);
            this.left = budget;
            this.rate = rate;
        }

        @Override
        public Attempt<FakeFailure> run(Scenario scenario, Purpose purpose, String step, boolean failFast) {
            left = left.minus(scenario.duration()).minus(OVERHEAD);
            boolean failed = cause.test(scenario) && random.nextDouble() < rate.applyAsDouble(scenario);
            performed.add(new Performed(scenario, purpose, failFast, failed));
            return failed ? new Attempt<>(Outcome.RECURRED, Optional.of(new FakeFailure(scenario)))
                    : new Attempt<>(Outcome.MISSED, Optional.empty());
        }

        @Override
        public void save(State<FakeFailure> state) {
            saved.add(state);
        }

        @Override
        public Duration timeLeft() {
            return left;
        }

        State<FakeFailure> shrink() {
            new ShrinkSearch<>(LARGE, new FakeFailure(LARGE), this).search();
            return saved.get(saved.size() - 1);
        }
    }

    private static boolean isSmall(State<FakeFailure> result) {
        ScenarioSize size = ScenarioSize.of(result.scenario());
        return size.faults() <= 3 && size.loadMillis() <= 15_000;
    }

    @Test
    void a_bug_that_always_shows_is_shrunk_to_its_cause() {
        var store = new FlakyStore(1, Duration.ofMinutes(10), scenario -> 1);
        State<FakeFailure> result = store.shrink();
        assertThat(ScenarioSize.of(result.scenario())).isEqualTo(new ScenarioSize(1, 5_000, 3, 1, 3, 1));
        assertThat(result.scenario().compactEvery()).isZero();
        assertThat(result.finished()).isTrue();
        assertThat(result.rate()).isEqualTo(new RepeatRate(10, 10));
        assertThat(store.performed.get(0).scenario().allFaults()).isEmpty();
        assertThat(result.faults()).singleElement().extracting(fault -> fault.sentence(result.scenario())).isEqualTo(
                "It needs a pause of the leader: 3 of 3 runs failed with that fault, and 0 of 2 without.");
    }

    @Test
    void the_cause_mentions_another_violation_in_a_run_without_the_fault() {
        var store = new FlakyStore(1, Duration.ofMinutes(10), scenario -> 1) {
            @Override
            public Attempt<FakeFailure> run(Scenario scenario, Purpose purpose, String step, boolean failFast) {
                Attempt<FakeFailure> attempt = super.run(scenario, purpose, step, failFast);
                return performed.size() == 1 ? new Attempt<>(Outcome.DISPLACED, Optional.empty()) : attempt;
            }
        };
        State<FakeFailure> result = store.shrink();

        assertThat(result.faults().get(0).sentence(result.scenario())).startsWith("It needs a pause")
                .endsWith("another violation ended 1 further run without that fault, and may have the same cause.");
    }

    private static State<FakeFailure> shrunk(long seed, Predicate<Scenario> cause, double rate) {
        var store = new FlakyStore(seed, Duration.ofMinutes(20), scenario -> rate);
        store.cause = cause;
        return store.shrink();
    }

    @Test
    void a_bug_that_needs_no_fault_is_seldom_blamed_on_one_even_if_it_is_flaky() {
        assertThat(shrunk(1, scenario -> true, 1).scenario().allFaults()).isEmpty();
        assertThat(LongStream.rangeClosed(1, 20).mapToObj(seed -> shrunk(seed, scenario -> true, 0.6))
                .filter(result -> result.faults().stream().anyMatch(NeededFault::isProved))).hasSizeLessThan(3);
    }

    @Test
    void each_of_two_needed_kinds_is_confirmed_by_runs_without_it() {
        List<FaultKind> both = List.of(FaultKind.KILL, FaultKind.PAUSE);

        assertThat(shrunk(1, scenario -> scenario.faultKinds().containsAll(both), 1).faults())
                .allMatch(NeededFault::isProved).map(NeededFault::kind).containsExactlyInAnyOrderElementsOf(both);
    }

    @Test
    void a_bug_that_only_a_storm_repeats_gets_a_storm_of_its_kind() {
        State<FakeFailure> result = shrunk(1, scenario -> hasCause(scenario) && scenario.hasStorm(), 1);

        assertThat(result.scenario().faultKinds()).containsExactly(FaultKind.PAUSE);
        assertThat(result.rate()).isEqualTo(new RepeatRate(10, 10));
    }

    @Test
    @Tag("long")
    void a_bug_that_shows_in_half_of_the_runs_is_shrunk_within_the_time() {
        int small = 0;
        for (long seed = 1; seed <= 20; seed++) {
            var store = new FlakyStore(seed, Duration.ofMinutes(10), scenario -> 0.5);
            State<FakeFailure> result = store.shrink();
            assertThat(store.saved).allMatch(state -> hasCause(state.scenario()));
            assertThat(store.timeLeft().isNegative()).isFalse();
            assertThat(result.rate().runs()).as("seed %d: %s", seed, ScenarioSize.of(result.scenario()))
                    .isGreaterThanOrEqualTo(ShrinkSearch.MEASURED_RUNS_MIN);
            small += isSmall(result) ? 1 : 0;
        }
        assertThat(small).isGreaterThanOrEqualTo(18);
    }

    @Test
    void the_repeat_rate_counts_only_whole_runs_of_the_result_after_it_was_chosen() {
        var store = new FlakyStore(3, Duration.ofMinutes(10), scenario -> 0.6);
        State<FakeFailure> result = store.shrink();
        List<Performed> last = store.performed.subList(store.performed.size() - result.rate().runs(),
                store.performed.size());
        assertThat(last).isNotEmpty()
                .allMatch(run -> run.purpose() == Purpose.MEASUREMENT && !run.failFast()
                        && run.scenario().equals(result.scenario()));
        assertThat(last.stream().filter(Performed::failed)).hasSize(result.rate().failed());
        assertThat(store.performed.get(0).failFast()).isTrue();
    }

    @Test
    @Tag("long")
    void a_cut_that_makes_the_bug_much_rarer_is_not_kept() {
        int keptByLuck = 0;
        for (long seed = 1; seed <= 30; seed++) {
            var store = new FlakyStore(seed, Duration.ofMinutes(20),
                    scenario -> scenario.concurrency() < 12 ? 0.15 : 0.95);
            boolean kept = store.shrink().scenario().concurrency() < 12;
            keptByLuck += kept ? 1 : 0;
        }
        assertThat(keptByLuck).isLessThanOrEqualTo(1);
    }

    @Test
    void a_bug_that_never_shows_again_leaves_the_scenario_as_it_was() {
        var store = new FlakyStore(1, Duration.ofHours(5), scenario -> 0);
        State<FakeFailure> result = store.shrink();
        assertThat(result.repeated()).isFalse();
        assertThat(result.scenario()).isEqualTo(LARGE);
        assertThat(result.rate()).isEqualTo(new RepeatRate(0, 10));
        assertThat(store.performed.stream().filter(run -> run.scenario().equals(LARGE))).hasSize(10);
    }

    @Test
    void small_cuts_leave_time_to_repeat_the_violation() {
        Scenario small = new FlakyStore(1, Duration.ofMinutes(10), scenario -> 1).shrink().scenario();
        for (int tenths = 10; tenths <= 30; tenths++) {
            Duration budget = small.duration().plus(OVERHEAD).multipliedBy(tenths).dividedBy(10);
            var store = new FlakyStore(1, budget, scenario -> 1);

            new ShrinkSearch<>(small, new FakeFailure(small), store).search();

            assertThat(store.performed.stream().anyMatch(Performed::failed)).as("repeated within " + budget).isTrue();
        }
    }

    @Test
    void without_time_for_a_run_the_original_is_the_result() {
        var store = new FlakyStore(1, Duration.ofSeconds(5), scenario -> 1);
        assertThat(store.shrink())
                .isEqualTo(new State<>(LARGE, new FakeFailure(LARGE), RepeatRate.NONE, false, false, List.of()));
        assertThat(store.performed).isEmpty();
    }

    @Test
    void fail_fast_is_given_up_when_another_violation_ends_the_load() {
        var store = new FlakyStore(1, Duration.ofMinutes(10), scenario -> 1) {
            @Override
            public Attempt<FakeFailure> run(Scenario scenario, Purpose purpose, String step, boolean failFast) {
                Attempt<FakeFailure> attempt = super.run(scenario, purpose, step, failFast);
                return failFast ? new Attempt<>(Outcome.DISPLACED, Optional.empty()) : attempt;
            }
        };
        assertThat(isSmall(store.shrink())).isTrue();
        assertThat(store.performed.stream().filter(Performed::failFast)).hasSize(1);
        assertThat(store.performed.get(1).scenario()).isEqualTo(store.performed.get(0).scenario());
    }
}
