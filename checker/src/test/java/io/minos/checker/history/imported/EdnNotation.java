package io.minos.checker.history.imported;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A history in one line: {@code add 1 | read -> 1}. Operations follow each other, each by a process of its own or by
 * the one in front of it ({@code 7: read -> 1}, or with its node {@code 7@n1: read -> 1}). An operation may begin with
 * marks: {@code ?} is indeterminate, {@code !} failed, {@code ~} overlaps all that follow, {@code $} is marked as
 * final. An error comes last: {@code !cas [1 2] because :timeout}.
 */
public final class EdnNotation {
    private static final Pattern OPERATION = Pattern.compile(
            "(?:(\\d+)(?:@(\\w+))?: )?([?!~$]*)(\\S+)(?: (?!->|because)(.*?))??(?: -> (.*?))?(?: because (.*))?");

    private EdnNotation() {}

    public static Recording read(Path directory, String operations) throws IOException {
        return HistoryFile.read(Files.writeString(directory.resolve("history.edn"), text(operations)), null);
    }

    private static String text(String operations) {
        StringBuilder events = new StringBuilder();
        StringBuilder last = new StringBuilder();
        int process = 100;
        for (String operation : operations.split(" \\| ")) {
            Matcher parts = OPERATION.matcher(operation.strip());
            if (!parts.matches()) throw new IllegalArgumentException(operation);
            String marks = parts.group(3);
            String common = ":process " + Objects.requireNonNullElse(parts.group(1), "" + process++) + " :f :"
                    + parts.group(4)
                    + (parts.group(2) == null ? "" : " :node " + parts.group(2))
                    + (marks.contains("$") ? " :final? true" : "");
            String asked = Objects.requireNonNullElse(parts.group(5), "nil");
            String type = marks.contains("?") ? "info" : marks.contains("!") ? "fail" : "ok";
            events.append("{%s :type :invoke :value %s}\n".formatted(common, asked));
            (marks.contains("~") ? last : events)
                    .append("{%s :type :%s :value %s :error %s}\n"
                            .formatted(
                                    common,
                                    type,
                                    Objects.requireNonNullElse(parts.group(6), asked),
                                    Objects.requireNonNullElse(parts.group(7), "nil")));
        }
        return events.append(last).toString();
    }
}
