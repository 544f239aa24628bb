package io.minos.scenarios.cluster;

import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.ShellScripts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The ports of one run on other hosts. Each is claimed there, so that no other run takes it before its node has started, or while that is dead. */
final class HostPorts implements AutoCloseable {
    /** Nodes listen from here on, so that a firewall can let them. */
    static final int FIRST = 23790;

    private static final String CLAIM = ShellScripts.read(HostPorts.class, "claim-ports.sh");
    private static final String GIVE_UP = "for port in $mine; do rm -f \"/tmp/minos-port-$1-$port\"; done";
    private static final String PORT = "port ";

    private final List<Held> claims = new ArrayList<>();
    /** Hosts may share an address and not see each other's claims, as containers do. */
    private final Map<String, Integer> nextAt = new HashMap<>();

    /** The first ones that are free at this address of the host. */
    List<InetSocketAddress> claim(Host host, String address, int count) throws IOException {
        InetAddress ip = InetAddress.getByName(address);
        String at = ip.getHostAddress();
        Held claim = Held.on(
                host, CLAIM, GIVE_UP, at, Integer.toString(nextAt.getOrDefault(at, FIRST)), Integer.toString(count));
        claims.add(claim);
        List<Integer> ports = claim.said().stream()
                .filter(line -> line.startsWith(PORT))
                .map(line -> Integer.valueOf(line.substring(PORT.length())))
                .toList();
        nextAt.put(at, ports.get(count - 1) + 1);
        return ports.stream().map(port -> new InetSocketAddress(ip, port)).toList();
    }

    @Override
    public void close() {
        claims.forEach(Held::release);
        claims.forEach(Held::letGo);
    }
}
