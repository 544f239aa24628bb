package io.minos.checker.measure.logs;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.check.excuse.ExcuseEngine;
import io.minos.checker.check.facts.RaftLogs;
import io.minos.checker.history.History;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.measure.logs.ElectionLines.Kind;
import io.minos.checker.measure.logs.ElectionLines.Line;
import io.minos.checker.measure.logs.ElectionLines.Vote;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Prelude;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares the votes that candidates counted with each other, and with those that the voters logged (Raft §5.2).
 *
 * <p>A log may lack its beginning, and the last lines of each process. A vote is therefore missing only if the lines
 * around each of these gaps show that it was not cast there.
 */
final class CountedVotes {
    static final String NEVER_CAST = "vote-never-cast";
    /** Some logs have whole seconds, and a line may arrive late. */
    private static final long SLACK_NANOS = 1_000_000_000;

    private record Ballot(String voter, long term) {
        static Ballot of(Vote vote) {
            return new Ballot(vote.voter(), vote.term());
        }
    }

    private final ElectionLines lines;
    private final Ruling ruling;
    private final EventIndex events;
    private final ExcuseEngine engine;
    private final boolean durable;

    CountedVotes(ElectionLines lines, History history, Ruling ruling) {
        this.lines = lines;
        this.ruling = ruling;
        events = EventIndex.of(history);
        engine = new ExcuseEngine(history);
        durable = Guarantees.of(history).durable();
    }

    /**
     * Reports the violations, and returns the excuses that it granted.
     *
     * @param reported the votes whose voters' own logs have shown a second vote in the term
     */
    List<Excuse> check(Set<Vote> reported) {
        List<Excuse> excuses = new ArrayList<>();
        Set<Ballot> doubled = reported.stream().map(Ballot::of).collect(Collectors.toCollection(HashSet::new));
        Map<Ballot, Line> first = new HashMap<>();
        for (Line receipt : lines.receipts()) {
            Ballot ballot = Ballot.of(receipt.vote());
            Line other = first.putIfAbsent(ballot, receipt);
            if (other != null && doubled.add(ballot)) {
                countedTwice(other, receipt).ifPresent(excuses::add);
            }
        }
        for (Line receipt : lines.showsVotesForOthers() ? lines.receipts() : List.<Line>of()) {
            Vote vote = receipt.vote();
            if (!vote.isForItself() && !doubled.contains(Ballot.of(vote)) && isNeverCast(receipt)) {
                reportNeverCast(receipt);
            }
        }
        return excuses;
    }

    private Optional<Excuse> countedTwice(Line one, Line other) {
        Vote vote = one.vote();
        long nanos = Math.max(latest(one), latest(other));
        Optional<Excuse> damage = damage(vote.voter(), other.text(), nanos);
        if (damage.isEmpty() && !mayHaveLostUnsynced(vote.voter(), nanos)) {
            String voter = lines.name(vote.voter());
            report(
                    LoggedVotes.VOTED_TWICE,
                    lines.name(vote.candidate()) + " and "
                            + lines.name(other.vote().candidate()) + " both counted the vote of " + voter + " in term "
                            + vote.term() + ".",
                    List.of(one.quoted(), other.quoted()),
                    voter,
                    nanos);
        }
        return damage;
    }

    private boolean isNeverCast(Line receipt) {
        Vote vote = receipt.vote();
        List<Line> log = lines.of(vote.voter());
        if (log.isEmpty() || log.stream().anyMatch(line -> line.vote().equals(vote))) return false;
        List<List<Line>> processes = processes(log);
        if (!showsNoEarlierVote(processes.get(0), vote)) return false;
        for (int i = 0; i < processes.size(); i++) {
            List<Line> next = i + 1 < processes.size() ? processes.get(i + 1) : List.of();
            if (!showsNoEarlierVote(next, vote) && !showsNoLaterVote(processes.get(i), next, receipt)) return false;
        }
        return true;
    }

    private static List<List<Line>> processes(List<Line> log) {
        int[] bounds = IntStream.rangeClosed(0, log.size())
                .filter(i -> i == 0 || i == log.size() || log.get(i).kind() == Kind.STARTS)
                .toArray();
        return IntStream.range(1, bounds.length)
                .mapToObj(i -> log.subList(bounds[i - 1], bounds[i]))
                .toList();
    }

