package io.minos.checker.rule.revision;

import io.minos.checker.history.Kv;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The state of one key at one revision.
 *
 * @param value null if the key is missing, or if it holds the value of some indeterminate write
 * @param create {@link #UNOBSERVED} if the key was created at a revision that no response mentions
 * @param mod {@link #UNOBSERVED} likewise
 * @param version 0 if the key is missing
 */
public record KeyState(@Nullable String value, long lease, long create, long mod, long version) {
    static final long UNOBSERVED = -1;
    static final KeyState MISSING = new KeyState(null, 0, 0, 0, 0);

    boolean exists() {
        return version > 0;
    }

    /** Returns whether an indeterminate write set the value, and no response has shown which one it was. */
    boolean hasUnknownValue() {
        return exists() && value == null;
    }

    KeyState put(@Nullable String newValue, long newLease, long revision) {
        return new KeyState(newValue, newLease, exists() ? create : revision, revision, version + 1);
    }

    KeyState holding(String knownValue, long knownLease) {
        return new KeyState(knownValue, knownLease, create, mod, version);
    }

    /** Returns the fields that a store reported, for a message. */
    public static String describe(Kv kv) {
        return kv.value() + fields(kv.mod(), kv.create(), kv.version(), kv.lease());
    }

    private static String fields(long mod, long create, long version, long lease) {
        List<String> fields = new ArrayList<>();
        if (mod > 0) fields.add("mod " + mod);
        if (create > 0) fields.add("create " + create);
        if (version > 0) fields.add("version " + version);
        if (lease != 0) fields.add("lease " + lease);
        return fields.isEmpty() ? "" : " (" + String.join(", ", fields) + ")";
    }

    @Override
    public String toString() {
        if (!exists()) return "missing";
        return (value == null ? "the value of an indeterminate write" : value) + fields(mod, create, version, lease);
    }
}
