package io.minos.checker.internal.profile;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The log lines by which a node shows that it is in some state: an entry of {@code states} in a profile.
 *
 * @param length how long the state lasts if no line ends it
 * @param settings the flags that have no effect unless a node reaches the state
 */
public record StateSign(LogPattern from, Optional<LogPattern> until, Duration length, List<String> settings) {
    public static final Duration USUAL_LENGTH = Duration.ofSeconds(1);

    static StateSign read(ProfileNode state) {
        state.withOnly("from", "until", "for", "settings");
        return new StateSign(state.required("from").pattern(), state.at("until").optional(ProfileNode::pattern),
                state.at("for").optional(ProfileNode::duration).orElse(USUAL_LENGTH),
                state.at("settings").list(ProfileNode::text));
    }
}
