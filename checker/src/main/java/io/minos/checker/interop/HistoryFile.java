package io.minos.checker.interop;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.SavedText;
import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a history of any {@link Format}, as {@linkplain SavedText it was saved}. */
public final class HistoryFile {
    /** Enough for the lines that may come before the first one that tells the format. */
    private static final int HEAD_BYTES = 1 << 16;

    private HistoryFile() {}

    /**
     * @param given null: found out by the content
     * @throws HarnessFailure one line, with the number of the line where there is one
     */
    public static Recording read(Path file, @Nullable Format given) {
        return opened(file, in -> read(file, given == null ? format(file, in) : given, in));
    }

    /**
     * What a file is written in, by its content.
     *
     * @throws HarnessFailure one line, if it cannot be read or is like none
     */
    public static Format format(Path file) {
        return opened(file, in -> format(file, in));
    }

    private static Format format(Path file, InputStream in) throws IOException {
        in.mark(HEAD_BYTES);
        String head = new String(in.readNBytes(HEAD_BYTES - 1), StandardCharsets.UTF_8);
        in.reset();
        return Format.of(file.toString(), head);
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
            JepsenLog.read(in, pairs);
        } else {
            BufferedReader reader = new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_8.newDecoder()));
            long titles = skipTitles(reader);
            if (format == Format.JSON) JsonHistory.read(reader, titles, pairs);
            else EdnHistory.read(reader, titles, pairs);
        }
        return pairs.recording(format);
    }

    private static Recording own(Path file) {
        History history = HistoryReader.read(file);
        boolean torn = history.run().has(HistoryReader.CUT_OFF_LINE);
        return new Recording(file.toString(), Format.MINOS, MinosHistory.read(history), torn ? List.of("its last line is cut off and left out") : List.of());
    }

    /** What a person may have written above the history. @return how many lines it took */
    private static long skipTitles(BufferedReader reader) throws IOException {
        long titles = 0;
        while (true) {
            reader.mark(HEAD_BYTES);
            int first = reader.read();
            while (first == ' ' || first == '\t') first = reader.read();
            reader.reset();
            if (first < 0 || Format.begins((char) first)) return titles;
            reader.readLine();
            titles++;
        }
    }
}
