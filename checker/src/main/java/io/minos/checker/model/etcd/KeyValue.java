package io.minos.checker.model.etcd;

/**
 * A key as etcd shows it.
 *
 * @param create the revision that created it
 * @param mod the revision that changed it last
 * @param version 1 at its creation, and one more with each change since
 * @param lease 0: none
 */
public record KeyValue(String key, String value, long create, long mod, long version, long lease) {

    @Override
    public String toString() {
        return key + "=" + value + (mod == 0 ? "" : (create == 0 ? " (" : " (create " + create + ", ") + "mod " + mod + ", version " + version + (lease == 0 ? ")" : ", lease " + lease + ")"));
    }
}
