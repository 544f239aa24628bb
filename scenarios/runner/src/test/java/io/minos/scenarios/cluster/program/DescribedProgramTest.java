package io.minos.scenarios.cluster.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.HarnessFailure;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Stores that a scenario describes by commands: what the commands are given, and what becomes of their failures. */
@Timeout(120)
class DescribedProgramTest {
    private static final String AWKWARD = "it's a $(dir)";

    @TempDir
    Path directory;

    private DescribedProgram described(String cluster) throws IOException {
        String yaml = "name: kv\ncluster:\n" + ("adapter: cat\n" + cluster).indent(2);
        Path file = Files.writeString(directory.resolve("kv.yaml"), yaml);
        return new DescribedProgram(ScenarioFile.programs(ConfiguredFile.parse(file.toString())));
    }

    /** Returns one of three nodes. Node N listens at 10.0.0.N, at 100, 101 and 102; its proxies at 2N1 and 2N2. */
    private NodePlace place(int node) {
        Map<String, List<InetSocketAddress>> reached = new LinkedHashMap<>();
        IntStream.rangeClosed(1, 3)
                .forEach(n -> reached.put("n" + n, List.of(at(n, 201 + 10 * n), at(n, 202 + 10 * n))));
        return new NodePlace(
                "n" + node,
                directory.resolve(AWKWARD),
                List.of(at(node, 101), at(node, 102)),
                at(node, 100),
                reached,
                OptionalLong.empty());
    }

    private static InetSocketAddress at(int node, int port) {
        return new InetSocketAddress("10.0.0." + node, port);
    }

    /** Runs the start command of n2, and returns what it prints after the line that logs it. */
    private List<String> started(String cluster) throws IOException {
        List<String> command = described(cluster).command(place(2), Map.of());
        return Exec.ask(command, Duration.ofSeconds(60)).text().lines().skip(1).toList();
    }

    @Test
    void the_logged_start_command_gives_a_shell_the_same_arguments() throws IOException {
        List<String> command = described("start: printf <%s> '' {data} {name}").command(place(2), Map.of());
        String logged = Exec.ask(command, Duration.ofSeconds(60))
                .text()
                .lines()
                .findFirst()
                .orElseThrow();

        assertThat(logged).startsWith("+ printf ").endsWith(" n2");
        assertThat(Exec.ask(List.of("sh", "-c", logged.substring(2)), Duration.ofSeconds(60))
                        .text()
                        .strip())
                .isEqualTo("<><" + directory.resolve(AWKWARD) + "><n2>");
    }

    @Test
    void a_node_gets_its_own_ports_and_the_proxies_of_the_others_in_the_format_of_each_list() throws IOException {
        assertThat(started("""
                ports: [raft, gossip]
                lists:
                  join: {of: others, each: "--join {host}:{gossip-port}"}
                  members: {of: all, each: '{"id": {id}, "raft": {raft-port}}', separator: ", "}
                  advertised: {of: self, each: "{raft-port}"}
                  seed: {of: first, each: "{name}"}
                start: printf '%s\\n' {port} {raft-port} {gossip-port} {nodes} {join} [{members}] {advertised} {seed} {peers}
                """))
                .containsExactly(
                        "100",
                        "101",
                        "102",
                        "3",
                        "--join",
                        "10.0.0.1:212",
                        "--join",
                        "10.0.0.3:232",
                        "[{\"id\": 1, \"raft\": 211}, {\"id\": 2, \"raft\": 221}, {\"id\": 3, \"raft\": 231}]",
                        "221",
                        "n1",
                        "10.0.0.1:211,10.0.0.3:231");
    }

    @Test
    void without_a_name_server_a_dns_name_is_an_address_and_a_list_of_that_name_still_works() throws IOException {
        assertThat(started("lists: {first: {of: first, each: '{dns-name}'}}\nstart: echo {first}"))
                .containsExactly("10.0.0.1");
        assertThat(started("lists: {dns-name: {of: first, each: '{name}'}}\nstart: echo {dns-name}"))
                .containsExactly("n1");
    }

    @Test
    void the_leader_is_known_by_its_dns_name() throws IOException {
        NodePlace plain = place(1);
        var named = new InetSocketAddress(InetAddress.getByAddress("n1.minos.test", new byte[] {10, 0, 0, 1}), 101);
        var node = new NodePlace(
                "n1", plain.data(), plain.peerPorts(), plain.client(), Map.of("n1", List.of(named)), plain.bytesMax());

        assertThat(LeaderCommand.namedIn("n1.minos.test:101", List.of(node, place(2))))
                .contains("n1");
    }

