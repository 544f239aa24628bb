package io.minos.checker.internal.profile;

import java.lang.module.ModuleDescriptor.Version;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a node shows that it is in some state, and how a hunt brings it there: an entry of {@code states} in a profile.
 *
 * @param from the log line that begins the state
 * @param file matches the path of a file that appears in the data directory
 * @param metric a counter or gauge that rises
 * @param length how long the state lasts if no line ends it
 * @param settings the flags that have no effect unless a node reaches the state
 * @param since the first version of the store that shows the sign
 */
public record StateSign(Optional<LogPattern> from, Optional<LogPattern> until, Optional<LogPattern> file,
        Optional<String> metric, Duration length, List<String> settings, Optional<StateCause> cause,
        Optional<Version> since) {
    public static final Duration USUAL_LENGTH = Duration.ofSeconds(1);

    static StateSign read(ProfileNode state) {
        state.withOnly("from", "until", "file", "metric", "for", "settings", "by", "writes", "mebibytes", "needs",
                "since");
        if (Stream.of("from", "file", "metric").filter(state::has).count() != 1) {
            throw state.wrong("must have exactly one of from, file and metric");
        }
        return new StateSign(state.at("from").optional(ProfileNode::pattern),
                state.at("until").optional(ProfileNode::pattern), state.at("file").optional(ProfileNode::pattern),
                state.at("metric").optional(ProfileNode::text),
                state.at("for").optional(ProfileNode::duration).orElse(USUAL_LENGTH),
                state.at("settings").list(ProfileNode::text), state.at("by").optional(any -> StateCause.read(state)),
                state.at("since").optional(StateSign::version));
    }

    private static Version version(ProfileNode since) {
        return BugDescription.parsed(since.text()).orElseThrow(() -> since.wrong("must be a version, such as 1.2.7"));
    }

    /** Returns whether this version shows the sign. Text that is no version counts as a current one. */
    public boolean isIn(String version) {
        Optional<Version> known = BugDescription.parsed(version);
        return since.isEmpty() || known.isEmpty() || since.get().compareTo(known.get()) <= 0;
    }
}
