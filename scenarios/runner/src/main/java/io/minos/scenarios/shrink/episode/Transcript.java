package io.minos.scenarios.shrink.episode;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import io.minos.scenarios.shrink.episode.FaultTimeline.Fault;
import io.minos.scenarios.shrink.episode.FaultTimeline.Visit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Writes some faults of a run as the steps of an episode. Another run has other leaders and other timing, so a node
 * becomes its role, an election or a situation becomes a sign to wait for, and a lag becomes a number of writes.
 */
public final class Transcript {
    private static final List<Integer> LENGTHS = List.of(1, 2, 3, 5, 9, 16);
    /** The cause may lie before the last observation that was right, as with a damaged file that is read later. */
    private static final int EARLIER_ENDS = 3;

    private static final int ENDS_MAX = 10;
    private static final double CHANCE = 0.3;
    private static final long WAIT_MIN_NANOS = Duration.ofMillis(3).toNanos();
    /** The first fault of a kind stays for its probes, which is no part of the cause. */
    private static final int WAIT_ELECTIONS_MAX = 4;

    private record Event(long nanos, Runnable transcription) {}

    private final FaultTimeline run;
    private final List<Fault> window;
    private final List<EpisodeStep> steps = new ArrayList<>();
    /** The node that the steps call {@code node} at this point. */
    private String node;

    private long nanos;

    private Transcript(FaultTimeline run, List<Fault> window) {
        this.run = run;
        this.window = window;
        Fault first = window.get(0);
        nanos = first.beganNanos();
        node = run.leaderAt(nanos)
                .filter(first.targets()::contains)
                .orElse(first.targets().get(0));
    }

    /** Returns short sequences of the faults before the violation. Those that end near its onset are the likeliest. */
    public static List<Suggestion> of(FaultTimeline run) {
        List<Fault> all = run.faults().stream()
                .filter(fault -> !fault.targets().isEmpty())
                .toList();
        List<Fault> acting = all.stream().filter(fault -> !fault.isCondition()).toList();
        List<Fault> faults = acting.isEmpty() ? all : acting;
        int onset = (int) faults.stream()
                .takeWhile(fault -> fault.endedNanos() < run.rightNanos())
                .count();
        // A lost write has its cause right after the last good observation, and a stale read right before the bad one.
        List<Integer> ends = IntStream.range(Math.max(0, onset - EARLIER_ENDS), faults.size())
                .boxed()
                .sorted(Comparator.comparingInt(end -> Math.min(Math.abs(end - onset), faults.size() - 1 - end)))
                .limit(ENDS_MAX)
                .toList();
        List<Suggestion> suggestions = new ArrayList<>();
        for (int rank = 0; rank < ends.size(); rank++) {
            int end = ends.get(rank) + 1;
            for (int length : LENGTHS) {
                if (length > 5 && rank > 1) break;
                suggestions.add(new Suggestion(
                        "as it happened",
                        new Transcript(run, faults.subList(Math.max(0, end - length), end)).episode(),
                        CHANCE * Math.pow(0.85, rank)));
            }
        }
        return suggestions;
    }

    private Episode episode() {
        Target first = !run.hasRoles() || !run.nodes().contains(node)
                ? new Target.Named(List.of(node))
                : leads(node) ? new Target.Leader() : new Target.Follower();
        long endNanos = window.stream().mapToLong(Fault::endedNanos).max().orElseThrow();
        run.faults().stream()
                .filter(fault -> fault.isCondition()
                        && !window.contains(fault)
                        && fault.beganNanos() < endNanos
                        && fault.endedNanos() > nanos)
                .max(Fault.BY_LENGTH)
                .ifPresent(condition -> steps.add(Steps.inject(condition, role(condition.targets()))));
        List<Event> events = new ArrayList<>();
        for (Fault fault : window) {
            events.add(new Event(fault.beganNanos(), () -> inject(fault)));
            events.add(new Event(fault.endedNanos(), () -> heal(fault)));
        }
        run.leaders()
                .subMap(nanos, false, endNanos, false)
                .forEach((at, leader) -> events.add(new Event(at, () -> elect(leader, at))));
        events.sort(Comparator.comparingLong(Event::nanos));
        events.forEach(event -> event.transcription().run());
        return Steps.episode(first, steps);
    }

