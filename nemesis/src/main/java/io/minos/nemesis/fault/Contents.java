package io.minos.nemesis.fault;

import java.util.Map;

/**
 * All that a store held at one revision.
 *
 * @param keys what is known of each, in words that differ if anything of it does
 */
public record Contents(long revision, Map<String, String> keys) {
    /** What a cluster held just before a backup, and what a node that was restored from it holds of that revision, or of its last if it has not come so far. */
    public record Restored(Contents original, Contents copy) {}

    public Contents {
        keys = Map.copyOf(keys);
    }
}
