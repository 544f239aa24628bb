package io.minos.reports.text;

import io.minos.checker.finding.relaxation.Relaxation;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Origin;
import io.minos.checker.verdict.Prelude;
import io.minos.reports.document.Resources;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says what went wrong in a violation and what was expected, in the same words on the console, in reports and in
 * drafts. The words are those of the anomaly's {@link AnomalyKind}, or else in {@code headlines.txt}.
 *
 * @param name the anomaly's usual name, such as {@code Lost update}
 * @param clause what the store did, such as {@code a watch misses an event}
 * @param expected a sentence that says what the guarantee demands
 */
public record ViolationHeadline(String name, String clause, String expected) {
    private static final String NEEDS = "needs:";
    private static final Map<String, List<String>> ROWS = read();

    /** Returns the headline of an anomaly. If nobody has words for the anomaly's kind, the headline names the kind. */
    public static ViolationHeadline of(CheckResult check, Anomaly anomaly) {
        AnomalyKind own = anomaly.wording();
        // The relaxation says what an anomaly is that its check only knows to be impossible.
        Optional<Origin> origin = Optional.ofNullable(anomaly.prelude()).map(Prelude::origin);
        String needed = origin.map(one -> one.name().isEmpty() ? String.join(" ", one.relaxations()) : one.name())
                .map(NEEDS::concat)
                .orElse("");
        if (own != null && !ROWS.containsKey(needed)) {
            return new ViolationHeadline(own.name(), own.clause(), own.expected());
        }
        List<List<String>> rows = Stream.of(needed, anomaly.shape(), anomaly.kind(), "*")
                .filter(Objects::nonNull)
                .flatMap(key -> Stream.of(check.check() + "/" + key, key))
                .map(ROWS::get)
                .filter(Objects::nonNull)
                .toList();
        if (origin.filter(one -> one.name().equals(Relaxation.NONE)).isPresent()
                && column(rows, 1).filter(ViolationHeadline::isOfRelaxation).isPresent()) {
            rows = Stream.of("nonlinearizable", check.check() + "/*")
                    .map(ROWS::get)
                    .filter(Objects::nonNull)
                    .toList();
        }
        return new ViolationHeadline(
                column(rows, 1).orElse("Violation"),
                column(rows, 2)
                        .orElse("the check " + check.check() + " finds an anomaly of the kind " + anomaly.kind()),
                column(rows, 3).orElse(check.promise()));
    }

    private static boolean isOfRelaxation(String name) {
        return Relaxation.isName(name.toLowerCase(Locale.ROOT).replace(' ', '-'));
    }

    private static Optional<String> column(List<List<String>> rows, int column) {
        return rows.stream()
                .flatMap(row -> row.stream().skip(column).limit(1))
                .filter(text -> !text.isEmpty())
                .findFirst();
    }

    /** Returns {@code Lost write: an acknowledged write is lost.} */
    public String sentence() {
        return name + ": " + clause + ".";
    }

    private static Map<String, List<String>> read() {
        return Resources.text(ViolationHeadline.class, "headlines.txt")
                .lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> List.of(line.replace(" |", "|").replace("| ", "|").split("\\|")))
                .collect(Collectors.toMap(row -> row.get(0), row -> row));
    }
}
