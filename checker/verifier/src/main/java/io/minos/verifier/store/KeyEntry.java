package io.minos.verifier.store;

/**
 * A key with its value, as the store holds it or as a response shows it.
 *
 * @param create the revision that created the key; in a response, 0 if the store does not report it
 * @param mod the revision that last changed the key; likewise
 * @param version the number of puts since the key was created; likewise
 * @param lease 0 if the key is attached to no lease
 */
public record KeyEntry(String key, String value, long create, long mod, long version, long lease) {
    @Override
    public String toString() {
        return '"'
                + value
                + '"'
                + (mod == 0 ? "" : " (mod " + mod + ", create " + create + ", version " + version + ")")
                + (lease == 0 ? "" : " with lease " + lease);
    }
}
