package io.minos.scenarios.ci;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.reports.Reports;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.manual.Manual;
import io.minos.scenarios.process.Question;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the steps of the GitHub Action and of the GitLab template in a scratch repository, with a stand-in for Minos. */
@Timeout(120)
class CiTemplatesTest {
    /** Logs its arguments, one a line. As a checkout it installs a copy of itself, and as a run it is INVALID. */
    private static final String MINOS = """
            #!/bin/bash
            printf '%s\\n' "$@" >>"$CALLS"
            if [ "$1" = setup ]; then mkdir -p "$3/bin" && cp "$0" "$3/bin/minos"; exit; fi
            if [ "$2" = typo ]; then echo 'minos: there is no <typo>' >&2; exit 254; fi
            out=${!#} && if [ "$2" = --shard ]; then out=$out/shard-1-of-2; fi
            sleep 0.02 && mkdir -p "$out" && echo INVALID >"$out/summary.md"
            exit 1
            """;

    @TempDir
    Path directory;
    private Path minos;

    @BeforeEach
    void make_the_repositories() throws IOException {
        minos = directory.resolve("minos");
        Files.createDirectories(minos.resolve(".ci/action"));
        for (String file : List.of(".ci/action/step", ".ci/action/action.yml")) {
            Files.copy(Manual.ROOT.resolve(file), minos.resolve(file));
        }
        Files.setPosixFilePermissions(Files.writeString(minos.resolve("minos"), MINOS), PosixFilePermissions.fromString("rwx------"));
        Files.createDirectory(directory.resolve("store"));
    }

    private static JsonNode yaml(String file) throws IOException {
        return new YAMLMapper().readTree(Manual.ROOT.resolve(file).toFile());
    }

    private Question.Ended shell(String script, String... variables) {
        List<String> command = new ArrayList<>(List.of("env", "-C", directory.resolve("store").toString(),
                "RUNNER_TEMP=" + directory.resolve("temp"), "GITHUB_ACTION_PATH=" + minos.resolve(".ci/action")));
        Stream.of("CALLS", "GITHUB_OUTPUT", "GITHUB_PATH", "GITHUB_STEP_SUMMARY")
                .forEach(name -> command.add(name + "=" + directory.resolve(name)));
        command.addAll(List.of(variables));
        command.addAll(List.of("bash", "-eo", "pipefail", "-c", "mkdir -p \"$RUNNER_TEMP\"\n" + script));
        return Question.run(command, Duration.ofMinutes(1));
    }

    private Question.Ended action(String args, String... inputs) throws IOException {
        List<String> steps = new ArrayList<>();
        yaml(".ci/action/action.yml").at("/runs/steps").forEach(step -> steps.add(step.path("run").asText()));
        return shell(String.join("\n", steps),
                Stream.concat(Stream.of("ARGS=" + args, "OUT=verdict"), Stream.of(inputs)).toArray(String[]::new));
    }

    @Test
    void the_action_installs_minos_and_fails_with_its_verdict_in_the_summary() throws IOException {
        assertThat(action("run 'my store.yaml'\n --target $(id) *").status()).hasValue(1);

        assertThat(Files.readAllLines(directory.resolve("CALLS"))).containsExactly("setup", "--prefix",
                directory.resolve("temp/minos").toString(), "run", "my store.yaml", "--target", "$(id)", "*", "--out", "verdict");
        assertThat(directory.resolve("GITHUB_STEP_SUMMARY")).hasContent("INVALID");
        assertThat(directory.resolve("GITHUB_PATH")).hasContent(directory.resolve("temp/minos/bin").toString());
        assertThat(directory.resolve("GITHUB_OUTPUT")).content().matches("key=minos-[0-9a-f]{64}\nexit-code=1\n");
    }

    /** Leaves no checkout that could be built. */
    private void pack() {
        assertThat(shell("tar -czf minos.tar.gz -C .. minos/minos && rm ../minos/minos").status()).hasValue(0);
    }

