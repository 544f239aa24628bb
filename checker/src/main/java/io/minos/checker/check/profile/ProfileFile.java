package io.minos.checker.check.profile;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.SavedText;
import io.minos.format.FileValue;
import io.minos.format.YamlTree;
import io.minos.format.output.Secrets;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the YAML of a profile. Every plain value is text, so that the version 3.10 stays what it is. */
final class ProfileFile {
    /** Every history has a copy of the profile in its first line. */
    private static final int BYTES_MAX = 256 * 1024;

    private static final int TEXT_MAX = 1_000;

    private ProfileFile() {}

    static FileValue read(URL url) {
        boolean isFile = url.getProtocol().equals("file");
        String file = isFile ? URI.create(url.toString()).getPath() : url.toString();
        try (InputStream in = isFile ? SavedText.open(Path.of(file)) : url.openStream()) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) throw complaint(file, "", "is larger than 256 KiB; shorten it");
            String yaml = new String(bytes, StandardCharsets.UTF_8);
            FileValue top = FileValue.top(
                    file,
                    YamlTree.readAsWritten(file, yaml, ProfileException::new),
                    (name, path, what) -> complaint(
                            name
                                    + YamlTree.line(yaml, path)
                                            .map(line -> " line " + line)
                                            .orElse(""),
                            path,
                            what));
            if (checkedLength(top) > BYTES_MAX) throw top.wrong("is larger than 256 KiB with its aliases; shorten it");
            Secrets.learn(top.node().path("settings"));
            return top;
        } catch (IOException e) {
            throw complaint(file, "", "cannot be read; check its name and permissions");
        }
    }

    /** A later version of Minos may have written keys into a history's copy that this version does not know. */
    static FileValue ofCopy(JsonNode copy) {
        return new FileValue("The profile in the history's first line", "", copy, ProfileFile::complaint, true);
    }

    private static ProfileException complaint(String place, String path, String what) {
        return new ProfileException(place + ": " + (path.isEmpty() ? "the profile" : path) + " " + what);
    }

    /** Returns the length of all texts in a value, and refuses a text that is missing or too long. */
    private static int checkedLength(FileValue value) {
        JsonNode node = value.node();
        if (node.isNull()) throw value.wrong("has no value; give it one, or remove it");
        if (node.asText().length() > TEXT_MAX) throw value.wrong("is longer than 1,000 characters; shorten it");
        Stream<FileValue> inner = node.isArray()
                ? IntStream.range(0, node.size()).mapToObj(value::element)
                : node.propertyStream().map(entry -> value.entry(entry.getKey()));
        return node.asText().length()
                + inner.mapToInt(ProfileFile::checkedLength).sum();
    }
}
