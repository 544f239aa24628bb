package io.minos.nemesis.command;

import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.LastWill;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The heal command of a fault in force. Unless it is revoked, this machine runs it when Minos ends, and a remote host
 * runs it by itself when the heartbeat stops.
 */
final class PendingHeal {
    /** What the command starts must not inherit ignored signals, or write to a connection that is gone. */
    private static final String HEAL = "trap - INT HUP TERM PIPE; sh -c \"$1\" >/dev/null 2>&1";

    private final Optional<Held> onHost;
    private final LastWill here;
    private boolean revoked;

    /**
     * To be created before the inject command runs.
     *
     * @param host where the line is run
     * @throws IOException the host cannot be reached, so nothing may be broken there
     */
    PendingHeal(Host host, String line, Path output, Duration within) throws IOException {
        here = new LastWill(host.commandLine(line), output, within);
        try {
            onHost = host.heartbeatTimeout().isZero() ? Optional.empty() : Optional.of(Held.on(host, "", HEAL, line));
        } catch (IOException e) {
            here.revoke();
            throw e;
        }
    }

    /** Notes that the inject command has ended. */
    void settle() {
        here.settle();
    }

    /** Notes that Minos has run the line itself. */
    void revoke() {
        revoked = true;
        here.revoke();
        onHost.ifPresent(Held::revoke);
    }

    /** Returns why the host may have run the line before Minos did, as far as that is known by now. */
    Optional<String> lapse() {
        return onHost.filter(held -> revoked || held.hasEnded()).flatMap(Held::lapse);
    }
}
