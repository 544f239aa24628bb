package io.minos.checker.history;

/** The keys that a watch asks for: a whole prefix, or one key or a range within it. */
public final class WatchedKeys {
    /** etcd's range end for all keys from the first on. */
    private static final String OPEN_END = "\0";

    private final String prefix;
    private final String key;
    private final String end;

    WatchedKeys(String prefix, String key, String end) {
        this.prefix = prefix;
        this.key = ByteText.expandOrKeep(key);
        this.end = ByteText.expandOrKeep(end);
    }

    /** Returns whether these are all keys with the watch's prefix. */
    public boolean isPrefix() {
        return key.isEmpty();
    }

    /** Returns whether the range ends at or before its first key. etcd refuses such a watch. */
    public boolean isEmpty() {
        return !end.isEmpty() && !end.equals(OPEN_END) && key.compareTo(end) >= 0;
    }

    /** @param candidate a key as the history has it */
    public boolean contains(String candidate) {
        if (isPrefix()) {
            return candidate.startsWith(prefix);
        }
        String bytes = ByteText.expandOrKeep(candidate);
        return end.isEmpty()
                ? bytes.equals(key)
                : bytes.compareTo(key) >= 0 && (end.equals(OPEN_END) || bytes.compareTo(end) < 0);
    }

    @Override
    public String toString() {
        return isPrefix()
                ? prefix + "*"
                : ByteText.escape(end.isEmpty() ? key : "[" + key + ", " + (end.equals(OPEN_END) ? "…" : end) + ")");
    }
}
