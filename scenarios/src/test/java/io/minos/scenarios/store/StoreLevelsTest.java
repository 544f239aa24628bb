package io.minos.scenarios.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.Cli;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(240)
class StoreLevelsTest {
    @TempDir
    Path directory;

    private final StringWriter out = new StringWriter();

    /** A client that is interrupted in a cycle of locks spins inside H2 for as long as the database is open. */
    @AfterEach
    void closeTheDatabase() throws SQLException {
        try (var database = DriverManager.getConnection("jdbc:h2:mem:levels");
                var statement = database.createStatement()) {
            statement.execute("SHUTDOWN IMMEDIATELY");
        }
    }

    private int levels(String line) {
        return Cli.execute(
                ("levels " + line.replace("@", directory + "/")).split(" "),
                new PrintWriter(out),
                new PrintWriter(out));
    }

    @Test
    @Tag("long")
    void each_level_has_a_row_and_the_exit_code_is_the_worst_verdict() throws IOException {
        Files.writeString(directory.resolve("boastful.yaml"), """
                levels: {read-uncommitted: read-committed, read-committed: read-committed}
                session: [SET LOCK_TIMEOUT 50]
                """);

        int exit = levels("--attach jdbc:h2:mem:levels;DB_CLOSE_DELAY=-1 --set dialect=@boastful.yaml --set think-ms=10"
                + " --set rollback-percent=30 --time-limit 2s --seed 1 --out @runs");

        assertThat(exit).as(out.toString()).isEqualTo(Verdict.INVALID.exitCode());
        assertThat(out.toString())
                .containsPattern("isolation +G0 +G1a ")
                .containsPattern("read-uncommitted +- +seen ")
                .containsPattern("read-uncommitted +read-uncommitted +read-committed +INVALID +[1-9]")
                .contains("\n  read-committed ", "read-uncommitted is INVALID: ", "no proof");
        assertThat(directory.resolve("runs/read-committed/result.json"))
                .content()
                .contains("isolation=read-committed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --json                                          | needs a history file
            --target reference                              | reference has no setting isolation
            @run --target reference                         | --target is for a store
            @run --set tables=1                             | --set is for a store
            --target reference --model predicate            | are for a file
            --attach jdbc:h2:mem:a --nodes 2                | --attach excludes
            --attach jdbc:h2:mem:a --set isolation=snapshot | allowed are read-uncommitted
            """)
    void a_wrong_command_is_one_line(String line, String complaint) {
        assertThat(levels(line)).as(out.toString()).isEqualTo(Cli.USAGE);
        assertThat(out.toString()).contains(complaint).hasLineCount(1);
    }
}
