package io.minos.scenarios.store;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.F;
import io.minos.client.operation.WatchOptions;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Moment;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A program that serves as a node of a cluster. What is data stands in its {@link #profile}, which the defaults of the
 * methods read. A new fact about stores becomes a field of the profile, and not a method here.
 */
public interface StoreProgram {
    /** The store's, as reports name it. */
    String name();

    /** As the program itself says; empty: it does not. */
    String version();

    /**
     * Returns the YAML file with the store's guarantees, log format, known bugs, settings and time scale, which
     * docs/reference/profile.md describes. The default is the resource {@code profile.yaml} in this class's package.
     */
    default Optional<URL> profile() {
        return ProgramProfile.beside(getClass());
    }

    private ProgramProfile stated() {
        return ProgramProfile.of(profile());
    }

    /** What is executed, whose SHA-256 the reports give; empty: it is no single file. */
    default Optional<Path> file() {
        return Optional.empty();
    }

    /**
     * Returns files and directories of this build. The run's SHA-256 covers them, and what Minos sees the nodes run.
     * They also stand for any code that Minos cannot see.
     */
    default List<Path> files() {
        return file().stream().toList();
    }

    /** On how many ports a node listens to other nodes alone. */
    default int peerPorts() {
        return 1;
    }

    /** Whether nodes also speak to each other on the port for clients, which is then the first of their peer ports. */
    default boolean peersUseClientPort() {
        return false;
    }

    /**
     * Whether each node gets addresses of its own for its peers, so that they tell who dials: for a store with connections that end at once, before that could be found out. Most want
     * the same for all nodes.
     */
    default boolean addressesByDialer() {
        return false;
    }

    /**
     * The words that start a node.
     *
     * @param flags the scenario's, for every node
     */
    List<String> command(NodePlace node, Map<String, String> flags);

    /** The same for a node that has just become a member of a cluster that runs, and has no data yet. */
    default List<String> commandToJoin(NodePlace node, Map<String, String> flags) {
        return command(node, flags);
    }

    /** The tool that makes a node's data from a backup, without its arguments; empty: there is none here. */
    default List<String> restoreTool() {
        return List.of();
    }

    /** What that tool is told, for the only node of a new cluster. */
    default List<String> restoreArguments(Path backup, NodePlace node) {
        return List.of(backup.toString(), node.data().toString());
    }

    /** Variables that a node gets besides those of Minos's own environment. */
    default Map<String, String> environment(NodePlace node) {
        return Map.of();
    }

    /** Returns the variables of a node with these flags, for a store that takes some settings from its environment. */
    default Map<String, String> environment(NodePlace node, Map<String, String> flags) {
        return environment(node);
    }

    /** Returns the settings that a hunt may draw. The first choice of each must give the strongest guarantees. */
    default List<SettingRange> settingRanges() {
        return stated().settings().draw().stream().map(SettingRange::new).toList();
    }

    /**
     * Returns flags from one choice of {@link #settingRanges} with which a node takes no snapshot in its first seconds,
     * and some later. A hunt uses them when it damages the log.
     */
    default Map<String, String> longLogSettings() {
        return stated().settings().longLog();
    }

    /**
     * Returns flags from {@link #settingRanges} with which the store takes minutes to free its space. A hunt leaves
     * each of them unset when it fills a disk or a quota.
     */
    default Map<String, String> slowReclaimSettings() {
        return stated().settings().slowReclaim();
    }

    /** Returns how long nodes with these flags wait for a silent leader. A hunt times its faults by it. */
    default Optional<Duration> electionTimeout(Map<String, String> flags) {
        return stated().electionTimeout(flags);
    }

    /** Returns about how long a node takes to start. The longer that is, the more load a hunt gives each cluster. */
    default Duration startTime() {
        return stated().whole().time().start();
    }

    /** Returns what the store's documentation guarantees. A hunt expects no more, unless its scenario file does. */
    default Guarantees documentedPromises() {
        return stated().documented();
    }

    /** Returns the same for nodes with these flags, for a store whose guarantees depend on its settings. */
    default Guarantees documentedPromises(Map<String, String> flags) {
        return stated().isStrongestWith(flags) ? Guarantees.UNSTATED : documentedPromises();
    }

    /** Returns what is wrong with a scenario's flags, in one sentence. Flags that a node checks itself need no check. */
    default Optional<String> refusal(Map<String, String> flags) {
        return Optional.empty();
    }

    /** The files, below a node's data directory, of the log in which it keeps what it has promised: a pattern for the {@code -path} of {@code find}. */
    default String log() {
        return stated().wal();
    }

    /** Flags that every node of a judged cluster gets, unless the scenario sets them: they let more of what is promised be seen in a short run. */
    default Map<String, String> flagsWhenJudged() {
        return stated().settings().imposed();
    }

    /**
     * Returns further flags for a run without faults whose load lasts so long. They may spare the run a wait, and must
     * not change what is judged. The verdict lists them among the imposed settings.
     */
    default Map<String, String> flagsWithoutFaults(Duration load) {
        return Map.of();
    }

    /**
     * Returns whether a node of a new cluster, with this data directory, is still in a part of its start in which it
     * waits for peers that cannot answer yet. For up to two seconds, Minos closes such connections at once.
     */
    default boolean isBootstrapping(Path data) {
        return false;
    }

    /** Returns the flags that nodes get for the workload {@code auth}, unless the scenario sets them. */
    default Map<String, String> flagsForUsers() {
        return stated().settings().forUsers();
    }

    /**
     * Returns the settings that Minos gives a node and the scenario does not, by the store's own names. Every report
     * lists them, since a verdict holds only for them. Names, addresses and directories are not among them.
     *
     * @param flags the scenario's
     */
    default Map<String, String> imposedSettings(NodePlace node, Map<String, String> flags) {
        Map<String, String> imposed = new TreeMap<>(flagsWhenJudged());
        imposed.keySet().removeAll(flags.keySet());
        return imposed;
    }

    /**
     * Whether clients can ask this of it. Workloads that ask for more are left out, by name. Every store has to answer {@code read}, {@code write} and
     * {@code final-read}: Minos looks with them whether a node serves again, and what is left in the end. By default a store answers
     * everything except the requests that only etcd's API has ({@link F#ONLY_ETCD}).
     *
     * @param f the operation's name in the history ({@link io.minos.checker.history.F})
     */
    default boolean answers(String f) {
        return !F.ONLY_ETCD.contains(f) && !f.equals(WatchOptions.NAME);
    }

    /** Returns what a probe has found it to support of etcd's API, if it speaks only a part of that. */
    default ApiSupport support() {
        return ApiSupport.FULL;
    }

    /** Returns how many {@link Backends} stand behind so many nodes. They start first, and no client reaches them. */
    default int backends(int nodes) {
        return 0;
    }

    /** Returns whether the first node must serve before the others start, because it prepares the backends. */
    default boolean startsFirstNodeAlone() {
        return false;
    }

    /** Returns whether it cannot form a cluster, so that every scenario runs on one node. */
    default boolean isSingleNode() {
        return false;
    }

    /**
     * The checks that have nothing to say about this store: it does not promise what they judge, or does not tell what they go by. They stand aside, unless a
     * scenario names them. Without revisions these are {@code revision}, {@code serializable-reads} and {@code durability}; what was lost is found by the checks
     * of the workloads then, which know the final reads too.
     */
    default List<String> notJudged() {
        return Stream.concat(support().notJudged().stream(), stated().notJudged().stream())
                .distinct()
                .toList();
    }

    /** Whether it raises an alarm when its data reach {@link NodePlace#bytesMax}, as etcd does at its quota. */
    default boolean hasQuota() {
        return false;
    }

    /** Returns whether the store's revisions leave gaps, so that a revision without a write is no violation. */
    default boolean hasSparseRevisions() {
        return stated().hasSparseRevisions();
    }

    /** Returns whether a stack trace outside a crash is only a note. A store that returns false declares that each is a bug. */
    default boolean logsRoutineStackTraces() {
        return stated().whole().logs().routineTraces();
    }

    /** Returns whether its nodes use the certificates of {@link NodePlace#tls}, for clients and for peers. */
    default boolean supportsTls() {
        return false;
    }

    /** Returns whether it has etcd's JSON gateway, so that {@link StoreNodes#useGateway} applies. */
    default boolean hasGateway() {
        return false;
    }

    /** Whether {@link StoreNodes#leader} can tell who leads. If it cannot, a fault for the leader or a follower hits any node. */
    default boolean tellsLeader() {
        return true;
    }

    /**
     * Returns which of the {@linkplain Capability#ofStores capabilities of stores} its {@link StoreNodes} implement.
     * The plan skips faults that need another. The default claims all, so that such a fault is tried and found to
     * have no effect.
     */
    default Set<Capability> capabilities() {
        return Capability.ofStores();
    }

    /** Returns a sentence that names a program which the store needs and this machine does not have. */
    default Optional<String> missingExecutable() {
        return Optional.empty();
    }

    /** Returns what this installation of the store lacks for one of its capabilities, as {@code needs …}. */
    default Optional<String> missing(Capability capability) {
        return capability == Capability.BACKUPS && restoreTool().isEmpty()
                ? Optional.of("needs the store's tool for backups; for etcd, put etcdutl or etcdctl beside its program")
                : Optional.empty();
    }

    /**
     * Returns the damage to one node's files that the store promises to detect, so that the node neither serves wrong
     * data nor makes others lose any.
     */
    default List<Guarantees.Damage> detectedDamage() {
        // A store that overrides log() has its log elsewhere than the profile that it inherits says.
        return stated().detectedDamage().stream()
                .map(damage ->
                        damage.files().equals(stated().wal()) && !damage.files().equals("*")
                                ? new Guarantees.Damage(damage.kind(), log())
                                : damage)
                .toList();
    }

    /** Whether it can be seen that this moment has come, for which a fault waits. */
    default boolean tells(Moment moment) {
        if (moment instanceof Moment.OnEvent) {
            return moment instanceof Moment.During during
                    ? does(during.work())
                    : !(moment instanceof Moment.After after) || does(after.work());
        }
        return moment instanceof Moment.LeaderElected
                ? tellsLeader() && !ClusterShape.of(this).isSharded()
                : moment instanceof Moment.LeaseEnds && answers(F.LEASE_GRANT);
    }

    private boolean does(Moment.Work work) {
        return switch (work) {
            case COMPACTION -> answers(F.COMPACT);
            case DEFRAGMENTATION, SNAPSHOT -> capabilities().contains(Capability.OPERATORS);
            case LEADERSHIP_TRANSFER -> tellsLeader() && capabilities().contains(Capability.OPERATORS);
            case MEMBERSHIP_CHANGE -> capabilities().contains(Capability.MEMBERS);
        };
    }

    /** Of these variables of Minos's own environment, those that a node must not get. */
    default Set<String> withheld(Set<String> variables) {
        return Set.of();
    }

    /**
     * The nodes of one cluster, to speak to.
     *
     * @param places of all nodes, in the scenario's order
     * @param runs whether a node's process lives now
     * @param journal for what goes into the history
     */
    StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal);

    /**
     * As above, for a store whose clients leave something behind.
     *
     * @param directory beside the nodes' logs, which are the files in it whose names end in {@code .log}
     */
    default StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal, Path directory)
            throws IOException {
        return nodes(places, runs, journal);
    }
}
