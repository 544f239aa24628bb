package io.minos.checker.history;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a value by an equal one that was read shortly before, so that a history holds it once. A request, its response
 * and its watch events are close to each other, and names recur all the time. For one thread.
 */
final class RecentValues {
    private static final int SLOTS = 1 << 12;
    /** The cache must stay small for a reader that keeps no events. */
    private static final int TEXT_LENGTH_MAX = 1_024;

    private final @Nullable String[] texts = new String[SLOTS];
    private final @Nullable Kv[] pairs = new Kv[SLOTS / 4];
    private final Event.@Nullable Facts[] headers = new Event.Facts[SLOTS / 16];

    /** Returns the parser's current value, as {@link FieldTypes#string} does. */
    String string(JsonParser json, String field) throws IOException {
        return shared(FieldTypes.string(json, field));
    }

    @Nullable
    String stringOrNull(JsonParser json, String field) throws IOException {
        return json.currentToken() == JsonToken.VALUE_NULL ? null : string(json, field);
    }

    String shared(String text) {
        return text.length() > TEXT_LENGTH_MAX ? text : shared(text, texts);
    }

    Kv shared(Kv kv) {
        return kv.key().length() + kv.value().length() > TEXT_LENGTH_MAX ? kv : shared(kv, pairs);
    }

    private static <T> T shared(T value, @Nullable T[] cache) {
        int slot = slot(value.hashCode(), cache.length);
        T known = cache[slot];
        if (known != null && known.equals(value)) return known;
        cache[slot] = value;
        return value;
    }

    Event.Facts facts(long revision, long raftTerm, @Nullable String memberId, boolean replica) {
        int slot = slot(Long.hashCode(revision) + Objects.hashCode(memberId), headers.length);
        Event.Facts known = headers[slot];
        if (known == null
                || known.revision() != revision
                || known.raftTerm() != raftTerm
                || known.replica() != replica
                || !Objects.equals(known.memberId(), memberId)) {
            known = new Event.Facts(revision, raftTerm, memberId, replica);
            headers[slot] = known;
        }
        return known;
    }

    /** Fibonacci hashing spreads the hashes of numbered keys, which are close to each other. */
    private static int slot(int hash, int slots) {
        return ((hash * 0x9E3779B9) >>> 16) & (slots - 1);
    }
}
