package io.minos.checker.check;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Impossible;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Picks anomalies that are unlike each other. A result lists only a few, and only those are compared with known bugs
 * and with a baseline, so a burst of one bug's anomalies must not push out another bug's.
 */
final class VariedExamples {

    private static final int MESSAGES_MAX = 20;
    private static final int STRETCHES_MAX = 12;

    /** Anomalies without operations, such as crashes, by their words, and one anomaly of each symptom. */
    private final Map<String, Anomaly> byMessage = new LinkedHashMap<>();
    /** The first anomaly in each stretch of the history. The stretches grow so that there are few of them. */
    private final Map<Long, Anomaly> byStretch = new TreeMap<>();
    /** The loss of the oldest write, which is the nearest to the cause. */
    private final Map<String, Anomaly> earliest = new LinkedHashMap<>();

    private long stretchEvents = 256;

    void offer(Anomaly anomaly) {
        if (anomaly.operations().isEmpty()) {
            if (byMessage.size() < MESSAGES_MAX && !anomaly.kind().equals("stack-trace")) {
                byMessage.putIfAbsent(anomaly.summary().replaceAll("\\d\\p{XDigit}*", ""), anomaly);
            }
            return;
        }
        Optional.ofNullable(anomaly.impossible())
                .map(Impossible::symptom)
                .map(symptom -> symptom + Objects.toString(anomaly.variant(), ""))
                .or(() -> Optional.ofNullable(anomaly.variant()))
                .ifPresent(symptom -> byMessage.putIfAbsent(symptom, anomaly));
        if (anomaly.kind().equals("lost")) {
            earliest.merge(
                    anomaly.kind(),
                    anomaly,
                    (kept, next) ->
                            Collections.min(next.operations()) < Collections.min(kept.operations()) ? next : kept);
        }
        byStretch.putIfAbsent(Collections.max(anomaly.operations()) / stretchEvents, anomaly);
        if (byStretch.size() > STRETCHES_MAX) {
            List<Anomaly> kept = List.copyOf(byStretch.values());
            byStretch.clear();
            stretchEvents *= 2;
            kept.forEach(this::offer);
        }
    }

    List<Anomaly> examples() {
        return Stream.of(byMessage.values(), byStretch.values(), earliest.values())
                .flatMap(Collection::stream)
                .toList();
    }
}
