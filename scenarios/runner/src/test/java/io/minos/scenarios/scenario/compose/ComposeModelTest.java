package io.minos.scenarios.scenario.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.format.output.Secrets;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Minos makes of a resolved model. A shell that prints the model stands in for Compose. */
class ComposeModelTest {
    @TempDir
    Path directory;

    private ComposeModel model(String section, String resolved) throws IOException {
        Files.writeString(directory.resolve("compose.yaml"), "");
        Path scenario = Files.writeString(
                directory.resolve("minos.yaml"), "cluster: {compose: {file: compose.yaml, " + section + "}}");
        String json = new YAMLMapper()
                .readTree(resolved.replace("DIR", directory.toString()))
                .toString();
        return ComposeModel.resolve(
                new ContainerEngine(List.of("false"), List.of("sh", "-c", "printf %s \"$0\"", json)),
                ComposeSection.in(ConfiguredFile.parse(scenario.toString())).orElseThrow());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            network_mode: host                                        | network_mode: host
            privileged: true                                          | privileged: true
            cap_add: [NET_RAW, SYS_TIME]                              | cap_add: SYS_TIME
            devices: [{source: /dev/none}]                            | devices
            device_cgroup_rules: [a]                                  | device_cgroup_rules
            volumes_from: [other]                                     | volumes_from: other
            volumes: [{type: bind, source: DIR/a.sock, read_only: true}] | a bind mount of
            """)
    void a_service_that_reaches_beyond_the_run_is_refused_unless_it_is_left_out(String field, String named)
            throws IOException {
        String resolved = "services: {a: {network_mode: bridge, privileged: false}, b: {" + field + "}}";

        assertThatThrownBy(model("nodes: [a]", resolved)::requireIsolation)
                .hasMessageStartingWith("compose.yaml: the service b has " + named);
        model("nodes: [a], without: [b]", resolved).requireIsolation();
    }

    @ParameterizedTest
    @ValueSource(strings = {"example.org", "10.0.0.256", "10.0.0.1:0", "host-gateway:65536", "10.0.0.1 accept"})
    void a_reachable_destination_is_an_address_or_a_name_of_the_machine(String entry) {
        assertThatThrownBy(() -> model("nodes: [a], reachable: ['" + entry + "']", "services: {a: {}}"))
                .hasMessageContaining("reachable")
                .hasMessageContaining("not " + entry);
    }

    @Test
    void the_engines_names_for_the_machine_are_closed_wherever_they_lead() throws IOException {
        ComposeModel model = model(
                "nodes: [a], outbound: true, reachable: ['host.docker.internal:3128']",
                "services: {a: {extra_hosts: [mine=host-gateway, other=192.0.2.9]}}");
        String rules = new NetworkFence(model.section(), List.of("10.89.0.2"), List.of("198.51.100.4"))
                .rules(
                        model.services().get("a"),
                        "10.89.0.1",
                        "192.0.2.7\tmine\n2001:db8::7 host.docker.internal\n192.0.2.9 other\n");

        assertThat(rules)
                .containsSubsequence(
                        "192.0.2.7 meta l4proto { tcp, udp } th dport 3128 accept",
                        "ip daddr 10.89.0.1 goto closed",
                        "ip daddr 192.0.2.7 goto closed",
                        "ip6 daddr 2001:db8::7 goto closed",
                        "ip daddr 198.51.100.4 goto closed")
                .doesNotContain("192.0.2.9");
    }

    @Test
    void a_replica_is_named_by_its_number_and_keeps_all_its_names() throws IOException {
        String resolved =
                "{name: shop, services: {a: {scale: 2, networks: {x: {aliases: [api]}}}, b: {links: ['a:up']}}}";
        ComposeModel model = model("nodes: [a-2]", resolved);

        assertThat(model.aliases(model.services().get("a-2"))).containsExactly("a", "a-2", "api", "shop-a-2", "up");
        assertThatThrownBy(() -> model("nodes: [a]", resolved)).hasMessageContaining("are a-1, a-2, b");
    }

    @Test
    void no_bind_mount_stays_writable() throws IOException {
        for (String name : List.of("named", "declared", "copied", "other")) {
            Files.writeString(Files.createDirectory(directory.resolve(name)).resolve("file"), "");
        }
        String mounts = Stream.of("missing", "named", "declared", "copied", "other/file", "other")
                .map(name -> "{type: bind, source: DIR/" + name + ", target: /" + name + "}")
                .toList()
                .toString();
        var isolated = new IsolatedMounts(
                model("nodes: [a], data: [/named], copied: [/copied]", "services: {a: {volumes: " + mounts + "}}"),
                service -> List.of("/declared/"));

        assertThat(isolated.of("a"))
                .extracting(mount -> mount.kind().name())
                .containsExactly("EMPTY_VOLUME", "EMPTY_VOLUME", "COPY", "COPY", "COPY", "READ_ONLY");
        assertThat(isolated.data("a")).map(IsolatedMounts.Mount::target).containsExactly("/named");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /etc/kafka/secrets  | /etc/kafka/secrets   |                            | COPY
            /mnt/shared/config  | /mnt/shared/config   |                            | COPY
            /data               | /data/certificates   |                            | COPY
            /var/lib/kafka/data | /var/lib/kafka/data/ |                            | EMPTY_VOLUME
            /store              | /store               | data: [/store]             | EMPTY_VOLUME
            /data               | /data                | copied: [/data]            | COPY
            """)
    void files_that_are_mounted_in_a_volume_of_the_image_are_copied_unless_they_are_data(
            String volume, String target, String listed, IsolatedMounts.Kind kind) throws IOException {
        var model = model(
                "nodes: [a], " + (listed == null ? "" : listed),
                "services: {a: {volumes: [{type: bind, source: DIR, target: " + target + "}]}}");

        assertThat(new IsolatedMounts(model, any -> List.of(volume))
                        .of("a")
                        .get(0)
                        .kind())
                .isEqualTo(kind);
    }

