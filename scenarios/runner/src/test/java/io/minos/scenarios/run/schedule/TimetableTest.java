package io.minos.scenarios.run.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.profile.StoreTimes;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Whole schedules in a world whose time is ours, where healing takes as long as a test says. */
final class TimetableTest {
    private static final int OPERATIONS_A_SECOND = 100;

    private final Map<String, Integer> healMillis = new HashMap<>();
    private final List<String> log = new ArrayList<>();
    private final List<String> shown = new ArrayList<>();
    private final List<String> known = new ArrayList<>();
    /** The node of each fault. Each injection outlasts an election. */
    private final List<String> hit = new ArrayList<>();

    private final ClusterState state = new ClusterState() {
        @Override
        public Optional<Reign> reign() {
            return Optional.of(new Reign("c", 7, Duration.ofMillis(millis - electedMillis)));
        }

        @Override
        public Map<String, Long> lags() {
            return Map.of("a", 3L, "b", millis / 10);
        }

        @Override
        public boolean hasRecovered() {
            return millis >= recoveredMillis;
        }
    };
    private long recoveredMillis;
    private long electedMillis;
    private int pollMillis = 50;
    private int injectMillis;
    private long leaderFromMillis;
    private long millis;

    /** Plays until all is through, or so long. */
    private Timetable play(int seconds, Scenario scenario) {
        var timetable = new Timetable(
                scenario.faults(),
                new SlowFaults(),
                state,
                scenario.duration(),
                StoreTimes.USUAL_RECOVERY,
                () -> Duration.ofMillis(millis).toNanos(),
                () -> millis * OPERATIONS_A_SECOND / 1000,
                shown::add);
        for (; millis < seconds * 1000L && !timetable.areThrough(); millis += pollMillis) {
            timetable.next(() -> false);
        }
        return timetable;
    }

    private static Scenario scenario(String faults) {
        return ScenarioFile.parse(
                "test", "name: test\nduration: 30s\nworkloads: [{kind: set}]\nfaults: [" + faults + "]");
    }

    @Test
    void faults_come_at_their_times_while_healing_takes_none() {
        play(60, scenario("{kind: pause, target: b, at: 9s, for: 4s}, {kind: kill, target: a, at: 3s, for: 2s}"));

        assertThat(log)
                .containsExactly(
                        "3.0 kill",
                        "5.0 heal kill",
                        "5.0 kill healed",
                        "9.0 pause",
                        "13.0 heal pause",
                        "13.0 pause healed");
    }

    @Test
    void a_slow_heal_puts_off_what_follows_so_that_the_distances_stay() {
        healMillis.put("kill", 12_000);
        play(
                60,
                scenario(
                        "{kind: kill, target: a, at: 3s, for: 2s}, {kind: pause, target: b, at: 9s, for: 4s}, {kind: partition, target: c, at: 15s, for: 1s}"));

        assertThat(log)
                .containsExactly(
                        "3.0 kill",
                        "5.0 heal kill",
                        "17.0 kill healed",
                        "21.0 pause",
                        "25.0 heal pause",
                        "25.0 pause healed",
                        "27.0 partition",
                        "28.0 heal partition",
                        "28.0 partition healed");
    }

    @Test
    void a_slow_injection_puts_off_what_follows_and_its_own_end() {
        injectMillis = 1_000;
        play(60, scenario("{kind: kill, target: a, at: 3s, for: 2s}, {kind: pause, target: b, at: 9s, for: 4s}"));

        assertThat(log)
                .containsExactly(
                        "4.0 kill",
                        "6.0 heal kill",
                        "6.0 kill healed",
                        "11.0 pause",
                        "15.0 heal pause",
                        "15.0 pause healed");
    }

    @Test
    void faults_for_the_leader_at_the_same_time_hit_the_same_node_unless_it_has_crashed() {
        injectMillis = 1_000;
        play(
                60,
                scenario(
                        "{kind: pause, target: leader, at: 1s, for: 2s}, {kind: partition, target: leader, at: 1s, for: 2s},"
                                + "{kind: slow-disk, target: leader, at: 2s, for: 1s},"
                                + "{kind: kill, target: leader, at: 9s, for: 2s}, {kind: partition, target: leader, at: 9s, for: 2s}"));

        assertThat(hit).containsExactly("leader-1", "leader-1", "leader-3", "leader-4", "leader-5");
    }

