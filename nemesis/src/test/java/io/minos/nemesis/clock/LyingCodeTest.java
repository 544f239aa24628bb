package io.minos.nemesis.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.Exec;
import io.minos.nemesis.testkit.Prerequisites;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LyingCodeTest {
    private static final int INSTRUCTION = 26;

    @TempDir
    Path directory;

    @ParameterizedTest
    @Tag("programs")
    @ValueSource(strings = {"x86_64", "aarch64"})
    void the_bytes_are_what_the_assembler_makes_of_the_instructions(String processor) throws IOException {
        String tools = processor + "-linux-gnu-";
        Prerequisites.assumePrograms(tools + "as", tools + "objcopy");
        boolean isIntel = processor.equals("x86_64");
        LyingCode code = isIntel ? LyingCode.X86_64 : LyingCode.AARCH64;
        String source = code.listing()
                .lines()
                .map(line -> line.endsWith(":") ? line : line.substring(INSTRUCTION))
                .collect(Collectors.joining("\n", isIntel ? ".intel_syntax noprefix\n" : "", "\n"));
        Path file = Files.writeString(
                directory.resolve("code.s"), source + "since: .quad 0\ngained: .quad 0\nby: .quad 0\n");
        Exec.of(tools + "as", file.toString(), "-o", file + ".o").output();
        Exec.of(tools + "objcopy", "-O", "binary", "-j", ".text", file + ".o", file + ".bin")
                .output();

        assertThat(Files.readAllBytes(Path.of(file + ".bin"))).isEqualTo(code.telling(new Lie(Duration.ZERO, 0, 0)));
    }

    @Test
    void a_lie_is_the_time_and_so_much_more_and_a_part_of_each_second() {
        var lie = new Lie(Duration.ofSeconds(-2), 100_000, 1_000_000_000_000L);
        assertThat(lie.told(1_000_000_000_000L)).isEqualTo(998_000_000_000L);
        assertThat(lie.told(1_010_000_000_000L)).isEqualTo(1_009_000_000_000L);
    }
}
