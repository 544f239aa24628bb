package io.minos.checker.history;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A key as an answer or an event showed it.
 *
 * @param value empty in a delete event
 * @param create the revision that created the key; 0 when not told
 * @param mod the revision that last changed it; 0 when not told
 * @param version changes since the creation, 1 at the creation; 0 when not told, and in a delete event
 * @param lease 0: none
 */
public record Kv(String key, String value, long create, long mod, long version, long lease) {
    /** Of a store without revisions. */
    public Kv(String key, String value) {
        this(key, value, 0, 0, 0, 0);
    }

    // The checks compare millions of these, and a record's own methods are slow until C2 has compiled them.
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof Kv kv && mod == kv.mod && create == kv.create && version == kv.version
                && lease == kv.lease && Objects.equals(key, kv.key) && Objects.equals(value, kv.value));
    }

    @Override
    public int hashCode() {
        return (Objects.hashCode(key) * 31 + Objects.hashCode(value)) * 31 + Long.hashCode(mod);
    }

    @Override
    public String toString() {
        return key + "=" + value + (mod == 0 ? "" : " (mod " + mod + ")");
    }
}
