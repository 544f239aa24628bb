package io.minos.scenarios.store;

import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The nodes behind those that clients reach, such as the etcd of Kubernetes. They are called {@code b1}, {@code b2}
 * and so on, and a scenario's flags for them begin with {@code backend.}. A store that has them sets
 * {@link StoreProgram#peersUseClientPort}, so that faults reach the links to them.
 */
public final class Backends {
    /** The fact of a run that names the backends' program and its version. */
    public static final String PROGRAM = "backend";

    private static final String FLAG = "backend.";

    private Backends() {}

    public static List<String> names(int count) {
        return IntStream.rangeClosed(1, count).mapToObj(number -> "b" + number).toList();
    }

    public static boolean includes(String node) {
        return node.matches("b[1-9]");
    }

    /** Returns the addresses at which this node is a client of the backends. */
    public static List<InetSocketAddress> seenFrom(NodePlace node) {
        return node.peers().entrySet().stream()
                .filter(peer -> includes(peer.getKey()))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Returns a backend's place as its own store expects it: among backends alone, and without the port for clients. */
    public static NodePlace amongThemselves(NodePlace backend) {
        Map<String, List<InetSocketAddress>> reached = new LinkedHashMap<>();
        backend.reached().forEach((name, ports) -> {
            if (includes(name)) {
                reached.put(name, ports.subList(1, ports.size()));
            }
        });
        return new NodePlace(
                backend.name(),
                backend.data(),
                backend.peerPorts().subList(1, backend.peerPorts().size()),
                backend.client(),
                reached,
                backend.bytesMax());
    }

    /** Returns the flags for the backends, by their own names. */
    public static Map<String, String> flags(Map<String, String> all) {
        Map<String, String> flags = new TreeMap<>();
        all.forEach((flag, value) -> {
            if (flag.startsWith(FLAG)) {
                flags.put(flag.substring(FLAG.length()), value);
            }
        });
        return flags;
    }

    /** Returns the flags for the nodes that clients reach. */
    public static Map<String, String> otherFlags(Map<String, String> all) {
        Map<String, String> flags = new TreeMap<>(all);
        flags.keySet().removeIf(flag -> flag.startsWith(FLAG));
        return flags;
    }

    /** Returns a backend's own flags as a scenario names them. */
    public static Map<String, String> inScenario(Map<String, String> own) {
        Map<String, String> flags = new TreeMap<>();
        own.forEach((flag, value) -> flags.put(FLAG + flag, value));
        return flags;
    }
}
