package io.minos.nemesis.clock;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The functions by which programs ask for the time, for one kind of processor: they ask the kernel, and then tell a
 * {@link Lie}. They may stand anywhere, keep to the registers that a call may change, and leave clocks alone that are
 * not the wall's.
 */
final class LyingCode {
    static final LyingCode X86_64 = new LyingCode("__vdso_", List.of("clock_gettime", "gettimeofday", "time"), """
            clock_gettime:
              b8 e4 00 00 00          mov eax, 228
              0f 05                   syscall
              85 c0                   test eax, eax
              75 25                   jnz answered
              85 ff                   test edi, edi
              74 05                   jz wall
              83 ff 05                cmp edi, 5
              75 1c                   jne answered
            wall:
              4c 8b 16                mov r10, [rsi]
              4d 69 d2 00 ca 9a 3b    imul r10, r10, 1000000000
              4c 03 56 08             add r10, [rsi+8]
              e8 65 00 00 00          call lie
              48 89 06                mov [rsi], rax
              48 89 56 08             mov [rsi+8], rdx
              31 c0                   xor eax, eax
            answered:
              c3                      ret
            gettimeofday:
              b8 60 00 00 00          mov eax, 96
              0f 05                   syscall
              85 c0                   test eax, eax
              75 f4                   jnz answered
              48 85 ff                test rdi, rdi
              74 ef                   jz answered
              4c 8b 17                mov r10, [rdi]
              4d 69 d2 40 42 0f 00    imul r10, r10, 1000000
              4c 03 57 08             add r10, [rdi+8]
              4d 69 d2 e8 03 00 00    imul r10, r10, 1000
              e8 31 00 00 00          call lie
              48 89 07                mov [rdi], rax
              89 d0                   mov eax, edx
              31 d2                   xor edx, edx
              b9 e8 03 00 00          mov ecx, 1000
              f7 f1                   div ecx
              48 89 47 08             mov [rdi+8], rax
              31 c0                   xor eax, eax
              c3                      ret
            time:
              b8 c9 00 00 00          mov eax, 201
              0f 05                   syscall
              4c 69 d0 00 ca 9a 3b    imul r10, rax, 1000000000
              e8 09 00 00 00          call lie
              48 85 ff                test rdi, rdi
              74 03                   jz unwritten
              48 89 07                mov [rdi], rax
            unwritten:
              c3                      ret
            lie:
              4c 89 d0                mov rax, r10
              48 2b 05 24 00 00 00    sub rax, [rip+since]
              48 f7 2d 25 00 00 00    imul qword ptr [rip+gained]
              b9 40 42 0f 00          mov ecx, 1000000
              48 f7 f9                idiv rcx
              4c 01 d0                add rax, r10
              48 03 05 1b 00 00 00    add rax, [rip+by]
              31 d2                   xor edx, edx
              b9 00 ca 9a 3b          mov ecx, 1000000000
              48 f7 f1                div rcx
              c3                      ret
            """);
    /** Both functions end in {@code lie}, with the time's address in x1 and the nanoseconds of its unit in x13. */
    static final LyingCode AARCH64 = new LyingCode("__kernel_", List.of("clock_gettime", "gettimeofday"), """
            clock_gettime:
              e9 03 00 2a             mov w9, w0
              28 0e 80 d2             mov x8, 113
              01 00 00 d4             svc 0
              a0 00 00 35             cbnz w0, answered
              2d 00 80 d2             mov x13, 1
              69 01 00 34             cbz w9, lie
              3f 15 00 71             cmp w9, 5
              20 01 00 54             b.eq lie
            answered:
              c0 03 5f d6             ret
            gettimeofday:
              e9 03 00 aa             mov x9, x0
              28 15 80 d2             mov x8, 169
              01 00 00 d4             svc 0
              80 ff ff 35             cbnz w0, answered
              69 ff ff b4             cbz x9, answered
              e1 03 09 aa             mov x1, x9
              0d 7d 80 d2             mov x13, 1000
            lie:
              0e 7d 80 d2             mov x14, 1000
              cf 7d 0e 9b             mul x15, x14, x14
              ee 7d 0e 9b             mul x14, x15, x14
              2a 2c 40 a9             ldp x10, x11, [x1]
              6b 7d 0d 9b             mul x11, x11, x13
              4a 2d 0e 9b             madd x10, x10, x14, x11
              0b 02 00 58             ldr x11, since
              4b 01 0b cb             sub x11, x10, x11
              6c 0d cf 9a             sdiv x12, x11, x15
              8b ad 0f 9b             msub x11, x12, x15, x11
              c9 01 00 58             ldr x9, gained
              8a 29 09 9b             madd x10, x12, x9, x10
              6b 7d 09 9b             mul x11, x11, x9
              6b 0d cf 9a             sdiv x11, x11, x15
              4a 01 0b 8b             add x10, x10, x11
              6b 01 00 58             ldr x11, by
              4a 01 0b 8b             add x10, x10, x11
              4b 09 ce 9a             udiv x11, x10, x14
              6a a9 0e 9b             msub x10, x11, x14, x10
              4a 09 cd 9a             udiv x10, x10, x13
              2b 28 00 a9             stp x11, x10, [x1]
              c0 03 5f d6             ret
            """);

