package io.minos.nemesis.clock;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The code that Linux maps into every process so that it learns the time without a system call (vdso(7)): a small shared library in ELF (elf(5)). Programs of all
 * languages ask there, also those that are linked statically.
 */
final class Vdso {
    private static final byte[] ELF_64_LITTLE = {0x7f, 'E', 'L', 'F', 2, 1};
    private static final int MACHINE = 18;
    private static final short X86_64 = 62;
    private static final short AARCH64 = 183;
    private static final int SECTIONS = 40;
    private static final int SECTION_BYTES = 58;
    private static final int SECTION_COUNT = 60;
    private static final int DYNAMIC_SYMBOLS = 11;
    private static final int SYMBOL_BYTES = 24;

    private final ByteBuffer image;

    /** @throws IOException it is of another kind of machine; the message is for people */
    Vdso(byte[] image) throws IOException {
        this.image = ByteBuffer.wrap(image.clone()).order(ByteOrder.LITTLE_ENDIAN);
        if (image.length <= SECTION_COUNT
                || this.image.slice(0, ELF_64_LITTLE.length).compareTo(ByteBuffer.wrap(ELF_64_LITTLE)) != 0
                || !List.of(X86_64, AARCH64).contains(this.image.getShort(MACHINE))) {
            throw new IOException("its clock can be skewed only on x86-64 and ARM64");
        }
    }

    /** Returns the code for its processor. */
    LyingCode code() {
        return image.getShort(MACHINE) == X86_64 ? LyingCode.X86_64 : LyingCode.AARCH64;
    }

    /** Where it begins. */
    int function(String name) throws IOException {
        int symbols = symbols();
        int names = offset(header(image.getInt(symbols + 40)));
        int end = offset(symbols) + Math.toIntExact(image.getLong(symbols + 32));
        for (int at = offset(symbols); at < end; at += SYMBOL_BYTES) {
            if (text(names + image.getInt(at)).equals(name)) {
                return Math.toIntExact(image.getLong(at + 8));
            }
        }
        throw new IOException("this kernel's vDSO has no " + name);
    }

    private int symbols() throws IOException {
        return IntStream.range(0, image.getShort(SECTION_COUNT))
                .map(this::header)
                .filter(header -> image.getInt(header + 4) == DYNAMIC_SYMBOLS)
                .findFirst()
                .orElseThrow(() -> new IOException("this kernel's vDSO does not list its functions"));
    }

    private int header(int section) {
        return Math.toIntExact(image.getLong(SECTIONS)) + section * image.getShort(SECTION_BYTES);
    }

    private int offset(int header) {
        return Math.toIntExact(image.getLong(header + 24));
    }

    private String text(int at) {
        int end = at;
        while (image.get(end) != 0) {
            end++;
        }
        return new String(image.array(), at, end - at, StandardCharsets.US_ASCII);
    }

    /** Where {@link LyingCode} can stand, or stands already: at the end of the last page, behind all that the kernel has put there. */
    int room() throws IOException {
        byte[] code = code().instructions();
        int start = image.capacity() - code().bytes() & -Long.BYTES;
        byte[] there = bytes(start, code.length);
        if (!Arrays.equals(there, code) && !Arrays.equals(there, new byte[code.length])) {
            throw new IOException("this kernel's vDSO has no room for other functions");
        }
        return start;
    }

    byte[] bytes(int at, int count) {
        byte[] bytes = new byte[count];
        image.get(at, bytes);
        return bytes;
    }
}
