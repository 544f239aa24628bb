package io.minos.scenarios.launch;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.Quantity;
import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.launch.console.Interruption;
import io.minos.scenarios.launch.console.ProgressLine;
import io.minos.scenarios.launch.console.Screen;
import io.minos.scenarios.logs.RunLogs;
import io.minos.scenarios.run.RunSpec;
import io.minos.scenarios.run.maelstrom.NodeLogFollower;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromProgram;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromScenario;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioCopy;
import io.minos.scenarios.scenario.maelstrom.Message;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * One scenario with one seed, against a Maelstrom program.
 *
 * @param file the text of a scenario file for a run that a command line describes
 */
public record MaelstromSession(
        RunEnvironment environment, MaelstromScenario scenario, RunSpec spec, Logging logging, Optional<String> file)
        implements PlannedRun.Specified {

    /** What is printed while the run goes on. */
    public record Logging(boolean sent, boolean received, boolean stderr) {
        public static final Logging NONE = new Logging(false, false, false);
    }

    @Override
    public Judgement perform(Path directory, PrintWriter terminal, RunControl control) {
        Scenario planned = scenario.plan().scenario();
        MaelstromProgram program = scenario.program();
        environment.logInto(directory);
        Screen.heading(
                terminal,
                String.format(
                        Locale.ROOT,
                        "seed %d, workload %s, %s of %s, load %d s",
                        spec.seed(),
                        program.test().name(),
                        Quantity.of(program.names().size(), "node"),
                        program.title(),
                        planned.duration().toSeconds()));
        scenario.plan().differences().forEach(remark -> Screen.remark(terminal, remark));
        terminal.flush();
        RunSpec options = spec.in(directory);
        var narration = new RunNarration(environment, options, terminal);
        try (var interruption =
                new Interruption(terminal, () -> "the nodes are stopped, and what was recorded is in " + directory)) {
            Judgement judgement = narration.tell(() -> run(options, terminal, control, narration));
            printFigures(judgement, directory, terminal);
            narration.end();
            return judgement;
        } catch (FailureLog.Logged logged) {
            throw logged.getCause() instanceof HarnessFailure ofProgram ? ofProgram : logged;
        }
    }

    private Judgement run(RunSpec options, PrintWriter terminal, RunControl control, RunNarration narration)
            throws Exception {
        if (file.isPresent()) {
            ScenarioCopy.write(options.directory(), file.get());
        } else {
            ScenarioCopy.write(options.directory(), options.scenario(), options.seed());
        }
        var progress = ProgressLine.withNotices(terminal);
        progress.reportTo(control.activity());
        if (scenario.program().test().availability() == 0) { // A share of successes holds only for the whole load.
            progress.endLoadWhen(control.isTimeUp());
        }
        List<String> followed = logging.stderr() ? scenario.program().names() : List.of();
        try (var follower =
                        new NodeLogFollower(options.directory().resolve(RunLogs.NODES), followed, terminal::println);
                var run = scenario.open(options, progress);
                var printer = logging.equals(Logging.NONE) ? narration.follow(progress, terminal) : null) {
            run.traffic()
                    .watch(printer(logging.sent(), "send ", terminal), printer(logging.received(), "recv ", terminal));
            return run.perform();
        }
    }

    private static Consumer<Message> printer(boolean wanted, String prefix, PrintWriter terminal) {
        return wanted ? message -> terminal.println(prefix + message.line()) : message -> {};
    }

    private static void printFigures(Judgement judgement, Path directory, PrintWriter terminal) {
        if (judgement.run().get("messagesBetweenNodes") instanceof Number messages
                && judgement.run().get("messagesForEachRequest") instanceof Number perRequest) {
            terminal.printf(
                    Locale.ROOT,
                    "messages between nodes: %,d, %.1f for each request%n",
                    messages.longValue(),
                    perRequest.doubleValue());
        }
        Map<String, Object> facts = judgement.checks().get(0).facts();
        if (facts.containsKey("maxUntilInEveryReadMillis")) {
            terminal.printf(
                    Locale.ROOT,
                    "stable latency: median %s ms, maximum %s ms%n",
                    facts.get("medianUntilInEveryReadMillis"),
                    facts.get("maxUntilInEveryReadMillis"));
        }
        if (Files.exists(directory.resolve(MaelstromScenario.MESSAGES))) {
            terminal.println("messages " + directory.resolve(MaelstromScenario.MESSAGES));
        }
    }
}
