package io.minos.checker.check.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class AsciiLiteralTest {
    private final SplittableRandom random = new SplittableRandom(1);

    @Test
    void it_agrees_with_contains() {
        for (int i = 0; i < 3_000; i++) {
            String text = drawn("ab", 7);
            String line = drawn("aabbcá", 40); // The last letter has the low bits of the first.

            assertThat(new AsciiLiteral(text).isIn(line))
                    .as("%s in %s", text, line)
                    .isEqualTo(line.contains(text));
        }
    }

    private String drawn(String letters, int lengthMax) {
        var text = new StringBuilder();
        random.ints(random.nextInt(lengthMax), 0, letters.length()).forEach(at -> text.append(letters.charAt(at)));
        return text.toString();
    }
}
