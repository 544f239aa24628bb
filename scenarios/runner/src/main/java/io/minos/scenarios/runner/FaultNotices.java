package io.minos.scenarios.runner;

import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.internal.FaultStates;
import io.minos.checker.internal.FaultStates.Stage;
import io.minos.checker.internal.FaultStates.State;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Tells the person who watches a run about a heal that fails, and about the state of each fault. Thread-safe. */
final class FaultNotices {
    private static final int HEALED_NAMED_MAX = 20;

    private final FaultStates states = new FaultStates();
    private final Consumer<String> console;
    private final Set<String> warned = new HashSet<>();
    private volatile boolean commandFailed;

    FaultNotices(Consumer<String> console) {
        this.console = console;
    }

    /** Takes each event of the history as it is recorded. */
    void observe(Event event) {
        states.observe(event);
        if (event.f().equals(F.FAULT_ACTIVE) || event.f().equals(F.FAULT_HEALED)) {
            states.all().stream().filter(FaultNotices::needsWarning).forEach(this::warnOnce);
        }
    }

    private static boolean needsWarning(State state) {
        return state.stage() != Stage.IN_FORCE && state.stage() != Stage.HEALED;
    }

    private synchronized void warnOnce(State state) {
        if (state.isCommand() && state.stage() != Stage.UNCONFIRMED) {
            commandFailed = true;
        }
        if (warned.add(state.id())) {
            console.accept(state.warning());
        }
    }

    /** Returns whether a heal command has failed, so that the cluster must get no further fault. */
    boolean hasFailedCommand() {
        return commandFailed;
    }

    /** Returns whether a command fault is left that only a person can heal. */
    boolean needsPerson() {
        return states.unhealed().stream().anyMatch(State::isCommand);
    }

    /** Prints the state of each fault. */
    void printStates() {
        List<State> all = states.all();
        List<State> healed = all.stream().filter(state -> state.stage() == Stage.HEALED).toList();
        if (all.isEmpty()) {
            console.accept("No fault was injected.");
        } else if (!healed.isEmpty()) {
            String more = healed.size() > HEALED_NAMED_MAX ? ", and " + (healed.size() - HEALED_NAMED_MAX) + " more" : "";
            console.accept(healed.stream().limit(HEALED_NAMED_MAX).map(State::name)
                    .collect(Collectors.joining(", ", "Healed: ", more + ".")));
        }
        all.stream().filter(state -> state.stage() == Stage.IN_FORCE).forEach(state -> console.accept("Fault "
                + state.name() + " ends with Minos, which removes its network rules and stops the nodes that it started."));
        all.stream().filter(FaultNotices::needsWarning).map(State::warning).forEach(console);
    }
}
