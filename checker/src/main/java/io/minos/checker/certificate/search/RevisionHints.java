package io.minos.checker.certificate.search;

import io.minos.verifier.action.Branch;
import io.minos.verifier.action.Comparison;
import io.minos.verifier.action.EntryField;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.KeyInstructions;
import io.minos.verifier.action.QueueInstructions;
import io.minos.verifier.action.RangeQuery;
import io.minos.verifier.action.RevisionInstructions;
import io.minos.verifier.action.WatchDelivery;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.KeyEntry;
import io.minos.verifier.store.KeySpan;
import io.minos.verifier.store.KeyVersion;
import io.minos.verifier.store.SequentialStore;
import io.minos.verifier.store.StoreContract;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * What all responses together say about each revision. With this, the search knows which indeterminate write or expiry
 * has made a revision long before it reaches the response that shows that.
 */
final class RevisionHints {
    /** A change that fits what later responses show, and that none of them needs. */
    static final long UNNEEDED = Long.MAX_VALUE;
    /** A change that a later response contradicts. */
    static final long CONTRADICTED = -2;
    /** A put that fits only if a further change that no response shows deletes it again. */
    static final long UNLIKELY = -1;

    private static final int LISTINGS_AHEAD_MAX = 200;

    /** The state of a key at a revision. */
    record Sighting(long revision, @Nullable KeyEntry entry) {}

    private record Listed(long revision, KeyInstructions.Listing listing) {}

    /** What a response requires of a key without showing it: to exist or not, or to lack a value. */
    private record Condition(long revision, Predicate<@Nullable KeyEntry> holds) {}

    private record Change(String key, long revision) {}

    private record Value(String key, String value) {}

    private final StoreContract contract;
    private final Map<Long, Candidate> makers = new HashMap<>();
    private final Set<Long> possiblyMade = new HashSet<>();
    /** For a revision without a certain maker, a key that a response shows to have changed at it. */
    private final Map<Long, String> changedKeys = new HashMap<>();

    private final Map<Value, Long> revisionsOfValues = new HashMap<>();
    private final Map<Change, String> valuesAtRevisions = new HashMap<>();
    private final Map<Value, Integer> writersOfValues = new HashMap<>();
    private final Set<Value> mentionedValues = new HashSet<>();
    private final Set<Change> comparedChanges = new HashSet<>();
    private final Set<String> deletableKeys = new HashSet<>();
    private final Set<String> keysWithKeptValues = new HashSet<>();
    /** The next four are kept only for the keys that a candidate without a revision may write. */
    private final Map<String, NavigableMap<Long, Sighting>> sightings = new HashMap<>();
    /** The revisions at which a key has changed or may have, each with whether that change may be a deletion. */
    private final Map<String, NavigableMap<Long, Boolean>> knownChanges = new HashMap<>();

    private final Map<String, NavigableMap<Long, Condition>> conditions = new HashMap<>();
    private final List<Listed> listings = new ArrayList<>();
    /** The places in {@link #listings}, by the keys that they cover. Many listings cover the same prefix. */
    private final Map<KeySpan, List<Integer>> listingsOfSpans = new HashMap<>();
    /** Those of them that cover a key. The schedule asks for every uncertain key at every step. */
    private final Map<String, List<List<Integer>>> listingsOfKeys = new HashMap<>();

    private final LongStream.Builder mentioned = LongStream.builder();
    private final List<Long> milestones;
    private long first = Long.MAX_VALUE;

