package io.minos.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.index.PlayedRound;
import io.minos.checker.judge.Judge;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Verdict;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import io.minos.client.operation.Operation;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultJournal;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.reports.Reports;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Whole runs of a storm on a store in memory, whose n2 falls ill at every heal and is cured by the next fault. */
@Timeout(180)
class StormRunTest {
    private enum Illness {
        NONE,
        DIVERGES,
        DIVERGES_UNTIL_HEAL_PHASE,
        HANGS,
        REFUSES
    }

    @TempDir
    Path directory;

    private final AtomicInteger injections = new AtomicInteger();
    private volatile Illness illness = Illness.NONE;

    private Judgement run(Illness afterHeal, String duration, MemoryCluster.Lie... lies) throws Exception {
        var cluster = new MemoryCluster(lies) {
            @Override
            Outcome<Answer> intercept(String node, Operation operation) {
                if (!node.equals("n2") || illness == Illness.NONE) return null;
                if (illness == Illness.REFUSES) return Outcome.of(new CallError("unavailable", true, ""));
                if (illness == Illness.HANGS) {
                    return operation instanceof Operation.Add
                            ? Outcome.of(new CallError("unavailable", true, ""))
                            : null;
                }
                if (!(operation instanceof Operation.FinalRead read && read.serializable())) return null;
                Answer right = connect("n1", Duration.ofSeconds(1))
                        .perform(read)
                        .join()
                        .success()
                        .orElseThrow();
                return Outcome.ok(new Answer(
                        new Action.Range(read.prefix(), true, List.of(), 0),
                        new Event.Facts(right.facts().revision(), 2, node)));
            }
        };
        Scenario scenario = ScenarioFile.parse(
                "test",
                "name: storm\nworkloads: [{kind: register}, {kind: set}]\n"
                        + "storm: {kinds: [pause], rate: 20, for: 1ms..50ms, round: 500ms, calm: 300ms}\nduration: "
                        + duration);
        var options = new RunSpec(scenario, 42, "./minos run").in(directory).with(RunOption.FAIL_FAST, true);
        return PlainRun.perform(
                options, cluster, (recorder, random) -> faults(new FaultJournal(recorder), afterHeal), new Progress());
    }

    private Faults faults(FaultJournal journal, Illness afterHeal) {
        return new Faults() {
            @Override
            public boolean hasTarget(FaultSpec spec) {
                return true;
            }

            @Override
            public Injected inject(FaultSpec spec) {
                String id = "f" + injections.incrementAndGet();
                journal.injecting(id, spec, spec.target().named().toList());
                journal.active(id, List.of(Evidence.proof("test", "it took effect")));
                illness = Illness.NONE;
                return new Injected() {
                    @Override
                    public String describe() {
                        return id;
                    }

                    @Override
                    public void heal() {
                        journal.healing(id);
                        illness = afterHeal;
                        journal.healed(id, List.of(), true);
                    }
                };
            }

            @Override
            public void observe() {}

            @Override
            public void healAll() {
                if (illness != Illness.DIVERGES && illness != Illness.REFUSES) illness = Illness.NONE;
            }
        };
    }

    private List<PlayedRound> rounds() {
        return PlayedRound.of(HistoryReader.read(directory.resolve(Reports.HISTORY)));
    }

    private static CheckResult check(Judgement judgement, String name) {
        return judgement.checks().stream()
                .filter(check -> check.check().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void a_correct_store_is_compared_after_every_round_and_passes() throws Exception {
        Judgement judgement = run(Illness.NONE, "4s");

        assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(Verdict.VALID);
        assertThat(rounds()).isNotEmpty().allMatch(round -> round.recovered() && round.comparedKeys() > 0);
        assertThat(check(judgement, "convergence").reason()).contains("agreed in " + rounds().size() + " calm");
        assertThat(judgement.run().get(PlayedRound.FACT)).asString().contains(injections + " effective fault");
    }

    @Test
    void a_storm_waits_for_a_timed_fault_that_outlasts_the_load() throws Exception {
        List<FaultRecord> faults = run(Illness.NONE, "500ms\nfaults: [{kind: kill, target: n1, for: 3s}]")
                .faults();

        assertThat(faults.get(1).injectedNanos()).isGreaterThan(faults.get(0).healedNanos());
    }

    @Test
    void a_violation_ends_the_storm() throws Exception {
        Judgement judgement = run(Illness.NONE, "10m", MemoryCluster.Lie.STALE_READ);

        assertThat(judgement.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(judgement.run().get(Judge.FAIL_FAST)).asString().contains("rounds ended the load");
    }

    @Test
    @Tag("long")
    void a_violation_also_ends_the_wait_for_a_node_that_does_not_recover() throws Exception {
        Judgement judgement = run(Illness.REFUSES, "10m", MemoryCluster.Lie.STALE_READ);

        assertThat(judgement.verdict()).isEqualTo(Verdict.INVALID);
        assertThat(HistoryReader.read(directory.resolve(Reports.HISTORY)).phaseIndex("recovery"))
                .isEmpty();
    }

    @Test
    @Tag("long")
    void a_divergence_is_proved_before_another_fault_can_cure_it() throws Exception {
        assertThat(check(run(Illness.DIVERGES, "10m"), "convergence").verdict()).isEqualTo(Verdict.INVALID);
        assertThat(rounds()).hasSize(1);
    }

    @Test
    @Tag("long")
    void a_divergence_that_the_final_reads_miss_is_no_pass() throws Exception {
        assertThat(run(Illness.DIVERGES_UNTIL_HEAL_PHASE, "10m").toConfirm())
                .asString()
                .contains("n1 and n2 differed");
    }

    @Test
    @Tag("long")
    void a_short_calm_goes_on_while_a_node_fails_one_kind_of_request() throws Exception {
        assertThat(check(run(Illness.HANGS, "15s"), "recovery").anomalies())
                .extracting(Anomaly::kind)
                .contains("partial-outage");
    }
}
