package io.minos.checker.check.profile;

import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** What brings a node into a state. */
public record StateCause(Approach by, List<String> writes, int mebibytes, List<String> needs) {
    static final Section<Mapping> SECTION = Section.of("cause");
    private static final Key<Approach> BY = SECTION.key(
                    "by",
                    Types.choice(List.of(Approach.values()), Approach::text),
                    "A hunt brings the situation about in this way. With `lag`, a follower is cut off or killed while it misses"
                            + " writes, and with `stall` it is paused.")
            .byDefault("a hunt does not try");
    private static final Key<List<String>> WRITES = SECTION.key(
                    "writes",
                    ProfileTypes.WORDS,
                    "Reaching the situation takes as many writes as the sum of these numbers and settings, as in"
                            + " `[snapshot-every, 10]`. A hunt does not try if the sum exceeds 1,100.")
            .orElse(List.of());
    private static final Key<Integer> MEBIBYTES = SECTION.key(
                    "mebibytes", Types.integer(0, 256), "Reaching the situation takes this many MiB of written data.")
            .orElse(0);
    private static final Key<List<String>> NEEDS = SECTION.key(
                    "needs",
                    ProfileTypes.WORDS,
                    "A hunt aims at the situation only in runs that have all of these settings.")
            .orElse(List.of());
    private static final String NUMBER = "\\d{1,9}";

    /** The general ways into a state. Each becomes the first steps of an episode. */
    public enum Approach {
        LOAD,
        LAG,
        LAG_AND_RESTART,
        STALL,
        ISOLATION,
        ELECTION,
        DEPOSITION,
        RESTART,
        STOP,
        COMPACT,
        DEFRAGMENT,
        SNAPSHOT,
        TRANSFER_LEADER,
        MEMBER_CHANGE;

        String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public StateCause(Approach by) {
        this(by, List.of(), 0, List.of());
    }

    static Optional<StateCause> read(Mapping state) {
        return state.find(BY).map(by -> new StateCause(by, state.get(WRITES), state.get(MEBIBYTES), state.get(NEEDS)));
    }

    /** Returns how many writes it takes with these flags, or nothing if a flag that it depends on is not set. */
    public OptionalLong writesWith(Map<String, String> flags) {
        List<String> terms =
                writes.stream().map(term -> flags.getOrDefault(term, term)).toList();
        return flags.keySet().containsAll(needs) && terms.stream().allMatch(term -> term.matches(NUMBER))
                ? OptionalLong.of(terms.stream().mapToLong(Long::parseLong).sum())
                : OptionalLong.empty();
    }
}
