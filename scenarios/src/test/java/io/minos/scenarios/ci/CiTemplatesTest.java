package io.minos.scenarios.ci;

import static io.minos.scenarios.ci.ScratchJob.yaml;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.nemesis.process.Exec;
import io.minos.reports.Reports;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.Main;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.manual.Manual;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Runs the steps of the GitHub Action and of the GitLab template in a scratch repository, with a stand-in for Minos. */
@Timeout(120)
class CiTemplatesTest {
    @TempDir
    Path directory;

    private ScratchJob job;

    @BeforeEach
    void make_the_repositories() throws IOException {
        job = new ScratchJob(directory);
    }

    private Exec.Result action(String args) throws IOException {
        return job.action(Map.of("args", args));
    }

    @Test
    void the_action_installs_minos_and_fails_with_its_verdict_in_the_summary() throws IOException {
        assertThat(action("run 'my store.yaml'\n --target $(id) *").status()).hasValue(1);

        assertThat(job.calls())
                .containsExactly(
                        "setup",
                        "--prefix",
                        directory.resolve("temp/minos").toString(),
                        "run",
                        "my store.yaml",
                        "--target",
                        "$(id)",
                        "*",
                        "--out",
                        "verdict");
        assertThat(directory.resolve("GITHUB_STEP_SUMMARY")).hasContent("INVALID");
        assertThat(directory.resolve("GITHUB_PATH"))
                .hasContent(directory.resolve("temp/minos/bin").toString());
        assertThat(directory.resolve("GITHUB_OUTPUT")).content().matches("key=minos-[0-9a-f]{64}\nexit-code=1\n");
    }

    /** Leaves no checkout that could be built. */
    private void pack() {
        assertThat(job.shell("tar -czf minos.tar.gz -C .. minos/minos && rm ../minos/minos")
                        .status())
                .hasValue(0);
    }

    @Test
    void the_action_takes_a_package_and_a_baseline_and_summarizes_a_shard() throws IOException {
        pack();

        assertThat(job.action(Map.of("args", "campaign --shard 1/2", "package", "minos.tar.gz", "baseline", "our bugs"))
                        .status())
                .hasValue(1);

        assertThat(job.calls()).containsSequence("--baseline", "our bugs");
        assertThat(directory.resolve("GITHUB_STEP_SUMMARY")).hasContent("INVALID");
    }

    @Test
    void the_action_summarizes_a_usage_error() throws IOException {
        assertThat(action("run typo").status()).hasValue(Cli.USAGE);
        assertThat(job.action(Map.of("args", "run", "package", "gone.tar.gz")).status())
                .hasValue(Cli.USAGE);

        assertThat(directory.resolve("GITHUB_STEP_SUMMARY"))
                .content()
                .contains("exit code 254", "\n    minos: there is no <typo>\n", "the input package must be");
    }

    @Test
    void the_gitlab_job_takes_a_package_and_a_baseline_and_reports_a_usage_error() throws IOException {
        pack();

        Exec.Result ended = job.gitlab("minos run typo", "MINOS_PACKAGE=minos.tar.gz", "MINOS_BASELINE=our bugs");

        assertThat(ended.status()).as(ended.text()).hasValue(Cli.USAGE);
        assertThat(directory.resolve("CALLS")).hasContent("run\ntypo\n--baseline\nour bugs");
        assertThat(directory.resolve("store/minos-error.xml")).content().contains("there is no &lt;typo&gt;</error>");
    }

