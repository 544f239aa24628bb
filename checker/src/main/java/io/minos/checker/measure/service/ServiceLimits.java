package io.minos.checker.measure.service;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.measure.service.ServiceLimit.Figure;
import io.minos.checker.measure.service.ServiceLimit.Scope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A scenario's limits on errors, latency and throughput.
 *
 * @param during the limits during each fault, and between two faults
 * @param after the limits from {@code within} after each heal on
 * @param window how much load a window has at least
 */
public record ServiceLimits(List<ServiceLimit> during, List<ServiceLimit> after, Duration within, Duration window) {
    public static final ServiceLimits NONE =
            new ServiceLimits(List.of(), List.of(), Duration.ZERO, Duration.ofSeconds(2));

    /** The field of the run event that has these limits. */
    public static final String FIELD = "serviceLimits";

    private static final String DURING = "during";
    private static final String AFTER = "after";
    private static final String WITHIN = "withinMillis";
    private static final String WINDOW = "windowMillis";
    private static final long MILLIS_MAX = Duration.ofDays(365).toMillis();

    public ServiceLimits {
        during = List.copyOf(during);
        after = List.copyOf(after);
    }

    public boolean isEmpty() {
        return during.isEmpty() && after.isEmpty();
    }

    public void writeTo(ObjectNode run) {
        if (isEmpty()) return;
        ObjectNode limits = run.putObject(FIELD);
        during.forEach(limit -> write(limit, limits.withObjectProperty(DURING)));
        after.forEach(limit -> write(limit, limits.withObjectProperty(AFTER)));
        if (!within.isZero()) limits.put(WITHIN, within.toMillis());
        if (!window.equals(NONE.window)) limits.put(WINDOW, window.toMillis());
    }

    /** @param unreadable takes each limit that this version does not understand */
    static ServiceLimits read(JsonNode run, Consumer<String> unreadable) {
        JsonNode limits = run.path(FIELD);
        for (Map.Entry<String, JsonNode> part : limits.properties()) {
            boolean isKnown = List.of(WITHIN, WINDOW).contains(part.getKey())
                    ? part.getValue().canConvertToLong()
                    : List.of(DURING, AFTER).contains(part.getKey())
                            && part.getValue().isObject();
            if (!isKnown) unreadable.accept(part.getKey() + ": " + part.getValue());
        }
        return new ServiceLimits(
                list(limits.path(DURING), Scope.ALL, unreadable),
                list(limits.path(AFTER), Scope.ALL, unreadable),
                Duration.ofMillis(Math.clamp(limits.path(WITHIN).asLong(), 0, MILLIS_MAX)),
                Duration.ofMillis(Math.clamp(limits.path(WINDOW).asLong(NONE.window.toMillis()), 1, MILLIS_MAX)));
    }

    private static void write(ServiceLimit limit, ObjectNode part) {
        (limit.scope() == Scope.ALL
                        ? part
                        : part.withObjectProperty(limit.scope().key()))
                .put(limit.figure().key(), limit.text());
    }

    private static List<ServiceLimit> list(JsonNode limits, Scope scope, Consumer<String> unreadable) {
        List<ServiceLimit> read = new ArrayList<>();
        for (Map.Entry<String, JsonNode> limit : limits.properties()) {
            String key = limit.getKey().toUpperCase(Locale.ROOT);
            try {
                if (limit.getValue().isObject() && scope == Scope.ALL) {
                    read.addAll(list(limit.getValue(), Scope.valueOf(key), unreadable));
                } else {
                    read.add(ServiceLimit.parse(
                                    Figure.valueOf(key), limit.getValue().asText())
                            .on(scope));
                }
            } catch (IllegalArgumentException e) {
                unreadable.accept(limit.getKey() + ": " + limit.getValue());
            }
        }
        return read;
    }
}
