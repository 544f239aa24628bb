package io.minos.scenarios.sweep;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.ObjectAction;
import io.minos.checker.history.index.ExitFacts;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.registry.CheckSelection;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultJournal;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.reports.Reports;
import io.minos.scenarios.cluster.ProcessIds;
import io.minos.scenarios.run.load.Phase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The history of a recorded run or recovery up to a crash, which the recovery from that crash continues. */
final class CutHistory {
    private static final int BY_SIGKILL = 137;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final History whole;
    private final long timeNanos;
    private final List<Event> events;

    /** @param timeNanos of the crash, on the history's clock */
    CutHistory(History whole, long timeNanos) {
        this.whole = whole;
        this.timeNanos = timeNanos;
        events = new ArrayList<>(whole.events().stream()
                .takeWhile(event -> event.timeNanos() < timeNanos)
                .toList());
    }

    /** Returns the operations that may have taken effect. A bank counts only if it is known to be open. */
    List<Action> actions() {
        return History.of(events).operations().stream()
                .filter(operation -> !operation.failed())
                .filter(operation -> operation.ok() || !(operation.action() instanceof ObjectAction.OpenAccounts))
                .map(operation -> operation.action())
                .toList();
    }

    /** Returns names that no client of the recorded run has had. */
    ProcessIds unusedIds() {
        long last = events.stream()
                .map(Event::process)
                .filter(process -> Character.isDigit(process.charAt(0)))
                .mapToLong(Long::parseLong)
                .max()
                .orElse(0);
        var ids = new ProcessIds();
        for (long id = 0; id <= last; id++) {
            ids.next();
        }
        return ids;
    }

    /** Writes the history up to the crash, which ends every fault, process and request. */
    HistoryWriter write(Path directory, ClusterCrash crash) throws IOException {
        ObjectNode run = whole.run().deepCopy();
        run.remove(CheckSelection.PLANNED_FAULTS);
        run.put(RunHeader.CRASH_STATE, true);
        long firstNanos = run.path(RunHeader.CRASH_POINT).path("nanos").asLong(timeNanos);
        run.set(
                RunHeader.CRASH_POINT,
                JSON.<ObjectNode>valueToTree(crash.aim().written()).put("nanos", firstNanos));
        // The timestamps of the nodes' new logs are matched with the history's clock by this time.
        run.put("started", Instant.now().minusNanos(timeNanos).toString());
        events.set(0, new Event(0, 0, Event.RUNNER, null, Event.Type.INFO, F.RUN, run, null, null));
        HistoryWriter writer = HistoryWriter.continuing(directory.resolve(Reports.HISTORY), events, timeNanos);
        var journal = new FaultJournal(writer);
        Map<String, List<Evidence>> faults = inject(journal, crash, directory.resolve("commands"));
        lastOf(event -> event.f().equals(F.NODE_STATE), event -> field(event, "node"))
                .filter(event -> !field(event, "state").equals("exited"))
                .forEach(event -> writer.record(
                        Event.RUNNER,
                        null,
                        Event.Type.INFO,
                        F.NODE_STATE,
                        ExitFacts.of(true, BY_SIGKILL).writeTo(run.objectNode().put("node", field(event, "node"))),
                        null,
                        null));
        faults.forEach(journal::active);
        lastOf(event -> true, Event::process)
                .filter(event -> event.type() == Event.Type.INVOKE)
                .forEach(event -> writer.record(
                        event.process(), event.node(), Event.Type.INFO, event.f(), event.said(), "crash", null));
        lastOf(event -> List.of(F.FAULT_INJECT, F.FAULT_HEALED).contains(event.f()), event -> field(event, "id"))
                .filter(event -> event.f().equals(F.FAULT_INJECT))
                .forEach(event -> faults.put(field(event, "id"), List.of()));
        if (crash.first().isEmpty()) Phase.HEAL.record(writer);
        faults.forEach((id, evidence) -> {
            journal.healing(id);
            journal.healed(
                    id, evidence.isEmpty() ? List.of(Evidence.note("crash", "it ended the fault")) : List.of(), true);
        });
        return writer;
    }

    private static Map<String, List<Evidence>> inject(FaultJournal journal, ClusterCrash crash, Path commands)
            throws IOException {
        Map<String, List<Evidence>> faults = new LinkedHashMap<>();
        // A report names the last fault before a violation, which should be the power cut.
        for (FaultKind kind : List.of(FaultKind.KILL, FaultKind.POWER_CUT)) {
            boolean cutsPower = kind == FaultKind.POWER_CUT;
            String id = (crash.first().isPresent() ? "second-" : "") + (cutsPower ? "crash" : "stop");
            List<String> nodes = crash.disks().keySet().stream()
                    .filter(node -> crash.powerless().contains(node) == cutsPower)
                    .toList();
            List<Evidence> evidence = new ArrayList<>();
            for (String node : nodes) {
                evidence.add(Evidence.proof("disk", crash.disk(node).describe(id, node, commands))
                        .stating(crash.disk(node).facts(node)));
            }
            evidence.add(
                    Evidence.note("moment", (crash.first().isPresent() ? "in the recovery, " : "") + crash.moment()));
            if (!nodes.isEmpty()) {
                journal.injecting(id, FaultSpec.of(kind, new Target.Named(nodes)), nodes);
                faults.put(id, evidence);
            }
        }
        return faults;
    }

    /** Returns the last of the selected events for each key. */
    private Stream<Event> lastOf(Predicate<Event> selected, Function<Event, String> key) {
        Map<String, Event> last = new LinkedHashMap<>();
        events.stream().filter(selected).forEach(event -> last.put(key.apply(event), event));
        return last.values().stream();
    }

    private static String field(Event event, String name) {
        return Objects.requireNonNull(event.value()).path(name).asText();
    }
}
