package io.minos.checker.internal.events;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;

/**
 * The typed fields of a piece of evidence. Its {@code what} and {@code detail} are only shown.
 *
 * @param node the node that it is about; may be empty
 * @param traits what a {@link FaultTrait#CONDITIONAL} fault has really done to that node
 * @param error of a failed heal, without the name of the step; empty if the detail says no more than that
 */
public record EvidenceFacts(EvidenceKind kind, String node, Set<FaultTrait> traits, String error) {

    public static final EvidenceFacts NONE = of(EvidenceKind.OTHER);

    public EvidenceFacts {
        traits = FaultTrait.copyOf(traits);
    }

    public static EvidenceFacts of(EvidenceKind kind) {
        return of(kind, "");
    }

    public static EvidenceFacts of(EvidenceKind kind, String node, FaultTrait... traits) {
        return new EvidenceFacts(kind, node, Set.of(traits), "");
    }

    public static EvidenceFacts healFailed(String error) {
        return new EvidenceFacts(EvidenceKind.HEAL_FAILED, "", Set.of(), error);
    }

    /** Adds the fields that are not empty. */
    public void writeTo(ObjectNode evidence) {
        if (kind != EvidenceKind.OTHER) evidence.put("kind", kind.text());
        if (!node.isEmpty()) evidence.put("node", node);
        if (!traits.isEmpty()) FaultTrait.write(traits, evidence);
        if (!error.isEmpty()) evidence.put("error", error);
    }

    static EvidenceFacts read(JsonNode evidence) {
        return new EvidenceFacts(EvidenceKind.named(evidence.path("kind").asText()), evidence.path("node").asText(),
                FaultTrait.read(evidence), evidence.path("error").asText());
    }
}
