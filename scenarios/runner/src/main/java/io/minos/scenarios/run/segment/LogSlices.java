package io.minos.scenarios.run.segment;

import io.minos.reports.LongRunReports;
import io.minos.reports.Reports;
import io.minos.scenarios.logs.RunLogs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.GZIPInputStream;

/** Copies into each segment's directory what the nodes have logged since the segment before. */
public final class LogSlices {
    private static final int CHUNK_BYTES = 1 << 16;

    private final Path nodes;
    private final Map<Path, Long> copiedBytes = new HashMap<>();

    /** @param run the long run's directory */
    public LogSlices(Path run) {
        nodes = run.resolve(RunLogs.NODES);
    }

    /** Gives the last segment the rest of the nodes' logs, if Minos ended before it could. */
    static void completeAfterCrash(Path run, int last) throws IOException {
        var slices = new LogSlices(run);
        Path segment = LongRunReports.segment(run, last);
        if (!Files.isDirectory(slices.nodes)
                || Files.exists(segment.resolve(RunLogs.NODES))
                || Files.exists(segment.resolve(Reports.RESULT))) {
            return;
        }
        for (int number = 1; number < last; number++) {
            Path earlier = LongRunReports.segment(run, number).resolve(RunLogs.NODES);
            for (String node : RunLogs.in(earlier.getParent()).keySet()) {
                Path plain = earlier.resolve(node + RunLogs.SUFFIX);
                try (InputStream in = Files.exists(plain)
                        ? Files.newInputStream(plain)
                        : new GZIPInputStream(Files.newInputStream(earlier.resolve(plain.getFileName() + ".gz")))) {
                    slices.copiedBytes.merge(
                            slices.nodes.resolve(plain.getFileName()),
                            in.transferTo(OutputStream.nullOutputStream()),
                            Long::sum);
                }
            }
        }
        slices.copyTo(segment, true);
    }

    /** @param last whether the nodes have stopped; until then, a line that has no end yet is left for the next segment */
    public void copyTo(Path segment, boolean last) throws IOException {
        Path into = Files.createDirectories(segment.resolve(RunLogs.NODES));
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(nodes, "*" + RunLogs.SUFFIX)) {
            for (Path log : logs) {
                String offset = RunLogs.STAMPS_FROM + copiedBytes.getOrDefault(log, 0L) + "\n";
                // The stamps come first, so that the next segment has those of all its lines.
                if (Files.exists(RunLogs.stampsOf(log))) copy(RunLogs.stampsOf(log), offset, into, last);
                copy(log, "", into, last);
            }
        }
    }

    private void copy(Path file, String header, Path into, boolean last) throws IOException {
        try (FileChannel in = FileChannel.open(file);
                OutputStream out = Files.newOutputStream(into.resolve(file.getFileName()))) {
            out.write(header.getBytes(StandardCharsets.UTF_8));
            long from = copiedBytes.getOrDefault(file, 0L);
            long to = last ? in.size() : endOfLastLine(in, from);
            for (long at = from; at < Math.min(to, in.size()); ) {
                at += in.transferTo(at, to - at, Channels.newChannel(out));
            }
            copiedBytes.put(file, to);
        }
    }

    private static long endOfLastLine(FileChannel in, long from) throws IOException {
        long size = in.size();
        long start = Math.max(from, size - CHUNK_BYTES);
        ByteBuffer tail = ByteBuffer.allocate((int) Math.max(0, size - start));
        in.read(tail, start);
        for (int i = tail.position(); i > 0; i--) {
            if (tail.get(i - 1) == '\n') {
                return start + i;
            }
        }
        return start;
    }
}
