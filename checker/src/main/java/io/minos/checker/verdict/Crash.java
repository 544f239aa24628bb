package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.Objects;

/**
 * Why a node died. All anomalies of one crash have the same: its log entry, its stack trace, its exit, and the outage.
 *
 * @param message the line of the node's log that gives the reason, or the signal if there is no such line
 * @param frame the innermost function of the store's own code, such as {@code raft.(*raftLog).commitTo}; empty if the
 *     node logged no stack trace
 * @param file the file whose loss in a power cut keeps the node from starting, with {@code #} for each number in its path;
 *     empty if the message names that file, or if no single file stands out
 */
public record Crash(
        String message,
        String frame,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String file) {
    public Crash {
        message = Brief.of(Objects.requireNonNullElse(message, ""));
        frame = Objects.requireNonNullElse(frame, "");
        file = Objects.requireNonNullElse(file, "");
    }

    public Crash(String message, String frame) {
        this(message, frame, "");
    }
}
