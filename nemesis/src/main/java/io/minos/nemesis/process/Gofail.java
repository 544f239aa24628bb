package io.minos.nemesis.process;

import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.OptionalInt;

/**
 * A program's failpoints, by the HTTP API that gofail builds into it.
 *
 * @param uri {@code http://}, and what the program's variable {@code GOFAIL_HTTP} says
 */
public record Gofail(URI uri) {
    /** @throws IOException nobody answers there, there is no such failpoint, or it does not take this term */
    public void enable(String name, String term) throws IOException {
        HttpAnswer answer = HttpAnswer.to("PUT", uri.resolve("/" + name), term);
        if (!answer.isGood()) {
            throw new IOException("failpoint " + name + " does not take " + term + ": " + answer.text());
        }
    }

    /** Returns how often the term was carried out since it was enabled; empty if gofail answers without a count. */
    public OptionalInt count(String name) throws IOException {
        HttpAnswer answer = HttpAnswer.to("GET", uri.resolve("/" + name + "/count"), "");
        return answer.isGood() && answer.text().matches("\\d{1,9}")
                ? OptionalInt.of(Integer.parseInt(answer.text()))
                : OptionalInt.empty();
    }

    /** Returns the names of all failpoints, in order. gofail lists them as {@code name=terms}, one a line. */
    public List<String> names() throws IOException {
        HttpAnswer answer = HttpAnswer.to("GET", uri.resolve("/"), "");
        return !answer.isGood()
                ? List.of()
                : answer.text()
                        .lines()
                        .filter(line -> line.matches("\\w+=.*"))
                        .map(line -> line.substring(0, line.indexOf('=')))
                        .sorted()
                        .toList();
    }

    /** One that is not enabled stays so. */
    public void disable(String name) throws IOException {
        HttpAnswer.to("DELETE", uri.resolve("/" + name), "");
    }
}
