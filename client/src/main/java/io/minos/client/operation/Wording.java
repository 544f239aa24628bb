package io.minos.client.operation;

import com.google.protobuf.ByteString;
import io.minos.checker.history.Action;
import io.minos.checker.history.ByteText;
import io.minos.checker.history.Event.Facts;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Seen;
import io.minos.checker.history.WatchStream;
import io.minos.checker.workload.shape.RawBytes;
import io.minos.etcd.api.Event;
import io.minos.etcd.api.KeyValue;
import io.minos.etcd.api.RangeResponse;
import io.minos.etcd.api.ResponseHeader;
import io.minos.etcd.api.ResponseOp;
import io.minos.etcd.api.TxnResponse;
import io.minos.etcd.api.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** etcd's answers in the words of the history. Thread-safe. */
public final class Wording {
    private record Said(KeyValue kv, Kv words) {}

    /** @param before what the newest took the place of: a watch's events tell both; null: nothing was told before */
    private record OfKey(Said newest, @Nullable Said before) {
        @Nullable Kv words(KeyValue kv) {
            if (newest.kv().equals(kv)) {
                return newest.words();
            }
            return before != null && before.kv().equals(kv) ? before.words() : null;
        }
    }

    /** Most of what an answer shows has been shown before, and needs no words of its own. */
    private final @Nullable Map<ByteString, OfKey> said;

    /** Creates one that remembers every key, so that a history in memory shares equal values. */
    public Wording() {
        this(new ConcurrentHashMap<>());
    }

    private Wording(@Nullable Map<ByteString, OfKey> said) {
        this.said = said;
    }

    /** Returns one for a history that goes to a file. Its memory does not grow with the run. */
    static Wording uncached() {
        return new Wording(null);
    }

    static Facts facts(ResponseHeader header) {
        return new Facts(header.getRevision(), header.getRaftTerm(), Long.toHexString(header.getMemberId()));
    }

    private Kv kv(KeyValue kv) {
        OfKey known = said == null ? null : said.get(kv.getKey());
        Kv before = known == null ? null : known.words(kv);
        if (before != null) {
            return before;
        }
        Kv words = new Kv(kv.getKey().toStringUtf8(), RawBytes.text(kv.getValue().toByteArray()), kv.getCreateRevision(), kv.getModRevision(), kv.getVersion(), kv.getLease());
        if (said != null && (known == null || kv.getModRevision() > known.newest().kv().getModRevision())) {
            said.put(kv.getKey(), new OfKey(new Said(kv, words), known == null ? null : known.newest()));
        }
        return words;
    }

    /** @param kv null: nothing is there */
    Seen seen(@Nullable KeyValue kv) {
        return kv == null ? Seen.MISSING : new Seen(kv(kv));
    }

    Seen first(List<KeyValue> kvs) {
        return seen(kvs.isEmpty() ? null : kvs.get(0));
    }

    Action range(Action.Range asked, RangeResponse answer) {
        List<Kv> kvs = new ArrayList<>(answer.getKvsCount());
        for (KeyValue kv : answer.getKvsList()) {
            kvs.add(kv(kv));
        }
        return new Action.Range(asked.prefix(), asked.serializable(), kvs, answer.getCount());
    }

    Action cas(Action.Cas cas, TxnResponse answer) {
        boolean succeeded = answer.getSucceeded();
        return new Action.Cas(cas.key(), cas.expect(), cas.value(), succeeded, succeeded ? null : first(answer.getResponses(0).getResponseRange().getKvsList()));
    }

    /** Fills the reads in. The responses stand in the order of the requests. */
    Action txn(Action.Txn txn, TxnResponse answer) {
        boolean guardsHold = txn.guards().isEmpty() || answer.getSucceeded();
        List<Action.Micro> performed = txn.branch(guardsHold);
        List<Action.Micro> micros = new ArrayList<>(performed.size());
        for (int i = 0; i < performed.size(); i++) {
            Action.Micro op = performed.get(i);
            micros.add(op instanceof Action.Micro.Read ? read(op.key(), answer.getResponses(i)) : op);
        }
        return txn.response(guardsHold, micros);
    }

    /** Of what a transaction reads the history keeps the value, and the revision that last changed it. */
    private Action.Micro read(String key, ResponseOp response) {
        Kv kv = first(response.getResponseRange().getKvsList()).kv();
        return new Action.Micro.Read(key, kv == null ? Seen.MISSING : new Seen(new Kv(key, kv.value(), 0, kv.mod(), 0, 0)));
    }

    /** A response without events that neither creates nor cancels is a progress notification. */
    static boolean isProgress(WatchResponse response) {
        return !response.getCreated() && !response.getCanceled() && response.getEventsCount() == 0;
    }

    /** @param binary whether keys and values are recorded as {@link ByteText} */
    WatchStream.Message message(String watch, WatchResponse response, boolean binary) {
        Function<KeyValue, Kv> kv = binary ? Wording::binaryKv : this::kv;
        List<WatchStream.WatchEvent> events = new ArrayList<>(response.getEventsCount());
        for (Event event : response.getEventsList()) {
            events.add(new WatchStream.WatchEvent(event.getType() == Event.EventType.DELETE, kv.apply(event.getKv()),
                    event.hasPrevKv() ? kv.apply(event.getPrevKv()) : null));
        }
        return new WatchStream.Message(watch, response.getHeader().getRevision(), response.getCreated(), response.getCanceled(), response.getCompactRevision(),
                response.getCancelReason(), isProgress(response), events, response.getWatchId(), response.getFragment());
    }

    private static Kv binaryKv(KeyValue kv) {
        return new Kv(ByteText.of(kv.getKey().toByteArray()), ByteText.of(kv.getValue().toByteArray()), kv.getCreateRevision(),
                kv.getModRevision(), kv.getVersion(), kv.getLease());
    }
}
