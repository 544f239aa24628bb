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

    /** Those of Raft, which the reference node has too. */
    public static final List<SettingRange> OF_RAFT = List.of(
            new SettingRange(List.of(timeouts(30, 300), timeouts(50, 500), timeouts(50, 500), timeouts(50, 500),
                    timeouts(100, 1_000))),
            // With the smallest values, a member that misses a few entries already needs a snapshot.
            SettingRange.of("snapshot-count", "20", "5", "5", "20", "50", "200", "1000", "100000"),
            SettingRange.of(EtcdProgram.CATCH_UP, "5", "1", "1", "1", "20", "20", "100", "1000"),
            SettingRange.of("pre-vote", "true", "false"),
            // With the check, each change of members waits until all have been connected for five seconds.
            SettingRange.of("strict-reconfig-check", "false", "false", "false", "false", "true"),
            SettingRange.of("experimental-watch-progress-notify-interval", "100ms", "500ms"));

    private static final List<SettingRange> OF_BACKEND = List.of(
            SettingRange.of("backend-batch-interval", DEFAULT, DEFAULT, "5ms", "1s"),
            SettingRange.of("backend-batch-limit", DEFAULT, DEFAULT, "1", "20"),
            SettingRange.of("experimental-compaction-batch-limit", DEFAULT, "1", "10", "100"),
            SettingRange.of("max-snapshots", DEFAULT, "1"),
            SettingRange.of("max-wals", DEFAULT, "1"));

    private EtcdSettings() {}

    private static Map<String, String> timeouts(int heartbeat, int election) {
        return Map.of("heartbeat-interval", Integer.toString(heartbeat), ELECTION_TIMEOUT, Integer.toString(election));
    }

    /** Returns the ranges whose flags this version has, and its assertions. */
    static List<SettingRange> of(EtcdProgram program) {
        Stream<SettingRange> known = Stream.concat(OF_RAFT.stream(), OF_BACKEND.stream()).filter(range ->
                range.choices().stream().flatMap(choice -> choice.keySet().stream()).allMatch(program::knows));
        return Stream.concat(known, Stream.of(SettingRange.of(VERIFY, "all"))).toList();
    }
}