    @Test
    void the_action_takes_a_package_and_a_baseline_and_summarizes_a_shard() throws IOException {
        pack();

        assertThat(action("campaign --shard 1/2", "PACKAGE=minos.tar.gz", "BASELINE=our bugs").status()).hasValue(1);

        assertThat(Files.readAllLines(directory.resolve("CALLS"))).containsSequence("--baseline", "our bugs");
        assertThat(directory.resolve("GITHUB_STEP_SUMMARY")).hasContent("INVALID");
    }

    @Test
    void the_action_summarizes_a_usage_error() throws IOException {
        assertThat(action("run typo").status()).hasValue(Cli.USAGE);
        assertThat(action("run", "PACKAGE=gone.tar.gz").status()).hasValue(Cli.USAGE);

        assertThat(directory.resolve("GITHUB_STEP_SUMMARY")).content()
                .contains("exit code 254", "\n    minos: there is no <typo>\n", "the input package must be");
    }

    @Test
    void the_gitlab_job_takes_a_package_and_a_baseline_and_reports_a_usage_error() throws IOException {
        pack();

        Question.Ended ended = shell(yaml(".ci/gitlab.yml").at("/.minos/before_script/0").asText() + "minos run typo",
                "MINOS_PACKAGE=minos.tar.gz", "MINOS_BASELINE=our bugs", "CI_PROJECT_DIR=.", "TMPDIR=" + directory);

        assertThat(ended.status()).as(ended.text()).hasValue(Cli.USAGE);
        assertThat(directory.resolve("CALLS")).hasContent("run\ntypo\n--baseline\nour bugs");
        assertThat(directory.resolve("store/minos-error.xml")).content().contains("there is no &lt;typo&gt;</error>");
    }

    @Test
    void the_action_refuses_an_open_quote() throws IOException {
        Question.Ended ended = action("run 'kills");

        assertThat(ended.status()).hasValue(Cli.USAGE);
        assertThat(ended.text()).contains("a quote that is not closed");
    }

    @Test
    @Tag("programs")
    void the_gitlab_job_builds_minos_once_for_each_commit() throws IOException {
        StoreRuns.assumeInstalled("git");
        String git = "git -C ../minos -c user.name=test -c user.email=test@example.com ";
        String job = yaml(".ci/gitlab.yml").at("/.minos/before_script/0").asText() + "rm -rf verdict\n"
                + yaml("examples/gitlab-ci.yml").at("/verdict/script/0").asText();
        assertThat(shell(git + "init -q; " + git + "add .; " + git + "commit -qm first").status()).hasValue(0);

        for (String change : List.of("", "", git + "commit -q --allow-empty -m second\n")) {
            Question.Ended ended = shell(change + job, "MINOS_URL=" + minos.toUri());
            assertThat(ended.status()).as(ended.text()).hasValue(1);
        }

        assertThat(Files.readAllLines(directory.resolve("CALLS"))).filteredOn(word -> word.matches("setup|campaign"))
                .containsExactly("setup", "campaign", "campaign", "setup", "campaign");
        JsonNode artifacts = yaml(".ci/gitlab.yml").at("/.minos/artifacts");
        assertThat(artifacts.at("/paths/0").asText()).isEqualTo("verdict/");
        assertThat(artifacts.at("/reports/junit/0").asText()).isEqualTo("verdict/" + Reports.JUNIT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"github-actions.yaml", "github-verdict.yaml", "github-hunt.yaml", "github-deep-tests.yaml"})
    @Tag("programs")
    void a_workflow_passes_actionlint_with_the_inputs_that_the_action_has(String example) throws IOException {
        StoreRuns.assumeInstalled("actionlint");
        String workflow = Files.readString(Manual.ROOT.resolve("examples").resolve(example));
        Files.createDirectory(minos.resolve(".git"));
        Files.writeString(Files.createDirectories(minos.resolve(".github/workflows")).resolve(example),
                workflow.replace("OWNER/minos/.ci/action@main", "./.ci/action"));

        Question.Ended ended = shell("cd ../minos && actionlint");

        assertThat(ended.status()).as(ended.text()).hasValue(0);
    }
}
