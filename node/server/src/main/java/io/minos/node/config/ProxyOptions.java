package io.minos.node.config;

/**
 * The flags of the v2 proxy. A timeout of 0 means none.
 *
 * @param enabled whether {@code --proxy} is set; discovery and the data directory can also make a process a proxy
 */
public record ProxyOptions(
        boolean enabled,
        boolean readOnly,
        long failureWaitMillis,
        long refreshMillis,
        long dialTimeoutMillis,
        long writeTimeoutMillis,
        long readTimeoutMillis) {
    public static final ProxyOptions DEFAULT = new ProxyOptions(false, false, 5000, 30_000, 1000, 5000, 0);
}
