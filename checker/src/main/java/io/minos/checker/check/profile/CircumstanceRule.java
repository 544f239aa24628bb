package io.minos.checker.check.profile;

import io.minos.checker.history.index.DroppedChange;
import io.minos.checker.history.index.FaultTrait;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Something that happens to a member, and without which a known bug cannot show.
 *
 * @param logged the line that shows it or, for a crash, the line that begins the work which the crash interrupts
 */
public record CircumstanceRule(
        Source source,
        Optional<LogPattern> logged,
        Optional<LogPattern> until,
        Optional<LogPattern> following,
        List<FaultTrait> faults,
        Optional<Dropped> dropped,
        Optional<LogPattern> evidence,
        boolean ongoing,
        String nodes,
        String sent,
        boolean everyMember) {
    static final Section<CircumstanceRule> SECTION = new Section<>("circumstance", CircumstanceRule::read);
    private static final Key<LogPattern> LOGGED =
            SECTION.key("logged", ProfileTypes.PATTERN, "A node meets the circumstance when it logs a matching line.");
    private static final Key<Boolean> ONGOING = SECTION.key(
                    "ongoing", Types.BOOLEAN, "If true, the `logged` line counts only for violations in the next 10 s.")
            .orElse(false);
    private static final Key<LogPattern> FOLLOWING = SECTION.key(
            "following",
            ProfileTypes.PATTERN,
            "The node must have logged a matching line earlier: at any time before the `logged` line, or at most 10 s"
                    + " before one of the `faults`.");
    private static final Key<Boolean> CRASHED = SECTION.key(
                    "crash",
                    Types.BOOLEAN,
                    "If true, a node meets the circumstance when its process ends without an orderly shutdown.")
            .orElse(false);
    private static final Key<LogPattern> DURING = SECTION.key(
            "during",
            ProfileTypes.PATTERN,
            "The `crash` must interrupt some work, which begins with a matching log line. This key needs `until`.");
    private static final Key<LogPattern> UNTIL = SECTION.key(
            "until",
            ProfileTypes.PATTERN,
            "A matching log line ends the work that `during` began. A crash in the next second still counts.");
    private static final Key<List<FaultTrait>> FAULTS = SECTION.key(
                    "faults",
                    ProfileTypes.TRAITS,
                    "A node meets the circumstance when a fault with one of these traits hits it.")
            .orElse(List.of());
    private static final Key<Dropped> DROPPED = SECTION.key(
            "dropped",
            Dropped.RULE,
            "One of the `faults` must have made the node lose this unsynced change to its files.");
    private static final Key<LogPattern> EVIDENCE = SECTION.key(
            "evidence",
            ProfileTypes.PATTERN,
            "Minos's own evidence for one of the `faults` must match this pattern. Prefer `dropped`, because a new"
                    + " version of Minos may change its sentences.");
    private static final Key<String> NODES = SECTION.key(
                    "nodes",
                    Types.choice("one", "several"),
                    "The circumstance arises only in a cluster of one node, or only in one of several.")
            .orElse("", "any");
    private static final Key<String> SENT = SECTION.key(
                    "sent", Types.TEXT, "The circumstance arises only in a run that has an operation of this name.")
            .orElse("");
    private static final Key<Boolean> EVERY_MEMBER = SECTION.key(
                    "everyMember", Types.BOOLEAN, "If true, all nodes meet the circumstance as soon as one node does.")
            .orElse(false);

    /** Describes a change to a file that a fault has undone. */
    public record Dropped(
            DroppedChange.Kind change, Optional<LogPattern> path, Optional<LogPattern> to, boolean atStart) {
        private static final Section<Dropped> RULE = new Section<>("dropped", Dropped::read);
        private static final Key<DroppedChange.Kind> CHANGE = RULE.key(
                        "change",
                        Types.choice(List.of(DroppedChange.Kind.values()), DroppedChange.Kind::text),
                        "The lost change is of this kind.")
                .required();
        private static final Key<LogPattern> PATH =
                RULE.key("path", ProfileTypes.PATTERN, "The path of the changed file matches this pattern.");
        private static final Key<LogPattern> TO =
                RULE.key("to", ProfileTypes.PATTERN, "The new path of a lost `rename` matches this pattern.");
        private static final Key<Boolean> AT_START = RULE.key(
                        "atStart", Types.BOOLEAN, "If true, the lost `write` includes the file's first byte.")
                .orElse(false);

        private static Dropped read(Mapping rule) {
            return new Dropped(rule.get(CHANGE), rule.find(PATH), rule.find(TO), rule.get(AT_START));
        }

        public boolean fits(DroppedChange lost) {
            return lost.kind() == change
                    && (!atStart || lost.firstByte() == 0)
                    && path.stream().allMatch(pattern -> pattern.isSurelyIn(lost.path()))
                    && to.stream().allMatch(pattern -> pattern.isSurelyIn(lost.to()));
        }
    }

    /** All but the first three are about one anomaly, and a profile names them without defining them. */
    public enum Source {
        LOG,
        CRASH,
        FAULT,
        LEADER_CHANGE,
        STALLED_LEADER_DEPOSED,
        FUTURE_WATCH,
        FIRST_WATCH_EVENTS,
        WRITE_DURING_WATCH_CREATION,
        PROGRESS_REQUEST;

        String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Returns the built-in circumstances and those of a profile, by name. */
    static Map<String, CircumstanceRule> withBuiltIn(Map<String, CircumstanceRule> own) {
        Map<String, CircumstanceRule> all = new TreeMap<>();
        for (Source source : EnumSet.range(Source.LEADER_CHANGE, Source.PROGRESS_REQUEST)) {
            all.put(
                    source.text(),
                    new CircumstanceRule(
                            source,
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            List.of(),
                            Optional.empty(),
                            Optional.empty(),
                            false,
                            "",
                            "",
                            false));
        }
        all.putAll(own);
        return all;
    }

    private static CircumstanceRule read(Mapping rule) {
        Source source = rule.get(CRASHED) ? Source.CRASH : rule.has(FAULTS) ? Source.FAULT : Source.LOG;
        List<Key<?>> form = source == Source.CRASH
                ? List.of(CRASHED, DURING, UNTIL)
                : source == Source.FAULT
                        ? List.of(FAULTS, DROPPED, EVIDENCE, FOLLOWING)
                        : List.of(LOGGED, FOLLOWING, ONGOING);
        if (!rule.has(form.get(0))) throw rule.wrong("must be a mapping with logged, faults or crash: true");
        for (Key<?> key : rule.given()) {
            if (!form.contains(key)
                    && !List.of(NODES, SENT, EVERY_MEMBER).contains(key)
                    && !rule.place().lenient()) {
                throw rule.wrong(key, "does not go with " + form.get(0).name() + "; remove one of the two");
            }
        }
        if (rule.has(DURING) != rule.has(UNTIL)) throw rule.wrong("needs both during and until, or neither");
        return new CircumstanceRule(
                source,
                rule.find(source == Source.CRASH ? DURING : LOGGED),
                rule.find(UNTIL),
                rule.find(FOLLOWING),
                rule.get(FAULTS),
                rule.find(DROPPED),
                rule.find(EVIDENCE),
                rule.get(ONGOING),
                rule.get(NODES),
                rule.get(SENT),
                rule.get(EVERY_MEMBER));
    }

    /** Returns whether members meet it, so that it has a place and a time. */
    public boolean isOfMembers() {
        return source.compareTo(Source.FAULT) <= 0;
    }
}
