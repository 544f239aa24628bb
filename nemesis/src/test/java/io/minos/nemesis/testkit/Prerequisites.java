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
        assumeTrue(succeeds("unshare --user --map-root-user --mount mount -t tmpfs probe /tmp"), "needs user namespaces");
    }

    public static void assumeNetworkNamespaces() {
        assumePrograms("unshare", "nsenter", "ip", "nft");
        assumeTrue(succeeds("unshare --net --mount true"), "needs root, to make network namespaces");
    }

    public static void assumePrograms(String... programs) {
        for (String program : programs) {
            assumeTrue(succeeds("PATH=$PATH:/usr/sbin:/sbin command -v " + program), "there is no " + program + " on the PATH");
        }
    }

    private static boolean succeeds(String script) {
        try {
            Process probe = new ProcessBuilder("sh", "-c", script).redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
            try {
                assertThat(probe.waitFor(30, TimeUnit.SECONDS)).as("%s ends", script).isTrue();
                return probe.exitValue() == 0;
            } finally {
                probe.destroyForcibly();
            }
        } catch (IOException | InterruptedException e) {
            throw new AssertionError("cannot run " + script, e);
        }
    }
}
