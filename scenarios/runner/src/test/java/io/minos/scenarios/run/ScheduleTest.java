package io.minos.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.minos.checker.history.F;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.threads.Waits;
import io.minos.reports.Reports;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.plan.OperationsOffer;
import io.minos.scenarios.scenario.plan.Plan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a run injects and heals its faults, in virtual time. Each load is planned for 60 s. */
@Timeout(120)
class ScheduleTest {
    @TempDir
    Path directory;

    private final VirtualLoad load = new VirtualLoad();
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private BooleanSupplier hasTarget = () -> true;
    private String slowInjections = "";
    private String slowHeals = "";
    private Runnable atHeal = () -> {};

    @Test
    void faults_are_injected_and_healed_at_their_times() throws Exception {
        run(
                "{kind: kill, target: n2, at: 30s}, {kind: pause, target: n1, at: 5s, for: 10s}, {kind: pause, target: n3, afterOperations: 2000}");

        assertThat(calls)
                .startsWith("5 inject n1", "15 heal n1", "20 inject n3", "30 inject n2")
                .endsWith("60 heal all")
                .contains("60 heal n2", "60 heal n3")
                .hasSize(7);
    }

    @Test
    void the_load_goes_on_until_every_fault_has_had_its_turn_and_says_so() throws Exception {
        hasTarget = () -> seconds() >= 65;

        run("{kind: kill, target: n2, at: 45s, for: 5s}, {kind: pause, target: n1, at: 52s, for: 5s}");

        assertThat(calls).containsExactly("65 inject n2", "70 heal n2", "72 inject n1", "77 heal n1", "77 heal all");
        assertThat(HistoryReader.read(directory.resolve(Reports.HISTORY)).notes(F.PHASE))
                .extracting(event -> event.value().get("name").asText())
                .startsWith("setup", "load", "overtime", "heal");
    }

    @Test
    void a_repeated_fault_comes_again_and_never_overlaps_another_that_repeats() throws Exception {
        run(
                "{kind: kill, target: n1, at: 5s, every: 30s, for: 10s}, {kind: pause, target: n2, at: 5s, every: 30s, for: 5s}");

        assertThat(calls)
                .containsExactly(
                        "5 inject n1",
                        "15 heal n1",
                        "15 inject n2",
                        "20 heal n2",
                        "35 inject n1",
                        "45 heal n1",
                        "45 inject n2",
                        "50 heal n2",
                        "60 heal all");
    }

    @Test
    void a_repeated_fault_is_kept_back_while_it_has_no_target() throws Exception {
        hasTarget = calls::isEmpty;

        Judgement judgement = run("{kind: pause, target: n1, at: 5s, every: 10s, for: 5s}");

        assertThat(calls).containsExactly("5 inject n1", "10 heal n1", "60 heal all");
        assertThat(judgement.faults()).isEmpty();
    }

    @Test
    void a_fault_that_was_never_due_does_not_pass() throws Exception {
        Judgement judgement = run("{kind: pause, target: n1, afterOperations: 1000000}");

        assertThat(judgement.checks())
                .filteredOn(check -> check.check().equals("faults"))
                .singleElement()
                .satisfies(check -> {
                    assertThat(check.verdict()).isEqualTo(Verdict.UNKNOWN);
                    assertThat(check.reason()).contains("pause", "the load ended before it was due");
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"at: 6s, for: 1s", "afterOperations: 600, for: 1s", "at: 6s, every: 99s, for: 1s"})
    void a_slow_heal_puts_off_later_injections_and_no_other_heal(String time) throws Exception {
        slowHeals = "n2";

        run("{kind: partition, target: n1, at: 5s, for: 3s}, {kind: kill, target: n2, " + time + "},"
                + " {kind: pause, target: n3, at: 9s, for: 1s}");

        assertThat(calls).startsWith("5 inject n1", "6 inject n2", "7 heal n2", "8 heal n1", "29 inject n3");
    }

    @Test
    void a_slow_injection_puts_off_no_heal() throws Exception {
        slowInjections = "n2";

        run("{kind: partition, target: n1, at: 5s, for: 3s}, {kind: kill, target: n2, at: 6s, for: 1s}");

        assertThat(calls).startsWith("5 inject n1", "6 inject n2", "8 heal n1", "27 heal n2");
    }

    @Test
    void at_the_end_of_the_load_no_heal_waits_for_another() throws Exception {
        var allHealing = new CyclicBarrier(3);
        atHeal = () -> assertThatNoException().isThrownBy(() -> allHealing.await(60, TimeUnit.SECONDS));

        run("{kind: partition, target: n1, at: 5s}, {kind: kill, target: n2, at: 6s},"
                + " {kind: pause, target: n3, at: 7s}");

        assertThat(calls).contains("60 heal n1", "60 heal n2", "60 heal n3");
        assertThat(allHealing.isBroken()).isFalse();
    }

    private void takeLongIf(boolean isSlow) {
        if (isSlow) {
            Waits.unlessInterrupted(
                    () -> load.sleepUntil(load.nanos() + Duration.ofSeconds(20).toNanos()));
        }
    }

    private long seconds() {
        return Duration.ofNanos(load.nanos()).toSeconds();
    }

    private Judgement run(String faults) throws Exception {
        Scenario scenario = ScenarioFile.parse(
                "test", "name: timed\nworkloads: [{kind: register}]\nduration: 60s\nfaults: [" + faults + "]");
        var options = new RunSpec(scenario, 42, "./minos run").in(directory);
        return new Run(
                        Plan.of(scenario, new OperationsOffer(f -> true)),
                        options,
                        new MemoryCluster(),
                        load,
                        (recorder, random) -> new Noting(),
                        new Progress())
                .by(load)
                .perform();
    }

    /** Notes each call with its second. */
    private final class Noting implements Faults {
        @Override
        public boolean hasTarget(FaultSpec spec) {
            return hasTarget.getAsBoolean();
        }

        @Override
        public Injected inject(FaultSpec spec) {
            String node = ((Target.Named) spec.target()).nodes().get(0);
            calls.add(seconds() + " inject " + node);
            takeLongIf(node.equals(slowInjections));
            return new Injected() {
                @Override
                public String describe() {
                    return node;
                }

                @Override
                public void heal() {
                    calls.add(seconds() + " heal " + node);
                    takeLongIf(node.equals(slowHeals));
                    atHeal.run();
                }
            };
        }

        @Override
        public void observe() {}

        @Override
        public void healAll() {
            calls.add(seconds() + " heal all");
        }
    }
}
