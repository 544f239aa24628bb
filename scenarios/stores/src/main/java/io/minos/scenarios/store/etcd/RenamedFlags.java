package io.minos.scenarios.store.etcd;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Flags that etcd 3.6 renamed: what began with {@code experimental-} lost that, or became a gate of {@code feature-gates}. 3.5
 * knows the old names, 3.7 the new ones, and 3.6 both, but refuses a flag that is given under both
 * ({@code server/embed/config.go}, {@code server/features/etcd_features.go}).
 */
public final class RenamedFlags {
    private static final String ONCE = "experimental-";
    private static final String GATES = "feature-gates";

    private static final Set<String> NAMES = Set.of(
            "bootstrap-defrag-threshold-megabytes",
            "compact-hash-check-time",
            "compaction-batch-limit",
            "compaction-sleep-interval",
            "corrupt-check-time",
            "distributed-tracing-address",
            "distributed-tracing-instance-id",
            "distributed-tracing-sampling-rate",
            "distributed-tracing-service-name",
            "downgrade-check-time",
            "enable-distributed-tracing",
            "memory-mlock",
            "peer-skip-client-san-verification",
            "snapshot-catchup-entries",
            "warning-apply-duration",
            "warning-unary-request-duration",
            "watch-progress-notify-interval");

    private static final Map<String, String> SWITCH_BY_GATE = new TreeMap<>(Map.of(
            "CompactHashCheck", "experimental-compact-hash-check-enabled",
            "InitialCorruptCheck", "experimental-initial-corrupt-check",
            "LeaseCheckpoint", "experimental-enable-lease-checkpoint",
            "LeaseCheckpointPersist", "experimental-enable-lease-checkpoint-persist",
            "StopGRPCServiceOnDefrag", "experimental-stop-grpc-service-on-defrag",
            "TxnModeWriteWithSharedBuffer", "experimental-txn-mode-write-with-shared-buffer"));

    private RenamedFlags() {}

    /** Whether 3.6 was the first to have a flag of this name, for what had another one. */
    public static boolean isNewName(String flag) {
        return NAMES.contains(flag) || flag.equals(GATES);
    }

    /** Returns the flag that holds this switch since 3.6; of any other flag, its own name. */
    static String holder(String flag) {
        return SWITCH_BY_GATE.containsValue(flag) ? GATES : flag;
    }

    /** The other name of a renamed flag; of any other flag, its own. */
    static String otherName(String flag) {
        if (NAMES.contains(flag)) {
            return ONCE + flag;
        }
        String since = flag.startsWith(ONCE) ? flag.substring(ONCE.length()) : flag;
        return NAMES.contains(since) ? since : flag;
    }

    /**
     * The same flags as a program calls them. Where one is given under both names, the new one counts: the old one is a default
     * that was added to what the user wrote.
     *
     * @param has whether the program has a flag of exactly this name
     */
    public static Map<String, String> named(Map<String, String> flags, Predicate<String> has) {
        Map<String, String> named = new TreeMap<>();
        flags.forEach((flag, value) -> {
            String other = otherName(flag);
            boolean overruled = flag.startsWith(ONCE) && !other.equals(flag) && flags.containsKey(other);
            if (!overruled) {
                named.put(has.test(other) && !has.test(flag) ? other : flag, value);
            }
        });
        return has.test(GATES) ? gates(named) : switches(named);
    }

    private static Map<String, String> gates(Map<String, String> flags) {
        SWITCH_BY_GATE.forEach((gate, name) -> {
            String value = flags.remove(name);
            if (value != null) {
                flags.merge(GATES, gate + "=" + value, (all, one) -> all + "," + one);
            }
        });
        return flags;
    }

    /** What was no switch before stays a gate, for the program to refuse. */
    private static Map<String, String> switches(Map<String, String> flags) {
        String gates = flags.remove(GATES);
        for (String gate : gates == null ? new String[0] : gates.strip().split("\\s*,\\s*")) {
            String[] setting = gate.split("=", 2);
            String name = SWITCH_BY_GATE.get(setting[0]);
            if (name == null || setting.length == 1) {
                flags.merge(GATES, gate, (all, one) -> all + "," + one);
            } else {
                flags.put(name, setting[1]);
            }
        }
        return flags;
    }
}
