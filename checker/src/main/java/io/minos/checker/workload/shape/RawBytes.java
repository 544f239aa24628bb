package io.minos.checker.workload.shape;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/**
 * Lets a string carry bytes that are not UTF-8. The private-use characters U+F780 to U+F7FF stand for the bytes 0x80
 * to 0xFF, and all other characters for their UTF-8.
 */
public final class RawBytes {
    private static final int BASE = 0xF700;

    private RawBytes() {}

    public static byte[] of(String text) {
        var bytes = new ByteArrayOutputStream(0);
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            if ((text.charAt(i) | 0x7F) == BASE + 0xFF) {
                bytes.writeBytes(text.substring(from, i).getBytes(StandardCharsets.UTF_8));
                bytes.write(text.charAt(i) - BASE);
                from = i + 1;
            }
        }
        if (from == 0) return text.getBytes(StandardCharsets.UTF_8);
        bytes.writeBytes(text.substring(from).getBytes(StandardCharsets.UTF_8));
        return bytes.toByteArray();
    }

    public static String text(byte[] bytes) {
        String decoded = new String(bytes, StandardCharsets.UTF_8);
        if (decoded.indexOf('\uFFFD') < 0) return decoded;
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer rest = ByteBuffer.wrap(bytes);
        CharBuffer text = CharBuffer.allocate(bytes.length);
        while (decoder.decode(rest, text, true).isError()) text.put((char) (BASE + Byte.toUnsignedInt(rest.get())));
        return text.flip().toString();
    }
}
