package io.minos.scenarios.cli.internal.setup;

import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.internal.RunLog;
import io.minos.scenarios.cli.internal.StoreCommand;
import io.minos.scenarios.doctor.Diagnosis;
import io.minos.scenarios.doctor.Doctor;
import io.minos.scenarios.internal.console.FailureLog;
import io.minos.scenarios.internal.console.Interruption;
import io.minos.scenarios.internal.console.PlainText;
import io.minos.scenarios.internal.console.RunLine;
import io.minos.scenarios.internal.run.RootlessRun;
import io.minos.scenarios.internal.run.RunRequest;
import io.minos.scenarios.internal.run.RunSeries;
import io.minos.scenarios.plan.Plan;
import io.minos.scenarios.scenario.Passwords;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "doctor",
        description = {
            "Verifies that Minos can start and control your store.",
            "It tries each step once: startup, each adapter request, finding the leader, a kill and a partition. For "
                    + "each step it prints whether it works and what to fix."
        },
        footer = {
            "  minos doctor mystore/mystore.yaml",
            "  minos doctor mystore/mystore.yaml --hosts namespaces",
            "",
            "Exit codes: 0 no step failed, 2 a step failed, 254 usage error,",
            "  255 harness error."
        })
public final class DoctorCommand extends StoreCommand {
    @Parameters(paramLabel = "FILE", description = "Scenario file that describes the store.")
    private String file = "";

    @Option(names = "--hosts", paramLabel = "HOSTS",
            description = "Where to run the nodes, as for 'minos run' (default: from the scenario).")
    private @Nullable String hosts;

    @Option(names = "--out", paramLabel = "DIR",
            description = "New or empty directory for the logs (default: runs/<time>-doctor-<scenario>).")
    private @Nullable Path out;

    @Override
    protected int perform() throws IOException, InterruptedException {
        Scenario scenario = new RunRequest(ENVIRONMENT).hosts(hosts).scenario(file);
        if (scenario.cluster().isMaelstrom()) {
            throw new ScenarioException(file + " describes a Maelstrom program, which has no adapter, ports or"
                    + " proxies to try; test it with 'minos run'");
        }
        StoreProgram program = ENVIRONMENT.program(scenario.cluster().target());
        Plan.of(scenario, program, true); // refuses what a run would refuse
        scenario = program.isSingleNode() ? scenario.onFirstNode() : scenario;
        Path directory = RunSeries.directory("doctor-" + scenario.name(), out);
        if (RootlessRun.isNeededFor(scenario.cluster())) {
            RunLine line = new RunLine("doctor", file).with("--hosts", hosts)
                    .with("--classpath", classpath.isEmpty() ? null : classpath);
            return RootlessRun.repeat(line.toString(), "", directory, terminal());
        }
        boolean healthy = examine(new Doctor(scenario, program, this::print), directory);
        terminal().println();
        terminal().println((healthy ? "Everything that was tried works." : "Something does not work.")
                + " The logs are in " + directory + ".");
        // 1 means INVALID, and the doctor judges nothing. A store that fails here gets no verdict.
        return healthy ? 0 : Verdict.UNKNOWN.exitCode();
    }

    private boolean examine(Doctor doctor, Path directory) {
        RunLog.in(directory);
        try (var interruption = new Interruption(terminal(), () -> "the nodes are stopped; see " + directory)) {
            return doctor.examine(directory);
        } catch (ScenarioException e) {
            throw e;
        } catch (IOException | InterruptedException | RuntimeException e) {
            throw FailureLog.written(e, directory);
        }
    }

    private void print(Diagnosis diagnosis) {
        String status = diagnosis.status().name();
        terminal().printf(Locale.ROOT, "  %-8s %-12s %s%n",
                diagnosis.status() == Diagnosis.Status.FAILED ? status : status.toLowerCase(Locale.ROOT),
                diagnosis.subject(), PlainText.line(Passwords.masked(diagnosis.text())));
        terminal().flush();
    }
}
