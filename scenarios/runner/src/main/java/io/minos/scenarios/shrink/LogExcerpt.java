package io.minos.scenarios.shrink;

import io.minos.checker.check.profile.LineKind;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.index.NodeExit;
import io.minos.checker.measure.liveness.RecoveryCheck;
import io.minos.checker.measure.logs.DatedEntry;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Origin;
import io.minos.checker.verdict.Prelude;
import io.minos.scenarios.logs.RunLogs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the log entries that are rare near the cause of a violation.
 *
 * <p>An entry weighs less the more often its node logs the like, the more other nodes do, and the more passing runs
 * have it. Passing runs rule nothing out, because a run that misses a race logs nearly the same. Faults and heals
 * divide the time into periods, and each choice lowers the weight of its period, so that every step gets its lines.
 *
 * <p>What a node recovers at a restart, and a change of its role, are never rare, and are quoted all the same.
 */
final class LogExcerpt {
    static final int TEMPLATES_MAX = 5_000;

    private static final int ENTRIES_MAX = 24;
    private static final int RARE_ENTRIES_MIN = 12;
    private static final int RECOVERY_ENTRIES_MAX = 5;
    private static final int ROLE_ENTRIES_MAX = 8;
    private static final Pattern RECOVERY =
            Pattern.compile("(?i)\\b(?:replay|recover|restor|redo\\b|repair|truncat|discard|corrupt|torn\\b|loaded)");
    private static final Pattern ROLE = Pattern.compile("(?i)\\b(?:step(?:s|ped|ping)? down|elected|promoted|demoted"
            + "|bec(?:ame|omes?|oming) (?:the |a )?(?:leader|follower|primary|master|replica))\\b");
    private static final int ENTRIES_BEFORE_CRASH = 4;
    private static final long BEFORE_CRASH_NANOS = 3_000_000_000L;
    private static final double WEIGHT_MIN = 0.2;
    private static final double ALL_OTHER_NODES_DISCOUNT = 0.9;
    private static final double ALL_PASSING_RUNS_DISCOUNT = 0.4;
    private static final double BYSTANDER_WEIGHT = 0.3;
    private static final double DECAY_IN_PERIOD = 0.88;
    private static final long BEFORE_NANOS = 500_000_000;
    /** The clocks of a log and of the history agree only to some tenths of a second. */
    private static final long AFTER_NANOS = 300_000_000;

    /** @param fromNanos when the period begins on this node */
    private record Period(String node, long fromNanos) {}

    private record Candidate(Period period, String template, DatedEntry entry) {}

    private final FailingRun run;
    private final EventSequence sequence;
    private final LogFormat format;
    private final long fromNanos;
    private final long untilNanos;
    /** For each node, how often it logged each template. */
    private final Map<String, Map<String, Integer>> counts = new LinkedHashMap<>();
    /** The templates of a cluster that starts. */
    private final Set<String> beforeLoad = new HashSet<>();

    private final List<Candidate> candidates = new ArrayList<>();
    private final List<Candidate> recoveries = new ArrayList<>();
    private final List<Candidate> roleChanges = new ArrayList<>();

    /** Reads the logs of the run. */
    LogExcerpt(FailingRun run) {
        this.run = run;
        this.sequence = new EventSequence(run);
        this.format = run.profile().logs();
        this.fromNanos = Math.max(run.events().loadNanos(), sequence.firstNanos() - BEFORE_NANOS);
        this.untilNanos = onsetNanos(run).orElse(sequence.seenNanos()) + AFTER_NANOS;
        logsIn(run.directory()).forEach(this::read);
    }

    /** An outage is seen a minute after it began, and what the nodes log meanwhile is only its echo. */
    private static Optional<Long> onsetNanos(FailingRun run) {
        if (!run.check().check().equals(RecoveryCheck.NAME)) return Optional.empty();
        return Optional.ofNullable(run.example().prelude())
                .map(Prelude::origin)
                .map(Origin::wrongNanos)
                .or(() -> run.events().phaseNanos("done").stream().boxed().findFirst());
    }

