package io.minos.scenarios.store.nats;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.scenarios.store.NodePlace;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The flags of a scenario, divided into those of the server, of the bucket and of the clients. */
record NatsSettings(Map<String, String> flags) {
    static final String SYNC = "sync_interval";
    static final String HISTORY = "bucket.history";
    static final String DIRECT = "bucket.allow_direct";
    static final String COMPRESSION = "bucket.compression";
    static final String FENCE = "client.fence";
    static final String SMALL_BLOCKS = "bucket.small_blocks";
    static final String PURGE = "client.purge";

    private static final String BOOLEAN = "true|false";
    /** The flags that are no part of the server's configuration, each with the pattern of its values. */
    private static final Map<String, String> OWN = Map.of(
            HISTORY,
            "[1-9]|[1-5]\\d|6[0-4]",
            DIRECT,
            BOOLEAN,
            COMPRESSION,
            BOOLEAN,
            FENCE,
            BOOLEAN,
            SMALL_BLOCKS,
            BOOLEAN,
            PURGE,
            BOOLEAN);

    /** Returns a sentence on the first flag of the bucket or the clients that is unknown or has a wrong value. */
    Optional<String> refusal() {
        return new TreeMap<>(flags)
                .entrySet().stream()
                        .filter(flag -> isOwn(flag.getKey()))
                        .flatMap(flag -> {
                            String allowed = OWN.get(flag.getKey());
                            if (allowed == null) {
                                return Stream.of("there is no " + flag.getKey() + "; there are "
                                        + String.join(", ", new TreeSet<>(OWN.keySet())));
                            }
                            return flag.getValue().matches(allowed)
                                    ? Stream.empty()
                                    : Stream.of(flag.getKey() + " must be "
                                            + (allowed.equals(BOOLEAN) ? "true or false" : "1 to 64") + ", not "
                                            + flag.getValue());
                        })
                        .findFirst();
    }

    private static boolean isOwn(String flag) {
        return flag.startsWith("bucket.") || flag.startsWith("client.");
    }

    int history() {
        return Integer.parseInt(flags.getOrDefault(HISTORY, "1"));
    }

    /** Returns how many values of a key are sure to be kept. A purge leaves only its own marker. */
    int guaranteedHistory() {
        return deletesByPurge() ? 1 : history();
    }

    boolean deletesByPurge() {
        return "true".equals(flags.get(PURGE));
    }

    boolean hasSmallBlocks() {
        return "true".equals(flags.get(SMALL_BLOCKS));
    }

    boolean allowsDirectGets() {
        return !"false".equals(flags.get(DIRECT));
    }

    boolean compresses() {
        return "true".equals(flags.get(COMPRESSION));
    }

    /** Returns whether a linearizable read confirms what it got by a conditional write. */
    boolean fencesReads() {
        return !"false".equals(flags.get(FENCE));
    }

    /** Returns a node's configuration. NATS reads JSON, in which no value can end its own field. */
    String configuration(NodePlace node) {
        ObjectNode server = JsonNodeFactory.instance.objectNode();
        new TreeMap<>(flags).forEach((flag, value) -> {
            if (!isOwn(flag)) {
                set(server, flag.equals(SYNC) ? "jetstream." + SYNC : flag, value);
            }
        });
        server.put("server_name", node.name())
                .put("listen", text(node.client()))
                .put("http", text(node.peerPorts().get(1)));
        section(server, "jetstream").put("store_dir", node.data().toString());
        if (node.reached().size() == 1) {
            server.remove("cluster");
        } else {
            // Servers tell each other of the address that they advertise, so that must be the proxy's.
            ObjectNode cluster = section(server, "cluster")
                    .put("name", "minos")
                    .put("listen", text(node.peer()))
                    .put("advertise", text(node.peers().get(node.name())));
            var routes = cluster.putArray("routes");
            node.peers().forEach((name, address) -> {
                if (!name.equals(node.name())) {
                    routes.add("nats-route://" + text(address));
                }
            });
        }
        return server.toPrettyString();
    }

    private static void set(ObjectNode parent, String flag, String value) {
        int dot = flag.indexOf('.');
        if (dot >= 0) {
            set(section(parent, flag.substring(0, dot)), flag.substring(dot + 1), value);
        } else if (value.matches("-?\\d{1,18}")) {
            parent.put(flag, Long.parseLong(value));
        } else if (value.matches(BOOLEAN)) {
            parent.put(flag, Boolean.parseBoolean(value));
        } else {
            parent.put(flag, value);
        }
    }

    private static ObjectNode section(ObjectNode parent, String name) {
        return parent.get(name) instanceof ObjectNode section ? section : parent.putObject(name);
    }

    static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }
}
