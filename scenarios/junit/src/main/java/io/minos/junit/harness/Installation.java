package io.minos.junit.harness;

import io.minos.node.mutant.Mutant;
import io.minos.reports.RunFacts;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.Spelling;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import io.minos.scenarios.store.reference.ReferenceNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The unpacked Minos, whose launcher starts the reference nodes, and does runs again for people. */
record Installation(Path home) {
    private static final String REFERENCE = "reference";

    private String launcher() {
        return home.resolve("minos").toString();
    }

    /**
     * What serves as a node.
     *
     * @throws ScenarioException it is not here, or has not the bug that is planted
     */
    StoreProgram program(String target, Optional<String> mutant) {
        mutant.ifPresent(Installation::requireMutant);
        if (target.equals(REFERENCE)) {
            return new ReferenceNode(node(mutant));
        }
        if (mutant.isPresent()) {
            throw new ScenarioException("the mutant " + mutant.get() + " is a bug of the reference node, and the target is " + target);
        }
        if (!Stores.isTarget(target)) {
            throw new ScenarioException("the target cannot be \"" + target + "\"; allowed are " + String.join(", ", Stores.targets()) + Spelling.hint(target, Stores.targets()));
        }
        try {
            return Stores.program(target);
        } catch (IOException e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    /** With the Java of the tests: there may be no other. */
    private List<String> node(Optional<String> mutant) {
        List<String> words = new ArrayList<>(List.of("env", "JAVA_HOME=" + System.getProperty("java.home"), launcher()));
        mutant.ifPresent(id -> words.addAll(List.of("--mutant", id)));
        words.add("node");
        return words;
    }

    static void requireMutant(String id) {
        if (Mutant.find(id).isEmpty()) {
            List<String> known = Mutant.all().stream().filter(mutant -> !mutant.setAside()).map(Mutant::id).toList();
            throw new ScenarioException("there is no mutant \"" + id + "\"; there are " + String.join(", ", known));
        }
    }

    /** The beginning of the command line that does a run again. */
    Again again(String verb, Optional<String> mutant) {
        return new Again(RunFacts.quoted(launcher()) + mutant.map(" --mutant "::concat).orElse("") + " " + verb);
    }
}