    @Test
    void later_faults_wait_with_one_that_awaits_recovery_while_earlier_ones_are_healed() {
        recoveredMillis = 40_000;
        play(
                60,
                scenario(
                        "{kind: partition, target: c, at: 1s, for: 4s},"
                                + "{kind: pause, target: leader, at: 3s, when: {recovered: true}, for: 1s},"
                                + "{kind: partition, target: leader, at: 3s, for: 2s, optional: true}, {kind: kill, target: a, at: 6s, for: 1s}"));

        assertThat(log)
                .filteredOn(line -> !line.endsWith("healed"))
                .containsExactly(
                        "1.0 partition",
                        "5.0 heal partition",
                        "40.0 pause",
                        "40.0 partition",
                        "41.0 heal pause",
                        "42.0 heal partition",
                        "43.0 kill",
                        "44.0 heal kill");
        assertThat(hit).containsExactly("c", "leader-2", "leader-2", "a");
        assertThat(known)
                .as("the report shows a fault's first evidence, which should be its proof")
                .isEmpty();
        assertThat(shown).contains("partition, pause waits for recovery", "pause waits for recovery");
    }

    @Test
    void a_cluster_that_does_not_recover_gets_no_more_faults_and_prolongs_the_load_by_a_minute() {
        recoveredMillis = Long.MAX_VALUE;
        Timetable timetable = play(
                300,
                scenario("{kind: kill, target: a, at: 3s, when: {recovered: true}, for: 1s},"
                        + "{kind: pause, target: b, at: 4s, for: 1s}"));

        assertThat(log).isEmpty();
        assertThat(timetable.neverInjected()).hasSize(2);
        assertThat(millis).isBetween(63_000L, 63_100L);
    }

    @Test
    void each_optional_fault_waits_for_the_whole_bound_of_a_recovery() {
        recoveredMillis = 12_000;
        String first = "{kind: kill, target: a, at: 3s, when: {recovered: true}, for: 1s, optional: true}";
        Timetable timetable = play(13, scenario(first + "," + first.replace("3s", "5s")));
        recoveredMillis = Long.MAX_VALUE;
        for (; millis < 300_000 && !timetable.areThrough(); millis += pollMillis) {
            timetable.next(() -> false);
        }

        assertThat(log).containsExactly("12.0 kill", "13.0 heal kill", "13.0 kill healed");
        assertThat(millis).isBetween(74_000L, 74_100L);
    }

    @Test
    void faults_that_the_scenario_makes_overlap_still_do() {
        healMillis.put("kill", 12_000);
        play(
                60,
                scenario(
                        "{kind: partition, target: c, at: 2s, for: 8s}, {kind: kill, target: a, at: 3s, for: 2s}, {kind: pause, target: b, at: 9s, for: 4s}"));

        assertThat(log)
                .containsExactly(
                        "2.0 partition",
                        "3.0 kill",
                        "5.0 heal kill",
                        "17.0 kill healed",
                        "21.0 pause",
                        "22.0 heal partition",
                        "22.0 partition healed",
                        "25.0 heal pause",
                        "25.0 pause healed");
    }

    @Test
    void who_comes_late_finds_the_order_and_the_distances_of_the_scenario() {
        pollMillis = 7_000;
        play(
                60,
                scenario(
                        "{kind: kill, target: a, at: 3s, for: 2s}, {kind: partition, target: c, at: 4s, for: 8s}, {kind: pause, target: b, at: 9s, for: 4s}"));

        assertThat(log)
                .filteredOn(line -> !line.endsWith("healed"))
                .extracting(line -> line.substring(line.indexOf(' ') + 1))
                .containsExactly("kill", "partition", "heal kill", "pause", "heal partition", "heal pause");
    }

    @Test
    void between_faults_that_repeat_there_is_as_much_time_as_the_scenario_gives_however_slow_the_heal() {
        healMillis.put("kill", 5_000);
        play(
                25,
                scenario(
                        "{kind: kill, target: a, at: 2s, every: 3s, for: 1s}, {kind: pause, target: b, at: 29s, for: 1s}"));

        assertThat(log)
                .startsWith(
                        "2.0 kill",
                        "3.0 heal kill",
                        "8.0 kill healed",
                        "10.0 kill",
                        "11.0 heal kill",
                        "16.0 kill healed",
                        "18.0 kill");
    }

    @Test
    void of_two_that_repeat_and_leave_no_room_for_each_other_both_have_their_turn() {
        play(
                9,
                scenario(
                        "{kind: kill, target: a, at: 1s, every: 1s, for: 1500ms}, {kind: pause, target: b, at: 1s, every: 1s, for: 1500ms}, {kind: latency, at: 29s, for: 1s}"));

        assertThat(log)
                .filteredOn(line -> !line.contains("heal"))
                .containsExactly("1.0 kill", "2.5 pause", "4.0 kill", "5.5 pause", "7.0 kill", "8.5 pause");
    }

