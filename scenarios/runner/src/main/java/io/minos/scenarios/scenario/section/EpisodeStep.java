package io.minos.scenarios.scenario.section;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** One step of an {@link Episode}. */
public sealed interface EpisodeStep {
    /** Injects a fault. Without a duration, the fault lasts until a {@link Heal} or the episode's end. */
    record Inject(FaultSpec fault) implements EpisodeStep {
        public Inject(FaultKind kind, Target target, Map<String, String> parameters, Duration length) {
            this(new FaultSpec(kind, target, parameters, new Trigger.After(Duration.ZERO), length));
        }
    }

    /** Heals the earliest open fault of a kind, or all faults. A fault with a duration first lasts that long. */
    record Heal(Optional<FaultKind> kind) implements EpisodeStep {}

    /**
     * Waits for the sign of a state, from the beginning of the step before. The node that shows the sign becomes the
     * episode's node.
     *
     * @param logLine a regular expression that replaces the state's sign
     */
    record Await(String state, Target among, Duration within, Optional<String> logLine) implements EpisodeStep {}

    record Wait(Duration time) implements EpisodeStep {}

    /** Runs the load, the faster the more is asked for, until this many further writes are acknowledged. */
    record Writes(int count, Duration within) implements EpisodeStep {}

    /** Sends large values that no check looks at, so that files roll over and buffers fill up. */
    record Padding(long bytes, Duration within) implements EpisodeStep {}

    /** Pauses or resumes the workloads that write. The episode's end resumes them. */
    record Pacing(boolean paused) implements EpisodeStep {}
}