    static Map<String, Supplier<Stream<String>>> logsIn(Path directory) {
        try {
            return RunLogs.in(directory);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read(String node, Supplier<Stream<String>> log) {
        TreeSet<Long> periods = new TreeSet<>(Set.of(DatedEntry.NO_TIME));
        faultsOf(node).forEach(fault -> {
            periods.add(fault.injectedNanos());
            run.events().faultNanos(F.FAULT_HEAL, fault.id()).ifPresent(periods::add);
        });
        Map<String, Integer> own = counts.computeIfAbsent(node, absent -> new HashMap<>());
        Map<String, Candidate> latest = new HashMap<>();
        LongPredicate isRecovering = recovering(node);
        Map<String, Candidate> recovery = new LinkedHashMap<>();
        DatedEntry.read(log, run.events().clock(node), entry -> {
            String template = entry.template();
            var candidate = new Candidate(new Period(node, periods.floor(entry.nanos())), template, entry);
            if (changesRole(entry)) {
                roleChanges.add(candidate);
            } else if (isRecovering.test(entry.nanos()) && recovery.size() < TEMPLATES_MAX) {
                recovery.putIfAbsent(template, candidate);
            }
            boolean isNear =
                    entry.nanos() == DatedEntry.NO_TIME || (entry.nanos() >= fromNanos && entry.nanos() <= untilNanos);
            // Entries near the cause have room of their own, however much was logged before them.
            if (own.size() >= (isNear ? 2 : 1) * TEMPLATES_MAX && !own.containsKey(template)) {
                return;
            }
            own.merge(template, 1, Integer::sum);
            if (isNear) {
                latest.merge(template, candidate, (first, next) -> first.period.equals(next.period) ? first : next);
            } else if (entry.nanos() < run.events().loadNanos()) {
                beforeLoad.add(template);
            }
        });
        // A store that says much as it starts is quoted for what it says about its data.
        recovery.values().stream()
                .sorted(Comparator.comparing(
                        each -> !RECOVERY.matcher(each.entry.text()).find()))
                .limit(RECOVERY_ENTRIES_MAX)
                .forEach(recoveries::add);
        // In a log with timestamps, what precedes them is a banner.
        boolean hasTimes = latest.values().stream().anyMatch(each -> each.entry.nanos() != DatedEntry.NO_TIME);
        latest.values().stream()
                .filter(each -> !hasTimes || each.entry.nanos() != DatedEntry.NO_TIME)
                .sorted(Comparator.comparingInt(each -> each.entry.number()))
                .forEach(candidates::add);
    }

    /** Tests for the time from the node's last start before the violation until the node serves. */
    private LongPredicate recovering(String node) {
        Optional<Event> start = sequence.starts().stream()
                .filter(note -> RunEvents.text(note, "node").equals(node) && note.timeNanos() <= sequence.seenNanos())
                .max(Comparator.comparingLong(Event::index));
        if (start.isEmpty()) return nanos -> false;
        // A process may log before its start is noted, but not before the last one has ended.
        long from = run.events().index().exits(node).stream()
                .filter(exit -> exit.index() < start.get().index())
                .mapToLong(NodeExit::nanos)
                .reduce(start.get().timeNanos() - BEFORE_NANOS, Math::max);
        long until = Math.min(untilNanos, run.events().servingNanos(start.get()).orElse(untilNanos));
        return nanos -> nanos > from && nanos <= until;
    }

    private boolean changesRole(DatedEntry entry) {
        return entry.nanos() >= Math.max(fromNanos, sequence.rightNanos() - AFTER_NANOS)
                && entry.nanos() <= untilNanos - AFTER_NANOS
                && (ROLE.matcher(entry.text()).find() || format.is(LineKind.ELECTED, entry.text()));
    }

    private Stream<FaultRecord> faultsOf(String node) {
        return run.injected().stream()
                .filter(fault -> fault.target().contains(node) && fault.injectedNanos() <= untilNanos);
    }

    /** Returns the chosen entries of each node that has any, in the order of its log. */
    Map<String, List<LogEntry>> entries(PassingLogs passing) {
        Map<Candidate, Double> weights = new LinkedHashMap<>();
        candidates.forEach(each -> weights.put(each, weight(each, passing)));
        weights.values().removeIf(weight -> weight < WEIGHT_MIN);
        List<Candidate> chosen = run.events().index().exits().stream()
                .filter(exit -> !exit.isOrderly())
                .flatMap(exit -> lastBefore(exit, weights.keySet()))
                .distinct()
                .limit(ENTRIES_MAX / 3)
                .collect(Collectors.toCollection(ArrayList::new));
        roleChanges.stream()
                .sorted(Comparator.comparingLong(each -> each.entry.nanos()))
                .skip(Math.max(0, roleChanges.size() - ROLE_ENTRIES_MAX))
                .forEach(chosen::add);
        chosen.addAll(recoveries);
        chosen.forEach(weights::remove);
        int limit = Math.max(ENTRIES_MAX, chosen.size() + RARE_ENTRIES_MIN);
        while (chosen.size() < limit && !weights.isEmpty()) {
            // Of equal entries this takes the first, which is the nearest to the fault.
            Candidate best = Collections.max(weights.entrySet(), Map.Entry.comparingByValue())
                    .getKey();
            chosen.add(best);
            weights.keySet().removeIf(each -> each.template.equals(best.template));
            weights.replaceAll((each, weight) -> each.period.equals(best.period) ? weight * DECAY_IN_PERIOD : weight);
        }
        return chosen.stream()
                .distinct()
                .sorted(Comparator.comparingInt(each -> each.entry.number()))
                .collect(Collectors.groupingBy(
                        each -> each.period.node,
                        TreeMap::new,
                        Collectors.mapping(
                                each -> new LogEntry(each.entry.nanos(), each.entry.text()), Collectors.toList())));
    }

    /** Returns the last rare entries before a crash, which say what it has interrupted. */
    private static Stream<Candidate> lastBefore(NodeExit exit, Set<Candidate> rare) {
        List<Candidate> before = rare.stream()
                .filter(each -> each.period.node.equals(exit.node())
                        && each.entry.nanos() <= exit.nanos()
                        && each.entry.nanos() >= exit.nanos() - BEFORE_CRASH_NANOS)
                .toList();
        return before.stream().skip(Math.max(0, before.size() - ENTRIES_BEFORE_CRASH));
    }

    private double weight(Candidate candidate, PassingLogs passing) {
        String node = candidate.period.node;
        if (beforeLoad.contains(candidate.template)) {
            return 0;
        }
        long others = counts.values().stream()
                        .filter(log -> log.containsKey(candidate.template))
                        .count()
                - 1;
        boolean isInvolved = faultsOf(node).findAny().isPresent()
                || run.culprit().filter(node::equals).isPresent();
        return level(candidate.entry)
                * (isInvolved ? 1 : BYSTANDER_WEIGHT)
                * (1 - ALL_OTHER_NODES_DISCOUNT * Math.sqrt((double) others / Math.max(1, counts.size() - 1)))
                * (1 - ALL_PASSING_RUNS_DISCOUNT * passing.share(candidate.template))
                / Math.sqrt(counts.get(node).get(candidate.template));
    }

    private static double level(DatedEntry entry) {
        return switch (entry.level()) {
            case ERROR -> 4;
            case WARNING -> 1.2;
            case DEBUG -> 0.3;
            case INFO, NONE -> 1;
        };
    }
}
