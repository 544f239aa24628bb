package io.minos.scenarios.run.storm;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.fault.FaultKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The properties of storms, over fixed seeds and in virtual time. */
class StormScheduleTest {
    private static final int SEEDS = 12;
    private static final Duration ROUND = Duration.ofSeconds(5);
    private static final long MILLI = VirtualStorm.MILLI;
    private static final String MIXED = "{rate: 10, for: 1ms..600ms, kinds: [kill, pause, partition, clog,"
            + " {kind: clog, parameters: {direction: in}}, {kind: latency, for: 1m}, {kind: defragment, for: 1ms},"
            + " member-remove]}";
    private static final String PAUSES = "{rate: 5, for: 1ms..2s, kinds: [pause]}";

    /** Plays three rounds for each seed. Every other cluster logs its elections. */
    private static Stream<VirtualStorm> storms(String table, boolean mayLoseMajority, Consumer<VirtualStorm> prepare) {
        List<StormSetup> setups = Stream.of(true, false)
                .map(logs -> VirtualStorm.setup(table, mayLoseMajority, logs))
                .toList();
        return IntStream.range(0, SEEDS).mapToObj(seed -> {
            var storm = new VirtualStorm(setups.get(seed % 2), seed, -seed);
            prepare.accept(storm);
            return storm.round(ROUND, true).round(ROUND, false).round(ROUND, true);
        });
    }

    private static Stream<VirtualStorm> storms(String table) {
        return storms(table, true, storm -> {});
    }

    private static Stream<VirtualStorm.Call> calls(Stream<VirtualStorm> storms, Predicate<VirtualStorm.Call> wanted) {
        return storms.flatMap(storm -> storm.calls.stream().filter(wanted));
    }

    @Test
    void the_same_state_and_signs_give_the_same_steps_in_any_order_of_the_calls() {
        StormSetup setup = VirtualStorm.setup(MIXED, true, true);
        List<VirtualStorm.Call> calls =
                new VirtualStorm(setup, 1, 1).round(ROUND, true).round(ROUND, true).calls;

        for (int index = calls.size() - 1; index >= 0; index--) {
            VirtualStorm.Call call = calls.get(index);
            assertThat(StormSchedule.next(call.before(), call.signs())).isEqualTo(call.result());
        }
        assertThat(new VirtualStorm(setup, 1, 1)
                        .round(ROUND, true)
                        .round(ROUND, true)
                        .calls
                        .equals(calls))
                .isTrue();
        assertThat(new VirtualStorm(setup, 2, 1).round(ROUND, true).lives.get(0).spec)
                .isNotEqualTo(calls.stream()
                        .flatMap(call -> call.steps(StormStep.Inject.class))
                        .findFirst()
                        .orElseThrow()
                        .fault());
    }

    @Test
    void the_seed_decides_the_draws_and_the_signs_decide_only_their_timing() {
        StormSetup setup = VirtualStorm.setup("{rate: 20, for: 1ms..600ms, kinds: [kill, pause]}", false, true);
        List<List<VirtualStorm.Life>> runs = LongStream.of(1, 2)
                .mapToObj(world -> new VirtualStorm(setup, 7, world)
                        .round(ROUND.multipliedBy(3), false)
                        .lives
                        .subList(0, 30))
                .toList();

        assertThat(runs.get(0).stream().map(life -> life.spec.kind() + " " + life.spec.duration()))
                .isEqualTo(runs.get(1).stream()
                        .map(life -> life.spec.kind() + " " + life.spec.duration())
                        .toList());
        assertThat(runs.get(0).get(29).begunNanos).isNotEqualTo(runs.get(1).get(29).begunNanos);
    }

    @Test
    void a_calm_begins_with_the_usual_load_and_with_no_fault_but_the_kept_outage() {
        List<StormStep.BeginCalm> calms = new ArrayList<>();
        storms(MIXED).forEach(storm -> {
            List<StormStep.BeginCalm> own =
                    storm.steps(StormStep.BeginCalm.class).toList();
            assertThat(storm.inForceAtCalms)
                    .isEqualTo(own.stream()
                            .map(calm -> calm.kept().stream().toList())
                            .toList());
            assertThat(own.get(1).kept()).isEmpty();
            own.forEach(calm -> calm.kept()
                    .ifPresent(kept ->
                            assertThat(storm.lives.get(kept).targets).hasSize(1).doesNotContain(calm.stale())));
            assertThat(storm.load).isEqualTo(1);
            assertThat(Duration.ofNanos(storm.now))
                    .as("latency ends with its round")
                    .isLessThan(ROUND.multipliedBy(5));
            calms.addAll(own);
        });

        assertThat(calms).filteredOn(calm -> calm.kept().isPresent()).hasSizeGreaterThan(SEEDS);
    }

