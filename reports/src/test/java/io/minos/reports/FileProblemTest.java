package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileProblemTest {
    @TempDir
    Path directory;

    private static void says(ThrowingCallable work, Path file, String reason) {
        assertThat(FileProblem.in(catchThrowable(work))).hasValue(file + ": " + reason);
    }

    @Test
    void what_the_file_system_refuses_has_a_reason() throws IOException {
        Path file = Files.writeString(directory.resolve("file"), "");
        says(
                () -> Files.readString(directory.resolve("nothing")),
                directory.resolve("nothing"),
                "there is no such file");
        says(
                () -> Files.writeString(directory.resolve("no/such/file"), ""),
                directory.resolve("no/such/file"),
                "there is no directory " + directory.resolve("no/such"));
        says(() -> Files.createDirectory(file), file, "it exists already");
        says(() -> Files.newDirectoryStream(file), file, "it is not a directory");
        says(() -> Files.delete(directory), directory, "the directory is not empty");
    }

    @Test
    void causes_count_too() {
        var denied = new AccessDeniedException("/locked/x");
        assertThat(FileProblem.in(new IllegalStateException("no report", new UncheckedIOException(denied))))
                .hasValue("/locked/x: permission denied");
    }

    @Test
    void the_systems_own_reason_is_kept() {
        assertThat(FileProblem.in(new FileSystemException("runs", null, "Read-only file system")))
                .hasValue("runs: Read-only file system");
    }

    @Test
    void other_failures_are_no_problem_with_a_file() {
        assertThat(FileProblem.in(new IOException("Connection refused"))).isEmpty();
    }
}
