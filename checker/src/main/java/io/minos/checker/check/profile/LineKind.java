package io.minos.checker.check.profile;

import io.minos.format.Key;
import io.minos.format.Section;
import io.minos.format.Types;
import java.util.List;

/** The kinds of line that Minos looks for in a log. A profile lists patterns for each, under {@code logs}. */
public enum LineKind {
    REPEATS_CRASH(
            "repeatsCrash",
            "A matching line reports the end of a process. It is no second crash if a crash"
                    + " message with the same group `process` came before it.",
            "process"),
    CRASH_REPORT("crashReport", "A matching line begins the report of a crash, which the draft of an issue quotes."),
    EXIT_NOTICE(
            "exitNotice",
            "A matching line only says that the node exits because of an earlier error, so reports"
                    + " quote that error instead."),
    NO_SPACE(
            "noSpace",
            "A matching line, or a client's matching error, says that a write found no space. That is"
                    + " evidence that the fault `disk-full` took effect."),
    OWN_CODE(
            "ownCode",
            "A matching function, or a matching file of Python, belongs to the store and not to a library."
                    + " Minos locates a crash at the first such frame of its stack trace."),
    SNAPSHOT_INSTALLED(
            "snapshotInstalled",
            "A matching line says that the node has installed another node's snapshot."
                    + " Reports mention that if it precedes a violation."),
    SNAPSHOT_SAVED(
            "snapshotSaved",
            "A matching line says that the node has saved a snapshot. Reports mention that if"
                    + " it precedes a violation."),
    ELECTED(
            "elected",
            "A matching line says that the node has become the leader of a term. The check `raft-log` then"
                    + " allows one leader in each term.",
            "term"),
    STARTS(
            "startsInTerm",
            "A matching line says that the member has started, and has read this term from its disk.",
            "member",
            "term"),
    RECALLS(
            "recallsVote",
            "A matching line states the vote that the member has already cast in its current term. The"
                    + " candidate `0` means that it has not voted.",
            "member",
            "term",
            "candidate"),
    CASTS(
            "castsVote",
            "A matching line says that the member votes for the group `candidate` or, if the pattern has no"
                    + " such group, for itself.",
            "member",
            "term"),
    RECEIVES("receivesVote", "A matching line says that the member has received a vote.", "member", "term", "voter");

    final String field;
    private final String meaning;
    private final String groups;

    LineKind(String field, String meaning, String... groups) {
        this.field = field;
        this.meaning = meaning;
        this.groups = String.join(" ", groups);
    }

    Key<List<LogPattern>> declareIn(Section<?> logs) {
        return logs.key(
                        field,
                        Types.list(
                                groups.isEmpty() ? ProfileTypes.PATTERN : ProfileTypes.pattern(groups.split(" ", -1))),
                        meaning)
                .orElse(List.of());
    }
}
