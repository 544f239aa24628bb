package io.minos.scenarios.cli.internal.setup;

import io.minos.nemesis.clock.ProcessClocks;
import io.minos.nemesis.disk.Devices;
import io.minos.nemesis.disk.Mounts;
import io.minos.nemesis.internal.crash.DiskRecorder;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.nemesis.process.Debugging;
import io.minos.nemesis.process.Host;
import io.minos.scenarios.doctor.Diagnosis;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tries the features of the kernel that faults use. Virtual machines often have kernels with few options, and neither
 * their versions nor their lists of modules say which.
 */
final class KernelProbes {
    private static final String SWITCH = "--hosts namespaces and Compose files";
    private static final String WITH_SBIN = "PATH=$PATH:/usr/sbin:/sbin; ";

    /**
     * @param users the faults and options that depend on it
     * @param missing returns what is missing, as {@code needs …}
     */
    private record Probe(String feature, String users, Supplier<Optional<String>> missing) {
        Diagnosis perform() {
            return missing.get().map(lack -> new Diagnosis(Diagnosis.Status.FAILED, feature, lack + "\nfor " + users))
                    .orElse(new Diagnosis(Diagnosis.Status.OK, feature, "for " + users));
        }
    }

    /** Each is tried in a network namespace that ends with its command. */
    private static final List<Probe> OF_NETWORKS = List.of(
            command("veth", SWITCH, "CONFIG_VETH", "ip link add one type veth peer name other"),
            command("bridge", "Compose files", "CONFIG_BRIDGE", "ip link add one type bridge"),
            rule("nftables", SWITCH, "CONFIG_NF_TABLES_IPV4", "filter hook output", "counter drop"),
            rule("nft nat", SWITCH, "CONFIG_NFT_NAT and CONFIG_NFT_CT", "nat hook postrouting",
                    "ct status dnat snat to ct original ip daddr"),
            rule("nft socket", SWITCH, "CONFIG_NFT_SOCKET", "filter hook prerouting", "socket transparent 0"),
            rule("nft dup", SWITCH, "CONFIG_NFT_DUP_IPV4", "filter hook prerouting", "dup to 127.0.0.1"),
            rule("nft reject", "dns-failure and Compose files", "CONFIG_NFT_REJECT", "filter hook output", "reject"),
            rule("nft numgen", "loss, duplicate and reorder", "CONFIG_NFT_NUMGEN", "filter hook output",
                    "numgen random mod 2 0 drop"),
            new Probe("htb", "reorder", () -> NamespacePrivileges.missingTool("tc:iproute2")
                    .or(() -> inNamespace("CONFIG_NET_SCH_HTB", "tc qdisc add dev lo root htb"))));
    private static final List<Probe> OTHERS = List.of(
            new Probe("tmpfs", "disk-full and the other disk faults", () -> Mounts.arePossible() ? Optional.empty()
                    : Optional.of("needs root or a user namespace, to mount a file system")),
            new Probe("loop devices", "read-only-disk", Devices::missing),
            new Probe("seccomp", "power-cut, io-point and sweeps", DiskRecorder::missing),
            new Probe("ptrace", "slow-disk, disk-error and stall-thread", Debugging::missing),
            new Probe("vdso", "clock-jump and clock-drift", ProcessClocks::missing));

    private KernelProbes() {}

    static Stream<Diagnosis> all() {
        return Stream.concat(ofNetworks(), OTHERS.stream().map(Probe::perform));
    }

    /** Returns the diagnoses of the features that nodes in namespaces or containers use. */
    static Stream<Diagnosis> ofNetworks() {
        Diagnosis namespaces = new Probe("namespaces", SWITCH, NamespacePrivileges::missing).perform();
        return Stream.concat(Stream.of(namespaces), namespaces.status() == Diagnosis.Status.OK
                ? OF_NETWORKS.stream().map(Probe::perform)
                : Stream.of(new Diagnosis(Diagnosis.Status.SKIPPED, "nftables",
                        "it can be tried only in a namespace")));
    }

    private static Probe rule(String feature, String users, String option, String hook, String rule) {
        return command(feature, users, option,
                "nft 'table ip probe { chain probe { type " + hook + " priority 0; " + rule + "; }; }'");
    }

    private static Probe command(String feature, String users, String option, String script) {
        return new Probe(feature, users, () -> inNamespace(option, script));
    }

    private static Optional<String> inNamespace(String option, String script) {
        List<String> prefix = NamespacePrivileges.areHeld() ? List.of("unshare", "--net")
                : NamespacePrivileges.granting(List.of());
        try {
            String refusal = new Host(prefix, false)
                    .run(WITH_SBIN + "said=$(" + script + " 2>&1) || echo \"${said:-failed}\"");
            return refusal.lines().findFirst().map(said -> "needs a kernel with " + option + " (" + said.strip() + ")");
        } catch (IOException e) {
            return Optional.of("needs commands that fail here: " + e.getMessage());
        }
    }
}
