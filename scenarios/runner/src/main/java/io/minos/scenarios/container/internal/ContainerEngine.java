package io.minos.scenarios.container.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.nemesis.internal.threads.Daemons;
import io.minos.scenarios.process.Question;
import io.minos.scenarios.process.TiedProcess;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
                .filter(words -> Question.ask(joined(words, "version"), 30).text().contains("Docker Compose version"))
                .findFirst().orElseThrow(() -> new IOException("there is no Compose of version 2 or newer; install"
                        + " Docker's Compose plugin, or put docker-compose on the PATH"));
        Question.Said docker = Question.ask(List.of("docker", "--version"), 30);
        if (docker.succeeded() && !docker.text().contains("podman")) {
            return new ContainerEngine(List.of("docker"), compose);
        }
        String socket = System.getenv().getOrDefault("DOCKER_HOST", PODMAN_SOCKET);
        return new ContainerEngine(List.of("podman", "--url", socket),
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
        return complete(command.get(0) + " " + arguments[0], words(arguments), Map.of(), "", WITHIN);
    }

    /** @param kind {@code container} or {@code image} */
    JsonNode inspect(String kind, String name) throws IOException {
        return JSON.readTree(run(kind, "inspect", name)).path(0);
    }

    /** Gives Compose a resolved model. It has secrets, so it goes through a pipe and into no file. */
    void apply(JsonNode model, Duration within, String... subcommand) throws IOException {
        complete("compose " + subcommand[0], joined(joined(compose, "--env-file", "/dev/null", "--project-name",
                model.path("name").asText(), "--file", "-"), subcommand), Map.of(), model.toString(), within);
    }

    /** Runs a command that Ctrl-C does not reach and that does not outlive Minos. */
    static String complete(String what, List<String> words, Map<String, String> variables, String input,
            Duration within) throws IOException {
        Path file = Files.createTempFile("minos-engine", null);
        var builder = new ProcessBuilder(words).redirectError(file.toFile());
        builder.environment().putAll(variables);
        try {
            return complete(what, TiedProcess.startEngineClient(builder), file, input, within);
        } finally {
            Files.delete(file);
        }
    }

    private static String complete(String what, TiedProcess client, Path errors, String input, Duration within)
            throws IOException {
        Process process = client.root();
        try {
            Future<byte[]> out = inBackground(process.getInputStream()::readAllBytes);
            Daemons.start("engine-pipe", () -> {
                try (OutputStream to = process.getOutputStream()) {
                    to.write(input.getBytes(StandardCharsets.UTF_8));
                } catch (IOException e) {
                    // The command has ended early, and its status says why.
                }
            });
            if (!process.waitFor(within)) {
                throw new TimeoutException();
            } else if (process.exitValue() != 0) {
                String said = new String(Files.readAllBytes(errors), StandardCharsets.UTF_8);
                throw new IOException(what + " failed: " + said.lines()
                        .filter(line -> !line.isBlank()).reduce((earlier, last) -> last)
                        .orElse("exit status " + process.exitValue()).strip());
            }
            return text(out).strip();
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(what + " did not end within " + within.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            client.end();
        }
    }

    private static String text(Future<byte[]> read) throws ExecutionException, InterruptedException, TimeoutException {
        return new String(read.get(WITHIN.toSeconds(), TimeUnit.SECONDS), StandardCharsets.UTF_8);
    }

    private static <T> Future<T> inBackground(Callable<T> work) {
        var task = new FutureTask<>(work);
        Daemons.start("engine-pipe", task);
        return task;
    }
}
