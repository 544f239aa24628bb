package io.minos.scenarios.ci;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.nemesis.process.Exec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts of the release's workflow, with stand-ins for {@code ./minos release}, Docker and GitHub's client. */
class ReleaseWorkflowTest {
    static final String WORKFLOW = ".github/workflows/release.yaml";
    private static final String IMAGE = "ghcr.io/acme/minos:7.8.9";

    @TempDir
    Path directory;

    private ScratchJob job;

    @BeforeEach
    void make_the_stand_ins() throws IOException {
        job = new ScratchJob(directory);
        job.program("store/minos", """
                [ "$*" = release ] && mkdir -p target/release && cd target/release
                touch "minos-$BUILT.tar.gz" && sha256sum minos-* >SHA256SUMS
                """);
        for (String program : List.of("docker", "gh")) {
            job.program("bin/" + program, "echo \"${0##*/} $*\" >>\"$CALLS\"; [ \"$1\" != \"$FAILS\" ]");
        }
    }

    /** Runs the jobs in their order, each of which must wait for the one before. */
    private Exec.Result release(String built, String failingCommand) throws IOException {
        var script = new StringBuilder("PATH=$HOME/bin:$PATH\n");
        String before = "";
        for (var entry : ScratchJob.yaml(WORKFLOW).path("jobs").properties()) {
            assertThat(entry.getValue().path("needs").asText()).isEqualTo(before);
            before = entry.getKey();
            List<String> architectures = entry.getValue().findValuesAsText("architecture");
            for (String architecture : architectures.isEmpty() ? List.of("") : architectures) {
                for (JsonNode step : entry.getValue().path("steps").findValues("run")) {
                    script.append("(ARCHITECTURE=%s\n%s\n)\n".formatted(architecture, step.asText()));
                }
            }
        }
        return job.shell(
                script.toString(),
                "BUILT=" + built,
                "FAILS=" + failingCommand,
                "GITHUB_REF_NAME=v7.8.9",
                "GITHUB_REPOSITORY=Acme/Minos",
                "GITHUB_ACTOR=owner",
                "GH_TOKEN=secret");
    }

    @Test
    void it_publishes_both_images_under_one_name_and_then_the_files() throws IOException {
        Exec.Result ended = release("7.8.9", "");

        assertThat(ended.status()).as(ended.text()).hasValue(0);
        assertThat(job.calls())
                .noneMatch(call -> call.contains("secret"))
                .containsSubsequence(
                        "docker push " + IMAGE + "-amd64",
                        "docker push " + IMAGE + "-arm64",
                        "docker buildx imagetools create --tag " + IMAGE + " " + IMAGE + "-amd64 " + IMAGE + "-arm64");
        assertThat(job.calls())
                .last()
                .asString()
                .startsWith("gh release create v7.8.9 ")
                .contains(" target/release/SHA256SUMS", " target/release/minos-7.8.9.tar.gz");
    }

    @Test
    void it_publishes_nothing_if_the_build_has_another_version_than_the_tag() throws IOException {
        Exec.Result ended = release("7.8.9-SNAPSHOT", "");

        assertThat(ended.status()).hasValue(1);
        assertThat(ended.text()).contains("the build is not the release v7.8.9");
        assertThat(job.calls()).isEmpty();
    }

    @Test
    void it_does_not_push_an_image_whose_run_fails() throws IOException {
        assertThat(release("7.8.9", "run").status()).hasValue(1);

        assertThat(job.calls()).last().isEqualTo("docker run --rm " + IMAGE + "-amd64 run smoke");
    }
}
