package io.minos.scenarios.shrink;

import io.minos.checker.measure.logs.DatedEntry;
import io.minos.reports.Reports;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Remembers what the nodes logged in the runs that had no violation, whose directories a shrink deletes. */
final class PassingLogs {
    private final Map<String, Integer> runsByTemplate = new HashMap<>();
    private int runs;

    void add(Path directory) {
        Set<String> templates = new HashSet<>();
        RunEvents events = RunEvents.read(directory.resolve(Reports.HISTORY), Set.of());
        LogExcerpt.logsIn(directory)
                .forEach((node, log) -> DatedEntry.read(log, events.clock(node), entry -> {
                    if (templates.size() < LogExcerpt.TEMPLATES_MAX) {
                        templates.add(entry.template());
                    }
                }));
        templates.forEach(template -> runsByTemplate.merge(template, 1, Integer::sum));
        runs++;
    }

    int runs() {
        return runs;
    }

    /** Returns the share of these runs in which a node logged such an entry. */
    double share(String template) {
        return runs == 0 ? 0 : (double) runsByTemplate.getOrDefault(template, 0) / runs;
    }
}