    @Test
    void the_port_for_clients_is_the_first_peer_port_if_nodes_use_it() throws IOException {
        DescribedProgram program = described("ports: [bus, client]\nstart: kv");

        assertThat(program.peersUseClientPort()).isTrue();
        assertThat(program.peerPorts()).isEqualTo(1);
        assertThat(program.programs().layout().peerPorts()).containsExactly("client", "bus");
    }

    @Test
    void files_are_written_below_the_data_directory_before_the_start() throws IOException {
        assertThat(started("""
                files:
                  conf/node.json: |
                    {"node": "{name}", "peers": "{peers}", "shell": "$HOME `id` 100%s"}
                start: cat {data}/conf/node.json
                """))
                .containsExactly(
                        "{\"node\": \"n2\", \"peers\": \"10.0.0.1:211,10.0.0.3:231\", \"shell\": \"$HOME `id` 100%s\"}");
    }

    @Test
    void values_are_text_in_the_script_of_a_shell() throws IOException {
        assertThat(started("""
                lists: {join: {of: others, each: "'a {name}'"}}
                start: env sh -ec 'printf "%s\\n" {data} "{data}" {join}'
                """)).containsExactly(directory + "/" + AWKWARD, directory + "/" + AWKWARD, "a n1", "a n3");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "ports: [8300]| cluster.ports[0] must be a name of small letters, digits and hyphens, such as raft",
                "ports: [a, a]| cluster.ports[1] names the port a a second time",
                "ports: []| cluster.ports must name 1 to 64 ports",
                "lists: [a]| cluster.lists must be a mapping",
                "lists: {host: {of: all, each: x}}| cluster.lists.host needs another name",
                "lists: {a: {of: other, each: x}}| (did you mean others?)",
                "lists: {a: {of: all, each: '{port}'}}| add client to ports if nodes reach each other there",
                "lists: {a: {of: all, each: '\"x'}}| cluster.lists.a.each has a quote that nothing closes",
                "files: {../a: x}| cluster.files.../a must be a path below {data}",
                "files: {/etc/a: x}| must be a path below {data}",
                "files: {a: '{prot}'}| cluster.files.a cannot have {prot}",
                "version: kv {port}| cluster.version cannot have {port}; it takes no names in braces",
                "timeouts: {leader: 0s}| cluster.timeouts.leader must be longer than 0s",
                "timeouts: {redy: 1s}| (did you mean ready?)"
            })
    void a_mistake_is_refused_with_its_line(String field, String complaint) {
        assertThatThrownBy(() -> described("start: kv\n" + field))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContainingAll("kv.yaml line 5", complaint);
    }

    @Test
    void the_version_is_the_first_number_that_the_command_prints() throws IOException {
        assertThat(described("start: kv\nversion: echo KV v1.7.3-rc1, protocol 2.0")
                        .version())
                .isEqualTo("1.7.3-rc1");
        assertThatThrownBy(described("start: kv\nversion: sh -c 'echo no such flag; exit 2'")::version)
                .hasMessage("kv: the command version ended with exit status 2: no such flag");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "n2| n2",
                "\"10.0.0.3:101\"| n3",
                "leader is 10.0.0.1:211| n1",
                "10.0.0.2| n2",
                "n1 follows n2|",
                "10.0.0.1:1011|",
                "n22|"
            })
    void the_leader_is_known_by_its_name_or_by_any_of_its_addresses(String line, String leader) {
        assertThat(LeaderCommand.namedIn(line, List.of(place(1), place(2), place(3))))
                .isEqualTo(Optional.ofNullable(leader));
    }

    private LeaderCommand leaderCommand(Function<String, Exec.Result> answers) {
        return new LeaderCommand(
                () -> List.of(place(1), place(2), place(3)),
                node -> true,
                node -> new CommandResult("leader", Duration.ofSeconds(2), answers.apply(node.name())));
    }

    @Test
    void the_leader_is_the_node_that_most_name_and_a_failure_says_what_to_change() {
        LeaderCommand split = leaderCommand(
                node -> new Exec.Result("a warning\n" + (node.equals("n1") ? "n1" : "n3"), "", OptionalInt.of(0)));
        LeaderCommand slow = leaderCommand(node -> new Exec.Result("", "", OptionalInt.empty()));
        LeaderCommand wrong = leaderCommand(node -> new Exec.Result("kv-0\n", "", OptionalInt.of(0)));

        assertThat(split.ask()).containsExactly("n3");
        assertThat(slow.ask()).isEmpty();
        assertThat(slow.failure())
                .contains(
                        "at n1, the command leader did not end within 2s (raise cluster.timeouts.leader if it needs longer)");
        assertThat(wrong.ask()).isEmpty();
        assertThat(wrong.failure())
                .contains("at n1, the command leader printed neither the name nor the address of one node: kv-0");
    }

    private StoreNodes oneNodeAt(ServerSocket socket, String cluster) throws IOException {
        var address = new InetSocketAddress(socket.getInetAddress(), socket.getLocalPort());
        var place = new NodePlace(
                "n1", directory, List.of(address), address, Map.of("n1", List.of(address)), OptionalLong.empty());
        return described("start: kv\n" + cluster)
                .nodes(
                        List.of(place),
                        node -> true,
                        (node, store, operation) -> {
                            throw new AssertionError("no node is ready in these tests");
                        },
                        directory);
    }

    @Test
    void setup_runs_once_and_a_failure_of_ready_is_the_reason_why_a_node_does_not_serve() throws IOException {
        try (var socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                StoreNodes nodes = oneNodeAt(
                        socket, "setup: sh -c 'echo {name} >>ran'\nready: sleep 60\ntimeouts: {ready: 50ms}")) {
            assertThat(nodes.serves("n1")).isFalse();
            assertThat(nodes.serves("n1")).isFalse();

            assertThat(directory.resolve("ran")).hasContent("n1");
            assertThat(nodes.reason("n1")).startsWith("the command ready did not end within 50ms");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "setup: sh -c 'echo no quorum; exit 3'| the command setup ended with exit status 3: no quorum",
                "setup: sh -c 'printf \"\\033[31mno\\n\\033[0m\"; exit 3'| the command setup ended with exit status 3: no;",
                "ready: ./missing| the command ready ended with exit status 127"
            })
    void a_command_that_cannot_succeed_ends_the_run_at_once(String field, String message) throws IOException {
        try (var socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                StoreNodes nodes = oneNodeAt(socket, field + "\ntimeouts: {ready: 60s}")) {
            assertThatThrownBy(() -> nodes.serves("n1"))
                    .isInstanceOf(HarnessFailure.class)
                    .hasMessageStartingWith(message);
        }
    }

    @Test
    void a_failed_setup_shows_the_end_of_its_output_and_keeps_all_of_it() throws IOException {
        try (var socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
                StoreNodes nodes =
                        oneNodeAt(socket, "setup: sh -c 'seq 100; echo too few nodes >&2; echo giving up; exit 1'")) {
            Path log = directory.resolve("n1.setup.out");

            assertThatThrownBy(() -> nodes.serves("n1"))
                    .hasMessageContainingAll("too few nodes | giving up", log.toString());
            assertThat(log).content().startsWith("1\n2\n").endsWith("giving up\n");
        }
    }

    @Test
    void a_sharded_store_has_the_leaders_that_most_nodes_list() {
        var command = new LeaderCommand(
                () -> List.of(place(1), place(2), place(3)),
                node -> true,
                node -> new CommandResult(
                        "leaders",
                        Duration.ofSeconds(2),
                        new Exec.Result(
                                node.name().equals("n2") ? "n1\nn2" : "10.0.0.3:100@101 0-9\nn1",
                                "",
                                OptionalInt.of(0))));

        assertThat(command.ask()).containsExactly("n1", "n3");
    }

    @Test
    void backends_are_each_others_peers_and_the_other_nodes_find_them_by_their_role() throws IOException {
        DescribedProgram program = described("""
                roles: {db: {nodes: [b1, b2], start: "db {id} {nodes} {peers}", ready: "true"}}
                lists: {dbs: {of: db, each: "{name}"}}
                start: app {id} {nodes} {cluster} {dbs}
                """);
        var reached = new TreeMap<>(Map.of("b1", List.of(at(1, 1)), "b2", List.of(at(2, 1)), "n1", List.of(at(3, 1))));
        Function<String, List<String>> command = node -> program.command(
                new NodePlace(node, directory, List.of(), at(1, 2), reached, OptionalLong.empty()), Map.of());

        assertThat(program.backends(1)).isEqualTo(2);
        assertThat(command.apply("b2")).endsWith("db", "2", "2", "10.0.0.1:1");
        assertThat(command.apply("n1")).endsWith("app", "1", "1", "n1=10.0.0.3:1", "b1", "b2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            roles: {db: {nodes: [b2], start: db, ready: ping}} | must number the backends from b1
            roles: {db: {nodes: [b1], start: db}}              | the role needs start and ready
            stateless: true                                    | needs a backend
            embedded: true                                     | cluster.start is not for an embedded engine
            teardown: kv flush-all                             | must have {prefix}
            """)
    void a_shape_that_cannot_work_is_refused(String field, String reason) {
        assertThatThrownBy(() -> described("start: kv\n" + field)).hasMessageContaining(reason);
    }
}
