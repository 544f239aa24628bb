package io.minos.scenarios.cli;

import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.segment.Segmentation;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Decides whether a run is divided into segments. */
final class SegmentOption {
    private static final String NONE = "none";

    @Option(names = "--segment", paramLabel = "TIME",
            description = "Play the scenario repeatedly on the same cluster, for this long each time, and check each "
                    + "segment as it ends, so that memory stays bounded. 'none' records one history (default: "
                    + "segments from about a million operations on).")
    private @Nullable String text;

    /** Returns the option's value as it was typed; null if it was not. */
    @Nullable String text() {
        return text;
    }

    /**
     * @param whole the scenario with the duration of the whole run
     * @param written gives it with its own duration
     * @param whyImpossible gives the reason why this run cannot have segments
     * @param console is told if a long run has to do without
     * @throws ScenarioException if segments were asked for, and are impossible
     */
    Optional<Segmentation> decide(Scenario whole, Supplier<Scenario> written, Supplier<Optional<String>> whyImpossible,
            Consumer<String> console) {
        if (NONE.equals(text) || text == null && !Segmentation.isLong(whole)) {
            return Optional.empty();
        }
        Duration length = text == null ? Segmentation.usualLength(written.get()) : Overrides.duration(text);
        Optional<String> why = whyImpossible.get();
        if (text != null && why.isPresent()) {
            throw new ScenarioException("--segment does not apply to this run: " + why.get());
        } else if (text == null && (why.isPresent() || length.compareTo(whole.duration()) >= 0)) {
            console.accept("This run will be checked as one history, which takes about 4 GB of heap for a million operations: "
                    + why.orElse("its faults come only once; --segment repeats them") + ".");
            return Optional.empty();
        }
        return Optional.of(Segmentation.of(whole.duration(), length)).filter(segments -> segments.count() > 1);
    }
}
