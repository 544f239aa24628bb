package io.minos.scenarios.ci;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.Exec;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.manual.Manual;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The Action, the GitLab template and the manual's commands get a release from a server on loopback. */
@Timeout(120)
@Tag("programs")
class ReleaseDownloadTest {
    private static final String VERSION = "7.8.9";
    private static final String RELEASES = "/acme/minos/releases/download";
    private static final String FILES = ".." + RELEASES + "/v" + VERSION;
    private static final String ARCHIVE = "minos-" + VERSION + ".tar.gz";
    private static final String RUN = "minos run --out verdict";

    @TempDir
    Path directory;

    private ScratchJob job;
    private ReleaseServer forge;
    private ReleaseServer storage;

    /** Leaves no checkout that could be built. */
    @BeforeEach
    void publish_a_release() throws IOException {
        job = new ScratchJob(directory);
        forge = new ReleaseServer(directory);
        storage = new ReleaseServer(directory);
        forge.redirectTo(storage);
        StoreRuns.assumeInstalled("curl");
        assertThat(job.shell("""
                mkdir -p $FILES minos-$V && mv ../minos/minos minos-$V
                tar -czf $FILES/minos-$V.tar.gz minos-$V && mv minos-$V ../sources && cd $FILES
                echo package >minos_${V}_all.deb && echo schemas >minos-$V-schemas.tar.gz
                sha256sum minos* >SHA256SUMS
                """, "FILES=" + FILES, "V=" + VERSION).status()).hasValue(0);
    }

    @AfterEach
    void stop_the_servers() {
        forge.close();
        storage.close();
    }

    private Exec.Result action(String version) throws IOException {
        return job.action(Map.of("version", version, "args", "run"), "GITHUB_SERVER_URL=" + forge.url());
    }

    private Exec.Result gitlab(String... variables) throws IOException {
        return job.gitlab(
                RUN,
                Stream.concat(
                                Stream.of(variables),
                                Stream.of("CI_SERVER_URL=" + forge.url(), "CI_JOB_TOKEN=" + ReleaseServer.TOKEN))
                        .toArray(String[]::new));
    }

    private Exec.Result gitlabRelease(String version, String server) throws IOException {
        return gitlab("MINOS_VERSION=" + version, "MINOS_RELEASES=" + server + RELEASES);
    }

    /** Runs a page's download, and the command after it. */
    private Exec.Result manual(String page, String file) throws IOException {
        String script = Manual.blocks(Path.of(page)).stream()
                .map(block -> block.stream().skip(1).limit(2).collect(Collectors.joining("\n")))
                .filter(lines -> lines.startsWith("curl ") && lines.contains(file))
                .findFirst()
                .orElseThrow();
        return job.shell(
                "sudo() { echo \"$@\" >>\"$CALLS\"; }\n" + script.replaceAll("\\d+\\.\\d+\\.\\d+", VERSION),
                "RELEASES=" + forge.url() + RELEASES);
    }

    private void assertRan(Exec.Result ended) throws IOException {
        assertThat(ended.status()).as(ended.text()).hasValue(1);
        assertThat(ended.text()).doesNotContain(ReleaseServer.TOKEN);
        assertThat(job.calls()).endsWith("run", "--out", "verdict");
    }

