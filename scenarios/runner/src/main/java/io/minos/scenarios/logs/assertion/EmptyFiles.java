package io.minos.scenarios.logs.assertion;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides which processes are in doubt for having left only empty files. Go's SDK does that until its first assertion,
 * so there is no doubt if another process of the same program has shown an SDK without a buffer. It is not thread-safe.
 */
final class EmptyFiles {
    static final String PROBLEM = "left its file of assertions empty (make it evaluate one assertion when it starts;"
            + " in C++, use SDK 0.5.1 or later, which has no buffer)";

    private final Map<String, String> sourcesByProgram = new LinkedHashMap<>();
    private final Set<String> unbuffered = new HashSet<>();

    /** The commands of two nodes differ in the numbers of their names and addresses. */
    private static String program(List<String> command) {
        return command.toString().replaceAll("(?<![A-Za-z\\d_-])n?\\d+", "0");
    }

    void leftBy(List<String> command, String source) {
        sourcesByProgram.putIfAbsent(program(command), source);
    }

    void knownUnbuffered(List<String> command) {
        unbuffered.add(program(command));
    }

    /** Records the doubts that have come up since the last call. */
    void report(SdkLines lines) {
        sourcesByProgram.keySet().removeAll(unbuffered);
        sourcesByProgram.values().forEach(source -> lines.problem(source, PROBLEM));
        sourcesByProgram.clear();
    }
}
