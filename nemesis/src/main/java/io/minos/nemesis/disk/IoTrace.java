package io.minos.nemesis.disk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What an {@link IoTracer} has written so far.
 *
 * @param calls the selected calls that have returned
 * @param errors what the tracer said as it failed
 */
public record IoTrace(boolean attached, List<Call> calls, Optional<Hit> hit, List<String> errors) {

    /** @param file relative to the rule's directory, which itself is {@code .} */
    public record Call(String name, String file, Duration took) {}

    /** @param torn such as {@code 512 of its 4096 bytes}; empty unless the call was torn */
    public record Hit(String name, String file, String torn) {}

    public IoTrace {
        calls = List.copyOf(calls);
        errors = List.copyOf(errors);
    }

    /** Reads a tracer's output, which may still grow. */
    public static IoTrace read(Path file) throws IOException {
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        boolean attached = false;
        List<Call> calls = new ArrayList<>();
        Optional<Hit> hit = Optional.empty();
        List<String> errors = new ArrayList<>();
        for (String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList()) {
            String[] fields = line.split("\t", -1);
            switch (fields[0]) {
                case "attached" -> attached = true;
                case "call" ->
                    calls.add(
                            new Call(fields[1], fields[2], Duration.of(Long.parseLong(fields[3]), ChronoUnit.MICROS)));
                case "hit" -> hit = Optional.of(new Hit(fields[1], fields[2], fields[3]));
                default -> errors.add(fields[fields.length - 1]);
            }
        }
        return new IoTrace(attached, calls, hit, errors);
    }
}
