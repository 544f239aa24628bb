package io.minos.scenarios.launch.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.common.FileFormat;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code init} writes, and what {@code doctor} says of it, before and after mistakes are put into it. */
@Timeout(300)
@Tag("programs")
class InitAndDoctorTest {
    @TempDir
    Path directory;

    private String said = "";

    private int minos(String... words) {
        var out = new StringWriter();
        int code = Cli.execute(words, new PrintWriter(out), new PrintWriter(out));
        said = out.toString();
        return code;
    }

    private Path file(String name) {
        return directory.resolve("it's mine/kv").resolve(name);
    }

    private void init(String language) {
        assertThat(minos("init", file("").toString(), "--language", language))
                .as(said)
                .isZero();
    }

    private void edit(String name, String from, String to) throws IOException {
        assertThat(file(name)).content().contains(from);
        Files.writeString(file(name), Files.readString(file(name)).replace(from, to));
    }

    private int doctor() throws IOException {
        assumeTrue(
                Exec.ask(List.of("python3", "--version"), Duration.ofSeconds(60))
                        .succeeded(),
                "there is no python3 here");
        // The machine may be overloaded.
        edit("kv.yaml", "cluster:\n", "timeout: 30s\ncluster:\n  timeouts: {leader: 30s, version: 30s}\n");
        return minos(
                "doctor",
                file("kv.yaml").toString(),
                "--out",
                directory.resolve("doctor").toString());
    }

