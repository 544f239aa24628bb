package io.minos.scenarios.run.ageing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.F;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.disk.Devices;
import io.minos.reports.LongRunReports;
import io.minos.reports.Reports;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.launch.RunControl;
import io.minos.scenarios.launch.RunEnvironment;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.run.RunActivity;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs as a hunt performs them, on the example store that rolls its log. */
@Tag("programs")
@Timeout(400)
class AgedStoresTest {
    private static final Path EXAMPLE =
            Path.of("..", "examples", "mistakes").toAbsolutePath().normalize();
    private static final String KILL = "faults: [{kind: kill, at: 200ms, for: 50ms}]\n";

    @TempDir
    Path directory;

    private Optional<StateCollection> states = Optional.empty();
    private String printed = "";

    /** @param prelude a line of shell that runs before each start, with the data directory in {@code $3} */
    private void store(String mistake, boolean correct, String prelude) throws IOException {
        Files.writeString(
                directory.resolve("start.sh"),
                prelude + "\nexec python3 " + EXAMPLE.resolve("store.py") + " \"$@\" " + mistake + " " + correct
                        + "\n");
        Files.writeString(directory.resolve("store.yaml"), """
                name: store
                cluster:
                  nodes: 1
                  start: sh start.sh {host} {port} {data}
                  adapter: python3 %s {host} {port}
                  speaks: [lin-kv, delete]
                workloads: [{kind: register}]
                """.formatted(EXAMPLE.resolve("adapter.py")));
    }

    private Judgement run(String name, String more) throws IOException {
        Path file = Files.createDirectories(directory.resolve(name)).resolve(ScenarioCopy.FILE);
        Files.writeString(
                file,
                "name: aged\ncluster: {target: 'program:" + directory.resolve("store.yaml")
                        + "', nodes: 1}\nworkloads: [{kind: register}]\nconcurrency: 2\nduration: 600ms\n" + more);
        return replay(file, directory.resolve(name));
    }

    private Judgement replay(Path file, Path out) throws IOException {
        var console = new StringWriter();
        try {
            return new RunPlanner(new RunEnvironment() {}, RunOptions.NONE)
                    .unsegmented(file.toString(), 1)
                    .perform(
                            Files.createDirectories(out),
                            new PrintWriter(console),
                            new RunControl(
                                    () -> {},
                                    () -> false,
                                    id -> false,
                                    Optional.empty(),
                                    Optional.empty(),
                                    new RunActivity(System::nanoTime),
                                    states,
                                    Optional.empty()));
        } finally {
            printed = console.toString();
        }
    }

    private JsonNode age(String run) {
        return HistoryReader.read(directory.resolve(run).resolve(Reports.HISTORY))
                .notes(F.AGED)
                .get(0)
                .value();
    }

    private static List<String> failed(Judgement judgement) {
        return judgement.checks().stream()
                .filter(check -> check.verdict() == Verdict.INVALID)
                .map(CheckResult::check)
                .toList();
    }

    @Test
    void a_mistake_that_needs_ten_log_files_shows_only_in_an_aged_store() throws IOException {
        store("segments-by-name", false, "");

        assertThat(run("empty", KILL).verdict()).as(printed).isEqualTo(Verdict.VALID);
        assertThat(failed(run("aged", "aged: true\n"))).as(printed).contains("ballast");
    }

    @Test
    void later_runs_start_from_kept_states_and_a_finding_takes_its_state_along() throws IOException {
        store("segments-by-name", true, "");
        states = Optional.of(new StateCollection(directory));

        Judgement first = run("first", "aged: true\n");
        assertThat(first.verdict()).as(printed).isEqualTo(Verdict.VALID);
        assertThat(first.faults()).isEmpty();
        assertThat(age("first").path("from").asText()).isEqualTo("this-run");
        assertThat(age("first").path("restarts").asInt()).isEqualTo(2);

        states = Optional.of(new StateCollection(directory)); // The hunt is resumed.
        assertThat(run("second", "aged: true\n" + KILL).verdict()).as(printed).isEqualTo(Verdict.VALID);
        assertThat(age("second").path("from").asText()).isEqualTo("kept-state");

        Files.delete(directory.resolve("aged/1.zip"));
        states = Optional.of(new StateCollection(directory));
        store("segments-by-name", true, "[ -e $3/../started ] && rm -f $3/[1-6]; touch $3/../started");
        assertThat(failed(run("third", "aged: true\n" + KILL))).as(printed).contains("ballast");
        assertThat(age("third").path("earlierFaults")).map(JsonNode::asText).containsExactly("crashes");

        Path elsewhere = Files.move(directory.resolve("third"), directory.resolve("elsewhere"));
        FileTrees.delete(directory.resolve(StateCollection.DIRECTORY));
        states = Optional.empty();
        assertThat(failed(replay(elsewhere.resolve(ScenarioCopy.FILE), directory.resolve("replay"))))
                .as(printed)
                .contains("ballast");
        assertThat(age("replay").path("generation").asInt()).isEqualTo(2);
        assertThat(directory.resolve("replay/start.zip")).exists();

        store("segments-by-name", true, "");
        assertThat(replay(elsewhere.resolve(ScenarioCopy.FILE), directory.resolve("fixed"))
                        .verdict())
                .as(printed)
                .isEqualTo(Verdict.VALID);
        assertThat(age("fixed").path("from").asText()).isEqualTo("kept-state");
    }

