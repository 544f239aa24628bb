package io.minos.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Parameter;
import io.minos.scenarios.cli.internal.setup.FaultMatrix;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The tables of docs/faults.md, and {@code minos faults}, say what the code does. */
class FaultsPageTest {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final int KIND_CELLS = 3;

    /** The cells of each row of a table. */
    private static Stream<List<String>> rows() {
        return Manual.text(Manual.ROOT.resolve("docs").resolve("faults.md")).lines().filter(line -> line.startsWith("| "))
                .map(line -> Stream.of(line.substring(1, line.lastIndexOf('|')).split("(?<!\\\\)\\|", -1)).map(String::strip).toList());
    }

    private static List<String> code(String cell) {
        return CODE.matcher(cell).results().map((MatchResult found) -> found.group(1)).toList();
    }

    private static List<List<String>> rows(FaultKind kind, boolean evidence) {
        return rows().filter(row -> evidence == row.size() > KIND_CELLS && code(row.get(0)).contains(kind.text())).toList();
    }

    @ParameterizedTest
    @EnumSource
    void a_kind_has_one_row_with_its_parameters_and_their_defaults(FaultKind kind) {
        assertThat(rows(kind, false)).as("rows of %s", kind.text()).hasSize(1);
        List<String> row = rows(kind, false).get(0);
        List<String> said = code(row.get(2));

        assertThat(said).as("parameters of %s", kind.text()).containsAll(kind.parameters().stream().map(FaultsPageTest::text).toList());
        assertThat(said.stream().filter(text -> text.contains(": ")).map(text -> text.substring(0, text.indexOf(':')))).isSubsetOf(kind.parameters().stream().map(Parameter::name).toList());
    }

    private static String text(Parameter<?> parameter) {
        return parameter.name() + (parameter.otherwise().isEmpty() ? "" : ": " + parameter.otherwise());
    }

    @Test
    void what_real_runs_have_says_how_it_proves_itself() {
        assertThat(Stream.of(FaultKind.values())).allSatisfy(kind -> assertThat(rows(kind, true)).as("evidence of %s", kind.text()).isNotEmpty());
    }

    @ParameterizedTest
    @EnumSource
    void the_example_of_a_kind_works_when_it_is_pasted(FaultKind kind) {
        var out = new StringWriter();
        int code = Main.execute(new String[] {"faults", kind.text()}, new PrintWriter(out), new PrintWriter(out));

        assertThat(code).as(out.toString()).isZero();
        String example = out.toString().substring(out.toString().indexOf("\nfaults:"));
        assertThat(ScenarioFile.parse("pasted", "name: pasted\nworkloads: [{kind: register}]" + example).faults()).containsExactly(kind.example());
    }

    /** With {@code -Drewrite=true} it writes the table into the page. */
    @Test
    void the_page_has_the_matrix_that_the_declarations_give() throws IOException {
        Path page = Manual.ROOT.resolve("docs").resolve("faults.md");
        String matrix = FaultMatrix.of(Stores.all().stream().filter(kind -> !kind.name().equals("toy")).toList());
        String text = Files.readString(page);
        String expected = text.substring(0, text.lastIndexOf("```text\n")) + "```text\n" + matrix + "```\n";
        if (Boolean.getBoolean("rewrite")) {
            Files.writeString(page, expected);
        }
        assertThat(Files.readString(page)).as("run this test with -Drewrite=true").isEqualTo(expected);
    }

    @Test
    void the_command_lists_every_kind_and_knows_no_others() {
        var out = new StringWriter();
        assertThat(Main.execute(new String[] {"faults"}, new PrintWriter(out), new PrintWriter(out))).isZero();
        assertThat(FaultKind.values()).allSatisfy(kind -> assertThat(out.toString()).contains("\n  " + kind.text() + " ").contains(kind.deed().substring(0, kind.deed().indexOf(' '))));
        assertThat(Main.execute(new String[] {"faults", "earthquake"}, new PrintWriter(out), new PrintWriter(out))).isEqualTo(Main.USAGE);
    }

    @ParameterizedTest
    @EnumSource
    void a_kind_says_what_happens_in_one_sentence(FaultKind kind) {
        assertThat(kind.deed()).as(kind.text()).matches("\\p{Lu}[^.]+\\.").hasSizeLessThan(110);
    }
}
