package io.minos.scenarios.launch;

import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.scenario.section.StorePace;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a store's pace from the history of a hunt's first run. */
final class PaceMeasurement {
    private static final long WINDOW_NANOS = Duration.ofMillis(500).toNanos();

    private PaceMeasurement() {}

    static StorePace of(History history, int clients) {
        List<Operation> answered =
                history.operations().stream().filter(Operation::ok).toList();
        long busiest = answered.stream()
                .filter(Operation::ofLoad)
                .collect(Collectors.groupingBy(one -> one.completedNanos() / WINDOW_NANOS, Collectors.counting()))
                .values()
                .stream()
                .max(Long::compare)
                .orElse(0L);
        // The clients connect one after the other, and the first request waits for the last of them.
        long loadNanos = history.events()
                .get((int) history.phaseIndex(Phase.LOAD.text()).orElse(0))
                .timeNanos();
        long connectNanos = history.operations().stream()
                .filter(Operation::ofLoad)
                .mapToLong(one -> one.invokedNanos() - loadNanos)
                .filter(nanos -> nanos > 0)
                .findFirst()
                .orElse(0);
        return new StorePace(
                busiest * TimeUnit.SECONDS.toNanos(1) / WINDOW_NANOS,
                electionMillis(history, answered),
                faults(history, FaultKind.KILL)
                        .mapToLong(kill -> millisUntilFirst(
                                answered,
                                kill.inForceNanos() + kill.heldNanos(),
                                one -> one.node() != null && kill.targets().contains(one.node())))
                        .max()
                        .orElse(0),
                TimeUnit.NANOSECONDS.toMillis(connectNanos) / clients);
    }

    /** A pause that the store has not outlived leaves its election unknown. */
    private static long electionMillis(History history, List<Operation> answered) {
        LongSummaryStatistics outages = faults(history, FaultKind.PAUSE)
                .mapToLong(pause -> millisUntilFirst(
                        answered,
                        pause.inForceNanos(),
                        one -> !one.action().readOnly()
                                && one.completedNanos() - pause.inForceNanos() < pause.heldNanos()))
                .summaryStatistics();
        return outages.getCount() == 0 || outages.getMin() == 0 ? 0 : outages.getMax();
    }

    /** The faults of a storm, which follows the episode, overlap and so measure nothing. */
    private static Stream<RecordedFault> faults(History history, FaultKind kind) {
        long endNanos = PlayedEpisode.of(history).stream()
                .mapToLong(PlayedEpisode::endedNanos)
                .min()
                .orElse(Long.MAX_VALUE);
        return EventIndex.of(history).faults().stream()
                .filter(fault -> fault.inForceNanos() < endNanos)
                .filter(fault -> fault.record().kind().equals(kind.text())
                        && fault.record().effective());
    }

    /** Returns 0 if no such operation began after this time. */
    private static long millisUntilFirst(List<Operation> answered, long nanos, Predicate<Operation> wanted) {
        return answered.stream()
                .filter(one -> one.invokedNanos() > nanos)
                .filter(wanted)
                .mapToLong(one -> Math.max(1, TimeUnit.NANOSECONDS.toMillis(one.completedNanos() - nanos)))
                .min()
                .orElse(0);
    }

    static String sentence(StorePace pace) {
        return "The store served " + Quantity.of(pace.throughput(), "operation") + " a second"
                + (pace.electionMillis() == 0 ? "" : ", took writes " + pace.electionMillis() + " ms after a pause")
                + (pace.restartMillis() == 0 ? "" : ", restarted in " + pace.restartMillis() + " ms")
                + ", and took " + pace.connectMillis() + " ms for each new client.";
    }
}