    @Test
    void a_power_cut_on_ext4_leaves_the_copy_of_a_kept_state() throws IOException {
        assumeTrue(Devices.missing().isEmpty(), "there is no ext4 on a device that can fail");
        // The store syncs its log at each start, so the script adds a file that is synced only once.
        store(
                "segments-by-name",
                true,
                "[ -e $3/identity ] || { echo n1 >$3/identity && sync $3/identity $3; }\n"
                        + "grep -q n1 $3/identity || exit 1");
        states = Optional.of(new StateCollection(directory));
        run("first", "aged: true\n");

        Judgement cut = run(
                "second", "aged: true\nfaults: [{kind: power-cut, parameters: {state: ext4}, at: 0ms, for: 50ms}]\n");

        assertThat(age("second").path("from").asText()).isEqualTo("kept-state");
        assertThat(cut.verdict()).as(printed).isEqualTo(Verdict.VALID);
    }

    @Test
    void a_store_that_loses_its_data_in_another_directory_is_aged_in_each_run_and_not_blamed() throws IOException {
        store("segments-by-name", true, "[ \"$(cat $3/home)\" = $3 ] || rm -f $3/*; echo $3 >$3/home");
        states = Optional.of(new StateCollection(directory));
        run("first", "aged: true\n");

        assertThat(run("second", "aged: true\n").verdict()).as(printed).isEqualTo(Verdict.VALID);

        assertThat(printed).contains("do not serve a copy of the kept state");
        assertThat(age("second").path("from").asText()).isEqualTo("this-run");
        assertThat(directory.resolve("second/scenario.yaml")).content().contains("aged: true");
        assertThat(FileTrees.entries(directory.resolve("aged")))
                .containsExactly(directory.resolve("aged/unmovable.txt"));
    }

    @Test
    void runs_that_name_one_state_take_turns_and_one_that_cannot_use_it_does_not_pass() throws Exception {
        store("segments-by-name", true, "");
        states = Optional.of(new StateCollection(directory));
        run("first", "aged: true\n");
        states = Optional.empty();
        String named = "aged: ../aged/1.zip\n";

        var beside = new FutureTask<>(() -> run("beside", named));
        new Thread(beside).start();
        assertThat(run("second", named).verdict()).as(printed).isEqualTo(Verdict.VALID);
        assertThat(beside.get().verdict()).as(printed).isEqualTo(Verdict.VALID);
        assertThat(List.of(age("second"), age("beside")))
                .allMatch(age -> age.path("from").asText().equals("kept-state"));

        Path store = directory.resolve("store.yaml");
        Files.writeString(store, Files.readString(store).replace("name: store", "name: other"));
        assertThat(run("other", named).verdict()).as(printed).isEqualTo(Verdict.UNKNOWN);
        assertThat(printed).contains("did not start from the kept state", "this store is named other");
    }

    @Test
    void a_slow_exit_on_a_size_that_the_store_has_not_declared_is_no_finding() throws IOException {
        // The store's records must fit into a page. The script reports its exit two seconds late.
        store(
                "unsynced-delete",
                true,
                "python3 " + EXAMPLE.resolve("store.py") + " \"$@\" unsynced-delete true || { sleep 2; exit 1; }");

        assertThat(run("run", "aged: true\n").verdict()).as(printed).isEqualTo(Verdict.VALID);

        assertThat(printed).contains("A node exited on a value of 16000 bytes");
    }

    @Test
    void a_long_run_ages_its_store_once() throws IOException {
        store("unsynced-delete", true, "");
        Path file = Files.writeString(
                directory.resolve("store.yaml"), "aged: true\nduration: 1s\n" + KILL, StandardOpenOption.APPEND);
        var out = new StringWriter();

        int exitCode = Cli.execute(
                new String[] {
                    "run",
                    file.toString(),
                    "--time-limit",
                    "2s",
                    "--segment",
                    "1s",
                    "--out",
                    directory.resolve("run").toString()
                },
                new PrintWriter(out),
                new PrintWriter(out));

        assertThat(exitCode).as(out.toString()).isZero();
        assertThat(HistoryReader.read(Reports.history(LongRunReports.segment(directory.resolve("run"), 2)))
                        .notes(F.AGED))
                .isEmpty();
    }

    @Test
    void a_file_that_is_no_state_is_refused_in_one_line() throws IOException {
        store("segments-by-name", true, "");

        assertThatThrownBy(() -> run("run", "aged: ../store.yaml\n"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining("store.yaml, which is no kept state");
    }
}
