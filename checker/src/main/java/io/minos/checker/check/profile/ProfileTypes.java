package io.minos.checker.check.profile;

import io.minos.checker.history.index.FaultTrait;
import io.minos.format.Types;
import io.minos.format.ValueType;
import java.lang.module.ModuleDescriptor.Version;
import java.util.List;
import java.util.Map;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** The types of values that several sections of a profile share. */
public final class ProfileTypes {
    public static final ValueType<List<String>> WORDS = Types.list(Types.TEXT);
    static final ValueType<LogPattern> PATTERN = pattern();
    static final ValueType<List<FaultTrait>> TRAITS = Types.list(
                    Types.choice(List.of(FaultTrait.values()), FaultTrait::text))
            .described("list of [traits](history.md#events-of-the-nemesis)", Map.of());
    static final ValueType<Version> VERSION =
            Types.parsed("version", "a version such as 1.2.7", Version::parse, Version::toString);

    private ProfileTypes() {}

    /** Returns the type of a regular expression that has these named groups. */
    static ValueType<LogPattern> pattern(String... groups) {
        return Types.TEXT
                .map(regex -> {
                    for (String group : groups) {
                        if (!LogPattern.hasGroup(regex, group)) {
                            throw new IllegalArgumentException("lacks a group; add (?<" + group + ">…)");
                        }
                    }
                    try {
                        return new LogPattern(regex);
                    } catch (PatternSyntaxException e) {
                        throw new IllegalArgumentException(
                                "is not a regular expression (" + e.getDescription() + "); correct it", e);
                    }
                })
                .check(pattern -> !pattern.isSurelyIn(""), "matches an empty line; name some words of the message")
                .described(
                        "pattern"
                                + Stream.of(groups)
                                        .map(group -> "`" + group + "`")
                                        .reduce((earlier, later) -> earlier + ", " + later)
                                        .map(names ->
                                                (groups.length > 1 ? " with the groups " : " with the group ") + names)
                                        .orElse(""),
                        Map.of());
    }
}
