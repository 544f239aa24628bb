package io.minos.checker.history.index;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;

/**
 * The typed fields of a piece of evidence. Its {@code what} and {@code detail} are only shown.
 *
 * @param node the node that it is about; may be empty
 * @param traits what a {@link FaultTrait#CONDITIONAL} fault has really done to that node
 * @param error of a failed heal, without the name of the step; empty if the detail says no more than that
 * @param dropped what a power cut has taken from that node, newest first
 */
public record EvidenceFacts(
        EvidenceKind kind, String node, Set<FaultTrait> traits, String error, List<DroppedChange> dropped) {

    public static final EvidenceFacts NONE = of(EvidenceKind.OTHER);

    public EvidenceFacts {
        traits = FaultTrait.copyOf(traits);
        dropped = List.copyOf(dropped);
    }

    public EvidenceFacts(EvidenceKind kind, String node, Set<FaultTrait> traits, String error) {
        this(kind, node, traits, error, List.of());
    }

    /** Returns the facts for a node that has lost these changes. */
    public static EvidenceFacts dropped(String node, List<DroppedChange> changes) {
        return new EvidenceFacts(EvidenceKind.OTHER, node, Set.of(), "", DroppedChange.summary(node, changes));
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
        dropped.forEach(change -> change.writeTo(evidence.withArray("dropped").addObject()));
    }

    static EvidenceFacts read(JsonNode evidence) {
        String node = evidence.path("node").asText();
        if (node.isEmpty() && evidence.path("what").asText().equals("disk")) return OlderHistories.evidence(evidence);
        return new EvidenceFacts(
                EvidenceKind.named(evidence.path("kind").asText()),
                node,
                FaultTrait.read(evidence),
                evidence.path("error").asText(),
                evidence.path("dropped")
                        .valueStream()
                        .map(entry -> DroppedChange.read(node, entry))
                        .toList());
    }
}
