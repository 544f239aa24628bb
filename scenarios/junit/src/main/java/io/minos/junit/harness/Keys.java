package io.minos.junit.harness;

import io.minos.scenarios.cluster.SystemUnderTest;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Where a test has written, for the reads in the end. Thread-safe. */
final class Keys {
    private final Set<String> prefixes = new ConcurrentSkipListSet<>();

    /** @throws IllegalArgumentException it can be nobody's key, or is Minos's own */
    void touch(String key) {
        if (key.isEmpty()) {
            throw new IllegalArgumentException("a key has one character at least");
        }
        if (key.startsWith(SystemUnderTest.OWN_PREFIX)) {
            throw new IllegalArgumentException(
                    "the key " + key + " is one of Minos's own, which begin with " + SystemUnderTest.OWN_PREFIX);
        }
        prefixes.add(key.substring(0, key.offsetByCodePoints(0, 1)));
    }

    /** A few that cover all keys: their first characters. */
    Set<String> prefixes() {
        return prefixes;
    }
}
