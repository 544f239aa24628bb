package io.minos.checker.check;

import io.minos.checker.history.ApiCall;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.WatchStream.WatchEvent;
import io.minos.checker.model.etcd.Answer;
import io.minos.checker.model.etcd.KeyValue;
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

    /** Returns a key that was shown as the model needs it, to which version 0 means that the key does not exist. */
    public KeyValue existing(KeyValue shown) {
        return hasVersion(shown.key()) ? shown : withVersion(shown, 1);
    }

    /** Returns an event, observed or expected, with zero in the fields that this store does not keep to. */
    public WatchEvent removedFrom(WatchEvent event) {
        if (!eventDetails) {
            return event;
        }
        Kv kv = event.kv();
        Kv prev = event.prev();
        return new WatchEvent(event.delete(),
                event.delete() ? new Kv(kv.key(), kv.value(), 0, kv.mod(), kv.version(), kv.lease()) : kv,
                prev == null ? null : new Kv(prev.key(), prev.value(), prev.create(), prev.mod(), prev.version(), 0));
    }

    /** Returns the model's response to a call as this store must give it. */
    public Answer removedFrom(Answer expected, ApiCall call) {
        if (claimDetails && call.space().equals(COMPACT_REV_KEY) && expected instanceof Answer.Txn txn) {
            List<Answer> reads = txn.answers().stream().filter(Answer.Range.class::isInstance)
                    .map(read -> withoutRevisions((Answer.Range) read)).toList();
            return new Answer.Txn(txn.revision(), txn.succeeded(), reads);
        }
        return removedFrom(expected);
    }

    private static Answer withoutRevisions(Answer.Range read) {
        List<KeyValue> kvs = read.kvs().stream()
                .map(kv -> new KeyValue(kv.key(), kv.value(), 0, 0, kv.version(), kv.lease())).toList();
        return new Answer.Range(0, kvs, read.more(), read.count());
    }

    private Answer removedFrom(Answer expected) {
        if (!versions) {
            return expected;
        } else if (expected instanceof Answer.Range range) {
            return new Answer.Range(range.revision(), removedFrom(range.kvs()), range.more(), range.count());
        } else if (expected instanceof Answer.Put put && put.prev() != null) {
            return new Answer.Put(put.revision(), removedFrom(List.of(put.prev())).get(0));
        } else if (expected instanceof Answer.DeleteRange delete) {
            return new Answer.DeleteRange(delete.revision(), delete.deleted(), removedFrom(delete.prevs()));
        } else if (expected instanceof Answer.Txn txn) {
            return new Answer.Txn(txn.revision(), txn.succeeded(),
                    txn.answers().stream().map(this::removedFrom).toList());
        }
        return expected;
    }

    private List<KeyValue> removedFrom(List<KeyValue> kvs) {
        return kvs.stream().map(kv -> hasVersion(kv.key()) ? kv : withVersion(kv, 0)).toList();
    }

    private static KeyValue withVersion(KeyValue kv, long version) {
        return new KeyValue(kv.key(), kv.value(), kv.create(), kv.mod(), version, kv.lease());
    }
}
