package io.minos.scenarios.scenario.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.hunt.HuntSubject;
import io.minos.scenarios.launch.DrawnRuns;
import io.minos.scenarios.launch.RunEnvironment;
import io.minos.scenarios.scenario.RunOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clusters from Compose files, on a real engine. */
@Tag("programs")
class ContainersTest {
    @TempDir
    static Path directory;

    private static PrivateEngine engine;

    @BeforeAll
    static void startEngine() throws IOException {
        assumeTrue(
                Exec.ask(
                                List.of(
                                        "sh",
                                        "-ec",
                                        "for each in podman runc docker-compose etcd busybox psql python3;"
                                                + " do command -v $each; done; unshare --net --mount true"),
                                Duration.ofSeconds(60))
                        .succeeded(),
                "it needs root, podman, runc, docker-compose, etcd, busybox, PostgreSQL and python3");
        engine = new PrivateEngine(directory);
        engine.run(0, """
                "$ROOT/.ci/containers/example-images"
                "$ROOT/.ci/containers/image" localhost/busybox busybox
                """);
    }

    @AfterAll
    static void stopEngine() throws IOException {
        if (engine != null) {
            engine.close();
        }
    }

    @Test
    void init_describes_an_etcd_cluster_that_is_valid_under_faults_with_evidence() throws IOException {
        String output = engine.run(0, """
                $MINOS init etcd --compose "$ROOT/examples/compose/etcd/compose.yaml"
                sed -i '/^duration/,$d' etcd/minos.yaml
                echo 'duration: 3s
                faults:
                  - {kind: partition, target: follower, at: 200ms, for: 500ms}
                  - {kind: latency, target: follower, at: 1s, for: 500ms}
                  - {kind: power-cut, target: follower, at: 2s, for: 200ms}
                  - {kind: read-only-disk, at: 2s, for: 200ms, optional: true}' >>etcd/minos.yaml
                $MINOS run etcd/minos.yaml --out etcd/run
                """);

        assertThat(output)
                .contains(
                        "n1 is etcd1, n2 is etcd2, n3 is etcd3",
                        "3 faults, each with evidence",
                        "Skipped faults: read-only-disk")
                .doesNotContain("GUESS", "has not seen");
        assertThat(new ObjectMapper()
                        .readTree(directory.resolve("etcd/run/result.json").toFile())
                        .at("/run/targetSha256")
                        .asText())
                .isEqualTo(engine.run(0, "podman inspect -f '{{.Id}}' quay.io/coreos/etcd:v3.5.21")
                        .strip());
    }

    @Test
    void a_gate_compares_the_variables_and_the_mounts_of_a_compose_file() throws IOException {
        String output = engine.run(0, """
                mkdir -p gated/conf && cd gated && echo 1 >conf/rules && echo 'faults: 0' >policy.yaml
                cat >compose.yaml <<'END'
                services:
                  etcd:
                    image: quay.io/coreos/etcd:v3.5.21
                    command: etcd --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd:2379
                    environment: {ETCD_SNAPSHOT_COUNT: "500", ADMIN_PASSWORD: hunter2-of-gate}
                    volumes: ["./conf:/conf:ro"]
                END
                echo '{name: gated, duration: 1s, workloads: [{kind: register}],
                  cluster: {compose: {file: compose.yaml, nodes: [etcd], client: etcd}}}' >minos.yaml
                $MINOS run minos.yaml --out run >job.log
                gate() { $MINOS gate policy.yaml run --candidate minos.yaml >>job.log && echo "$1 0" || echo "$1 $?"; }
                gate unchanged
                echo 2 >conf/rules; gate mount; echo 1 >conf/rules
                sed -i s/500/900/ compose.yaml; gate variable
                grep -rl hunter2-of-gate run || true
                """);

        assertThat(output.lines()).containsExactly("unchanged 0", "mount 2", "variable 2");
    }

    @Test
    void init_takes_roles_and_ports_from_a_trial_start_and_leaves_nothing() throws IOException {
        String output = engine.run(0, """
                mkdir unnamed && cd unnamed
                cat >compose.yaml <<'END'
                # Only a start reveals these ports, the connection, and that three ends.
                x-any: &any {image: localhost/busybox, stop_signal: SIGKILL, entrypoint: [busybox, sh, -c]}
                services:
                  one: {<<: *any, command: ['true; busybox httpd -f -p $$((7000+1))']}
                  two:
                    <<: *any
                    expose: [8080]
                    command:
                      - busybox httpd -p $$((7000+2));
                        while busybox sleep 0.2; do echo | busybox nc o""ne $$((7000+1)); done
                  three: {<<: *any, expose: [9042], command: ['true']}
                END
                $MINOS init --compose compose.yaml
                $ENGINE ps --all --quiet --filter label=io.minos.run | sed 's/^/left: /'
                """);

        assertThat(output)
                .contains("nodes: [two]", "backends: [one]", "without faults: three", "port: 7002 # for clients")
                .doesNotContain("has not seen", "left: ");
    }

