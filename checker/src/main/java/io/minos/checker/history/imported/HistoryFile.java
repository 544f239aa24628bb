package io.minos.checker.history.imported;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.SavedText;
import io.minos.checker.history.imported.etcd.EtcdReport;
import io.minos.checker.history.index.RunEnd;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a history of any {@link Format}, as {@linkplain SavedText it was saved}. */
public final class HistoryFile {
    /** Enough for the lines that may come before the first one that tells the format. */
    private static final int HEAD_BYTES = 1 << 16;

    /** What a run's directory may call its history, the most complete form first. */
    private static final List<String> NAMES = List.of("history.jsonl", "history.edn", "history.json", "history.txt", "jepsen.log");

    private static final Pattern LIKE_AN_EVENT = Pattern.compile("[:\"]type\"?[\\s:]+\"?(invoke|ok|fail|info)\\b");

    private HistoryFile() {}

    /**
     * The history in the directory of a run of Minos, Jepsen or Maelstrom, or the first one of an etcd robustness report. A file is itself.
     *
     * @throws HarnessFailure one line, if the directory has none
     */
    public static Path in(Path path) {
        if (!Files.isDirectory(path)) return path;
        if (Files.isRegularFile(path.resolve("segments.json"))) {
            throw new HarnessFailure(path + " is a long run: use recheck, or give the directory of one of its segments.");
        }
        Stream<Path> named = NAMES.stream().flatMap(name -> Stream.of(name, name + ".gz")).map(path::resolve);
        return Stream.concat(named, Stream.concat(Stream.of(path.resolve(EtcdReport.OPERATIONS)), EtcdReport.files(path).stream())).filter(Files::isRegularFile).findFirst()
                .orElseThrow(() -> new HarnessFailure(path + " is a directory without a history: it has none of " + String.join(", ", NAMES) + " and client-*/" + EtcdReport.OPERATIONS + "."));
    }

    /**
     * @param path a history, or a directory that {@linkplain #in has one}
     * @param given null: found out by the content
     * @throws HarnessFailure one line, with the number of the line where there is one
     */
    public static Recording read(Path path, @Nullable Format given) {
        Path file = in(path);
        return opened(file, in -> read(file, given == null ? format(file, in) : given, in));
    }

    /** Reads the lines of another tool's history. */
    public static Recording read(List<String> lines, Format format) {
        try {
            return read(Path.of("history"), format, new ByteArrayInputStream((String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * What a file is written in, by its content.
     *
     * @throws HarnessFailure one line, if it cannot be read or is like none
     */
    public static Format format(Path file) {
        Path history = in(file);
        return opened(history, in -> format(history, in));
    }

    private static Format format(Path file, InputStream in) throws IOException {
        return Format.of(file.toString(), head(in));
    }

    /** The beginning of a file. */
    static String head(Path file) {
        return opened(file, HistoryFile::head);
    }

    private static String head(InputStream in) throws IOException {
        in.mark(HEAD_BYTES);
        String head = new String(in.readNBytes(HEAD_BYTES - 1), StandardCharsets.UTF_8);
        in.reset();
        return head;
    }

    private interface Reader<T> {
        T read(InputStream in) throws IOException;
    }

    private static <T> T opened(Path file, Reader<T> reader) {
        try (InputStream in = new BufferedInputStream(SavedText.open(file), HEAD_BYTES)) {
            return reader.read(in);
        } catch (NoSuchFileException e) {
            throw new HarnessFailure("There is no history " + file + ".", e);
        } catch (CharacterCodingException e) {
            throw new HarnessFailure(file + " cannot be read: it is neither UTF-8 nor UTF-16. Save it as UTF-8.", e);
        } catch (EOFException e) {
            throw new HarnessFailure(file + " cannot be read: the compressed file has no end.", e);
        } catch (IOException e) {
            throw new HarnessFailure(file + " cannot be read: " + e.getMessage(), e);
        }
    }

    private static Recording read(Path file, Format format, InputStream in) throws IOException {
        if (format == Format.MINOS) return own(file);
        Pairs pairs = new Pairs(file.toString());
        if (format == Format.JEPSEN_LOG) {
            // Other lines of a log may hold any bytes.
            JepsenLog.read(new BoundedText(new InputStreamReader(in, StandardCharsets.UTF_8), pairs), pairs);
        } else if (format == Format.EDN) {
            BoundedText text = text(in, pairs);
            BufferedReader reader = new BufferedReader(text);
            EdnHistory.read(reader, text, skipTitles(reader, pairs), pairs);
        } else if (EtcdReport.begins(head(in))) {
            return readReport(file);
        } else {
            readJson(in, pairs, (line, event) -> JepsenEvents.accept(line, event, pairs));
        }
        return pairs.recording(format);
    }

    /** Gives on each object of a JSON file. */
    static void readJson(Path file, Pairs pairs, JsonHistory.Events events) {
        opened(file, in -> {
            readJson(in, pairs, events);
            return pairs;
        });
    }

    private static void readJson(InputStream in, Pairs pairs, JsonHistory.Events events) throws IOException {
        BoundedText text = text(in, pairs);
        BufferedReader reader = new BufferedReader(text);
        JsonHistory.read(reader, text, skipTitles(reader, pairs), pairs, events);
    }

    private static BoundedText text(InputStream in, Pairs pairs) {
        return new BoundedText(new InputStreamReader(in, StandardCharsets.UTF_8.newDecoder()), pairs);
    }

    private static Recording own(Path file) {
        History history = HistoryReader.read(file);
        boolean torn = history.run().has(HistoryReader.CUT_OFF_LINE);
        List<String> remarks = new ArrayList<>(torn ? List.of(Recording.TRUNCATED) : List.of());
        if (RunEnd.whyUnfinished(history).isPresent()) remarks.add(Recording.UNFINISHED_RUN);
        return new Recording(file.toString(), Format.MINOS, MinosHistory.read(history), remarks);
    }

    /** What a person may have written above the history. @return how many lines it took */
    private static long skipTitles(BufferedReader reader, Pairs pairs) throws IOException {
        long titles = 0;
        boolean inTitle = false;
        StringBuilder title = new StringBuilder();
        for (int skipped = 0; skipped < HEAD_BYTES; skipped++) {
            reader.mark(1);
            int c = reader.read();
            if (c < 0 || !inTitle && Format.begins((char) c)) {
                reader.reset();
                return titles;
            }
            title.append((char) c);
            if (c == '\n') {
                titles++;
                if (LIKE_AN_EVENT.matcher(title).find()) throw pairs.wrong(titles, "this looks like an event, but something stands before its {");
                title.setLength(0);
            }
            inTitle = c != '\n' && (inTitle || c != ' ' && c != '\t');
        }
        throw pairs.wrong(titles + 1, "no event begins in the first 64 KiB");
    }

    private static Recording readReport(Path file) {
        EtcdReport.Content report = EtcdReport.read(file, (each, objects) -> {
            Pairs place = new Pairs(each.toString());
            readJson(each, place, (line, object) -> {
                place.skipEvent();
                try {
                    objects.accept(object, line);
                } catch (IllegalArgumentException e) {
                    throw place.wrong(line, String.valueOf(e.getMessage()));
                }
            });
            return place.remarks();
        });
        Pairs all = new Pairs(report.place().toString());
        report.remarks().forEach(all::remark);
        report.steps().forEach(step -> all.accept(new Pairs.Line(step.line(), -1, step.process(), step.type(), step.f(),
                null, step.value(), step.error(), step.nanos(), null, false)));
        return all.recording(Format.JSON);
    }
}
