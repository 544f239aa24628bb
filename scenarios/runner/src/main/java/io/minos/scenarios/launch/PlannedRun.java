package io.minos.scenarios.launch;

import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.run.RunSpec;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BiFunction;

/** A run that has been planned, so that nothing more can be wrong with what was asked for. */
public interface PlannedRun {
    /** Returns the name of its directory. */
    String name();

    /** Returns the name without the seed that it ends in, which may be random. */
    default String subject() {
        return name().replaceFirst("--?\\d+$", "");
    }

    /** Returns about how long it takes. */
    Duration length();

    /** @param directory new, and this run's own */
    Judgement perform(Path directory, PrintWriter terminal);

    default Judgement perform(Path directory, PrintWriter terminal, RunControl control) {
        return perform(directory, terminal);
    }

    /** Returns a run that has another name, or is performed in another way. */
    default PlannedRun performedAs(String name, BiFunction<Path, PrintWriter, Judgement> way) {
        record Changed(String name, Duration length, BiFunction<Path, PrintWriter, Judgement> way)
                implements PlannedRun {
            @Override
            public Judgement perform(Path directory, PrintWriter terminal) {
                return way.apply(directory, terminal);
            }
        }
        return new Changed(name, length(), way);
    }

    /** A run of one scenario with one seed. */
    interface Specified extends PlannedRun {
        RunSpec spec();

        @Override
        default String name() {
            return spec().name();
        }

        @Override
        default Duration length() {
            return spec().scenario().expectedRunTime();
        }

        @Override
        default Judgement perform(Path directory, PrintWriter terminal) {
            return perform(directory, terminal, RunControl.NONE);
        }

        @Override
        Judgement perform(Path directory, PrintWriter terminal, RunControl control);
    }
}
