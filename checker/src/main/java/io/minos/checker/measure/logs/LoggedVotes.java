package io.minos.checker.measure.logs;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.check.excuse.ExcuseEngine;
import io.minos.checker.check.facts.RaftLogs;
import io.minos.checker.history.History;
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
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks in the nodes' own logs that a member votes once in a term and remembers that vote (Raft figure 2). A member
 * logs a vote before it writes it, so a crash may undo a vote unless another member has received it.
 */
final class LoggedVotes {
    static final String VOTED_TWICE = "voted-twice";
    static final String VOTE_FORGOTTEN = "vote-forgotten";
    static final String TERM_FORGOTTEN = "term-forgotten";

    private final ElectionLines lines;
    private final Ruling ruling;
    private final boolean durable;
    private final ExcuseEngine engine;
    private final List<Excuse> excuses = new ArrayList<>();
    private final Set<Vote> doubled = new HashSet<>();
    private final CountedVotes counted;

    LoggedVotes(ElectionLines lines, History history, Ruling ruling) {
        this.lines = lines;
        this.ruling = ruling;
        durable = Guarantees.of(history).durable();
        engine = new ExcuseEngine(history);
        counted = new CountedVotes(lines, history, ruling);
    }

    /** Reports the violations, and returns the number of votes that were logged. */
    long check() {
        lines.members().forEach(this::check);
        excuses.addAll(counted.check(doubled));
        Excuse.record(excuses, ruling);
        return lines.members().stream()
                .flatMap(List::stream)
                .filter(line -> line.kind() == Kind.CASTS)
                .count();
    }

    private void check(List<Line> log) {
        // If a vote was cast again after a crash, only the last attempt need have reached the disk.
        Map<Vote, Integer> lastCast = new HashMap<>();
        for (int i = 0; i < log.size(); i++) {
            if (log.get(i).kind() == Kind.CASTS) lastCast.put(log.get(i).vote(), i);
        }
        Line onDisk = null;
        Line binding = null;
        Line restart = null;
        for (int i = 0; i < log.size(); i++) {
            Line line = log.get(i);
            if (line.kind() == Kind.STARTS) {
                binding = durable && onDisk != null && !isExcused(line) ? onDisk : null;
                restart = line;
            }
            if (binding != null) compare(binding, restart, line);
            if (line.kind() == Kind.CASTS) {
                binding = line;
                restart = null;
                boolean received = lastCast.getOrDefault(line.vote(), i) == i
                        && lines.receipt(line.vote()).isPresent();
                if (received) onDisk = line;
            }
        }
    }

    private boolean isExcused(Line start) {
        Optional<Excuse> excuse =
                engine.forVotes(start.node(), start.text(), start.nanos().orElse(Long.MAX_VALUE));
        excuse.ifPresent(excuses::add);
        return excuse.isPresent();
    }

    /** @param restart the member's last start, if that came after the vote */
    private void compare(Line cast, @Nullable Line restart, Line later) {
        Vote vote = cast.vote();
        Vote now = later.vote();
        String when = restart == null ? "later" : "after a restart";
        if (later.kind() == Kind.STARTS) {
            if (now.term() < vote.term()) {
                report(TERM_FORGOTTEN, "restarted in term " + now.term(), cast, restart, later);
            }
        } else if (now.term() == vote.term() && !now.equals(vote)) {
            if (now.candidate().equals(RaftLogs.NOBODY)) {
                report(VOTE_FORGOTTEN, "had no vote in that term " + when, cast, restart, later);
            } else {
                doubled.add(vote);
                report(VOTED_TWICE, "for " + candidate(now) + " " + when, cast, restart, later);
            }
        }
    }

    private void report(String kind, String then, Line cast, @Nullable Line restart, Line later) {
        Vote vote = cast.vote();
        List<String> steps = new ArrayList<>(List.of(cast.quoted()));
        lines.receipt(vote).ifPresent(steps::add);
        Optional.ofNullable(restart)
                .filter(start -> !start.equals(later))
                .map(Line::quoted)
                .ifPresent(steps::add);
        steps.add(later.quoted());
        String summary =
                cast.node() + " voted for " + candidate(vote) + " in term " + vote.term() + ", and " + then + ".";
        Anomaly anomaly = new Anomaly(kind, summary, null, List.of(), steps).at(List.of(cast.node()));
        boolean isDated = later.nanos().isPresent();
        ruling.anomaly(isDated ? anomaly.after(new Prelude(later.nanos().getAsLong(), List.of())) : anomaly);
    }

    private String candidate(Vote vote) {
        return vote.isForItself() ? "itself" : lines.name(vote.candidate());
    }
}
