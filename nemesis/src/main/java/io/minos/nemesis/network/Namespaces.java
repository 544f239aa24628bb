package io.minos.nemesis.network;

import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.InetSocket;
import io.minos.nemesis.process.ShellScripts;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A network namespace of this machine for each node, one with the switch that routes between them, and one at the
 * border between the switch and this process. This machine's own packet filter, which Docker for instance fills with
 * rules, has no say there. They have no names; processes at the end of a pipe from here hold them, so that nothing is
 * left when this process ends.
 *
 * <pre>
 * node .1 ─┐
 * node .2 ─┼─ switch .253 ── border .252 ── this process .254
 * node .3 ─┘
 * </pre>
 */
public final class Namespaces implements AutoCloseable {
    /** RFC 2544 keeps 198.18.0.0/15 for tests of networks; one run has 256 addresses of it. */
    private static final String SUBNET = "198.18.";
    /** The relay is reached from, and dials, addresses of 253.N.0.0/16, which is reserved (RFC 1112 §4). */
    private static final String RELAYED = "253.";
    /** The time to live with which packets to those addresses leave this process. */
    static final int RELAY_TTL = 200;

    private static final int SUBNETS = 256;
    private static final String NAME_TAKEN = "File exists";
    private static final String MAKE =
            ShellScripts.read(Namespaces.class, "make-namespaces.sh").replace("RELAY_TTL", Integer.toString(RELAY_TTL));

    private final Held held;
    private final int number;
    private final int nodes;
    private final boolean ownMounts;
    private final List<String> addresses;
    private Optional<Held> nameServer = Optional.empty();
    private List<String> names = List.of();

    private Namespaces(Held held, int number, int nodes, boolean ownMounts, List<String> ownAddresses) {
        this.held = held;
        this.number = number;
        this.nodes = nodes;
        this.ownMounts = ownMounts;
        addresses = new CopyOnWriteArrayList<>(
                !ownAddresses.isEmpty()
                        ? ownAddresses
                        : IntStream.rangeClosed(1, nodes)
                                .mapToObj(this::inSubnet)
                                .toList());
    }

    /**
     * Makes them.
     *
     * @param nodes how many
     * @throws IOException this machine does not allow it; one line
     */
    public static Namespaces open(int nodes) throws IOException {
        return open(nodes, false, Map.of());
    }

    /**
     * Connects existing namespaces, such as those of containers. They keep their addresses, and reach each other
     * through the switch from now on.
     *
     * @param addresses of the nodes in their order, each by a process in its namespace
     */
    public static Namespaces joining(Map<Long, String> addresses) throws IOException {
        return open(0, false, addresses);
    }

    /** The same with a {@link NameServer} that knows the nodes, and is the only one that they ask. */
    public static Namespaces withNames(int nodes) throws IOException {
        Namespaces made = open(nodes, true, Map.of());
        try {
            made.serveNames(
                    IntStream.rangeClosed(1, nodes).mapToObj(node -> "n" + node).toList(),
                    IntStream.range(0, nodes).mapToObj(made::host).toList());
            return made;
        } catch (IOException e) {
            made.close();
            throw e;
        }
    }

    /**
     * Starts a {@link NameServer} that knows the nodes.
     *
     * @param ofNodes their names, in the order of the namespaces
     * @param askers have mounts of their own, and ask no other server from now on
     */
    public void serveNames(List<String> ofNodes, List<Host> askers) throws IOException {
        names = List.copyOf(ofNodes);
        nameServer = Optional.of(NameServer.start(atSwitch(), switchAddress(), records()));
        for (Host asker : askers) {
            NameServer.beAskedBy(asker, switchAddress());
        }
    }

    private Map<String, String> records() {
        return IntStream.range(0, nodes).boxed().collect(Collectors.toMap(names::get, this::address));
    }