    /** Returns whether the process began without the vote, although it would have remembered it. */
    private boolean showsNoEarlierVote(List<Line> process, Vote vote) {
        boolean lacksIt = process.stream()
                .anyMatch(line -> line.vote().term() < vote.term()
                        || (line.vote().term() == vote.term() && line.kind() != Kind.STARTS));
        if (!lacksIt) return false;
        Line first = process.get(0);
        return damage(vote.voter(), first.text(), latest(first)).isEmpty()
                && !mayHaveLostUnsynced(vote.voter(), latest(first));
    }

    /** Returns whether the process cannot have cast the vote after its last line about elections. */
    private boolean showsNoLaterVote(List<Line> process, List<Line> next, Line receipt) {
        Line last = process.get(process.size() - 1);
        long term = receipt.vote().term();
        boolean isPast = last.vote().term() > term
                || (last.vote().term() == term && !last.vote().candidate().equals(RaftLogs.NOBODY));
        // After an exit, the log may lack a whole process.
        if (isPast && (!next.isEmpty() || !exits(last.node(), earliest(last), latest(receipt)))) return true;
        if (receipt.nanos().isEmpty() || last.nanos().isEmpty()) return false;
        long countedNanos = latest(receipt) + SLACK_NANOS;
        if (latest(last) > countedNanos) return true;
        OptionalLong later = lines.firstLineAfter(last.node(), countedNanos);
        if (later.isEmpty() || exits(last.node(), earliest(last), later.getAsLong())) return false;
        // A process logs other lines before its term, so only a recorded exit shows whose line this is.
        return next.isEmpty() || exits(last.node(), later.getAsLong(), latest(next.get(0)));
    }

    private boolean exits(String node, long fromNanos, long toNanos) {
        return events.exits(node).stream().anyMatch(exit -> exit.nanos() >= fromNanos && exit.nanos() <= toNanos);
    }

    /** Returns the excuse of a fault that may have damaged the voter's files by then, or anybody's if it has no log. */
    private Optional<Excuse> damage(String voter, String what, long nanos) {
        for (RecordedFault fault : events.faults()) {
            for (String node : fault.targets()) {
                if (fault.injectedNanos() - SLACK_NANOS > nanos || !mayBe(voter, node)) continue;
                Optional<Excuse> excuse = engine.forVotes(node, what, fault.injectedNanos());
                if (excuse.isPresent()) return excuse;
            }
        }
        return Optional.empty();
    }

    private boolean mayHaveLostUnsynced(String voter, long nanos) {
        return !durable
                && (events.exits().stream().anyMatch(exit -> exit.nanos() <= nanos && mayBe(voter, exit.node()))
                        || lines.of(voter).stream()
                                .skip(1)
                                .anyMatch(line -> line.kind() == Kind.STARTS && earliest(line) <= nanos));
    }

    private boolean mayBe(String member, String node) {
        return lines.of(member).isEmpty() || lines.name(member).equals(node);
    }

    private static long earliest(Line line) {
        return line.nanos().isPresent() ? line.nanos().getAsLong() - SLACK_NANOS : Long.MIN_VALUE;
    }

    private static long latest(Line line) {
        return line.nanos().orElse(Long.MAX_VALUE);
    }

    private void reportNeverCast(Line receipt) {
        Vote vote = receipt.vote();
        List<Line> log = lines.of(vote.voter());
        int before = (int)
                log.stream().takeWhile(line -> line.vote().term() < vote.term()).count();
        List<String> steps = new ArrayList<>(List.of(receipt.quoted()));
        log.stream()
                .skip(Math.max(0, before - 1))
                .map(Line::quoted)
                .distinct()
                .limit(2)
                .forEach(steps::add);
        report(
                NEVER_CAST,
                receipt.node() + " counted a vote of " + lines.name(vote.voter()) + " in term " + vote.term()
                        + ", which by its own log that member never cast.",
                steps,
                receipt.node(),
                latest(receipt));
    }

    private void report(String kind, String summary, List<String> steps, String node, long nanos) {
        Anomaly anomaly =
                new Anomaly(kind, summary, null, List.of(), steps).at(lines.isNode(node) ? List.of(node) : List.of());
        ruling.anomaly(nanos == Long.MAX_VALUE ? anomaly : anomaly.after(new Prelude(nanos, List.of())));
    }
}