    RevisionHints(List<Candidate> candidates, StoreContract contract) {
        this.contract = contract;
        for (Candidate candidate : candidates) {
            if (candidate.makesRevision && candidate.revision != 0) makers.put(candidate.revision, candidate);
            if (candidate.revision != 0) continue;
            for (Cell cell : candidate.footprint.writes()) {
                if (!(cell instanceof Cell.OfKey key)) continue;
                sightings.computeIfAbsent(key.key(), absent -> new TreeMap<>());
                if (candidate.deletes) deletableKeys.add(key.key());
            }
        }
        for (Candidate candidate : candidates) {
            if (candidate.operation != null) read(candidate, candidate.operation);
        }
        listings.sort(Comparator.comparingLong(Listed::revision));
        for (int place = 0; place < listings.size(); place++) {
            listingsOfSpans
                    .computeIfAbsent(listings.get(place).listing.keys(), absent -> new ArrayList<>())
                    .add(place);
        }
        milestones = mentioned.build().sorted().boxed().toList();
    }

    private void read(Candidate candidate, RecordedOperation operation) {
        long revision = operation.revision();
        boolean mayChangeKeys = candidate.footprint.writes().stream().anyMatch(Cell.OfKey.class::isInstance);
        if (revision != 0) mentioned.add(revision);
        if (candidate.revision != 0) first = Math.min(first, revision - (candidate.makesRevision ? 1 : 0));
        if (candidate.revision != 0 && mayChangeKeys) possiblyMade.add(revision);
        for (Cell cell : candidate.revision == 0 ? List.<Cell>of() : candidate.footprint.writes()) {
            if (cell instanceof Cell.OfKey key && sightings.containsKey(key.key())) {
                known(key.key()).put(revision, candidate.deletes);
            }
        }
        List<KeySpan> written = new ArrayList<>(0);
        Footprint.visitPerformed(operation.instruction(), part -> {
            if (part instanceof KeyInstructions.Put put && sightings.containsKey(put.key())) {
                if (put.value() == null) keysWithKeptValues.add(put.key());
                else writersOfValues.merge(new Value(put.key(), put.value()), 1, Integer::sum);
                if (put.value() != null && candidate.revision != 0) {
                    revisionsOfValues.put(new Value(put.key(), put.value()), revision);
                }
            }
            if (part instanceof Comparison guard
                    && sightings.containsKey(guard.keys().first())) {
                mentionedValues.add(
                        new Value(guard.keys().first(), guard.operand().value()));
                if (guard.field() == EntryField.MOD || guard.field() == EntryField.CREATE) {
                    comparedChanges.add(
                            new Change(guard.keys().first(), guard.operand().mod()));
                }
            }
            if (candidate.isDue && operation.refusal() == null) read(candidate, revision, part, written);
            if (Footprint.changes(part) && part.keys() != null) written.add(part.keys());
        });
    }

