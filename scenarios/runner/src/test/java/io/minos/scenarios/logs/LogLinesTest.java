package io.minos.scenarios.logs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogLinesTest {
    @TempDir
    Path directory;

    private List<String> lines(byte[]... parts) throws IOException {
        Path file = directory.resolve("n1.log");
        try (OutputStream out = Files.newOutputStream(file)) {
            for (byte[] part : parts) {
                out.write(part);
            }
        }
        return lines(file);
    }

    private static List<String> lines(Path file) {
        try (Stream<String> lines = LogLines.of(file)) {
            return lines.toList();
        }
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] latin1(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    @Test
    void each_line_is_read_as_what_it_is() throws Exception {
        assertThat(lines(utf8("größer → 日本\n"), latin1("größer\n"), utf8("\nЖ\r\nlast €")))
                .containsExactly("größer → 日本", "größer", "", "Ж", "last €");
    }

    @Test
    void an_endless_line_is_cut_between_two_characters_and_the_next_one_is_whole() throws Exception {
        byte[] part = utf8("€".repeat(1 << 20));

        List<String> lines = lines(utf8("xy"), part, part, part, utf8("\nnext\n"));

        assertThat(lines).hasSize(2).last().isEqualTo("next");
        assertThat(lines.get(0)).matches("xy€+").hasSize(2 + (LogLines.BYTES_MAX - 2) / 3);
    }

    @Test
    void rubbish_is_lines_too() throws Exception {
        byte[] rubbish = new byte[1 << 20];
        new Random(7).nextBytes(rubbish);

        assertThat(lines(rubbish))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(line.length()).isLessThanOrEqualTo(LogLines.BYTES_MAX));
        Arrays.fill(rubbish, (byte) 0);
        assertThat(lines(rubbish)).hasSize(1);
    }

    @Test
    void a_packed_log_is_read_and_a_damaged_one_is_named() throws Exception {
        Path file = directory.resolve("n1.log.gz");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            out.write(utf8("größer\nsmaller\n"));
        }
        assertThat(lines(file)).containsExactly("größer", "smaller");

        byte[] packed = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(packed, packed.length - 9));
        assertThatThrownBy(() -> lines(file))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining("n1.log.gz");
    }
}
