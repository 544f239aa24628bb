package io.minos.checker.history.index;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;

/**
 * The typed fields of a {@code fault-inject} event.
 *
 * @param amountsTo other kinds of fault that this one amounts to; guarantees cover it only if they also cover these
 */
public record FaultFacts(Set<FaultTrait> traits, List<String> amountsTo) {

    private static final String AMOUNTS_TO = "amountsTo";

    public FaultFacts {
        traits = FaultTrait.copyOf(traits);
        amountsTo = List.copyOf(amountsTo);
    }

    public static FaultFacts of(FaultTrait... traits) {
        return new FaultFacts(Set.of(traits), List.of());
    }

    /** Always writes the traits, since that field marks a fault whose evidence is typed too. */
    public void writeTo(ObjectNode injection) {
        FaultTrait.write(traits, injection);
        if (!amountsTo.isEmpty()) amountsTo.forEach(injection.putArray(AMOUNTS_TO)::add);
    }

    /** Returns whether the fault has the trait, and without a condition. */
    public boolean has(FaultTrait trait) {
        return traits.contains(trait) && !traits.contains(FaultTrait.CONDITIONAL);
    }

    /** Reads the value of a {@code fault-inject} event of any version. */
    public static FaultFacts read(JsonNode injection) {
        if (!injection.has(FaultTrait.FIELD)) {
            return OlderHistories.fault(injection.path("kind").asText(), RecordedFault.parameters(injection));
        }
        List<String> kinds =
                injection.path(AMOUNTS_TO).valueStream().map(JsonNode::asText).toList();
        return new FaultFacts(FaultTrait.read(injection), kinds);
    }
}
