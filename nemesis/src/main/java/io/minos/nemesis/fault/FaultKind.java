package io.minos.nemesis.fault;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.canary.Canary;
import io.minos.nemesis.clock.fault.FalseClock;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.command.ByCommand;
import io.minos.nemesis.disk.fault.BadSyncs;
import io.minos.nemesis.disk.fault.DiskFull;
import io.minos.nemesis.disk.fault.IoPointFault;
import io.minos.nemesis.disk.fault.LostFiles;
import io.minos.nemesis.disk.fault.PowerCut;
import io.minos.nemesis.disk.fault.ReadOnlyDisk;
import io.minos.nemesis.etcd.Failpoint;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.members.BegunDowngrade;
import io.minos.nemesis.members.DroppedReplica;
import io.minos.nemesis.members.ExtraMember;
import io.minos.nemesis.members.Failover;
import io.minos.nemesis.members.HandOver;
import io.minos.nemesis.members.Housekeeping;
import io.minos.nemesis.members.MemberChange;
import io.minos.nemesis.members.Restore;
import io.minos.nemesis.network.HostNetwork;
import io.minos.nemesis.network.SlowLane;
import io.minos.nemesis.network.address.NewAddress;
import io.minos.nemesis.network.fault.BadPackets;
import io.minos.nemesis.network.fault.Clog;
import io.minos.nemesis.network.fault.Cut;
import io.minos.nemesis.network.fault.DataLimit;
import io.minos.nemesis.network.fault.Delay;
import io.minos.nemesis.network.fault.Flapping;
import io.minos.nemesis.network.fault.Reset;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.HostNeed;
import io.minos.nemesis.process.fault.CpuThrottle;
import io.minos.nemesis.process.fault.Kill;
import io.minos.nemesis.process.fault.MemoryLimit;
import io.minos.nemesis.process.fault.Pause;
import io.minos.nemesis.process.fault.RollingRestart;
import io.minos.nemesis.process.fault.ThreadStall;
import io.minos.nemesis.process.fault.Upgrade;
import io.minos.nemesis.surge.Surge;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * What is broken, or done by operators. The name in files is the lower-case one with dashes.
 *
 * <p>{@code links} ({@code "n1-n2,n2-n3"}) says which links a fault of the network is on, in place of all that the targets have;
 * of a one-way partition, from the first named to the second.
 */
public enum FaultKind {
    /** The targets are one side, the others the other side: no byte passes between, on connections old and new. */
    PARTITION(Cut.BETWEEN_SIDES),
    /** Cut one way: nothing the targets send arrives, or nothing arrives at them. */
    PARTITION_ONE_WAY(Cut.ONE_WAY),
    /** Clients cannot reach the targets; the nodes reach each other. */
    CLIENT_PARTITION(Cut.FROM_CLIENTS),
    /** What the targets send to and receive from other nodes arrives {@code latency} ± {@code jitter} late, each way. */
    LATENCY(Delay.DEFINITION),
    /** SIGKILL; healing starts the node again. */
    KILL(Kill.DEFINITION),
    /** SIGSTOP; healing is SIGCONT. */
    PAUSE(Pause.DEFINITION),
    /** The targets' file systems are full but for {@code leave} bytes; with {@code quota=true}, the store's quota is. */
    DISK_FULL(DiskFull.DEFINITION),
    /** The targets' wall clocks jump {@code by} ({@code -5s} is back); healing sets them right. */
    CLOCK_JUMP(FalseClock.JUMP),
    /** The targets' wall clocks gain {@code by} ({@code -10%} is too slow); healing sets them right. */
    CLOCK_DRIFT(FalseClock.DRIFT),
    /** Whatever commands of the user's do: {@code inject} and {@code heal}, and {@code evidence} that it is done. */
    COMMAND(ByCommand.DEFINITION),