    @Test
    void those_that_may_overlap_do_and_never_with_themselves() {
        play(
                9,
                scenario(
                        "{kind: kill, target: a, at: 1s, every: 2s, for: 1500ms, overlaps: true}, "
                                + "{kind: pause, target: b, at: 2s, every: 1s, for: 1500ms, overlaps: true}, {kind: latency, at: 29s, for: 1s}"));

        assertThat(log)
                .filteredOn(line -> !line.contains("heal"))
                .containsExactly(
                        "1.0 kill",
                        "2.0 pause",
                        "3.0 kill",
                        "3.5 pause",
                        "5.0 kill",
                        "5.0 pause",
                        "6.5 pause",
                        "7.0 kill",
                        "8.0 pause");
    }

    @Test
    void one_that_may_not_overlap_waits_for_one_that_may() {
        play(
                5,
                scenario(
                        "{kind: kill, target: a, at: 1s, every: 9s, for: 2s, overlaps: true}, {kind: pause, target: b, at: 2s, every: 9s, for: 1s}, {kind: latency, at: 29s, for: 1s}"));

        assertThat(log).filteredOn(line -> !line.contains("heal")).containsExactly("1.0 kill", "3.0 pause");
    }

    @Test
    void a_fault_waits_for_its_moment_and_hits_whom_that_is_about() {
        play(
                9,
                scenario(
                        "{kind: partition, target: follower, when: {followerLags: 400}, for: 1s}, {kind: pause, target: b, at: 1s, for: 1s}"));

        assertThat(log).filteredOn(line -> !line.contains("heal")).containsExactly("1.0 pause", "4.0 partition");
        assertThat(known).containsExactly("[b] b is 400 entries behind");
    }

    @Test
    void a_moment_before_the_fault_is_due_is_none_and_one_that_does_not_come_is_told_of() {
        electedMillis = 500;
        Timetable timetable =
                play(60, scenario("{kind: kill, target: leader, at: 1s, when: {leaderElected: 200ms}, for: 1s}"));

        assertThat(log).isEmpty();
        assertThat(timetable.neverInjected()).hasSize(1);
        assertThat(millis).as("the load is no longer for it").isEqualTo(30_000L);
    }

    @Test
    void operations_during_a_heal_do_not_count_for_the_faults_that_wait_for_so_many() {
        healMillis.put("kill", 12_000);
        play(
                60,
                scenario(
                        "{kind: kill, target: a, afterOperations: 300, for: 2s}, {kind: pause, target: b, afterOperations: 900, for: 4s}"));

        assertThat(log)
                .containsExactly(
                        "3.0 kill",
                        "5.0 heal kill",
                        "17.0 kill healed",
                        "21.0 pause",
                        "25.0 heal pause",
                        "25.0 pause healed");
    }

    @Test
    void a_one_off_fault_waits_for_its_target_and_those_after_it_keep_their_distance() {
        leaderFromMillis = 12_000;
        play(60, scenario("{kind: kill, target: leader, at: 5s, for: 2s}, {kind: pause, target: b, at: 9s, for: 4s}"));

        assertThat(log)
                .containsExactly(
                        "12.0 kill",
                        "14.0 heal kill",
                        "14.0 kill healed",
                        "16.0 pause",
                        "20.0 heal pause",
                        "20.0 pause healed");
        assertThat(shown).startsWith("kill waits for a target", "injecting kill");
    }

    @Test
    void a_fault_whose_target_never_comes_does_not_keep_the_others_out() {
        leaderFromMillis = Long.MAX_VALUE;
        Timetable timetable = play(
                200,
                scenario("{kind: kill, target: leader, at: 5s, for: 2s}, {kind: pause, target: b, at: 9s, for: 4s}"));

        assertThat(log).containsExactly("39.0 pause", "43.0 heal pause", "43.0 pause healed");
        assertThat(timetable.neverInjected()).hasSize(1);
        assertThat(millis).as("half a minute longer than planned").isBetween(60_000L, 60_100L);
    }

    /** Else the leader that is waited for may never come. */
    @Test
    void what_is_in_force_is_healed_in_time_while_another_waits() {
        leaderFromMillis = 12_000;
        play(
                60,
                scenario(
                        "{kind: partition, target: a, at: 2s, for: 6s}, {kind: kill, target: leader, at: 5s, for: 2s}"));

        assertThat(log)
                .containsExactly(
                        "2.0 partition",
                        "8.0 heal partition",
                        "8.0 partition healed",
                        "12.0 kill",
                        "14.0 heal kill",
                        "14.0 kill healed");
    }

    @Test
    void the_load_may_end_when_every_fault_has_had_its_turn() {
        healMillis.put("kill", 40_000);
        Timetable timetable = play(
                100, scenario("{kind: kill, target: a, at: 3s, for: 2s}, {kind: pause, target: b, at: 9s, for: 4s}"));

        assertThat(timetable.neverInjected()).isEmpty();
        assertThat(millis).isBetween(53_000L, 53_100L);
    }

