package io.minos.scenarios.cli.setup;

import io.minos.nemesis.canary.Canary;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.nemesis.process.Host;
import io.minos.scenarios.launch.doctor.Diagnosis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs the canaries of all faults, and tries what nodes in namespaces need of the kernel. Virtual machines often have
 * kernels with few options, and neither their versions nor their lists of modules say which.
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
            return missing.get()
                    .map(lack -> new Diagnosis(Diagnosis.Status.FAILED, feature, lack + "\nfor " + users))
                    .orElse(new Diagnosis(Diagnosis.Status.OK, feature, "for " + users));
        }
    }

    /** Each is tried in a network namespace that ends with its command. */
    private static final List<Probe> OF_NETWORKS = List.of(
            command("veth", SWITCH, "CONFIG_VETH", "ip link add one type veth peer name other"),
            command("bridge", "Compose files", "CONFIG_BRIDGE", "ip link add one type bridge"),
            rule("nftables", SWITCH, "CONFIG_NF_TABLES_IPV4", "filter hook output", "counter drop"),
            rule(
                    "nft nat",
                    SWITCH,
                    "CONFIG_NFT_NAT and CONFIG_NFT_CT",
                    "nat hook postrouting",
                    "ct status dnat snat to ct original ip daddr"),
            rule("nft socket", SWITCH, "CONFIG_NFT_SOCKET", "filter hook prerouting", "socket transparent 0"),
            new Probe("nft dup", SWITCH + ", and for duplicate", () -> reason(Canary.COPIED_PACKETS)),
            new Probe("nft reject", "dns-failure and Compose files", () -> reason(Canary.REJECTED_PACKETS)),
            canary(Canary.RANDOM_PACKETS),
            canary(Canary.SLOW_LANE));

    private KernelProbes() {}

    static Stream<Diagnosis> all() {
        Stream<Probe> others = Stream.of(Canary.values())
                .map(KernelProbes::canary)
                .filter(probe -> OF_NETWORKS.stream()
                        .noneMatch(listed -> listed.feature().equals(probe.feature())));
        return Stream.concat(ofNetworks(), others.map(Probe::perform));
    }

    /** Returns lines that say what the user can do about these diagnoses, of which at least one is not OK. */
    static List<String> advice(List<Diagnosis> all) {
        if (all.stream()
                .allMatch(
                        one -> one.status() == Diagnosis.Status.OK || one.text().startsWith(Canary.NEEDS_PERL))) {
            return List.of("Only Perl is missing. Install it, and try again.");
        }
        String others = "Faults that need none of the missing features still work.";
        if (NamespacePrivileges.areHeld()) {
            return List.of(others);
        }
        return List.of(
                others,
                isRoot()
                        ? "Minos runs as root, but without all of root's capabilities. In a container, add --privileged."
                        : "Try it as root, and in a container add --privileged.");
    }

    private static boolean isRoot() {
        try {
            return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
        } catch (IOException unknown) {
            return false;
        }
    }

    private static Probe canary(Canary canary) {
        List<String> faults = Stream.of(FaultKind.values())
                .filter(kind -> Canary.of(kind.definition()).contains(canary))
                .map(FaultKind::text)
                .toList();
        String users = switch (canary) {
            case RECORDER -> "power-cut and sweeps";
            case SHUTDOWN -> "power-cut with state: ext4";
            default -> String.join(", ", faults).replaceFirst(", (?!.*,)", " and ");
        };
        return new Probe(canary.subject(), users, () -> reason(canary));
    }

    private static Optional<String> reason(Canary canary) {
        return canary.failure().map(Canary.Failure::reason);
    }

    /** Returns the diagnoses of the features that nodes in namespaces or containers use. */
    static Stream<Diagnosis> ofNetworks() {
        Diagnosis namespaces = new Probe("namespaces", SWITCH, NamespacePrivileges::missing).perform();
        return Stream.concat(
                Stream.of(namespaces),
                namespaces.status() == Diagnosis.Status.OK
                        ? OF_NETWORKS.stream().map(Probe::perform)
                        : Stream.of(new Diagnosis(
                                Diagnosis.Status.SKIPPED, "nftables", "it can be tried only in a namespace")));
    }

    private static Probe rule(String feature, String users, String option, String hook, String rule) {
        return command(
                feature,
                users,
                option,
                "nft 'table ip probe { chain probe { type " + hook + " priority 0; " + rule + "; }; }'");
    }

    private static Probe command(String feature, String users, String option, String script) {
        return new Probe(feature, users, () -> inNamespace(option, script));
    }

    private static Optional<String> inNamespace(String option, String script) {
        List<String> prefix =
                NamespacePrivileges.areHeld() ? List.of("unshare", "--net") : NamespacePrivileges.granting(List.of());
        try {
            String refusal =
                    new Host(prefix, false).run(WITH_SBIN + "said=$(" + script + " 2>&1) || echo \"${said:-failed}\"");
            return refusal.lines().findFirst().map(said -> "needs a kernel with " + option + " (" + said.strip() + ")");
        } catch (IOException e) {
            return Optional.of("needs commands that fail here: " + e.getMessage());
        }
    }
}