    /**
     * Gives nodes other addresses of the subnet, whatever they have now. The switch drops all packets to an address
     * that no node has, without a refusal. The names follow with {@link #updateNames}.
     */
    void move(Map<Integer, String> to) throws IOException {
        List<String> atSwitch = new ArrayList<>(List.of("route replace blackhole " + inSubnet(0) + "/24"));
        to.keySet().forEach(node -> atSwitch.add("addr flush dev n" + (node + 1) + " scope global"));
        for (Map.Entry<Integer, String> move : to.entrySet()) {
            int node = move.getKey();
            configure(
                    host(node),
                    List.of(
                            "addr flush dev eth0 scope global",
                            "addr add " + move.getValue() + "/32 dev eth0",
                            "route replace default via " + switchAddress() + " dev eth0 onlink"));
            atSwitch.add("addr add " + switchAddress() + " peer " + move.getValue() + " dev n" + (node + 1));
        }
        configure(atSwitch(), atSwitch);
        to.forEach(addresses::set);
    }

    private static void configure(Host host, List<String> commands) throws IOException {
        host.run("printf '%s\\n' \"$@\" | ip -batch -", commands.toArray(String[]::new));
    }

    void updateNames() throws IOException {
        if (nameServer.isPresent()) {
            NameServer.update(nameServer.get(), records());
        }
    }

    /** The name of the uplink claims a subnet: of two runs that try the same at once, one is refused and takes the next. */
    private static Namespaces open(int nodes, boolean ownMounts, Map<Long, String> existing) throws IOException {
        int first = PortLedger.nextWanted()
                .filter(wanted -> wanted >= 0 && wanted < SUBNETS)
                .orElse((int) (ProcessHandle.current().pid() % SUBNETS));
        for (int i = 0; i < SUBNETS; i++) {
            int number = (first + i) % SUBNETS;
            try {
                List<String> arguments = new ArrayList<>(List.of(
                        SUBNET + number,
                        Integer.toString(number),
                        RELAYED + number,
                        Integer.toString(nodes),
                        ownMounts ? "--mount" : ""));
                existing.forEach((pid, address) -> arguments.add(pid + "=" + address));
                Held held = Held.on(Host.HERE, MAKE, "", arguments.toArray(String[]::new));
                PortLedger.note(number);
                return new Namespaces(held, number, nodes + existing.size(), ownMounts, List.copyOf(existing.values()));
            } catch (IOException e) {
                if (!String.valueOf(e.getMessage()).contains(NAME_TAKEN)) {
                    throw new IOException("cannot make network namespaces: " + e.getMessage(), e);
                }
            }
        }
        throw new IOException(
                "all " + SUBNETS + " networks for namespaces are in use: wait until another run has ended");
    }

    /** @param node counted from 0 */
    public Host host(int node) {
        String target = "--target=" + held.said().get(node);
        return new Host(
                ownMounts
                        ? List.of("nsenter", target, "--net", "--mount", "--wd", "--")
                        : List.of("nsenter", target, "--net", "--"),
                false);
    }

    public String address(int node) {
        return addresses.get(node);
    }

    /** Returns the address of this run's subnet that ends with this byte. */
    public String inSubnet(int host) {
        return SUBNET + number + "." + host;
    }

    /** Returns the TCP sockets that listen in a node's namespace. */
    public List<InetSocket> listeners(int node) throws IOException {
        return InetSocket.parse(
                host(node).run("cat /proc/net/tcp /proc/net/tcp6 2>/dev/null || true"),
                (local, remote, inode) -> remote == 0);
    }

    /** Returns the device that connects this process's network with the switch. */
    public String device() {
        return "minos" + number;
    }

    /** Returns whether this address is one that nodes in namespaces get. */
    public static boolean includes(InetAddress address) {
        return address.getHostAddress().startsWith(SUBNET);
    }

    Host atSwitch() {
        return host(nodes);
    }

    Host atBorder() {
        return host(nodes + 1);
    }

    String switchAddress() {
        return SUBNET + number + ".253";
    }

    /** Returns the address of this process, as the switch and the nodes see it. */
    String ownAddress() {
        return SUBNET + number + ".254";
    }

    /** Returns the relayed address that ends with these two bytes. */
    String relayed(int high, int low) {
        return RELAYED + number + "." + high + "." + low;
    }

    @Override
    public void close() {
        nameServer.ifPresent(Held::letGo);
        held.letGo();
    }
}
