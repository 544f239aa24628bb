package io.minos.scenarios.scenario.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code init} concludes from a Compose file alone. {@code ContainersTest} has its trial start. */
class ComposeStarterTest {
    @TempDir
    Path directory;

    private List<String> linesFor(String services) throws IOException {
        return linesFor(services, "");
    }

    /** Returns the lines without the comments that only explain a field. */
    private List<String> linesFor(String services, String otherSections) throws IOException {
        JsonNode root = new YAMLMapper()
                .readTree(("name: p\nservices:\n" + services.indent(2) + otherSections)
                        .replace("DIR", directory.toString()));
        root.path("services").forEach(service -> resolve((ObjectNode) service));
        var compose = new ContainerEngine(List.of("false"), List.of("sh", "-c", "printf %s \"$0\"", root.toString()));
        return ComposeStarter.of(
                        compose,
                        directory.resolve("compose.yaml"),
                        (store, variables) -> store.equals("postgres") ? List.of("client: jdbc") : List.of(),
                        Optional.empty())
                .lines()
                .stream()
                .filter(line -> !line.contains("has not seen"))
                .map(line -> line.replaceFirst(" # (?!GUESS).*", ""))
                .toList();
    }

    /** Turns the short forms into those that Compose prints. */
    private static void resolve(ObjectNode service) {
        List<String> awaited = ComposeService.texts(service.path("after"));
        awaited.forEach(other ->
                service.withObjectProperty("depends_on").putObject(other).put("condition", "service_started"));
        if (service.path("command").isTextual()) {
            List<String> words = List.of(service.path("command").asText().split(" ", -1));
            words.forEach(service.putArray("command")::add);
        }
    }

    private ComposeSection parsed(String lines) throws IOException {
        Files.writeString(directory.resolve("compose.yaml"), "");
        return ComposeSection.in(ConfiguredFile.parse(Files.writeString(
                                directory.resolve("minos.yaml"),
                                "cluster:\n  compose:\n" + ("file: compose.yaml\n" + lines).indent(4))
                        .toString()))
                .orElseThrow();
    }

    @Test
    void a_name_does_not_make_a_job_and_one_declared_port_serves_all_nodes() throws IOException {
        assertThat(linesFor("""
                cassandra-seed: {image: cassandra, expose: [7199, 9042]}
                setup-1: {image: cassandra, after: [cassandra-seed]}
                admin-ui: {image: cassandra, after: [cassandra-seed]}
                node3: {image: cassandra, command: cqlsh admin-ui -f /schema, after: [admin-ui]}
                """))
                .containsExactly(
                        "nodes: [cassandra-seed, setup-1, admin-ui]",
                        "# These run without faults: node3",
                        "port: 9042");
    }