    @Test
    void a_copy_that_may_have_data_is_announced_and_keeps_faults_from_the_other_volume() throws IOException {
        String resolved = "services: {a: {volumes: [{type: bind, source: DIR, target: /wal}]}}";
        List<String> volumes = List.of("/wal", "/data");

        var unlisted = new IsolatedMounts(model("nodes: [a]", resolved), any -> volumes);
        assertThat(unlisted.remarks())
                .singleElement()
                .asString()
                .startsWith("Private copies replace the bind mounts at /wal;");
        assertThat(unlisted.data("a")).isEmpty();

        var listed = new IsolatedMounts(model("nodes: [a], copied: [/wal]", resolved), any -> volumes);
        assertThat(listed.remarks()).isEmpty();
        assertThat(listed.data("a")).map(IsolatedMounts.Mount::target).containsExactly("/data");
    }

    @Test
    void a_directory_with_a_socket_is_refused_unless_a_volume_replaces_it() throws IOException {
        String resolved = "services: {a: {volumes: [{type: bind, source: DIR, target: /sockets}]}}";
        Path socket = Files.createDirectory(directory.resolve("db")).resolve(".s");
        try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            // The address of a socket has at most 108 bytes, and that of a temporary directory may have more.
            Path link = Files.createSymbolicLink(Path.of("/tmp", directory.getFileName() + "-db"), socket.getParent());
            try {
                server.bind(UnixDomainSocketAddress.of(link.resolve(".s")));
            } finally {
                Files.delete(link);
            }
        }

