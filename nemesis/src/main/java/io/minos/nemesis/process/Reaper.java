package io.minos.nemesis.process;

import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Waits;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * A command below {@code reaper.pl}, as if it were a child of this JVM. It has the pid of the command, and ends with the
 * command's status as soon as all that descends from the command is dead.
 */
final class Reaper extends Process {
    private static final long SECONDS_MAX = 30;

    private final Process perl;
    private final CompletableFuture<Long> pid = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final List<String> left = new CopyOnWriteArrayList<>();
    private volatile boolean hasSurvivor;

    /** @param adopts whether daemons stay its descendants */
    Reaper(ProcessBuilder command, boolean adopts, Optional<FileWatch> watch) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                "perl",
                "-e",
                watch.isPresent() ? FileWatch.FILTER + FileWatch.SCRIPT + TiedProcess.REAPER : TiedProcess.REAPER,
                adopts ? "1" : "0",
                errorsOf(command),
                watch.map(FileWatch::argument).orElse("")));
        words.addAll(command.command());
        var builder = new ProcessBuilder(words)
                .directory(command.directory())
                .redirectInput(command.redirectInput())
                .redirectOutput(command.redirectOutput());
        // Copies of the entries would lose the bytes that the locale cannot express.
        builder.environment().keySet().retainAll(command.environment().keySet());
        command.environment().forEach((name, value) -> {
            if (name.startsWith("PERL")) {
                builder.environment().remove(name);
                builder.environment().put("MINOS_HIDDEN_" + name, value);
            } else if (!value.equals(builder.environment().get(name))) {
                builder.environment().put(name, value);
            }
        });
        try {
            perl = DescriptorLimit.start(builder);
        } catch (IOException e) {
            boolean lacksPerl = String.valueOf(e.getMessage()).contains("error=2,")
                    && (command.directory() == null || command.directory().isDirectory());
            throw lacksPerl
                    ? new IOException(
                            "Minos needs perl to contain the programs that it starts, and there is "
                                    + "none on the PATH; install it (Alpine: apk add perl)",
                            e)
                    : e;
        }
        Daemons.start("reaper", () -> readRecords(watch));
        try {
            pid.orTimeout(SECONDS_MAX, TimeUnit.SECONDS).join();
        } catch (CompletionException e) {
            perl.destroyForcibly();
            throw new IOException(
                    command.command().get(0) + " cannot be started: "
                            + e.getCause().getMessage(),
                    e);
        }
    }

    /** The reaper's own standard error carries its records, so it opens that of the command itself. */
    private static String errorsOf(ProcessBuilder command) {
        File file = command.redirectError().file();
        return command.redirectErrorStream()
                ? "&"
                : file == null
                        ? ">/dev/null"
                        : (command.redirectError().type() == Redirect.Type.APPEND ? ">>" : ">")
                                + file.getAbsolutePath();
    }

    private void readRecords(Optional<FileWatch> watch) {
        String complaint = "perl has ended";
        try (var texts = new Scanner(perl.getErrorStream(), StandardCharsets.UTF_8).useDelimiter("\0")) {
            while (texts.hasNext()) {
                String text = texts.next();
                if (text.isEmpty()) {
                    continue;
                } else if (!pid.isDone() && !text.matches("P\\d+")) {
                    complaint = text.strip().replaceAll("(?s).*\n", "");
                    continue;
                }
                switch (text.charAt(0)) {
                    case 'P' -> pid.complete(Long.parseLong(text.substring(1)));
                    case 'L' -> left.add(text.substring(1));
                    case 'U' -> hasSurvivor = true;
                    default -> watch.ifPresent(open -> open.accept(text.charAt(0), text.substring(1)));
                }
            }
        } finally {
            pid.completeExceptionally(new IOException(complaint));
            Waits.unlessInterrupted(perl::waitFor);
            ended.complete(true);
        }
    }

    /**
     * Kills the command with all its descendants, and closes its streams.
     *
     * @return the processes that had left the command's tree, or had outlived the command
     */
    List<String> end() throws IOException {
        destroyForcibly();
        // Unlike waitFor, join cannot be interrupted, and a run that is interrupted must leave no process either.
        boolean hasEnded = ended.copy()
                .completeOnTimeout(false, SECONDS_MAX, TimeUnit.SECONDS)
                .join();
        if (!hasEnded || hasSurvivor) {
            throw new IOException("pid " + pid() + " or one of its descendants does not die");
        }
        perl.destroyForcibly();
        return List.copyOf(left);
    }

    @Override
    public long pid() {
        return pid.join();
    }

    /** Returns the command's handle, or that of the reaper when the command is gone. */
    @Override
    public ProcessHandle toHandle() {
        return ProcessHandle.of(pid()).filter(command -> perl.isAlive()).orElse(perl.toHandle());
    }

    /** Asks the reaper to kill all, and does not wait for that. */
    @Override
    public void destroy() {
        perl.toHandle().destroy();
    }

    @Override
    public OutputStream getOutputStream() {
        return perl.getOutputStream();
    }

    @Override
    public InputStream getInputStream() {
        return perl.getInputStream();
    }

    @Override
    public InputStream getErrorStream() {
        return InputStream.nullInputStream();
    }

    @Override
    public boolean isAlive() {
        return perl.isAlive();
    }

    @Override
    public int waitFor() throws InterruptedException {
        return perl.waitFor();
    }

    @Override
    public boolean waitFor(long timeout, TimeUnit unit) throws InterruptedException {
        return perl.waitFor(timeout, unit);
    }

    @Override
    public int exitValue() {
        return perl.exitValue();
    }
}
