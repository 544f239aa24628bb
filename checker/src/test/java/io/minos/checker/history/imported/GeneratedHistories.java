package io.minos.checker.history.imported;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Histories in the text formats of other tools. Five clients call one correct object, and each operation takes effect
 * at a random time between its invocation and its completion, so the history is linearizable by construction.
 */
public final class GeneratedHistories {
    private static final int CLIENTS = 5;
    private static final int STEPS = 300;

    /** An operation under way. {@code type} is empty until it has taken effect. */
    private static final class Call {
        private String f = "";
        private String value = "nil";
        private String type = "";
    }

    private GeneratedHistories() {}

    /** A Jepsen log of a compare-and-set register. An invalid one ends with a read that misses a completed write. */
    public static List<String> registerLog(long seed, boolean valid) {
        SplittableRandom random = new SplittableRandom(seed);
        String[] register = {"nil"};
        String format = "INFO  jepsen.util - %d\t:%s\t:%s\t%s";
        List<String> lines = run(
                random,
                format,
                call -> {
                    call.f = List.of("read", "write", "cas").get(random.nextInt(3));
                    if (call.f.equals("write")) call.value = "" + random.nextInt(5);
                    if (call.f.equals("cas")) call.value = "[" + random.nextInt(5) + " " + random.nextInt(5) + "]";
                },
                call -> {
                    if (call.f.equals("read")) call.value = register[0];
                    else if (call.f.equals("write")) register[0] = call.value;
                    else if (call.value.startsWith("[" + register[0] + " ")) register[0] = call.value.substring(3, 4);
                    else call.type = "fail";
                });
        return withLastRead(lines, format, "write", "7", "read", valid ? "7" : "nil");
    }

    /** EDN events of one key with get, put and append. An invalid history ends with a get that misses a put. */
    public static List<String> kvHistory(long seed, boolean valid) {
        SplittableRandom random = new SplittableRandom(seed);
        StringBuilder text = new StringBuilder();
        String format = "{:process %d, :type :%s, :f :%s, :key \"k\", :value %s}";
        List<String> lines = run(
                random,
                format,
                call -> {
                    call.f = List.of("get", "get", "put", "append").get(random.nextInt(4));
                    if (!call.f.equals("get")) call.value = "x" + random.nextInt(1000);
                },
                call -> {
                    if (call.f.equals("put")) text.setLength(0);
                    if (call.f.equals("get")) call.value = "\"" + text + "\"";
                    else text.append(call.value);
                });
        return withLastRead(lines, format, "put", "last", "get", valid ? "last" : "\"\"");
    }

    private static List<String> run(SplittableRandom random, String format, Consumer<Call> draw, Consumer<Call> apply) {
        List<String> lines = new ArrayList<>();
        Map<Integer, Call> open = new HashMap<>();
        int[] processes = IntStream.range(0, CLIENTS).toArray();
        for (int step = 0; step < STEPS || !open.isEmpty(); step++) {
            int client = random.nextInt(CLIENTS);
            Call call = open.get(client);
            if (call == null && step < STEPS) {
                call = new Call();
                draw.accept(call);
                open.put(client, call);
                lines.add(format.formatted(processes[client], "invoke", call.f, call.value));
            } else if (call != null && call.type.isEmpty()) {
                call.type = "ok";
                apply.accept(call);
            } else if (call != null) {
                boolean timedOut = random.nextInt(30) == 0;
                lines.add(format.formatted(processes[client], timedOut ? "info" : call.type, call.f, call.value));
                if (timedOut) processes[client] += CLIENTS;
                open.remove(client);
            }
        }
        return lines;
    }

    private static List<String> withLastRead(
            List<String> lines, String format, String write, String written, String read, String observed) {
        lines.add(format.formatted(1000, "invoke", write, written));
        lines.add(format.formatted(1000, "ok", write, written));
        lines.add(format.formatted(1000, "invoke", read, "nil"));
        lines.add(format.formatted(1000, "ok", read, observed));
        return lines;
    }
}
