package io.minos.scenarios.store.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.store.NodePlace;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.lang.module.ModuleDescriptor.Version;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.apache.zookeeper.server.quorum.QuorumCnxManager;
import org.apache.zookeeper.server.quorum.QuorumCnxManager.InitialMessage;
import org.junit.jupiter.api.Test;

class ZooKeeperProgramTest {
    private static List<InetSocketAddress> at(int... ports) {
        return IntStream.of(ports)
                .mapToObj(port -> new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .toList();
    }

    /** Of the second of three nodes: its hosts, and its configuration. */
    private static List<List<String>> files(String version, Map<String, String> flags) {
        Map<String, List<InetSocketAddress>> reached = new LinkedHashMap<>();
        reached.put("n1", at(11, 12));
        reached.put("n2", at(21, 22));
        reached.put("n3", at(31, 32));
        var place =
                new NodePlace("n2", Path.of("/data"), at(1021, 1022), at(1020).get(0), reached, OptionalLong.empty());
        List<String> words = new ZooKeeperProgram(
                        new Installation(Path.of("zookeeper.jar"), "zookeeper.jar", Version.parse(version)))
                .command(place, flags);
        assertThat(words.subList(words.size() - 4, words.size() - 2)).containsExactly("/data", "2");
        return words.subList(words.size() - 2, words.size()).stream()
                .map(String::lines)
                .map(lines -> lines.toList())
                .toList();
    }

    @Test
    void a_server_reaches_the_others_through_the_fabric_alone() {
        assertThat(files("3.9.3", Map.of()).get(1))
                .contains(
                        "clientPort=1020",
                        "server.1=127.0.0.1:11:12",
                        "server.2=n2:1021:1022",
                        "server.3=127.0.0.1:31:32");
    }

    @Test
    void what_a_server_tells_of_its_own_address_means_the_wildcard_to_the_others() {
        assertThat(files("3.9.3", Map.of()).get(0)).containsExactly("0.0.0.0 n1", "127.0.0.1 n2", "0.0.0.0 n3");
        assertThat(files("3.8.0", Map.of()).get(0))
                .as("tells the address, not the name")
                .containsExactly("0.0.0.0 n1", "0.0.0.0 n2", "0.0.0.0 n3");
    }

    @Test
    void servers_on_hosts_of_their_own_use_the_addresses_of_those_hosts() {
        Map<String, List<InetSocketAddress>> reached = new LinkedHashMap<>();
        for (int node = 1; node <= 2; node++) {
            String host = "10.0.0." + node;
            reached.put("n" + node, List.of(new InetSocketAddress(host, 11), new InetSocketAddress(host, 12)));
        }
        var place = new NodePlace(
                "n2",
                Path.of("/data"),
                reached.get("n2"),
                new InetSocketAddress("10.0.0.2", 10),
                reached,
                OptionalLong.empty());
        var installation = new Installation(Path.of("zookeeper.jar"), "zookeeper.jar", Version.parse("3.8.0"));

        assertThat(String.join("\n", new ZooKeeperProgram(installation).command(place, Map.of()))
                        .lines())
                .contains("clientPortAddress=10.0.0.2", "server.1=10.0.0.1:11:12", "10.0.0.2 n2")
                .noneMatch(line -> line.contains("127.0.0.1"));
    }

    @Test
    void a_server_that_is_told_the_wildcard_has_no_address_to_dial_back() throws Exception {
        byte[] told = "0.0.0.0:22".getBytes(StandardCharsets.UTF_8);
        var message = new ByteArrayOutputStream();
        var out = new DataOutputStream(message);
        out.writeLong(2);
        out.writeInt(told.length);
        out.write(told);

        InitialMessage read = InitialMessage.parse(
                QuorumCnxManager.PROTOCOL_VERSION_V1,
                new DataInputStream(new ByteArrayInputStream(message.toByteArray())));

        assertThat(read.electionAddr).isEmpty();
    }

    @Test
    void a_scenarios_flags_come_last_so_that_they_count() {
        assertThat(files("3.9.3", Map.of("tickTime", "1000", "snapCount", "500"))
                        .get(1))
                .contains("tickTime=200")
                .endsWith("snapCount=500", "tickTime=1000");
    }

    @Test
    void every_setting_that_the_scenario_does_not_give_is_reported_and_none_changes_how_followers_sync() {
        var program = new ZooKeeperProgram(
                new Installation(Path.of("zookeeper.jar"), "zookeeper.jar", Version.parse("3.8.0")));
        var place = new NodePlace("n1", Path.of("/data"), at(1, 2), at(3).get(0), Map.of(), OptionalLong.empty());
        List<String> written = files("3.8.0", program.flagsWhenJudged()).get(1).stream()
                .filter(line -> !line.matches("(server\\.|clientPort|dataDir).*"))
                .toList();

        assertThat(program.imposedSettings(place, Map.of()).entrySet())
                .map(Object::toString)
                .containsExactlyInAnyOrderElementsOf(written)
                .noneMatch(line -> line.contains("SnapshotSync"));
        assertThat(program.imposedSettings(place, Map.of("tickTime", "2000"))).doesNotContainKey("tickTime");
    }
}