    /** One until the end of the load lasts as long as it would have; one that waits for operations has as many as it would have had. */
    @Test
    void what_has_no_end_or_is_never_due_has_the_time_that_the_scenario_gives_it() {
        healMillis.put("kill", 10_000);
        Timetable timetable = play(
                100,
                scenario(
                        "{kind: kill, target: a, at: 3s, for: 2s}, {kind: pause, target: b, at: 9s}, {kind: latency, afterOperations: 1000000}"));

        assertThat(timetable.neverInjected()).hasSize(1);
        assertThat(millis).isBetween(40_000L, 40_100L);
    }

    @Test
    void an_optional_fault_without_a_target_gives_up_after_two_seconds_and_holds_up_nothing() {
        leaderFromMillis = 6_000;
        Timetable timetable = play(
                60,
                scenario("{kind: kill, target: leader, at: 3s, for: 2s, optional: true},"
                        + " {kind: pause, target: b, at: 4s, for: 4s}"));

        assertThat(log).containsExactly("4.0 pause", "8.0 heal pause", "8.0 pause healed");
        assertThat(timetable.neverInjected()).singleElement().matches(FaultSpec::optional);
    }

    @Test
    void an_optional_fault_whose_target_comes_late_puts_off_no_other() {
        leaderFromMillis = 4_000;
        play(
                60,
                scenario("{kind: kill, target: leader, at: 3s, for: 1s, optional: true},"
                        + " {kind: pause, target: b, at: 6s, for: 1s}"));

        assertThat(log).contains("4.0 kill", "5.0 heal kill", "6.0 pause");
    }

    @Test
    void an_optional_fault_that_waits_for_its_moment_makes_no_overtime() {
        play(60, scenario("{kind: kill, at: 3s, when: {followerLags: 100000}, for: 1s, optional: true}"));

        assertThat(log).isEmpty();
        assertThat(millis).isLessThan(3_200L);
    }

    @Test
    void optional_is_written_only_where_it_is_set() {
        Scenario optional = scenario("{kind: kill, optional: true}");

        assertThat(ScenarioFile.parse("test", ScenarioText.full(optional))
                        .faults()
                        .get(0)
                        .optional())
                .isTrue();
        assertThat(ScenarioText.full(scenario("{kind: kill, optional: false}"))).doesNotContain("optional");
    }

    @Test
    void what_repeats_makes_no_load_longer() {
        healMillis.put("kill", 10_000);
        play(100, scenario("{kind: kill, target: a, at: 3s, every: 4s, for: 2s}"));

        assertThat(log).startsWith("3.0 kill");
        assertThat(millis).isLessThan(4_000L);
    }

    @Test
    void a_load_that_a_time_limit_made_short_keeps_the_distances_too() {
        healMillis.put("kill", 12_000);
        Scenario limited = new Overrides(RunOptions.NONE.with(RunOption.TIME_LIMIT, Duration.ofSeconds(10)))
                .apply(scenario("{kind: kill, target: a, at: 3s, for: 3s}, {kind: pause, target: b, at: 9s, for: 6s}"));
        play(60, limited);

        assertThat(log)
                .containsExactly(
                        "1.0 kill",
                        "2.0 heal kill",
                        "14.0 kill healed",
                        "15.0 pause",
                        "17.0 heal pause",
                        "17.0 pause healed");
    }

    private final class SlowFaults implements Faults {
        @Override
        public boolean hasTarget(FaultSpec spec) {
            return !(spec.target() instanceof Target.Leader) || millis >= leaderFromMillis;
        }

        @Override
        public Injected inject(FaultSpec spec, List<Evidence> before) {
            before.forEach(one -> known.add(spec.target().named().toList() + " " + one.detail()));
            return inject(spec);
        }

        @Override
        public Injected inject(FaultSpec spec) {
            String kind = spec.kind().text();
            millis += injectMillis;
            note(kind);
            String node = spec.target().named().findFirst().orElse("leader-" + (hit.size() + 1));
            hit.add(node);
            return new Injected() {
                @Override
                public List<String> targets() {
                    return List.of(node);
                }

                @Override
                public String describe() {
                    return kind;
                }

                @Override
                public void heal() {
                    note("heal " + kind);
                    millis += healMillis.getOrDefault(kind, 0);
                    note(kind + " healed");
                }
            };
        }

        private void note(String what) {
            log.add(millis / 1000 + "." + millis / 100 % 10 + " " + what);
        }

        @Override
        public void observe() {}

        @Override
        public void healAll() {}
    }
}
