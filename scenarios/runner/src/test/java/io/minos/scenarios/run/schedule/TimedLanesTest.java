package io.minos.scenarios.run.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.profile.StoreTimes;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.run.steady.FaultGate;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Timed faults and faults that wait for an event, in virtual time. */
@Timeout(60)
class TimedLanesTest implements Faults {
    private final VirtualClock clock = new VirtualClock();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final FaultScheduler schedule = new FaultScheduler(this, FaultGate.OPEN, clock, text -> {});
    private volatile boolean observed;
    private Duration restart = Duration.ZERO;

    @Test
    void an_event_triggers_its_fault_while_a_timed_fault_is_in_force() throws InterruptedException {
        assertThat(play(Duration.ofSeconds(12))).isEmpty();
        assertThat(calls).containsExactly("10 pause", "12 kill", "15 heal kill", "20 heal pause");
    }

    @Test
    void a_fault_whose_event_never_comes_is_reported() throws InterruptedException {
        assertThat(play(Duration.ofHours(1))).extracting(FaultSpec::kind).containsExactly(FaultKind.KILL);
        assertThat(calls).containsExactly("10 pause", "20 heal pause");
    }

    @Test
    void a_brief_partition_waits_neither_for_the_next_poll_nor_for_an_observation() throws InterruptedException {
        var cut = new FaultSpec(
                FaultKind.PARTITION,
                new Target.Any(),
                Map.of(),
                new Trigger.After(Duration.ofMillis(990)),
                Duration.ofMillis(20));
        new TimedLanes(
                List.of(cut),
                Duration.ofSeconds(2),
                StoreTimes.USUAL_RECOVERY,
                schedule,
                ClusterState.UNKNOWN,
                () -> 0);

        for (int millis : List.of(990, 10, 10)) clock.advance(Duration.ofMillis(millis));
        List<String> byThen = List.copyOf(calls);
        clock.release();
        schedule.end();

        assertThat(byThen).containsExactly("0 partition", "1 heal partition");
        assertThat(observed).isTrue();
    }

    @Test
    void a_hold_lets_no_lane_heal_or_inject() throws InterruptedException {
        var kill = new FaultSpec(
                FaultKind.KILL, new Target.Any(), Map.of(), new Trigger.After(Duration.ZERO), Duration.ofSeconds(5));
        schedule.begin(kill, () -> 0, () -> {});
        clock.advance(Duration.ofSeconds(1));

        schedule.hold();
        schedule.begin(kill, () -> 0, () -> {});
        clock.release();

        assertThat(schedule.freeze()).hasSize(1);
        assertThat(calls).containsExactly("0 kill");
    }

    @ParameterizedTest
    @CsvSource({"true, 20", "false, 6"})
    void independent_faults_do_not_wait_for_a_slow_restart(boolean optional, int pauses) throws InterruptedException {
        Scenario scenario = ScenarioFile.parse("test", """
                name: test
                duration: 20s
                workloads: [{kind: set}]
                faults:
                  - {kind: kill, at: 500ms, every: 4s, for: 100ms, overlaps: true, optional: true}
                  - {kind: pause, at: 0s, every: 1s, for: 10ms, overlaps: true, optional: %s}
                """.formatted(optional));
        restart = Duration.ofSeconds(8);
        new TimedLanes(
                scenario.faults(),
                scenario.duration(),
                StoreTimes.USUAL_RECOVERY,
                schedule,
                ClusterState.UNKNOWN,
                () -> 0);
        while (clock.nanos() < scenario.duration().minusMillis(100).toNanos()) clock.advance(Duration.ofMillis(10));
        List<String> byThen = List.copyOf(calls);
        schedule.abort();
        clock.release();
        schedule.end();

        assertThat(byThen).filteredOn(call -> call.matches("\\d+ pause")).hasSizeBetween(pauses - 1, pauses);
    }

    private List<FaultSpec> play(Duration eventAt) throws InterruptedException {
        Scenario scenario = ScenarioFile.parse("test", """
                name: test
                duration: 30s
                workloads: [{kind: set}]
                faults: [{kind: pause, target: n1, at: 10s, for: 10s}, {kind: kill, when: {logLine: snap}, for: 3s}]
                """);
        Sensor sensor = () -> Optional.of(new Moment.Seen(Optional.empty(), "snap"))
                .filter(seen -> clock.nanos() >= eventAt.toNanos());
        var lanes = new TimedLanes(
                scenario.faults(), scenario.duration(), StoreTimes.USUAL_RECOVERY, schedule, sensor, () -> 0);
        while (clock.nanos() < scenario.duration().toNanos()) clock.advance(Duration.ofMillis(100));
        clock.release();
        schedule.end();
        return lanes.neverInjected();
    }

    private void note(String call) {
        calls.add(Duration.ofNanos(clock.nanos()).toSeconds() + " " + call);
    }

    @Override
    public Injected inject(FaultSpec spec) {
        note(spec.kind().text());
        return new Injected() {
            @Override
            public String describe() {
                return spec.kind().text();
            }

            @Override
            public void heal() {
                note("heal " + describe());
                if (spec.kind() == FaultKind.KILL && !restart.isZero()) {
                    Waits.unlessInterrupted(() -> clock.sleepUntil(clock.nanos() + restart.toNanos()));
                }
            }
        };
    }

    @Override
    public boolean hasTarget(FaultSpec spec) {
        return true;
    }

    @Override
    public void observe() {
        observed = true;
        Waits.unlessInterrupted(
                () -> clock.sleepUntil(clock.nanos() + Duration.ofSeconds(1).toNanos()));
    }

    @Override
    public void healAll() {}
}
