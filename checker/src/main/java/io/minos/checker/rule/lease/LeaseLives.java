package io.minos.checker.rule.lease;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.Leases;
import io.minos.checker.check.facts.Leases.Cover;
import io.minos.checker.check.facts.Leases.Deletion;
import io.minos.checker.check.facts.Leases.Lease;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.WatchStream;
import io.minos.checker.rule.lease.Looks.Look;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Impossible;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** That a lease lives while it is covered, and never comes back. */
public final class LeaseLives {
    private final Leases leases;
    private final Looks looks;
    private final double drift;
    /** False if a node may answer from an old state. */
    private final boolean current;
    private final Ruling ruling;
    /** By key: what a leased key's watchers were told first. */
    private final Map<String, Deletion> deletions = new HashMap<>();
    /** The index of the first response that showed a lease to be gone too early. */
    private final Map<Lease, Long> seenGone = new IdentityHashMap<>();
    private long looksWhileCovered;

    public LeaseLives(History history, double drift, Ruling ruling) {
        this.leases = Leases.of(history);
        this.looks = Looks.of(history);
        this.drift = drift;
        this.current = Guarantees.of(history).hasLinearizableReads();
        this.ruling = ruling;
        for (Deletion deletion : leases.deletions()) {
            deletions.merge(deletion.event().kv().key(), deletion, (one, other) -> one.response().index() < other.response().index() ? one : other);
        }
    }

    public void judge(Lease lease) {
        if (current) comesBack(lease);
        Cover cover = lease.cover(drift).orElse(null);
        if (cover == null) return;
        for (Operation refused : lease.refused) told(lease, cover, refused, "a response said that there is no such lease");
        for (Operation alive : lease.keepAlives) {
            if (Leases.toldGone(alive)) told(lease, cover, alive, "a keep-alive reported that it is gone");
        }
        lease.keys.forEach((key, put) -> {
            if (leases.ofKey(key) == lease || leases.isLastPut(key, put)) key(lease, cover, key, put);
        });
        if (isGrantedTwice(lease)) grantedTwice(lease);
    }

    /** An answer that the lease is gone. */
    private void told(Lease lease, Cover cover, Operation answer, String what) {
        boolean granted = !lease.grants.isEmpty() && lease.grants.get(0).completed() < answer.index();
        if (current && granted && answer.completedNanos() < cover.untilNanos() && lives(lease, answer.completed())) gone(lease, cover, what, null, answer, answer.completed(), List.of(answer.describe() + "."));
    }

    /** If a second grant is a violation anyway, an end that shows while that grant is under way is its cause. */
    private boolean lives(Lease lease, long index) {
        return index < lease.mayBeRevokedFrom() && (index < lease.until() || (isGrantedTwice(lease) && index < lease.grants.get(1).completed()));
    }

    private void key(Lease lease, Cover cover, String key, Operation put) {
        for (Look look : looks.since(put.index())) {
            Operation read = look.operation();
            if (read.invokedNanos() > cover.untilNanos()) break;
            boolean judged = look.covers(key) && read.completedNanos() < cover.untilNanos() && look.follows(put) && lives(lease, read.completed()) && !leases.mayBeDeletedBy(key, read.completed());
            if (!judged) continue;
            looksWhileCovered++;
            if (look.there().containsKey(key)) continue;
            gone(lease, cover, key + " was gone", key, read, read.completed(), List.of(put.describe() + ".", read.describe() + ": without " + key + "."));
            return;
        }
        Deletion deletion = deletions.get(key);
        if (deletion == null) return;
        WatchStream.Response response = deletion.response();
        if (response.timeNanos() < cover.untilNanos() && lives(lease, response.index()) && !leases.mayBeDeletedBy(key, response.index())) {
            gone(lease, cover, "a watcher observed that " + key + " was gone", key, deletion.stream().request(), response.index(), List.of(put.describe() + ".", "Response #" + response.index() + " at revision " + response.revision() + " deletes " + key + "."));
        }
    }

