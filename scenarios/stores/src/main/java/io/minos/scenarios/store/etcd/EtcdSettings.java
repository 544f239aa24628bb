package io.minos.scenarios.store.etcd;

import static io.minos.scenarios.store.SettingRange.DEFAULT;

import io.minos.scenarios.store.SettingRange;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The settings that a hunt draws for etcd. They make snapshots, elections and commits frequent, and none is unsafe. */
public final class EtcdSettings {
    /** The variable that turns etcd's own assertions on. A scenario sets it among the flags. */
    static final String VERIFY = "ETCD_VERIFY";
    static final String ELECTION_TIMEOUT = "election-timeout";
    private static final String SNAPSHOT_COUNT = "snapshot-count";
    static final Map<String, String> LONG_LOG = Map.of(SNAPSHOT_COUNT, "1000");
    private static final String COMPACTION_BATCH = "experimental-compaction-batch-limit";
    /** etcd sleeps 10 ms after each batch, so it then compacts fewer revisions in a second than a load makes. */
    static final Map<String, String> SLOW_RECLAIM = Map.of(COMPACTION_BATCH, "1");

    /** Those of Raft, which the reference node has too. */
    public static final List<SettingRange> OF_RAFT = List.of(
            new SettingRange(List.of(timeouts(30, 300), timeouts(50, 500), timeouts(50, 500), timeouts(50, 500),
                    timeouts(100, 1_000))),
            // Only if both values are small does a member that misses a few entries need a snapshot.
            new SettingRange(List.of(snapshots(20, 5), snapshots(50, 100), snapshots(200, 1), snapshots(1_000, 20),
                    snapshots(100_000, 1_000), snapshots(5, 1), snapshots(2, 1), snapshots(2, 1))),
            SettingRange.of("pre-vote", "true", "false"),
            // With the check, each change of members waits until all have been connected for five seconds.
            SettingRange.of("strict-reconfig-check", "false", "false", "false", "false", "true"),
            SettingRange.of("experimental-watch-progress-notify-interval", "100ms", "500ms"));

    private static final List<SettingRange> OF_BACKEND = List.of(
            SettingRange.of("backend-batch-interval", DEFAULT, DEFAULT, "5ms", "1s"),
            SettingRange.of("backend-batch-limit", DEFAULT, DEFAULT, "1", "20"),
            SettingRange.of(COMPACTION_BATCH, DEFAULT, "1", "10", "100"),
            SettingRange.of("max-snapshots", DEFAULT, "1"),
            SettingRange.of("max-wals", DEFAULT, "1"));

    private EtcdSettings() {}

    private static Map<String, String> timeouts(int heartbeat, int election) {
        return Map.of("heartbeat-interval", Integer.toString(heartbeat), ELECTION_TIMEOUT, Integer.toString(election));
    }

    private static Map<String, String> snapshots(int count, int catchUpEntries) {
        return Map.of(SNAPSHOT_COUNT, Integer.toString(count), EtcdProgram.CATCH_UP, Integer.toString(catchUpEntries));
    }

    private static SettingRange withoutCatchUp(SettingRange range) {
        return new SettingRange(range.choices().stream().map(choice ->
                choice.containsKey(SNAPSHOT_COUNT) ? Map.of(SNAPSHOT_COUNT, choice.get(SNAPSHOT_COUNT)) : choice).toList());
    }

    /** Returns the ranges whose flags this version has, and its assertions. */
    static List<SettingRange> of(EtcdProgram program) {
        Stream<SettingRange> known = Stream.concat(OF_RAFT.stream(), OF_BACKEND.stream())
                .map(range -> program.knows(EtcdProgram.CATCH_UP) ? range : withoutCatchUp(range))
                .filter(range -> range.choices().stream().flatMap(choice -> choice.keySet().stream()).allMatch(program::knows));
        return Stream.concat(known, Stream.of(SettingRange.of(VERIFY, "all"))).toList();
    }
}
