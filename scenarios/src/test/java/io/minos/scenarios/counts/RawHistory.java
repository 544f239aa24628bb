package io.minos.scenarios.counts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** The lines of a history as plain JSON. It uses no code of Minos, so that it cannot share a mistake with it. */
record RawHistory(List<JsonNode> lines) {
    static RawHistory read(Path file) throws IOException {
        try (var in = new GZIPInputStream(Files.newInputStream(file))) {
            return new RawHistory(new ObjectMapper()
                    .readerFor(JsonNode.class)
                    .<JsonNode>readValues(in)
                    .readAll());
        }
    }

    RawHistory where(Predicate<JsonNode> wanted) {
        return new RawHistory(lines.stream().filter(wanted).toList());
    }

    /** Keeps the lines whose text at a JSON pointer matches a regular expression. */
    RawHistory where(String pointer, String regex) {
        return where(line -> line.at(pointer).asText().matches("(?s)" + regex));
    }

    RawHistory f(String regex) {
        return where("/f", regex);
    }

    RawHistory type(String regex) {
        return where("/type", regex);
    }

    RawHistory ok(String f) {
        return f(f).type("ok");
    }

    /** Keeps the lines of clients' requests. A watch is a stream, and no operation. */
    RawHistory operations() {
        return where("/process", "\\d+").f("(?!watch).*");
    }

    /** Keeps the requests whose first key, or whose prefix, is in one of these areas, such as {@code "r|c"}. */
    RawHistory area(String regex) {
        return where(line -> Stream.of("/value/key", "/value/prefix", "/value/ops/0/1")
                .anyMatch(pointer -> line.at(pointer).asText().matches("(?s)(" + regex + ")/.*")));
    }

    RawHistory serializable(boolean wanted) {
        return where(line -> line.at("/value/serializable").asBoolean() == wanted);
    }

    /** Keeps the transactions that write, or those that only read. */
    RawHistory writing(boolean wanted) {
        return where(line -> line.at("/value/ops").toString().contains("[\"w\",") == wanted);
    }

    /** Returns the elements of the arrays at a pointer, as lines of their own. */
    RawHistory elements(String pointer) {
        return new RawHistory(
                lines.stream().flatMap(line -> line.at(pointer).valueStream()).toList());
    }

    Set<String> texts(String pointer) {
        return lines.stream().map(line -> line.at(pointer).asText()).collect(Collectors.toSet());
    }

    long distinct(String pointer) {
        return texts(pointer).size();
    }

    long count() {
        return lines.size();
    }
}