    private void gone(Lease lease, Cover cover, String what, @Nullable String key, Operation witness, long seenAt, List<String> steps) {
        seenGone.merge(lease, seenAt, Math::min);
        Operation by = cover.by();
        long left = (cover.untilNanos() - witness.completedNanos()) / 1_000_000;
        String summary = "Lease " + lease.id + ": " + what + (left > 0 ? " at least " + left + " ms" : "") + " before the lease could expire, counted from its last acknowledged " + (by.f().equals(F.LEASE_GRANT) ? "grant" : "keep-alive") + ".";
        List<String> all = new ArrayList<>(List.of("Covered by " + by.describe() + ", sent at " + by.invokedNanos() / 1_000_000 + " ms, until " + cover.untilNanos() / 1_000_000 + " ms."));
        all.addAll(steps);
        ruling.anomaly("gone", summary, key, List.of(by.index(), witness.index()), all, new Impossible(witness.index(), null,
                (key == null ? "lease " + lease.id : key) + " is there"));
    }

    private void comesBack(Lease lease) {
        Operation end = null;
        for (Operation revoke : lease.revokes) if (revoke.ok() && (end == null || revoke.completed() < end.completed())) end = revoke;
        for (Operation alive : lease.keepAlives) if (Leases.toldGone(alive) && (end == null || alive.completed() < end.completed())) end = alive;
        if (end == null) return;
        Operation shown = null;
        for (Operation alive : lease.keepAlives) {
            if (!Leases.renewed(alive) || alive.index() < end.completed() || alive.completed() > lease.until()) continue;
            // A renewal by a lagging node may be a known bug, and must not hide a later one that lag cannot explain.
            if (shown == null || (lags(lease, shown, end) && !lags(lease, alive, end))) shown = alive;
        }
        if (shown == null) return;
        boolean revoked = lease.revokes.contains(end);
        String summary = "Lease " + lease.id + " was renewed after "
                + (revoked ? "its revocation was acknowledged." : "a response had reported that it no longer exists.");
        ruling.anomaly(new Anomaly(revoked ? "renewed-after-revoke" : "renewed-after-gone", summary, null,
                List.of(end.index(), shown.index()), List.of(end.describe() + ".", shown.describe() + "."))
                .ofVariant(lags(lease, shown, end) ? "lagging-node" : null));
    }

    /**
     * Returns whether the renewal came from another node in the same term, whose revision was still that from before
     * the lease's end. The end of a lease without keys takes no revision.
     */
    private static boolean lags(Lease lease, Operation renewal, Operation end) {
        long revisionMax = lease.keys.isEmpty() ? end.revision() : end.revision() - 1;
        return renewal.revision() > 0 && renewal.revision() <= revisionMax && term(renewal) == term(end)
                && !Objects.equals(renewal.answeredBy(), end.answeredBy());
    }

    private static long term(Operation operation) {
        Event.Facts facts = operation.facts();
        return facts == null ? 0 : facts.raftTerm();
    }

    private boolean isGrantedTwice(Lease lease) {
        if (!current || lease.grants.size() < 2) return false;
        Operation first = lease.grants.get(0);
        Operation second = lease.grants.get(1);
        boolean both = first.ok() && second.ok() && first.completed() < second.index();
        return both && second.completedNanos() < lease.cover(drift).map(Cover::untilNanos).orElse(0L) && lease.mayBeRevokedFrom() >= second.completed();
    }

    private void grantedTwice(Lease lease) {
        Operation second = lease.grants.get(1);
        if (seenGone.getOrDefault(lease, Long.MAX_VALUE) < second.completed()) return; // the early end is the anomaly, and has freed the id
        ruling.anomaly("granted-twice", "Lease " + lease.id + " was granted again while it was live.", null, lease.grants.get(0), second);
    }

    /** Pairs of a look and a key that had to be there. */
    long looksWhileCovered() {
        return looksWhileCovered;
    }
}