    @Test
    void the_gitlab_job_adds_the_baseline_to_every_command_that_may_have_one() throws IOException {
        job.program("minos/minos", "[ \"$2\" != --baseline ] || echo \"$1\" >>\"$CALLS\"");
        pack();
        Map<String, CommandLine> commands = new CommandLine(new Main()).getSubcommands();

        job.gitlab(
                "for each in " + String.join(" ", commands.keySet()) + "; do minos $each; done",
                "MINOS_PACKAGE=minos.tar.gz",
                "MINOS_BASELINE=ours");

        // The command check refuses a baseline for the history of another tool.
        assertThat(job.calls())
                .contains("sweep")
                .isEqualTo(commands.keySet().stream()
                        .filter(name -> !name.equals("check"))
                        .filter(name -> commands.get(name).getCommandSpec().options().stream()
                                .anyMatch(option -> option.longestName().equals("--baseline") && !option.required()))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--baseline own", "--baseline=own"})
    void the_gitlab_job_keeps_the_baseline_of_a_command(String option) throws IOException {
        pack();

        job.gitlab("minos sweep " + option + " --out verdict", "MINOS_PACKAGE=minos.tar.gz", "MINOS_BASELINE=ours");

        assertThat(String.join(" ", job.calls())).isEqualTo("sweep " + option + " --out verdict");
    }

    @Test
    void the_gitlab_job_installs_a_missing_python_and_goes_on_if_it_cannot() throws IOException {
        job.program("bin/apt-get", "echo \"$*\" >>\"$CALLS\"; exit \"$APT\"");
        assertThat(job.shell("ln -s \"$(command -v sh)\" \"$(command -v timeout)\" ../bin")
                        .status())
                .hasValue(0);
        String script = "PATH=$HOME/bin\n"
                + yaml(".ci/gitlab.yml").at("/.minos/before_script/1").asText();

        assertThat(job.shell(script, "APT=0").text()).isEmpty();
        assertThat(job.calls()).last().asString().matches("install .* python3");

        Exec.Result offline = job.shell(script, "APT=100");
        assertThat(offline.status()).hasValue(0);
        assertThat(offline.text()).contains("cannot install python3");

        job.program("bin/python3", "");
        assertThat(job.shell(script, "APT=100").text()).isEmpty();
    }

    @Test
    void the_action_refuses_an_open_quote() throws IOException {
        Exec.Result ended = action("run 'kills");

        assertThat(ended.status()).hasValue(Cli.USAGE);
        assertThat(ended.text()).contains("a quote that is not closed");
    }

    @Test
    @Tag("programs")
    void the_gitlab_job_builds_minos_once_for_each_commit() throws IOException {
        StoreRuns.assumeInstalled("git");
        String git = "git -C ../minos -c user.name=test -c user.email=test@example.com ";
        String script = yaml(".ci/gitlab.yml").at("/.minos/before_script/0").asText() + "rm -rf verdict\n"
                + yaml("examples/gitlab-ci.yml").at("/verdict/script/0").asText();
        assertThat(job.shell(git + "init -q; " + git + "add .; " + git + "commit -qm first")
                        .status())
                .hasValue(0);

        for (String change : List.of("", "", git + "commit -q --allow-empty -m second\n")) {
            Exec.Result ended = job.shell(
                    change + script, "MINOS_URL=" + directory.resolve("minos").toUri());
            assertThat(ended.status()).as(ended.text()).hasValue(1);
        }

        assertThat(job.calls())
                .filteredOn(word -> word.matches("setup|campaign"))
                .containsExactly("setup", "campaign", "campaign", "setup", "campaign");
        JsonNode artifacts = yaml(".ci/gitlab.yml").at("/.minos/artifacts");
        assertThat(artifacts.at("/paths/0").asText()).isEqualTo("verdict/");
        assertThat(artifacts.at("/reports/junit/0").asText()).isEqualTo("verdict/" + Reports.JUNIT);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "examples/github-actions.yaml",
                "examples/github-verdict.yaml",
                "examples/github-hunt.yaml",
                ".github/workflows/tests.yaml",
                ".github/workflows/deep-tests.yaml",
                ReleaseWorkflowTest.WORKFLOW
            })
    @Tag("programs")
    void a_workflow_passes_actionlint_with_the_inputs_that_the_action_has(String example) throws IOException {
        StoreRuns.assumeInstalled("actionlint");
        String workflow = Files.readString(Manual.ROOT.resolve(example));
        Path minos = directory.resolve("minos");
        Files.createDirectory(minos.resolve(".git"));
        Files.writeString(
                Files.createDirectories(minos.resolve(".github/workflows")).resolve("example.yaml"),
                workflow.replaceAll("OWNER/minos/\\.ci/action@\\S+", "./.ci/action"));

        Exec.Result ended = job.shell("cd ../minos && actionlint");

        assertThat(ended.status()).as(ended.text()).hasValue(0);
    }
}
