package io.minos.scenarios.cli.setup;

import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.scenarios.cli.common.RunLog;
import io.minos.scenarios.cli.common.SetOption;
import io.minos.scenarios.cli.common.StoreCommand;
import io.minos.scenarios.launch.Destination;
import io.minos.scenarios.launch.RootlessRun;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.launch.RunSeries;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.launch.console.Interruption;
import io.minos.scenarios.launch.console.ProgressLine;
import io.minos.scenarios.launch.console.RunLine;
import io.minos.scenarios.launch.console.Screen;
import io.minos.scenarios.launch.doctor.Diagnosis;
import io.minos.scenarios.launch.doctor.Doctor;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.Hosts;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.compose.ComposeProgram;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "doctor",
        description = {
            "Verifies that Minos can start and control your store.",
            "It tries each step once: startup, each request, finding the leader, a kill, a partition and the operator "
                    + "actions. For each step it prints whether it works and what to fix. If no cluster forms through "
                    + "the proxies, it tries network namespaces.",
            "Without a store, it tries the kernel's features and each fault's canary, and names those that fail."
        },
        footer = {
            "  minos doctor",
            "  minos doctor mystore/mystore.yaml",
            "  minos doctor mystore/mystore.yaml --hosts namespaces",
            "",
            "Exit codes: 0 no step failed, 2 a step failed, 254 usage error,",
            "  255 harness error."
        })
public final class DoctorCommand extends StoreCommand {
    private static final String NAMESPACES = "namespaces";
    private static final String INDENT = " ".repeat(11);

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "Scenario file that describes the store.")
    private @Nullable String file;

    @Option(
            names = "--hosts",
            paramLabel = "HOSTS",
            description = "Where to run the nodes, as for 'minos run' (default: from the scenario).")
    private @Nullable String hosts;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "New or empty directory for the logs (default: runs/<time>-doctor-<scenario>).")
    private @Nullable Path out;

    @Option(
            names = "--target",
            paramLabel = "TARGET",
            description = "Store to try, such as a class on --classpath (default: from the scenario).")
    private @Nullable String target;

    @Mixin
    private SetOption set = new SetOption();

    @Override
    protected int perform() throws IOException, InterruptedException {
        if (file == null && target == null) {
            if (hosts != null || out != null || !set.values().isEmpty() || !classpath.isEmpty()) {
                throw new ScenarioException("these options need a store: give its scenario FILE, or --target");
            }
            return examineKernel();
        }
        Scenario scenario = scenario(hosts);
        return conclude(scenario, hosts, RunSeries.directory("doctor-" + scenario.name(), out));
    }

    private int examineKernel() {
        List<Diagnosis> all = KernelProbes.all().toList();
        all.forEach(this::print);
        boolean isComplete = all.stream().allMatch(one -> one.status() == Diagnosis.Status.OK);
        terminal().println();
        if (isComplete) {
            terminal().println("The kernel has all that faults use.");
        } else {
            KernelProbes.advice(all).forEach(terminal()::println);
        }
        terminal().println("To try your store, give its scenario FILE, or --target.");
        return isComplete ? 0 : Verdict.UNKNOWN.exitCode();
    }

    private Scenario scenario(@Nullable String where) {
        Scenario scenario = new RunPlanner(
                        ENVIRONMENT,
                        RunOptions.NONE
                                .with(RunOption.TARGET, target)
                                .with(RunOption.HOSTS, where)
                                .setting(set.values()))
                .scenario(file == null ? "smoke" : file);
        if (scenario.cluster().isMaelstrom()) {
            throw new ScenarioException((target == null ? file : target) + " describes a Maelstrom program, which has"
                    + " no adapter, ports or proxies to try; test it with 'minos run'");
        }
        StoreProgram program = ENVIRONMENT.program(scenario.cluster().target());
        Plan.of(scenario, program, true); // refuses what a run would refuse
        return program.isSingleNode() ? scenario.onFirstNode() : scenario;
    }

    /** Examines the store on these hosts, and returns the exit code. */
    private int conclude(Scenario scenario, @Nullable String where, Path directory)
            throws IOException, InterruptedException {
        if (RootlessRun.isNeededFor(scenario.cluster())) {
            RunLine line = new RunLine("doctor", file)
                    .with("--hosts", where)
                    .with("--target", target)
                    .with("--classpath", classpath.isEmpty() ? null : classpath);
            set.values().forEach((name, value) -> line.with("--set", name + "=" + value));
            return RootlessRun.repeat(line.toString(), "", directory, terminal());
        }
        StoreProgram program = ENVIRONMENT.program(scenario.cluster().target());
        if (NamespacePrivileges.areHeld()
                && (program instanceof ComposeProgram
                        || scenario.cluster()
                                .hosts()
                                .filter(Hosts::areNamespaces)
                                .isPresent())) {
            // A start would fail for these with no more than nft's "No such file or directory".
            KernelProbes.ofNetworks()
                    .filter(one -> one.status() == Diagnosis.Status.FAILED)
                    .forEach(one -> print(new Diagnosis(Diagnosis.Status.SKIPPED, one.subject(), one.text())));
        }
        Optional<Boolean> healthy = examine(new Doctor(scenario, program, this::print), directory);
        terminal().println();
        if (healthy.isEmpty()) {
            retryInNamespaces(directory);
        } else {
            Screen.row(
                    terminal(),
                    "",
                    (healthy.get() ? "Everything that was tried works." : "Something does not work.")
                            + " The logs are in " + directory + ".");
        }
        // 1 means INVALID, and the doctor judges nothing. A store that fails here gets no verdict.
        return healthy.orElse(false) ? 0 : Verdict.UNKNOWN.exitCode();
    }

    private void retryInNamespaces(Path directory) throws IOException, InterruptedException {
        Screen.row(
                terminal(), "", "Trying network namespaces, where a node listens at the address that its peers dial:");
        int code = conclude(scenario(NAMESPACES), NAMESPACES, Destination.fresh(directory, NAMESPACES));
        Screen.row(
                terminal(),
                "",
                (code == 0 ? "This store needs" : "If its start worked only there, this store needs")
                        + " namespaces: add 'hosts: namespaces' to its cluster, or give --hosts namespaces.");
    }

    private Optional<Boolean> examine(Doctor doctor, Path directory) {
        RunLog.in(directory);
        try (var interruption = new Interruption(terminal(), () -> "the nodes are stopped; see " + directory);
                var progress = ProgressLine.of("trying each operation and fault", terminal())) {
            return doctor.examineUnlessNamespacesAreNeeded(directory);
        } catch (ScenarioException e) {
            throw e;
        } catch (IOException | InterruptedException | RuntimeException e) {
            throw FailureLog.written(e, directory);
        }
    }

    private void print(Diagnosis diagnosis) {
        String status = diagnosis.status().name();
        List<String> lines =
                Stream.of(diagnosis.text().split("\n")).map(PlainText::line).toList();
        Screen.row(
                terminal(),
                String.format(
                        Locale.ROOT,
                        "  %-8s %-15s ",
                        diagnosis.status() == Diagnosis.Status.FAILED ? status : status.toLowerCase(Locale.ROOT),
                        diagnosis.subject()),
                lines.get(0));
        lines.stream().skip(1).forEach(line -> terminal().println(INDENT + line));
        terminal().flush();
    }
}
