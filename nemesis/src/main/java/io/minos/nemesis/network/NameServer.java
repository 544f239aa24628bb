package io.minos.nemesis.network;

import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.ShellScripts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A dnsmasq for nodes in {@link Namespaces}: where nodes know each other by their addresses, a DNS that fails does nothing to them. It asks no other server. */
public final class NameServer {
    /** RFC 6761 keeps {@code .test} for tests. */
    private static final String DOMAIN = "minos.test";

    private static final String START = ShellScripts.read(NameServer.class, "start-name-server.sh");
    private static final String BE_ASKED = ShellScripts.read(NameServer.class, "use-name-server.sh");

    private NameServer() {}

    /** What this machine lacks for one, and what to do; empty: nothing. */
    public static Optional<String> missing() {
        return NamespacePrivileges.missingTool("dnsmasq:dnsmasq-base");
    }

    /** The name of {@code n1}, {@code n2} and so on. */
    public static String name(String node) {
        return node + "." + DOMAIN;
    }

    /** What nodes are told of an address: its {@link #name} if it was made with one, or else its number. */
    public static String told(InetSocketAddress address) {
        return address.getHostString().endsWith("." + DOMAIN)
                ? address.getHostString()
                : address.getAddress().getHostAddress();
    }

    /** @param nodes the address of each node */
    static Held start(Host host, String address, Map<String, String> nodes) throws IOException {
        Optional<String> missing = missing();
        if (missing.isPresent()) {
            throw new IOException("a name server for the nodes " + missing.get());
        }
        return Held.on(
                host,
                START,
                "kill \"$server\"; rm -f \"$records\"",
                records(nodes),
                "--listen-address=" + address,
                "--local=/#/");
    }

    /** Replaces the records of a running server, which answers all the while. No answer may be cached. */
    static void update(Held server, Map<String, String> nodes) throws IOException {
        List<String> said = server.said();
        Host.HERE.run("printf %s \"$1\" >\"$3\" && kill -HUP \"$2\"", records(nodes), said.get(0), said.get(1));
    }

    private static String records(Map<String, String> nodes) {
        return nodes.entrySet().stream()
                .map(node -> node.getValue() + " " + name(node.getKey()) + "\n")
                .collect(Collectors.joining());
    }

    /** @param host with mounts of its own, so that this machine's files stay as they are */
    static void beAskedBy(Host host, String address) throws IOException {
        host.run(BE_ASKED, address);
    }
}
