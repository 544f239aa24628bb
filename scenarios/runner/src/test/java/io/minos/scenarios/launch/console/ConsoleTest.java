package io.minos.scenarios.launch.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ConsoleTest {
    private static String printed(String text, Charset charset) {
        var bytes = new ByteArrayOutputStream();
        PrintWriter console = Console.on(bytes, charset);
        console.print(text);
        console.flush();
        return bytes.toString(charset);
    }

    @Test
    void utf_8_has_every_character() {
        assertThat(printed("read → 2 … für 木 🙂", StandardCharsets.UTF_8)).isEqualTo("read → 2 … für 木 🙂");
    }

    @Test
    void what_a_charset_has_not_is_spelled_in_ascii() {
        assertThat(printed("read → 2 … 35 µs, x ≠ 3", StandardCharsets.US_ASCII))
                .isEqualTo("read -> 2 ... 35 us, x != 3");
        assertThat(printed("für → 35 µs", StandardCharsets.ISO_8859_1)).isEqualTo("für -> 35 µs");
    }

    @Test
    void a_drawing_stays_in_line() {
        String drawn = "├─ #3 read x → missing ─┤ ├┄ #4 a long one… ┄▶ ├─ x ≠ 3 ─✗";
        assertThat(printed(drawn, StandardCharsets.US_ASCII))
                .isEqualTo("|- #3 read x > missing -| |. #4 a long one~ .> |- x # 3 -x")
                .hasSameSizeAs(drawn);
    }

    @Test
    void what_has_no_spelling_is_a_number() {
        assertThat(printed("木 🙂 ␛[31m", StandardCharsets.US_ASCII)).isEqualTo("\\u6728 \\u1f642 \\u001b[31m");
    }
}
