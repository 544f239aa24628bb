package io.minos.checker.check.profile;

import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What tells a known bug from others with the same symptom. An anomaly must have all that is given. */
public record BugSignature(
        Optional<LogPattern> message,
        Optional<LogPattern> frame,
        Optional<LogPattern> logged,
        String variant,
        List<OperationRule> operations,
        Optional<LogPattern> words) {
    static final Section<Mapping> SECTION = Section.of("signature");
    /** The search for operations tries every assignment. */
    private static final int OPERATIONS_MAX = 3;

    private static final Section<Mapping> OF_CRASH = Section.of("bugCrash");
    private static final Key<Mapping> CRASH = SECTION.key(
            "crash", OF_CRASH, "The violation must quote a crash that matches all patterns of this section.");
    private static final Key<LogPattern> MESSAGE = OF_CRASH.key(
            "message", ProfileTypes.PATTERN, "The line that gives the reason of the crash must match this pattern.");
    private static final Key<LogPattern> FRAME = OF_CRASH.key(
            "frame", ProfileTypes.PATTERN, "The first stack frame in the store's own code must match this pattern.");
    private static final Key<LogPattern> LOGGED = OF_CRASH.key(
            "logged",
            ProfileTypes.PATTERN,
            "A line of the crash's stack trace, or a line just before the crash, must match this pattern.");
    private static final Key<String> VARIANT = SECTION.key(
                    "variant", Types.TEXT, "The violation must have this `variant` in `result.json`.")
            .orElse("", "any");
    private static final Key<List<OperationRule>> OPERATIONS = SECTION.key(
                    "operations",
                    Types.list(OperationRule.RULE)
                            .check(
                                    rules -> rules.size() <= OPERATIONS_MAX,
                                    "has more than 3 entries; keep the telling ones")
                            .described("list of at most 3 mappings", Map.of("maxItems", OPERATIONS_MAX)),
                    "Each entry must fit a different operation of the violation, as in"
                            + " `{f: [cas], value: {succeeded: false}}`.")
            .orElse(List.of());
    private static final Key<LogPattern> WORDS = SECTION.key(
            "words",
            ProfileTypes.PATTERN,
            "Minos's own description of the violation must match this pattern. Prefer `crash` or `operations`, because"
                    + " a new version of Minos may change its sentences.");

    /** Describes one operation of an anomaly. An empty text or list fits any operation. */
    public record OperationRule(
            List<String> f, String outcome, String error, Optional<Boolean> culprit, Map<String, String> value) {
        private static final Section<OperationRule> RULE = new Section<>("bugOperation", OperationRule::read);
        private static final Key<List<String>> NAMES = RULE.key(
                        "f",
                        ProfileTypes.WORDS,
                        "The operation has one of these [names](history.md#operations-of-clients).")
                .orElse(List.of(), "any");
        private static final Key<String> OUTCOME = RULE.key(
                        "outcome",
                        Types.choice("ok", "fail", "info"),
                        "The operation ended in this way. `info` means that its outcome is indeterminate.")
                .orElse("", "any");
        private static final Key<String> ERROR = RULE.key(
                        "error", Types.TEXT, "The history records this error for the operation.")
                .orElse("", "any");
        private static final Key<Boolean> CULPRIT = RULE.key(
                        "culprit",
                        Types.BOOLEAN,
                        "If true, this is the operation whose response is wrong. If false, it is another one.")
                .byDefault("either");
        private static final Key<Map<String, String>> VALUE = RULE.key(
                        "value",
                        Types.map(Types.TEXT),
                        "Each named field of the operation's `value`, such as `kv.value`, has the given text. A `$name` stands"
                                + " for any text, which must be the same wherever the bug uses that name.")
                .orElse(Map.of());

        private static OperationRule read(Mapping rule) {
            return new OperationRule(
                    rule.get(NAMES), rule.get(OUTCOME), rule.get(ERROR), rule.find(CULPRIT), rule.get(VALUE));
        }
    }

    static BugSignature read(Mapping bug) {
        Mapping crash = bug.open(CRASH);
        return new BugSignature(
                crash.find(MESSAGE),
                crash.find(FRAME),
                crash.find(LOGGED),
                bug.get(VARIANT),
                bug.get(OPERATIONS),
                bug.find(WORDS));
    }

    /** Returns whether it describes a crash. */
    public boolean isOfCrash() {
        return message.isPresent() || frame.isPresent() || logged.isPresent();
    }

    /** Returns whether the bug goes by its symptom and its circumstance alone. */
    public boolean isEmpty() {
        return !isOfCrash() && variant.isEmpty() && operations.isEmpty() && words.isEmpty();
    }
}
