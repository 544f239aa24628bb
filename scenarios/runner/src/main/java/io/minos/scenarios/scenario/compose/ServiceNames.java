package io.minos.scenarios.scenario.compose;

import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.threads.Daemons;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lets a service's names resolve only while it runs, as under Compose. The engine knows them as long as the sandbox
 * lives, and to disconnect that would cost its address. So the packet filter of each asker turns the engine's answer
 * into NXDOMAIN. Thread-safe.
 */
public final class ServiceNames {
    /** Podman's containers search this domain first. */
    private static final String SEARCHED = ".dns.podman";
    /** The question follows the headers of UDP and DNS. */
    private static final int QUESTION_BYTE = 8 + 12;

    private static final int COMPARED_BYTES_MAX = 8;
    /**
     * The chain {@code unknown} sets the response's flags and code, and its counts of records (RFC 1035 §4.1.1). Then
     * it turns the checksum of UDP off.
     */
    private static final String RULES = """
            table ip minos-names
            delete table ip minos-names
            table ip minos-names {
              chain unknown {
                @th,80,16 set 0x8183
                @th,112,16 set 0
                @th,128,32 set 0
                @th,48,16 set 0
              }
              chain input {
                type filter hook input priority filter;
                %s
              }
            }
            """;

    private final ComposeModel model;
    private final Function<String, Host> sandboxes;
    private final Set<String> running = ConcurrentHashMap.newKeySet();
    /** The rules that each sandbox has. */
    private final Map<String, String> applied = new ConcurrentHashMap<>();

    private volatile Optional<IOException> failure = Optional.empty();
    private boolean closed;

    ServiceNames(ComposeModel model, Function<String, Host> sandboxes) {
        this.model = model;
        this.sandboxes = sandboxes;
    }

    /** Returns when the names of these services resolve. */
    public void add(Collection<String> services) throws IOException {
        running.addAll(services);
        apply();
    }

    /** Does not wait, so that a fault can kill the next node at once. */
    public void remove(String service) {
        running.remove(service);
        Daemons.start("service-names", () -> {
            try {
                apply();
            } catch (IOException e) {
                failure = Optional.of(new IOException(
                        "the names of " + service + " still resolved after its end: " + e.getMessage(), e));
            }
        });
    }

    public Optional<IOException> failure() {
        return failure;
    }

    private synchronized void apply() throws IOException {
        Set<String> askers = Set.copyOf(running);
        String rules = rules(unknown(model, askers));
        Attempts.together(
                askers.stream()
                        .filter(asker -> !closed && !rules.equals(applied.get(asker)))
                        .toList(),
                asker -> {
                    sandboxes.apply(asker).run("printf %s \"$1\" | nft -f -", rules);
                    applied.put(asker, rules);
                });
    }

    /** Returns the names that no running service has. */
    static Set<String> unknown(ComposeModel model, Set<String> running) {
        Set<String> unknown = new TreeSet<>();
        Set<String> known = new TreeSet<>();
        for (ComposeService service : model.services().values()) {
            model.aliases(service).stream()
                    .map(name -> name.toLowerCase(Locale.ROOT))
                    .forEach(running.contains(service.name()) ? known::add : unknown::add);
        }
        unknown.removeAll(known);
        return unknown;
    }

    private static String rules(Set<String> unknown) {
        return RULES.formatted(unknown.stream()
                .flatMap(name -> Stream.of(name, name + SEARCHED))
                .map(name -> "udp sport 53 " + asksFor(name) + " goto unknown")
                .collect(Collectors.joining("\n")));
    }

    /** Returns a condition on a message's question. Its mask makes capitals of small letters. */
    private static String asksFor(String name) {
        var labels = new ByteArrayOutputStream();
        for (String label : name.split("\\.", -1)) {
            labels.write(label.getBytes(StandardCharsets.UTF_8).length);
            labels.writeBytes(label.getBytes(StandardCharsets.UTF_8));
        }
        labels.write(0);
        byte[] question = labels.toByteArray();
        byte[] mask = new byte[question.length];
        for (int i = 0; i < question.length; i++) {
            mask[i] = (byte) (question[i] >= 'a' && question[i] <= 'z' ? 0xdf : 0xff);
            question[i] &= mask[i];
        }
        List<String> parts = new ArrayList<>();
        for (int from = 0; from < question.length; from += COMPARED_BYTES_MAX) {
            int to = Math.min(question.length, from + COMPARED_BYTES_MAX);
            parts.add("@th," + 8 * (QUESTION_BYTE + from) + "," + 8 * (to - from) + " & 0x"
                    + HexFormat.of().formatHex(mask, from, to) + " == 0x"
                    + HexFormat.of().formatHex(question, from, to));
        }
        return String.join(" ", parts);
    }

    /** Call this before the sandboxes are removed. */
    synchronized void close() {
        closed = true;
    }
}