    private void inject(Fault fault) {
        run.visits().stream()
                .filter(visit -> fault.targets().equals(List.of(visit.node()))
                        && visit.beganNanos() <= fault.beganNanos()
                        && fault.beganNanos() <= visit.endedNanos())
                .filter(visit -> visit.beganNanos() >= nanos || fault.equals(window.get(0)))
                .max(Comparator.comparingLong(Visit::beganNanos))
                .ifPresent(visit -> {
                    steps.add(Steps.situation(visit.situation(), run));
                    node = visit.node();
                    // A situation that the fault has cut short may be much briefer in another run.
                    boolean isCut = fault.kind().definition().has(FaultTrait.ENDS_PROCESS)
                            && visit.endedNanos() <= fault.endedNanos();
                    nanos = isCut ? fault.beganNanos() : visit.beganNanos();
                });
        passUntil(fault.beganNanos());
        steps.add(Steps.inject(fault, role(fault.targets())));
    }

    private void heal(Fault fault) {
        passUntil(fault.endedNanos());
        steps.add(Steps.heal(fault));
    }

    /** An election is awaited only if one of these faults has taken the last leader away. */
    private void elect(String leader, long at) {
        Optional<String> deposed = run.leaderAt(at - 1)
                .filter(old -> window.stream()
                        .anyMatch(fault -> fault.targets().contains(old)
                                && fault.beganNanos() < at
                                && fault.beganNanos() >= lastElection(at)));
        if (deposed.isEmpty()) return;
        boolean isOfPeer = deposed.get().equals(node) && !leader.equals(node);
        steps.add(Steps.election(isOfPeer ? Episode.PEERS : new Target.All(), run));
        node = leader;
        nanos = at;
    }

    private long lastElection(long before) {
        return Optional.ofNullable(run.leaders().lowerKey(before)).orElse(0L);
    }

    /** While a node is away, the writes that it misses matter, and otherwise the time. */
    private void passUntil(long endNanos) {
        int writes = run.writesBetween(nanos, endNanos);
        boolean isAway = window.stream().anyMatch(fault -> fault.isOutage() && fault.isInForceAt(endNanos - 1));
        Duration longest = run.elections(
                window.stream().anyMatch(fault -> fault.isInForceAt(endNanos - 1)) ? WAIT_ELECTIONS_MAX : 1);
        if (isAway && writes > 1) {
            steps.add(Steps.writes(Math.min(writes, 2 * run.lagWrites()), run));
        } else if (endNanos - nanos >= WAIT_MIN_NANOS) {
            steps.add(Steps.wait(Collections.min(List.of(longest, Duration.ofNanos(endNanos - nanos)))));
        }
        nanos = endNanos;
    }

    private boolean leads(String one) {
        return run.leaderAt(nanos).filter(one::equals).isPresent();
    }

    /** Without a leader, the names of the nodes are all that is known of their roles. */
    private Target role(List<String> targets) {
        int size = run.nodes().size();
        if (targets.equals(List.of(node))) {
            return Episode.NODE;
        } else if (targets.size() == size && targets.containsAll(run.nodes())) {
            return new Target.All();
        } else if (!run.hasRoles() || !run.nodes().containsAll(targets)) {
            return new Target.Named(targets);
        } else if (targets.size() == 1) {
            return leads(targets.get(0)) ? new Target.Leader() : leads(node) ? Episode.PEER : new Target.Follower();
        } else if (targets.size() == size - 1 && !targets.contains(node)) {
            return Episode.PEERS;
        }
        return Target.parse(
                targets.size() == 2 && targets.stream().anyMatch(this::leads)
                        ? "leader-and-follower"
                        : 2 * targets.size() > size ? "majority" : "minority");
    }
}
