package io.minos.scenarios.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Store;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.reports.Reports;
import io.minos.scenarios.run.schedule.FaultScheduler;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.run.schedule.RunClock;
import io.minos.scenarios.run.steady.FaultGate;
import io.minos.scenarios.scenario.ScenarioFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole runs of a store in memory that a fault takes away until it is healed. */
@Timeout(60)
class AbortTest {
    @TempDir
    Path directory;

    private final List<String> calls = Collections.synchronizedList(new ArrayList<>());
    private volatile boolean broken;

    private final MemoryCluster cluster = new MemoryCluster() {
        @Override
        public Store connect(String node, Duration timeout) {
            Store store = super.connect(node, timeout);
            return operation -> broken
                    ? CompletableFuture.completedFuture(Outcome.of(new CallError("connection-refused", true, "")))
                    : store.perform(operation);
        }
    };

    /** Its injection takes for ever, as a command may that asks a dead machine. */
    private final class Endless implements Faults {
        @Override
        public boolean hasTarget(FaultSpec spec) {
            return true;
        }

        @Override
        public Injected inject(FaultSpec spec) {
            calls.add("inject " + spec.kind().text());
            broken = true;
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            return new Injected() {
                @Override
                public String describe() {
                    return spec.kind().text();
                }

                @Override
                public void heal() {}
            };
        }

        @Override
        public void observe() {
            calls.add("observe");
        }

        @Override
        public void healAll() {
            calls.add("heal all");
            broken = false;
        }
    }

    private Judgement run(String abort, Faults faults) throws Exception {
        String yaml = """
                name: abort
                workloads: [{kind: register}]
                rate: 200
                duration: 50s
                faults: [{kind: kill, target: n1, at: 100ms}, {kind: pause, target: n2, at: 200ms}]
                hypothesis: "nothing happens"
                abort: %s
                """.formatted(abort);
        var options = new RunSpec(ScenarioFile.parse("test", yaml), 42, "./minos run").in(directory.resolve("run"));
        return PlainRun.perform(options, cluster, (recorder, random) -> faults, new Progress());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{withoutSuccess: 300ms}", "{errors: 60%, for: 400ms}"})
    void an_experiment_that_goes_too_far_is_healed_at_once_and_ends_and_says_so(String condition) throws Exception {
        Judgement judgement = run(condition, new Endless());

        assertThat(calls).as("the second fault never comes").containsExactly("inject kill", "heal all");
        assertThat(judgement.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(judgement.reason()).startsWith("The run was aborted after ");
        assertThat(judgement.experiment().hypothesis())
                .satisfies(stated -> assertThat(stated.ended()).isEqualTo("is undecided"));
        History history = HistoryReader.read(directory.resolve("run").resolve(Reports.HISTORY));
        assertThat(history.notes(F.ABORT)).hasSize(1);
        assertThat(history.notes(F.PHASE))
                .extracting(note -> note.value().path("name").asText())
                .containsExactly("setup", "load", "heal", "recovery", "final", "done");
        assertThat(history.events())
                .as("everything is read back")
                .filteredOn(event -> event.f().equals(F.FINAL_READ) && event.type() == Event.Type.OK)
                .isNotEmpty();
    }

    @Test
    void who_holds_out_is_not_aborted() throws Exception {
        var store = new FaultScheduler(new Endless(), FaultGate.OPEN, RunClock.SYSTEM, text -> {});
        store.stop();

        assertThat(store.hasTarget(
                        ScenarioFile.parse("test", "name: t\nworkloads: [{kind: set}]\nfaults: [{kind: kill}]")
                                .faults()
                                .get(0)))
                .as("nothing more is injected")
                .isFalse();
    }
}
