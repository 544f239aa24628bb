package io.minos.checker.judge;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.verdict.Judgement;
import io.minos.format.output.Artifacts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** {@code result.json}. */
public final class JudgementFile {
    private static final ObjectMapper JSON = new ObjectMapper(BoundedJson.factory()).enable(SerializationFeature.INDENT_OUTPUT).disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    private JudgementFile() {}

    public static void write(Judgement judgement, Path file) throws IOException {
        Artifacts.replace(file, toJson(judgement));
    }

    public static String toJson(Judgement judgement) {
        try {
            return JSON.writeValueAsString(judgement) + "\n";
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @throws HarnessFailure one line, if there is no such file, or it is no judgement of a version this Minos reads */
    public static Judgement read(Path file) {
        try {
            Judgement judgement = BoundedJson.read(JSON, file, Judgement.class);
            if (judgement.formatVersion() < 1 || judgement.formatVersion() > Judgement.FORMAT_VERSION) {
                throw new HarnessFailure(file + " has result format " + judgement.formatVersion() + "; this Minos reads 1 to " + Judgement.FORMAT_VERSION + ".");
            }
            if (judgement.verdict() == null || judgement.availability() == null || judgement.counts() == null) { // whatever its type says, a file may lack them
                throw new HarnessFailure(file + " is not a result file: it lacks a verdict, the availability or the counts.");
            }
            return judgement;
        } catch (NoSuchFileException e) {
            throw new HarnessFailure("There is no " + file + ".", e);
        } catch (JsonProcessingException e) {
            throw new HarnessFailure(file + " is not a result file: " + e.getOriginalMessage().lines().findFirst().orElse(""), e);
        } catch (IOException e) {
            throw new HarnessFailure(file + " cannot be read: " + e.getMessage(), e);
        }
    }
}
