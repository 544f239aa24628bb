package io.minos.checker.check;

import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.WatchStream.WatchEvent;
import java.util.List;

/**
 * The fields that a store with a part of etcd's API leaves out of its responses, as its run event lists them. The
 * checks expect these fields to be zero, and judge all others as always.
 */
public final class OmittedFields {
    /** The field of the run event with the omissions, separated by commas. */
    public static final String FACT = "omittedFields";
    /** No key has a version, except for {@code compact_rev_key}, whose version Kubernetes compares. */
    public static final String VERSION = "version";
    /** A transaction on {@code compact_rev_key} returns no response to its put, and that key without any revision. */
    public static final String CLAIM_DETAILS = "details of compact_rev_key";
    /**
     * A deletion keeps the key's create revision, and {@code prev_kv} lacks its own lease. Kubernetes reads neither.
     */
    public static final String EVENT_DETAILS = "details of watch events";

    private static final String COMPACT_REV_KEY = "compact_rev_key";

    private final boolean versions;
    private final boolean claimDetails;
    private final boolean eventDetails;

    private OmittedFields(List<String> omitted) {
        versions = omitted.contains(VERSION);
        claimDetails = omitted.contains(CLAIM_DETAILS);
        eventDetails = omitted.contains(EVENT_DETAILS);
    }

    public static OmittedFields of(History history) {
        return new OmittedFields(List.of(history.run().path(FACT).asText().split(", ")));
    }

    public boolean hasVersion(String key) {
        return !versions || key.equals(COMPACT_REV_KEY);
    }

    /** Returns whether the transactions on a key space have no responses to their puts, and no revisions in their keys. */
    public boolean lacksDetailsOf(String space) {
        return claimDetails && space.equals(COMPACT_REV_KEY);
    }

    /** Returns an event, observed or expected, with zero in the fields that this store does not keep to. */
    public WatchEvent removedFrom(WatchEvent event) {
        if (!eventDetails) {
            return event;
        }
        Kv kv = event.kv();
        Kv prev = event.prev();
        return new WatchEvent(
                event.delete(),
                event.delete() ? new Kv(kv.key(), kv.value(), 0, kv.mod(), kv.version(), kv.lease()) : kv,
                prev == null ? null : new Kv(prev.key(), prev.value(), prev.create(), prev.mod(), prev.version(), 0));
    }
}
