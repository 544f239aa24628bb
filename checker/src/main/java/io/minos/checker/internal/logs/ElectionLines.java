package io.minos.checker.internal.logs;

import io.minos.checker.history.History;
import io.minos.checker.logs.LogClock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads what etcd's Raft library logs about votes and restarts. The reference node logs the same lines. */
final class ElectionLines {
    /** Stores with several Raft groups reuse small ids in each group, so only etcd's 64-bit ids are read. */
    private static final String ID = "\\b(\\p{XDigit}{12,16})\\b";
    private static final String TERM = "(\\d{1,18})";
    private static final String POSITION = "\\[logterm: \\d+, index: \\d+";
    private static final Pattern START =
            Pattern.compile("newRaft " + ID + " \\[peers: \\[[\\p{XDigit},]*\\], term: " + TERM + ",[^\\]]{0,200}\\]");
    private static final Pattern CANDIDATE = Pattern.compile(ID + " became candidate at term " + TERM + "\\b");
    private static final Pattern REQUEST = Pattern.compile(ID + " " + POSITION + ", vote: (\\p{XDigit}+)\\] "
            + "((?:cast|rejected|ignored) Msg(?:Pre)?Vote) (?:for|from) " + ID + " " + POSITION + "\\] at term " + TERM + "\\b");
    private static final Pattern RECEIVED =
            Pattern.compile(ID + " received MsgVoteResp from " + ID + " at term " + TERM + "\\b");

    enum Kind {
        /** The member has started, and has read this term from its disk. */
        STARTS,
        /** The member votes for the candidate. */
        CASTS,
        /** The member states the vote that it has cast in its current term, if any. */
        RECALLS
    }

    record Vote(String voter, long term, String candidate) {}

    /** @param nanos since the start of the run, if the line has a timestamp */
    record Line(String node, Kind kind, Vote vote, String text, OptionalLong nanos) {
        String quoted() {
            return node + " logged: " + text;
        }
    }

    private final Map<String, List<Line>> byMember = new LinkedHashMap<>();
    private final Map<Vote, String> receipts = new HashMap<>();
    private final Map<String, String> nodesById = new HashMap<>();

    ElectionLines(Map<String, Supplier<Stream<String>>> logs, History history) {
        logs.forEach((node, log) -> {
            LogClock clock = LogClock.of(history, node);
            try (Stream<String> lines = log.get()) {
                boolean hasZone = false;
                for (Iterator<String> rest = lines.iterator(); rest.hasNext(); ) {
                    String line = rest.next();
                    hasZone = hasZone || clock.nanos(line).isPresent(); // The first timestamp decides the time zone.
                    if (line.contains(" at term ") || line.contains("newRaft ")) read(node, line, clock.nanos(line));
                }
            }
        });
    }

    /** Returns the lines of each member, in the order of its log. */
    List<List<Line>> members() {
        return List.copyOf(byMember.values());
    }

    /** Returns a quoted line which proves that this vote has reached another member. */
    Optional<String> receipt(Vote vote) {
        return Optional.ofNullable(receipts.get(vote));
    }

    /** Returns the name of the member's node or, if no log shows it, the id. */
    String name(String member) {
        return nodesById.getOrDefault(member, member);
    }

    private void read(String node, String line, OptionalLong nanos) {
        Matcher found = REQUEST.matcher(line);
        if (found.find()) {
            add(node, nanos, Kind.RECALLS, found, 5, found.group(2));
            if (found.group(3).equals("cast MsgVote")) {
                add(node, nanos, Kind.CASTS, found, 5, found.group(4));
            }
        } else if (found.usePattern(CANDIDATE).find(0)) {
            add(node, nanos, Kind.CASTS, found, 2, found.group(1));
        } else if (found.usePattern(START).find(0)) {
            add(node, nanos, Kind.STARTS, found, 2, RaftLogs.NOBODY);
        } else if (found.usePattern(RECEIVED).find(0) && !found.group(1).equals(found.group(2))) {
            // Before 3.6, etcd counts its own vote before it writes it. Another member's response proves both votes.
            for (String voter : List.of(found.group(1), found.group(2))) {
                receipts.putIfAbsent(new Vote(voter, Long.parseLong(found.group(3)), found.group(1)),
                        node + " logged: " + found.group());
            }
        }
    }

    private void add(String node, OptionalLong nanos, Kind kind, Matcher found, int termGroup, String candidate) {
        Vote vote = new Vote(found.group(1), Long.parseLong(found.group(termGroup)), candidate);
        nodesById.put(vote.voter(), node);
        byMember.computeIfAbsent(node + " " + vote.voter(), absent -> new ArrayList<>())
                .add(new Line(node, kind, vote, found.group(), nanos));
    }
}