    private List<String> lines(String status) {
        return said.lines()
                .map(line -> line.strip().replaceAll(" +", " "))
                .filter(line -> line.startsWith(status + " "))
                .map(line -> line.substring(status.length() + 1))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"python", "go", "java"})
    void the_scenario_of_each_language_can_be_planned(String language) {
        init(language);

        assertThat(minos("run", "--dry-run", file("kv.yaml").toString()))
                .as(said)
                .isZero();
    }

    @Test
    void the_scenario_points_to_its_schema_and_an_existing_schema_stays() throws IOException {
        init("python");

        assertThat(file("kv.yaml"))
                .content()
                .startsWith("# yaml-language-server: $schema=minos-scenario.schema.json\n");
        assertThat(Files.readString(file("minos-scenario.schema.json"))).isEqualTo(FileFormat.SCENARIO.schema());

        Files.delete(file("kv.yaml"));
        Files.writeString(file("minos-scenario.schema.json"), "mine");
        init("java");

        assertThat(file("minos-scenario.schema.json")).hasContent("mine");
    }

    @Test
    void init_writes_nothing_if_one_of_its_files_exists() throws IOException {
        Files.createDirectories(file(""));
        Files.writeString(file("store.py"), "mine");

        assertThat(minos("init", file("").toString())).isEqualTo(Cli.USAGE);

        assertThat(said.lines()).singleElement().asString().contains("store.py exists already");
        assertThat(file("store.py")).hasContent("mine");
        assertThat(file("").toFile().list()).containsExactly("store.py");
    }

    @Test
    void init_takes_back_its_files_if_it_cannot_write_all() throws IOException {
        Files.createDirectories(file(""));
        Files.writeString(file("adapter"), "a file where a directory is needed");

        assertThat(minos("init", file("").toString(), "--language", "go")).isEqualTo(Cli.USAGE);

        assertThat(file("").toFile().list()).containsExactly("adapter");
    }

    @Test
    void a_name_that_no_scenario_can_have_is_refused() {
        assertThat(minos("init", directory.resolve("my store").toString())).isEqualTo(Cli.USAGE);

        assertThat(said).contains("use letters, digits and dashes");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void everything_that_init_writes_works_at_once() throws IOException {
        init("python");

        assertThat(doctor()).as(said).isZero();

        assertThat(lines("ok"))
                .map(line -> line.split(" ")[0])
                .contains(
                        "version",
                        "start",
                        "write",
                        "read",
                        "cas",
                        "register",
                        "leader",
                        "kill",
                        "partition",
                        "shapes");
    }

    @Test
    void the_doctor_prints_the_shapes_that_work_and_fails_only_on_a_declared_one() throws IOException {
        init("python");
        edit("kv.yaml", "nodes: 3", "nodes: 1");
        edit("adapter.py", "unquote(value[1:])", "unquote(value[1:]).strip(' ')");
        assertThat(doctor()).as(said).isNotZero();
        assertThat(said).contains("text: a read of", "[damaged ", "remove it from accepts");

        edit("kv.yaml", "accepts:", "# accepts:");
        assertThat(minos(
                        "doctor",
                        file("kv.yaml").toString(),
                        "--out",
                        directory.resolve("again").toString()))
                .as(said)
                .isZero();
        assertThat(said).contains("did not work: text;", "accepts: [numbers, wide-numbers, empty, unicode,");
    }

    @Test
    void each_mistake_gets_its_own_line() throws IOException {
        init("python");
        edit("adapter.py", "\"missing\": 20, ", "");
        edit("store.py", "kind == \"cas\" and", "False and");
        edit("kv.yaml", "echo 0.1.0", "./no-such-program");
        // The nodes share files in place of a network.
        edit("store.py", " if name == \"n1\" else forward(request)", "");
        edit("store.py", "lock = threading.Lock()", """
                lock = threading.Lock()
                file = lambda key: Path(key.replace("/", "-") + ".value")
                class Files:
                    def __contains__(self, key): return file(key).exists()
                    def __getitem__(self, key): return file(key).read_text()
                    def __setitem__(self, key, value): file(key).write_text(value)
                data = Files()""");

        assertThat(doctor()).as(said).isEqualTo(2);

        assertThat(lines("FAILED"))
                .as(said)
                .filteredOn(line -> !line.startsWith("register"))
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("version").contains("exit status 127"),
                        line -> assertThat(line).startsWith("read").endsWith("Answer error 20 for a missing key."),
                        line -> assertThat(line).startsWith("cas a compare with another value returned"),
                        line -> assertThat(line).startsWith("partition").contains("during the cut"));
    }

    @Test
    void a_store_that_listens_at_its_advertised_address_is_tried_in_namespaces() throws IOException {
        assumeTrue(NamespacePrivileges.missing().isEmpty(), "network namespaces cannot be made here");
        init("python");
        edit("store.py", "in (peer_port, port)", "in (primary.split(':')[1] if name == 'n1' else peer_port, port)");

        assertThat(doctor()).as(said).isEqualTo(2);
        assertThat(lines("FAILED")).as(said).isEmpty();
        assertThat(said).contains("no cluster formed through the proxies", "This store needs namespaces");
    }

    @Test
    void a_node_that_does_not_start_is_quoted() throws IOException {
        init("python");
        edit("store.py", "name, host, port,", "sys.exit('unknown flag --raft')\nname, host, port,");

        assertThat(doctor()).as(said).isEqualTo(2);

        assertThat(lines("FAILED"))
                .singleElement()
                .asString()
                .startsWith("start")
                .contains("unknown flag --raft");
    }

    @Test
    void an_adapter_that_logs_among_its_responses_is_blamed_instead_of_the_store() throws IOException {
        init("python");
        edit("adapter.py", "import sys\n", "import sys\nprint('connecting', flush=True)\n");

        assertThat(doctor()).as(said).isEqualTo(2);

        assertThat(lines("FAILED"))
                .singleElement()
                .asString()
                .startsWith("adapter")
                .contains("connecting", "log to stderr")
                .doesNotContain("foreground");
    }

    @Test
    void a_failed_request_has_the_output_of_its_adapter_whose_start_is_timed() throws IOException {
        init("python");
        edit("kv.yaml", "nodes: 3", "nodes: 1");
        edit("adapter.py", "import json", """
                import json, sys, time
                time.sleep(0.5)
                loads = json.loads
                json.loads = lambda text: {}["no such row"] if "never-written" in str(text) else loads(text)
                print("an earlier line", file=sys.stderr)
                import json""");

        assertThat(doctor()).as(said).isEqualTo(2);
        assertThat(said)
                .containsSubsequence("FAILED   read", "adapters/n1.log:", "| Traceback", "| KeyError: 'no such")
                .doesNotContain("an earlier line")
                .containsPattern("adapter +it takes \\d{3,} ms to start.*a faster start");
    }

    @Test
    void a_failed_command_has_more_than_its_last_lines() throws IOException {
        init("python");
        edit("kv.yaml", "nodes: 3", "nodes: 1\n  setup: sh setup.sh");
        Files.writeString(file("setup.sh"), "echo no such table; seq 8; exit 3");

        assertThat(doctor()).as(said).isEqualTo(2);
        assertThat(said).containsSubsequence("exit status 3", "n1.setup.out:", "| no such table");
        assertThat(said.lines().map(String::strip)).contains("| 8");
    }

    @Test
    void a_response_without_its_request_is_blamed_on_the_adapter_and_not_on_the_network() throws IOException {
        init("python");
        edit("adapter.py", "in_reply_to", "inReplyTo");

        assertThat(doctor()).as(said).isEqualTo(2);
        assertThat(lines("FAILED"))
                .singleElement()
                .asString()
                .startsWith("adapter")
                .contains("must have \"in_reply_to\": 1");
        assertThat(said).doesNotContain("namespaces");
    }

    @Test
    void a_compose_file_in_place_of_a_scenario_is_sent_to_init() throws IOException {
        Path compose = Files.writeString(directory.resolve("compose.yaml"), "services: {kv: {image: kv}}");

        assertThat(minos("doctor", compose.toString())).isEqualTo(Cli.USAGE);
        assertThat(said.lines()).singleElement().asString().contains("is a Compose file", "init --compose");
    }
}
