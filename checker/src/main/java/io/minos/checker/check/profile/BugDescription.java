package io.minos.checker.check.profile;

import io.minos.checker.verdict.KnownBug;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.verifier.replay.Deviation;
import java.lang.module.ModuleDescriptor.Version;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A known bug in a profile: which versions have it, how it shows, and what it needs. */
public record BugDescription(
        KnownBug bug,
        List<Versions> versions,
        Set<String> symptoms,
        BugSignature signature,
        Optional<CircumstanceRule> after,
        boolean atSameMember,
        boolean corrupts,
        Set<String> consequences,
        List<String> triggers,
        boolean heldBack,
        Optional<Deviation> step) {
    static final Section<Mapping> SECTION = Section.of("knownBug");
    private static final Key<String> NAME = SECTION.key(
                    "name",
                    Types.TEXT,
                    "Reports and baselines call the bug by this name. Several entries may share a name.")
            .required();
    private static final Key<String> WHAT = SECTION.key(
                    "what", Types.TEXT, "Reports describe the bug with this clause.")
            .required();
    private static final Key<String> LINK = SECTION.key(
                    "link",
                    Types.TEXT.check(link -> link.matches("|https?://\\S+"), "must be a URL that begins with https://"),
                    "Reports link the bug's name to this URL.")
            .orElse("");
    private static final Key<List<Versions>> VERSIONS = SECTION.key(
                    "versions",
                    Types.list(Types.TEXT.pattern("\\S+ +(until|to) +\\S+").map(Versions::read)),
                    "The versions in these ranges have the bug. `1.0 until 1.4.2` says that 1.4.2 has the fix, and"
                            + " `2.0 to 2.1.9` says that 2.1.9 still has the bug.")
            .orElse(List.of(), "all versions");
    public static final Key<List<String>> SYMPTOMS = SECTION.key(
                    "symptoms",
                    ProfileTypes.WORDS,
                    "The bug violates one of these [checks](checks.md). An entry such as `durability/lost` fits only one kind"
                            + " of violation of its check.")
            .required();

    static {
        SECTION.include(BugSignature.SECTION);
    }

    private static final Key<String> AFTER = SECTION.key(
            "after", Types.TEXT, "The [circumstance](#circumstances) of this name must precede the violation.");
    private static final Key<Boolean> AT_SAME_MEMBER = SECTION.key(
                    "atSameMember",
                    Types.BOOLEAN,
                    "If true, the circumstance under `after` must have happened at a node whose responses or log show the"
                            + " violation.")
            .orElse(false);
    private static final Key<Boolean> CORRUPTS = SECTION.key(
                    "corrupts",
                    Types.BOOLEAN,
                    "If true, the bug damages a node's data. Once a symptom shows at a node that has met `after`, the later"
                            + " violations of keys and revisions get the bug's name too.")
            .orElse(false);
    private static final Key<List<String>> CONSEQUENCES = SECTION.key(
                    "consequences",
                    ProfileTypes.WORDS,
                    "Violations of these checks get the bug's name too, if they concern the key or the request of a violation"
                            + " that fits the bug. Write them like `symptoms`.")
            .orElse(List.of());
    private static final Key<Deviation> STEP = SECTION.key(
            "step",
            Types.choice(List.of(Deviation.values()), Deviation::toString)
                    .described("[step](certificate.md#allowed-steps)", Map.of()),
            "The bug amounts to this step of a certificate, and a violation keeps the bug's name only if such steps"
                    + " explain it. With `after`, the steps must lie within `settle` of a fault, an election or an exit.");
    private static final Key<List<String>> TRIGGERS = SECTION.key(
                    "triggers",
                    ProfileTypes.WORDS,
                    "The bug needs these parameters of a scenario, such as `watch.future`. `--avoid-known-bugs` turns them"
                            + " off.")
            .orElse(List.of());
    private static final Key<Boolean> HELD_BACK = SECTION.key(
                    "heldBack",
                    Types.BOOLEAN,
                    "If true, a run with faults or with several nodes sends the bug's `triggers` only after its final reads,"
                            + " so that the bug cannot hide other violations.")
            .orElse(false);

    /** @param isFixed whether {@code end} is the first version without the bug, and not the last known to have it */
    public record Versions(Version from, Version end, boolean isFixed) {
        private static Versions read(String range) {
            String[] words = range.split(" +", -1);
            if (words.length == 3 && words[1].matches("until|to")) {
                Optional<Versions> read = parsed(words[0])
                        .flatMap(from ->
                                parsed(words[2]).map(end -> new Versions(from, end, words[1].equals("until"))));
                if (read.isPresent() && read.get().include(read.get().from)) return read.get();
            }
            throw new IllegalArgumentException("must be \"1.2 until 1.2.7\" (the first with the fix) or"
                    + " \"1.2 to 1.2.6\" (the last with the bug), the earlier version first");
        }

        private boolean include(Version version) {
            return from.compareTo(version) <= 0 && version.compareTo(end) < (isFixed ? 0 : 1);
        }
    }

    static BugDescription read(Mapping bug, Map<String, CircumstanceRule> circumstances) {
        List<Versions> versions = bug.get(VERSIONS);
        List<String> fixedIn = versions.stream()
                .filter(Versions::isFixed)
                .map(range -> range.end.toString())
                .toList();
        Optional<CircumstanceRule> after = bug.find(AFTER)
                .map(name -> Optional.ofNullable(circumstances.get(name))
                        .orElseThrow(() -> bug.at(AFTER).unknown(name, circumstances.keySet())));
        boolean atSameMember = bug.get(CORRUPTS) || bug.get(AT_SAME_MEMBER);
        if (atSameMember && after.filter(CircumstanceRule::isOfMembers).isEmpty()) {
            throw bug.wrong("needs after, with one of the profile's own circumstances, for corrupts or atSameMember");
        }
        return new BugDescription(
                new KnownBug(bug.get(NAME), bug.get(WHAT), fixedIn, bug.get(LINK)),
                versions,
                Set.copyOf(bug.get(SYMPTOMS)),
                BugSignature.read(bug),
                after,
                atSameMember,
                bug.get(CORRUPTS),
                Set.copyOf(bug.get(CONSEQUENCES)),
                bug.get(TRIGGERS),
                bug.get(HELD_BACK),
                bug.find(STEP));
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
                || parsed(version)
                        .filter(one -> versions.stream().anyMatch(range -> range.include(one)))
                        .isPresent();
    }
}
