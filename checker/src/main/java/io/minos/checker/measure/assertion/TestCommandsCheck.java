package io.minos.checker.measure.assertion;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.history.CustomAction;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Prelude;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Checks that the test commands ended well, and that they did enough for their silence to mean something. */
public final class TestCommandsCheck implements Check {
    /** The field of the run event with the names of all commands in the directory. */
    public static final String COMMANDS = "testCommands";
    /** The note on the commands' connections, with the two fields below. Older runs have none. */
    public static final String TRAFFIC = "command-traffic";
    /** Whether the connections pass through Minos. */
    public static final String RELAYED = "relayed";
    /** Whether a node has responded to a driver. */
    public static final String RESPONDED = "responded";
    /** The error of a command that has ended by itself with a status other than 0. */
    public static final String NONZERO_EXIT = "nonzero-exit";

    private static final AnomalyKind FAILED = new AnomalyKind(
            "failed-command",
            "Failed test command",
            "a test command exits with an error",
            "Every test command exits with status 0.");

    @Override
    public String name() {
        return F.TEST_COMMANDS;
    }

    @Override
    public boolean concerns(History history) {
        return history.run().has(COMMANDS);
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling =
                new Ruling(name(), "The test commands succeed, run under faults, and assert something.", history);
        String nonzeroExit =
                history.run().path(TestCommandsWorkload.NONZERO_EXIT).asText();
        List<Operation> all = history.operations(CustomAction.class).stream()
                .filter(operation ->
                        ((CustomAction) operation.action()).workload().equals(name()))
                .toList();
        Map<String, List<Operation>> byName = all.stream()
                .collect(Collectors.groupingBy(TestCommandsCheck::command, LinkedHashMap::new, Collectors.toList()));
        byName.forEach((command, runs) -> checkEndings(command, runs, nonzeroExit, ruling));
        List<String> unused = history.run()
                .path(COMMANDS)
                .valueStream()
                .map(JsonNode::asText)
                .filter(command -> !byName.containsKey(command))
                .toList();
        unused.stream()
                .filter(command -> !CommandRole.isOfLoad(command) && !CommandRole.FIRST.includes(command))
                .forEach(command -> ruling.doubt(command + " did not run"));
        String underFaults = checkLoad(history, all, ruling);
        if (!nonzeroExit.equals("invalid")
                && history.notes(F.ASSERTION).stream()
                        .map(AssertionNote::of)
                        .noneMatch(note -> note.isMet() && note.source().startsWith(name() + "/"))) {
            ruling.doubt("no command met an assertion (if exit statuses decide, set nonzeroExit: invalid)");
        }
        // A health probe says by its exit status whether it was served, and may ask an application above the store.
        if (!nonzeroExit.equals("invalid") || byName.keySet().stream().anyMatch(CommandRole::isDriver)) {
            checkReach(history, ruling);
        }
        return ruling.result(all.stream().filter(Operation::ok).count() + " of " + Quantity.of(all.size(), "command")
                + " succeeded" + underFaults + (unused.isEmpty() ? "" : "; not run: " + String.join(", ", unused)));
    }

    /** A driver tolerates failed requests, so its assertions also hold if it has never reached the store. */
    private void checkReach(History history, Ruling ruling) {
        List<JsonNode> traffic = history.notes(TRAFFIC).stream()
                .map(Event::value)
                .filter(Objects::nonNull)
                .toList();
        if (traffic.isEmpty()
                || traffic.stream().anyMatch(note -> note.path(RESPONDED).asBoolean())) return;
        if (traffic.get(0).path(RELAYED).asBoolean()) {
            ruling.doubt("no driver got a response from the store (connect to {endpoints}, or $MINOS_ENDPOINTS)");
        } else if (history.notes(F.ASSERTION).stream()
                .map(AssertionNote::of)
                .noneMatch(note -> note.isMet()
                        && note.type().matches("sometimes|reachable")
                        && note.source().startsWith(name() + "/"))) {
            ruling.doubt("Minos cannot see whether a command reached the cluster (assert with sometimes that a request "
                    + "succeeds)");
        }
    }

    private static String command(Operation operation) {
        return ((CustomAction) operation.action()).name();
    }

    private static void checkEndings(String command, List<Operation> runs, String nonzeroExit, Ruling ruling) {
        boolean mayFail = nonzeroExit.equals("allow") && runs.stream().anyMatch(Operation::ok);
        List<String> doubts = new ArrayList<>();
        for (Operation run : runs) {
            boolean exited = NONZERO_EXIT.equals(run.error());
            if (run.ok() || (exited && mayFail)) continue;
            String what = command + " " + Objects.requireNonNullElse(run.errorText(), "did not end");
            String log = run.action().firstKey();
            if (exited && nonzeroExit.equals("invalid")) {
                ruling.anomaly(new Anomaly(FAILED, what, null, List.of(), List.of("Its output is in " + log + "."))
                        .shaped(AssertionCheck.slug(command))
                        .after(new Prelude(run.completedNanos(), List.of())));
            } else {
                doubts.add(what + " (see " + log + ")");
            }
        }
        doubts.stream().limit(1).forEach(ruling::doubt);
    }

    /** Returns the end of a sentence that says how many faults the load has met. */
    private static String checkLoad(History history, List<Operation> all, Ruling ruling) {
        List<Operation> load =
                all.stream().filter(run -> CommandRole.isOfLoad(command(run))).toList();
        if (load.isEmpty()) ruling.doubt("no driver ran");
        EventIndex events = EventIndex.of(history);
        List<FaultRecord> faults =
                events.records().stream().filter(fault -> !fault.missed()).toList();
        if (faults.isEmpty()) return "";
        long met = faults.stream()
                .filter(fault -> load.stream()
                        .anyMatch(run -> fault.injectedNanos() <= run.completedNanos()
                                && run.invokedNanos()
                                        <= Objects.requireNonNullElse(fault.healedNanos(), Long.MAX_VALUE)))
                .count();
        if (met == 0) ruling.doubt("no command ran while a fault was in force");
        long healed = events.allHealedNanos();
        if (history.operations().stream().noneMatch(any -> any.ok() && any.completedNanos() >= healed)) {
            ruling.doubt("nothing succeeded after the last fault was healed");
        }
        return ", and commands ran during " + met + " of " + Quantity.of(faults.size(), "fault");
    }
}
