package io.minos.checker.internal.profile;

import io.minos.checker.verdict.KnownBug;
import io.minos.verifier.internal.replay.Deviation;
import java.lang.module.ModuleDescriptor.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A known bug in a profile: which versions have it, how it shows, and what it needs.
 *
 * @param versions empty if every version has it
 * @param symptoms names of checks, or {@code check/what} for the anomalies of one shape or kind
 * @param signature what tells its anomalies from others with these symptoms
 * @param after what must have happened before the anomaly
 * @param atSameMember whether that must have happened to a member whose responses make up the anomaly
 * @param corrupts whether the bug damages a member's data, so that it also explains the later anomalies
 * @param consequences further symptoms, which count only for the key or the request of an anomaly that fits
 * @param triggers the parameters of a scenario without which it cannot happen
 * @param heldBack whether a run sends these triggers only after its final reads
 * @param step the step of a certificate that the bug amounts to, if there is one
 */
public record BugDescription(KnownBug bug, List<Versions> versions, Set<String> symptoms, BugSignature signature,
        Optional<CircumstanceRule> after, boolean atSameMember, boolean corrupts, Set<String> consequences,
        List<String> triggers, boolean heldBack, Optional<Deviation> step) {
    /** @param isFixed whether {@code end} is the first version without the bug, and not the last known to have it */
    public record Versions(Version from, Version end, boolean isFixed) {
        private static Versions read(ProfileNode range) {
            String[] words = range.text().split(" +", -1);
            if (words.length == 3 && words[1].matches("until|to")) {
                Optional<Versions> read = parsed(words[0]).flatMap(from -> parsed(words[2])
                        .map(end -> new Versions(from, end, words[1].equals("until"))));
                if (read.isPresent() && read.get().include(read.get().from)) return read.get();
            }
            throw range.wrong("must be \"1.2 until 1.2.7\" (the first with the fix) or \"1.2 to 1.2.6\" (the last"
                    + " with the bug), the earlier version first");
        }

        private boolean include(Version version) {
            return from.compareTo(version) <= 0 && version.compareTo(end) < (isFixed ? 0 : 1);
        }
    }

    static BugDescription read(ProfileNode bug, Map<String, CircumstanceRule> circumstances) {
        bug.withOnly("name", "link", "what", "versions", "symptoms", "crash", "variant", "operations", "words", "after",
                "atSameMember", "corrupts", "consequences", "triggers", "heldBack", "step");
        List<Versions> versions = bug.at("versions").list(Versions::read);
        List<String> fixedIn = versions.stream().filter(Versions::isFixed).map(range -> range.end.toString()).toList();
        Optional<CircumstanceRule> after = bug.at("after")
                .optional(name -> name.oneOf(circumstances.entrySet(), Map.Entry::getKey).getValue());
        boolean corrupts = bug.at("corrupts").truth(false);
        boolean atSameMember = corrupts || bug.at("atSameMember").truth(false);
        if (atSameMember && after.filter(CircumstanceRule::isOfMembers).isEmpty()) {
            throw bug.wrong("needs after, with one of the profile's own circumstances, for corrupts or atSameMember");
        }
        String link = bug.at("link").text();
        if (!link.matches("|https?://\\S+")) throw bug.at("link").wrong("must be a URL that begins with https://");
        return new BugDescription(new KnownBug(bug.required("name").text(), bug.required("what").text(), fixedIn, link),
                versions, Set.copyOf(bug.required("symptoms").list(ProfileNode::text)),
                BugSignature.read(bug), after, atSameMember, corrupts,
                Set.copyOf(bug.at("consequences").list(ProfileNode::text)),
                bug.at("triggers").list(ProfileNode::text), bug.at("heldBack").truth(false),
                bug.at("step").optional(name -> name.oneOf(List.of(Deviation.values()), Deviation::toString)));
    }

    static Optional<Version> parsed(String version) {
        try {
            return Optional.of(Version.parse(version));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns whether this version has the bug. Text that is no version is in no range. */
    public boolean isIn(String version) {
        return versions.isEmpty()
                || parsed(version).filter(one -> versions.stream().anyMatch(range -> range.include(one))).isPresent();
    }
}
