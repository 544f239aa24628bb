package io.minos.reports.internal;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what went wrong in a violation, in the same words on the console, in reports and in drafts. The words are in
 * {@code headlines.txt}.
 *
 * @param name the anomaly's usual name, such as {@code Lost update}
 * @param clause what the store did, such as {@code a watch misses an event}
 */
public record ViolationHeadline(String name, String clause) {
    private static final Map<String, ViolationHeadline> BY_KEY = read();

    /** Returns the headline of an anomaly. That of a check which is not part of Minos has the anomaly's kind. */
    public static ViolationHeadline of(CheckResult check, Anomaly anomaly) {
        return Stream.of(anomaly.shape(), anomaly.kind(), "*").filter(Objects::nonNull)
                .flatMap(key -> find(check.check(), key).stream()).findFirst().orElseGet(() -> new ViolationHeadline(
                        "Violation", "the check " + check.check() + " finds an anomaly of the kind " + anomaly.kind()));
    }

    private static Optional<ViolationHeadline> find(String check, String key) {
        return Optional.ofNullable(BY_KEY.getOrDefault(check + "/" + key, BY_KEY.get(key)));
    }

    /** Returns {@code Lost write: an acknowledged write is lost.} */
    public String sentence() {
        return name + ": " + clause + ".";
    }

    private static Map<String, ViolationHeadline> read() {
        try (InputStream table = Objects.requireNonNull(ViolationHeadline.class.getResourceAsStream("headlines.txt"))) {
            return new String(table.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .filter(line -> !line.isEmpty() && !line.startsWith("#")).map(line -> line.split(" \\| "))
                    .collect(Collectors.toMap(row -> row[0], row -> new ViolationHeadline(row[1], row[2])));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
