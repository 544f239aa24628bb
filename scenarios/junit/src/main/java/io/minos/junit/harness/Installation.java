package io.minos.junit.harness;

import io.minos.node.mutant.Mutant;
import io.minos.reports.finding.Baseline;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.gate.baseline.BaselineFile;
import io.minos.scenarios.launch.RunEnvironment;
import io.minos.scenarios.launch.console.Console;
import io.minos.scenarios.launch.console.RunLine;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.run.hold.HoldOption;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.reference.ReferenceNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The unpacked Minos, whose launcher starts the reference nodes, and does runs again for people. */
record Installation(Path home, Optional<String> mutant, Baseline baseline, Optional<HoldOption> hold)
        implements RunEnvironment {
    private static final String HOLD = "minos.hold";

    Installation(Path home) {
        this(home, Optional.empty(), Baseline.NONE, Optional.empty());
    }

    /** Returns this installation with a bug in its reference node, or without one. */
    Installation planting(Optional<String> bug) {
        return new Installation(home, bug, baseline, hold);
    }

    /** Returns this installation for one test, with the baseline in a file or without one. */
    Installation accepting(Optional<String> file) {
        Baseline accepted = file.map(Path::of).map(BaselineFile::read).orElse(Baseline.NONE);
        // Without a value, Java gives a property an empty one, and Maven gives it "true".
        return new Installation(
                home,
                mutant,
                accepted,
                Optional.ofNullable(System.getProperty(HOLD))
                        .filter(time -> !time.equals("false"))
                        .map(time -> time.isEmpty() || time.equals("true") ? HoldOption.DEFAULT_TIME : time)
                        .map(time ->
                                new HoldOption(HOLD, time, accepted, PlainText.on(Console.on(System.err)), false)));
    }

    private String launcher() {
        return home.resolve("minos").toString();
    }

    @Override
    public StoreProgram program(StoreTarget target) {
        mutant.ifPresent(Installation::requireMutant);
        if (target.equals(StoreTarget.DEFAULT)) {
            return new ReferenceNode(node());
        }
        if (mutant.isPresent()) {
            throw new ScenarioException(
                    "the mutant " + mutant.get() + " is a bug of the reference node, and the target is " + target);
        }
        return RunEnvironment.super.program(target);
    }

    /** With the Java of the tests: there may be no other. */
    private List<String> node() {
        List<String> words =
                new ArrayList<>(List.of("env", "JAVA_HOME=" + System.getProperty("java.home"), launcher()));
        mutant.ifPresent(id -> words.addAll(List.of("--mutant", id)));
        words.add("node");
        return words;
    }

    static void requireMutant(String id) {
        if (Mutant.find(id).isEmpty()) {
            List<String> known = Mutant.all().stream()
                    .filter(mutant -> !mutant.setAside())
                    .map(Mutant::id)
                    .toList();
            throw new ScenarioException("there is no mutant \"" + id + "\"; there are " + String.join(", ", known));
        }
    }

    @Override
    public RunLine line(String verb, @Nullable String scenario) {
        return new RunLine(NextCommands.quoted(launcher()))
                .with("--mutant", mutant.orElse(null))
                .argument(verb)
                .argument(scenario);
    }
}
