package io.minos.scenarios.scenario.etcd.api;

import com.google.protobuf.ByteString;
import io.minos.checker.workload.Magnitudes;
import io.minos.client.operation.EtcdStore;
import io.minos.etcd.api.KeyValue;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.random.RandomGenerator;

/** Draws the keys, values, revisions and leases of one request. */
final class Operands {
    /** The first keys of a space: neighbours, prefixes of each other, bytes that are no text, and a long one. */
    private static final List<String> ODD_KEYS =
            List.of("a", "b", "a\0", "ab", "", "\u00ff", "b/\u0080\n", "k".repeat(700));

    private static final int LARGE_VALUE_BYTES = 16 << 10;

    private final String space;
    private final int keyCount;
    private final Observations seen;
    private final String tag;
    private final RandomGenerator random;
    private int values;

    /** @param serial a number that no other request of the key space has, which makes values unique */
    Operands(String space, int keyCount, Observations seen, long serial, RandomGenerator random) {
        this.space = space;
        this.keyCount = keyCount;
        this.seen = seen;
        this.tag = Long.toString(serial);
        this.random = random;
    }

    boolean percent(int chance) {
        return random.nextInt(100) < chance;
    }

    <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    /** Returns a number from 1 to {@code max}, of any order of magnitude. */
    long upTo(long max) {
        return Magnitudes.upTo(max, random);
    }

    static ByteString bytes(String text) {
        return ByteString.copyFrom(text, StandardCharsets.ISO_8859_1);
    }

    /** Returns a key of the space, or rarely the empty key, which etcd refuses. */
    ByteString key() {
        return random.nextInt(400) == 0 ? ByteString.EMPTY : validKey();
    }

    ByteString validKey() {
        return key(space, random.nextInt(keyCount));
    }

    /** Returns the key of a space that has this index. */
    static ByteString key(String space, int index) {
        return bytes(space + (index < ODD_KEYS.size() ? ODD_KEYS.get(index) : "c" + index));
    }

    /** Returns the end of a range that stays within the space. It may lie before the range's start. */
    ByteString end(ByteString key) {
        int kind = random.nextInt(10);
        if (kind < 4 || key.isEmpty()) {
            return validKey();
        } else if (kind < 6) {
            return EtcdStore.prefixEnd(key);
        }
        return kind < 8 && space.equals(RequestDraw.LAST_SPACE) ? bytes("\0") : spaceEnd();
    }

    ByteString spaceStart() {
        return bytes(space);
    }

    ByteString spaceEnd() {
        return EtcdStore.prefixEnd(spaceStart());
    }

    /** Returns an empty value, or one that no other put has. Its first byte is drawn, so that values sort in any order. */
    ByteString value() {
        int kind = random.nextInt(100);
        if (kind < 4) {
            return ByteString.EMPTY;
        }
        String unique = (kind < 12 ? (char) random.nextInt(256) : (char) ('a' + random.nextInt(26))) + "-" + tag + "."
                + values++;
        return bytes(kind >= 96 ? unique + "x".repeat((int) upTo(LARGE_VALUE_BYTES)) : unique);
    }

    /** Returns a unique value of this size. */
    ByteString value(int bytes) {
        String unique = "v-" + tag + "." + values++;
        return bytes(unique + "x".repeat(bytes - unique.length()));
    }

    /** Returns a revision to read at: recent, at the edge of the last compaction, any of the past, future, or negative. */
    long revision() {
        int kind = random.nextInt(100);
        if (kind < 45) {
            return recentRevision();
        } else if (kind < 62) {
            return Math.max(1, seen.compacted() - 1 + random.nextInt(3));
        } else if (kind < 82) {
            return 1 + random.nextLong(seen.revision());
        } else if (kind < 92) {
            return seen.revision() + random.nextInt(4);
        }
        return kind < 97
                ? seen.revision() + upTo(Long.MAX_VALUE - seen.revision())
                : -upTo(percent(50) ? 2 : Long.MAX_VALUE);
    }

    long recentRevision() {
        return Math.max(1, seen.revision() - random.nextInt(40));
    }

    /** Returns a lease that probably exists, or now and then one that probably does not. */
    long lease() {
        return seen.leases().isEmpty() || percent(8) ? seen.revokedLease() : oneOf(seen.leases());
    }

    /** Returns a key as it was seen last, or a key with the fields of a missing one. */
    KeyValue knownKey() {
        return seen.keys().isEmpty() || percent(25)
                ? KeyValue.newBuilder().setKey(key()).build()
                : oneOf(seen.keys());
    }

    /** Returns a number that is equal or next to this one, or now and then any number. */
    long near(long number) {
        if (percent(5)) {
            return (percent(25) ? -1 : 1) * upTo(Long.MAX_VALUE);
        }
        return percent(60) ? number : number - 1 + random.nextInt(3);
    }
}
