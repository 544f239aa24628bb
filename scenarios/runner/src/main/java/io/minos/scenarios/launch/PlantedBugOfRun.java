package io.minos.scenarios.launch;

import io.minos.checker.verdict.Judgement;
import io.minos.reports.runs.Provenance;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.scenario.ScenarioException;
import java.util.Optional;

/** While it is open, reference nodes start with the bug that {@code --mutant} had planted in an earlier run. */
public final class PlantedBugOfRun implements AutoCloseable {
    private final boolean planted;

    private PlantedBugOfRun(boolean planted) {
        this.planted = planted;
    }

    /** @throws ScenarioException if the command line plants another bug */
    public static PlantedBugOfRun of(Judgement judgement) {
        Optional<String> bug = new Provenance(judgement.run()).plantedBug();
        if (bug.equals(Launcher.mutant())) {
            return new PlantedBugOfRun(false);
        } else if (Launcher.mutant().isPresent()) {
            throw new ScenarioException("the run had "
                    + bug.map("the planted bug "::concat).orElse("no planted bug") + "; remove --mutant");
        } else if (!bug.orElseThrow().matches("[a-z-]+")) {
            throw new ScenarioException("the run names a planted bug that cannot exist: " + bug.get());
        }
        System.setProperty(Launcher.MUTANT_PROPERTY, bug.get());
        return new PlantedBugOfRun(true);
    }

    @Override
    public void close() {
        if (planted) {
            System.clearProperty(Launcher.MUTANT_PROPERTY);
        }
    }
}
