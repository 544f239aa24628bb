package io.minos.scenarios.scenario.compose;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/**
 * A secret or a config whose content is in the Compose file or in a variable. Compose copies such a file into the
 * container when it starts it, and here Minos starts it.
 *
 * @param use its entry in the service, with the mode and the owner
 */
record InlineFile(String target, String content, JsonNode use) {
    private static final int BLOCK_BYTES = 512;
    private static final int CHECKSUM_BYTE = 148;

    void copyInto(ContainerEngine engine, String container) throws IOException {
        ContainerEngine.client(
                        "the copy of " + target,
                        engine.words("cp", "--archive=" + (use.has("uid") || use.has("gid")), "-", container + ":/"))
                .reading(archive())
                .output();
    }

    /** Returns a tar archive in the format pax, whose extended header allows a path of any length. */
    String archive() {
        String path = " path=" + target.replaceFirst("^/+", "") + "\n";
        int digits = Integer.toString(bytes(path)).length();
        int length = bytes(path) + Integer.toString(bytes(path) + digits).length();
        return entry('x', length + path) + entry('0', content) + "\0".repeat(2 * BLOCK_BYTES);
    }

    private String entry(char type, String body) {
        // Newer versions of Compose print a mode as an octal text, and older ones as a number.
        JsonNode mode = use.path("mode");
        String header = padded("file", 100)
                + octal(mode.isNumber() ? mode.asLong() : Long.parseLong(mode.asText("444"), 8), 8)
                + octal(use.path("uid").asLong(), 8) + octal(use.path("gid").asLong(), 8) + octal(bytes(body), 12)
                + octal(Instant.now().getEpochSecond(), 12) + " ".repeat(8) + type + "\0".repeat(100) + "ustar\0"
                + "00";
        return padded(
                        header.substring(0, CHECKSUM_BYTE)
                                + octal(header.chars().sum(), 8)
                                + header.substring(CHECKSUM_BYTE + 8),
                        BLOCK_BYTES)
                + padded(body, BLOCK_BYTES);
    }

    private static String octal(long number, int width) {
        String digits = "0".repeat(width) + Long.toOctalString(number) + "\0";
        return digits.substring(digits.length() - width);
    }

    private static String padded(String text, int multiple) {
        return text + "\0".repeat(Math.floorMod(-bytes(text), multiple));
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
