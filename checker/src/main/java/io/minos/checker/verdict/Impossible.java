package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What of an anomaly cannot be, if the rest is true.
 *
 * @param operation the index of its invocation
 * @param line the index of the event that shows it, such as a watch's response; null: the operation's own answer does
 * @param possible what could have been instead, in a few words; null: not known
 * @param symptom how the response is wrong, if the anomaly's kind says only that no order explains it:
 *     {@code stale-read}, {@code missing-key}, {@code lost-update}, {@code refused-write} or {@code unwritten};
 *     null: not known
 * @param context the indices of a few further operations that show how its numbers came about
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Impossible(
        long operation,
        @Nullable Long line,
        @Nullable String possible,
        @Nullable String symptom,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Long> context) {
    public Impossible {
        context = Parts.list(context);
        possible = possible == null ? null : Brief.of(possible);
    }

    public Impossible(long operation, @Nullable Long line, @Nullable String possible, @Nullable String symptom) {
        this(operation, line, possible, symptom, List.of());
    }

    public Impossible(long operation, @Nullable Long line, @Nullable String possible) {
        this(operation, line, possible, null);
    }
}
