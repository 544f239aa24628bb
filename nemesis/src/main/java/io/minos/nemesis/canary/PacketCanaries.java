package io.minos.nemesis.canary;

import static io.minos.nemesis.canary.Canary.require;

import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.ShellScripts;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** The canaries of faults of single packets. Each sends datagrams through one rule, in a namespace of its own. */
final class PacketCanaries {
    private static final int PACKETS = 64;
    private static final String SEND = ShellScripts.read(PacketCanaries.class, "send-packets.sh");
    private static final String OPEN_LANE = "tc qdisc add dev lo root handle 1: htb && tc class add dev lo parent 1:"
            + " classid 1:2 htb rate 24mbit overhead 60000 burst 1 cburst 1 quantum 1500";

    private PacketCanaries() {}

    static void loss() throws IOException {
        long arrived =
                send("CONFIG_NFT_NUMGEN", "numgen random mod 2 0 drop", "").get(0);
        require(arrived > 0 && arrived < PACKETS, arrived + " of " + PACKETS + " packets pass a rule that drops half");
    }

    static void duplication() throws IOException {
        long arrived = send("CONFIG_NFT_DUP_IPV4", "dup to 127.0.0.1", "").get(0);
        require(arrived > PACKETS, "no packet arrives twice");
    }

    static void rejection() throws IOException {
        require(send("CONFIG_NFT_REJECT", "reject", "").get(0) == 0, "a rejected packet arrives");
    }

    static void slowLane() throws IOException {
        requireAbsent(NamespacePrivileges.missingTool("tc:iproute2"));
        List<Long> counts = send("CONFIG_NET_SCH_HTB", "meta priority set 1:2", OPEN_LANE);
        require(counts.size() > 1 && counts.get(1) > 0, "the queue holds no packet back");
    }

    /** Returns the numbers that {@code send-packets.sh} prints. */
    private static List<Long> send(String kernelOption, String rule, String preparation) throws IOException {
        requireAbsent(NamespacePrivileges.missing().or(() -> NamespacePrivileges.missingTool("bash:bash")));
        List<String> prefix =
                NamespacePrivileges.areHeld() ? List.of("unshare", "--net") : NamespacePrivileges.granting(List.of());
        String said =
                new Host(prefix, false).run(CanaryProcess.WITHIN, SEND, Integer.toString(PACKETS), rule, preparation);
        requireAbsent(said.lines()
                .findFirst()
                .filter(line -> line.startsWith("refused "))
                .map(line -> "needs a kernel with " + kernelOption + " ("
                        + line.substring("refused ".length()).strip() + ")"));
        require(said.matches("\\d{1,9}(\n\\d{1,9})*"), "the packets cannot be counted: " + said);
        return said.lines().map(Long::valueOf).toList();
    }

    private static void requireAbsent(Optional<String> lack) throws IOException {
        if (lack.isPresent()) {
            throw new Canary.Unavailable(lack.get());
        }
    }
}