    @Test
    void an_existing_cluster_never_has_more_than_a_minority_under_faults() {
        LongStream mostHit = storms(
                        "{rate: 50, for: 1ms..600ms, kinds: [kill, pause, partition, reset]}", false, storm -> {})
                .mapToLong(storm -> storm.lives.stream()
                        .mapToLong(next -> storm.lives.stream()
                                .filter(life -> life.isInForceAt(next.begunNanos))
                                .flatMap(life -> life.targets.stream())
                                .distinct()
                                .count())
                        .max()
                        .orElseThrow());

        assertThat(mostHit).containsOnly(2L);
    }

    @Test
    void a_store_that_takes_no_write_gets_three_faults_in_each_round() {
        assertThat(storms("{rate: 20, for: 10ms, kinds: [pause]}", false, storm -> storm.serves = false)
                        .map(storm -> storm.lives.size()))
                .containsOnly(9);
    }

    @Test
    void a_store_that_keeps_up_gets_faults_at_the_rate_of_the_storm() {
        int faults = storms("{rate: 8, for: 1ms..20ms, kinds: [pause, clog]}", false, storm -> {})
                .mapToInt(storm -> storm.lives.size())
                .sum();

        assertThat(faults / (SEEDS * 3.0 * ROUND.toSeconds())).isBetween(7.5, 8.7);
    }

    @Test
    void a_fault_is_injected_only_where_the_nemesis_has_just_found_a_target() {
        assertThat(calls(
                        storms(MIXED),
                        call -> call.steps(StormStep.Inject.class).findAny().isPresent()))
                .hasSizeGreaterThan(50 * SEEDS)
                .allMatch(call -> call.steps(StormStep.Inject.class)
                        .allMatch(inject -> call.signs().answers().hasTarget().getOrDefault(inject.fault(), false)));
    }

    @Test
    void a_question_comes_alone_and_changes_nothing() {
        assertThat(calls(
                        storms(MIXED),
                        call -> call.steps(StormStep.Question.class).findAny().isPresent()))
                .isNotEmpty()
                .allMatch(call -> call.result().steps().size() == 1
                        && call.result().state().equals(call.before()));
    }

    @Test
    void the_nodes_are_asked_who_leads_once_in_a_round_at_most_if_they_log_their_elections() {
        var storm = new VirtualStorm(VirtualStorm.setup(MIXED, true, true), 1, 1)
                .round(ROUND, true)
                .round(ROUND, true);

        assertThat(storm.steps(StormStep.AskLeaders.class)).hasSizeBetween(1, 2);
        assertThat(storm.calls)
                .filteredOn(call -> call.before().part() == StormState.Part.SIGNS
                        && call.signs().elected().isPresent())
                .isNotEmpty()
                .allMatch(call -> call.result()
                        .steps()
                        .equals(List.of(
                                new StormStep.ReadAt(call.signs().elected().orElseThrow()))));
    }

    @Test
    void a_stop_in_any_phase_heals_every_fault_at_once_and_injects_none() {
        StormSetup setup = VirtualStorm.setup(MIXED, true, true);
        List<String> phases = new ArrayList<>();
        for (int seed = 0; seed < 10 * SEEDS; seed++) {
            var storm = new VirtualStorm(setup, seed, seed);
            storm.stopNanos = (seed * 37 % 4_500) * MILLI;
            storm.round(ROUND, true);

            VirtualStorm.Call last = storm.calls.get(storm.calls.size() - 1);
            assertThat(last.signs().nanos() - storm.stopNanos).isBetween(0L, 10 * MILLI);
            assertThat(storm.calls)
                    .noneMatch(call -> call.signs().isStopped()
                            && call.steps(StormStep.Inject.class).findAny().isPresent());
            assertThat(storm.lives)
                    .allMatch(life -> life.healNanos <= Math.max(last.signs().nanos(), life.injectedNanos));
            assertThat(storm.inForceAtCalms).containsExactly(List.of());
            assertThat(storm.load).isEqualTo(1);
            phases.add(last.before().phase().getClass().getSimpleName());
        }
        assertThat(phases).contains("Gap", "Aiming", "Probing", "Electing");
    }

    @Test
    void a_burst_heals_its_outage_with_the_signs_that_show_its_writes() {
        assertThat(calls(
                        storms(PAUSES),
                        call -> call.before().part() == StormState.Part.BURST
                                && call.before()
                                        .burst()
                                        .filter(burst -> burst.ofLeader().isEmpty()
                                                && !call.before().faults().isHealed(burst.outage()))
                                        .isPresent()))
                .anyMatch(call -> call.result().state().burst().isEmpty())
                .allMatch(call -> {
                    WriteBurst burst = call.before().burst().orElseThrow();
                    return call.result()
                            .steps()
                            .equals(
                                    call.signs().writes() < burst.endWrites()
                                            ? List.of()
                                            : List.of(
                                                    new StormStep.Heal(
                                                            burst.outage().number()),
                                                    new StormStep.RestoreWrites()));
                });
    }