    /** The machine loses power, and its disk what was not synced, or some of it; healing starts the node again. */
    POWER_CUT(PowerCut.DEFINITION),
    /** Of the messages between the targets and other nodes this part is lost: {@code rate}. */
    LOSS(BadPackets.LOSS),
    /** Of the messages between the targets and other nodes this part arrives twice: {@code rate}. */
    DUPLICATE(BadPackets.DUPLICATE),
    /** What the targets send to and receive from other nodes piles up, and arrives when the link is unclogged. */
    CLOG(Clog.DEFINITION),
    /** Every sync of the targets' disks takes {@code factor} times as long. */
    SLOW_DISK(BadSyncs.SLOW),
    /** The targets' syncs fail with an input/output error. */
    DISK_ERROR(BadSyncs.FAILING),
    /** The targets' file systems turn read-only; healing starts the nodes again. */
    READ_ONLY_DISK(ReadOnlyDisk.DEFINITION),
    /** The process ends and a bit of an old record on its disk has flipped. It must not start on that; healing replaces the member, as {@link #MEMBER_REPLACE} does. */
    BIT_FLIP(LostFiles.BIT_FLIP),
    /** The process ends and its disk is empty. It must not start as if it were new; healing replaces the member, as {@link #MEMBER_REPLACE} does. */
    WIPE(LostFiles.WIPE),
    /** The process ends and its log has lost its last {@code bytes}; healing replaces the member. */
    TORN_END(LostFiles.TORN_END),
    /** The process ends and its files are as they were {@code by} earlier; healing replaces the member. */
    ROLL_BACK(LostFiles.ROLL_BACK),
    /** An operator removes the target and adds a new member in its place; with {@code learner=true} it learns first. */
    MEMBER_REPLACE(MemberChange.REPLACE),
    /** An operator adds a learner and, unless {@code promote=false}, makes it a voter; healing removes it again. The target does not matter. */
    MEMBER_ADD_LEARNER(ExtraMember.DEFINITION),
    /** An operator removes the target; healing adds a new member. */
    MEMBER_REMOVE(MemberChange.REMOVE),
    /** The leader is asked to hand over. There is nothing to heal. */
    TRANSFER_LEADER(HandOver.DEFINITION),
    /** Only {@code rate} bytes a second pass between the targets and other nodes, on each connection and each way. */
    SLOW_LINK(Delay.BY_RATE),
    /** Between the targets and other nodes nothing passes for {@code down}, then all for {@code up}, in turns. */
    FLAPPING(Flapping.DEFINITION),
    /** Every {@code interval} the connections between the targets and other nodes are reset. */
    RESET(Reset.DEFINITION),
    /** The store forgets its old revisions, but for the last {@code keep}. */
    COMPACT(Housekeeping.COMPACT),
    /** The targets' databases give back what they have free. */
    DEFRAGMENT(Housekeeping.DEFRAGMENT),
    /** A snapshot is taken of the targets, and checked. */
    SNAPSHOT(Housekeeping.SNAPSHOT),
    /** Each target in turn is restarted gently, and serves before the next. */
    ROLLING_RESTART(RollingRestart.DEFINITION),
    /** Each target in turn is restarted gently as the program {@code to}; healing is the way back, unless {@code back=false}. */
    UPGRADE(Upgrade.DEFINITION),
    /** The targets' failpoint {@code name} does what {@code term} says. */
    FAILPOINT(Failpoint.DEFINITION),
    /** Of the packets between the targets and other nodes this part is overtaken by later ones: {@code rate}. */
    REORDER(BadPackets.REORDER),
    /** The targets' hosts reach no name server. */
    DNS_FAILURE(BadPackets.DNS_FAILURE),
    /** A snapshot of the targets is restored into a new node beside the cluster, and compared. */
    RESTORE(Restore.DEFINITION),
    /** At one system call the node is killed or loses power, or the call is torn, fails or is delayed. */
    IO_POINT(IoPointFault.DEFINITION),
    /** One thread of each target is stopped, and its others go on. */
    STALL_THREAD(ThreadStall.DEFINITION),
    /** The targets get only {@code percent} of one processor. */
    CPU_THROTTLE(CpuThrottle.DEFINITION),
    /** The primary is killed and a standby is promoted; healing lets the old primary join as a new standby. */
    FAILOVER(Failover.DEFINITION),
    /** Every {@code interval} the clients' connections are reset as soon as the targets send anything on them. */
    CLIENT_RESET(Reset.OF_CLIENTS),
    /** Each connection between the targets and other nodes is closed after {@code bytes}. */
    DATA_LIMIT(DataLimit.DEFINITION),
    /** Data that no workload uses expires. */
    EXPIRE(Housekeeping.EXPIRE),
    /** The targets lose their replicas and keep running; healing gives them new ones. */
    DROP_REPLICA(DroppedReplica.DEFINITION),
    /** The cluster is told to prepare for its previous version; healing cancels that. */
    BEGIN_DOWNGRADE(BegunDowngrade.DEFINITION),
    /** Requests arrive at the targets {@code factor} times as fast as usual. */
    SURGE(Surge.DEFINITION),
    /** The targets' responses reach the clients {@code latency} ± {@code jitter} late. */
    CLIENT_LATENCY(Delay.OF_CLIENTS),
    /** Requests reach the targets and take effect, and no response reaches the clients. */
    RESPONSE_LOSS(Cut.OF_RESPONSES),
    /** The targets are killed and return at other IP addresses; with {@code swap=true}, at each other's. */
    NEW_ADDRESS(NewAddress.DEFINITION),
    /** The targets may take only {@code leave} more bytes of memory; healing starts a node that the kernel killed. */
    MEMORY_LIMIT(MemoryLimit.DEFINITION);