        assertThatThrownBy(() -> new IsolatedMounts(model("nodes: [a]", resolved), any -> List.of()))
                .hasMessageContaining("could reach beyond the run through " + socket);
        assertThat(new IsolatedMounts(model("nodes: [a], data: [/sockets]", resolved), any -> List.of()).data("a"))
                .hasSize(1);
    }

    @Test
    void a_volume_in_memory_stays_in_memory() throws IOException {
        var model = model(
                "nodes: [a]",
                "{services: {a: {volumes: [{type: volume, source: v, target: /data}]}},"
                        + " volumes: {v: {driver_opts: {type: tmpfs}}}}");

        var mounts = new IsolatedMounts(model, any -> List.of("/data"));
        assertThat(mounts.of("a"))
                .extracting(IsolatedMounts.Mount::kind)
                .containsExactly(IsolatedMounts.Kind.VOLUME_IN_MEMORY);
        assertThat(mounts.missingForDisk("a", false)).isPresent();
    }

    @Test
    void no_other_volume_stands_in_for_named_data_in_memory() throws IOException {
        var model = model("nodes: [a], data: [/data]", "services: {a: {volumes: [{type: tmpfs, target: /data}]}}");
        assertThat(new IsolatedMounts(model, any -> List.of("/logs")).data("a")).isEmpty();
    }

    @Test
    void a_mount_inside_another_needs_its_mount_point_and_rules_out_a_disk() throws IOException {
        String resolved = "services: {a: {volumes: [{type: bind, source: DIR, target: /app},"
                + " {type: volume, target: /app/modules}]}}";
        assertThatThrownBy(() -> new IsolatedMounts(model("nodes: [a]", resolved), any -> List.of()))
                .hasMessageContaining("list /app under cluster.compose.copied");
        assertThat(new IsolatedMounts(model("nodes: [a], copied: [/app]", resolved), any -> List.of())
                        .missingForDisk("a", false))
                .isEmpty();
        assertThat(new IsolatedMounts(model("nodes: [a], data: [/app]", resolved), any -> List.of())
                        .missingForDisk("a", false))
                .get()
                .asString()
                .endsWith("has one at /app/modules");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {entrypoint: null, command: null}   | enter $$serve
            {command: [$$own]}                  | enter $$own
            {entrypoint: [other]}               | other
            {entrypoint: [], command: [own]}    | own
            {entrypoint: [""], command: [own]}  | own
            """)
    void the_recorder_starts_what_the_engine_would(String service, String words) throws IOException {
        var yaml = new YAMLMapper();
        assertThat(RecordedEntrypoint.commandOf(
                        yaml.readTree(service), yaml.readTree("Config: {Entrypoint: [enter], Cmd: [$serve]}")))
                .containsExactly(words.split(" ", -1));
    }

    @Test
    void a_second_writer_rules_out_a_disk_unless_it_ends_before_the_node_starts() throws IOException {
        String volume = "volumes: [{type: volume, source: v, target: /data}]";
        String resolved = "services: {a: {" + volume + ", depends_on: {b: {condition: WHEN}}}, b: {" + volume + "}}";
        for (String condition : List.of(ComposeService.HEALTHY, ComposeService.COMPLETED)) {
            var mounts = new IsolatedMounts(model("nodes: [a]", resolved.replace("WHEN", condition)), any -> List.of());
            assertThat(mounts.missingForDisk("a", false).isEmpty())
                    .isEqualTo(condition.equals(ComposeService.COMPLETED));
        }
    }

    @Test
    void a_link_of_a_container_is_not_followed_on_this_machine() throws IOException {
        Path file = Files.createFile(directory.resolve("file"));
        Files.createSymbolicLink(directory.resolve("link"), directory);
        assertThat(ContainerDisks.plainFile(directory, Path.of("file"))).contains(file);
        assertThat(ContainerDisks.plainFile(directory, Path.of("link/file"))).isEmpty();
    }

    @Test
    void a_disk_in_memory_does_not_count_against_a_memory_limit() throws IOException {
        String limits = "{mem_limit: 'N', memswap_limit: '-1', deploy: {resources: {limits: {memory: 'N'}}}}";
        var container = (ObjectNode) new YAMLMapper().readTree(limits.replace("N", "100"));
        ContainerDisks.raiseMemoryLimits(container, 20);
        assertThat(container).isEqualTo(new YAMLMapper().readTree(limits.replace("N", "120")));
    }

    @Test
    void the_plan_says_that_a_volume_loses_its_options() throws IOException {
        var model = model(
                "nodes: [a]",
                "{services: {a: {volumes: [{type: volume, source: v, target: /data}]}},"
                        + " volumes: {v: {driver_opts: {type: nfs}}}}");

        assertThat(new IsolatedMounts(model, any -> List.of()).remarks())
                .singleElement()
                .asString()
                .startsWith("Plain volumes on disk replace those at /data");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            command: [server, --requirepass, hush$$1]                | got hush$1  | got ***
            environment: {URL: "jdbc:x://db/?password=hush1&ssl=on"} | got hush1   | got ***
            environment: {DB: "Host=db;Password=hush1;Port=1"}       | got hush1   | got ***
            environment: {URLS: "x://u:hush1@a,x://u:hush2@b"}       | hush1 hush2 | *** ***
            environment: {AUTH_LOG_LEVEL: error}                     | fatal error | fatal error
            environment: {ETCD_INITIAL_CLUSTER_TOKEN: etcd}          | etcdserver  | etcdserver
            command: [etcd, --initial-cluster-token, etcd]           | etcdserver  | etcdserver
            """)
    void a_log_loses_its_passwords_and_keeps_what_checks_read(String field, String line, String masked)
            throws IOException {
        new ComposeSecrets(
                new ContainerEngine(List.of("false"), List.of("false")),
                model("nodes: [a]", "services: {a: {" + field + "}}"));

        assertThat(Secrets.maskedMessage(line).replaceAll("MINOS_SECRET_\\w+", "***"))
                .isEqualTo(masked);
    }

    @Test
    void a_volume_that_two_nodes_share_is_not_wiped() throws IOException {
        String service = "{volumes: [{type: volume, source: shared, target: /data}]}";
        ComposeModel model = model("nodes: [a, b]", "services: {a: " + service + ", b: " + service + "}");

        assertThat(new IsolatedMounts(model, any -> List.of()).data("a")).isEmpty();
    }

    @Test
    void static_addresses_in_a_physical_network_are_refused() throws IOException {
        String resolved = "{services: {a: {networks: {lan: {ipv4_address: 192.0.2.9}}}},"
                + " networks: {lan: {driver: bridge, ipam: {config: [{subnet: 192.0.2.0/24}]}}}}";

        assertThat(model("nodes: [a]", resolved).fixedSubnet()).isPresent();
        assertThatThrownBy(model("nodes: [a]", resolved.replace("bridge", "macvlan"))::fixedSubnet)
                .hasMessageContaining("static addresses in lan");
    }

    @Test
    void the_settings_have_the_resolved_commands_and_variables_and_no_published_port() throws IOException {
        assertThat(model(
                                "nodes: [a]",
                                "services: {a: {command: [kv, --sync], environment: {STALE: '1'},"
                                        + " ports: [{target: 80, published: '8080'}]}}")
                        .settings())
                .containsExactly("kv", "--sync", "STALE=1");
    }
}
