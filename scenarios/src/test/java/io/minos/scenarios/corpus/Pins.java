package io.minos.scenarios.corpus;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The file of what the corpus must give. Each test has a section, so that it can be rewritten alone. */
final class Pins {
    private static final Path FILE = CorpusEntry.CORPUS.resolve("pins.txt");
    private static final String HEADING = "== ";
    private static final String PREFACE = """
            # What Minos must make of the archives in this directory. CorpusTest rewrites this file with -Drewrite=true.
            # "stored" is what Minos reads in a run's result.json. Below "recheck", a line with - is one that the stored
            # result has and the new one lacks, and a line with + is the opposite.
            """;

    private Pins() {}

    static synchronized void require(String section, List<String> lines) throws IOException {
        Map<String, List<String>> sections = sections();
        if (Boolean.getBoolean("rewrite")) {
            sections.put(section, lines);
            var text = new StringBuilder(PREFACE);
            sections.forEach((name, own) -> text.append("\n" + HEADING + name + "\n" + String.join("\n", own) + "\n"));
            Files.writeString(FILE, text);
        }
        assertThat(lines)
                .as("%s in %s; if the change is intended, run this test with -Drewrite=true", section, FILE)
                .containsExactlyElementsOf(sections.getOrDefault(section, List.of()));
    }

    static synchronized Map<String, List<String>> sections() throws IOException {
        Map<String, List<String>> sections = new TreeMap<>();
        List<String> lines = new ArrayList<>();
        for (String line : Files.readAllLines(FILE)) {
            if (line.startsWith(HEADING)) {
                lines = new ArrayList<>();
                sections.put(line.substring(HEADING.length()), lines);
            } else if (!line.isEmpty()) {
                lines.add(line);
            }
        }
        return sections;
    }
}