    /** @param written the keys that the operation has changed before this part */
    private void read(Candidate candidate, long revision, Instruction part, List<KeySpan> written) {
        if (part instanceof KeyInstructions.Get get) {
            shown(get.shown());
            // Within a write, a read shows the state before that write, unless the read follows the write's own change.
            boolean isWritten = candidate.footprint.writes().contains(new Cell.OfKey(get.key()));
            if (!isWritten) {
                sighted(get.key(), revision, get.shown());
            } else if (candidate.makesRevision && written.stream().noneMatch(keys -> keys.contains(get.key()))) {
                sighted(get.key(), revision - 1, get.shown());
            }
        } else if (part instanceof Branch branch
                && Boolean.TRUE.equals(branch.succeeded())
                && candidate.makesRevision) {
            branch.comparisons().forEach(comparison -> held(comparison, revision - 1));
        } else if (part instanceof Branch branch
                && Boolean.FALSE.equals(branch.succeeded())
                && branch.comparisons().size() == 1) {
            refused(branch.comparisons().get(0), revision);
        } else if (part instanceof KeyInstructions.Delete delete && delete.deleted() != KeyInstructions.UNSTATED) {
            required(delete.keys(), revision, entry -> (entry == null) == (delete.deleted() == 0));
        } else if (part instanceof KeyInstructions.GetAt get) {
            shown(get.shown());
            sighted(get.key(), get.revision(), get.shown());
        } else if (part instanceof KeyInstructions.Listing listing) {
            listing.shown().forEach(this::shown);
            if (revision != 0 && !sightings.isEmpty()) listings.add(new Listed(revision, listing));
        } else if (part instanceof QueueInstructions.Owner owner) {
            shown(owner.owner());
            if (owner.owner() != null) sighted(owner.owner().key(), revision, owner.owner());
            changed(owner.contender(), owner.create());
        } else if (part instanceof QueueInstructions.Leader leader && leader.shown() != null) {
            shown(leader.shown());
            sighted(leader.shown().key(), revision, leader.shown());
        } else if (part instanceof QueueInstructions.Acquired acquired && acquired.exists()) {
            required(KeySpan.of(acquired.candidate()), revision, Objects::nonNull);
        } else if (part instanceof RangeQuery query && query.page() != null) {
            for (KeyEntry entry : query.page().entries()) {
                changed(entry.key(), entry.create());
                if (query.options().keysOnly()) changed(entry.key(), entry.mod());
                else shown(entry);
                long at = query.revision() > 0
                        ? query.revision()
                        : revision - (candidate.footprint.writes().isEmpty() ? 0 : 1);
                if (at >= entry.mod()) sighted(entry.key(), at, entry);
            }
        } else if (part instanceof WatchDelivery delivery) {
            mentioned.add(delivery.revision()).add(delivery.compactRevision());
            delivery.events().forEach(this::delivered);
        } else if (part instanceof RevisionInstructions.Compact compact) {
            mentioned.add(compact.revision());
        }
    }

    /** A guard that has held shows a value or an absence, without revisions. */
    private void held(Comparison guard, long revision) {
        String key = guard.keys().first();
        NavigableMap<Long, Sighting> ofKey = sightings.get(key);
        if (ofKey == null || !guard.keys().isSingleKey() || guard.relation() != Comparison.Relation.EQUAL) return;
        if (guard.field() == EntryField.VALUE) {
            ofKey.putIfAbsent(
                    revision,
                    new Sighting(revision, new KeyEntry(key, guard.operand().value(), 0, 0, 0, 0)));
        }
        if (guard.equals(Comparison.isAbsent(key))) sighted(key, revision, null);
    }

    private void refused(Comparison guard, long revision) {
        String key = guard.keys().first();
        String value = guard.operand().value();
        if (guard.equals(Comparison.isAbsent(key))) required(guard.keys(), revision, Objects::nonNull);
        if (guard.equals(Comparison.hasValue(key, value))) {
            required(guard.keys(), revision, entry -> !value.equals(ValueNeeds.value(entry)));
        }
    }

    private void required(KeySpan keys, long revision, Predicate<@Nullable KeyEntry> holds) {
        if (!keys.isSingleKey() || !sightings.containsKey(keys.first()) || revision == 0) return;
        conditions
                .computeIfAbsent(keys.first(), absent -> new TreeMap<>())
                .putIfAbsent(revision, new Condition(revision, holds));
    }

    private void delivered(WatchDelivery.Event event) {
        if (!contract.isWatched().test(event.entry().key())) return;
        shown(event.previous());
        if (!event.isDeletion()) {
            shown(event.entry());
        } else if (sightings.containsKey(event.entry().key())) {
            changed(event.entry().key(), event.entry().mod());
            known(event.entry().key()).put(event.entry().mod(), true);
        }
    }

    private void shown(@Nullable KeyEntry entry) {
        if (entry == null
                || !sightings.containsKey(entry.key())
                || !contract.isListed().test(entry.key())) return;
        changed(entry.key(), entry.create());
        changed(entry.key(), entry.mod());
        mentionedValues.add(new Value(entry.key(), entry.value()));
        if (entry.mod() == 0) return;
        known(entry.key()).putIfAbsent(entry.mod(), false);
        revisionsOfValues.putIfAbsent(new Value(entry.key(), entry.value()), entry.mod());
        if (changedKeys.containsKey(entry.mod())) {
            valuesAtRevisions.putIfAbsent(new Change(entry.key(), entry.mod()), entry.value());
        }
    }

