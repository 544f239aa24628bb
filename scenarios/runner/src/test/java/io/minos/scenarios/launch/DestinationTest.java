package io.minos.scenarios.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.scenarios.scenario.ScenarioException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DestinationTest {
    private static final int TWINS = 32;

    @TempDir
    Path directory;

    private static List<Path> atOnce(Supplier<@Nullable Path> taking) {
        return IntStream.range(0, TWINS)
                .parallel()
                .mapToObj(i -> taking.get())
                .filter(Objects::nonNull)
                .toList();
    }

    @Test
    void runs_of_the_same_second_and_seed_have_a_directory_each() {
        Path runs = directory.resolve("runs");

        assertThat(atOnce(() -> Destination.fresh(runs, "20260101-120000-smoke-7")))
                .hasSize(TWINS)
                .doesNotHaveDuplicates()
                .allMatch(Files::isDirectory)
                .contains(runs.resolve("20260101-120000-smoke-7"), runs.resolve("20260101-120000-smoke-7-2"));
    }

    @Test
    void of_runs_that_are_told_the_same_directory_one_has_it() {
        Path out = directory.resolve("mine");

        assertThat(atOnce(() -> {
                    try {
                        return Destination.empty(out);
                    } catch (ScenarioException e) {
                        assertThat(e).hasMessage(out + " is not empty; give a directory that is new or empty");
                        return null;
                    }
                }))
                .containsExactly(out);
    }

    @Test
    void where_nothing_can_be_written_the_reason_is_said_before_the_work() throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "mine");

        assertThatThrownBy(() -> Destination.empty(file.resolve("run")))
                .isInstanceOf(ScenarioException.class)
                .hasMessageStartingWith("nothing can be written to " + file)
                .hasMessageEndingWith("; give another directory");
        assertThatThrownBy(() -> Destination.fresh(file, "run"))
                .isInstanceOf(ScenarioException.class)
                .hasMessageContaining(file + ": it exists already");
        assertThatThrownBy(() -> Destination.check(directory.resolve("no/such/smaller.yaml")))
                .isInstanceOf(ScenarioException.class)
                .hasMessageEndingWith("there is no directory " + directory.resolve("no/such"));
    }

    @Test
    void a_file_that_can_be_written_is_as_it_was() throws Exception {
        Path file = Files.writeString(directory.resolve("file"), "mine");
        Destination.check(file);
        Destination.check(directory.resolve("new"));

        assertThat(file).hasContent("mine");
        assertThat(directory.resolve("new")).doesNotExist();
    }

    @Test
    void a_link_to_a_directory_is_one() throws Exception {
        Path link = Files.createSymbolicLink(
                directory.resolve("runs"), Files.createDirectory(directory.resolve("large disk")));

        assertThat(Destination.fresh(link, "run")).isDirectory();
    }
}