    /** By kind; found out once, since many runs may ask. */
    private static final Map<FaultKind, Optional<String>> MISSING = new ConcurrentHashMap<>();

    private final FaultDefinition definition;
    private final String text = name().toLowerCase(Locale.ROOT).replace('_', '-');

    FaultKind(FaultDefinition definition) {
        this.definition = definition;
    }

    public String text() {
        return text;
    }

    /** What happens, in a sentence. */
    public String deed() {
        return definition.deed();
    }

    /** What it breaks, as a heading for this kind and its like. */
    public String heading() {
        // Some faults end a process, and yet people look for them under members or disks.
        boolean ofMembers = definition.has(FaultTrait.CHANGES_MEMBERS) || needs().contains(Capability.RESTARTS);
        return (ofMembers ? Part.MEMBERSHIP : needsData() ? Part.DISK : definition.part()).heading();
    }

    /** One that can be injected as it is. */
    public FaultSpec example() {
        Map<String, String> given = parameters().stream().filter(parameter -> !parameter.example().isEmpty()).collect(Collectors.toMap(Parameter::name, Parameter::example));
        return new FaultSpec(this, new Target.Leader(), given, new Trigger.After(Duration.ofSeconds(3)), Duration.ofSeconds(5));
    }

    /** What files can say of it. */
    public List<Parameter<?>> parameters() {
        return definition.parameters();
    }

    /** Returns what it needs of a cluster. The plan compares that with what the cluster offers. */
    public Set<Capability> needs() {
        return definition.capabilities();
    }

    /** What this machine lacks for it, and what to do; empty: it can be injected here. */
    public Optional<String> missing() {
        return MISSING.computeIfAbsent(this, kind -> HostNeed.missingHere(kind.definition.need()))
                .or(() -> Canary.failureOf(definition).map(Canary.Failure::reason));
    }

    /** Whether the nodes' disks have to be devices that can fail. */
    public boolean needsDevices() {
        return definition.uses(Mechanism.DEVICES);
    }

    /** What a host lacks for it, and what to do; empty: nodes there can be broken in this way. */
    public Optional<String> missing(Host host) throws IOException {
        HostNeed filter = needsPacketFilter() ? HostNetwork::missing : HostNeed.NONE;
        HostNeed tc = definition.uses(Mechanism.TRAFFIC_CONTROL) ? SlowLane::missing : HostNeed.NONE;
        return definition.need().and(Canary.prerequisitesOf(definition)).and(filter).and(tc).missing(host);
    }

    /** Whether, on nodes with hosts of their own, it is made by those hosts' packet filters. */
    public boolean needsPacketFilter() {
        return isBetweenNodes() || definition.part() == Part.NAMES;
    }

    /** Whether it is one of the network between nodes. */
    public boolean isBetweenNodes() {
        return definition.part() == Part.LINKS;
    }

    /** Returns whether it can have an effect only on a node that clients reach. */
    public boolean needsClients() {
        return definition.part() == Part.CLIENTS;
    }

    /** Returns whether it can have an effect only on a node that keeps data. */
    public boolean needsData() {
        return needs().contains(Capability.DISKS) || needs().contains(Capability.FILES);
    }

    public static FaultKind parse(String text) {
        return Arrays.stream(values()).filter(kind -> kind.text().equals(text)).findFirst().orElseThrow(() ->
                new IllegalArgumentException("unknown fault " + text + "; there are "
                        + Arrays.stream(values()).map(FaultKind::text).collect(Collectors.joining(", "))));
    }

    /** Returns the default target: all nodes for a surge and for a fault that hits them in turn, and else any node. */
    public Target usualTarget() {
        if (needs().contains(Capability.STANDBYS)) {
            return new Target.Leader();
        }
        return this == SURGE || needs().contains(Capability.RESTARTS) ? new Target.All() : new Target.Any();
    }

    /** Returns all that Minos's own code knows of this kind. The type is internal and may change. */
    public FaultDefinition definition() {
        return definition;
    }

    /** @throws IllegalArgumentException a parameter is unknown or malformed; the message is for people */
    void check(Map<String, String> given) {
        given.keySet().stream().sorted().forEach(this::parameter);
        definition.parameters().forEach(parameter -> parameter.in(given));
    }

    /** @throws IllegalArgumentException there is none of this name; the message is for people */
    Parameter<?> parameter(String name) {
        List<Parameter<?>> all = definition.parameters();
        return all.stream().filter(parameter -> parameter.name().equals(name)).findFirst().orElseThrow(() -> new IllegalArgumentException(
                text() + " has no parameter " + name + (all.isEmpty() ? "" : "; it has " + all.stream().map(Parameter::name).sorted().collect(Collectors.joining(", ")))));
    }
}
