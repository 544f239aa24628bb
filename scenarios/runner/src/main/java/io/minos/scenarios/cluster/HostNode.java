package io.minos.scenarios.cluster;

import io.minos.nemesis.process.FileWatch;
import io.minos.nemesis.process.Heartbeat;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.ShellScripts;
import io.minos.nemesis.process.Signal;
import io.minos.nemesis.process.TiedProcess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * A node's process on another host. What runs here is the command that leads there, and it ends when the node does, with its exit status. A script there ends the node when its
 * input does or the {@link Heartbeat} stops: when this process is gone, or the way to the host.
 */
final class HostNode extends NodeProcess {
    private static final String RUN = ShellScripts.read(HostNode.class, "run-node.sh");
    private static final String PID = ShellScripts.read(HostNode.class, "await-pid.sh");
    private static final long SECONDS_MAX = 5;

    private final String node;
    private final Host host;
    private final Path directory;
    private int lives;
    private long pid;

    /**
     * @param directory of the node on its host, beside its data
     * @param command of the node itself
     */
    HostNode(
            String node,
            Host host,
            Path directory,
            Supplier<List<String>> command,
            Set<String> unset,
            Path log,
            BiConsumer<Integer, Boolean> onExit) {
        super(node, command, unset, log, onExit);
        this.node = node;
        this.host = host;
        this.directory = directory;
    }

    private String pidFile() {
        return directory.resolve("pid-" + lives).toString();
    }

    @Override
    TiedProcess launch(ProcessBuilder builder, Map<String, String> variables, Optional<FileWatch> watch)
            throws IOException {
        lives++;
        // The node must end before its directory expires, or it would crash on its missing files.
        Duration timeout = host.heartbeatTimeout().multipliedBy(2).dividedBy(3);
        String listen = Heartbeat.listener(timeout) + "listen";
        List<String> there = new ArrayList<>(List.of(
                "sh", "-c", RUN, "minos", pidFile(), listen, TiedProcess.REAPER, String.join(" ", variables.keySet())));
        there.addAll(builder.command());
        TiedProcess way = TiedProcess.startWithInput(builder.command(host.words(there)), Optional.empty());
        try {
            for (String value : variables.values()) {
                way.root().getOutputStream().write((value + "\n").getBytes(StandardCharsets.UTF_8));
                way.root().getOutputStream().flush();
            }
            Heartbeat.send(way.root(), timeout);
            pid = Long.parseLong(host.run(PID, pidFile()));
            return way;
        } catch (IOException | NumberFormatException e) {
            way.end();
            throw new IOException(node + " is not started on its host: " + e.getMessage(), e);
        }
    }

    @Override
    synchronized OptionalLong pid() {
        return isAlive() ? OptionalLong.of(pid) : OptionalLong.empty();
    }

    @Override
    int kill() throws IOException {
        TiedProcess victim = victim();
        Signal.KILL.send(host, pid);
        if (!hasEnded(victim, SECONDS_MAX)) {
            throw new IOException("pid " + pid + " does not end");
        }
        return victim.root().exitValue();
    }

    @Override
    void stop(int seconds) throws IOException {
        TiedProcess victim = victim();
        if (!sendStopSignal(host, pid)) {
            Signal.TERM.send(host, pid);
        }
        if (!hasEnded(victim, seconds)) {
            kill();
        }
    }

    @Override
    void abandon() {
        try {
            TiedProcess last = victim();
            last.root().getOutputStream().close();
            hasEnded(last, SECONDS_MAX);
        } catch (IOException e) {
            // it does not run, or the way to it is gone already
        }
        super.abandon();
    }
}
