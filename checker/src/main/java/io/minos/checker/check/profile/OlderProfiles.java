package io.minos.checker.check.profile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Supplies the profile for a run that has none: one of Minos 0.3.0 or earlier, or one of a store that brings none.
 * Those versions read every log by the rules of all their stores, since an adapter may hide any of them.
 */
public final class OlderProfiles {
    /** The stores of those versions whose logs had rules. A new store needs no entry. */
    private static final List<String> STORES = List.of("etcd", "reference", "zookeeper", "redis", "kine/postgres");

    private static final Map<String, StoreProfile> BY_STORE = new ConcurrentHashMap<>();

    private OlderProfiles() {}

    static StoreProfile ofRun(JsonNode run) {
        // The first histories do not name their store.
        return of(run.path("target").asText("reference"));
    }

    /** Returns the profile of the store with this name, or of an unknown store, with the rules for all logs. */
    public static StoreProfile of(String store) {
        return BY_STORE.computeIfAbsent(STORES.contains(store) ? store : "", name -> {
            StoreProfile own = bundled(name);
            ObjectNode copy = own.copy();
            ObjectNode logs =
                    copy.putObject("logs").put("routineTraces", own.logs().routineTraces());
            STORES.forEach(other -> StoreProfile.merge(bundled(other).copy().path("logs"), logs));
            // This rule alone excludes something, so another store's would hide all frames.
            if (own.logs().patterns(LineKind.OWN_CODE).isEmpty()) logs.remove(LineKind.OWN_CODE.field);
            return StoreProfile.ofCopy(copy);
        });
    }

    private static StoreProfile bundled(String store) {
        return StoreProfile.bundled(store).orElse(StoreProfile.EMPTY);
    }
}
