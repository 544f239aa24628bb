package io.minos.scenarios.cli;

import io.minos.checker.txn.ConsistencyModel;
import io.minos.reports.RunFacts;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.maelstrom.cluster.MaelstromFile;
import io.minos.scenarios.maelstrom.cluster.MaelstromProgram;
import io.minos.scenarios.maelstrom.cluster.MaelstromScenario;
import io.minos.scenarios.maelstrom.cluster.RandomPartitions;
import io.minos.scenarios.maelstrom.workload.WorkloadOptions;
import io.minos.scenarios.maelstrom.workload.Workloads;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.Spelling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * What both forms of {@code minos maelstrom} say, from which this builds a scenario.
 *
 * @param rate requests a second of all clients together
 */
record MaelstromFront(MaelstromProgram program, int concurrency, double rate, Duration load, Duration timeout,
        Optional<RandomPartitions> partitions, MaelstromSession.Logging logging) {
    /** Left out of the command that repeats a run: it must go to a new directory, and only once. */
    private static final Set<String> NOT_REPEATED = Set.of("--out", "--seed", "--test-count");

    /** @throws ScenarioException if there is no such workload */
    static MaelstromProgram.Test test(String name, WorkloadOptions options, List<ConsistencyModel> consistency,
            double availability) {
        if (!Workloads.names().contains(name)) {
            throw new ScenarioException("there is no workload " + name + "; there are "
                    + String.join(", ", Workloads.names()) + Spelling.hint(name, Workloads.names()));
        }
        return new MaelstromProgram.Test(name, () -> Workloads.named(name, options).orElseThrow(), consistency,
                availability);
    }

    /** @throws ScenarioException if a value is not allowed */
    MaelstromSession session(CommandLine command, long seed) {
        try {
            Scenario scenario = MaelstromScenario.scenario(program, concurrency, rate, load, timeout,
                    partitions.map(drawn -> drawn.schedule(seed)).orElse(List.of()));
            return new MaelstromSession(MaelstromScenario.of(scenario, program, partitions), seed, again(command, seed),
                    false, scenario, logging, Optional.of(MaelstromFile.text(scenario, program,
                            command.getParseResult().<@Nullable Object>matchedOptionValue("--topology", null), seed)));
        } catch (IllegalArgumentException e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    /** Uses what was parsed, since {@code run --target maelstrom:…} leads to this command too. */
    private static String again(CommandLine command, long seed) {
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
        words.addAll(List.of("--seed", Long.toString(seed)));
        if (likeOptions) words.add("--");
        if (likeOptions || command.getCommand() instanceof MaelstromTestCommand) words.addAll(positionals);
        return Launcher.command("") + words.stream().map(RunFacts::quoted).collect(Collectors.joining(" "));
    }
}
