package io.minos.scenarios.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.Quantity;
import io.minos.checker.interop.Recording;
import io.minos.checker.judge.Judge;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.ForeignHistory;
import io.minos.reports.Reports;
import io.minos.reports.RunFacts;
import io.minos.scenarios.files.Sha256;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.installation.Version;
import io.minos.scenarios.maelstrom.Message;
import io.minos.scenarios.maelstrom.run.MaelstromHistory;
import io.minos.scenarios.maelstrom.run.MaelstromJudge;
import io.minos.scenarios.maelstrom.run.MaelstromRun;
import io.minos.scenarios.maelstrom.run.MessagePicture;
import io.minos.scenarios.maelstrom.run.NodeLogFollower;
import io.minos.scenarios.maelstrom.run.Plan;
import io.minos.scenarios.maelstrom.workload.Workload;
import io.minos.scenarios.maelstrom.workload.WorkloadOptions;
import io.minos.scenarios.maelstrom.workload.Workloads;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.Spelling;
import io.minos.scenarios.store.Executables;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * One run of Maelstrom programs, from its directory to its verdict on the console, for both forms of the command.
 *
 * @param program the command that starts a node, for people
 * @param consistency what transactions must satisfy; empty: the default
 * @param availability the fraction of requests that must succeed
 */
