package io.minos.checker.check.facts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The members' logs as a run found them when they had stopped: the notes {@code raft-log}. */
public record RaftLogs(List<Dump> dumps) {
    /** The candidate of a vote that was taken back. */
    public static final String NOBODY = "0";
    /** Of each entry so many hex digits are kept. */
    private static final int DIGEST_DIGITS = 8;

    public static RaftLogs of(History history) {
        return history.derived(RaftLogs.class, RaftLogs::made);
    }

    private static RaftLogs made(History history) {
        Map<String, Dump> byNode = new TreeMap<>();
        for (Event note : history.notes(F.RAFT_LOG)) {
            Dump dump = new Dump(note.value() == null ? MissingNode.getInstance() : note.value());
            byNode.put(dump.node(), dump);
        }
        return new RaftLogs(List.copyOf(byNode.values()));
    }

    /** One member's; see {@link F}. */
    public record Dump(JsonNode value) {
        public String node() {
            return value.path("node").asText();
        }

        public long commit() {
            return value.path("commit").asLong();
        }

        /** The index of the oldest entry that is left. */
        public long first() {
            return value.path("first").asLong();
        }

        /** The index of the last entry; first - 1: there is none. */
        public long last() {
            return first() + digests().length() / DIGEST_DIGITS - 1;
        }

        private String digests() {
            return value.path("digests").asText();
        }

        public String digest(long index) {
            int at = (int) (index - first()) * DIGEST_DIGITS;
            return digests().substring(at, at + DIGEST_DIGITS);
        }

        /** Of each entry, from the first on. */
        public long[] terms() {
            long[] terms = new long[(int) (last() - first() + 1)];
            for (JsonNode run : value.path("terms")) {
                for (int i = (int) Math.max(0, run.path(0).asLong() - first()); i < terms.length; i++) terms[i] = run.path(1).asLong();
            }
            return terms;
        }

        public JsonNode memberships() {
            return value.path("memberships");
        }

        public JsonNode votes() {
            return value.path("votes");
        }

        /** Whether each vote that it cast in this term must be among {@link #votes}; older nodes' logs do not say since when. */
        public boolean tellsVotesOf(long term) {
            return value.has("since") && value.path("since").asLong() < term;
        }
    }
}
