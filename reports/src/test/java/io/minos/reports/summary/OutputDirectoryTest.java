package io.minos.reports.summary;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OutputDirectoryTest {
    @TempDir
    Path path;

    private final List<String> warnings = new ArrayList<>();

    @Test
    void it_replaces_and_deletes_what_it_has_written() throws IOException {
        new OutputDirectory(path).write("junit.xml", "first", warnings::add);
        new OutputDirectory(path).write("junit.xml", "second", warnings::add);
        assertThat(path.resolve("junit.xml")).hasContent("second");

        new OutputDirectory(path).withdraw(List.of("junit.xml"));

        assertThat(path.resolve("junit.xml")).doesNotExist();
        assertThat(warnings).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_users_file_stays_also_where_minos_had_one_of_that_name(boolean wasOwn) throws IOException {
        var out = new OutputDirectory(path);
        if (wasOwn) out.write("summary.md", "of Minos", warnings::add);
        Files.writeString(path.resolve("summary.md"), "mine");

        out.write("summary.md", "again", warnings::add);
        out.withdraw(List.of("summary.md"));

        assertThat(path.resolve("summary.md")).hasContent("mine");
        assertThat(warnings).singleElement().asString().contains("summary.md stays");
    }
}
