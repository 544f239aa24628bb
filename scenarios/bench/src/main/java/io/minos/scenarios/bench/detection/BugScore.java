package io.minos.scenarios.bench.detection;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One row of the table: what one method has achieved against one bug.
 *
 * @param group "planted", "set aside" or "published"
 * @param found the first finding that counts; null if there is none
 * @param missed the hunts that could have found the bug, and have not
 * @param apart the first finding by a check that only the reference node offers; null if there is none
 * @param control null if the bug was not found, or if no release with the fix was given
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record BugScore(
        String bug,
        String group,
        String method,
        @Nullable FirstFinding found,
        List<MissedHunt> missed,
        @Nullable FirstFinding apart,
        @Nullable ControlHunt control) {
    /**
     * @param runs up to and including the one with the finding
     * @param run its directory
     */
    record FirstFinding(String subject, long millis, int runs, String check, String run) {}

    record MissedHunt(String subject, long millis, int runs) {}

    /** @param run the directory of the first run with the symptom; null if there is none */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record ControlHunt(
            String subject,
            ControlState state,
            long millis,
            int runs,
            @Nullable String run) {}

    enum ControlState {
        /** The symptom has not appeared in at least the time that the finding took. */
        CLEAN,
        /** It has been hunted for less than that, or none of its runs was decided. */
        INCOMPLETE,
        /** The symptom appears without the bug too, so it does not identify the bug. */
        SHOWS_SYMPTOM
    }

    /** Returns whether the bug was found, and the control does not speak against that. */
    boolean counts() {
        return found != null && !hasControl(ControlState.SHOWS_SYMPTOM);
    }

    boolean hasControl(ControlState state) {
        return control != null && control.state() == state;
    }
}
