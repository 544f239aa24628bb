package io.minos.scenarios.run;

import io.minos.scenarios.cluster.ManagedCluster;
import io.minos.scenarios.cluster.node.NodeInspection;
import io.minos.scenarios.run.ageing.Ageing;
import io.minos.scenarios.run.liveness.HangMonitor;
import io.minos.scenarios.run.load.Phase;
import io.minos.scenarios.run.segment.Handover;
import io.minos.scenarios.scenario.Scenario;
import java.io.IOException;

/** Takes a cluster to the beginning of the load. */
final class SetupPhase {
    private SetupPhase() {}

    static void perform(RunContext run) throws IOException {
        begin(run);
        run.cluster.start(run.recorder, run.ids);
        beginLoad(run);
    }

    /** Ages the store too, if the scenario asks for that. */
    static void perform(RunContext run, Scenario scenario, long seed, TimedLoad.Source loads)
            throws IOException, InterruptedException {
        begin(run);
        run.ageing = Ageing.of(scenario, run.cluster, run.recorder, run.ids, run.progress::notice);
        if (run.ageing.isPresent()) {
            run.ageing.get().startCluster(seed, run.progress::because);
        } else {
            run.cluster.start(run.recorder, run.ids);
        }
        loads.fill(run.recorder, run.ids, run.progress);
        beginLoad(run);
    }

    private static void begin(RunContext run) {
        run.phases.enter(Phase.SETUP);
        run.cluster.explainSlowStart(run.progress::because);
    }

    /** Continues on a cluster that an earlier segment has left running. */
    static void takeOver(RunContext run, ManagedCluster cluster, Handover handover, TimedLoad.Source loads) {
        run.phases.enter(Phase.SETUP);
        cluster.continueIn(run.recorder, run.ids);
        handover.open(run.recorder, run.ids);
        loads.fill(run.recorder, run.ids, run.progress);
        beginLoad(run);
    }

    private static void beginLoad(RunContext run) {
        run.cluster.requestCounter().ifPresent(requests -> {
            requests.reset();
            run.recorder.tell(requests::observe);
        });
        run.cluster
                .capability(NodeInspection.class)
                .ifPresent(nodes -> run.phases.watchForHangs(new HangMonitor(nodes, run.recorder, run.directory)));
        run.startProbe();
        run.phases.enter(Phase.LOAD);
    }
}
