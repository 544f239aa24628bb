package io.minos.nemesis.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A process on some host, told from a later one of the same pid.
 *
 * @param began in ticks since the machine did; empty: it was gone when it was first looked at
 */
public record HostProcess(Host host, long pid, String began) {
    private static final String LOOK = ShellScripts.read(HostProcess.class, "process-state.sh");

    private record Seen(String began, String threads) {
        private static final Seen NOTHING = new Seen("", "");
    }

    public static HostProcess of(Host host, long pid) throws IOException {
        return new HostProcess(host, pid, look(host, pid).began());
    }

    /**
     * A letter for the process and one for each of its threads, as in {@code /proc/PID/stat}: {@code S} sleeps, {@code T} has stopped, {@code Z} is dead and not yet waited
     * for …; empty when it is gone.
     *
     * @throws IOException its host does not say
     */
    public String states() throws IOException {
        Seen seen = look(host, pid);
        return seen.began().equals(began) ? seen.threads() : "";
    }

    /** Whether it is known to have ended. */
    public boolean hasEnded() {
        try {
            String states = states();
            return states.isEmpty() || "ZX".indexOf(states.charAt(0)) >= 0;
        } catch (IOException e) {
            return false;
        }
    }

    private static Seen look(Host host, long pid) throws IOException {
        if (host.equals(Host.HERE)) {
            return ProcFs.startTicks(pid)
                    .map(ticks -> new Seen(ticks.toString(), states(pid)))
                    .orElse(Seen.NOTHING);
        }
        String[] said = host.run(LOOK, Long.toString(pid)).split(" ", 2);
        return said.length < 2 ? Seen.NOTHING : new Seen(said[0], said[1]);
    }

    private static String states(long pid) {
        String own = ProcFs.state(pid).map(String::valueOf).orElse("");
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
            return own
                    + threads.map(thread -> ProcFs.state(
                                    Long.parseLong(thread.getFileName().toString())))
                            .flatMap(Optional::stream)
                            .map(String::valueOf)
                            .collect(Collectors.joining());
        } catch (IOException e) {
            return own;
        }
    }
}
