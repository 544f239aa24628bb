package io.minos.scenarios.store.etcd;

import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Variables of the environment that are flags to etcd: {@code ETCD_SNAPSHOT_COUNT} is {@code --snapshot-count}. Those of the
 * person who runs Minos are not the scenario's, and etcd does not start when one of them is also given as a flag. Nodes get
 * everything else, whatever etcd, Go, Java or a wrapper script make of it.
 */
final class FlagVariables {
    private static final String PREFIX = "ETCD_";
    /** These etcd reads itself. Without the first it does not start on some machines. */
    private static final Set<String> NO_FLAGS = Set.of("ETCD_UNSUPPORTED_ARCH", "ETCD_VERIFY", "ETCD_CLIENT_DEBUG");
    /** It makes etcd ignore all other flags. Its help has it in another form than the rest. */
    private static final String CONFIG_FILE = "ETCD_CONFIG_FILE";

    private FlagVariables() {}

    /** All that may be flags, where the program does not say which flags it has. */
    static Set<String> among(Set<String> names, EtcdProgram program) {
        Set<String> candidates = names.stream()
                .filter(name -> name.startsWith(PREFIX) && !NO_FLAGS.contains(name))
                .collect(Collectors.toSet());
        if (!candidates.isEmpty() && program.knows("name")) {
            candidates.removeIf(name -> !name.equals(CONFIG_FILE) && !program.knows(flag(name)));
        }
        return candidates;
    }

    private static String flag(String variable) {
        return variable.substring(PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