    @Test
    void a_storm_hits_containers() throws IOException {
        String output = engine.run(0, """
                $MINOS init stormy --no-start --compose "$ROOT/examples/compose/etcd/compose.yaml"
                sed -i '/^duration/,$d' stormy/minos.yaml
                echo 'duration: 4s
                storm: {kinds: [kill, pause, partition], for: 100ms..400ms}' >>stormy/minos.yaml
                $MINOS run stormy/minos.yaml --out stormy/run
                """);

        assertThat(output).contains("The storm had 1 round").containsPattern("faults? +kill n");
    }

    /** The third image keeps its data elsewhere, and so finds none in the volume. */
    @Test
    void an_upgrade_creates_the_container_anew_from_the_other_image_and_keeps_its_volumes() throws IOException {
        engine.run(0, """
                podman create --name base python:3-slim python3
                for version in 1:/data 2:/data 3:/tmp; do
                  podman commit --quiet --change "ENV VERSION=${version%:*}" base "localhost/store:${version%:*}" \\
                    --change 'CMD ["python3", "/store.py", "0.0.0.0", "7000", "'"${version#*:}"'", "rename"]'
                done
                podman rm base
                """);
        String scenario = "\"$ROOT/scenarios/src/test/testdata/memory/in-container.yaml\"";
        String newId =
                engine.run(0, "podman inspect -f '{{.Id}}' localhost/store:2").strip();

        assertThat(engine.run(0, "$MINOS run " + scenario + " --out upgraded"))
                .contains("2 faults, each with evidence")
                .contains("with the image localhost/store:2 (" + newId.substring(0, 12) + ")", "1 OOM kill");
        JsonNode run = new ObjectMapper()
                .readTree(directory.resolve("upgraded/result.json").toFile())
                .path("run");
        assertThat(run.path("images").asText()).startsWith("localhost/store:1 ");
        assertThat(run.at("/upgradeImages/0").asText()).isEqualTo("localhost/store:2 (sha256:" + newId + ")");
        assertThat(run.path("finalTargetSha256").asText())
                .hasSize(64)
                .isNotEqualTo(run.path("targetSha256").asText());

        assertThat(engine.run(1, "$MINOS run " + scenario + " --set to=3 --out moved"))
                .contains("lost-write");

        List<String> hunts = engine.run(0, """
                hunt() { ${MINOS% *} 'io.minos.scenarios.scenario.compose.ContainersTest$DescribedHunt' "$@"; }
                hunt SCENARIO
                hunt SCENARIO image:localhost/store:2
                podman tag localhost/store:3 localhost/store:2
                hunt SCENARIO image:localhost/store:2
                """.replace("SCENARIO", scenario))
                .lines()
                .filter(line -> line.startsWith("upgrades"))
                .toList();
        assertThat(hunts)
                .doesNotHaveDuplicates()
                .extracting(line -> line.split(" ", -1)[1])
                .containsExactly("false", "true", "true");
    }

    /** Prints whether a hunt of a file, with other versions, draws upgrades, and the hunt's identity. */
    static final class DescribedHunt {
        public static void main(String[] arguments) {
            HuntSubject hunt = DrawnRuns.of(
                            new RunEnvironment() {},
                            Optional.of(arguments[0]),
                            List.of(arguments).subList(1, arguments.length),
                            RunOptions.NONE)
                    .described();
            boolean upgrades = hunt.possible().stream()
                    .anyMatch(feature -> feature.toString().contains("upgrade"));
            System.out.println("upgrades " + upgrades + " " + hunt.sha256());
        }
    }

    @Test
    void a_retry_pays_twice_while_the_database_is_paused() throws IOException {
        String output = engine.run(1, """
                cp -r "$ROOT/examples/compose/payments" .
                sed -i '/^duration/,$d' payments/minos.yaml
                echo 'duration: 4s
                concurrency: 12
                faults: [{kind: pause, target: b1, afterOperations: 24, for: 1500ms},
                  {kind: pause, target: b1, afterOperations: 54, for: 1500ms}]' >>payments/minos.yaml
                $MINOS run payments/minos.yaml --set idempotent=false --seed 1 --out payments/run
                """);

        assertThat(output).contains("b1 is db", "INVALID  workload-account");
        assertThat(directory.resolve("payments/data")).doesNotExist();
    }

    @Test
    void a_sweep_finds_a_missing_sync_and_keeps_no_file_of_a_volume() throws IOException {
        String output = engine.run(1, """
                $MINOS run "$ROOT/scenarios/src/test/testdata/sweep/in-container.yaml" --set order=never-sync --seed 1 \\
                  --out swept
                """);
        assertThat(output).contains("lost-write", "It lost the write to log").doesNotContain(" recover ");
        assertThat(directory.resolve("swept/nodes")).isDirectoryNotContaining(Files::isDirectory);
    }

