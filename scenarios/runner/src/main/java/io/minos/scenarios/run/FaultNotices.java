package io.minos.scenarios.run;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.history.index.RecordedFault;
import io.minos.checker.history.index.RecordedFault.Stage;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the person who watches a run about a heal that fails, and about the state of each fault. Thread-safe. */
final class FaultNotices {
    private static final int HEALED_NAMED_MAX = 20;

    private final EventIndex events = new EventIndex();
    private final Consumer<String> console;
    private final Set<String> warned = new HashSet<>();
    private volatile boolean commandFailed;

    FaultNotices(Consumer<String> console) {
        this.console = console;
    }

    /** Takes each event of the history as it is recorded. */
    void observe(Event event) {
        // The clients' events are many, and need no lock.
        if (event.process().equals(Event.NEMESIS) || event.f().equals(F.NODE_STATE)) {
            follow(event);
        }
    }

    private synchronized void follow(Event event) {
        events.observe(event);
        if (event.f().equals(F.FAULT_ACTIVE) || event.f().equals(F.FAULT_HEALED)) {
            events.faults().forEach(fault -> fault.warning().ifPresent(warning -> warnOnce(fault, warning)));
        }
    }

    private void warnOnce(RecordedFault fault, String warning) {
        if (fault.has(FaultTrait.RUNS_COMMAND)) {
            commandFailed = true;
        }
        if (warned.add(fault.id())) {
            console.accept(warning);
        }
    }

    /** Returns whether a heal command has failed or is unconfirmed, so that the cluster must get no further fault. */
    boolean hasFailedCommand() {
        return commandFailed;
    }

    /** Returns whether a command fault is left that only a person can heal. */
    synchronized boolean needsPerson() {
        return Stream.of(Stage.UNHEALED, Stage.UNCONFIRMED)
                .flatMap(stage -> events.faults(stage).stream())
                .anyMatch(fault -> fault.has(FaultTrait.RUNS_COMMAND));
    }

    /** Prints the state of each fault. */
    synchronized void printStates() {
        List<RecordedFault> all = events.faults().stream()
                .filter(fault -> !fault.targets().isEmpty() || fault.warning().isPresent())
                .toList();
        List<RecordedFault> healed =
                all.stream().filter(fault -> fault.stage() == Stage.HEALED).toList();
        if (all.isEmpty()) {
            console.accept("No fault was injected.");
        } else if (!healed.isEmpty()) {
            String more =
                    healed.size() > HEALED_NAMED_MAX ? ", and " + (healed.size() - HEALED_NAMED_MAX) + " more" : "";
            console.accept(healed.stream()
                    .limit(HEALED_NAMED_MAX)
                    .map(fault -> fault.record().describe())
                    .collect(Collectors.joining(", ", "Healed: ", more + ".")));
        }
        all.stream()
                .filter(fault -> fault.stage() == Stage.IN_FORCE)
                .forEach(fault -> console.accept("Fault " + fault.record().describe()
                        + " ends with Minos, which removes its network rules and stops the nodes that it started."));
        all.forEach(fault -> fault.warning().ifPresent(console));
    }
}
