package io.minos.reports.text;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a gate has found by comparing a run with its candidates.
 *
 * @param objection sentences on why the run is of no candidate; empty if it is of one, or was not compared
 * @param mayBeOf the digests of the candidates that may have its bugs; nothing if it has recorded no files
 * @param isUnchecked whether files of its build are not here to be hashed again, and no digest names that build
 * @param isOlder whether an older Minos made it, which saw neither the files that nodes open nor their settings
 * @param otherSettings a sentence on why its settings keep it from counting; empty if they do not
 * @param wanted the descriptions of the settings with which its candidate ships
 * @param met those of them with which it ran
 */
public record BuildMatch(
        String objection,
        Optional<Set<String>> mayBeOf,
        boolean isUnchecked,
        boolean isOlder,
        String otherSettings,
        List<String> wanted,
        List<String> met) {
    /** The fact of a judgement that a gate has in memory. No result file has it. */
    public static final String FACT = "buildMatch";

    public static BuildMatch in(Map<String, Object> facts) {
        return facts.get(FACT) instanceof BuildMatch match
                ? match
                : new BuildMatch("", Optional.empty(), false, false, "", List.of(), List.of());
    }
}
