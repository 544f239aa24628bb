package io.minos.checker.measure.logs;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.RaftLogs;
import io.minos.checker.check.profile.LineKind;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.check.profile.LogPattern;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * What Raft promises beneath all else (Raft, figure 3): one leader a term, as the nodes' logs tell who became one; and logs that
 * match, from what the members had on their disks in the end. A member votes once a term, keeps that vote, and no learner votes for itself.
 */
public final class RaftLog implements Check {
    /** The kinds of anomaly that the nodes' own logs show, also in a store whose Raft logs cannot be read. */
    public static final Set<String> LOGGED_KINDS =
            Set.of("two-leaders", LoggedVotes.VOTED_TWICE, LoggedVotes.VOTE_FORGOTTEN, LoggedVotes.TERM_FORGOTTEN,
                    CountedVotes.NEVER_CAST);

    private final Map<String, Supplier<Stream<String>>> logs;

    /** @param logs each node's log, line by line; a stream is closed after use */
    public RaftLog(Map<String, Supplier<Stream<String>>> logs) {
        this.logs = new TreeMap<>(logs);
    }

    @Override
    public String name() {
        return "raft-log";
    }

    @Override
    public boolean concerns(History history) {
        try {
            return !RaftLogs.of(history).dumps().isEmpty() || logs.values().stream().anyMatch(log -> hasElection(history, log));
        } catch (LogPattern.TooSlow e) {
            return true;
        }
    }