    @Test
    void names_that_look_like_numbers_and_the_port_of_each_node_are_read_back() throws IOException {
        List<String> lines = linesFor("""
                "01": {image: mongo, command: mongod --port 30001}
                "1.10": {image: mongo, command: mongod --port=30002}
                "no": {image: mongo, command: --port 30003}
                """);

        ComposeSection section = parsed(String.join("\n", lines));
        assertThat(section.nodes()).containsExactly("01", "1.10", "no");
        assertThat(section.ports()).containsExactly(30001, 30002, 30003);
        assertThat(lines).noneMatch(line -> line.contains("GUESS"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"[1]", "[1, 2, 3]", "[1, 0]", "[1, two]", "65536"})
    void a_section_needs_one_valid_port_for_each_node(String port) {
        assertThatThrownBy(() -> parsed("nodes: [a, b]\nport: " + port)).hasMessageContaining("cluster.compose.port");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "DB_HOST: orders, DB_PORT: 5432",
                "DB_PORT: 5432",
                "CACHE_ADDR: 'cache.example:6379'",
                "REDIS_SERVER: 192.0.2.7, REDIS_PORT: 6379",
                "PG_HOST: host.docker.internal, PG_PORT: 5432"
            })
    void the_port_of_a_server_outside_the_file_is_not_that_of_the_nodes(String variables) throws IOException {
        assertThat(linesFor("a: {image: shop, scale: 3, expose: [8080], environment: {" + variables + "}}"))
                .containsExactly("nodes: [a-1, a-2, a-3]", "port: 8080");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "KV_HOST: 0.0.0.0, KV_PORT: 7000",
                "KV_HOST: a-1, KV_PORT: 7000",
                "HTTP_ADDR: 'a:7000'",
                "DB_PORT: 7000",
                "HOST: kv.example, PORT: 7000",
                "LISTEN: 'eth0:7000'",
                "HTTP_ADDR: '$$HOSTNAME:7000'"
            })
    void a_port_at_a_node_s_own_address_is_that_of_the_nodes(String variables) throws IOException {
        assertThat(linesFor("a: {image: kv, scale: 3, environment: {" + variables + "}}"))
                .contains("port: 7000 # GUESS: a-1 does not declare it");
    }

    @Test
    void static_addresses_that_a_run_refuses_get_a_warning_unless_their_service_does_not_run() throws IOException {
        String node = "a: {image: etcd, networks: {lab: {ipv4_address: 192.0.2.11}}}";

        assertThat(linesFor(node, "networks: {lab: {external: true}}"))
                .last()
                .asString()
                .startsWith("# WARNING: A run will refuse compose.yaml: there are static addresses in lab");
        assertThat(linesFor(node, "networks: {lab: {ipam: {config: [{subnet: 192.0.2.0/24}]}}}"))
                .noneMatch(line -> line.contains("WARNING"));
        String tool = node.replace("etcd", "adminer");
        assertThat(linesFor("b: {image: etcd}\n" + tool, "networks: {lab: {external: true}}"))
                .contains("without: [a]")
                .noneMatch(line -> line.contains("WARNING"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"external: true", "file: DIR/missing"})
    void a_secret_that_a_run_refuses_gets_a_warning(String secret) throws IOException {
        assertThat(linesFor("a: {image: etcd, secrets: [{source: key}]}", "secrets: {key: {" + secret + "}}"))
                .last()
                .asString()
                .startsWith("# WARNING: A run will refuse compose.yaml: secrets.key has no file");
    }

    @Test
    void no_port_is_invented() throws IOException {
        List<String> lines = linesFor("{a: {image: mine}, b: {image: mine}, c: {image: mine}}");

        assertThat(lines).hasSize(2).last().asString().startsWith("# port: # GUESS: nothing names a port");
        assertThat(parsed(String.join("\n", lines)).ports()).isEmpty();
    }

    @Test
    void of_several_ports_it_marks_the_one_that_a_proxy_dials_as_a_guess() throws IOException {
        Files.writeString(directory.resolve("lb.cfg"), "# server a a:7100\nserver a a:7300\nserver b b:7300\n");

        assertThat(linesFor("""
                a: {image: mine, expose: [7100, 7200, 7300], command: serve --join b:7200}
                b: {image: mine, expose: [7100, 7200, 7300], command: serve --join a:7200}
                front: {image: haproxy, expose: [80], volumes: [{type: bind, source: DIR/lb.cfg, target: /lb.cfg}]}
                """))
                .containsExactly(
                        "nodes: [a, b]",
                        "# These run without faults: front",
                        "port: 7300 # GUESS: a also has the ports [7100, 7200]");
    }

    @Test
    void the_etcd_behind_a_database_is_its_backend_even_in_the_same_image() throws IOException {
        assertThat(linesFor("""
                x1: {image: all-in-one, command: etcd, expose: [2379]}
                x2: {image: all-in-one, command: etcd, expose: [2379]}
                x3: {image: all-in-one, command: etcd, expose: [2379]}
                y1: {image: all-in-one, environment: {DCS: "x1:2379", PG_LISTEN: "0.0.0.0:5432"}}
                y2: {image: all-in-one, environment: {DCS: "x1:2379", PG_LISTEN: "0.0.0.0:5432"}}
                """))
                .startsWith("nodes: [y1, y2]", "backends: [x1, x2, x3]")
                .endsWith(
                        "port: 5432 # GUESS: y1 does not declare it",
                        "client: jdbc # GUESS: only the port suggests it");
    }

    @Test
    void an_application_is_the_node_though_its_database_has_its_name() throws IOException {
        Files.writeString(
                directory.resolve("Dockerfile"), "FROM golang AS build\nEXPOSE 1\nFROM scratch\nEXPOSE 3000\n");

        assertThat(linesFor("""
                db: {image: "postgres:16", expose: [5432], environment: {POSTGRES_DB: shop}}
                shop: {build: {context: DIR}, environment: {DB_HOST: db, DB_PORT: "5432"},
                       volumes: [{type: bind, source: DIR, target: /app, read_only: true}]}
                console: {image: adminer, expose: [8080], after: [db]}
                """))
                .containsExactly(
                        "nodes: [shop]",
                        "backends: [db]",
                        "without: [console]",
                        "port: 3000",
                        "# If only the backends keep data, add stateless: true to cluster, so that disk faults hit them.");
    }

    @Test
    void a_lone_service_in_front_of_a_cluster_is_named_as_a_doubt() throws IOException {
        assertThat(linesFor("""
                kv: {image: valkey/valkey, expose: [6379], deploy: {replicas: 3}}
                web: {image: something, expose: [80], after: [kv]}
                """))
                .startsWith("nodes: [kv-1, kv-2, kv-3] # GUESS: clients might reach web instead, or too");
    }

    @Test
    void what_a_mounted_script_starts_decides_the_role() throws IOException {
        Files.writeString(directory.resolve("one.sh"), "sleep 1\nexec redis-server --replicaof a 6379\n");
        Files.writeString(directory.resolve("two.sh"), "exec redis-server /tmp/conf --sentinel\n");
        String mount = "volumes: [{type: bind, source: DIR/NAME.sh, target: /NAME.sh}], command: sh /NAME.sh}\n";

        assertThat(linesFor("a: {image: redis, expose: [6379]}\n"
                        + "b: {image: redis, " + mount.replace("NAME", "one") + "c: {image: redis, "
                        + mount.replace("NAME", "two")))
                .containsExactly("nodes: [a, b]", "backends: [c]", "port: 6379", "client: redis");
    }

    @Test
    void the_container_that_forms_a_cluster_is_no_node_though_it_has_the_same_command() throws IOException {
        assertThat(linesFor("""
                a: {image: redis-cluster, expose: [6379], volumes: [{type: volume, source: a, target: /d}]}
                b: {image: redis-cluster, expose: [6379], volumes: [{type: volume, source: b, target: /d}]}
                c: {image: redis-cluster, after: [a, b]}
                """))
                .anyMatch(line -> line.startsWith("nodes: [a, b]"))
                .noneMatch(line -> line.startsWith("client"));
    }

    @Test
    void clients_go_where_the_proxy_goes_and_servers_that_join_there_are_backends() throws IOException {
        assertThat(linesFor("""
                f: {image: front, deploy: {replicas: 2}}
                s: {image: storage, deploy: {replicas: 3}, expose: [7050], command: --join f}
                lb: {image: haproxy, environment: {SERVERS: "f-1:7030 f-2:7030"}}
                """))
                .anyMatch(line -> line.startsWith("nodes: [f-1, f-2] # GUESS"))
                .anyMatch(line -> line.startsWith("backends: [s-1, s-2, s-3]"))
                .anyMatch(line -> line.startsWith("port: 7030"));
    }

    @Test
    void a_server_is_known_by_its_command_in_any_image() throws IOException {
        assertThat(linesFor("a: {image: company/edition, command: /bin/consul agent}"))
                .anyMatch(line -> line.startsWith("port: 8500 # GUESS: it is the usual one"));
    }

    @Test
    void a_built_in_client_is_only_a_comment_if_the_server_would_refuse_it() throws IOException {
        assertThat(linesFor("a: {image: nats, command: -js}")).contains("client: nats");
        assertThat(linesFor("a: {image: nats}")).anyMatch(line -> line.startsWith("# client: nats # GUESS"));
        assertThat(linesFor("a: {image: redis, command: --requirepass hush}"))
                .anyMatch(line -> line.startsWith("# client: redis # GUESS"))
                .noneMatch(line -> line.contains("hush"));
        assertThat(linesFor("a: {image: redis, environment: {ALLOW_EMPTY_PASSWORD: 'yes', REDIS_PASSWORD: ''}}"))
                .contains("client: redis");
    }

    @Test
    void a_client_is_a_guess_if_the_nodes_are() throws IOException {
        assertThat(linesFor("{a: {image: redis, expose: [6379]}, b: {image: something, expose: [80]}}"))
                .contains("client: redis # GUESS: it depends on the nodes");
    }

    @Test
    void a_variable_that_is_named_like_the_password_of_the_superuser_is_a_guess() throws IOException {
        assertThat(linesFor("a: {image: postgres, environment: {EMPTY_ROOT_PASS: w, APP_PASS: x, SU_PASS: y}}"))
                .anyMatch(line -> line.startsWith("passwordVariable: SU_PASS # GUESS"));
    }

    @Test
    void of_the_roles_of_one_image_the_published_one_takes_the_clients() throws IOException {
        assertThat(linesFor("""
                a: {image: mine, ports: [{target: 7000}]}
                b: {image: mine, command: --my-role shard, ports: [{target: 7000}]}
                c: {image: mine, command: --my-role router, ports: [{target: 7000, published: "1"}]}
                d: {image: mine, command: --my-role router, ports: [{target: 7000, published: "2"}]}
                e: {image: mine, command: --my-role router}
                f: {image: mine, command: --my-role keeper, ports: [{target: 7100, published: "3"}]}
                """))
                .anyMatch(line -> line.startsWith("nodes: [c, d, e] # GUESS"))
                .anyMatch(line -> line.startsWith("backends: [a, b, f]"));
    }

    @Test
    void servers_that_nothing_refers_to_are_neither_nodes_nor_backends() throws IOException {
        assertThat(linesFor("""
                stray: {image: redis, deploy: {replicas: 3}}
                a: {image: consul, expose: [8500]}
                b: {image: consul, after: [a]}
                """))
                .anyMatch(line -> line.startsWith("nodes: [a, b] # GUESS"))
                .noneMatch(line -> line.startsWith("backends"));
    }

    @Test
    void the_application_that_uses_the_store_is_the_node_and_its_frontend_is_not() throws IOException {
        assertThat(linesFor("""
                a: {build: {context: DIR/a}, expose: [80], after: [b]}
                b: {build: {context: DIR/b}, expose: [3000], after: [c]}
                c: {image: mongo}
                """))
                .startsWith("nodes: [b] # GUESS: clients might reach a instead, or too", "backends: [c]");
    }

    @Test
    void a_store_in_the_name_of_an_image_suggests_the_port_if_nothing_else_does() throws IOException {
        assertThat(linesFor("a: {image: 'someone/my-cassandra-swarm:3'}"))
                .contains("port: 9042 # GUESS: only the name of the image suggests it");
    }

    @Test
    void a_shell_in_the_image_of_the_servers_is_no_node() throws IOException {
        assertThat(linesFor("""
                a: {image: etcd, expose: [2379], deploy: {replicas: 3}}
                b: {image: etcd, command: /bin/sh}
                """))
                .anyMatch(line -> line.startsWith("nodes: [a-1, a-2, a-3]"))
                .contains("# These run without faults: b");
    }

    @Test
    void a_mounted_file_may_show_that_a_server_is_a_shard() throws IOException {
        Files.writeString(directory.resolve("m.conf"), "sharding:\n  clusterRole: shardsvr\n");

        assertThat(linesFor("""
                a: {image: mongo, volumes: [{type: bind, source: DIR/m.conf, target: /m.conf}]}
                b: {image: mongo, command: mongos, expose: [27017]}
                """)).startsWith("nodes: [b]", "backends: [a]");
    }

    @Test
    void a_sidecar_is_left_out_as_a_guess() throws IOException {
        assertThat(linesFor("{db: {image: redis}, other: {image: redis, network_mode: 'service:db', after: [db]}}"))
                .anyMatch(line -> line.startsWith("nodes: [db] "))
                .anyMatch(line -> line.startsWith("without: [other] # GUESS: the stack may need other"));
    }

    @Test
    void a_server_that_advertises_localhost_gets_a_warning_and_its_other_listener() throws IOException {
        List<String> lines = linesFor("""
                k:
                  image: apache/kafka
                  expose: [9092]
                  environment: {KAFKA_ADVERTISED_LISTENERS: "OUT://localhost:9092,IN://k:19092"}
                """);

        assertThat(lines)
                .contains("port: 19092")
                .last()
                .asString()
                .startsWith("# WARNING: kafka_advertised_listeners of k advertises localhost");
        assertThat(linesFor("k: {image: apache/kafka, environment: {KAFKA_ADVERTISED_LISTENERS: 'IN://k:1909',"
                        + " KAFKA_JMX_HOSTNAME: localhost}}"))
                .noneMatch(line -> line.contains("WARNING"));
    }

    @Test
    void members_that_may_have_different_roles_are_a_guess() throws IOException {
        String member = "{image: mongo, expose: [27017], volumes: [{type: volume, target: /d}]}";
        String pair = "a: " + member + "\nb: " + member + "\nc: ";

        assertThat(linesFor(pair + member)).startsWith("nodes: [a, b, c]");
        assertThat(linesFor(pair + "{image: mongo, expose: [27017]}").get(0))
                .startsWith("nodes: [a, b, c] # GUESS: only some of these keep data");
        assertThat(linesFor(pair + member.replace("expose", "environment: {NODE_TYPE: witness}, expose"))
                        .get(0))
                .startsWith("nodes: [a, b, c] # GUESS: these differ in node_type");
    }

    @Test
    void the_proxy_behind_the_nodes_does_not_make_a_backend_of_the_one_in_front() throws IOException {
        assertThat(linesFor("""
                outer: {image: haproxy, after: [a]}
                a: {image: mine, expose: [80], deploy: {replicas: 3}, after: [inner]}
                inner: {image: haproxy, after: [db], environment: {RUN_AS: outer}}
                db: {image: postgres}
                """)).contains("backends: [inner, db]", "# These run without faults: outer");
    }

    @Test
    void a_client_is_a_guess_if_the_file_does_not_show_how_to_log_in() throws IOException {
        assertThat(linesFor("a: {image: postgres}"))
                .anyMatch(line -> line.startsWith("client: jdbc # GUESS: no variable of a has the password"));
        assertThat(linesFor("a: {build: {dockerfile_inline: FROM redis}}"))
                .anyMatch(line -> line.startsWith("client: redis # GUESS: the build of a"));
    }

    @Test
    void servers_that_cannot_be_isolated_are_still_described() throws IOException {
        assertThat(linesFor("a: {image: redis, privileged: true}"))
                .startsWith("nodes: [a]")
                .last()
                .asString()
                .startsWith("# WARNING: a has privileged: true");
    }

    @Test
    void a_port_that_a_node_only_declares_does_not_outweigh_that_of_its_peers() throws IOException {
        String first = "a: {image: mongo, expose: [27017]}\n";

        assertThat(linesFor(first + "b: {image: mongo, expose: [27020]}"))
                .anyMatch(line -> line.startsWith("port: 27017 # GUESS"));
        assertThat(linesFor(first + "b: {image: mongo, expose: [27020], environment: {AT: '27020'}}"))
                .anyMatch(line -> line.startsWith("port: [27017, 27020] # GUESS"));
    }
}
