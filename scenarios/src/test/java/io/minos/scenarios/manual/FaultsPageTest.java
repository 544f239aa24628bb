package io.minos.scenarios.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.cli.Cli;
import io.minos.scenarios.cli.setup.FaultMatrix;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code minos faults} and the matrix of faults say what the code does. */
class FaultsPageTest {

    @ParameterizedTest
    @EnumSource
    void the_example_of_a_kind_works_when_it_is_pasted(FaultKind kind) {
        var out = new StringWriter();
        int code = Cli.execute(new String[] {"faults", kind.text()}, new PrintWriter(out), new PrintWriter(out));

        assertThat(code).as(out.toString()).isZero();
        assertThat(out.toString()).as("the help in its definition").containsOnlyOnce("\nEvidence: ");
        String example = out.toString().substring(out.toString().indexOf("\nfaults:"));
        assertThat(ScenarioFile.parse("pasted", "name: pasted\nworkloads: [{kind: register}]" + example)
                        .faults())
                .containsExactly(kind.example());
    }

    /** A change of what a store or a place offers shows in this golden file. */
    @Test
    void the_matrix_is_the_one_that_the_declarations_give() throws IOException {
        Path page = Manual.ROOT.resolve("scenarios/src/test/testdata/fault-matrix.txt");
        String expected = FaultMatrix.of(
                Stores.all().stream().filter(kind -> !kind.name().equals("toy")).toList());
        if (Boolean.getBoolean("rewrite")) {
            Files.writeString(page, expected);
        }
        assertThat(Files.readString(page))
                .as("run this test with -Drewrite=true")
                .isEqualTo(expected);
    }

    @Test
    void the_command_lists_every_kind_and_knows_no_others() {
        var out = new StringWriter();
        assertThat(Cli.execute(new String[] {"faults"}, new PrintWriter(out), new PrintWriter(out)))
                .isZero();
        assertThat(FaultKind.values())
                .allSatisfy(kind -> assertThat(out.toString())
                        .contains("\n  " + kind.text() + " ")
                        .contains(kind.deed().substring(0, kind.deed().indexOf(' '))));
        assertThat(Cli.execute(new String[] {"faults", "earthquake"}, new PrintWriter(out), new PrintWriter(out)))
                .isEqualTo(Cli.USAGE);
    }

    @ParameterizedTest
    @EnumSource
    void a_kind_says_what_happens_in_one_sentence(FaultKind kind) {
        assertThat(kind.deed()).as(kind.text()).matches("\\p{Lu}[^.]+\\.").hasSizeLessThan(110);
    }
}
