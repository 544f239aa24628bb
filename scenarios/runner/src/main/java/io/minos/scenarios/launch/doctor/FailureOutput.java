package io.minos.scenarios.launch.doctor;

import io.minos.scenarios.logs.RunLogs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Quotes what the adapters and the commands printed during a step that failed. */
final class FailureOutput {
    private static final int LINES_MAX = 15;
    private static final int LINE_MAX = 300;
    private static final int BYTES_MAX = 64 * 1024;
    /** In these steps the command that starts a node is on trial. */
    private static final List<String> STARTS = List.of("start", "kill");

    private static final Pattern OF_COMMAND = Pattern.compile("[^.]+\\.(.+)\\.out");
    /** The outer frames of a Java stack trace would push its message out. */
    private static final Pattern FRAMES = Pattern.compile("((?:\\n\\tat .*+){2})(?:\\n\\tat .*+)++");

    private final Path nodes;
    private final Map<Path, Long> earlierBytes = new HashMap<>();

    /** @param nodes the directory with the logs */
    FailureOutput(Path nodes) {
        this.nodes = nodes;
    }

    /** Returns the diagnosis with the output since the previous one, if it is a failure. */
    Diagnosis addTo(Diagnosis diagnosis) {
        List<Path> adapters = files(nodes.resolve("adapters"), RunLogs.SUFFIX);
        List<Path> logs = files(nodes, RunLogs.SUFFIX);
        String text = diagnosis.text();
        if (diagnosis.status() == Diagnosis.Status.FAILED) {
            List<Path> commands = files(nodes, ".out").stream()
                    .filter(file -> concerns(file, diagnosis))
                    .toList();
            text += quoteOne(commands, text)
                    + quoteOne(adapters, text)
                    + (STARTS.contains(diagnosis.subject()) ? quoteOne(logs, text) : "");
        }
        Stream.concat(adapters.stream(), logs.stream())
                .forEach(file -> earlierBytes.put(file, file.toFile().length()));
        return new Diagnosis(diagnosis.status(), diagnosis.subject(), text);
    }

    /** Another command may have failed once and worked later. A setup can exit with 0 and still spoil the start. */
    private static boolean concerns(Path output, Diagnosis failure) {
        String command = OF_COMMAND.matcher(output.getFileName().toString()).replaceFirst("$1");
        return failure.text().contains("command " + command + " ")
                || (command.equals("setup") && failure.subject().equals("start"));
    }

    private static List<Path> files(Path directory, String suffix) {
        return Stream.ofNullable(directory.toFile().list())
                .flatMap(Stream::of)
                .filter(name -> name.endsWith(suffix))
                .sorted()
                .map(directory::resolve)
                .toList();
    }

    /** The nodes mostly print the same, so this quotes one file, if possible of a node that the failure names. */
    private String quoteOne(List<Path> files, String failure) {
        List<String> words = List.of(failure.split("\\W+"));
        return files.stream()
                .sorted(Comparator.comparing(
                        file -> !words.contains(file.getFileName().toString().split("\\.", 2)[0])))
                .map(this::quote)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    private String quote(Path file) {
        String printed;
        try (InputStream in = Files.newInputStream(file)) {
            in.skipNBytes(Math.max(earlierBytes.getOrDefault(file, 0L), Files.size(file) - BYTES_MAX));
            printed = new String(in.readNBytes(BYTES_MAX), StandardCharsets.UTF_8);
        } catch (IOException e) {
            return "\n" + file + " cannot be read: " + e;
        }
        // The shell echoes each command after a plus, and an adapter that is tried again repeats its lines.
        List<String> lines = FRAMES.matcher(printed)
                .replaceAll("$1")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("+ "))
                .distinct()
                .toList();
        return lines.isEmpty()
                ? ""
                : lines.stream()
                        .skip(Math.max(0, lines.size() - LINES_MAX))
                        .map(line -> "\n| " + (line.length() > LINE_MAX ? line.substring(0, LINE_MAX) + "…" : line))
                        .collect(Collectors.joining("", "\nFrom " + file + ":", ""))
                        .replace("\t", "    ");
    }
}
