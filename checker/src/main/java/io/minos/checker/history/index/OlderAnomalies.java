package io.minos.checker.history.index;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Crash;
import io.minos.checker.verdict.NodeExcerpt;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Supplies the typed facts of a crash for a stored result that has only its sentence. Nothing else may parse that. */
public final class OlderAnomalies {
    private static final Pattern LOGGED = Pattern.compile("(?s)(?:^(\\S+) exited .*?)?(\\S+) logged: (.*)");
    private static final Pattern SIGNAL = Pattern.compile("(\\S+) died of (\\S+)");

    private OlderAnomalies() {}

    /** Returns an anomaly of {@code node-logs} or {@code recovery} with its node, excerpt and crash, if it has one. */
    public static Anomaly typed(Anomaly anomaly) {
        if (!anomaly.nodes().isEmpty()) return anomaly;
        Matcher logged = LOGGED.matcher(anomaly.summary());
        if (logged.find()) return typed(anomaly, logged.group(logged.group(1) == null ? 2 : 1), logged.group(3));
        Matcher signal = SIGNAL.matcher(anomaly.summary());
        return signal.find() ? typed(anomaly, signal.group(1), signal.group(2)) : anomaly;
    }

    private static Anomaly typed(Anomaly anomaly, String node, String quoted) {
        return anomaly.at(List.of(node)).showing(new NodeExcerpt(node, quoted, anomaly.steps()), new Crash(quoted, ""));
    }
}
