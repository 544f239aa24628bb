package io.minos.scenarios.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.network.Ports;
import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** An ssh server of a test's own, on the loopback interface, for whoever runs the test. */
final class Sshd implements AutoCloseable {
    private static final String PROGRAM = "/usr/sbin/sshd";
    /** Root's wants a directory that only a system with its service has. */
    private static final String SERVE = """
            exec 3<&0
            private=; [ "$(id -u)" != 0 ] || private='mount -t tmpfs run /run && mkdir -m 755 /run/sshd || exit 1'
            [ -z "$private" ] || set -- unshare --mount sh -c "$private; exec \\"\\$@\\"" sh "$@"
            "$@" 2>/dev/null & server=$!
            tries=0; until ssh-keyscan -p "$PORT" 127.0.0.1 2>/dev/null | grep -q .; do tries=$((tries + 1)); [ $tries -lt 50 ] || exit 1; sleep 0.1; done
            """;

    private final Held server;
    private final Path directory;
    private final int port;

    private Sshd(Held server, Path directory, int port) {
        this.server = server;
        this.directory = directory;
        this.port = port;
    }

    static Sshd start(Path directory) throws IOException {
        assumeTrue(Files.isExecutable(Path.of(PROGRAM)), "needs sshd: apt install openssh-server");
        Files.createDirectories(directory);
        for (String key : List.of("host", "user")) {
            Exec.of(
                            "ssh-keygen",
                            "-q",
                            "-t",
                            "ed25519",
                            "-N",
                            "",
                            "-f",
                            directory.resolve(key).toString())
                    .output();
        }
        int port = Ports.free();
        Path configuration =
                Files.writeString(directory.resolve("configuration"), """
                ListenAddress 127.0.0.1:%d
                HostKey %s/host
                AuthorizedKeysFile %s/user.pub
                PidFile none
                StrictModes no
                UsePAM no
                PermitRootLogin yes
                """.formatted(port, directory, directory));
        Host here = new Host(List.of("env", "PORT=" + port), false);
        return new Sshd(
                Held.on(here, SERVE, "kill \"$server\"", PROGRAM, "-D", "-e", "-f", configuration.toString()),
                directory,
                port);
    }

    /** The prefix that leads there. */
    String prefix() {
        return "ssh -F none -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR -i "
                + directory.resolve("user") + " -p " + port + " 127.0.0.1";
    }

    @Override
    public void close() {
        server.letGo();
    }
}
