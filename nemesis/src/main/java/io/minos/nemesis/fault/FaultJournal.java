package io.minos.nemesis.fault;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.Recorder;
import io.minos.checker.history.index.EvidenceFacts;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.checker.history.index.RecordedFault;
import java.util.Collection;
import java.util.List;

/** A fault's events in the history, see {@link F}; the same for every world. */
public record FaultJournal(Recorder recorder) {

    public void injecting(String id, FaultSpec spec, List<String> targets) {
        record(F.FAULT_INJECT, described(id, spec, targets));
    }

    /** Does the same on a real cluster, where a fault may not keep to its planned length. */
    void injectingFor(String id, FaultSpec spec, List<String> targets) {
        ObjectNode value = described(id, spec, targets);
        if (!spec.duration().isZero()) value.put(RecordedFault.PLANNED_MILLIS, Math.max(1, spec.duration().toMillis()));
        record(F.FAULT_INJECT, value);
    }

    private static ObjectNode described(String id, FaultSpec spec, List<String> targets) {
        ObjectNode value = head(id).put("kind", spec.kind().text());
        ArrayNode nodes = value.putArray("target");
        targets.forEach(nodes::add);
        ObjectNode parameters = value.putObject("parameters");
        spec.parameters().forEach(parameters::put);
        spec.facts().writeTo(value);
        spec.trigger().moment().ifPresent(moment -> value.put("when", moment.name()));
        return spec.optional() ? value.put("optional", true) : value;
    }

    public void active(String id, Collection<Evidence> seen) {
        record(F.FAULT_ACTIVE, withEvidence(id, seen));
    }

    public void healing(String id) {
        record(F.FAULT_HEAL, head(id));
    }

    public void healed(String id, Collection<Evidence> seen, boolean effective) {
        record(F.FAULT_HEALED, withEvidence(id, seen).put("effective", effective));
    }

    /**
     * The load ended before it was due. It is recorded as a fault without effect, so that the run does not pass as if it had
     * been there. An optional one is recorded as missed, and not as injected, so that it excuses nothing.
     */
    public void missed(FaultSpec spec) {
        String why = spec.trigger().moment().map(moment -> "the load ended before " + moment.words() + " and it had a target")
                .orElse("the load ended before it was due, or before it had a target");
        boolean lackedTarget = spec.optional() && spec.trigger().moment().isEmpty();
        missed(spec, lackedTarget ? "it had no target when it was due, or the load ended before" : why);
    }

    /** Records a fault that was never injected, for this reason. */
    public void missed(FaultSpec spec, String why) {
        String id = "missed-" + spec.kind().text();
        if (spec.optional()) {
            record(F.FAULT_MISSED, described(id, spec, List.of()).put("reason", why));
            return;
        }
        injecting(id, spec, List.of());
        Evidence note = Evidence.note("not-injected", why).stating(EvidenceFacts.of(EvidenceKind.NOT_INJECTED));
        healed(id, List.of(note), false);
    }

    private static ObjectNode head(String id) {
        return JsonNodeFactory.instance.objectNode().put("id", id);
    }

    private ObjectNode withEvidence(String id, Collection<Evidence> seen) {
        seen.forEach(one -> one.data().forEach(data -> record(data.f(), !data.f().equals(F.FAULT_HIT) ? head(id).setAll(data.value())
                : head(id).put("agoNanos", System.nanoTime() - data.value().path(Evidence.HIT_NANOS).asLong()))));
        ObjectNode value = head(id);
        ArrayNode array = value.putArray("evidence");
        for (Evidence one : seen) {
            ObjectNode written = array.addObject().put("what", one.what()).put("detail", one.detail());
            one.facts().writeTo(written);
            if (one.weight() == Evidence.Weight.AGAINST) {
                written.put("against", true);
            }
            if (one.malfunction()) {
                written.put("malfunction", true);
            }
        }
        return value;
    }

    private void record(String f, ObjectNode value) {
        recorder.record(Event.NEMESIS, null, Event.Type.INFO, f, value, null, null);
    }
}
