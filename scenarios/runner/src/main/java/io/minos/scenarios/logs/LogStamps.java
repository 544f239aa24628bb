package io.minos.scenarios.logs;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads {@code n1.stamps}, which says when the lines of {@code n1.log} arrived. Each line has a size of the log, and
 * the microseconds since 1970 at which Minos first saw that size. Beside a part of a log, as in a segment, the first
 * line is {@code from} and the offset of that part.
 */
final class LogStamps implements AutoCloseable {
    static final String FROM = "from ";
    /** A line that a crash of Minos has cut off is skipped. */
    private static final Pattern LINE = Pattern.compile("(\\d{1,18}) (\\d{16})|" + FROM + "(\\d{1,18})");

    private final Stream<String> file;
    private final Iterator<String> lines;
    private long fromByte;
    private long bytes;
    private long micros;

    /** A log of an older run has no stamps. */
    LogStamps(Path log) {
        file = Stream.of(of(log), Path.of(of(log) + LogLines.PACKED))
                .filter(Files::isRegularFile)
                .findFirst()
                .map(LogLines::of)
                .orElseGet(Stream::empty);
        lines = file.iterator();
    }

    /** Returns the file for the stamps of this log. */
    static Path of(Path log) {
        return log.resolveSibling(log.getFileName().toString().replaceFirst("\\.log(\\.gz)?$", "") + ".stamps");
    }

    /** Returns when the byte at this offset had arrived, or 0 if that is not known. Offsets must not decrease. */
    long micros(long offset) {
        while (bytes <= fromByte + offset && lines.hasNext()) {
            Matcher line = LINE.matcher(lines.next());
            if (line.matches() && line.group(3) != null) {
                fromByte = Long.parseLong(line.group(3));
            } else if (line.matches()) {
                bytes = Long.parseLong(line.group(1));
                micros = Long.parseLong(line.group(2));
            }
        }
        return bytes > fromByte + offset ? micros : 0;
    }

    @Override
    public void close() {
        file.close();
    }
}
