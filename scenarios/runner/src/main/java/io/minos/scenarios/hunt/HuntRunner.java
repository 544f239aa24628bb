package io.minos.scenarios.hunt;

import io.minos.scenarios.hunt.draw.DrawnScenario;
import io.minos.scenarios.shrink.Symptom;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** What a {@link Hunt} has done for it. Each call has a thread of its own, which is interrupted to end it. */
public interface HuntRunner {
    /**
     * What shrinking has left.
     *
     * @param outcome a sentence with the size and the repeat rate
     * @param files by what people call them, such as {@code draft}
     */
    record ShrinkOutput(String outcome, Map<String, Path> files) {}

    DrawnScenario draw(long seed);

    /** Returns the theme of a seed without drawing its scenario. By default there is none, and seeds run in order. */
    default String theme(long seed) {
        return "";
    }

    /** Returns the pairs of conditions that a seed's scenario plans. By default there are none. */
    default Set<String> plannedPairs(long seed) {
        return Set.of();
    }

    /**
     * Performs and judges a run, which leaves its {@code result.json} in the directory of the scenario's file.
     *
     * @throws RuntimeException if Minos failed or refused the scenario
     */
    void run(Path scenarioFile, long seed) throws IOException;

    /**
     * Does the same, and may let the next run start before this one is judged.
     *
     * @param nodesStopped to be called when the run no longer needs its nodes
     */
    default void run(Path scenarioFile, long seed, Runnable nodesStopped) throws IOException {
        run(scenarioFile, seed);
    }

    /**
     * Returns whether the other runs have to wait for what the run of {@link Hunt#PREPARATION_SEED} measures. The hunt
     * then begins with that run, and asks again and again.
     */
    default boolean isMeasuring() {
        return false;
    }

    /** Returns whether the store's clusters may run side by side although nobody has asked for that. */
    default boolean mayShareMachine() {
        return true;
    }

    /** Returns whether a run that has its nodes is sending its load. Any thread may ask. */
    default boolean isUnderLoad(long seed) {
        return waitingTime(seed).isZero();
    }

    /** Returns for how long a run has only waited for its cluster. Any thread may ask. */
    default Duration waitingTime(long seed) {
        return Duration.ZERO;
    }

    /** Returns for how long a run may hold its cluster at a violation, during which it does not count as hung. */
    default Duration holdTime() {
        return Duration.ZERO;
    }

    /** Returns whether a run has begun to hold its cluster, after which no other may begin. Any thread may ask. */
    default boolean hasHeld() {
        return false;
    }

    /**
     * Repeats and shrinks the violation with this symptom.
     *
     * @param out an empty directory
     */
    ShrinkOutput shrink(Path run, Symptom symptom, Path out, Duration budget) throws IOException, InterruptedException;
}
