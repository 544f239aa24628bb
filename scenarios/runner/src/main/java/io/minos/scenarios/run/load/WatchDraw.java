package io.minos.scenarios.run.load;

import com.google.protobuf.ByteString;
import io.minos.checker.history.ByteText;
import io.minos.checker.history.WatchStream;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.workload.Magnitudes;
import io.minos.client.operation.EtcdStore;
import io.minos.client.operation.WatchOptions;
import io.minos.client.operation.WatchSpec;
import io.minos.scenarios.scenario.etcd.api.RequestDraw;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Draws any request that etcd's watch service takes, on the keys and revisions that responses have shown. Thread-safe.
 */
final class WatchDraw {
    private static final int RECENT_KEYS_MAX = 12;
    private static final int REVISIONS_BACK_MAX = 1_000;
    /** Far enough for several large values, so that their response must be split. */
    private static final int REVISIONS_BACK_FOR_FRAGMENTS = 1_500;

    private static final int REVISIONS_AHEAD_MAX = 30;
    /**
     * Above all ids that a server assigns. No id is used twice: etcd keeps the events that were queued for a canceled
     * watch, and delivers them to the next watch with its id.
     */
    private static final long FIRST_CHOSEN_ID = 1L << 32;

    private record Keys(String first, String end) {}

    private final WatchWorkload workload;
    private final List<String> prefixes;
    private final List<String> keySpaces;
    private final Map<String, List<String>> recentKeys = new TreeMap<>();
    private long revision;
    private long compacted;
    private long nextId = FIRST_CHOSEN_ID;

    /** @param prefixes all that are watched, the key spaces included */
    WatchDraw(WatchWorkload workload, List<String> prefixes, List<String> keySpaces) {
        this.workload = workload;
        this.prefixes = prefixes;
        this.keySpaces = keySpaces;
    }

    synchronized void observe(String prefix, WatchStream.Message response) {
        revision = Math.max(revision, response.revision());
        compacted = Math.max(compacted, response.compactRevision());
        if (!response.events().isEmpty()) {
            String key =
                    response.events().get(response.events().size() - 1).kv().key();
            List<String> keys = recentKeys.computeIfAbsent(prefix, absent -> new ArrayList<>());
            // A request has one character for each byte, and the events of text keys have one for each code point.
            boolean isBytes = keySpaces.contains(prefix) || key.chars().allMatch(c -> c < 0x80);
            if (isBytes && key.startsWith(prefix) && !keys.contains(key)) {
                keys.add(key);
                keys.subList(0, Math.max(0, keys.size() - RECENT_KEYS_MAX)).clear();
            }
        }
    }

    /** Returns the greatest revision of any response's header. */
    synchronized long revision() {
        return revision;
    }

    /** @param takenIds the ids that the stream's watches have */
    synchronized WatchSpec next(List<Long> takenIds, boolean asksProgress, RandomGenerator random) {
        String prefix = oneOf(!keySpaces.isEmpty() && random.nextInt(3) == 0 ? keySpaces : prefixes, random);
        boolean binary = keySpaces.contains(prefix);
        Keys keys = keys(prefix, random);
        int filters = random.nextInt(20);
        boolean noPut = filters <= 3;
        boolean noDelete = filters >= 3 && filters <= 6;
        boolean fragment = random.nextInt(3) == 0;
        var options = new WatchOptions(
                keys.first(),
                keys.end(),
                binary,
                noPut,
                noDelete,
                fragment,
                random.nextBoolean(),
                id(takenIds, random));
        return new WatchSpec(prefix, start(options, random), random.nextInt(3) > 0, asksProgress, options);
    }

    private Keys keys(String prefix, RandomGenerator random) {
        List<String> known = recentKeys.getOrDefault(prefix, List.of(prefix + "0", prefix + "1"));
        String one = oneOf(known.isEmpty() ? List.of(prefix) : known, random);
        String other = oneOf(known.isEmpty() ? List.of(prefix) : known, random);
        boolean ascending = ByteText.expand(one).compareTo(ByteText.expand(other)) <= 0;
        String low = ascending ? one : other;
        String high = ascending ? other : one;
        return switch (random.nextInt(16)) {
            case 0, 1, 2, 3 -> new Keys("", "");
            case 4, 5, 6, 7 -> new Keys(one, "");
            case 8 -> new Keys(after(one), "");
            case 9 -> new Keys(low, low.equals(high) ? after(high) : high);
            case 10 -> new Keys(low, after(high));
            case 11 -> new Keys(one, prefixEnd(one));
            case 12 -> new Keys(prefix, after(one));
            case 13 -> new Keys(after(one), prefixEnd(prefix));
            case 14 -> new Keys(one, prefix.equals(RequestDraw.LAST_SPACE) ? "\0" : prefixEnd(prefix));
            default -> new Keys(high, low);
        };
    }

    /** Returns the least key above this one. */
    private static String after(String key) {
        return ByteText.abbreviate(ByteText.expand(key) + "\0");
    }

    private static String prefixEnd(String key) {
        return ByteText.of(
                EtcdStore.prefixEnd(ByteString.copyFrom(ByteText.bytes(key))).toByteArray());
    }

    private long id(List<Long> takenIds, RandomGenerator random) {
        int kind = random.nextInt(12);
        if (kind == 0 && !takenIds.isEmpty()) {
            return oneOf(takenIds, random);
        }
        return kind < 5 ? Magnitudes.spread(nextId++, random) : 0;
    }

    private long start(WatchOptions options, RandomGenerator random) {
        int kind = random.nextInt(20);
        if (kind == 0 && workload.negative()) {
            return -Magnitudes.upTo(random.nextInt(4) > 0 ? 2 : Long.MAX_VALUE, random);
        } else if (kind < 7 || revision == 0) {
            return 0;
        } else if (kind < 9 && workload.future()) {
            long ahead = random.nextInt(4) > 0 ? REVISIONS_AHEAD_MAX : Long.MAX_VALUE - revision - 1;
            return revision + 1 + Magnitudes.upTo(ahead, random);
        } else if (options.fragment() && options.binary()) {
            return Math.max(compacted + 1, revision - REVISIONS_BACK_FOR_FRAGMENTS);
        } else if (kind >= 16 && !options.key().isEmpty()) {
            // The first revision finds out where the store is compacted.
            return kind == 16 ? 1 : Math.max(1, compacted - 1 + random.nextInt(3));
        }
        return Math.max(1, revision + 2 - Magnitudes.upTo(REVISIONS_BACK_MAX, random));
    }

    private static <T> T oneOf(List<T> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
