package io.minos.scenarios.shrink;

import io.minos.checker.check.profile.StateSign;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.measure.state.GeneralState;
import io.minos.checker.measure.state.StateVisits;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.nemesis.fault.definition.CrashParameters;
import io.minos.reports.Reports;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.scenario.section.StormTable;
import io.minos.scenarios.shrink.episode.FaultTimeline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the {@link FaultTimeline} of a failing run from its history and its nodes' logs. */
final class RunTimeline {
    private static final String ELECTED = GeneralState.JUST_ELECTED.text();
    private static final Set<String> OF_ELECTIONS = Set.of(ELECTED, GeneralState.JUST_DEPOSED.text());
    private static final int LAG_WRITES_MIN = 30;
    private static final int LAG_WRITES_MAX = 1_100;

    private final FailingRun run;
    private final FailingRun.Onset onset;
    private final Map<String, StateSign> signs;
    private final List<FaultTimeline.Visit> visits = new ArrayList<>();
    private final NavigableMap<Long, String> leaders = new TreeMap<>();

    private RunTimeline(FailingRun run) {
        this.run = run;
        onset = run.onset();
        signs = run.profile().states(run.fact("target"), run.fact("targetVersion"));
    }

    static FaultTimeline of(FailingRun run) {
        return new RunTimeline(run).read();
    }

    private FaultTimeline read() {
        readLogs();
        // A log dates an election more exactly than Minos's polls do.
        if (leaders.isEmpty()) {
            run.judgement()
                    .availability()
                    .leaderChanges()
                    .forEach(change -> leaders.put(change.timeNanos(), run.renamed(change.node())));
        }
        List<Long> writes = new ArrayList<>();
        HistoryReader.forEachOperation(run.directory().resolve(Reports.HISTORY), operation -> {
            if (operation.ok() && !operation.action().readOnly()) writes.add(operation.completedNanos());
        });
        Map<String, String> flags = run.scenario().cluster().flags();
        long lag = signs.values().stream()
                .flatMap(sign -> sign.cause().stream())
                .flatMapToLong(cause -> cause.writesWith(flags).stream())
                .filter(count -> count <= LAG_WRITES_MAX)
                .max()
                .orElse(0);
        return new FaultTimeline(
                run.events().index().header().nodes().stream().map(run::renamed).toList(),
                run.planned()
                        .filter(fault -> fault.injectedNanos() <= onset.wrongNanos())
                        .flatMap(this::fault)
                        .toList(),
                visits,
                leaders,
                writes,
                onset.rightNanos(),
                GuaranteeBounds.program(run.scenario().cluster().target())
                        .flatMap(program -> program.electionTimeout(flags))
                        .orElse(StormTable.USUAL_ELECTION),
                (int) lag + LAG_WRITES_MIN);
    }

    private void readLogs() {
        if (signs.isEmpty()) return;
        History notes = run.events().history();
        try {
            RunLogs.in(run.directory())
                    .forEach((node, log) -> StateVisits.of(notes, node, log, signs)
                            .forEach((situation, times) -> add(situation, node, times)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void add(String situation, String node, NavigableMap<Long, Long> times) {
        if (!signs.containsKey(situation)) return;
        if (situation.equals(ELECTED)) times.keySet().forEach(nanos -> leaders.put(nanos, node));
        if (OF_ELECTIONS.contains(situation)) return;
        times.forEach((began, ended) -> visits.add(new FaultTimeline.Visit(situation, node, began, ended)));
    }

    private Stream<FaultTimeline.Fault> fault(FaultRecord fault) {
        long endedNanos = run.events()
                .faultNanos(F.FAULT_HEAL, fault.id())
                .orElse(run.events().lastNanos());
        return run.injection(fault).map(injection -> {
            Map<String, String> parameters = new TreeMap<>(injection.parameters());
            run.events()
                    .notes(CrashParameters.DRAWN)
                    .filter(note -> RunEvents.text(note, "id").equals(fault.id()))
                    .filter(note -> injection.kind().parameters().contains(CrashParameters.STATE))
                    .findFirst()
                    .ifPresent(note -> parameters.put(CrashParameters.STATE.name(), RunEvents.text(note, "state")));
            return new FaultTimeline.Fault(
                    injection.kind(),
                    parameters,
                    injection.targets(),
                    Math.min(fault.effectNanos(), endedNanos),
                    endedNanos);
        });
    }
}
