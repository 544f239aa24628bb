package io.minos.checker.measure.liveness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The memory of the healthy nodes while faults kept the others from their work. All of them store the same data, so
 * what one has beyond its peers is what it holds for the stalled nodes, or garbage.
 *
 * @param bytes the anonymous memory of at least two nodes, each in equally many samples at equal intervals
 * @param caughtUpBytes the most memory that a stalled node had at the end of the run, if they all ran then
 * @param mayKeepGarbage whether a node has a runtime that fills its whole heap before it collects, as a JVM may
 * @param backlogBytesMax how much a node may hold for stalled peers, if the store's profile says so
 */
public record StallMemory(
        List<String> stalled,
        long millis,
        Map<String, List<Long>> bytes,
        OptionalLong caughtUpBytes,
        boolean mayKeepGarbage,
        OptionalLong backlogBytesMax) {

    /** Each quarter of the samples needs two, so that a single peak does not count. */
    public static final int SAMPLES_MIN = 8;

    private static final int PARTS = 4;
    /** A collector such as Go's lets a heap grow to twice of what is in use. */
    private static final int GARBAGE_FACTOR = 2;
    /** Peers collect at other times, and a leader keeps a write in more forms than they do. */
    private static final int DATA_FACTOR = 3;

    private static final long NOTICED_BYTES = 16L << 20;
    /** No common store buffers more by default; this is the limit of Redis for a replica. */
    private static final long USUAL_BACKLOG_BYTES_MAX = 256L << 20;

    /** What the growth of one node amounts to. */
    enum Finding {
        EXPLAINED,
        NOTICED,
        TO_CONFIRM,
        VIOLATION
    }

    public StallMemory withCaughtUp(OptionalLong most) {
        return new StallMemory(stalled, millis, bytes, most, mayKeepGarbage, backlogBytesMax);
    }

    /** Returns whether the history needs it. Without a declared bound, explained growth proves nothing. */
    public boolean isTelling() {
        return backlogBytesMax.isPresent() || bytes.keySet().stream().anyMatch(node -> of(node) != Finding.EXPLAINED);
    }

    /** Any buffer looks unbounded until it is full, so only a declared bound can make growth a violation. */
    Finding of(String node) {
        List<Long> floors = floors(node);
        long backlog = backlogBytes(node, 0);
        if (backlogBytesMax.isPresent() && backlog > backlogBytesMax.getAsLong()) {
            return doubt(node).isEmpty() ? Finding.VIOLATION : Finding.TO_CONFIRM;
        } else if (backlogBytesMax.isPresent() || mayKeepGarbage || backlog < NOTICED_BYTES || !keepsGrowing(floors)) {
            return Finding.EXPLAINED;
        }
        return backlog > USUAL_BACKLOG_BYTES_MAX ? Finding.TO_CONFIRM : Finding.NOTICED;
    }

    /** Returns why the growth of a node may be harmless, although its healthy peers do not explain it. */
    Optional<String> doubt(String node) {
        if (backlogBytesMax.isEmpty()) {
            return Optional.of("its buffer may have a bound, so state that as resources.backlog in the profile");
        } else if (mayKeepGarbage) {
            return Optional.of("that exceeds resources.backlog, but it may be garbage");
        } else if (!keepsGrowing(floors(node))) {
            return Optional.of("that exceeds resources.backlog, but it did not keep growing");
        }
        // The healthy peers may be witnesses, which store no data.
        if (caughtUpBytes.isEmpty() || backlogBytes(node, caughtUpBytes.getAsLong()) <= backlogBytesMax.getAsLong()) {
            return Optional.of("that exceeds resources.backlog, but it may be data that those peers do not store");
        }
        return Optional.empty();
    }

    /**
     * Returns how much the node held in the end at least, beyond data and garbage. A peer may put new data into memory
     * that it had freed, so its size explains as much as its growth does.
     *
     * @param dataBytes what all the data are otherwise known to take
     */
    private long backlogBytes(String node, long dataBytes) {
        long size = Math.max(dataBytes, floors(node).get(0));
        long growth = 0;
        for (Map.Entry<String, List<Long>> peer : bytes.entrySet()) {
            if (!peer.getKey().equals(node)) {
                size = Math.max(size, Collections.max(peer.getValue()));
                growth = Math.max(growth, Collections.max(peer.getValue()) - Collections.min(peer.getValue()));
            }
        }
        return (floors(node).get(PARTS - 1) - GARBAGE_FACTOR * size - DATA_FACTOR * growth) / GARBAGE_FACTOR;
    }

    /** Returns the least memory in each quarter of the time, which is what the collections have left. */
    List<Long> floors(String node) {
        List<Long> all = bytes.getOrDefault(node, List.of());
        return IntStream.range(0, PARTS)
                .mapToObj(part ->
                        Collections.min(all.subList(all.size() * part / PARTS, all.size() * (part + 1) / PARTS)))
                .toList();
    }

    /** Returns whether it rose in each quarter, and in the last by at least half of the earlier average. */
    private static boolean keepsGrowing(List<Long> floors) {
        long last = floors.get(PARTS - 1) - floors.get(PARTS - 2);
        return IntStream.range(1, PARTS).allMatch(part -> floors.get(part) > floors.get(part - 1))
                && 2 * (PARTS - 2) * last >= floors.get(PARTS - 2) - floors.get(0);
    }

    /** Returns whether there are enough samples to compare the nodes. */
    public boolean isComplete() {
        return bytes.size() >= 2 && bytes.values().stream().allMatch(samples -> samples.size() >= SAMPLES_MIN);
    }

    public ObjectNode toJson() {
        ObjectNode value =
                JsonNodeFactory.instance.objectNode().put("millis", millis).put("mayKeepGarbage", mayKeepGarbage);
        stalled.forEach(value.putArray("stalled")::add);
        bytes.forEach((node, samples) ->
                samples.forEach(value.withObjectProperty("bytes").putArray(node)::add));
        caughtUpBytes.ifPresent(most -> value.put("caughtUpBytes", most));
        backlogBytesMax.ifPresent(bound -> value.put("backlogBytesMax", bound));
        return value;
    }

    static StallMemory read(JsonNode value) {
        Map<String, List<Long>> bytes = new TreeMap<>();
        value.path("bytes")
                .forEachEntry((node, samples) -> bytes.put(
                        node, samples.valueStream().map(JsonNode::asLong).toList()));
        return new StallMemory(
                LivenessNotes.texts(value.path("stalled")),
                value.path("millis").asLong(),
                bytes,
                optional(value.path("caughtUpBytes")),
                value.path("mayKeepGarbage").asBoolean(),
                optional(value.path("backlogBytesMax")));
    }

    private static OptionalLong optional(JsonNode number) {
        return number.isNumber() ? OptionalLong.of(number.asLong()) : OptionalLong.empty();
    }
}
