package io.minos.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Calls of the user's own client, as the manual records them. */
@Timeout(180)
class OwnCallsTest {
    @RegisterExtension
    final MinosCluster cluster = MinosCluster.of(1).baseline("src/test/resources/baseline.yaml");

    /** A client whose writes return nothing, and which never forgets what it has read. */
    private record CachingClient(StoreClient store, Map<String, Optional<String>> cache) {
        void put(String key, String value) {
            store.put(key, value);
        }

        void delete(String key) {
            store.delete(key);
        }

        Optional<String> get(String key) {
            return cache.computeIfAbsent(key, store::get);
        }

        Optional<String> get() {
            return get("k");
        }
    }

    @Test
    void void_calls_are_recorded_and_a_failure_names_the_fault_in_force(StoreClient store, Nemesis nemesis) {
        var client = new CachingClient(store, new HashMap<>());
        cluster.record("delete", "k", () -> client.delete("k"));
        cluster.record("put", "k", "old", () -> client.put("k", "old"));
        // A reference to an overloaded method must still choose the call with a result.
        Optional<String> read = cluster.record("get", "k", client::get);
        assertThat(read).contains("old");
        cluster.record("put", "k", "new", () -> client.put("k", "new"));
        assertThatThrownBy(() -> cluster.record("get", "k", () -> client.delete("k")))
                .hasMessageContaining("returns nothing");

        try (Fault pause = nemesis.inject("pause", "n1")) {
            cluster.record("get", "k", () -> client.get("k"));
        }

        Verdict verdict = cluster.verdict();
        assertThatThrownBy(() -> VerdictAssert.assertThat(verdict).hasNothingNew())
                .hasMessageStartingWith("INVALID: 1 new, 0 known. New: stale-read.")
                .hasMessageContaining("did not occur: lost-write")
                .hasMessageContaining("(pause of n1), still in force");
    }
}
