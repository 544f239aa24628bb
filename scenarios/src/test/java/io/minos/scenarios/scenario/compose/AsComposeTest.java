package io.minos.scenarios.scenario.compose;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.process.Exec;
import io.minos.scenarios.manual.Manual;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Starts each stack of {@code testdata/as-compose} under plain Compose and under Minos, on Docker and on Podman. Its
 * services print what they see, and each difference must be in the manual.
 */
@Tag("programs")
@Tag("oracle")
class AsComposeTest {
    private static final boolean DEEP = Boolean.getBoolean("minos.deep");
    private static final List<String> ENGINES = List.of("docker", "podman");
    private static final Map<String, PrivateEngine> STARTED = new HashMap<>();
    /** What services see only under Minos, each with the manual's words for it. */
    private static final Map<String, String> DOCUMENTED = Map.of(
            "saw default host name: web", "The default host name is the service's",
            "saw mount /static: read-only", "Otherwise it is read-only",
            "saw other network: gate resolves", "One new IPv4 network replaces them all");

    @TempDir
    static Path directory;

    @BeforeAll
    static void requirePrograms() {
        assumeTrue(
                Exec.ask(
                                List.of(
                                        "sh",
                                        "-ec",
                                        "PATH=$PATH:/usr/sbin; for each in podman dockerd docker-compose"
                                                + " busybox psql python3 redis-server; do command -v $each; done; unshare --net --mount true"),
                                Duration.ofSeconds(60))
                        .succeeded(),
                "it needs root, podman, Docker, docker-compose, busybox, PostgreSQL, Redis and python3");
    }

    @AfterAll
    static void stopEngines() throws IOException {
        for (PrivateEngine engine : STARTED.values()) {
            engine.close();
        }
    }

    private static PrivateEngine engine(String name) throws IOException {
        if (!STARTED.containsKey(name)) {
            STARTED.put(name, new PrivateEngine(Files.createDirectory(directory.resolve(name)), name));
            STARTED.get(name)
                    .run(0, """
                    cp -r "$ROOT/scenarios/src/test/testdata/as-compose/." .
                    "$ROOT/.ci/containers/image" localhost/shell sh busybox getent
                    "$ROOT/.ci/containers/image" localhost/with-volume --change 'VOLUME /etc/secrets' sh busybox getent
                    cp "$ROOT"/{scenarios/src/test/testdata/sweep/group_commit.py,examples/mistakes/adapter.py} two-volumes
                    """ + (DEEP ? "\"$ROOT/.ci/containers/example-images\" postgres redis zookeeper" : ""));
        }
        return STARTED.get(name);
    }

    static Stream<Arguments> stacks() {
        List<String> stacks =
                DEEP ? List.of("spec", "health-race", "health-forms-cluster", "restart-policy") : List.of("spec");
        return ENGINES.stream().flatMap(engine -> stacks.stream().map(stack -> Arguments.of(engine, stack)));
    }

    @ParameterizedTest(name = "{1} on {0}")
    @MethodSource("stacks")
    void services_see_the_same_except_for_what_the_manual_lists(String engine, String stack) throws IOException {
        Set<String> plain = seen(engine(engine).run(0, "cd " + stack + "; ../plain"));
        Set<String> minos = seen(engine(engine).run(0, "cd " + stack + """

                $MINOS run minos.yaml --out run
                cat run/nodes/*.log $(find run/nodes -name '*.out')
                """));

        for (String expected :
                Files.readAllLines(directory.resolve(engine).resolve(stack).resolve("seen"))) {
            assertThat(plain).as("under Compose: " + expected).anyMatch(line -> line.startsWith(expected));
        }
        String table = Files.readAllLines(Manual.ROOT.resolve("docs/reference/compose.md")).stream()
                .filter(line -> line.startsWith("|"))
                .collect(Collectors.joining());
        for (String difference : stack.equals("spec") ? DOCUMENTED.keySet() : Set.<String>of()) {
            assertThat(table).contains(DOCUMENTED.get(difference));
            assertThat(plain).doesNotContain(difference);
            assertThat(minos).contains(difference);
            minos.remove(difference);
            plain.removeIf(line -> line.startsWith(difference.substring(0, difference.indexOf(':') + 1)));
        }
        assertThat(minos).containsExactlyElementsOf(plain);
    }

    static Stream<Arguments> verdicts() {
        if (!DEEP) {
            // The writes are lost only if the recorder has seen the second volume.
            return Stream.of(Arguments.of("docker", "two-volumes", "--set order=never-sync", 1, "INVALID  set"));
        }
        return ENGINES.stream()
                .flatMap(engine -> Stream.of(
                        Arguments.of(engine, "two-volumes", "", 0, "var/datalog/log"),
                        Arguments.of(engine, "two-volumes", "--set order=never-sync", 1, "INVALID  set"),
                        Arguments.of(engine, "zookeeper", "", 0, "3 faults, each with evidence"),
                        Arguments.of(engine, "broken-worker", "", 1, "error: the lock file exists"),
                        Arguments.of(
                                engine,
                                "unhealthy",
                                "",
                                254,
                                "db is unhealthy: its health check last ended with status 3")));
    }

    @ParameterizedTest(name = "{1} {2} on {0}")
    @MethodSource("verdicts")
    void a_stack_gets_its_verdict(String engine, String stack, String options, int status, String reason)
            throws IOException {
        engine(engine).run(0, "$ENGINE image inspect python:3-slim || \"$ROOT/.ci/containers/example-images\" python");

        assertThat(engine(engine)
                        .run(
                                status,
                                "cd " + stack + "; $MINOS run minos.yaml --seed 1 --out run" + status + " " + options))
                .contains(reason);
    }

    private static Set<String> seen(String output) {
        return output.lines().filter(line -> line.startsWith("saw ")).collect(Collectors.toCollection(TreeSet::new));
    }
}
