package io.minos.scenarios.scenario.compose;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Health checks, restart policies, dependencies and names, without an engine. */
class ServiceLifeTest {
    @TempDir
    Path directory;

    private static JsonNode yaml(String text) throws IOException {
        return new YAMLMapper().readTree(text);
    }

    private ComposeSection section(String fields) throws IOException {
        Path scenario = Files.writeString(directory.resolve("minos.yaml"), "cluster: {compose: {" + fields + "}}");
        return ComposeSection.in(ConfiguredFile.parse(scenario.toString())).orElseThrow();
    }

    private ComposeModel model(String members, String services) throws IOException {
        Files.writeString(directory.resolve("compose.yaml"), "");
        String resolved = yaml("{name: shop, services: {" + services + "}}").toString();
        return ComposeModel.resolve(
                new ContainerEngine(List.of("false"), List.of("sh", "-c", "printf %s \"$0\"", resolved)),
                section("file: compose.yaml, " + members));
    }

    @Test
    void each_setting_of_a_health_check_comes_from_the_file_or_the_image_or_the_default() throws IOException {
        JsonNode image = yaml("Config: {Healthcheck: {Test: [CMD-SHELL, ok], Interval: 7, Timeout: 2000000000}}");

        assertThat(HealthCheck.of(yaml("healthcheck: {interval: 1m30.5s, start_period: 250ms}"), image))
                .contains(new HealthCheck(
                        List.of("/bin/sh", "-c", "ok"),
                        Duration.ofMillis(90_500),
                        Duration.ofSeconds(2),
                        Duration.ofMillis(250),
                        Duration.ofSeconds(5),
                        3));
        assertThat(HealthCheck.of(yaml("healthcheck: {test: [CMD, a, $$b]}"), image)
                        .orElseThrow()
                        .command())
                .containsExactly("a", "$b");
        assertThat(HealthCheck.of(yaml("healthcheck: {disable: true}"), image)).isEmpty();
        assertThat(HealthCheck.of(yaml("healthcheck: {test: [NONE]}"), image)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            interval: 10s                                            | 0       | 10 HEALTHY
            retries: 2                                               | 1 1 0   | 30 STARTING, 60 UNHEALTHY, 90 HEALTHY
            interval: 1s, retries: 2                                 | 1 0 1   | 1 STARTING, 2 HEALTHY, 3 HEALTHY
            start_period: 12s, retries: 1                            | 1 1 1   | 5 STARTING, 10 STARTING, 15 UNHEALTHY
            start_period: 9m, start_interval: 1s, retries: 1         | 1 0 1   | 1 STARTING, 2 HEALTHY, 32 UNHEALTHY
            """)
    void probes_come_and_count_as_in_docker(String settings, String statuses, String expected) throws IOException {
        var monitor =
                new HealthMonitor(HealthCheck.of(yaml("healthcheck: {test: [CMD, x], " + settings + "}"), yaml("{}"))
                        .orElseThrow());
        List<String> seen = new ArrayList<>();
        for (String status : statuses.split(" ", -1)) {
            Duration age = monitor.nextProbeAge();
            monitor.observe(new Exec.Result("", "", OptionalInt.of(Integer.parseInt(status))), age, age);
            seen.add(age.toSeconds() + " " + monitor.status());
        }

        assertThat(String.join(", ", seen)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            restart: always                                                    | 0 | 100 200 400 100
            restart: unless-stopped                                            | 1 | 100 200 400 100
            restart: on-failure                                                | 0 | never never never never
            restart: "on-failure:2"                                            | 1 | 100 200 never never
            deploy: {restart_policy: {condition: on-failure, max_attempts: 1}} | 1 | 100 never never never
            {restart: always, deploy: {restart_policy: {condition: none}}}     | 1 | never never never never
            image: plain                                                       | 1 | never never never never
            """)
    void restarts_back_off_until_a_life_is_long(String service, int status, String millis) throws IOException {
        var policy = new RestartPolicy(new ComposeService("a", "a", 1, yaml(service)));

        assertThat(Stream.of(1, 1, 9, 10)
                        .map(life -> policy.afterExit(status, Duration.ofSeconds(life))
                                .map(delay -> Long.toString(delay.toMillis()))
                                .orElse("never")))
                .containsExactly(millis.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nodes: [b], backends: [a]    | a: {depends_on: {b: {condition: c}}}, b: {}                          | n1
            nodes: [a], backends: [b]    | a: {environment: {URL: "redis://u@b:1/0"}}, b: {}                    | b1
            nodes: [a], backends: [b]    | a: {command: [/opt/b, a-b, "b://c"]}, b: {}                          | ''
            nodes: [a], backends: [b]    | a: {command: [c]}, c: {command: [b]}, b: {}                          | b1
            nodes: [b, c], backends: [a] | a: {command: [b]}, b: {}, c: {}                                      | n1 n2
            nodes: [a, b]                | a: {depends_on: {b: {condition: c}}}, b: {}                          | ''
            nodes: [c], backends: [a, b] | a: {image: db, command: [b]}, b: {image: db}, c: {}                  | ''
            nodes: [c], backends: [a, b] | a: {image: job, command: [b]}, b: {image: db}, c: {}                 | b2
            nodes: [a], backends: [b]    | a: {command: [b]}, b: {command: [a]}                                 | ''
            nodes: [a], backends: [b]    | a: {environment: {DB: b}}, b: {depends_on: {a: {condition: c}}}      | ''
            nodes: [a], backends: [b]    | b: {environment: {DB: a}}, a: {depends_on: {b: {condition: c}}}      | b1
            """)
    void a_service_depends_on_its_servers_and_neither_on_peers_nor_on_clients(
            String members, String services, String ofA) throws IOException {
        assertThat(String.join(" ", new Dependencies(model(members, services)).of("a")))
                .isEqualTo(ofA);
    }

    @Test
    void a_name_that_replicas_share_resolves_while_one_of_them_runs() throws IOException {
        ComposeModel model = model("nodes: [a-1]", "a: {scale: 2}");

        assertThat(ServiceNames.unknown(model, Set.of("a-2"))).containsExactly("a-1", "shop-a-1");
        assertThat(ServiceNames.unknown(model, Set.of())).contains("a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            compose.yaml       | compose.yaml compose.override.yaml
            [compose.yaml]     | compose.yaml
            docker-compose.yml | docker-compose.yml
            other.yaml         | other.yaml
            """)
    void the_override_file_joins_only_the_file_that_compose_would_find(String file, String merged) throws IOException {
        for (String name : List.of("compose.yaml", "compose.override.yaml", "docker-compose.yml", "other.yaml")) {
            Files.createFile(directory.resolve(name));
        }

        assertThat(section("nodes: [a], file: " + file).files())
                .map(path -> path.getFileName().toString())
                .containsExactly(merged.split(" ", -1));
    }

    @Test
    void several_volumes_are_data_if_the_image_or_the_scenario_names_them_all() throws IOException {
        String backup = "a: {volumes: [{type: volume, source: v, target: /backup}]}";
        List<String> ofImage = List.of("/data", "/datalog/");

        assertThat(new IsolatedMounts(model("nodes: [a]", "a: {}"), any -> ofImage).data("a"))
                .hasSize(2);
        assertThat(new IsolatedMounts(model("nodes: [a]", backup), any -> ofImage).data("a"))
                .isEmpty();
        assertThat(new IsolatedMounts(model("nodes: [a], data: [/data, /backup]", backup), any -> ofImage).data("a"))
                .map(IsolatedMounts.Mount::target)
                .containsExactly("/backup", "/data");
    }
}
