package io.minos.checker.check;

import io.minos.checker.verdict.Judgement.FaultRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Translates the fault {@code io-point}, whose effect depends on its action, into the kinds that checks know. */
public final class FaultEffects {
    private static final String IO_POINT = "io-point";
    private static final Map<String, String> KINDS_BY_ACTION = Map.of("kill", "kill", "power-cut", "power-cut",
            "torn-write", "power-cut", "eio", "disk-error", "enospc", "disk-full", "delay", "slow-disk");
    private static final Map<String, String> KINDS_BY_ERROR = Map.of("EIO", "disk-error", "ENOSPC", "disk-full");

    private FaultEffects() {}

    /** Returns a fault's own kind and those that it amounts to. Guarantees cover it only if they cover them all. */
    public static List<String> kinds(String kind, Map<String, ?> parameters) {
        List<String> kinds = new ArrayList<>(List.of(kind));
        if (kind.equals(IO_POINT)) {
            String action = parameters.containsKey("action") ? String.valueOf(parameters.get("action")) : "kill";
            if (KINDS_BY_ACTION.containsKey(action)) kinds.add(KINDS_BY_ACTION.get(action));
            // The node is killed for its start, and to heal a failed call.
            if ("start".equals(parameters.get("during")) || action.equals("eio") || action.equals("enospc")) kinds.add("kill");
        }
        return kinds.stream().distinct().toList();
    }

    /**
     * Returns the kind by which the fault can excuse a crash of this node. An {@code io-point} excuses one only if a
     * call of the node has really failed, and then as the fault that causes the same error.
     */
    public static String excusingKind(FaultRecord fault, String node) {
        if (!fault.kind().equals(IO_POINT)) return fault.kind();
        return KINDS_BY_ERROR.entrySet().stream()
                .filter(error -> fault.evidence().stream().anyMatch(seen -> seen.startsWith("system-call: " + node + ": ")
                        && seen.contains(" failed with " + error.getKey() + " ")))
                .map(Map.Entry::getValue).sorted().findFirst().orElse(IO_POINT);
    }
}
