package io.minos.junit.harness;

import io.minos.checker.history.HarnessFailure;
import io.minos.junit.MinosException;
import io.minos.junit.port.ClusterPlan;
import io.minos.junit.port.DrivenCluster;
import io.minos.junit.port.Harness;
import io.minos.junit.port.Judged;
import io.minos.junit.port.RunPlan;
import io.minos.reports.FileProblem;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Where tests enter Minos. */
public final class Bridge implements Harness {
    private final Installation installation;

    /**
     * @param home of the installation that this is a part of
     * @param reports where Minos's own log goes
     */
    public Bridge(Path home, Path reports) {
        HarnessLog.in(reports);
        installation = new Installation(home);
        NextCommands.useLauncher(home.resolve("minos"));
    }

    /** @param tests has the stores, workloads and models of the tests, which Minos loads anew beside its own classes */
    public Bridge(Path home, Path reports, ClassLoader tests) {
        this(home, reports);
        Guarded.useClassPath(TestClassPath.write(tests, reports));
    }

    @Override
    public Judged run(RunPlan plan, Path directory) throws Exception {
        return told(() -> plan.of("hunt").isPresent()
                ? new RealHunt(installation, new TestOptions(plan)).perform(directory)
                : new RealRun(installation, plan).perform(directory));
    }

    @Override
    public Judged simulate(RunPlan plan, Path directory) throws Exception {
        return told(() -> new Simulation(installation, plan).perform(directory));
    }

    @Override
    public DrivenCluster start(ClusterPlan plan, Path directory) throws Exception {
        return told(() -> Guarded.of(DrivenCluster.class, new OwnCluster(installation, plan, directory)));
    }

    /** What can be put right is told in a line of the test's own terms; all else keeps its trace. */
    private static <T> T told(Guarded.Call<T> call) throws Exception {
        try {
            return Guarded.within(call);
        } catch (ScenarioException | HarnessFailure e) {
            throw new MinosException(e.getMessage(), e);
        } catch (RuntimeException | LinkageError e) {
            Optional<String> users = FailureLog.ofUsersCode(e);
            if (users.isPresent()) {
                throw new MinosException(users.get(), e);
            }
            throw e;
        } catch (IOException e) {
            if (Thread.interrupted()) {
                var interrupted = new InterruptedException("the test was interrupted");
                interrupted.initCause(e);
                throw interrupted;
            }
            throw new MinosException(FileProblem.in(e).orElse(e.getMessage()), e);
        }
    }
}