    @ParameterizedTest
    @CsvSource({"true, 0.25, 0.75", "false, 0, 0"})
    void half_of_the_bursts_end_with_the_leader_at_the_sign_of_a_state(boolean logsState, double least, double most) {
        List<VirtualStorm.Call> ends = calls(
                        storms("{rate: 1, for: 1ms..1s, kinds: [pause]}", true, storm -> storm.logsState = logsState),
                        call -> call.before().part() == StormState.Part.BURST
                                && call.before().burst().isPresent()
                                && call.result().state().burst().isEmpty())
                .toList();
        List<VirtualStorm.Call> hits = ends.stream()
                .filter(call -> call.steps(StormStep.Inject.class).findAny().isPresent())
                .toList();

        assertThat(ends).hasSizeGreaterThan(30);
        assertThat((double) hits.size() / ends.size()).isBetween(least, most);
        assertThat(hits)
                .allMatch(call -> !call.signs().sightings().isEmpty()
                        && call.steps(StormStep.Inject.class)
                                .allMatch(inject -> inject.fault()
                                        .target()
                                        .named()
                                        .toList()
                                        .equals(call.result().state().faults().leaders())));
    }

    @Test
    void a_crash_follows_the_sign_of_its_state_without_delay_even_if_the_nodes_are_slow_to_name_their_leader() {
        List<Long> delays = new ArrayList<>();
        storms("{rate: 20, for: 5ms, kinds: [kill]}", true, storm -> storm.askNanos = 30 * MILLI)
                .forEach(storm -> {
                    long lookNanos = 0;
                    for (VirtualStorm.Call call : storm.calls) {
                        if (call.before().part() == StormState.Part.SIGNS) {
                            lookNanos = call.signs().nanos();
                        }
                        if (call.before().part() != StormState.Part.WAITING_FAULTS) continue;
                        for (StormStep.Inject inject :
                                call.steps(StormStep.Inject.class).toList()) {
                            assertThat(inject.fault().target().named()).containsExactly("n5");
                            assertThat(call.signs().sightings()).isNotEmpty();
                            delays.add(storm.lives.get(inject.number()).begunNanos - lookNanos);
                        }
                    }
                });

        assertThat(delays).hasSizeGreaterThan(5 * SEEDS).containsOnly(0L);
    }

    @Test
    void the_storm_looks_every_two_milliseconds_while_a_fault_waits_for_a_sign() {
        assertThat(calls(
                                storms(MIXED),
                                call -> !call.result().state().waiting().isEmpty()
                                        && !(call.result().state().phase() instanceof LeaderSeries.Phase))
                        .flatMap(call -> call.steps(StormStep.Wait.class))
                        .mapToLong(wait -> wait.time().toNanos())
                        .max())
                .hasValue(2 * MILLI);
    }

    @Test
    void a_leader_of_a_series_returns_early_when_its_successor_is_away() {
        List<Long> lengths = new ArrayList<>();
        storms(PAUSES)
                .forEach(storm -> storm.calls.stream()
                        .filter(call -> call.before().phase() instanceof LeaderSeries.Phase
                                && call.result().state().phase() instanceof LeaderSeries.Phase)
                        .flatMap(call -> call.steps(StormStep.Heal.class))
                        .map(heal -> storm.lives.get(heal.number()))
                        .forEach(life -> lengths.add(life.healNanos - life.injectedNanos)));

        // The outage was planned for 2 s. It lasts for an election, and for a reign that is no longer than that.
        assertThat(lengths)
                .filteredOn(nanos -> nanos < 2.5 * VirtualStorm.ELECTION_NANOS)
                .hasSizeGreaterThan(SEEDS);
    }

    @Test
    void at_most_four_faults_wait_and_a_round_has_each_procedure_once() {
        List<Integer> waiting = new ArrayList<>();
        storms("{rate: 20, for: 100ms, kinds: [pause, {kind: member-remove, weight: 5}]}")
                .forEach(storm -> {
                    assertThat(storm.lives)
                            .filteredOn(life -> life.spec.kind() == FaultKind.MEMBER_REMOVE)
                            .hasSize(3);
                    waiting.add(storm.calls.stream()
                            .mapToInt(call -> call.before().waiting().size())
                            .max()
                            .orElseThrow());
                });

        assertThat(waiting).containsOnly(4);
    }
}
