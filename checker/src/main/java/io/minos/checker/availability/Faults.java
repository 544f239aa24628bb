package io.minos.checker.availability;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.verdict.Judgement.FaultRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The nemesis's events, one record a fault. */
public final class Faults {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Set<String> ENDING = Set.of("kill", "power-cut");

    private final Map<String, FaultRecord> records = new LinkedHashMap<>();
    private final Set<String> refuted = new HashSet<>();
    /** The optional faults whose mechanism has not been seen to fail. */
    private final Set<String> mayMiss = new HashSet<>();
    /** By fault, when it took effect. */
    private final Map<String, Long> hitNanos = new HashMap<>();

    private Faults(History history) {
        for (Event event : history.notes()) {
            JsonNode value = event.value();
            if (value == null) continue;
            String id = value.path("id").asText();
            switch (event.f()) {
                case F.FAULT_INJECT -> {
                    records.put(id, injected(id, event.timeNanos(), value));
                    if (value.path("optional").asBoolean()) mayMiss.add(id);
                }
                case F.FAULT_ACTIVE -> records.computeIfPresent(id, (key, record) -> 
                        with(record, null, value.path("effective").asBoolean(record.effective()), value));
                case F.FAULT_HEALED -> records.computeIfPresent(id, (key, record) -> with(record, event.timeNanos(), value.path("effective").asBoolean(), value));
                case F.FAULT_HIT -> hitNanos.putIfAbsent(id, event.timeNanos() - value.path("agoNanos").asLong());
                case F.NODE_STATE -> {
                    if (value.path("state").asText().equals("exited")) exited(value.path("node").asText(), event.timeNanos());
                }
                default -> {}
            }
        }
    }

    /** A fault that ends a process has taken effect by that exit. Older histories have no other time for it. */
    private void exited(String node, long nanos) {
        records.values().stream().filter(fault -> fault.healedNanos() == null && fault.target().contains(node) && ENDING.contains(fault.kind()))
                .forEach(fault -> hitNanos.putIfAbsent(fault.id(), nanos));
    }

    /** In order of their first injection. */
    public static List<FaultRecord> of(History history) {
        return List.copyOf(new Faults(history).records.values());
    }

    /** Returns the optional faults that were never injected, which {@link #of} leaves out. */
    public static List<FaultRecord> neverInjected(History history) {
        List<FaultRecord> missed = new ArrayList<>();
        for (Event event : history.notes(F.FAULT_MISSED)) {
            JsonNode value = event.value();
            if (value == null) continue;
            FaultRecord fault = injected("missed-" + (missed.size() + 1), event.timeNanos(), value);
            missed.add(new FaultRecord(fault.id(), fault.kind(), List.of(), fault.parameters(), event.timeNanos(),
                    event.timeNanos(), false, List.of(value.path("reason").asText()), fault.when(), true));
        }
        return missed;
    }

    private static FaultRecord injected(String id, long timeNanos, JsonNode value) {
        List<String> targets = new ArrayList<>();
        value.path("target").forEach(target -> targets.add(target.asText()));
        Map<String, Object> parameters = value.path("parameters").isObject() ? JSON.convertValue(value.get("parameters"), new TypeReference<>() {}) : Map.of();
        return new FaultRecord(id, value.path("kind").asText(), targets, parameters, timeNanos, null, false, List.of(),
                value.path("when").textValue(), false);
    }

    private FaultRecord with(FaultRecord record, @Nullable Long healed, boolean effective, JsonNode value) {
        List<String> evidence = new ArrayList<>(record.evidence());
        for (JsonNode one : value.path("evidence")) {
            String text = one.isTextual() ? one.asText() : one.path("what").asText() + (one.path("detail").asText().isEmpty() ? "" : ": " + one.path("detail").asText());
            if (one.path("malfunction").asBoolean()) mayMiss.remove(record.id());
            // the console shows the first, which for a fault without effect has to be the reason
            if (!evidence.contains(text)) evidence.add(one.path("against").asBoolean() && refuted.add(record.id()) ? 0 : evidence.size(), text);
        }
        return new FaultRecord(record.id(), record.kind(), record.target(), record.parameters(), record.injectedNanos(), healed == null ? record.healedNanos() : healed, effective, evidence,
                record.when(), healed != null && !effective && mayMiss.contains(record.id()),
                hitNanos.containsKey(record.id()) ? Long.valueOf(Math.max(record.injectedNanos(), hitNanos.get(record.id()))) : null);
    }
}
