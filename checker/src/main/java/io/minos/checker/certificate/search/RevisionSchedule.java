package io.minos.checker.certificate.search;

import io.minos.checker.certificate.search.NextMoves.Move;
import io.minos.checker.certificate.search.NextMoves.Rank;
import io.minos.checker.certificate.search.RevisionHints.Sighting;
import io.minos.verifier.action.Branch;
import io.minos.verifier.action.KeyInstructions;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.store.Cell;
import io.minos.verifier.store.KeyEntry;
import io.minos.verifier.store.SequentialStore;
import io.minos.verifier.store.SequentialStore.View;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.PriorityQueue;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Estimates whether the revisions that no response shows still suffice for the changes that later responses need. When
 * many writes that had timed out commit at once, that is a problem of scheduling, which backtracking alone does not
 * solve. A pass that follows the estimate may miss a certificate, so its failure decides nothing.
 */
final class RevisionSchedule {
    /** Which of the changes that fit comes first. */
    enum Policy {
        /** One that no response needs, because a needed change can fill a later revision too. */
        NEEDED_LAST,
        /** The oldest request, as in the log of a leader that was cut off. */
        AS_SENT
    }

    /** So many changes of one key must lie after one revision, and not after another. */
    private record Demand(long after, long until, long changes, boolean isDeletion) {}

    private static final int REVISIONS_AHEAD_MAX = 1000;

    private final Policy policy;
    private final Candidates candidates;
    private final RevisionHints hints;
    private final SequentialStore store;
    private final List<Long> unshown;
    /** For each key, the demands between every two responses that show the key, the earliest first. */
    private final Map<String, List<Demand>> betweenSightings = new HashMap<>();
    /** What the estimate lacks before any step, as when one transaction meets the demands of two keys. */
    private final long firstShortfall;

    RevisionSchedule(Policy policy, Candidates candidates, RevisionHints hints, SequentialStore store) {
        this.policy = policy;
        this.candidates = candidates;
        this.hints = hints;
        this.store = store;
        unshown = LongStream.rangeClosed(hints.firstRevision() + 1, hints.lastRevision())
                .filter(hints::isUnshown)
                .boxed()
                .toList();
        for (String key : hints.uncertainKeys()) {
            List<Demand> demands = new ArrayList<>();
            for (Sighting from = hints.nextSighting(key, 1);
                    from != null;
                    from = hints.nextSighting(key, from.revision() + 1)) {
                addDemands(key, from.entry(), from.revision(), demands);
            }
            if (!demands.isEmpty()) betweenSightings.put(key, demands);
        }
        firstShortfall = shortfall();
    }

    /**
     * Ranks the step that has just made a revision. Returns null if the step seems to leave too few revisions or
     * requests.
     *
     * @param urgency as {@link RevisionHints#urgency} returns it
     */
    @Nullable
    Move rank(Candidate candidate, CertificateStep step, long urgency) {
        if (shortfall() > firstShortfall) return null;
        if (policy == Policy.AS_SENT) return new Move(candidate, step, false, Rank.NEEDED, candidate.invoked());
        Rank rank = urgency == RevisionHints.UNNEEDED
                ? Rank.UNOBSERVED
                : urgency == RevisionHints.UNLIKELY ? Rank.OTHER : Rank.NEEDED;
        // A conditional write may never have another chance.
        boolean isConditional = candidate.operation != null && candidate.operation.instruction() instanceof Branch;
        return new Move(
                candidate,
                step,
                false,
                rank,
                isConditional ? Long.MIN_VALUE : rank == Rank.NEEDED ? urgency : -candidate.invoked());
    }

    /** Returns how many of the needed changes find no revision, if each goes to the one with the earliest deadline. */
    private long shortfall() {
        long now = store.revision();
        int first = SequentialStore.countWhile(unshown, revision -> revision <= now);
        List<Long> ahead = unshown.subList(first, Math.min(unshown.size(), first + REVISIONS_AHEAD_MAX));
        long horizon = first + ahead.size() == unshown.size() ? Long.MAX_VALUE : ahead.get(ahead.size() - 1);
        List<Demand> demands = new ArrayList<>();
        long unmet = 0;
        for (String key : hints.uncertainKeys()) {
            int others = demands.size();
            addDemands(key, store.get(key, View.PRESENT), now, demands);
            List<Demand> later = betweenSightings.getOrDefault(key, List.of());
            Sighting next = later.isEmpty() ? null : hints.nextSighting(key, now + 1);
            if (next != null) {
                later.stream().filter(demand -> demand.after >= next.revision()).forEach(demands::add);
            }
            unmet += lackOfWriters(key, demands.subList(others, demands.size()));
        }
        demands.removeIf(demand -> demand.until > horizon);
        demands.sort(Comparator.comparingLong(Demand::after));
        unmet += demands.stream().mapToLong(Demand::changes).sum();
        var released = new PriorityQueue<>(Comparator.comparingLong(Demand::until));
        int next = 0;
        for (long revision : ahead) {
            while (next < demands.size() && demands.get(next).after < revision) released.add(demands.get(next++));
            while (!released.isEmpty() && released.element().until < revision) released.remove();
            Demand served = released.poll();
            if (served == null) continue;
            unmet--;
            if (served.changes > 1) {
                released.add(new Demand(served.after, served.until, served.changes - 1, served.isDeletion));
            }
        }
        return unmet;
    }

    /** Returns for how many of a key's demands no request is left. A conditional write may have lost its chance. */
    private long lackOfWriters(String key, List<Demand> demands) {
        if (demands.isEmpty()) return 0;
        long puts = demands.stream()
                .filter(demand -> !demand.isDeletion)
                .mapToLong(Demand::changes)
                .sum();
        long deletions = demands.stream().filter(Demand::isDeletion).count();
        for (Candidate writer : candidates.optionalWriters(new Cell.OfKey(key))) {
            if (writer.isTaken) continue;
            if (writer.deletes) deletions--;
            else if (writer.operation != null
                    && writer.operation.instruction() instanceof KeyInstructions.Put put
                    && !hints.isMentioned(key, String.valueOf(put.value()))) puts--;
        }
        return Math.max(0, puts) + Math.max(0, deletions);
    }

    /** Adds what must happen between a key's state at a revision and the next response that shows the key. */
    private void addDemands(String key, @Nullable KeyEntry entry, long revision, List<Demand> demands) {
        Sighting next = hints.nextSighting(key, revision + 1);
        KeyEntry seen = next == null ? null : next.entry();
        if (next == null || (seen != null && seen.version() == 0)) return;
        NavigableMap<Long, Boolean> known = hints.known(key);
        long since = revision;
        long version = entry == null ? 0 : entry.version();
        if (seen == null || seen.create() > revision) {
            long deletedBy = seen == null ? next.revision() : seen.create() - 1;
            Map.Entry<Long, Boolean> last =
                    known.subMap(revision, false, deletedBy, true).lastEntry();
            if (last == null ? entry != null : !last.getValue()) {
                demands.add(new Demand(last == null ? revision : last.getKey(), deletedBy, 1, true));
            }
            since = deletedBy + 1;
            version = 1;
        }
        if (seen == null || seen.mod() <= since || version == 0) return;
        long puts = seen.version()
                - version
                - known.subMap(since, false, seen.mod(), true).size();
        if (puts > 0) demands.add(new Demand(since, seen.mod(), puts, false));
    }
}
