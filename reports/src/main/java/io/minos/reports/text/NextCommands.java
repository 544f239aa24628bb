package io.minos.reports.text;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.reports.document.Markup;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the commands that Minos suggests for a run, so that they work as printed. They name the user's classes, since
 * a command that judges loads no code just because a run's files ask for it.
 *
 * @param classPathOption a blank and the quoted option {@code --classpath}; empty if the store needs none
 */
public record NextCommands(String classPathOption) {
    private static final String COMMAND = "command";
    private static final Pattern CLASS_PATH =
            Pattern.compile(" (?='?--classpath[ =])(--classpath )?([^' \\\\]++|'[^']*+'|\\\\.)++");

    private static volatile String defaultLauncher = "./minos";

    /** Returns the commands for a run with these facts, with the class path that its own command had. */
    public static NextCommands of(Map<String, Object> run) {
        Matcher option = CLASS_PATH.matcher(String.valueOf(run.get(COMMAND)));
        return new NextCommands(option.find() ? option.group() : "");
    }

    /** @param classPath the value of {@code --classpath}; may be empty */
    public static NextCommands withClassPath(String classPath) {
        return new NextCommands(classPath.isEmpty() ? "" : " --classpath " + quoted(classPath));
    }

    /** Returns the command that checks a run which may have no result yet, by the header of its first history. */
    public static String recheck(Path run, Path history) {
        Map<String, Object> facts = HistoryReader.run(history)
                .filter(JsonNode::isObject)
                .map(header -> new ObjectMapper().convertValue(header, new TypeReference<Map<String, Object>>() {}))
                .orElse(Map.of());
        return recheck(run.toString(), facts);
    }

    /** Returns the command that checks a run with these facts again. */
    public static String recheck(String directory, Map<String, Object> run) {
        boolean isJudgedByProgram = run.get(PlannedWorkloads.WORKLOADS) instanceof Map<?, ?> workloads
                && workloads.values().stream()
                        .anyMatch(stated -> stated instanceof Map<?, ?> fields
                                && Map.of().equals(fields.get(PlannedWorkloads.JUDGED_BY)));
        return of(run).line("recheck", directory)
                + (isJudgedByProgram ? " --scenario " + quoted(directory + "/scenario.yaml") : "");
    }

    /** Names the launcher in a JVM that none has started, such as that of a JUnit test. */
    public static void useLauncher(Path launcher) {
        defaultLauncher = quoted(launcher.toString());
    }

    /** Returns what a person types before a command. */
    public static String launcher() {
        return System.getProperty("minos.command", defaultLauncher);
    }

    /** Returns the line for a command that takes {@code --classpath}, with its arguments quoted for a shell. */
    public String line(String verb, Object... arguments) {
        return launcher() + " " + verb
                + Stream.of(arguments)
                        .map(word -> " " + quoted(word.toString()))
                        .collect(Collectors.joining()) + classPathOption;
    }

    /** As a shell takes it for one word, on one line, and with no character that a report would have to replace. */
    public static String quoted(String argument) {
        if (argument.matches("[A-Za-z0-9_@%+=:,./-]+")) {
            return argument;
        }
        if (Markup.visible(argument).equals(argument) && argument.chars().noneMatch(Character::isISOControl)) {
            return "'" + argument.replace("'", "'\\''") + "'";
        }
        StringBuilder escaped = new StringBuilder("$'");
        for (byte b : argument.getBytes(StandardCharsets.UTF_8)) {
            escaped.append(
                    b >= ' ' && b < 0x7f && b != '\\' && b != '\''
                            ? String.valueOf((char) b)
                            : "\\%03o".formatted(b & 0xff));
        }
        return escaped.append('\'').toString();
    }
}
