package io.minos.scenarios.scenario.plan;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Guarantees.Damage;
import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.store.StoreProgram;
import java.util.List;
import java.util.stream.Stream;

/** The damage to files under which a store keeps its guarantees, because it promises to detect it. */
public final class DetectedDamage {
    private DetectedDamage() {}

    /** Returns what the store declares, and what the scenario's promises add. */
    public static List<Damage> of(Scenario scenario, StoreProgram program) {
        return Stream.concat(program.detectedDamage().stream(), scenario.promises().detects().stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the scenario without guarantees under the kinds of fault that do other damage.
     *
     * @param sentences gets one for each such damage
     */
    static Scenario promisedOnly(Scenario scenario, StoreProgram program, List<String> sentences) {
        List<Damage> detected = of(scenario, program);
        List<Damage> others = scenario.allFaults().stream()
                .filter(FaultSpec::needsDetection)
                .map(fault -> damage(fault, program))
                .filter(damage -> !detected.contains(damage))
                .distinct()
                .toList();
        Guarantees promises = scenario.promises();
        for (Damage damage : others) {
            promises = promises.without(damage.kind());
            sentences.add("The store does not guarantee to detect " + damage.kind() + " of " + damage.files()
                    + "; if it should, list that in promises.detects.");
        }
        return others.isEmpty() ? scenario : scenario.withPromises(promises);
    }

    private static Damage damage(FaultSpec fault, StoreProgram program) {
        String byDefault = fault.kind().definition().has(FaultTrait.ERASES_FILES) ? "*" : program.log();
        return new Damage(fault.kind().text(), fault.parameters().getOrDefault("files", byDefault));
    }
}
