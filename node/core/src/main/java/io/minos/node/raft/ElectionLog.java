package io.minos.node.raft;

import static java.lang.Long.toHexString;

import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Reports starts and votes in the words of etcd's Raft library, so that one reader understands both logs. */
final class ElectionLog {
    private final String id;
    private final RaftLog log;
    private final Consumer<String> lines;

    ElectionLog(long id, RaftLog log, Consumer<String> lines) {
        this.id = toHexString(id);
        this.log = log;
        this.lines = lines;
    }

    void started(long term, long applied) {
        String peers = log.membership().voters().stream().map(Long::toHexString).collect(Collectors.joining(","));
        lines.accept("newRaft " + id + " [peers: [" + peers + "], term: " + term + ", commit: " + log.commit()
                + ", applied: " + applied + ", lastindex: " + log.lastIndex() + ", lastterm: " + log.lastTerm() + "]");
    }

    void becameCandidate(long term) {
        lines.accept(id + " became candidate at term " + term);
    }

    /** @param vote the member's vote in its term before this request */
    void answered(Message.RequestVote request, boolean granted, long term, long vote) {
        lines.accept(line(granted ? "cast" : "rejected", granted ? "for" : "from", request, term, vote));
    }

    void ignored(Message.RequestVote request, long term, long vote) {
        lines.accept(line("ignored", "from", request, term, vote) + ": lease is not expired");
    }

    void received(Message.VoteReply reply, long term) {
        lines.accept(id + " received " + (reply.preVote() ? "MsgPreVoteResp" : "MsgVoteResp")
                + (reply.granted() ? "" : " rejection") + " from " + toHexString(reply.from()) + " at term " + term);
    }

    private String line(String verb, String preposition, Message.RequestVote request, long term, long vote) {
        return id + " [logterm: " + log.lastTerm() + ", index: " + log.lastIndex() + ", vote: " + toHexString(vote)
                + "] "
                + verb + (request.preVote() ? " MsgPreVote " : " MsgVote ") + preposition + " "
                + toHexString(request.from())
                + " [logterm: " + request.lastLogTerm() + ", index: " + request.lastLogIndex() + "] at term " + term;
    }
}
