package io.minos.scenarios.store.etcd;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** An etcd in a user's image, whose flags the user's Compose file sets. */
record EtcdImage(String version) implements EtcdProgram {
    private static final Pattern STATE = Pattern.compile("(-initial-cluster-state(=| +|\",\")(\\\\\"|')?)new");

    /** Returns nothing if a script or a configuration file decides how the member starts. */
    static Optional<ObjectNode> joining(ObjectNode service, String data) {
        String start = service.deepCopy()
                .retain("command", "entrypoint", "environment")
                .toString();
        if (!start.matches("(?i).*data.dir\\W+" + Pattern.quote(data) + ".*")
                || !start.matches("(?i).*initial.cluster[^-_].*")) {
            return Optional.empty();
        }
        try {
            var joining = (ObjectNode) new ObjectMapper()
                    .readTree(STATE.matcher(service.toString()).replaceAll("$1existing"));
            if (!start.contains("-initial-cluster-state")) { // etcd refuses a variable beside its flag.
                joining.withObjectProperty("environment").put("ETCD_INITIAL_CLUSTER_STATE", "existing");
            }
            return Optional.of(joining).filter(changed -> !changed.equals(service));
        } catch (IOException e) {
            throw new IllegalStateException("only a word in a string was replaced", e);
        }
    }

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public List<String> command() {
        return List.of();
    }

    @Override
    public boolean knows(String flag) {
        return false;
    }

    @Override
    public Map<String, String> named(Map<String, String> flags) {
        return flags;
    }
}
