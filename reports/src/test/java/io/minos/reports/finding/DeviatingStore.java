package io.minos.reports.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Simulates concurrent clients of a store with one known deviation, and writes their history. */
final class DeviatingStore {
    private static final int CLIENTS = 4;
    private static final int TICKS = 500;
    private static final int STRIKES_ONE_IN = 5;
    private static final int STALENESS_MAX = 20;

    /** A request takes effect at some tick after its invocation, and completes at a later one. */
    private static final class Request {
        final String process;
        final String f;
        final String key;
        String value = "";
        String expected;
        String outcome;
        String response = "";
        boolean isRepeated;

        Request(String process, String f, String key) {
            this.process = process;
            this.f = f;
            this.key = key;
        }

        boolean reads() {
            return List.of("read", "members", "counter-read").contains(f);
        }

        String fields() {
            return (f.equals("members") ? "'prefix':'" : "'key':'") + key + "'"
                    + (reads() || f.equals("delete")
                            ? ""
                            : f.equals("counter-add") ? ",'delta':" + value : ",'value':'" + value + "'")
                    + (f.equals("cas") ? ",'expect':" + (expected == null ? "null" : "'" + expected + "'") : "");
        }
    }

    private final Random random;
    private final String deviation;
    private final List<String> prefixes;
    private final ScriptedRun run = new ScriptedRun(",'workloadPrefixes':{'n/':'counter','s/':'set','r/':'register'}");
    private final List<Map<String, String>> states = new ArrayList<>(List.of(Map.of()));
    private final Request[] open = new Request[CLIENTS];
    private int requests;
    private boolean isFaulty;

    /** @param prefixes some of {@code r/} for a register, {@code s/} for a set and {@code n/} for a counter */
    DeviatingStore(long seed, String deviation, List<String> prefixes) {
        random = new Random(seed);
        this.deviation = deviation;
        this.prefixes = prefixes;
    }

    ScriptedRun run() {
        for (int tick = 0; tick < TICKS; tick++) {
            if (tick == TICKS / 4) run.inject("partition", "n1");
            if (tick == 3 * TICKS / 4) run.heal();
            isFaulty = tick >= TICKS / 4 && tick < 3 * TICKS / 4;
            advance(random.nextInt(CLIENTS));
        }
        for (int client = 0; client < CLIENTS; client++) {
            while (open[client] != null) advance(client);
        }
        run.at(60);
        // A node that serves stale reads may do so to the end. If all did, nothing would tell that from a loss.
        int lagging = deviation.equals("stale-read") ? random.nextInt(4) : -1;
        for (int node = 0; node < 3; node++) {
            for (String prefix : prefixes) {
                run.call(
                        "n" + (node + 1),
                        "final-read",
                        "'prefix':'" + prefix + "'",
                        listing(node == lagging ? past() : present(), prefix));
            }
        }
        return run;
    }

    private void advance(int client) {
        Request request = open[client];
        if (request == null) {
            open[client] = draw();
            run.event(open[client].process, "n1", "invoke", open[client].f, open[client].fields());
        } else if (request.outcome == null) {
            perform(request);
        } else if (request.isRepeated) {
            request.isRepeated = false;
            if (!request.f.equals("cas")) write(request);
        } else {
            run.event(
                    request.process,
                    "n1",
                    request.outcome,
                    request.f,
                    request.fields() + (request.outcome.equals("ok") ? request.response : ""));
            open[client] = null;
        }
    }

    private Request draw() {
        String process = Integer.toString(++requests);
        String prefix = prefixes.get(random.nextInt(prefixes.size()));
        boolean reads = random.nextBoolean();
        Request request = switch (prefix) {
            case "n/" -> new Request(process, reads ? "counter-read" : "counter-add", "n/0");
            case "s/" -> new Request(process, reads ? "members" : "add", reads ? "s/" : "s/" + (1000 + requests));
            default ->
                new Request(
                        process,
                        reads
                                ? "read"
                                : List.of("write", "write", "cas", "cas", "delete")
                                        .get(random.nextInt(5)),
                        "r/0");
        };
        request.value = prefix.equals("n/") ? Integer.toString(1 + random.nextInt(5)) : "v" + requests;
        request.expected = (random.nextBoolean() ? present() : past()).get(request.key);
        return request;
    }

    private boolean strikes(String name) {
        return isFaulty && deviation.equals(name) && random.nextInt(STRIKES_ONE_IN) == 0;
    }

    private void perform(Request request) {
        request.outcome = "ok";
        if (request.reads()) {
            request.response = response(request, strikes("stale-read") ? past() : present());
            return;
        }
        boolean holds = true;
        if (request.f.equals("cas")) {
            holds = Objects.equals(present().get(request.key), request.expected)
                    ? !strikes("wrong-refusal")
                    : isFaulty && deviation.equals("lost-update");
            request.response = ",'succeeded':" + holds;
        }
        boolean isApplied = !strikes("lost-write");
        if (strikes("failed-write-applied")) {
            request.outcome = "fail";
        } else if (isFaulty && random.nextInt(20) == 0) {
            request.outcome = random.nextBoolean() ? "info" : "fail";
            isApplied = request.outcome.equals("info") && random.nextBoolean();
        }
        if (!holds || !isApplied) return;
        write(request);
        request.isRepeated = strikes("duplicate-write");
    }

    private void write(Request request) {
        Map<String, String> next = new TreeMap<>(present());
        switch (request.f) {
            case "delete" -> next.remove(request.key);
            case "counter-add" ->
                next.merge(
                        request.key,
                        request.value,
                        (sum, delta) -> Long.toString(Long.parseLong(sum) + Long.parseLong(delta)));
            default -> next.put(request.key, request.value);
        }
        states.add(next);
    }

    private Map<String, String> present() {
        return states.get(states.size() - 1);
    }

    private Map<String, String> past() {
        return states.get(Math.max(0, states.size() - 1 - random.nextInt(STALENESS_MAX)));
    }

    private static String response(Request read, Map<String, String> state) {
        String value = state.get(read.key);
        return switch (read.f) {
            case "members" -> listing(state, read.key);
            case "counter-read" -> ",'value':" + Objects.requireNonNullElse(value, "0");
            default -> ",'kv':" + (value == null ? "null" : kv(read.key, value));
        };
    }

    private static String listing(Map<String, String> state, String prefix) {
        List<String> keys =
                state.keySet().stream().filter(key -> key.startsWith(prefix)).toList();
        return ",'count':" + keys.size()
                + keys.stream().map(key -> kv(key, state.get(key))).collect(Collectors.joining(",", ",'kvs':[", "]"));
    }

    private static String kv(String key, String value) {
        return "{'key':'" + key + "','value':'" + value + "'}";
    }
}
