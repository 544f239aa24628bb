package io.minos.checker.measure.logs;

import io.minos.checker.check.facts.RaftLogs;
import io.minos.checker.check.profile.LineKind;
import io.minos.checker.check.profile.LogClock;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.check.profile.LogPattern;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.History;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** Reads what the members of a Raft group log about votes and restarts, by the patterns of the store's profile. */
final class ElectionLines {
    /** One line may be of several kinds, which then count in this order. */
    enum Kind {
        STARTS(LineKind.STARTS),
        RECALLS(LineKind.RECALLS),
        CASTS(LineKind.CASTS),
        RECEIVES(LineKind.RECEIVES);

        private final LineKind logged;

        Kind(LineKind logged) {
            this.logged = logged;
        }
    }

    record Vote(String voter, long term, String candidate) {
        boolean isForItself() {
            return voter.equals(candidate);
        }
    }

    /** @param nanos since the start of the run, if the line has a time on Minos's clock */
    record Line(String node, Kind kind, Vote vote, String text, OptionalLong nanos) {
        String quoted() {
            return node + " logged: " + text;
        }
    }

    private final Map<String, List<Line>> byMember = new LinkedHashMap<>();
    private final Map<Vote, Line> receipts = new LinkedHashMap<>();
    private final Map<String, String> nodesById = new HashMap<>();
    private final Map<String, long[]> lineNanos = new HashMap<>();
    private final Map<String, Supplier<Stream<String>>> logs;
    private final History history;

    ElectionLines(Map<String, Supplier<Stream<String>>> logs, History history) {
        this.logs = logs;
        this.history = history;
        logs.forEach((node, log) -> {
            LogFormat format = StoreProfile.of(history).logs();
            LogClock clock = LogClock.of(history, node);
            try (Stream<String> lines = clock.lines(log)) {
                boolean hasZone = false;
                for (Iterator<String> rest = lines.iterator(); rest.hasNext(); ) {
                    String line = rest.next();
                    // The first timestamp decides the time zone.
                    hasZone = hasZone || (clock.nanos(line).isPresent() && clock.hasTimestamp());
                    read(node, line, format, clock);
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
        return Optional.ofNullable(receipts.get(vote)).map(Line::quoted);
    }

    /** Returns such a line for each vote that has one. */
    List<Line> receipts() {
        return List.copyOf(receipts.values());
    }

    /** Returns the member's lines, or none unless exactly one node has logged under its id. */
    List<Line> of(String member) {
        List<List<Line>> found = byMember.values().stream()
                .filter(log -> log.get(0).vote().voter().equals(member))
                .toList();
        return found.size() == 1 ? found.get(0) : List.of();
    }

    /** Returns whether the profile can recognize a vote for another member. */
    boolean showsVotesForOthers() {
        return StoreProfile.of(history).logs().patterns(LineKind.CASTS).stream()
                .anyMatch(pattern -> pattern.hasGroup("candidate"));
    }

    /** Returns the time of the node's first line of any kind after this time. The first call reads the log again. */
    OptionalLong firstLineAfter(String node, long nanos) {
        return Arrays.stream(lineNanos.computeIfAbsent(node, this::times))
                .filter(time -> time > nanos)
                .findFirst();
    }

    private long[] times(String node) {
        LogClock clock = LogClock.of(history, node);
        try (Stream<String> lines = clock.lines(Objects.requireNonNull(logs.get(node)))) {
            return lines.map(clock::nanos)
                    .filter(time -> clock.isOurs())
                    .flatMapToLong(OptionalLong::stream)
                    .toArray();
        }
    }

    boolean isNode(String name) {
        return logs.containsKey(name);
    }

    /** Returns the name of the member's node or, if no log shows it, the id. */
    String name(String member) {
        return nodesById.getOrDefault(member, member);
    }

    /** Returns the term that a line names, unless a user's pattern has caught something else than a number. */
    static Optional<Long> term(Matcher found) {
        String term = LogPattern.group(found, "term");
        return term.matches("\\d{1,18}") ? Optional.of(Long.valueOf(term)) : Optional.empty();
    }

    private void read(String node, String line, LogFormat format, LogClock clock) {
        for (Kind kind : Kind.values()) {
            format.find(kind.logged, line)
                    .ifPresent(found -> term(found)
                            .ifPresent(term -> add(
                                    node,
                                    kind,
                                    found,
                                    term,
                                    clock.isOurs() ? clock.nanos(line) : OptionalLong.empty())));
        }
    }

    private void add(String node, Kind kind, Matcher found, long term, OptionalLong nanos) {
        String member = LogPattern.group(found, "member");
        nodesById.put(member, node);
        if (kind == Kind.RECEIVES) {
            String voter = LogPattern.group(found, "voter");
            // A member may count its own vote before it writes it. Another member's response proves both votes.
            for (String one : voter.equals(member) ? List.<String>of() : List.of(member, voter)) {
                Vote vote = new Vote(one, term, member);
                receipts.putIfAbsent(vote, new Line(node, kind, vote, found.group(), nanos));
            }
        } else {
            String named = LogPattern.group(found, "candidate");
            String candidate = !named.isEmpty() ? named : kind == Kind.CASTS ? member : RaftLogs.NOBODY;
            byMember.computeIfAbsent(node + " " + member, absent -> new ArrayList<>())
                    .add(new Line(node, kind, new Vote(member, term, candidate), found.group(), nanos));
        }
    }
}
