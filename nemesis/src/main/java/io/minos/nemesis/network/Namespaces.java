package io.minos.nemesis.network;

import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.Host;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A network namespace of this machine for each node, and one more with the switch that connects them: this machine's own packet filter, which Docker for instance fills with
 * rules, has no say there. They have no names; processes at the end of a pipe from here hold them, so that nothing is left when this process ends.
 */
public final class Namespaces implements AutoCloseable {
    /** RFC 2544 keeps 198.18.0.0/15 for tests of networks; one run has 256 addresses of it. */
    private static final String SUBNET = "198.18.";
    private static final int SUBNETS = 256;
    private static final String NAME_TAKEN = "File exists";
    private static final int OURS = 254;
    private static final int NAME_SERVER = 253;
    /** Arguments: the subnet, its number, our own address in it, how many nodes, and more options of unshare. Prints a process in each node's namespace, and one in the switch's. */
    private static final String MAKE = """
            exec 3<&0
            apart=$5
            namespace() {
              unshare --net $apart sh -c 'exec cat >/dev/null 2>&1' <&3 & made=$!
              while kill -0 "$made" && [ "$(cat /proc/$made/comm)" != cat ]; do sleep 0.01; done 2>/dev/null
              kill -0 "$made" 2>/dev/null || exit 1
            }
            within() { at=$1; shift; nsenter --net="/proc/$at/ns/net" "$@" || exit 1; }
            plug() {
              within "$switch" ip link add "$1" type veth peer name "$3" netns "$2"
              within "$switch" ip link set dev "$1" master switch up
            }
            namespace; switch=$made
            within "$switch" ip link add switch type bridge
            within "$switch" ip link set dev switch up
            plug uplink "$$" "minos$2"
            ip addr add "$1.$3/24" dev "minos$2" && ip link set dev "minos$2" up || exit 1
            node=1
            while [ "$node" -le "$4" ]; do
              namespace; plug "n$node" "$made" eth0
              within "$made" ip link set dev lo up
              within "$made" ip addr add "$1.$node/24" dev eth0
              within "$made" ip link set dev eth0 up
              echo "$made"
              node=$((node + 1))
            done
            echo "$switch"
            """;

    private final Held held;
    private final String subnet;
    private final boolean ownMounts;
    private Optional<Held> nameServer = Optional.empty();

    private Namespaces(Held held, String subnet, boolean ownMounts) {
        this.held = held;
        this.subnet = subnet;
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
            String address = made.subnet + "." + NAME_SERVER;
            Host atSwitch = made.host(nodes);
            atSwitch.run("ip addr add \"$1/24\" dev switch", address);
            made.nameServer = Optional.of(NameServer.start(atSwitch, address, IntStream.range(0, nodes).mapToObj(made::address).toList()));
            for (int node = 0; node < nodes; node++) {
                NameServer.beAskedBy(made.host(node), address);
            }
            return made;
        } catch (IOException e) {
            made.close();
            throw e;
        }
    }

    /** The name of the uplink claims a subnet: of two runs that try the same at once, one is refused and takes the next. */
    private static Namespaces open(int nodes, boolean ownMounts) throws IOException {
        int first = (int) (ProcessHandle.current().pid() % SUBNETS);
        for (int i = 0; i < SUBNETS; i++) {
            int number = (first + i) % SUBNETS;
            String subnet = SUBNET + number;
            try {
                Held held = Held.on(Host.HERE, MAKE, "", subnet, Integer.toString(number), Integer.toString(OURS), Integer.toString(nodes), ownMounts ? "--mount" : "");
                return new Namespaces(held, subnet, ownMounts);
            } catch (IOException e) {
                if (!String.valueOf(e.getMessage()).contains(NAME_TAKEN)) {
                    throw new IOException("network namespaces need root on Linux, and ip (apt install iproute2): " + e.getMessage(), e);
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
        return subnet + "." + (node + 1);
    }

    @Override
    public void close() {
        nameServer.ifPresent(Held::letGo);
        held.letGo();
    }
}
