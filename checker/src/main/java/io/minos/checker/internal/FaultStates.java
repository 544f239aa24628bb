package io.minos.checker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Follows a history and knows which faults are healed. The runner and the judge share this class, so that the console
 * and the verdict agree. Thread-safe.
 *
 * <p>A built-in heal that starts a node has done its part, even if the node then does not come up. That outage is the
 * store's, and the fault counts as healed.
 */
public final class FaultStates {
    /** The evidence that has the error of a heal. */
    public static final String HEAL_FAILED = "heal-failed";
    /** The evidence that a fault still shows although its heal has succeeded. */
    public static final String HEAL_UNCONFIRMED = "heal-unconfirmed";
    /** The evidence that has a command line with which a person heals the fault. */
    public static final String REMEDY = "remedy";

    /** Marks the event that {@link #keptInForce} has put in place of a {@code fault-healed}. */
    private static final String UNHEALED = "unhealed";

    /** How far a fault is. */
    public enum Stage { IN_FORCE, HEAL_FAILED, HEALED, UNCONFIRMED, UNHEALED }

    /**
     * The state of one fault.
     *
     * @param error of the last heal that failed, or why the heal is unconfirmed; else empty
     * @param remedies the command lines that heal it; empty for a built-in fault
     */
    public record State(String id, String kind, List<String> targets, Stage stage, String error,
            List<String> remedies) {
        /** Returns {@code f1 (kill of n1)}. */
        public String name() {
            return id + " (" + kind + (targets.isEmpty() ? "" : " of " + String.join(", ", targets)) + ")";
        }

        public boolean isCommand() {
            return kind.equals("command");
        }

        /** Returns the sentences for a fault whose heal has failed: the error, and what to run. */
        public String warning() {
            return "Fault " + name() + (stage == Stage.UNCONFIRMED ? " may not be healed: " : " is NOT HEALED: ")
                    + error.replaceFirst("\\.?$", ".")
                    + (remedies.isEmpty() ? "" : " Its heal is `" + String.join("`, and `", remedies)
                    + "`: correct that if it is wrong, and run it by hand.");
        }
    }

    private final Map<String, State> states = new LinkedHashMap<>();
    private final Map<String, Long> injectionIndexes = new HashMap<>();
    private final Map<String, Long> startIndexes = new HashMap<>();
    private final Map<String, Long> healNanos = new HashMap<>();
    private OptionalLong overdueNanos = OptionalLong.empty();

    public static FaultStates of(History history) {
        return history.derived(FaultStates.class, all -> {
            var states = new FaultStates();
            all.notes().forEach(states::observe);
            return states;
        });
    }

    /** Returns the history in which a fault that could not be healed stays in force, as it did in the cluster. */
    public static History keptInForce(History history) {
        List<String> ids = of(history).unhealed().stream().map(State::id).toList();
        if (ids.isEmpty()) return history;
        List<Event> events = history.events().stream().map(event -> {
            if (event.f().equals(F.FAULT_HEALED) && event.value() instanceof ObjectNode value
                    && ids.contains(value.path("id").asText())) {
                return new Event(event.index(), event.timeNanos(), event.process(), event.node(), event.type(),
                        F.FAULT_ACTIVE, value.deepCopy().put(UNHEALED, true), null, null);
            }
            return event;
        }).toList();
        return history.isWhole() ? History.of(events) : History.part(events);
    }

    /** Returns the history in which each unconfirmed heal has failed, or nothing if it has no such heal. */
    public static Optional<History> withUnconfirmedFailed(History history) {
        if (of(history).all().stream().noneMatch(state -> state.stage() == Stage.UNCONFIRMED)) return Optional.empty();
        List<Event> events = history.events().stream().map(event -> {
            if (!event.f().equals(F.FAULT_HEALED) || !(event.value() instanceof ObjectNode value)) return event;
            ObjectNode failed = value.deepCopy();
            for (JsonNode seen : failed.path("evidence")) {
                if (seen.path("what").asText().equals(HEAL_UNCONFIRMED)) ((ObjectNode) seen).put("what", HEAL_FAILED);
            }
            return new Event(event.index(), event.timeNanos(), event.process(), event.node(), event.type(), event.f(),
                    failed, null, null);
        }).toList();
        return Optional.of(history.isWhole() ? History.of(events) : History.part(events));
    }

    public synchronized void observe(Event event) {
        if (!event.f().startsWith("fault-") && !event.f().equals(F.NODE_STATE)) return;
        JsonNode value = event.value();
        if (value == null) return;
        String id = value.path("id").asText();
        switch (event.f()) {
            case F.NODE_STATE -> {
                if (value.path("state").asText().equals("started")) {
                    startIndexes.put(value.path("node").asText(), event.index());
                }
            }
            case F.FAULT_INJECT -> {
                List<String> targets = new ArrayList<>();
                value.path("target").forEach(target -> targets.add(target.asText()));
                states.put(id, new State(id, value.path("kind").asText(), targets, Stage.IN_FORCE, "", List.of()));
                injectionIndexes.put(id, event.index());
            }
            case F.FAULT_HEAL -> healNanos.putIfAbsent(id, event.timeNanos());
            case F.FAULT_ACTIVE, F.FAULT_HEALED -> states.computeIfPresent(id, (key, state) -> next(state, event, value));
            default -> { /* A fault that was never injected needs no heal. */ }
        }
    }

    private State next(State state, Event event, JsonNode value) {
        boolean last = event.f().equals(F.FAULT_HEALED) || value.path(UNHEALED).asBoolean();
        List<String> errors = details(value, HEAL_FAILED);
        if (errors.isEmpty() || (!state.isCommand() && hasRestartedTarget(state))) {
            List<String> doubts = details(value, HEAL_UNCONFIRMED);
            return !last ? state : new State(state.id(), state.kind(), state.targets(),
                    doubts.isEmpty() ? Stage.HEALED : Stage.UNCONFIRMED, String.join("; ", doubts), List.of());
        }
        if (overdueNanos.isEmpty()) {
            overdueNanos = OptionalLong.of(healNanos.getOrDefault(state.id(), event.timeNanos()));
        }
        return new State(state.id(), state.kind(), state.targets(), last ? Stage.UNHEALED : Stage.HEAL_FAILED,
                errors.get(0).replaceFirst("^heal: ", ""), details(value, REMEDY));
    }

    private boolean hasRestartedTarget(State state) {
        long injected = Objects.requireNonNull(injectionIndexes.get(state.id()));
        return state.targets().stream().anyMatch(node -> startIndexes.getOrDefault(node, -1L) > injected);
    }

    private static List<String> details(JsonNode value, String what) {
        List<String> details = new ArrayList<>();
        for (JsonNode seen : value.path("evidence")) {
            if (seen.path("what").asText().equals(what)) details.add(seen.path("detail").asText());
        }
        return details;
    }

    /** Returns the faults that reached a node, in the order of their injection. */
    public synchronized List<State> all() {
        return states.values().stream().filter(state -> !state.targets().isEmpty() || !state.error().isEmpty()).toList();
    }

    /** Returns the faults whose last heal has failed. */
    public List<State> unhealed() {
        return all().stream().filter(state -> state.stage() == Stage.UNHEALED).toList();
    }

    /** Returns when the first heal that failed began. From then on, the faults were not the planned ones. */
    public synchronized OptionalLong overdueNanos() {
        return overdueNanos;
    }
}
