package io.minos.nemesis.network;

import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.InetSocket;
import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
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
    /**
     * Arguments: the subnet, its number, its relayed addresses, how many nodes, and more options of unshare. Prints a
     * process in each node's namespace, one in the switch's and one in the border's.
     */
    private static final String MAKE = """
            exec 3<&0
            apart=$5
            namespace() {
              unshare --net $apart sh -c 'exec cat >/dev/null 2>&1' <&3 & made=$!
              while kill -0 "$made" && [ "$(cat /proc/$made/comm)" != cat ]; do sleep 0.01; done 2>/dev/null
              kill -0 "$made" 2>/dev/null || exit 1
            }
            within() { at=$1; shift; nsenter --net="/proc/$at/ns/net" "$@" || exit 1; }
            set_up() { at=$1; shift; printf '%s\\n' "$@" | within "$at" ip -batch - || exit 1; }
            router() {
              namespace
              within "$made" sh -ec 'cd /proc/sys/net/ipv4; echo 1 >ip_forward
                for device in all default; do echo 0 >conf/$device/rp_filter; done'
            }
            net=$1
            # Arguments: a router, its address, its device, and the same for the other end.
            plug() {
              set_up "$1" "link add $3 type veth peer name $6 netns $4" "addr add $net.$2 peer $net.$5 dev $3" \\
                "link set dev $3 up"
              set_up "$4" "addr add $net.$5/32 dev $6" "link set dev $6 up"
            }
            router; border=$made
            plug "$border" 252 outside "$$" 254 "minos$2"
            set_up "$$" "route add $net.0/24 via $net.252 dev minos$2 onlink" \\
              "route add $3.0.0/16 via $net.252 dev minos$2 onlink hoplimit RELAY_TTL"
            router; switch=$made
            plug "$switch" 253 uplink "$border" 252 inside
            set_up "$border" "route add default via $net.253 dev inside onlink"
            set_up "$switch" "route add $net.254 via $net.252" "route add $3.0.0/16 via $net.252"
            node=1
            while [ "$node" -le "$4" ]; do
              namespace; plug "$switch" 253 "n$node" "$made" "$node" eth0
              set_up "$made" "link set dev lo up" "route add default via $net.253 dev eth0 onlink"
              echo "$made"
              node=$((node + 1))
            done
            echo "$switch"
            echo "$border"
            """.replace("RELAY_TTL", Integer.toString(RELAY_TTL));

    private final Held held;
    private final int number;
    private final int nodes;
    private final boolean ownMounts;
    private Optional<Held> nameServer = Optional.empty();

    private Namespaces(Held held, int number, int nodes, boolean ownMounts) {
        this.held = held;
        this.number = number;
        this.nodes = nodes;
        this.ownMounts = ownMounts;
    }

    /**
     * Makes them.
     *
     * @param nodes how many
     * @throws IOException this machine does not allow it; one line
     */
    public static Namespaces open(int nodes) throws IOException {
        return open(nodes, false);
    }

    /** The same with a {@link NameServer} that knows the nodes, and is the only one that they ask. */
    public static Namespaces withNames(int nodes) throws IOException {
        Namespaces made = open(nodes, true);
        try {
            made.serveNames(IntStream.range(0, nodes).mapToObj(made::host).toList());
            return made;
        } catch (IOException e) {
            made.close();
            throw e;
        }
    }

    /**
     * Starts a {@link NameServer} that knows the nodes.
     *
     * @param askers have mounts of their own, and ask no other server from now on
     */
    public void serveNames(List<Host> askers) throws IOException {
        List<String> addresses = IntStream.range(0, nodes).mapToObj(this::address).toList();
        nameServer = Optional.of(NameServer.start(atSwitch(), switchAddress(), addresses));
        for (Host asker : askers) {
            NameServer.beAskedBy(asker, switchAddress());
        }
    }

    /** The name of the uplink claims a subnet: of two runs that try the same at once, one is refused and takes the next. */
    private static Namespaces open(int nodes, boolean ownMounts) throws IOException {
        int first = (int) (ProcessHandle.current().pid() % SUBNETS);
        for (int i = 0; i < SUBNETS; i++) {
            int number = (first + i) % SUBNETS;
            try {
                Held held = Held.on(Host.HERE, MAKE, "", SUBNET + number, Integer.toString(number), RELAYED + number,
                        Integer.toString(nodes), ownMounts ? "--mount" : "");
                return new Namespaces(held, number, nodes, ownMounts);
            } catch (IOException e) {
                if (!String.valueOf(e.getMessage()).contains(NAME_TAKEN)) {
                    throw new IOException("cannot make network namespaces: " + e.getMessage(), e);
                }
            }
        }
        throw new IOException("all " + SUBNETS + " networks for namespaces are in use: wait until another run has ended");
    }

    /** @param node counted from 0 */
    public Host host(int node) {
        String target = "--target=" + held.said().get(node);
        return new Host(ownMounts ? List.of("nsenter", target, "--net", "--mount", "--wd", "--") : List.of("nsenter", target, "--net", "--"), false);
    }

    public String address(int node) {
        return SUBNET + number + "." + (node + 1);
    }

    /** Returns the TCP sockets that listen in a node's namespace. */
    public List<InetSocket> listeners(int node) throws IOException {
        return InetSocket.parse(host(node).run("cat /proc/net/tcp /proc/net/tcp6 2>/dev/null || true"),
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
