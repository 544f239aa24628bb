package io.minos.node.raft;

import java.util.List;

/** A follower's term: it takes what its leader sends, and says what it has of it (Raft §5.1, §5.3, §7). */
final class Following implements Standing {
    final RaftLog log;
    private final long id;
    private final long term;
    private final Durability durability;
    private final IncomingSnapshot incoming;
    private final Outbox outbox;

    Following(long id, long term, RaftLog log, Durability durability, IncomingSnapshot incoming, Outbox outbox) {
        this.id = id;
        this.term = term;
        this.log = log;
        this.durability = durability;
        this.incoming = incoming;
        this.outbox = outbox;
    }

    @Override
    public Role role() {
        return Role.FOLLOWER;
    }

    /** Raft figure 2, AppendEntries, receiver 2 to 5. */
    void onAppend(Message.Append append) {
        if (!isPrevMatched(append)) {
            rejectAppend(append);
            return;
        }
        // what is committed here is equal in every later leader's log (Raft §5.4, leader completeness)
        log.merge(above(log.commit(), append.entries()));
        long matchIndex =
                Math.max(log.commit(), append.prevIndex() + append.entries().size());
        log.commitTo(Math.max(log.commit(), Math.min(append.commit(), matchIndex)));
        acceptAppend(append, matchIndex);
    }

    boolean isPrevMatched(Message.Append append) {
        return append.prevIndex() <= log.commit() || log.matches(append.prevIndex(), append.prevTerm());
    }

    private static List<Entry> above(long index, List<Entry> entries) {
        int known = 0;
        while (known < entries.size() && entries.get(known).index() <= index) {
            known++;
        }
        return known == 0 ? entries : entries.subList(known, entries.size());
    }

    /** Where logs may agree: at or below the end of ours, at an entry no newer than what the leader expected. */
    private void rejectAppend(Message.Append append) {
        long hint = log.lastIndexNotAbove(append.prevTerm(), append.prevIndex());
        outbox.send(new Message.AppendReply(
                id, append.from(), term, false, append.prevIndex(), hint, log.termAt(hint), append.readContext()));
    }

    /**
     * The answer to entries waits for the disk. That a leader is heard, and its reads confirmed, does not: such an answer
     * goes at once, and promises only what is on disk already.
     */
    private void acceptAppend(Message.Append append, long matchIndex) {
        boolean isDurable = promised(matchIndex) == matchIndex;
        boolean waits = !isDurable && !append.entries().isEmpty();
        if (waits) {
            outbox.sendAfterDurable(accepted(append, matchIndex, 0));
        }
        if (!waits || append.readContext() != 0) {
            outbox.send(accepted(append, promised(matchIndex), append.readContext()));
        }
    }

    private Message accepted(Message.Append append, long matchIndex, long readContext) {
        return new Message.AppendReply(id, append.from(), term, true, append.prevIndex(), matchIndex, 0, readContext);
    }

    /**
     * As much of this as is on disk. Without the term nothing is: after a crash we might follow an older leader again,
     * which may replace what we have.
     */
    long promised(long matchIndex) {
        return durability.holdsTerm(term) ? Math.min(matchIndex, log.durableTo()) : 0;
    }

    void onInstallSnapshot(Message.InstallSnapshot part) {
        SnapshotMark mark = part.mark();
        if (log.outlives(mark)) {
            // all of it is committed here, or is known to be so now
            log.commitTo(mark.index());
            replySnapshotDone(part.from(), mark);
            return;
        }
        switch (incoming.arrived(part)) {
            case STORE -> outbox.store(new SnapshotPart(mark, part.offset(), part.data(), part.last()));
            case ASK -> askForPart(part.from(), mark);
            case WAIT -> {}
        }
    }

    void askForPart(long from, SnapshotMark mark) {
        outbox.send(new Message.InstallSnapshotReply(id, from, term, mark.index(), incoming.nextOffset(), false));
    }

    void replySnapshotDone(long to, SnapshotMark mark) {
        Message done = new Message.InstallSnapshotReply(id, to, term, mark.index(), 0, true);
        if (promised(mark.index()) == mark.index()) {
            outbox.send(done);
        } else {
            outbox.sendAfterDurable(done);
        }
    }
}
