package io.minos.verifier.action;

import io.minos.verifier.store.Cell;
import io.minos.verifier.store.Execution;
import io.minos.verifier.store.KeyEntry;
import io.minos.verifier.store.KeySpan;
import io.minos.verifier.store.Mismatch.Field;
import io.minos.verifier.store.SequentialStore.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The {@code Range} of etcd's API, with all its options.
 *
 * @param revision 0 or less for the present
 * @param page null without a response
 */
public record RangeQuery(
        KeySpan keys,
        long revision,
        Options options,
        @Nullable Page page) implements Instruction {
    public enum Order {
        NONE,
        ASCEND,
        DESCEND
    }

    /** The bounds on the revisions of the keys, of which 0 means that there is none. */
    public record Bounds(long minMod, long maxMod, long minCreate, long maxCreate) {
        static final Bounds NONE = new Bounds(0, 0, 0, 0);

        boolean admit(KeyEntry entry) {
            return entry.mod() >= minMod
                    && (maxMod == 0 || entry.mod() <= maxMod)
                    && entry.create() >= minCreate
                    && (maxCreate == 0 || entry.create() <= maxCreate);
        }
    }

    /** @param limit 0 or less if there is none */
    public record Options(
            long limit, Order order, EntryField sortedBy, boolean keysOnly, boolean countOnly, Bounds bounds) {
        public static final Options NONE = new Options(0, Order.NONE, EntryField.KEY, false, false, Bounds.NONE);
    }

    /** @param count of all keys of the span, whatever the limit and the bounds */
    public record Page(List<KeyEntry> entries, long count, boolean more) {}

    @Override
    public void perform(Execution execution) {
        if ((revision > 0 && !RevisionInstructions.isReadable(execution, revision)) || page == null) return;
        List<KeyEntry> all =
                revision > 0 ? execution.store().range(keys, View.ofRevision(revision)) : execution.range(keys);
        List<KeyEntry> selected = options.countOnly ? List.of() : sorted(candidates(all), page.entries);
        boolean more = options.limit > 0 && selected.size() > options.limit;
        List<KeyEntry> due = more ? selected.subList(0, (int) options.limit) : selected;
        for (int i = 0; i < Math.max(due.size(), page.entries.size()); i++) {
            KeyEntry shown = i < page.entries.size() ? page.entries.get(i) : null;
            KeyEntry held = i < due.size() ? asShown(due.get(i), shown) : null;
            execution.requireEntry((i < due.size() ? due : page.entries).get(i).key(), shown, held);
        }
        var first = new Cell.OfKey(keys.first());
        execution.require(
                page.count == all.size(),
                first,
                Field.COUNT,
                () -> "its count is " + page.count + ", and must be " + all.size());
        execution.require(
                page.more == more, first, Field.MORE, () -> "its more is " + page.more + ", and must be " + more);
    }

    /** Without an order or bounds, etcd stops at the first key beyond the limit, and only then sorts. */
    private List<KeyEntry> candidates(List<KeyEntry> all) {
        boolean stopsEarly = options.order == Order.NONE
                && options.bounds.equals(Bounds.NONE)
                && options.limit > 0
                && options.limit < all.size();
        return stopsEarly
                ? all.subList(0, (int) options.limit + 1)
                : all.stream().filter(options.bounds::admit).toList();
    }

    /** etcd's sort is not stable, so keys that are equal may come in the order of the response. */
    private List<KeyEntry> sorted(List<KeyEntry> entries, List<KeyEntry> shown) {
        List<String> shownKeys = shown.stream().map(KeyEntry::key).toList();
        Comparator<KeyEntry> order = options.order == Order.DESCEND ? options.sortedBy.reversed() : options.sortedBy;
        List<KeyEntry> sorted = new ArrayList<>(entries);
        sorted.sort(order.thenComparingInt(
                entry -> shownKeys.contains(entry.key()) ? shownKeys.indexOf(entry.key()) : shownKeys.size()));
        return sorted;
    }

    /** Since 3.7, etcd answers a request for keys only from its index, which has no leases. */
    private KeyEntry asShown(KeyEntry held, @Nullable KeyEntry shown) {
        return !options.keysOnly
                ? held
                : new KeyEntry(
                        held.key(),
                        "",
                        held.create(),
                        held.mod(),
                        held.version(),
                        shown != null && shown.lease() == 0 ? 0 : held.lease());
    }
}
