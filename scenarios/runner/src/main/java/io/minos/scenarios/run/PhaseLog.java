package io.minos.scenarios.run;

import io.minos.checker.history.Action;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Recorder;
import io.minos.nemesis.process.DescriptorLimit;
import io.minos.scenarios.run.liveness.HangMonitor;
import io.minos.scenarios.run.liveness.StallMeter;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.scenario.workload.AnsweredProbes;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Records the phases of a history, and keeps what one phase notes for a later one. */
final class PhaseLog {
    private final Recorder recorder;
    private final Progress progress;
    private final AnsweredProbes probes = new AnsweredProbes();
    private Optional<HangMonitor> hangs = Optional.empty();
    private @Nullable StallMeter meter;

    PhaseLog(Recorder recorder, Progress progress) {
        this.recorder = recorder;
        this.progress = progress;
        if (recorder instanceof HistoryWriter writer) {
            writer.tell(probes::observe);
            writer.tell(new DescriptorLimit());
        }
    }

    void enter(Phase phase) {
        progress.phase(phase.text());
        // The service is measured from the start of the load to the final reads.
        if (phase.compareTo(Phase.RESUMED) > 0) stopMeter();
        phase.record(recorder);
        if (phase == Phase.LOAD && meter == null) meter = StallMeter.start(recorder);
    }

    void stopMeter() {
        if (meter != null) meter.close();
    }

    List<Action> answeredProbes() {
        return probes.responses();
    }

    void watchForHangs(HangMonitor monitor) {
        hangs = Optional.of(monitor);
    }

    /** Is present once the load has begun on nodes that Minos has started. */
    Optional<HangMonitor> hangs() {
        return hangs;
    }
}
