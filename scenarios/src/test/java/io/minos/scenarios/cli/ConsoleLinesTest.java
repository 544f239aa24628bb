package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user's text stays within the line that quotes it, and is no command for a terminal or a CI runner. */
class ConsoleLinesTest {
    /** Java strings, JSON, EDN and YAML all have these escapes. */
    private static final String ESCAPED = "b\\n::error::x\\rFORGED\\u2028FORGED\\u0085\\u001b[2J ##[error]x\\nFORGED";

    @TempDir
    Path directory;

    private static String printed(int exitCode, Object... arguments) {
        var out = new StringWriter();
        String[] words = List.of(arguments).stream().map(String::valueOf).toArray(String[]::new);
        assertThat(Main.execute(words, new PrintWriter(out), new PrintWriter(out)))
                .as(out::toString)
                .isEqualTo(exitCode);
        assertThat(out.toString()).contains("FORGED").doesNotContain("\u001b", "##[");
        assertThat(out.toString().split("\\R", -1))
                .noneMatch(line -> line.strip().matches("(::|FORGED).*"));
        return out.toString();
    }

    private Path lostElement(String name, String element) throws IOException {
        return Files.writeString(directory.resolve(name), """
                {:type :invoke, :f :add, :value "ELEMENT", :process 0}
                {:type :ok, :f :add, :value "ELEMENT", :process 0}
                {:type :invoke, :f :read, :value nil, :process 1}
                {:type :ok, :f :read, :value ["z"], :process 1}
                """.replace("ELEMENT", element));
    }

    @Test
    void a_value_stays_text() throws IOException {
        Path history = lostElement("set.edn", ESCAPED);
        assertThat(printed(1, "check", history, "--model", "set-full")).contains("added b␊::error::x␍FORGED");
    }

    @Test
    void json_keeps_its_lines_and_its_values() throws IOException {
        String json = printed(1, "check", lostElement("set.edn", ESCAPED), "--model", "set-full", "--json");
        assertThat(new ObjectMapper().readTree(json).toString()).contains("##[error]x\\nFORGED");
        assertThat(json).endsWith("\n");
    }

    @Test
    void the_name_of_a_file_or_a_directory_stays_text() throws IOException {
        Path history = lostElement("a\n::error::x\nFORGED.edn", "a");
        printed(1, "check", history, "--model", "set-full", "--out", directory.resolve("out\nFORGED"));
        printed(Main.USAGE, "recheck", directory.resolve("missing\nFORGED"));
    }

    @Test
    void the_text_of_a_scenario_stays_text() throws IOException {
        Path scenario = Files.writeString(directory.resolve("scenario.yaml"), """
                name: text
                hypothesis: "ESCAPED"
                workloads: [{kind: register}]
                faults: [{kind: command, inject: "echo 'ESCAPED'", heal: "true", at: 1s, for: 1s}]
                """.replace("ESCAPED", ESCAPED));
        assertThat(printed(0, "run", "--dry-run", scenario).lines()).hasSizeGreaterThan(3);
    }
}