    /** Returns the revisions at which a key has changed or may have, each with whether that may be a deletion. */
    NavigableMap<Long, Boolean> known(String key) {
        return knownChanges.computeIfAbsent(key, absent -> new TreeMap<>());
    }

    private void changed(String key, long revision) {
        if (revision == 0 || !sightings.containsKey(key) || makers.containsKey(revision)) return;
        if (changedKeys.putIfAbsent(revision, key) == null) mentioned.add(revision);
        first = Math.min(first, revision - 1);
    }

    private void sighted(String key, long revision, @Nullable KeyEntry entry) {
        NavigableMap<Long, Sighting> ofKey = sightings.get(key);
        if (ofKey == null || revision <= 0) return;
        ofKey.put(revision, new Sighting(revision, entry));
        mentioned.add(revision); // A read of the past divides a gap, since a write may lie on either side of it.
    }

    /** Returns the revision that the store had before the first change that the history shows. */
    long firstRevision() {
        return first == Long.MAX_VALUE ? SequentialStore.FIRST_REVISION : first;
    }

    long lastRevision() {
        return milestones.isEmpty() ? 0 : milestones.get(milestones.size() - 1);
    }

    /** Returns whether no response shows what has changed at a revision. */
    boolean isUnshown(long revision) {
        return !makers.containsKey(revision) && !changedKeys.containsKey(revision);
    }

    /** Returns the keys that a candidate without a revision may write. */
    Set<String> uncertainKeys() {
        return sightings.keySet();
    }

    /** Returns the operation whose response shows that it has made a revision. */
    @Nullable
    Candidate maker(long revision) {
        return makers.get(revision);
    }

    @Nullable
    String keyChangedAt(long revision) {
        return changedKeys.get(revision);
    }

    /** Returns how far other writers may take the store from a revision before something of the history may happen. */
    long nextStop(long revision) {
        int next = SequentialStore.countWhile(milestones, one -> one <= revision);
        if (next == milestones.size()) return revision;
        long stop = milestones.get(next);
        return changedKeys.containsKey(stop)
                        || (possiblyMade.contains(stop) && (stop - 1 > revision || makers.containsKey(stop)))
                ? stop - 1
                : stop;
    }

    /** Returns the revision of the first response that needs a change, or one of the three constants. */
    long urgency(KeyVersion change) {
        long bySightings = urgencyBySightings(change);
        Condition next = Optional.ofNullable(conditions.get(change.key()))
                .map(all -> all.ceilingEntry(change.revision()))
                .map(Map.Entry::getValue)
                .orElse(null);
        if (bySightings == CONTRADICTED
                || next == null
                || next.holds.test(change.previous()) == next.holds.test(change.entry())
                || !known(change.key())
                        .subMap(change.revision(), false, next.revision, false)
                        .isEmpty()) {
            return bySightings;
        }
        long sighted = nextSightingAt(change.key(), change.revision());
        if (sighted != 0 && sighted < next.revision) return bySightings;
        return next.holds.test(change.entry()) ? Math.min(next.revision, bySightings) : UNLIKELY;
    }

