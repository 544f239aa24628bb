package io.minos.client;

import io.minos.etcd.api.StatusResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the members of a cluster say of their logs now. One that hangs tells nothing, and keeps nobody from what the others tell.
 *
 * @param members by the names that the answers use
 */
public record StatePoll(Map<String, EtcdClient> members) {
    private static final long ANSWER_MILLIS_MAX = 200;
    /** etcd's {@code rafthttp/metrics.go}. */
    private static final Pattern SENDING =
            Pattern.compile("(?m)^etcd_network_snapshot_send_inflights_total\\{To=\"([0-9a-f]{1,16})\"} [1-9]");

    public StatePoll {
        members = Map.copyOf(members);
    }

    /** By follower, how many it has yet to apply of the entries that any member knows to be committed. */
    public Map<String, Long> lags() {
        Map<String, StatusResponse> told = statuses();
        long committed = told.values().stream()
                .mapToLong(StatusResponse::getRaftIndex)
                .max()
                .orElse(0);
        Map<String, Long> lags = new TreeMap<>();
        told.forEach((node, status) -> {
            if (!leads(status)) {
                lags.put(node, committed - status.getRaftAppliedIndex());
            }
        });
        return lags;
    }

    /** The followers that their leader sends a snapshot. A leader also tries that with one that is cut off; that one knows no leader, and does not count. */
    public List<String> snapshotReceivers() {
        Map<String, StatusResponse> told = statuses();
        Set<Long> sentTo = told.keySet().stream()
                .filter(node -> leads(told.get(node)))
                .flatMap(leader ->
                        SENDING.matcher(members.get(leader).metrics().join()).results())
                .map(line -> Long.parseUnsignedLong(line.group(1), 16))
                .collect(Collectors.toSet());
        return told.keySet().stream()
                .filter(node -> told.get(node).getLeader() != 0
                        && sentTo.contains(told.get(node).getHeader().getMemberId()))
                .toList();
    }

    private static boolean leads(StatusResponse status) {
        return status.getLeader() == status.getHeader().getMemberId();
    }

    private Map<String, StatusResponse> statuses() {
        Map<String, StatusResponse> told = new ConcurrentHashMap<>();
        CompletableFuture<?>[] asked = members.keySet().stream()
                .map(node -> members.get(node)
                        .raftStatus()
                        .thenAccept(answer -> answer.success().ifPresent(status -> told.put(node, status))))
                .toArray(CompletableFuture[]::new);
        CompletableFuture.anyOf(
                        CompletableFuture.allOf(asked),
                        new CompletableFuture<>().completeOnTimeout("", ANSWER_MILLIS_MAX, TimeUnit.MILLISECONDS))
                .join();
        return new TreeMap<>(told);
    }
}
