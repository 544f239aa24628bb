package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.nemesis.process.Exec;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The user's own programs for Docker or Podman.
 *
 * @param command the words before a subcommand such as {@code start}
 * @param compose the same for Compose
 */
public record ContainerEngine(List<String> command, List<String> compose) {
    static final ObjectMapper JSON = new ObjectMapper();
    static final Duration WITHIN = Duration.ofMinutes(2);
    private static final String PODMAN_SOCKET = "unix:///run/podman/podman.sock";

    /** Finds the programs, and does not ask the engine yet. */
    static ContainerEngine find() throws IOException {
        List<String> compose = Stream.of(List.of("docker", "compose"), List.of("docker-compose"))
                .filter(words -> Exec.ask(joined(words, "version"), Duration.ofSeconds(30))
                        .text()
                        .contains("Docker Compose version"))
                .findFirst()
                .orElseThrow(() -> new IOException("there is no Compose of version 2 or newer; install"
                        + " Docker's Compose plugin, or put docker-compose on the PATH"));
        Exec.Result docker = Exec.ask(List.of("docker", "--version"), Duration.ofSeconds(30));
        if (docker.succeeded() && !docker.text().contains("podman")) {
            return new ContainerEngine(List.of("docker"), compose);
        }
        String socket = System.getenv().getOrDefault("DOCKER_HOST", PODMAN_SOCKET);
        return new ContainerEngine(
                List.of("podman", "--url", socket),
                joined(List.of("env", "DOCKER_HOST=" + socket), compose.toArray(String[]::new)));
    }

    static List<String> joined(List<String> first, String... more) {
        return Stream.concat(first.stream(), Stream.of(more)).toList();
    }

    public List<String> words(String... arguments) {
        return joined(command, arguments);
    }

    /** Runs a subcommand of the engine, and returns its standard output. */
    public String run(String... arguments) throws IOException {
        return client(command.get(0) + " " + arguments[0], words(arguments)).output();
    }

    /** @param kind {@code container} or {@code image} */
    JsonNode inspect(String kind, String name) throws IOException {
        return JSON.readTree(run(kind, "inspect", name)).path(0);
    }

    /** Gives Compose a resolved model. It has secrets, so it goes through a pipe and into no file. */
    void apply(JsonNode model, Duration within, String... subcommand) throws IOException {
        client(
                        "compose " + subcommand[0],
                        joined(
                                joined(
                                        compose,
                                        "--env-file",
                                        "/dev/null",
                                        "--project-name",
                                        model.path("name").asText(),
                                        "--file",
                                        "-"),
                                subcommand))
                .reading(model.toString())
                .within(within)
                .output();
    }

    /** Returns a command that Ctrl-C does not reach and that does not outlive Minos. */
    static Exec client(String what, List<String> words) {
        return Exec.of(words).named(what).within(WITHIN).asEngineClient();
    }
}
