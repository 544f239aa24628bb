package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.Action;
import io.minos.checker.history.Effects;
import io.minos.checker.history.F;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.WorkloadAction;
import io.minos.checker.judge.Judge;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.ClientWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.scenarios.hunt.draw.ScenarioDraw;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.sim.Played;
import io.minos.scenarios.sim.SimulatedRun;
import io.minos.scenarios.sim.SimulatedScenarioFile;
import io.minos.scenarios.workload.TicketWorkload;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A workload in a jar of the user's goes the same way as those that come with Minos. */
class OwnWorkloadTest {
    private final ClassLoader before = Thread.currentThread().getContextClassLoader();

    @TempDir
    Path directory;

    private Path register(String... classes) throws IOException {
        Path jar = Files.createTempDirectory(directory, "jar");
        Path services = Files.createDirectories(jar.resolve("META-INF/services"));
        Files.write(services.resolve(WorkloadDefinition.class.getName()), List.of(classes));
        Thread.currentThread()
                .setContextClassLoader(new URLClassLoader(new URL[] {jar.toUri().toURL()}, before));
        return jar;
    }

    @AfterEach
    void unregister() {
        Thread.currentThread().setContextClassLoader(before);
    }

    private static Judgement judge(Path history) {
        return new Judge(Runnable::run, Duration.ofMinutes(5)).judgeRun(HistoryReader.read(history), CheckContext.NONE);
    }

    private static CheckResult tickets(Judgement judgement) {
        return judgement.checks().stream()
                .filter(check -> check.check().equals("ticket"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void its_operations_are_sent_recorded_and_judged_by_its_check() throws IOException {
        Path jar = register(TicketWorkload.class.getName());
        Played played = SimulatedRun.play(SimulatedScenarioFile.parse("test", """
                name: tickets
                duration: 4s
                rate: 50
                workloads: [{kind: ticket, dispensers: 1}, {kind: watch}]
                faults: [{kind: kill, target: leader, at: 1s, for: 1s}]
                """), 1);
        Path history = directory.resolve("history.jsonl");
        HistoryWriter.write(history, played.history());
        Path twice = Files.writeString(
                directory.resolve("twice.jsonl"), Files.readString(history).replace("\"ticket\":7}", "\"ticket\":6}"));

        assertThat(played.violation()).isEmpty();
        assertThat(played.doubts()).isEmpty();
        assertThat(tickets(judge(history)).verdict()).isEqualTo(Verdict.VALID);
        assertThat(tickets(judge(twice)).anomalies()).extracting(Anomaly::kind).containsExactly("duplicate-ticket");

        Path idle = Files.write(
                directory.resolve("idle.jsonl"), Files.readAllLines(history).subList(0, 1));
        assertThat(tickets(judge(idle)).verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(tickets(judge(idle)).reason()).contains("the history does not concern its check");
        unregister();
        assertThat(tickets(judge(twice)).verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(tickets(judge(twice)).reason()).contains("the workload ticket is not on the class path");
        var out = new PrintWriter(new StringWriter());
        assertThat(Main.execute(new String[] {"recheck", directory.toString()}, out, out))
                .isEqualTo(2);
        assertThat(Main.execute(
                        new String[] {"recheck", directory.toString(), "--classpath", jar.toString()}, out, out))
                .isZero();
    }

    @Test
    void a_scenario_file_has_its_parameters() throws IOException {
        register(TicketWorkload.class.getName());
        Scenario scenario = ScenarioFile.parse("test", "name: tickets\nworkloads: [{kind: ticket, dispensers: 5}]");

        assertThat(scenario.workloads()).containsExactly(new TicketWorkload(2, 5));
        assertThat(ScenarioFile.parse("again", ScenarioText.full(scenario))).isEqualTo(scenario);
    }

    @Test
    void a_hunt_deals_it_to_one_of_its_first_runs() throws IOException {
        register(TicketWorkload.class.getName());

        assertThat(drawn()).anyMatch(load -> load.contains(new TicketWorkload()));
    }

    private static List<List<WorkloadDefinition>> drawn() {
        var draw = ScenarioDraw.of(
                ScenarioFile.parse("test", "name: any\nworkloads: [{kind: set}]"), List.of(), List.of());
        return LongStream.rangeClosed(1, 8)
                .mapToObj(seed -> draw.draw(seed).scenario().workloads())
                .toList();
    }

    @Test
    void a_workload_that_cannot_be_used_is_refused_by_name() throws IOException {
        register("com.example.Nowhere");
        assertThatThrownBy(ScenarioFile::workloads).hasMessageContaining("com.example.Nowhere");
        register(BankWorkload.class.getName());
        assertThatThrownBy(ScenarioFile::workloads).hasMessageEndingWith("another kind and another prefix than bank.");
        register(NamesakeWorkload.class.getName());
        assertThatThrownBy(ScenarioFile::workloads).hasMessageContaining("has the operation Namesake, which must be");
    }

    /** It has the kind of a workload that comes with Minos. */
    public record BankWorkload() implements ClientWorkload {
        @Override
        public List<String> asks() {
            return List.of();
        }
    }

    /** Its operation has the name of one that comes with Minos. */
    public record NamesakeWorkload() implements ClientWorkload {
        @Action.Name(F.READ)
        public record Namesake(Effects effects) implements WorkloadAction {
            @Override
            public Action proceed(List<Action> responses) {
                return this;
            }
        }

        @Override
        public List<String> asks() {
            return List.of();
        }

        @Override
        public List<Class<? extends WorkloadAction>> operations() {
            return List.of(Namesake.class);
        }
    }
}