    @Test
    void a_run_is_no_pass_if_the_engine_has_stopped_reporting_on_a_node() throws IOException {
        String output = engine.run(255, """
                cp -r "$ROOT/scenarios/src/test/testdata/awkward-stack" detached
                cd detached
                echo started >starts
                echo '{services: {web: {image: localhost/busybox, command: busybox httpd -f, expose: [80],
                  volumes: [/data, "./starts:/starts:ro"], stop_signal: SIGKILL}}}' >compose.yaml
                # The engine's process namespace has no other client.
                echo 'kill -s KILL $(grep -lsxz -e --attac[h] /proc/[0-9]*/cmdline | cut -d / -f 3)' >detach
                sed -i '/^faults/d' minos.yaml
                echo 'faults: [{kind: command, inject: "sh detach", heal: "true",
                  at: 500ms, for: 500ms}]' >>minos.yaml
                $MINOS run minos.yaml --out run
                """);
        assertThat(output).contains("the engine's client for web ended before its container");
    }

    @Test
    void outbound_opens_the_outside_and_of_the_machine_only_what_is_named() throws IOException {
        engine.run(0, """
                cp -r "$ROOT/scenarios/src/test/testdata/awkward-stack" outbound
                cd outbound
                ip netns add outside
                ip link add uplink type veth peer name eth0 netns outside
                ip address add 192.0.2.1/24 dev uplink
                ip link set uplink up
                ip -n outside address add 192.0.2.2/24 dev eth0
                ip -n outside link set eth0 up
                ip route add local 198.51.100.0/24 dev lo
                for port in 8091 8092; do busybox httpd -p $port; done
                ip netns exec outside busybox httpd -p 8091
                cat >try <<'END'
                for host in host.containers.internal "$(busybox ip route | busybox awk '/default/ {print $3}')" \\
                    192.0.2.1 198.51.100.7 192.0.2.2; do
                  for port in 8091 8092; do busybox nc -w 20 $host $port -e busybox true && echo "open $host $port"; done
                done 2>/dev/null
                exec busybox httpd -f
                END
                echo started >starts
                echo '{services: {web: {image: localhost/busybox, command: busybox sh /try, expose: [80],
                  volumes: [/data, "./starts:/starts:ro", "./try:/try:ro"], stop_signal: SIGKILL}}}' >compose.yaml
                sed -i -e '/^faults/d' -e 's/^duration.*/duration: 500ms/' \\
                  -e 's/nodes: .web./&, outbound: true, reachable: ["host-gateway:8092"]/' minos.yaml
                $MINOS run minos.yaml --out run
                ip link delete uplink
                """);

        assertThat(Files.readAllLines(directory.resolve("outbound/run/nodes/n1.log")))
                .filteredOn(line -> line.startsWith("open "))
                .map(line -> line.replaceFirst(" 10\\.[\\d.]+", " gateway"))
                .containsExactly("open host.containers.internal 8092", "open gateway 8092", "open 192.0.2.2 8091");
    }

    @Test
    void a_running_stack_of_the_same_file_is_untouched_by_a_run_by_ctrl_c_and_by_sigkill() throws IOException {
        engine.run(0, """
                cp -r "$ROOT/scenarios/src/test/testdata/awkward-stack" stack
                cd stack
                mkdir data static
                touch data/tried static/page
                echo original >web.conf
                echo 'API_TOKEN=hush$$one' >secret.env
                echo SIGNING=hush-two >.env
                busybox httpd -p 8081 -h static
                podman network create outer
                podman volume create kept
                docker-compose up -d
                timeout 60 sh -c 'until busybox wget -Y off -qO- http://127.0.0.1:8080/starts; do sleep 0.3; done'
                """);
        String state = """
                podman ps -a --format '{{.Names}} {{.Exited}} {{.Pid}}'; podman volume ls -q; podman network ls -q | sort
                sed -n /minos-disk/p /proc/mounts
                cat stack/data/starts stack/web.conf stack/static/page
                busybox wget -Y off -qO- http://127.0.0.1:8080/starts
                """;
        String before = engine.run(0, state);
        assertThat(engine.run(0, "podman logs web"))
                .contains("token hush$one, key hush-two")
                .doesNotContain("reach");

        engine.run(0, "$MINOS run stack/minos.yaml --out whole");

        assertThat(engine.run(0, state)).isEqualTo(before);
        assertThat(directory.resolve("whole/nodes/n1.log"))
                .content()
                .contains(
                        "token ********, key ********, conf original",
                        "kept 0",
                        "Read-only",
                        "the machine is out of reach");
        assertThat(directory.resolve("whole/nodes/web.failed-start.out"))
                .content()
                .contains("panic");
        engine.run(1, "grep -r hush whole");

        engine.run(0, "sed -i s/pause/power-cut/ stack/minos.yaml");
        for (String signal : List.of("INT", "KILL")) {
            engine.run(0, """
                    set -m
                    env --default-signal=INT $MINOS run stack/minos.yaml --time-limit 10m --out SIGNAL &
                    until grep -qs token SIGNAL/nodes/n1.log; do kill -0 $!; sleep 0.1; done
                    kill -s SIGNAL -- -$!
                    wait
                    while [ SIGNAL = KILL ] && podman network ls -q | grep minos; do sleep 0.5; done
                    """.replace("SIGNAL", signal));

            assertThat(engine.run(0, state)).as(signal).isEqualTo(before);
        }
    }
}
