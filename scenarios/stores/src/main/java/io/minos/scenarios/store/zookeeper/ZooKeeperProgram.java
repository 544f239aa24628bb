package io.minos.scenarios.store.zookeeper;

import io.minos.checker.history.F;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.disk.IoTracer;
import io.minos.nemesis.process.JavaCommand;
import io.minos.nemesis.process.ShellScripts;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import java.lang.module.ModuleDescriptor.Version;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A server of ZooKeeper, run by the Java that runs Minos.
 *
 * <p>For elections, a server tells the others where it listens, and some of them dial it back there: past the fabric. Only if that is the wildcard address do they go by
 * their own configuration, which leads through the fabric. So each server tells its name, and every other takes that for the wildcard.
 */
record ZooKeeperProgram(Installation installation) implements StoreProgram {
    /** No deletes: a znode that is made anew has the versions of the old one, so that a compare by version could take it for that. */
    static final Set<String> ANSWERED = Set.of(
            F.READ,
            F.WRITE,
            F.CAS,
            F.TXN,
            F.GUARDED_TXN,
            F.ADD,
            F.MEMBERS,
            F.RANGE,
            F.FINAL_READ,
            F.WATCH,
            F.LEASE_GRANT,
            F.LEASE_KEEP_ALIVE,
            F.LEASE_PUT,
            F.LEASE_REVOKE);

    /** The first that tells its name. Older ones tell the address that it stands for, which then has to be the wildcard. */
    private static final Version TELLS_NAME = Version.parse("3.8.2");

    private static final String WILDCARD = "0.0.0.0";

    private static final String START = ShellScripts.read(ZooKeeperProgram.class, "start.sh");

    /** A follower or leader is given up after a second, and an election begins at once. */
    private static final List<String> SETTINGS = List.of(
            "tickTime=200",
            "initLimit=10",
            "syncLimit=5",
            "fastleader.maxNotificationInterval=1000",
            "standaloneEnabled=false",
            "maxSessionTimeout=3600000",
            "maxClientCnxns=0",
            "preAllocSize=1024",
            "4lw.commands.whitelist=srvr,mntr",
            "admin.enableServer=false");

    @Override
    public String name() {
        return "zookeeper";
    }

    @Override
    public String version() {
        return installation.version().toString();
    }

    @Override
    public Optional<Path> file() {
        return Optional.of(installation.server());
    }

    /** For followers, and for elections. */
    @Override
    public int peerPorts() {
        return 2;
    }

    /** For an election, a server with a lower number says where it is, and hangs up to be dialed back. */
    @Override
    public boolean addressesByDialer() {
        return true;
    }

    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        List<String> hosts = new ArrayList<>();
        List<String> settings = new ArrayList<>(SETTINGS);
        settings.addAll(List.of(
                "dataDir=./store",
                "clientPortAddress=" + host(node.client()),
                "clientPort=" + node.client().getPort()));
        List<String> names = List.copyOf(node.reached().keySet());
        for (String name : names) {
            boolean itself = name.equals(node.name());
            List<InetSocketAddress> ports =
                    itself ? node.peerPorts() : node.reached().get(name);
            boolean ownAddress =
                    itself && (installation.version().compareTo(TELLS_NAME) >= 0 || isDialedDirectly(node));
            hosts.add((ownAddress ? host(ports.get(0)) : WILDCARD) + " " + name);
            settings.add("server." + number(names, name) + "=" + (itself ? name : host(ports.get(0))) + ":"
                    + ports.get(0).getPort() + ":" + ports.get(1).getPort());
        }
        new TreeMap<>(flags).forEach((setting, value) -> settings.add(setting + "=" + value));
        return List.of(
                "sh",
                "-c",
                IoTracer.START_SCRIPT + START,
                "zookeeper-node",
                JavaCommand.PROGRAM,
                installation.classPath(),
                node.data().toString(),
                Integer.toString(number(names, node.name())),
                String.join("\n", hosts),
                String.join("\n", settings));
    }

    /** Returns whether no proxy stands before the node, as on a host of its own, so that it may tell its address. */
    private static boolean isDialedDirectly(NodePlace node) {
        return node.peerPorts().equals(node.reached().get(node.name()));
    }

    private static String host(InetSocketAddress address) {
        return address.getAddress().getHostAddress();
    }

    private static int number(List<String> names, String name) {
        return names.indexOf(name) + 1;
    }

    @Override
    public Map<String, String> imposedSettings(NodePlace node, Map<String, String> flags) {
        Map<String, String> imposed = new TreeMap<>();
        SETTINGS.stream().map(setting -> setting.split("=", 2)).forEach(setting -> imposed.put(setting[0], setting[1]));
        imposed.keySet().removeAll(flags.keySet());
        return imposed;
    }

    @Override
    public boolean answers(String f) {
        return ANSWERED.contains(f);
    }

    @Override
    public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        return new ZooKeeperNodes(places, runs);
    }

    @Override
    public Set<Capability> capabilities() {
        return new ZooKeeperKind().capabilitiesOnceInstalled();
    }
}