    private long urgencyBySightings(KeyVersion change) {
        KeyEntry made = change.entry();
        String shown = valuesAtRevisions.get(new Change(change.key(), change.revision()));
        if ((made != null && belongsElsewhere(made)) || (shown != null && !shown.equals(ValueNeeds.value(made)))) {
            return CONTRADICTED;
        }
        Sighting next = nextSighting(change.key(), change.revision());
        if (next == null) return UNNEEDED;
        KeyEntry seen = next.entry;
        long until = seen == null ? next.revision : seen.mod() != 0 ? seen.mod() : revisionOf(seen);
        if (seen != null && until == 0) return seen.value().equals(ValueNeeds.value(made)) ? next.revision : UNNEEDED;
        if (until > next.revision) return UNNEEDED;
        if (until < change.revision() || (until == change.revision() && (seen == null) != (made == null))) {
            return CONTRADICTED;
        }
        int puts = 0;
        for (boolean mayDelete : known(change.key())
                .subMap(change.revision(), false, until, true)
                .values()) {
            if (mayDelete) return UNNEEDED;
            puts++;
        }
        if (seen == null || seen.create() > change.revision()) {
            // The key must yet be deleted, and after every put that comes before its next creation.
            long deletedBy = seen == null ? next.revision : seen.create() - 1;
            Long put = known(change.key()).higherKey(change.revision());
            if (made == null) return put != null && put <= deletedBy ? UNLIKELY : deletedBy;
            if (!deletableKeys.contains(change.key()) || deletedBy == change.revision()) return CONTRADICTED;
            return change.previous() == null ? UNLIKELY : UNNEEDED;
        }
        if (seen.create() == 0 && seen.version() != 0 && made != null) {
            return made.version() + puts > seen.version() ? UNLIKELY : until;
        }
        if (seen.create() == 0 || seen.version() == 0) return until == change.revision() ? until : UNNEEDED;
        return made == null || made.create() != seen.create() || made.version() + puts > seen.version()
                ? CONTRADICTED
                : until;
    }

    /** Returns whether a response shows this value, or a request compares with it. */
    boolean isMentioned(String key, String value) {
        return mentionedValues.contains(new Value(key, value));
    }

    /** Returns whether a request compares a key with a revision, so that it matters whether the key changed at it. */
    boolean isCompared(String key, long revision) {
        return comparedChanges.contains(new Change(key, revision));
    }

    /** Returns the first revision at which a response shows a key, from this one on. */
    long nextSightingAt(String key, long revision) {
        Sighting next = nextSighting(key, revision);
        return next == null ? 0 : next.revision;
    }

    private boolean belongsElsewhere(KeyEntry made) {
        long revision = revisionOf(made);
        return revision != 0 && revision != made.mod();
    }

    /** Returns the revision that a response shows for a value which only one request writes; otherwise 0. */
    private long revisionOf(KeyEntry entry) {
        var value = new Value(entry.key(), entry.value());
        boolean isUnique = writersOfValues.getOrDefault(value, 0) == 1 && !keysWithKeptValues.contains(entry.key());
        return isUnique ? revisionsOfValues.getOrDefault(value, 0L) : 0;
    }

    @Nullable
    Sighting nextSighting(String key, long revision) {
        Sighting single = Optional.ofNullable(sightings.get(key))
                .map(all -> all.ceilingEntry(revision))
                .map(Map.Entry::getValue)
                .orElse(null);
        int from = SequentialStore.countWhile(listings, one -> one.revision < revision);
        int nearest = Integer.MAX_VALUE;
        for (List<Integer> places : listingsOfKeys.computeIfAbsent(key, this::listingsOf)) {
            int next = SequentialStore.countWhile(places, place -> place < from);
            if (next < places.size()) nearest = Math.min(nearest, places.get(next));
        }
        if (nearest < from + LISTINGS_AHEAD_MAX) {
            Listed listed = listings.get(nearest);
            if (single == null || single.revision > listed.revision) {
                return new Sighting(
                        listed.revision,
                        listed.listing.shown().stream()
                                .filter(entry -> entry.key().equals(key))
                                .findFirst()
                                .orElse(null));
            }
        }
        return single;
    }

    private List<List<Integer>> listingsOf(String key) {
        return !contract.isListed().test(key)
                ? List.of()
                : listingsOfSpans.entrySet().stream()
                        .filter(span -> span.getKey().contains(key))
                        .map(Map.Entry::getValue)
                        .toList();
    }
}
