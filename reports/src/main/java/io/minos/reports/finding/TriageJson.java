package io.minos.reports.finding;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** Renders a triage for the JSON files of campaigns, hunts and sweeps. */
public final class TriageJson {

    private TriageJson() {}

    public static ObjectNode of(Triage triage) {
        Baseline baseline = triage.baseline();
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("sentence", triage.sentence());
        add(json.putArray("new"), triage.fresh());
        add(json.putArray("known"), triage.known());
        if (baseline.given()) {
            json.put("baseline", baseline.file());
            triage.unused().stream().map(Baseline.Accepted::finding).distinct().forEach(json.putArray("unused")::add);
            baseline.entries().stream()
                    .filter(baseline::hasExpired)
                    .map(Baseline.Accepted::finding)
                    .distinct()
                    .forEach(json.putArray("expired")::add);
        }
        return json;
    }

    private static void add(ArrayNode list, List<Triage.Item> items) {
        for (Triage.Item item : items) {
            ObjectNode entry = list.addObject()
                    .put("id", item.id())
                    .put("store", item.finding().store())
                    .put("title", item.finding().title());
            item.runs().forEach(entry.putArray("runs")::add);
        }
    }
}
