package io.minos.scenarios.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Users search the section on UNKNOWN for the reason that they were given, so it must quote the reasons as the code has them. */
class QuotedReasonsTest {
    private static final Pattern QUOTED = Pattern.compile("`([^`]+)`");

    @Test
    void every_reason_in_the_table_occurs_in_the_sources() throws IOException {
        List<String> reasons = Files.readAllLines(Manual.ROOT.resolve("docs/reference/results.md")).stream()
                .dropWhile(line -> !line.equals("## Reasons for UNKNOWN"))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("| `"))
                .flatMap(row -> QUOTED.matcher(row.split("\\|")[1]).results())
                .flatMap(quoted -> Stream.of(quoted.group(1).split("…")))
                .map(String::strip)
                .toList();
        String sources = sourcesOf("checker/src/main/java") + sourcesOf("scenarios/runner/src/main/java");

        assertThat(reasons)
                .hasSizeGreaterThan(30)
                .filteredOn(reason -> !sources.contains(reason))
                .isEmpty();
    }

    /** Returns the text of the files, with adjacent string literals joined. */
    private static String sourcesOf(String directory) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(Manual.ROOT.resolve(directory))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                text.append(Files.readString(file).replaceAll("\"\\s*\\+\\s*\"", ""));
            }
        }
        return text.toString();
    }
}
