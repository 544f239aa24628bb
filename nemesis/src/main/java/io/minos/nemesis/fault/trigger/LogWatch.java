package io.minos.nemesis.fault.trigger;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.LogFiles;
import java.io.BufferedReader;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Looks for a line that a node logs from now on. */
public final class LogWatch {
    private static final int CHARS_SHOWN = 100;

    /** Finds a text of interest in a line. */
    public interface Sign {
        Optional<? extends MatchResult> in(String line);

        static Sign of(Pattern pattern) {
            return line -> BoundedText.find(pattern, line);
        }
    }

    private final Optional<Path> log;
    private final Sign sign;
    private long bytesRead;

    public LogWatch(Capabilities cluster, String node, Pattern sign) {
        this(cluster, node, Sign.of(sign));
    }

    public LogWatch(Capabilities cluster, String node, Sign sign) {
        this.log = cluster.find(LogFiles.class).flatMap(logs -> logs.logFile(node));
        this.sign = sign;
        skipToEnd();
    }

    /** Passes over all that has been logged so far. */
    private void skipToEnd() {
        bytesRead = log.map(file -> file.toFile().length()).orElse(0L);
    }

    /** As {@link #look}, but finds each sign once. Lines that were logged meanwhile would seem newer than they are. */
    public Optional<String> take() {
        Optional<String> found = look();
        if (found.isPresent()) skipToEnd();
        return found;
    }

    /** Returns the sign with the text around it, if a line has it that was logged since the last call. */
    public Optional<String> look() {
        if (log.isEmpty() || log.get().toFile().length() == bytesRead) {
            return Optional.empty();
        }
        // A stream, unlike a channel, can be read by a thread that is interrupted, as it is when a run is aborted.
        try (InputStream file = new FileInputStream(log.get().toFile())) {
            long end = log.get().toFile().length();
            file.skipNBytes(bytesRead);
            // Latin-1 has a character for each byte, whatever the node prints.
            var lines = new BufferedReader(new InputStreamReader(file, StandardCharsets.ISO_8859_1));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String text = new String(line.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
                Optional<? extends MatchResult> found = sign.in(text);
                if (found.isPresent()) {
                    int start = found.get().start();
                    int to = Math.min(found.get().end(), start + CHARS_SHOWN) + CHARS_SHOWN;
                    return Optional.of(text.substring(Math.max(0, start - CHARS_SHOWN), Math.min(text.length(), to))
                            .strip());
                }
                if (bytesRead + line.length() >= end) {
                    break; // the rest of this line may be yet to come
                }
                bytesRead += line.length() + 1;
            }
            return Optional.empty();
        } catch (IOException noLogYet) {
            return Optional.empty();
        }
    }
}
