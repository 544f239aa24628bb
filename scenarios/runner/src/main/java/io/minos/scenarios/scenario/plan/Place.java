package io.minos.scenarios.scenario.plan;

import io.minos.checker.history.F;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Moment;
import io.minos.scenarios.scenario.Scenario;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Where the nodes of a cluster run, and what that allows whatever the store is. */
public enum Place implements Offer {

    /** All nodes share this machine's loopback address. */
    LOCAL {
        @Override
        public Optional<Lack> lacks(Capability capability) {
            return EnumSet.of(Capability.PACKETS, Capability.ADDRESSES, Capability.NAMES)
                            .contains(capability)
                    ? Lack.withRemedy("needs an address for each node: add --hosts namespaces")
                    : Optional.empty();
        }
    },

    /** Each node has a network namespace on this machine. */
    NAMESPACES,

    /** Minos starts each node on a host that a command prefix reaches. */
    HOSTS {
        @Override
        public Optional<Lack> lacks(Capability capability) {
            String remedy = ": remove hosts, or use --hosts namespaces";
            return switch (capability) {
                case PROXIES ->
                    Lack.withRemedy("needs Minos's proxies between the nodes, and other hosts reach each"
                            + " other directly" + remedy);
                case DISKS ->
                    Lack.withRemedy("needs a file system that Minos has mounted, and on other hosts the"
                            + " nodes use the host's own" + remedy);
                case ADDRESSES ->
                    Lack.withRemedy("needs addresses that Minos assigns, and other hosts have their own:"
                            + " use --hosts namespaces");
                case NAMES ->
                    Lack.withRemedy("needs nodes that know each other by name, and other hosts know each"
                            + " other by address: use --hosts namespaces, or --attach");
                case SPARE_NODE -> Lack.withRemedy("needs one more node, and each host has one already" + remedy);
                case FAILPOINTS ->
                    Lack.withRemedy(
                            "needs the failpoints' port, which listens only on each host's" + " loopback" + remedy);
                default -> Optional.empty();
            };
        }
    },

    /** Somebody else has started the nodes, and their hosts are known. */
    ATTACHED_WITH_HOSTS {
        @Override
        public Optional<Lack> lacks(Capability capability) {
            return switch (capability) {
                case LINKS, PACKETS, NAMES, COMMANDS, LEADER, CLIENT_LINKS -> Optional.empty();
                case PROXIES ->
                    Lack.byNature("needs Minos's proxies, and the addresses of an existing cluster are fixed");
                case MEMBERS, OPERATORS, BACKUPS ->
                    Lack.byNature("reaches beyond the run's own keys, and others use this cluster");
                default -> Lack.byNature("needs nodes that Minos has started");
            };
        }
    },

    /** Somebody else has started the nodes, and only their client URLs are known. */
    ATTACHED {
        @Override
        public Optional<Lack> lacks(Capability capability) {
            return EnumSet.of(Capability.LINKS, Capability.PACKETS, Capability.NAMES)
                            .contains(capability)
                    ? Lack.byNature("needs the members' packet filters, which --hosts would reach")
                    : ATTACHED_WITH_HOSTS.lacks(capability);
        }
    };

    private static final Set<String> BEYOND_OWN_KEYS = Set.of(
            F.COMPACT,
            F.DEFRAGMENT,
            F.ALARMS,
            F.DISARM,
            F.LEASES,
            F.MEMBER_LIST,
            F.MEMBER_ADD,
            F.MEMBER_REMOVE,
            F.MEMBER_PROMOTE);

    public static Place of(Scenario.Cluster cluster) {
        if (cluster.target().endpoints().isPresent()) {
            return cluster.hosts().isPresent() ? ATTACHED_WITH_HOSTS : ATTACHED;
        }
        return cluster.hosts()
                .map(hosts -> hosts.areNamespaces() ? NAMESPACES : HOSTS)
                .orElse(LOCAL);
    }

    /** Returns whether somebody else has started the nodes. */
    public boolean isAttached() {
        return this == ATTACHED || this == ATTACHED_WITH_HOSTS;
    }

    @Override
    public boolean supports(String operation) {
        return !isAttached() || !(BEYOND_OWN_KEYS.contains(operation) || F.ONLY_ETCD.contains(operation));
    }

    /** Minos has no logs of an existing cluster, and sends it no operator's requests. */
    @Override
    public boolean reveals(Moment trigger) {
        return !(isAttached() && trigger instanceof Moment.OnEvent);
    }

    @Override
    public List<String> notJudged() {
        return isAttached() ? List.of("compaction", "quota", "membership", "raft-log", "node-logs") : List.of();
    }

    /** An existing cluster has faults of its own, so the load alone is a test of it. */
    @Override
    public boolean runsWithoutFaults() {
        return isAttached();
    }
}
