package io.minos.nemesis.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.testkit.Vpn;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class HeldTest {
    private static final Host REMOTE = new Host(List.of("setsid"), false, Heartbeat.TIMEOUT);

    @TempDir
    Path directory;

    private Held file(Host host, String name) throws IOException {
        return Held.on(
                host,
                "touch \"$1\"; echo $$",
                "rm \"$1\"",
                directory.resolve(name).toString());
    }

    private static void awaitEnd(Held held) throws InterruptedException {
        while (!held.hasEnded()) {
            Thread.sleep(20);
        }
    }

    @Test
    void it_is_removed_when_the_connection_goes_silent_and_stays_open() throws Exception {
        Vpn vpn = new Vpn(directory.resolve("down"));
        Held held = file(vpn.to(Host.HERE), "rule");
        try {
            vpn.drop();
            awaitEnd(held);
        } finally {
            vpn.restore();
            held.letGo();
        }

        assertThat(directory.resolve("rule")).doesNotExist();
        assertThat(held.lapse()).hasValue("expired early, because the host received no heartbeat for 30 s");
    }

    @Test
    @Tag("long")
    void it_outlasts_the_timeout_while_heartbeats_arrive_and_while_the_host_stands_still() throws Exception {
        Host host = new Host(REMOTE.prefix(), false, Duration.ofSeconds(4));
        Held running = file(host, "running");
        Held stalled = file(host, "stalled");
        try {
            Host.HERE.run(
                    Duration.ofSeconds(50),
                    "kill -s STOP -- \"-$1\"; sleep 5; kill -s CONT -- \"-$1\"",
                    stalled.said().get(0));

            assertThat(directory.resolve("running")).exists();
            assertThat(directory.resolve("stalled")).exists();
        } finally {
            running.letGo();
            stalled.letGo();
        }
        assertThat(List.of(running, stalled))
                .allMatch(held -> held.isRemoved() && held.lapse().isEmpty());
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void a_script_that_was_killed_confirms_nothing() throws Exception {
        Held held = file(REMOTE, "rule");

        Host.HERE.run("kill -s KILL -- \"-$1\"", held.said().get(0));
        held.letGo();

        assertThat(held.isRemoved()).isFalse();
        assertThat(held.lapse()).hasValue("may have ended early, because the connection to the host was lost");
    }

    @Test
    void what_cannot_be_renewed_has_not_lasted() throws Exception {
        Held held = Held.renewed(REMOTE, "", "false", "");

        held.letGo();

        assertThat(held.lapse().orElseThrow()).startsWith("ended early");
    }

    @Test
    void what_is_revoked_is_not_removed() throws Exception {
        for (Host host : List.of(Host.HERE, REMOTE)) {
            Held held = file(host, "rule");

            held.revoke();

            assertThat(directory.resolve("rule")).exists();
            assertThat(held.lapse()).isEmpty();
        }
    }
}
