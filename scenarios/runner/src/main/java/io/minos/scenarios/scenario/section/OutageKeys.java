package io.minos.scenarios.scenario.section;

import io.minos.checker.verdict.Measure;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Declares the limits on outages, which both scenarios and policies have under {@code limits}. */
public final class OutageKeys {
    public static final Section<Map<Measure, Duration>> SECTION = new Section<>("limits", OutageKeys::read);
    private static final List<Key<Duration>> LIMITS = Stream.of(Measure.values())
            .<Key<Duration>>map(measure -> SECTION.key(measure.text(), Types.DURATION, meaning(measure))
                    .needsValue()
                    .fromOptional(limits -> Optional.ofNullable(limits.get(measure))))
            .toList();

    private OutageKeys() {}

    private static String meaning(Measure measure) {
        return switch (measure) {
            case WITHOUT_SUCCESS -> "The cluster may go this long without any successful operation.";
            case NEW_LEADER -> "After a fault that deposed the leader, the cluster may go this long without one.";
            case WRITES_AGAIN -> "From the first fault on, the cluster may go this long without a successful write.";
            case ELSEWHERE -> "The nodes that a fault did not hit may go this long without a successful operation.";
            case EVERYWHERE_AFTER_HEAL -> "After a heal, each node may take this long to serve reads and writes again.";
        };
    }

    public static Map<Measure, Duration> read(Mapping limits) {
        Map<Measure, Duration> outages = new EnumMap<>(Measure.class);
        for (Key<Duration> key : LIMITS) {
            limits.find(key)
                    .ifPresent(limit -> outages.put(Measure.of(key.name()).orElseThrow(), limit));
        }
        return outages;
    }
}
