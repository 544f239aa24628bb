package io.minos.scenarios.launch;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.cluster.attach.AttachedCluster;
import io.minos.scenarios.cluster.attach.etcd.AttachedEtcd;
import io.minos.scenarios.launch.console.Interruption;
import io.minos.scenarios.launch.console.ProgressLine;
import io.minos.scenarios.run.Run;
import io.minos.scenarios.run.RunSpec;
import io.minos.scenarios.run.schedule.Faults;
import io.minos.scenarios.scenario.plan.Plan;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A run on an existing cluster. */
public record AttachedRun(RunEnvironment environment, Plan plan, String store, Opener opener, RunSpec spec)
        implements PlannedRun.Specified {
    /** Reaches the cluster for the run with this directory. */
    interface Opener {
        AttachedCluster open(Path directory) throws IOException;
    }

    /** Refuses hosts that do not match the members, before the user confirms the run. It writes nothing. */
    public void checkHosts() {
        if (spec.scenario().cluster().hosts().isPresent() && store.equals(AttachedEtcd.STORE)) {
            try {
                opener.open(Path.of(name())).close();
            } catch (IOException e) {
                throw new HarnessFailure(String.valueOf(e.getMessage()), e);
            }
        }
    }

    @Override
    public Judgement perform(Path directory, PrintWriter terminal, RunControl control) {
        return perform(directory, terminal, terminal);
    }

    /** @param cleanup is told what was removed from the cluster, last of all and however the run ends */
    public Judgement perform(Path directory, PrintWriter terminal, PrintWriter cleanup) {
        RunSpec own = spec.in(directory);
        List<String> lastLines = new ArrayList<>();
        List<AttachedCluster> attached = new CopyOnWriteArrayList<>();
        var narration = new RunNarration(environment, own, terminal);
        narration.begin(store, plan.differences());
        try (var interruption = new Interruption(
                cleanup,
                () -> "what was recorded is in " + directory,
                () -> attached.stream().map(AttachedCluster::leaveAndReport).toList())) {
            Judgement judgement = narration.tell(() -> {
                var progress = ProgressLine.withNotices(terminal);
                try (var cluster = opener.open(directory);
                        var printer = narration.follow(progress, terminal)) {
                    attached.add(cluster);
                    try {
                        return new Run(
                                        plan,
                                        own,
                                        cluster,
                                        (recorder, random) -> Faults.of(cluster.nemesis(recorder, random)),
                                        progress)
                                .perform();
                    } finally {
                        lastLines.add(cluster.leaveAndReport());
                    }
                }
            });
            narration.end();
            return judgement;
        } finally {
            lastLines.forEach(cleanup::println);
            cleanup.flush();
        }
    }
}
