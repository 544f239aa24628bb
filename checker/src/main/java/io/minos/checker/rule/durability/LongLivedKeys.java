package io.minos.checker.rule.durability;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks the keys that outlive the segments of a long run. The other checks see only the keys of one segment. */
public final class LongLivedKeys implements Check {
    @Override
    public String name() {
        return "long-lived-keys";
    }

    @Override
    public boolean concerns(History history) {
        return SegmentEnd.continues(history);
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling =
                new Ruling(name(), "Every node still holds the keys that earlier segments wrote, unchanged.", history);
        Optional<SegmentEnd> end = SegmentEnd.of(history);
        List<Kv> kept = end.map(SegmentEnd::kept).orElse(List.of());
        Map<String, List<Kv>> seen = end.map(SegmentEnd::seen).orElse(Map.of());
        if (kept.isEmpty()) {
            ruling.doubt("the history records no keys of earlier segments");
        }
        for (JsonNode node : history.run().path("nodes")) {
            if (!seen.containsKey(node.asText())) {
                ruling.doubt(node.asText() + " answered no read of them");
            }
        }
        seen.forEach((node, shown) -> compare(kept, node, shown, ruling));
        ruling.fact("keys", kept.size());
        return ruling.result(Quantity.of(kept.size(), "key") + " of earlier segments, unchanged on "
                + Quantity.of(seen.size(), "node"));
    }

    private static void compare(List<Kv> kept, String node, List<Kv> shown, Ruling ruling) {
        Map<String, Kv> expected = new LinkedHashMap<>();
        kept.forEach(kv -> expected.put(kv.key(), kv));
        for (Kv found : shown) {
            Kv written = expected.remove(found.key());
            if (written == null) {
                ruling.anomaly(
                        "unexpected", node + " shows " + whole(found) + ", which it should not hold.", found.key());
            } else if (!written.equals(found)) {
                ruling.anomaly(
                        "changed",
                        "An earlier segment wrote " + whole(written) + ", and " + node + " now shows " + whole(found)
                                + ".",
                        found.key());
            }
        }
        expected.forEach((key, written) -> ruling.anomaly(
                "lost", "An earlier segment wrote " + written + ", and " + node + " no longer has it.", key));
    }

    private static String whole(Kv kv) {
        return kv.key() + "=" + kv.value() + " (mod " + kv.mod() + ", create " + kv.create() + ", version "
                + kv.version() + (kv.lease() == 0 ? "" : ", lease " + kv.lease()) + ")";
    }
}
