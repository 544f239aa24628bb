package io.minos.node.runtime;

import io.minos.node.config.LogRotation;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** The rotated files of a log, named as etcd names them: {@code node-2006-01-02T15-04-05.000.log}. */
final class LogBackups {
    private static final String GZIP = ".gz";

    private final Path log;
    private final LogRotation rotation;
    private final DateTimeFormatter timeFormat;
    private final String prefix;
    private final String extension;

    LogBackups(Path log, LogRotation rotation) {
        this.log = log.toAbsolutePath();
        this.rotation = rotation;
        this.timeFormat = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH-mm-ss.SSS", Locale.ROOT)
                .withZone(rotation.localTime() ? ZoneId.systemDefault() : ZoneOffset.UTC);
        String name = log.getFileName().toString();
        int dot = name.contains(".") ? name.lastIndexOf('.') : name.length();
        this.prefix = name.substring(0, dot) + "-";
        this.extension = name.substring(dot);
    }

    /** Renames the current file to a backup. */
    void add(Instant now) throws IOException {
        Instant time = now;
        while (Files.exists(file(time, "")) || Files.exists(file(time, GZIP))) {
            time = time.plusMillis(1);
        }
        Files.move(log, file(time, ""));
    }

    /** Deletes the backups that are too many or too old, and compresses the others. */
    void tidy(Instant now) throws IOException {
        int newer = 0;
        for (Instant time : newestFirst()) {
            boolean isSurplus = rotation.backupsMax() > 0 && newer >= rotation.backupsMax();
            boolean isOld =
                    rotation.ageDaysMax() > 0 && Duration.between(time, now).toDays() >= rotation.ageDaysMax();
            if (isSurplus || isOld) {
                Files.deleteIfExists(file(time, ""));
                Files.deleteIfExists(file(time, GZIP));
            } else if (rotation.compress() && Files.exists(file(time, ""))) {
                compress(time);
            }
            newer++;
        }
    }

    /** The original is deleted last, so a compression that was interrupted is repeated. */
    private void compress(Instant time) throws IOException {
        try (OutputStream out = Files.newOutputStream(file(time, GZIP));
                var gzip = new GZIPOutputStream(out)) {
            Files.copy(file(time, ""), gzip);
        }
        Files.delete(file(time, ""));
    }

    private List<Instant> newestFirst() throws IOException {
        Pattern backup = Pattern.compile(Pattern.quote(prefix) + "(.{23})" + Pattern.quote(extension) + "([.]gz)?");
        try (Stream<Path> files = Files.list(log.getParent())) {
            return files.map(file -> backup.matcher(file.getFileName().toString()))
                    .filter(Matcher::matches)
                    .flatMap(name -> time(name.group(1)))
                    .distinct()
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
    }

    private Stream<Instant> time(String text) {
        try {
            return Stream.of(timeFormat.parse(text, Instant::from));
        } catch (DateTimeException notABackup) {
            return Stream.empty();
        }
    }

    private Path file(Instant time, String ending) {
        return log.resolveSibling(prefix + timeFormat.format(time) + extension + ending);
    }
}
