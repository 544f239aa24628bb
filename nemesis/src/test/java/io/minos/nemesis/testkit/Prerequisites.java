package io.minos.nemesis.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Skips a test for a missing program or privilege. Each is probed without the code under test, so that a bug in that
 * code fails the test.
 */
public final class Prerequisites {
    private Prerequisites() {}

    public static void assumeMounts() {
        assumeTrue(succeeds("unshare --mount mount -t tmpfs probe /tmp"), "needs root, to mount file systems");
    }

    public static void assumeUserNamespaces() {
        assumeTrue(
                succeeds("unshare --user --map-root-user --mount mount -t tmpfs probe /tmp"), "needs user namespaces");
    }

    public static void assumeNetworkNamespaces() {
        assumePrograms("unshare", "nsenter", "ip", "nft");
        assumeTrue(succeeds("unshare --net --mount true"), "needs root, to make network namespaces");
    }

    /** The recorder needs Perl, Linux 5.19, and the right to take a descriptor from another process. */
    public static void assumeRecorder() {
        String take = "perl -e '$p = fork or sleep 30, exit; $taken = syscall 438, syscall(434, $p, 0), 1, 0;"
                + " kill KILL => $p; exit($taken < 0)'";
        assumeTrue(
                succeeds("case $(uname -r) in [1-4].*|5.[0-9].*|5.1[0-8].*) exit 1;; esac; " + take
                        + " && sh -c 'sleep 30 & head -c 0 /proc/$!/mem; s=$?; kill $!; exit $s'"
                        + " || unshare --user --map-root-user --mount " + take),
                "recording needs perl, Linux 5.19, and user namespaces or the right to debug processes");
    }

    public static void assumeMemoryCgroups() {
        assumeTrue(
                succeeds("[ -w /sys/fs/cgroup/memory/memory.limit_in_bytes ] || { [ -w /sys/fs/cgroup/cgroup.procs ]"
                        + " && grep -qw memory /sys/fs/cgroup/cgroup.subtree_control; }"),
                "needs root, to make memory cgroups");
    }

    public static void assumePrograms(String... programs) {
        for (String program : programs) {
            assumeTrue(
                    succeeds("PATH=$PATH:/usr/sbin:/sbin command -v " + program),
                    "there is no " + program + " on the PATH");
        }
    }

    private static boolean succeeds(String script) {
        try {
            Process probe = new ProcessBuilder("sh", "-c", script)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try {
                assertThat(probe.waitFor(30, TimeUnit.SECONDS))
                        .as("%s ends", script)
                        .isTrue();
                return probe.exitValue() == 0;
            } finally {
                probe.destroyForcibly();
            }
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("cannot run " + script, e);
        }
    }
}
