package io.minos.scenarios.runner;

import io.minos.checker.check.Check;
import io.minos.checker.check.NodeLogs;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.logs.RunLogs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The check of the nodes' logs where some of them are not to be had: it cannot say of all nodes what it says.
 *
 * @param missing what is missing, each in words
 */
record SeenLogs(Check logs, List<String> missing) implements Check {
    static final String NAME = new NodeLogs(Map.of()).name();

    /** Nothing for a history that came without the nodes' directory: nobody expects logs of it. */
    static List<String> missing(Path run, History history, Map<String, Supplier<Stream<String>>> logs) {
        List<String> missing = new ArrayList<>();
        if (!logs.isEmpty() || Files.isDirectory(run.resolve(RunLogs.NODES))) {
            history.run().path("nodes").forEach(node -> {
                if (!logs.containsKey(node.asText())) {
                    missing.add("there is no log of " + node.asText());
                } else if (isEmpty(logs.get(node.asText()))) {
                    missing.add("the log of " + node.asText() + " is empty");
                }
            });
        }
        return missing;
    }

    private static boolean isEmpty(Supplier<Stream<String>> log) {
        try (Stream<String> lines = log.get()) {
            return lines.findFirst().isEmpty();
        }
    }

    @Override
    public String name() {
        return logs.name();
    }

    @Override
    public boolean concerns(History history) {
        return true;
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        CheckResult seen = logs.check(history, budget);
        String reason = String.join(", ", missing) + (seen.verdict() == Verdict.UNKNOWN ? "" : "; " + seen.reason());
        return seen.verdict() == Verdict.INVALID ? seen
                : new CheckResult(seen.check(), seen.promise(), Verdict.UNKNOWN, reason, seen.anomalies(), seen.anomalyCount(), seen.facts(), seen.millis());
    }
}
