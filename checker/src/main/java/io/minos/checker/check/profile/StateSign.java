package io.minos.checker.check.profile;

import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import java.lang.module.ModuleDescriptor.Version;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** How a node shows that it is in some state, and how a hunt brings it there: an entry of {@code states}. */
public record StateSign(
        Optional<LogPattern> from,
        Optional<LogPattern> until,
        Optional<LogPattern> file,
        Optional<String> metric,
        Duration length,
        List<String> settings,
        Optional<StateCause> cause,
        Optional<Version> since) {
    public static final Duration USUAL_LENGTH = Duration.ofSeconds(1);

    static final Section<StateSign> SECTION = new Section<>("state", StateSign::read);
    private static final Key<LogPattern> FROM =
            SECTION.key("from", ProfileTypes.PATTERN, "The situation begins when the node logs a matching line.");
    private static final Key<LogPattern> FILE = SECTION.key(
            "file",
            ProfileTypes.PATTERN,
            "The situation begins when a file with a matching path appears in the node's data directory.");
    private static final Key<String> METRIC = SECTION.key(
            "metric",
            Types.TEXT,
            "The situation begins when this metric rises. Minos reads it as `resources.metrics` says.");
    private static final Key<LogPattern> UNTIL =
            SECTION.key("until", ProfileTypes.PATTERN, "The situation ends when the node logs a matching line.");
    private static final Key<Duration> FOR = SECTION.key(
                    "for", Types.DURATION, "The situation lasts this long if no line under `until` ends it.")
            .orElse(USUAL_LENGTH);
    private static final Key<Version> SINCE = SECTION.key(
                    "since", ProfileTypes.VERSION, "This is the first version of the store that shows the sign.")
            .byDefault("all versions");
    private static final Key<List<String>> SETTINGS = SECTION.key(
                    "settings",
                    ProfileTypes.WORDS,
                    "These settings have an effect only in this situation, so a hunt counts them as tested only in runs that"
                            + " reach it.")
            .orElse(List.of());

    static {
        SECTION.include(StateCause.SECTION);
    }

    private static StateSign read(Mapping state) {
        if (Stream.of(FROM, FILE, METRIC).filter(state::has).count() != 1) {
            throw state.wrong("must have exactly one of from, file and metric");
        }
        return new StateSign(
                state.find(FROM),
                state.find(UNTIL),
                state.find(FILE),
                state.find(METRIC),
                state.get(FOR),
                state.get(SETTINGS),
                StateCause.read(state),
                state.find(SINCE));
    }

    /** Returns whether this version shows the sign. Text that is no version counts as a current one. */
    public boolean isIn(String version) {
        Optional<Version> known = BugDescription.parsed(version);
        return since.isEmpty() || known.isEmpty() || since.get().compareTo(known.get()) <= 0;
    }
}
