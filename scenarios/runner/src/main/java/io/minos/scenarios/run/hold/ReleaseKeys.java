package io.minos.scenarios.run.hold;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import sun.misc.Signal;
import sun.misc.SignalHandler;

/** Lets Enter, SIGINT and SIGTERM end a hold. A later signal interrupts Minos as usual. Thread-safe. */
final class ReleaseKeys implements AutoCloseable {
    /** One Ctrl-C arrives twice, from the terminal and through the launcher. */
    private static final Duration SAME_SIGNAL_WITHIN = Duration.ofSeconds(1);

    private final Map<Signal, SignalHandler> usual = new ConcurrentHashMap<>();
    private final Runnable release;
    private final boolean hasTerminal;
    private @Nullable Long signalNanos;

    /** @param readsInput whether standard input is for this process, if it is a terminal */
    ReleaseKeys(Runnable release, boolean readsInput) {
        this.release = release;
        hasTerminal = readsInput && isInputTerminal();
        isEnterPressed(); // What was typed before the hold does not end it.
        for (String name : List.of("INT", "TERM")) {
            try {
                usual.put(new Signal(name), Signal.handle(new Signal(name), this::hear));
            } catch (IllegalArgumentException reserved) {
                // Java was started with -Xrs, so the signal ends it.
            }
        }
    }

    private static boolean isInputTerminal() {
        try {
            return Files.readSymbolicLink(Path.of("/proc/self/fd/0")).toString().matches("/dev/(pts/|tty).*");
        } catch (IOException e) {
            return false;
        }
    }

    private void hear(Signal signal) {
        if (releases()) {
            release.run();
        } else {
            usual.get(signal).handle(signal);
        }
    }

    private synchronized boolean releases() {
        if (signalNanos == null) signalNanos = System.nanoTime();
        return System.nanoTime() - signalNanos < SAME_SIGNAL_WITHIN.toNanos();
    }

    boolean hasTerminal() {
        return hasTerminal;
    }

    boolean isEnterPressed() {
        try {
            int typed = hasTerminal ? System.in.available() : 0;
            return typed > 0 && isInForeground() && System.in.readNBytes(typed).length > 0;
        } catch (IOException closed) {
            return false;
        }
    }

    /** A job that reads its terminal from the background is stopped. In proc(5), these are pgrp and tpgid. */
    private static boolean isInForeground() throws IOException {
        String stat = Files.readString(Path.of("/proc/self/stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return fields[2].equals(fields[5]);
    }

    @Override
    public void close() {
        usual.forEach(Signal::handle);
    }
}
