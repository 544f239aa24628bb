package io.minos.scenarios.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** What a program says when it is asked something: for its version, its flags, or how it is. */
public final class Question {
    private static final int SECONDS_MAX = 5;
    private static final int BYTES_MAX = 1 << 20;

    /**
     * An answer.
     *
     * @param text on both streams
     * @param succeeded whether the program ended with 0, and in time
     */
    public record Said(String text, boolean succeeded) {}

    private Question() {}

    /** Both streams, for at most 5 s, after which nothing of the program is left; empty when it cannot be started. */
    public static String answer(List<String> program, String question) {
        List<String> command = new ArrayList<>(program);
        command.add(question);
        return ask(command, SECONDS_MAX).text();
    }

    /** As {@link #answer}, within so many seconds, and with whether it ended well. */
    public static Said ask(List<String> command, int seconds) {
        List<String> tied = new ArrayList<>(Tether.words());
        tied.addAll(command);
        try {
            return said(tied, seconds);
        } catch (IOException e) {
            return new Said("", false);
        }
    }

    private static Said said(List<String> command, int seconds) throws IOException {
        Path file = Files.createTempFile("minos-answer", null); // a pipe may be held by others, and is full at some time
        try {
            TiedProcess asked = TiedProcess.start(new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(file.toFile()));
            try (InputStream said = Files.newInputStream(file)) {
                Files.delete(file); // from here on it is gone with us, however we end
                boolean succeeded = asked.root().waitFor(seconds, TimeUnit.SECONDS) && asked.root().exitValue() == 0;
                asked.end();
                return new Said(new String(said.readNBytes(BYTES_MAX), StandardCharsets.UTF_8), succeeded);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            } finally {
                asked.end();
            }
        } finally {
            Files.deleteIfExists(file);
        }
    }
}
