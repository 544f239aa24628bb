package io.minos.nemesis.testkit;

import io.minos.nemesis.process.Host;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
            exec "$@"
            """;

    public Host to(Host host, Duration heartbeatTimeout) {
        List<String> prefix = new ArrayList<>(List.of("sh", "-c", PREFIX, down.toString()));
        prefix.addAll(host.prefix());
        return new Host(prefix, false, heartbeatTimeout);
    }

    public void drop() throws IOException {
        Files.createFile(down);
    }

    public void restore() throws IOException {
        Files.deleteIfExists(down);
    }
}
