package io.minos.checker.model.etcd;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The keys under one prefix at one revision, while other clients advance the revision with keys of their own. It is a
 * value, and has no past: two histories that end in the same keys give equal key spaces. Whether a lease exists and
 * whether a revision is compacted depends on time and not on revisions, and is the caller's to check.
 */
public final class KeySpace {
    public static final KeySpace EMPTY = new KeySpace(new TreeMap<>());

    private final SortedMap<String, Past> keys;
    private final int hash;

    private KeySpace(SortedMap<String, Past> keys) {
        this.keys = keys;
        this.hash = keys.hashCode();
    }

    public static KeySpace of(Collection<KeyValue> kvs) {
        SortedMap<String, Past> keys = new TreeMap<>();
        kvs.stream().filter(kv -> kv.version() != 0).forEach(kv -> keys.put(kv.key(), new Past(kv, null)));
        return new KeySpace(keys);
    }

    /** @param after the same instance as before if the request changed nothing */
    public record Step(Answer answer, KeySpace after) {}

    /** Returns the error with which etcd refuses the request whatever it holds, given its {@code --max-txn-ops}. */
    public static Optional<EtcdError> invalid(Request request, int txnOperationsMax) {
        return Validation.of(request, txnOperationsMax);
    }

    /** Returns whether a transaction breaks the rule that no key is put and deleted, even where etcd fails to notice. */
    public static boolean putsAndDeletesOneKey(Request request) {
        return Validation.putsAndDeletesOneKey(request);
    }

    /**
     * Performs a valid range, put, delete, transaction or revocation.
     *
     * @param revision of the store before the request
     * @param observed the response that the store gave, if any. Where several responses are right, the result follows
     *     it: in the order of keys that sort as equal, and in whether a keys-only range has leases. The result also
     *     repeats its ranges at revisions of the past, which the caller checks against the key space of that revision.
     */
    public Step step(Request request, long revision, @Nullable Answer observed) {
        Optional<EtcdError> refusal = taken(request).stream().flatMap(part -> refusal(part, revision).stream()).findFirst();
        if (refusal.isPresent()) {
            return new Step(new Answer.Refused(refusal.get()), this);
        }
        Store store = Store.holding(keys, revision);
        Transaction transaction = new Transaction(store);
        Answer answer;
        if (request instanceof Request.LeaseRevoke revoke) {
            transaction.deleteOf(revoke.id());
            answer = new Answer.LeaseRevoke(transaction.revision());
        } else {
            answer = Etcd.answer(transaction, request, new Transaction(store), observed);
        }
        if (answer instanceof Answer.Txn txn) {
            answer = new Answer.Txn(transaction.revision(), txn.succeeded(), parts(txn, observed, transaction.revision()));
        }
        return new Step(answer, transaction.revision() == revision ? this : after(transaction));
    }

    /** etcd does not document the headers inside a transaction, so one may be absent or name the transaction's revision. */
    private static List<Answer> parts(Answer.Txn txn, @Nullable Answer observed, long revision) {
        List<Answer> shown = observed instanceof Answer.Txn other ? other.answers() : List.of();
        List<Answer> parts = new ArrayList<>(txn.answers());
        for (int i = 0; i < Math.min(parts.size(), shown.size()); i++) {
            long header = shown.get(i).revision() == 0 || shown.get(i).revision() == revision ? shown.get(i).revision() : parts.get(i).revision();
            if (parts.get(i) instanceof Answer.Range range) {
                parts.set(i, new Answer.Range(header, range.kvs(), range.more(), range.count()));
            } else if (parts.get(i) instanceof Answer.Put put) {
                parts.set(i, new Answer.Put(header, put.prev()));
            } else if (parts.get(i) instanceof Answer.DeleteRange delete) {
                parts.set(i, new Answer.DeleteRange(header, delete.deleted(), delete.prevs()));
            } else if (parts.get(i) instanceof Answer.Txn nested) {
                parts.set(i, new Answer.Txn(header, nested.succeeded(), parts(nested, shown.get(i), revision)));
            }
        }
        return parts;
    }

    private Optional<EtcdError> refusal(Request part, long revision) {
        if (part instanceof Request.Range range && range.revision() > revision) {
            return Optional.of(EtcdError.FUTURE_REVISION);
        }
        return lacksKeyFor(part) ? Optional.of(EtcdError.KEY_NOT_FOUND) : Optional.empty();
    }

    /** Returns whether this is a put that keeps the value or the lease of a key which does not exist. */
    public boolean lacksKeyFor(Request part) {
        return part instanceof Request.Put put && put.keeps() && !keys.containsKey(put.key());
    }

    /** Returns the operations of the branches that a transaction takes, at any depth; any other request by itself. */
    public List<Request> taken(Request request) {
        return request instanceof Request.Txn txn ? Etcd.taken(Store.holding(keys, 1), txn) : List.of(request);
    }

    public Optional<KeyValue> get(String key) {
        return Optional.ofNullable(keys.get(key)).flatMap(Past::newest);
    }

    /** Returns all keys, in order. */
    public List<KeyValue> all() {
        return keys.values().stream().flatMap(past -> past.newest().stream()).toList();
    }

    /** Returns the keys that differ between this key space and another. */
    public SortedSet<String> changedIn(KeySpace other) {
        SortedSet<String> changed = new TreeSet<>();
        Iterator<Map.Entry<String, Past>> ours = keys.entrySet().iterator();
        Iterator<Map.Entry<String, Past>> theirs = other.keys.entrySet().iterator();
        Map.Entry<String, Past> our = next(ours);
        Map.Entry<String, Past> their = next(theirs);
        while (our != null || their != null) {
            boolean same = our != null && our.equals(their);
            int order = same ? 0 : our == null ? 1 : their == null ? -1 : our.getKey().compareTo(their.getKey());
            if (!same) changed.add(Objects.requireNonNull(order <= 0 ? our : their).getKey());
            if (order <= 0) our = next(ours);
            if (order >= 0) their = next(theirs);
        }
        return changed;
    }

    private static <T> @Nullable T next(Iterator<T> elements) {
        return elements.hasNext() ? elements.next() : null;
    }

    /** Returns the keys that a transaction has left. Those that it has not changed are shared, and compare at once. */
    private static KeySpace after(Transaction transaction) {
        SortedMap<String, Past> live = new TreeMap<>(transaction.keys());
        live.values().removeIf(past -> past.newest().isEmpty());
        live.replaceAll((key, past) -> past.withoutEarlier());
        return new KeySpace(live);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof KeySpace space && hash == space.hash && keys.equals(space.keys));
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
