package io.minos.scenarios.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.StoreRuns;
import io.minos.scenarios.launcher.MadeUpCheckout.Ended;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What {@code ./minos release} gives Maven to build. {@code scenarios/distribution/test-release} makes real ones. */
@Tag("programs")
@Timeout(60)
class ReleaseCommandTest {
    private static final String SNAPSHOT = "<version>7.8-SNAPSHOT</version>";
    /** Releases the sources as Maven gets them, and the settings that it runs with. */
    private static final String MAVEN_DOES = """
            cd target/release-build; mkdir -p target/release
            cp pom.xml build.gradle *.txt target/release; echo "$(umask) $TZ" >target/release/settings""";

    @TempDir
    Path directory;

    private MadeUpCheckout checkout;
    private Path release;

    @BeforeEach
    void commit() throws Exception {
        StoreRuns.assumeInstalled("git");
        checkout = MadeUpCheckout.in(directory.resolve("a clone"));
        release = checkout.home().resolve("target/release");
        shell("echo '" + SNAPSHOT + "' >pom.xml; echo io.minos:minos-junit:7.8-SNAPSHOT >build.gradle; echo a >a.txt;"
                + " git init -q; git add .; git commit -qm first");
    }

    private void shell(String script) throws Exception {
        String git = "git() { command git -c user.name=test -c user.email=test@example.com \"$@\"; }; ";
        var builder = new ProcessBuilder("bash", "-ec", git + script)
                .directory(checkout.home().toFile());
        builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
        Ended ended = MadeUpCheckout.end(builder.start());
        assertThat(ended.code()).as(ended.err()).isZero();
    }

    private Ended release(String mavenDoes) throws Exception {
        ProcessBuilder launcher = checkout.launcher("").command("bash", "-c", "umask 077; exec ./minos release");
        launcher.environment().put("MAVEN_DOES", mavenDoes);
        launcher.environment().put("TZ", "Asia/Kathmandu");
        return MadeUpCheckout.end(launcher.start());
    }

    @Test
    void the_tagged_commit_gets_the_version_of_its_tag_in_the_examples_too() throws Exception {
        shell("git tag -am release v7.8");

        Ended ended = release(MAVEN_DOES);

        assertThat(ended.code()).as(ended.err()).isZero();
        assertThat(ended.out()).contains(release.resolve("pom.xml").toString());
        assertThat(release.resolve("pom.xml")).hasContent("<version>7.8</version>");
        assertThat(release.resolve("build.gradle")).hasContent("io.minos:minos-junit:7.8");
        assertThat(checkout.home().resolve("pom.xml")).hasContent(SNAPSHOT);
    }

    @Test
    void a_later_commit_is_a_snapshot() throws Exception {
        shell("git tag v7.8; git commit -qm later --allow-empty");

        assertThat(release(MAVEN_DOES).code()).isZero();

        assertThat(release.resolve("pom.xml")).hasContent(SNAPSHOT);
    }

    @Test
    void only_the_commit_decides_what_is_built() throws Exception {
        shell("echo b >untracked.txt; git config core.autocrlf true");

        assertThat(release(MAVEN_DOES).code()).isZero();

        assertThat(release.resolve("untracked.txt")).doesNotExist();
        assertThat(Files.readString(release.resolve("a.txt"))).isEqualTo("a\n");
        assertThat(release.resolve("settings")).hasContent("0022 UTC");
    }

    @Test
    void a_failed_build_leaves_no_earlier_release_to_be_published() throws Exception {
        assertThat(release(MAVEN_DOES).code()).isZero();

        assertThat(release("exit 1").code()).isEqualTo(Cli.HARNESS_FAILED);

        assertThat(release).doesNotExist();
    }

    @Test
    void it_refuses_a_changed_file() throws Exception {
        assertRefused("git tag v7.8; echo b >a.txt", "a.txt differs");
    }

    @Test
    void it_refuses_the_tag_of_another_version() throws Exception {
        assertRefused("git tag v7.9", "the tag v7.9, but its poms say 7.8-SNAPSHOT");
    }

    @Test
    void it_refuses_poms_that_claim_a_release() throws Exception {
        assertRefused("echo '<version>7.8</version>' >pom.xml; git commit -qam claim", "set them to 7.8-SNAPSHOT");
    }

    @Test
    void it_refuses_a_copy_inside_another_repository() throws Exception {
        assertRefused("mv .git ..", "is not a clone");
    }

    private void assertRefused(String after, String reason) throws Exception {
        shell(after);

        Ended ended = release(MAVEN_DOES);

        assertThat(ended.code()).isEqualTo(Cli.USAGE);
        assertThat(ended.err()).contains(reason).hasLineCount(1);
        assertThat(checkout.builds()).isEmpty();
    }
}
