package io.minos.scenarios.cluster.program;

import io.minos.format.Quantities;
import io.minos.nemesis.process.Exec;
import io.minos.scenarios.scenario.Programs;
import io.minos.scenarios.scenario.Template;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * How one run of a scenario's {@code setup}, {@code ready}, {@code leader} or {@code version} command ended.
 *
 * @param field which of these it was, or an operator action such as {@code operators.snapshot}
 */
record CommandResult(String field, Duration limit, Exec.Result ended) {
    private static final int LINE_MAX = 300;
    private static final int LINES_MAX = 5;
    private static final Pattern COLOR = Pattern.compile("\\e\\[[\\d;]*m");
    /** A shell ends with these if the program is not executable, or not found. */
    private static final List<Integer> NOT_RUN = List.of(126, 127);

    /** Runs the command on this machine, for at most the time that the scenario gives it. */
    static CommandResult run(Programs programs, String field, Template command, Map<String, List<String>> values) {
        Duration limit = programs.timeout(section(field));
        return new CommandResult(field, limit, Exec.ask(programs.commandOf(command, values), limit));
    }

    private static String section(String field) {
        return switch (field) {
            case "leaders" -> "leader";
            case "teardown" -> "setup";
            default -> field.split("\\.", 2)[0];
        };
    }

    /** Returns the last line that is not blank, of both streams. */
    String lastLine() {
        return lines().stream().reduce((line, next) -> next).orElse("");
    }

    /** Some tools color their output even in a file, and end with a line that only resets the color. */
    List<String> lines() {
        return COLOR.matcher(ended.text())
                .replaceAll("")
                .lines()
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** Returns whether the program is missing, so that no later attempt can succeed. */
    boolean couldNotRun() {
        return ended.status().stream().anyMatch(NOT_RUN::contains);
    }

    /** Returns what went wrong, as a sentence without a full stop; empty if the command succeeded. */
    Optional<String> failure() {
        if (ended.status().isEmpty()) {
            return Optional.of("the command " + field + " did not end within " + Quantities.duration(limit)
                    + " (raise cluster.timeouts." + section(field) + " if it needs longer)" + output());
        }
        int status = ended.status().getAsInt();
        return status == 0
                ? Optional.empty()
                : Optional.of("the command " + field + " ended with exit status " + status + output());
    }

    /** Returns a colon and the last lines, or nothing if the command printed nothing. */
    String output() {
        List<String> lines = lines();
        return lines.isEmpty()
                ? ""
                : lines.stream()
                        .skip(Math.max(0, lines.size() - LINES_MAX))
                        .map(line -> line.length() > LINE_MAX ? line.substring(0, LINE_MAX) + "…" : line)
                        .collect(Collectors.joining(" | ", ": ", ""));
    }
}
