package io.minos.scenarios.bench.detection;

import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * How bugs are looked for. The table compares methods.
 *
 * @param fixed whether the built-in scenarios are played in turn, in place of the hunt
 * @param seed the first one
 * @param options further arguments of {@code minos hunt} or {@code minos run}
 */
public record SearchMethod(boolean fixed, long seed, List<String> options) {
    private static final int HUNT_FAILURES_MAX = 3;

    public SearchMethod {
        options = List.copyOf(options);
    }

    /** Returns what the table calls it, such as {@code hunt --avoid-known-bugs}. */
    String title() {
        return ((fixed ? "fixed" : "hunt") + (seed == 1 ? "" : " --seed " + seed) + " " + String.join(" ", options))
                .strip();
    }

    String directoryName() {
        return title().contains(" ")
                ? (fixed ? "fixed-" : "hunt-") + Sha256.ofText(title()).substring(0, 8)
                : title();
    }

    /** Returns how many processes in a row may end without a result. A store may refuse several fixed scenarios. */
    int failuresMax() {
        return fixed ? Catalogue.names().size() : HUNT_FAILURES_MAX;
    }

    /**
     * Returns the launcher's arguments for the next process. Either way, results appear in {@code out/runs/NAME}.
     *
     * @param timeLimit after which a hunt ends by itself, in case the benchmark has died
     */
    List<String> arguments(HuntLedger ledger, Path out, Duration timeLimit) {
        List<String> arguments = new ArrayList<>();
        if (ledger.subject().hasPlantedBug()) {
            arguments.addAll(List.of("--mutant", ledger.subject().name()));
        }
        if (fixed) {
            List<String> names = Catalogue.names();
            String scenario = names.get(ledger.processesEnded() % names.size());
            Path run = out.resolve("runs").resolve(ledger.processesStarted() + "-" + scenario);
            arguments.addAll(List.of(
                    "run",
                    scenario,
                    "--seed",
                    Long.toString(seed + ledger.processesEnded() / names.size()),
                    "--out",
                    run.toString()));
        } else {
            arguments.addAll(List.of(
                    "hunt",
                    "--time-limit",
                    timeLimit.toSeconds() + "s",
                    "--shrink",
                    "0s",
                    "--seed",
                    Long.toString(seed),
                    "--out",
                    out.toString()));
        }
        arguments.addAll(List.of("--target", ledger.subject().target()));
        arguments.addAll(options);
        return arguments;
    }
}
