package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * A check that could not look at what it is about. It neither passes nor fails, and a gate does not count it.
 *
 * @param excuses if it is skipped because all its violations are excused, these excuses, as in a check's facts
 */
public record SkippedCheck(
        String check,
        String reason,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Object> excuses) {
    public SkippedCheck {
        excuses = Parts.list(excuses);
    }

    public SkippedCheck(String check, String reason) {
        this(check, reason, List.of());
    }
}
