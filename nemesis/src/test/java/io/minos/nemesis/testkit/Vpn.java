package io.minos.nemesis.testkit;

import io.minos.nemesis.process.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A way to a host that can go silent: open connections then pass on neither input nor its end, and new ones fail.
 *
 * @param down the file that exists while it is silent
 */
public record Vpn(Path down) {
    private static final String PREFIX = """
            [ ! -e "$0" ] || { echo 'Network is unreachable' >&2; exit 255; }
            exec 5<&0
            up() { while [ -e "$0" ]; do sleep 0.05; done; }
            mkfifo "$0.$$"
            { while read -r line <&5; do up; echo "$line"; done; up; } >"$0.$$" 2>/dev/null &
            exec <"$0.$$" 5<&-
            rm "$0.$$"
            PATH=$0.bin:$PATH exec "$@"
            """;
    /** The host's seconds stand still while the way is up, so that nothing expires early, and race while it is down. */
    private static final String SLEEP = """
            #!/bin/sh
            [ "$1" = 1 ] || exec /bin/sleep "$@"
            until /bin/sleep 0.02; [ -e "${0%.bin/sleep}" ] || [ ! -e "$0" ]; do /bin/sleep 0.1; done
            """;

    /** Returns the host behind this way, with a heartbeat timeout of 30 of its seconds. */
    public Host to(Host host) {
        try {
            Path sleep = Files.createDirectories(Path.of(down + ".bin")).resolve("sleep");
            Files.writeString(sleep, SLEEP);
            Files.setPosixFilePermissions(sleep, PosixFilePermissions.fromString("rwx------"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        List<String> prefix = new ArrayList<>(List.of("sh", "-c", PREFIX, down.toString()));
        prefix.addAll(host.prefix());
        return new Host(prefix, false, Duration.ofSeconds(30));
    }

    public void drop() throws IOException {
        Files.createFile(down);
    }

    public void restore() throws IOException {
        Files.deleteIfExists(down);
    }
}
