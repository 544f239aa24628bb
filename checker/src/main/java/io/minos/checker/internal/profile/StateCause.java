package io.minos.checker.internal.profile;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;

/**
 * What brings a node into a state.
 *
 * @param writes numbers and names of flags, whose sum is how many writes it takes
 * @param mebibytes how much data it takes
 * @param needs the flags without which the state is out of reach
 */
public record StateCause(Approach by, List<String> writes, int mebibytes, List<String> needs) {
    private static final int MEBIBYTES_MAX = 256;
    private static final String NUMBER = "\\d{1,9}";

    /** The general ways into a state. Each becomes the first steps of an episode. */
    public enum Approach {
        LOAD, LAG, LAG_AND_RESTART, STALL, ISOLATION, ELECTION, DEPOSITION, RESTART, STOP, COMPACT, DEFRAGMENT,
        SNAPSHOT, TRANSFER_LEADER, MEMBER_CHANGE;

        String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public StateCause(Approach by) {
        this(by, List.of(), 0, List.of());
    }

    static StateCause read(ProfileNode state) {
        String size = state.at("mebibytes").optional(ProfileNode::text).orElse("0");
        if (!size.matches(NUMBER) || Integer.parseInt(size) > MEBIBYTES_MAX) {
            throw state.at("mebibytes").wrong("must be a whole number up to " + MEBIBYTES_MAX);
        }
        return new StateCause(state.at("by").oneOf(List.of(Approach.values()), Approach::text),
                state.at("writes").list(ProfileNode::text), Integer.parseInt(size),
                state.at("needs").list(ProfileNode::text));
    }

    /** Returns how many writes it takes with these flags, or nothing if a flag that it depends on is not set. */
    public OptionalLong writesWith(Map<String, String> flags) {
        List<String> terms = writes.stream().map(term -> flags.getOrDefault(term, term)).toList();
        return flags.keySet().containsAll(needs) && terms.stream().allMatch(term -> term.matches(NUMBER))
                ? OptionalLong.of(terms.stream().mapToLong(Long::parseLong).sum()) : OptionalLong.empty();
    }
}
