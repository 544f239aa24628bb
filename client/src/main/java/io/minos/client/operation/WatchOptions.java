package io.minos.client.operation;

/**
 * What etcd's watch request can ask for beyond a prefix. Only a store that {@link Store#supportsWatchOptions supports}
 * them is asked for any but {@link #NONE}.
 *
 * @param key the first or only key, as {@code ByteText}; empty: the whole prefix
 * @param rangeEnd as in etcd, and as {@code ByteText}; empty: one key
 * @param binary whether keys and values may be any bytes, so that events are recorded as {@code ByteText}
 * @param id the watch id; 0: the server chooses it
 */
public record WatchOptions(
        String key,
        String rangeEnd,
        boolean binary,
        boolean noPut,
        boolean noDelete,
        boolean fragment,
        boolean progressNotify,
        long id) {
    /** The name under which a store is asked whether it has them, as it is asked for an operation. */
    public static final String NAME = "watch-options";
    /** A whole prefix of text keys. */
    public static final WatchOptions NONE = wholePrefix(false);

    public WatchOptions {
        if (key.isEmpty() && !rangeEnd.isEmpty()) {
            throw new IllegalArgumentException("a range needs a first key");
        }
    }

    public static WatchOptions wholePrefix(boolean binary) {
        return new WatchOptions("", "", binary, false, false, false, true, 0);
    }
}
