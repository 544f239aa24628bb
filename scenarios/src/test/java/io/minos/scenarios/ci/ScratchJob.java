package io.minos.scenarios.ci;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.manual.Manual;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** A CI job in the scratch repository {@code store}, beside a checkout {@code minos} with a stand-in for Minos. */
final class ScratchJob {
    /** Logs its arguments, one a line. As a checkout it installs a copy of itself, and as a run it is INVALID. */
    private static final String MINOS = """
            printf '%s\\n' "$@" >>"$CALLS"
            if [ "$1" = setup ]; then mkdir -p "${3:-$HOME}/bin" && cp "$0" "${3:-$HOME}/bin/minos"; exit; fi
            if [ "$2" = typo ]; then echo 'minos: there is no <typo>' >&2; exit 254; fi
            out=${!#} && if [ "$2" = --shard ]; then out=$out/shard-1-of-2; fi
            sleep 0.02 && mkdir -p "$out" && echo INVALID >"$out/summary.md"
            exit 1
            """;

    private final Path directory;

    ScratchJob(Path directory) throws IOException {
        this.directory = directory;
        Files.createDirectories(directory.resolve("minos/.ci/action"));
        for (String file : List.of(".ci/action/step", ".ci/action/action.yml")) {
            Files.copy(Manual.ROOT.resolve(file), directory.resolve("minos").resolve(file));
        }
        program("minos/minos", MINOS);
        Files.createDirectory(directory.resolve("store"));
        Files.createDirectory(directory.resolve("temp"));
    }

    static JsonNode yaml(String file) throws IOException {
        return new YAMLMapper().readTree(Manual.ROOT.resolve(file).toFile());
    }

    void program(String file, String script) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.setPosixFilePermissions(
                Files.writeString(directory.resolve(file), "#!/bin/bash\n" + script),
                PosixFilePermissions.fromString("rwx------"));
    }

    /** Returns what the stand-ins have logged. */
    List<String> calls() throws IOException {
        return Files.exists(directory.resolve("CALLS")) ? Files.readAllLines(directory.resolve("CALLS")) : List.of();
    }

    Exec.Result shell(String script, String... variables) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "-C",
                directory.resolve("store").toString(),
                "RUNNER_TEMP=" + directory.resolve("temp"),
                "TMPDIR=" + directory.resolve("temp"),
                "HOME=" + directory,
                "GITHUB_ACTION_PATH=" + directory.resolve("minos/.ci/action"),
                "CI_PROJECT_DIR=.",
                "no_proxy=*"));
        Stream.of("CALLS", "GITHUB_OUTPUT", "GITHUB_PATH", "GITHUB_STEP_SUMMARY")
                .forEach(name -> command.add(name + "=" + directory.resolve(name)));
        command.addAll(List.of(variables));
        command.addAll(List.of("bash", "-eo", "pipefail", "-c", script));
        return Exec.ask(command, Duration.ofMinutes(1));
    }

    /** Runs a script after the GitLab template has installed Minos. */
    Exec.Result gitlab(String script, String... variables) throws IOException {
        return shell(yaml(".ci/gitlab.yml").at("/.minos/before_script/0").asText() + script, variables);
    }

    /** Runs the Action's own steps up to the first failure, with the conditions and variables that it gives them. */
    Exec.Result action(Map<String, String> inputs, String... variables) throws IOException {
        JsonNode action = yaml(".ci/action/action.yml");
        Map<String, String> values = new HashMap<>();
        values.put("github.action_repository || github.repository", "acme/minos");
        action.path("inputs")
                .properties()
                .forEach(input -> values.put(
                        "inputs." + input.getKey(),
                        inputs.getOrDefault(
                                input.getKey(), input.getValue().path("default").asText())));
        var script = new StringBuilder();
        for (JsonNode step : action.at("/runs/steps")) {
            if (step.has("run")
                    && Stream.of(step.path("if").asText().split(" && "))
                            .allMatch(term -> values.get(term.split(" ", 2)[0]).isEmpty() == term.endsWith("== ''"))) {
                step.path("env")
                        .properties()
                        .forEach(variable -> script.append("%s='%s' "
                                .formatted(
                                        variable.getKey(),
                                        Objects.requireNonNull(values.get(variable.getValue()
                                                        .asText()
                                                        .replaceAll("\\$\\{\\{ | }}", "")))
                                                .replace("'", "'\\''"))));
                script.append(step.path("run").asText()).append('\n');
            }
        }
        return shell(script.toString(), variables);
    }
}
