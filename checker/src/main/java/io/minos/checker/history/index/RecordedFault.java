package io.minos.checker.history.index;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.FactJson;
import io.minos.checker.verdict.Judgement.FaultRecord;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All that a history says about one fault. Only its {@link EventIndex} changes it.
 *
 * <p>A fault that could not be healed stays in force, as it did in the cluster. But a built-in heal that starts a node
 * has done its part, even if the node then does not come up: that outage is the store's.
 */
public final class RecordedFault {

    /** The field of a {@code fault-healed} event by which the judge takes an unconfirmed heal for a failed one. */
    static final String ASSUMED_FAILED = "assumedFailed";

    /** The field of a {@code fault-inject} event that says how long the fault was to last. */
    public static final String PLANNED_MILLIS = "forMillis";

    /** How far a fault is. A heal that has failed is tried again, and the fault is unhealed if the last try fails. */
    public enum Stage {
        IN_FORCE,
        HEAL_FAILED,
        HEALED,
        UNCONFIRMED,
        UNHEALED
    }

    /**
     * A piece of evidence.
     *
     * @param what its label for people, as {@code detail} is its sentence; checks may quote them, and not read them
     * @param against whether it shows that the fault had no effect
     * @param malfunction whether it shows that the fault's mechanism does not work
     */
    public record Observation(String what, String detail, boolean against, boolean malfunction, EvidenceFacts facts) {

        String text() {
            return what + (detail.isEmpty() ? "" : ": " + detail);
        }
    }

    private final FaultRecord injection;
    private final boolean typed;
    private final boolean optional;
    private final long plannedMillis;
    private final FaultFacts facts;
    private final Set<Observation> evidence = new LinkedHashSet<>();
    private FaultRecord record;
    private Stage stage = Stage.IN_FORCE;
    private String healError = "";
    private List<String> remedies = List.of();
    private boolean restarted;
    private @Nullable Long hitNanos;
    private @Nullable Long inForceNanos;
    private @Nullable Long healBeganNanos;

    RecordedFault(String id, long nanos, JsonNode value) {
        List<String> targets =
                value.path("target").valueStream().map(JsonNode::asText).toList();
        injection = new FaultRecord(
                id,
                value.path("kind").asText(),
                targets,
                parameters(value),
                nanos,
                null,
                false,
                List.of(),
                value.path("when").textValue(),
                false);
        record = injection;
        typed = value.has(FaultTrait.FIELD);
        optional = value.path("optional").asBoolean();
        plannedMillis = value.path(PLANNED_MILLIS).asLong();
        facts = FaultFacts.read(value);
    }

    static Map<String, Object> parameters(JsonNode injection) {
        JsonNode parameters = injection.path("parameters");
        return parameters.isObject() ? FactJson.MAPPER.convertValue(parameters, new TypeReference<>() {}) : Map.of();
    }

    void observe(Event event, JsonNode value) {
        switch (event.f()) {
            case F.FAULT_HIT -> hitAt(event.timeNanos() - value.path("agoNanos").asLong());
            case F.FAULT_HEAL -> healBeganNanos = healBeganNanos == null ? event.timeNanos() : healBeganNanos;
            case F.FAULT_ACTIVE, F.FAULT_HEALED -> add(event, value);
            default -> {
                /* Other events of a fault are data for one check. */
            }
        }
    }

    void observeStart(String node) {
        restarted |= targets().contains(node);
    }

    void observeExit(NodeExit exit) {
        if (has(FaultTrait.CRASHES) && record.healedNanos() == null && targets().contains(exit.node())) {
            hitAt(exit.nanos());
        }
    }

    private void hitAt(long nanos) {
        if (hitNanos == null) hitNanos = Math.max(injectedNanos(), nanos);
    }

    private void add(Event event, JsonNode value) {
        List<Observation> seen = new ArrayList<>();
        for (JsonNode one : value.path("evidence")) {
            seen.add(new Observation(
                    (one.isTextual() ? one : one.path("what")).asText(),
                    one.path("detail").asText(),
                    one.path("against").asBoolean(),
                    one.path("malfunction").asBoolean(),
                    typed ? EvidenceFacts.read(one) : OlderHistories.evidence(one)));
        }
        evidence.addAll(seen);
        boolean last = event.f().equals(F.FAULT_HEALED);
        advance(seen, last, value.path(ASSUMED_FAILED).asBoolean());
        if (healBeganNanos == null && hasFailedHeal()) healBeganNanos = event.timeNanos();
        boolean over = last && stage != Stage.UNHEALED;
        if (!over && inForceNanos == null) inForceNanos = event.timeNanos();
        boolean effective = value.path("effective").asBoolean(!over && record.effective());
        boolean missed = over && !effective && optional && evidence.stream().noneMatch(Observation::malfunction);
        // The console shows the first line, which for a fault without effect has to be the reason.
        List<String> lines = Stream.concat(
                        evidence.stream().filter(Observation::against).limit(1), evidence.stream())
                .map(Observation::text)
                .distinct()
                .toList();
        record = new FaultRecord(
                id(),
                injection.kind(),
                targets(),
                injection.parameters(),
                injectedNanos(),
                over ? Long.valueOf(event.timeNanos()) : record.healedNanos(),
                effective,
                lines,
                injection.when(),
                missed,
                hitNanos);
    }