    @Override
    public Optional<String> skipReason(History history) {
        return RaftLogs.of(history).dumps().isEmpty()
                ? Optional.of("the members' Raft logs cannot be read; the nodes' own logs show no term with two leaders and no changed vote")
                : Optional.empty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), "A term has one leader, a member one vote a term, and the members' logs match.", history);
        try {
            return check(history, ruling);
        } catch (LogPattern.TooSlow e) {
            ruling.doubt(String.valueOf(e.getMessage()));
            return ruling.result("the logs were not read to their ends");
        }
    }

    private CheckResult check(History history, Ruling ruling) {
        Map<Long, TreeSet<String>> leaders = leaders(history);
        leaders.forEach((term, nodes) -> {
            if (nodes.size() > 1) ruling.anomaly(anomaly("two-leaders", List.copyOf(nodes), "In term " + term + " " + String.join(" and ", nodes) + " became leader, as their logs say."));
        });
        ruling.fact("loggedVotes", new LoggedVotes(new ElectionLines(logs, history), history, ruling).check());
        List<RaftLogs.Dump> dumps = RaftLogs.of(history).dumps();
        dumps.forEach(dump -> votes(dump, ruling));
        if (dumps.size() > 1) leaders.forEach((term, nodes) -> dumps.stream().filter(dump -> nodes.contains(dump.node())).forEach(dump -> ownVote(dump, term, ruling)));
        long compared = 0;
        for (int i = 0; i < dumps.size(); i++) {
            for (int j = i + 1; j < dumps.size(); j++) compared += match(dumps.get(i), dumps.get(j), ruling);
        }
        ruling.fact("terms", leaders.size());
        ruling.fact("logs", dumps.size());
        ruling.fact("entriesCompared", compared);
        long votes = dumps.stream().mapToLong(dump -> dump.votes().size()).sum();
        ruling.fact("votes", votes);
        if (leaders.isEmpty() && !SegmentEnd.continues(history) && (!logs.isEmpty() || dumps.isEmpty())) ruling.doubt("no node's log records an election");
        if (!dumps.isEmpty()) missing(history, dumps, compared, ruling);
        return ruling.result(Quantity.of(leaders.size(), "term") + " with one leader each; "
                + (dumps.isEmpty() ? "the members' logs cannot be read" : Quantity.of(compared, "comparison") + " of entries between logs, each equal; " + Quantity.of(votes, "vote")));
    }

    private static Anomaly anomaly(String kind, List<String> nodes, String summary) {
        return new Anomaly(kind, summary, null, List.of(), List.of()).at(nodes);
    }

    private static void missing(History history, List<RaftLogs.Dump> dumps, long compared, Ruling ruling) {
        for (JsonNode node : history.run().path("nodes")) {
            if (dumps.stream().noneMatch(dump -> dump.node().equals(node.asText()))) ruling.doubt("the log of " + node.asText() + " was not read");
        }
        if (dumps.size() > 1 && compared == 0) ruling.doubt("no two logs hold an entry of the same index");
    }

    /** Reads only as far as the first election, since the check reads the whole log again. */
    private static boolean hasElection(History history, Supplier<Stream<String>> log) {
        LogFormat format = StoreProfile.of(history).logs();
        try (Stream<String> lines = log.get()) {
            return lines.anyMatch(line -> format.find(LineKind.ELECTED, line).flatMap(ElectionLines::term).isPresent());
        }
    }

    private Map<Long, TreeSet<String>> leaders(History history) {
        Map<Long, TreeSet<String>> leaders = new TreeMap<>();
        logs.forEach((node, log) -> {
            LogFormat format = StoreProfile.of(history).logs();
            try (Stream<String> lines = log.get()) {
                lines.forEach(line -> format.find(LineKind.ELECTED, line).flatMap(ElectionLines::term)
                        .ifPresent(term -> leaders.computeIfAbsent(term, absent -> new TreeSet<>()).add(node)));
            }
        });
        return leaders;
    }

    private static void votes(RaftLogs.Dump dump, Ruling ruling) {
        Map<Long, String> byTerm = new HashMap<>();
        for (JsonNode vote : dump.votes()) {
            long term = vote.path("term").asLong();
            String candidate = vote.path("for").asText();
            String other = byTerm.putIfAbsent(term, candidate);
            String then = candidate.equals(RaftLogs.NOBODY) ? ", and then forgot it." : " and for " + candidate + ".";
            if (other != null && !other.equals(candidate)) ruling.anomaly(anomaly("two-votes", List.of(dump.node()), dump.node() + " voted in term " + term + " for " + other + then));
            if (vote.path("learner").asBoolean()) ruling.anomaly(anomaly("learner-voted", List.of(dump.node()), dump.node() + " voted for itself in term " + term + ", although it was a learner by its own log."));
        }
    }

    /** Who leads has voted for itself, and asked the others when that was on its disk. A disk that was lost since then does not tell. */
    private static void ownVote(RaftLogs.Dump dump, long term, Ruling ruling) {
        boolean kept = StreamSupport.stream(dump.votes().spliterator(), false).anyMatch(vote -> vote.path("term").asLong() == term);
        if (!kept && dump.tellsVotesOf(term)) ruling.anomaly(anomaly("vote-lost", List.of(dump.node()), dump.node() + " became leader in term " + term + ", and no vote of that term is on its disk."));
    }

    /**
     * Raft §5.3: where index and term are the same, so is the entry, and so are all before it; and what both know committed is
     * the same. How many entries both hold.
     */
    private static long match(RaftLogs.Dump one, RaftLogs.Dump other, Ruling ruling) {
        long from = Math.max(one.first(), other.first());
        long to = Math.min(one.last(), other.last());
        long committed = Math.min(one.commit(), other.commit());
        long[] terms = one.terms();
        long[] otherTerms = other.terms();
        boolean mustMatch = false;
        for (long index = to; index >= from; index--) {
            long term = terms[(int) (index - one.first())];
            long otherTerm = otherTerms[(int) (index - other.first())];
            boolean same = term == otherTerm && one.digest(index).equals(other.digest(index));
            mustMatch |= index <= committed || term == otherTerm;
            if (!mustMatch || same) continue;
            String what = term == otherTerm ? "differ although both are of term " + term : "are of terms " + term + " and " + otherTerm;
            ruling.anomaly(anomaly("unlike", List.of(one.node(), other.node()), "The entries " + index + " of " + one.node() + " and " + other.node() + " " + what + (index <= committed ? ", and both are committed." : ".")));
        }
        return Math.max(0, to - from + 1);
    }
}
