package io.minos.scenarios.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class YamlTreeTest {
    private static final String PLAIN = """
            name: mine
            workloads:
              - {kind: set}
            faults:
              - {kind: pause, target: n3, at: 2s, for: 1s}
              - {kind: kill, target: n3, at: 5s, for: 1s}
            """;

    static Stream<String> spellings() {
        return Stream.of(
                PLAIN.replaceFirst("n3", "&follower n3").replace("kill, target: n3", "kill, target: *follower"),
                PLAIN.replace("- {kind: pause", "- &first {kind: pause")
                        .replace("{kind: kill, target: n3, at: 5s, for: 1s}", "{kind: kill, <<: *first, at: 5s}"),
                PLAIN.replace("kill, target: n3, at: 5s", "kill, <<: [{at: 5s}, {at: 7s, target: n3}]"),
                PLAIN.replace("\n", "\r"),
                PLAIN.replace("\n", "\r\n"),
                "---\n" + PLAIN + "---\n");
    }

    @ParameterizedTest
    @MethodSource("spellings")
    void a_scenario_is_the_same_however_it_is_spelt(String yaml) {
        assertThat(ScenarioFile.parse("f", yaml)).isEqualTo(ScenarioFile.parse("f", PLAIN));
    }

    @Test
    void scalars_are_what_jackson_makes_of_them() throws IOException {
        String yaml =
                "{a: yes, b: 'yes', c: 1_000, d: 0x10, e: 1.50, f: ~, g: , h: 2026-01-31, i: Off, j: 1:30, k: !!str 5, l: 010}";

        assertThat(ScenarioFile.tree("f", yaml))
                .isEqualTo(YAMLMapper.builder().build().readTree(yaml));
    }

    @Test
    void a_no_break_space_within_quotes_stays() {
        assertThat(ScenarioFile.tree("f", "😀: &a '1\u00a0km'").path("😀").asText())
                .isEqualTo("1\u00a0km");
    }

    static Stream<Arguments> mistakes() {
        StringBuilder doubling = new StringBuilder("a0: &a0 [x, x]\n");
        for (int i = 1; i < 40; i++) {
            doubling.append("a%d: &a%d [*a%d, *a%d]\n".formatted(i, i, i - 1, i - 1));
        }
        return Stream.of(
                Arguments.of(
                        PLAIN.replace("  - {kind: set}", "\t- {kind: set}"),
                        "f line 3, column 1: is not YAML: the line has a tab"),
                Arguments.of("```yaml\n" + PLAIN + "```\n", "f line 1, column 1: is not YAML"),
                Arguments.of(PLAIN.replace(' ', '\u00a0'), "f"),
                Arguments.of(PLAIN.replace("set", "sett").replace('\n', '\r'), "f line 3, column 6: workloads[0].kind"),
                Arguments.of(PLAIN.replace("n3", "*hunter2"), "f line 5, column 27: is not YAML: no &anchor"),
                Arguments.of(
                        PLAIN + "limits: {<<: {newLeadr: 1s}}", "f line 7, column 15: limits.newLeadr is not a field"),
                Arguments.of(PLAIN + "limits: {<<: 5}", "f line 7, column 14: is merged by <<"),
                Arguments.of(PLAIN + "---\nrate: 5", "f line 8, column 1: a second YAML document"),
                Arguments.of(PLAIN + "rate: \u0007", "f line 7: is not YAML: it has the control character U+0007"),
                Arguments.of("faults: &f [*f]", "f line 1, column 9: contains an alias of itself"),
                Arguments.of(doubling.toString(), "f: its aliases expand to more than 100000 values"),
                Arguments.of("[".repeat(10_000), "f line 1, column 51: is nested more than 50 levels deep"),
                Arguments.of(PLAIN.replace("mine", "m".repeat(3_000)), "f: name must have at most 200 characters"),
                Arguments.of("# nothing yet\n", "f: is empty"),
                Arguments.of(PLAIN + "timeout: 99999999999h", "f line 7, column 1: timeout must be a duration"),
                Arguments.of(PLAIN + "rate: 1e999", "f line 7, column 1: rate must be a number such as 200, or max"),
                Arguments.of(PLAIN + "rate: " + "x".repeat(50_000), "f line 7, column 1: rate must be a number"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("mistakes")
    void a_refusal_is_one_short_line_with_the_cause(String yaml, String why) {
        assertThatThrownBy(() -> ScenarioFile.parse("f", yaml))
                .isInstanceOf(ScenarioException.class)
                .message()
                .startsWith(why)
                .hasLineCount(1)
                .hasSizeLessThan(1_600)
                .doesNotContain("hunter2");
    }

    @Test
    void a_large_file_is_refused_unread(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("large.yaml"), PLAIN + "#".repeat(1 << 20));

        assertThatThrownBy(() -> ScenarioFile.read(file)).hasMessageContaining("is larger than 1 MiB");
    }

    @Test
    void a_command_may_have_a_very_long_word() {
        String word = "x'y z'".repeat(20_000);

        assertThat(Template.words("serve " + word)).containsExactly("serve", word.replace("'", ""));
    }
}