    private void advance(List<Observation> seen, boolean last, boolean assumedFailed) {
        List<String> doubts = details(seen, EvidenceKind.HEAL_UNCONFIRMED);
        Optional<String> error = seen.stream()
                .filter(one -> one.facts().kind() == EvidenceKind.HEAL_FAILED)
                .map(one -> one.facts().error().isEmpty()
                        ? one.detail()
                        : one.facts().error())
                .findFirst()
                .or(() -> doubts.stream().filter(any -> assumedFailed).findFirst());
        if (error.isPresent() && (has(FaultTrait.RUNS_COMMAND) || !restarted)) {
            stage = last ? Stage.UNHEALED : Stage.HEAL_FAILED;
            healError = error.get();
            remedies = details(seen, EvidenceKind.REMEDY);
        } else if (last) {
            stage = doubts.isEmpty() ? Stage.HEALED : Stage.UNCONFIRMED;
            healError = String.join("; ", doubts);
            remedies = List.of();
        }
    }

    private static List<String> details(List<Observation> seen, EvidenceKind kind) {
        return seen.stream()
                .filter(one -> one.facts().kind() == kind)
                .map(Observation::detail)
                .toList();
    }

    /** Returns the fault as a judgement lists it. */
    public FaultRecord record() {
        return record;
    }

    public String id() {
        return injection.id();
    }

    public List<String> targets() {
        return injection.target();
    }

    public long injectedNanos() {
        return injection.injectedNanos();
    }

    /** Returns when its injection was over, which through ssh or by a command is seconds after it began. */
    public long inForceNanos() {
        return inForceNanos == null ? record.effectNanos() : inForceNanos;
    }

    /** Returns {@link Long#MAX_VALUE} if the fault was never healed. */
    public long healedNanos() {
        Long healed = record.healedNanos();
        return healed == null ? Long.MAX_VALUE : healed;
    }

    /** Returns how long the fault was to last; 0 if until further notice, or if the history does not say. */
    public long plannedMillis() {
        return plannedMillis;
    }

    /**
     * Returns how long Minos kept the fault in force; 0 if it did not heal it. The heal of a link or a stall counts, since
     * it waits for evidence first. Other injections and heals are the store's own work, such as a restart.
     */
    public long heldNanos() {
        if (healBeganNanos == null || targets().isEmpty()) return 0;
        if (has(FaultTrait.CUTS_LINKS, FaultTrait.STALLS) && stage == Stage.HEALED) {
            return healedNanos() - record.effectNanos();
        }
        return healBeganNanos - (has(FaultTrait.CRASHES) ? record.effectNanos() : inForceNanos());
    }

    /** Returns when its first heal began, or {@link #healedNanos} if the history does not say. */
    public long heldUntilNanos() {
        return healBeganNanos == null ? healedNanos() : healBeganNanos;
    }

    /** Returns its own kind and those that it amounts to. Guarantees cover it only if they cover them all. */
    public List<String> kinds() {
        return Stream.concat(Stream.of(injection.kind()), facts.amountsTo().stream())
                .toList();
    }

    /** Returns whether the fault has one of these traits, and without a condition. */
    public boolean has(FaultTrait... traits) {
        return Stream.of(traits).anyMatch(facts::has);
    }

    /** Returns whether the fault has one of these traits, or has it if it strikes. */
    public boolean mayHave(FaultTrait... traits) {
        return Stream.of(traits).anyMatch(facts.traits()::contains);
    }

    /** Returns whether the fault has the trait, or its evidence shows that it had it on this node. */
    public boolean hadOn(String node, FaultTrait trait) {
        return has(trait)
                || evidence.stream()
                        .map(Observation::facts)
                        .anyMatch(seen ->
                                seen.node().equals(node) && seen.traits().contains(trait));
    }

    /** Returns the evidence without repetitions, in order. */
    public List<Observation> evidence() {
        return List.copyOf(evidence);
    }

    public List<Observation> evidence(EvidenceKind kind) {
        return evidence.stream().filter(one -> one.facts().kind() == kind).toList();
    }

    /** Returns what the fault has dropped from its targets' files, node by node and newest first. */
    public List<DroppedChange> droppedChanges() {
        return evidence.stream().flatMap(one -> one.facts().dropped().stream()).toList();
    }

    /** Returns false for a fault that was recorded although it never reached a node. */
    public boolean wasInjected() {
        return evidence(EvidenceKind.NOT_INJECTED).isEmpty();
    }

    /** Returns whether a target has kept its damaged files after the heal. */
    public boolean leftDamage() {
        return has(FaultTrait.LEAVES_DAMAGE)
                && !evidence(EvidenceKind.DAMAGE_STAYS).isEmpty();
    }

    public Stage stage() {
        return stage;
    }

    public boolean hasHealBegun() {
        return healBeganNanos != null || stage != Stage.IN_FORCE;
    }

    boolean hasFailedHeal() {
        return stage == Stage.HEAL_FAILED || stage == Stage.UNHEALED;
    }

    @Nullable
    Long healBeganNanos() {
        return healBeganNanos;
    }

    /** Returns the sentences for a heal that has failed or is unconfirmed, with the error and what to run. */
    public Optional<String> warning() {
        if (!hasFailedHeal() && stage != Stage.UNCONFIRMED) return Optional.empty();
        return Optional.of("Fault " + record.describe()
                + (hasFailedHeal() ? " is NOT HEALED: " : " may not be healed: ")
                + healError + (healError.endsWith(".") ? "" : ".")
                + (remedies.isEmpty()
                        ? ""
                        : " Its heal is `" + String.join("`, and `", remedies)
                                + "`: correct that if it is wrong, and run it by hand."));
    }
}
