package io.minos.scenarios.store.nats;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.F;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.disk.IoTracer;
import io.minos.scenarios.store.Journal;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.SettingRange;
import io.minos.scenarios.store.StoreNodes;
import io.minos.scenarios.store.StoreProgram;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** A NATS server with JetStream. */
record NatsProgram(Path server, String version) implements StoreProgram {
    static final Set<String> SUPPORTED = Set.of(F.READ, F.WRITE, F.CAS, F.DELETE, F.ADD, F.MEMBERS, F.RANGE, F.READ_AT,
            F.FINAL_READ, F.WATCH);

    /** The configuration is written where the node sees it. */
    private static final String START =
            "mkdir -p \"$2\" && printf '%s\\n' \"$3\" > \"$2/nats.conf\" && exec \"$1\" -c \"$2/nats.conf\"";

    @Override
    public String name() {
        return "nats";
    }

    @Override
    public Optional<Path> file() {
        return Optional.of(server);
    }

    /** The second port serves the monitoring pages, on which Minos reads who leads. */
    @Override
    public int peerPorts() {
        return 2;
    }

    @Override
    public List<String> command(NodePlace node, Map<String, String> flags) {
        return List.of("sh", "-c", IoTracer.START_SCRIPT + START, "nats-node", server.toAbsolutePath().toString(), node.data().toString(),
                new NatsSettings(flags).configuration(node));
    }

    @Override
    public Optional<String> refusal(Map<String, String> flags) {
        return new NatsSettings(flags).refusal();
    }

    /** A watch may skip the values that a bucket no longer has, and by default it keeps only the last of each key. */
    @Override
    public Map<String, String> flagsWhenJudged() {
        return Map.of(NatsSettings.HISTORY, "64");
    }

    @Override
    public List<SettingRange> settingRanges() {
        return List.of(SettingRange.of(NatsSettings.SYNC, "always", "always", "1s", SettingRange.DEFAULT),
                SettingRange.of(NatsSettings.HISTORY, "1", "1", "5", "64"),
                SettingRange.of(NatsSettings.DIRECT, "true", "true", "false"),
                SettingRange.of(NatsSettings.COMPRESSION, SettingRange.DEFAULT, SettingRange.DEFAULT, "true"),
                SettingRange.of("cluster.pool_size", SettingRange.DEFAULT, "-1"));
    }

    /** It is 4 to 9 s, and no setting changes it (server/raft.go). */
    @Override
    public Optional<Duration> electionTimeout(Map<String, String> flags) {
        return Optional.of(Duration.ofSeconds(4));
    }

    /** By default a server syncs every two minutes, and the manual says that a crash of its OS may then lose writes. */
    @Override
    public Guarantees documentedPromises(Map<String, String> flags) {
        return new NatsSettings(flags).syncsAlways() ? Guarantees.UNSTATED : documentedPromises();
    }

    @Override
    public Guarantees documentedPromises() {
        return Guarantees.UNSTATED.without("power-cut");
    }

    @Override
    public String log() {
        return "jetstream/*/streams/*/msgs/*.blk";
    }

    @Override
    public boolean answers(String f) {
        return SUPPORTED.contains(f);
    }

    /** The clients' fences take revisions too. */
    @Override
    public boolean hasSparseRevisions() {
        return true;
    }

    @Override
    public Set<Capability> capabilities() {
        return new NatsKind().capabilitiesOnceInstalled();
    }

    @Override
    public StoreNodes nodes(List<NodePlace> places, Predicate<String> runs, Journal journal) {
        return new NatsNodes(places, runs);
    }
}
