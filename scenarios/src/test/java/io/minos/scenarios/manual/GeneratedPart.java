package io.minos.scenarios.manual;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A part of a page that is generated from the code, between two marks. {@code -Drewrite=true} writes it. */
final class GeneratedPart {
    private GeneratedPart() {}

    static void assertGenerated(Path page, String part, String content) throws IOException {
        String text = Files.readString(page);
        String mark = "<!-- generated: " + part + " -->\n";
        assertThat(text).contains(mark);
        int from = text.indexOf(mark) + mark.length();
        String expected = text.substring(0, from) + content + "\n" + text.substring(text.indexOf("<!-- end -->", from));
        if (Boolean.getBoolean("rewrite")) {
            Files.writeString(page, expected);
        }
        assertThat(page).as("run this test with -Drewrite=true").hasContent(expected);
    }
}
