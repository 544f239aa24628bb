package io.minos.scenarios.store.support;

import io.minos.checker.history.Action;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * Remembers versions that keys have had, for a client that builds a compare-and-set from a read and a conditional
 * write. If such a client refused a wrong value by itself, only a race would test the server's comparison. So it sends
 * the write with an outdated version, and reports a success if the server takes it. Thread-safe.
 */
public final class OutdatedVersions {
    private static final int KEYS_MAX = 1_000;

    private record Versions(long former, long latest) {}

    private final Map<String, Versions> byKey = new LinkedHashMap<>();

    /** Notes a version of a key. Versions are positive and rise. */
    public synchronized void saw(String key, long version) {
        Versions known = byKey.getOrDefault(key, new Versions(0, 0));
        if (version > known.latest()) byKey.put(key, new Versions(known.latest(), version));
        if (byKey.size() > KEYS_MAX) byKey.remove(byKey.keySet().iterator().next());
    }

    /**
     * Returns the version with which to send a request whose expectation is wrong.
     *
     * @param current the version that the key was just seen with; 0 if it has none
     * @return 0, which demands a missing key, only if the request does too; empty if no outdated version is known
     */
    public synchronized OptionalLong of(Action.Cas request, long current) {
        if (request.expect() == null) return OptionalLong.of(0);
        Versions known = byKey.getOrDefault(request.key(), new Versions(0, 0));
        return LongStream.of(known.latest(), known.former())
                .filter(version -> version > 0 && version < current)
                .findFirst();
    }
}