record MaelstromSession(String name, Workload workload, String program, Plan plan, List<ConsistencyModel> consistency,
        double availability, Logging logging) {
    private static final double TENTHS = 10;
    private static final String MESSAGES = "messages.svg";
    /** Left out of the command that repeats a run: it must go to a new directory, and only once. */
    private static final Set<String> NOT_REPEATED = Set.of("--out", "--seed", "--test-count");

    /** What is printed while the run goes on. */
    record Logging(boolean sent, boolean received, boolean stderr) {
        static final Logging NONE = new Logging(false, false, false);
    }

    /** @throws ScenarioException if there is no such workload */
    static Workload workload(String name, WorkloadOptions options) {
        return Workloads.named(name, options).orElseThrow(() -> new ScenarioException("there is no workload " + name
                + "; there are " + String.join(", ", Workloads.names()) + Spelling.hint(name, Workloads.names())));
    }

    /**
     * @param out null: a new directory in runs
     * @return the exit code
     */
    int perform(CommandLine command, @Nullable Path out) throws IOException, InterruptedException {
        String stamped = LocalDateTime.now(ZoneId.systemDefault()).format(RunCommand.STAMP) + "-" + name + "-"
                + plan.seed();
        Path directory = out != null ? Destination.empty(out) : Destination.fresh(Path.of("runs"), stamped);
        PrintWriter terminal = command.getOut();
        terminal.printf(Locale.ROOT, "seed %d, workload %s, %s of %s, load %d s%n",
                plan.seed(), name, Quantity.of(plan.nodes(), "node"), program, plan.load().toSeconds());
        terminal.flush();
        RunLog.in(directory);
        try (var interruption = new Interruption(terminal, () -> "the nodes are stopped")) {
            ObjectNode facts = facts(again(command));
            MaelstromRun.Result result = run(directory.resolve("nodes"), facts, terminal);
            double perRequest = (double) result.messages() / Math.max(1, result.recording().operations().size());
            facts.put("messagesBetweenNodes", result.messages())
                    .put("messagesForEachRequest", Math.round(perRequest * TENTHS) / TENTHS);
            HistoryWriter.write(directory.resolve(Reports.HISTORY), result.events());
            Judgement judgement = MaelstromJudge.judge(result.events(),
                    new Judge(Runnable::run, RunCommand.TIME_PER_CHECK));
            Reports.write(directory, judgement, new ForeignHistory(result.recording()));
            Conclusion.print(terminal, judgement, directory);
            terminal.printf(Locale.ROOT, "messages between nodes: %,d, %.1f for each request%n", result.messages(),
                    perRequest);
            printStableLatencies(judgement.checks().get(0).facts(), terminal);
            Optional<Anomaly> anomaly = judgement.checks().stream().flatMap(check -> check.anomalies().stream())
                    .findFirst();
            if (anomaly.isPresent()) {
                Reports.replace(directory.resolve(MESSAGES), MessagePicture.of(anomaly.get(), result.letters()));
                terminal.println("messages " + directory.resolve(MESSAGES));
            }
            terminal.println("seed " + plan.seed());
            return judgement.verdict().exitCode();
        }
    }

    private MaelstromRun.Result run(Path logs, ObjectNode facts, PrintWriter terminal)
            throws IOException, InterruptedException {
        MaelstromRun run = new MaelstromRun(plan.in(logs), workload, facts);
        run.traffic().watch(printer(logging.sent(), "send ", terminal), printer(logging.received(), "recv ", terminal));
        try (var follower = new NodeLogFollower(logs, logging.stderr() ? plan.names() : List.of(), terminal::println)) {
            return run.perform();
        }
    }

    private static Consumer<Message> printer(boolean wanted, String prefix, PrintWriter terminal) {
        return wanted ? message -> terminal.println(prefix + message.line()) : message -> { };
    }

    private static void printStableLatencies(Map<String, Object> facts, PrintWriter terminal) {
        if (facts.containsKey("maxUntilInEveryReadMillis")) {
            terminal.printf(Locale.ROOT, "stable latency: median %s ms, maximum %s ms%n",
                    facts.get("medianUntilInEveryReadMillis"), facts.get("maxUntilInEveryReadMillis"));
        }
    }

    private ObjectNode facts(String command) {
        ObjectNode facts = JsonNodeFactory.instance.objectNode().put("seed", plan.seed()).put("scenario", name)
                .put("command", command).put("target", program);
        Sha256.facts(Executables.filesOf(plan.command(), Path.of("").toAbsolutePath())).forEach(facts::put);
        plan.names().forEach(facts.putArray("nodes")::add);
        facts.put("version", Version.MINOS).put("started", Instant.now().toString()).put("rate", plan.rate())
                .put("concurrency", plan.concurrency()).put("durationMillis", plan.load().toMillis())
                .put(Recording.RECORDED_AS, MaelstromHistory.RECORDED_AS).put(MaelstromHistory.WORKLOAD, name);
        if (!consistency.isEmpty()) {
            facts.put(MaelstromJudge.CONSISTENCY_MODELS,
                    consistency.stream().map(Object::toString).collect(Collectors.joining(",")));
        }
        if (availability > 0) facts.put(MaelstromJudge.AVAILABILITY, availability);
        if (!plan.partitions().isZero()) facts.put(MaelstromJudge.PARTITIONS, plan.partitions().toMillis());
        return facts;
    }

    /** Built from what was parsed, since the command may have been reached through {@code run --target maelstrom:…}. */
    private String again(CommandLine command) {
        CommandLine.ParseResult parsed = command.getParseResult();
        List<String> words = new ArrayList<>(List.of(command.getCommandSpec().qualifiedName().split(" ")));
        words.remove(0);
        List<String> positionals =
                parsed.matchedPositionalsSet().stream().flatMap(each -> each.originalStringValues().stream()).toList();
        boolean likeOptions = positionals.stream().anyMatch(word -> word.startsWith("-"));
        if (!likeOptions && command.getCommand() instanceof MaelstromCommand) words.addAll(positionals);
        for (CommandLine.Model.OptionSpec option : parsed.matchedOptionsSet()) {
            // The hidden options have no effect, and one of them is a password.
            if (option.hidden() || NOT_REPEATED.contains(option.longestName())) continue;
            if (option.arity().max() == 0) words.add(option.longestName());
            else option.originalStringValues().forEach(value -> words.addAll(List.of(option.longestName(), value)));
        }
        words.addAll(List.of("--seed", Long.toString(plan.seed())));
        if (likeOptions) words.add("--");
        if (likeOptions || command.getCommand() instanceof MaelstromTestCommand) words.addAll(positionals);
        return Launcher.command("") + words.stream().map(RunFacts::quoted).collect(Collectors.joining(" "));
    }
}