    private static final int HEX_WIDTH = 24;
    private static final byte X86_JMP = (byte) 0xe9;
    private static final int X86_JMP_BYTES = 5;
    /** A processor with branch target identification lets a call through a pointer land only on such an instruction. */
    private static final int ARM_BTI_C = 0xd503245f;

    private static final int ARM_B = 0x14000000;
    private static final int ARM_B_OFFSET_BITS = 0x03ffffff;

    private final String prefix;
    private final List<String> functions;
    private final String listing;
    private final byte[] instructions;
    private final Map<String, Integer> labels = new HashMap<>();

    /**
     * @param prefix of the functions' names in the vDSO
     * @param listing the bytes of each instruction, and what it is for the GNU assembler. Behind the last follow three
     *     numbers: {@code since}, {@code gained} and {@code by}.
     */
    private LyingCode(String prefix, List<String> functions, String listing) {
        this.prefix = prefix;
        this.functions = functions;
        this.listing = listing;
        var bytes = new ByteArrayOutputStream();
        for (String line : listing.lines().toList()) {
            if (line.endsWith(":")) {
                labels.put(prefix + line.substring(0, line.length() - 1), bytes.size());
            } else {
                bytes.writeBytes(HexFormat.ofDelimiter(" ")
                        .parseHex(line.substring(2, HEX_WIDTH).strip()));
            }
        }
        instructions = bytes.toByteArray();
    }

    String listing() {
        return listing;
    }

    /** Returns the names that the functions have in the vDSO. */
    List<String> functions() {
        return functions.stream().map(prefix::concat).toList();
    }

    /** Returns where this function begins in {@link #telling}. */
    int offset(String function) {
        return Objects.requireNonNull(labels.get(function), function);
    }

    /** Returns the part that is the same for every lie. */
    byte[] instructions() {
        return instructions.clone();
    }

    int bytes() {
        return instructions.length + 3 * Long.BYTES;
    }

    byte[] telling(Lie lie) {
        return ByteBuffer.allocate(bytes())
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(instructions)
                .putLong(lie.sinceNanos())
                .putLong(lie.gainedPpm())
                .putLong(lie.by().toNanos())
                .array();
    }

    int jumpBytes() {
        return this == X86_64 ? X86_JMP_BYTES : 2 * Integer.BYTES;
    }

    /** Returns what replaces the beginning of a function, so that it goes on elsewhere. */
    byte[] jump(int from, int to) {
        ByteBuffer jump = ByteBuffer.allocate(jumpBytes()).order(ByteOrder.LITTLE_ENDIAN);
        if (this == X86_64) {
            return jump.put(X86_JMP).putInt(to - from - X86_JMP_BYTES).array();
        }
        int instructionsAhead = (to - from) / Integer.BYTES - 1;
        return jump.putInt(ARM_BTI_C)
                .putInt(ARM_B | (instructionsAhead & ARM_B_OFFSET_BITS))
                .array();
    }
}