    private void assertRefused(Exec.Result ended, int status, String message) throws IOException {
        assertThat(ended.status()).as(ended.text()).hasValue(status);
        assertThat(ended.text()).contains(message);
        assertThat(job.calls()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {VERSION, "v" + VERSION})
    void the_action_downloads_a_version_from_its_own_repository(String version) throws IOException {
        assertRan(action(version));

        assertThat(directory.resolve("GITHUB_PATH"))
                .hasContent(directory.resolve("temp/minos/bin").toString());
        assertThat(directory.resolve("GITHUB_OUTPUT")).hasContent("exit-code=1");
    }

    @Test
    void the_action_downloads_from_a_mirror() throws IOException {
        assertRan(job.action(
                Map.of("version", VERSION, "releases", storage.url() + RELEASES + "/", "args", "run"),
                "GITHUB_SERVER_URL=" + forge.url()));

        assertThat(forge.headers).isEmpty();
    }

    @Test
    void the_action_downloads_a_package() throws IOException {
        assertRan(job.action(Map.of("package", forge.url() + FILES.substring(2) + "/" + ARCHIVE, "args", "run")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/private", "/public"})
    void the_gitlab_job_downloads_a_version_and_keeps_its_token_from_the_object_store(String project)
            throws IOException {
        assertRan(gitlabRelease(VERSION, forge.url() + project));

        assertThat(storage.headers).hasSize(2).noneMatch(sent -> sent.matches("(?i).*(authorization|token).*"));
    }

    @Test
    void the_gitlab_job_downloads_a_private_package() throws IOException {
        assertRan(gitlab("MINOS_PACKAGE=" + forge.url() + "/private" + FILES.substring(2) + "/" + ARCHIVE));
    }

    @Test
    void the_gitlab_job_gives_its_token_to_no_other_server() throws IOException {
        StoreRuns.assumeInstalled("git");

        assertRefused(gitlabRelease(VERSION, storage.url() + "/private"), Cli.USAGE, "cannot download");
        assertRefused(gitlab("MINOS_URL=" + storage.url() + "/private/sources"), Cli.USAGE, "cannot fetch");

        assertThat(storage.headers).isNotEmpty().noneMatch(sent -> sent.contains("Authorization"));
    }

    @Test
    void the_gitlab_job_builds_a_private_copy() throws IOException {
        StoreRuns.assumeInstalled("git");
        assertThat(job.shell("cd ../sources; git init -q; git add .; "
                                + "git -c user.name=test -c user.email=test@example.com commit -qm first")
                        .status())
                .hasValue(0);

        assertRan(gitlab("MINOS_URL=" + forge.url() + "/private/sources"));
    }

    /** Tar would accept the first three, so only the checksum can refuse them. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "head -c 512 /dev/zero >>$ARCHIVE",
                "sed -i /$ARCHIVE/d SHA256SUMS",
                "echo '<html>Sign in</html>' >SHA256SUMS",
                "truncate -s -20 $ARCHIVE"
            })
    void a_damaged_download_is_refused(String damage) throws IOException {
        assertThat(job.shell("cd " + FILES + "; " + damage, "ARCHIVE=" + ARCHIVE)
                        .status())
                .hasValue(0);
        String message = ARCHIVE + " does not match the release's SHA256SUMS";

        assertRefused(action(VERSION), 255, message);
        assertRefused(gitlabRelease(VERSION, forge.url()), 255, message);
        assertRefused(manual("docs/reference/install.md", ".tar.gz"), 1, "sha256sum");

        assertThat(directory.resolve("GITHUB_STEP_SUMMARY")).content().contains("Minos failed", message);
        assertThat(directory.resolve("GITHUB_PATH")).doesNotExist();
    }

    @Test
    void the_manual_refuses_a_damaged_deb() throws IOException {
        assertThat(job.shell("truncate -s -1 " + FILES + "/*.deb").status()).hasValue(0);

        assertRefused(manual("docs/reference/install.md", ".deb"), 1, "sha256sum");
    }

    @ParameterizedTest
    @CsvSource({
        "docs/reference/install.md, .tar.gz, setup",
        "docs/reference/install.md, .deb, apt-get install ./minos_" + VERSION + "_all.deb"
    })
    void the_manual_installs_a_release(String page, String file, String call) throws IOException {
        Exec.Result ended = manual(page, file);

        assertThat(ended.status()).as(ended.text()).hasValue(0);
        assertThat(job.calls()).isEqualTo(List.of(call));
    }

    @Test
    void a_version_that_cannot_be_downloaded_is_refused() throws IOException {
        assertRefused(action("7.8.0"), Cli.USAGE, "cannot download v7.8.0");
        assertRefused(action("latest"), Cli.USAGE, "the input version must be like");
        assertRefused(
                job.action(Map.of("version", VERSION, "package", "minos.tar.gz", "releases", forge.url())),
                Cli.USAGE,
                "exclude each other");
        assertRefused(gitlabRelease("7.8.0", forge.url()), Cli.USAGE, "cannot download v7.8.0");
        assertRefused(gitlab("MINOS_VERSION=" + VERSION), Cli.USAGE, "needs MINOS_RELEASES");
        assertRefused(gitlab("MINOS_VERSION=" + VERSION, "MINOS_PACKAGE=a"), Cli.USAGE, "exclude each other");
        assertRefused(gitlab(), Cli.USAGE, "set MINOS_VERSION");
    }
}
