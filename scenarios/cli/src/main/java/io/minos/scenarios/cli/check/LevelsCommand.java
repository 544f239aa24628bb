package io.minos.scenarios.cli.check;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.imported.HistoryFile;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.judge.levels.IsolationAnomaly;
import io.minos.checker.judge.levels.LevelTable;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.invariant.NamedCheck;
import io.minos.checker.rule.txn.TxnsCheck;
import io.minos.checker.rule.weak.PrimaryCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.common.StoreCommand;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "levels",
        description = {
            "Shows which isolation levels a history or a database satisfies.",
            "It checks transactions on lists, registers and rows, in any format that check reads. With --target or "
                    + "--attach, it runs the scenario isolation at each level that the store offers, and prints the "
                    + "anomalies of each."
        },
        footer = {
            "  minos levels history.edn",
            "  minos levels runs/mine --json",
            "  minos levels --target postgres",
            "  minos levels --attach jdbc:postgresql://localhost/test --time-limit 1m",
            "",
            "Exit codes: 0 every level was decided, 2 some were not, 254 usage error,",
            "255 harness error. To fail on a violation, use check --consistency-model.",
            "For a store, the exit code is the worst verdict: 0 valid, 1 invalid, 2 unknown."
        })
public final class LevelsCommand extends StoreCommand {
    private static final List<String> MODELS = List.of(LevelTable.LISTS, LevelTable.REGISTERS, LevelTable.PREDICATES);
    private static final String CHECK_TIME = "5m";

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "History file or run directory.")
    private @Nullable Path path;

    @Option(
            names = "--model",
            paramLabel = "M",
            description = "list-append, rw-register or predicate (default: whichever the history has).")
    private @Nullable String model;

    @Option(
            names = "--initial",
            paramLabel = "VALUE",
            description = "Initial value of each register, such as 0 or '{x 0, y 1}'.")
    private @Nullable String initial;

    @Option(
            names = "--time-limit",
            paramLabel = "TIME",
            description = "Time to check all levels of a file (default: " + CHECK_TIME + "). For a store, the duration "
                    + "of the load at each level (default: from the scenario).")
    private @Nullable String timeLimit;

    @Option(names = "--json", description = "Print the levels as JSON.")
    private boolean json;

    @Mixin(name = "store")
    private StoreLevels store = new StoreLevels();

    @Override
    protected int perform() throws IOException {
        if (path != null) {
            spec.mixins().get("store").options().stream()
                    .map(OptionSpec::longestName)
                    .filter(spec.commandLine().getParseResult()::hasMatchedOption)
                    .findFirst()
                    .ifPresent(option -> {
                        throw new ScenarioException(option + " is for a store; give either a file or a store");
                    });
            return ofFile(path, budget(Objects.requireNonNullElse(timeLimit, CHECK_TIME)));
        } else if (!store.namesStore()) {
            throw new ScenarioException("levels needs a history file, a run directory, --target or --attach");
        } else if (model != null || initial != null) {
            throw new ScenarioException("--model and --initial are for a file, and not for --target or --attach");
        }
        StoreLevelsText text = store.run(
                timeLimit,
                run -> ofRun(HistoryFile.in(run), budget(CHECK_TIME)),
                spec.commandLine().getErr());
        text.summarize(this::warn);
        print(text.json(), text.lines());
        return text.exitCode();
    }

    private static Budget budget(String time) {
        return new Budget(
                System::nanoTime,
                RunOptions.duration(time).toNanos(),
                Runtime.getRuntime().maxMemory() / Long.BYTES / 4);
    }

    private void print(ObjectNode data, List<String> lines) {
        if (json) PlainText.document(terminal(), CheckText.json(data));
        else lines.forEach(terminal()::println);
        terminal().flush();
    }

    private int ofFile(Path given, Budget budget) {
        if (model != null && !MODELS.contains(model)) {
            throw new ScenarioException(
                    "--model cannot be \"" + model + "\"; allowed are " + String.join(", ", MODELS));
        }
        LevelsText text;
        try {
            Path file = HistoryFile.in(given);
            text = initial == null && CheckCommand.isOwnRun(file) ? ofRun(file, budget) : ofRecording(file, budget);
        } catch (HarnessFailure e) {
            throw new ScenarioException(e.getMessage()); // the file is wrong, and Minos is not
        }
        print(text.json(), text.lines());
        return (text.table().with(Verdict.UNKNOWN).isEmpty() ? Verdict.VALID : Verdict.UNKNOWN).exitCode();
    }

    private LevelsText ofRun(Path file, Budget budget) {
        History whole = new RunHistory(file).history();
        History run = Guarantees.of(whole).replicas().isPresent() ? PrimaryCheck.viewOf(whole) : whole;
        Map<String, TxnsCheck> checks = checksOf(run);
        if (checks.isEmpty()) throw noTransactions(file);
        LevelTable table = LevelTable.of(run, List.copyOf(checks.values()), budget);
        Map<IsolationAnomaly, Anomaly> anomalies = IsolationAnomaly.examples(run, checks.values(), table, budget);
        List<String> remarks = new ArrayList<>();
        if (!Guarantees.of(run).faults().equals(Guarantees.Coverage.ALL)) {
            remarks.add("the run's guarantees exclude some faults, and here these excuse no violation");
        }
        if (run.events().size() < whole.events().size()) {
            remarks.add("the table is without the reads at replicas; with them, the strongest levels that hold are "
                    + LevelTable.of(whole, List.copyOf(checksOf(whole).values()), budget).strongestSatisfied().stream()
                            .map(Object::toString)
                            .reduce((one, other) -> one + ", " + other)
                            .orElse("none"));
        }
        return new LevelsText(file.toString(), List.copyOf(checks.keySet()), table, remarks, anomalies);
    }

    private Map<String, TxnsCheck> checksOf(History run) {
        Map<String, TxnsCheck> checks = new LinkedHashMap<>();
        (model == null ? MODELS : List.of(model))
                .forEach(name -> LevelTable.transactionsOf(run, name).ifPresent(check -> checks.put(name, check)));
        return checks;
    }

    private LevelsText ofRecording(Path file, Budget budget) {
        if (LevelTable.PREDICATES.equals(model)) {
            throw new ScenarioException("--model predicate is for a history in Minos's format, without --initial");
        }
        Recording whole = CheckCommand.read(file, null);
        String name = model != null ? model : appends(whole) ? LevelTable.LISTS : LevelTable.REGISTERS;
        if (initial != null && name.equals(LevelTable.LISTS)) {
            throw new ScenarioException("--initial is for registers; lists begin empty");
        }
        ModelSpec chosen = new ModelSpec(name, initial, List.of(), NamedCheck.Terms.NONE, Recording.Keys.AUTO, null);
        Recording recording = chosen.prepare(chosen.ambiguousScalar(whole)
                .map(text ->
                        whole.withRemark("it has both \"" + text + "\" and " + text + ", which are different values"))
                .orElse(whole));
        if (recording.operations().isEmpty()) throw noTransactions(file);
        return new LevelsText(
                file.toString(),
                List.of(name),
                LevelTable.of(recording, chosen, budget),
                recording.remarks(),
                Map.of());
    }

    private static boolean appends(Recording recording) {
        return recording.by(Recording.Keys.AUTO).operations().stream()
                .flatMap(operation -> Stream.of(operation.asked(), operation.answered()))
                .anyMatch(micros -> micros.toString().contains("[append "));
    }

    private ScenarioException noTransactions(Path file) {
        return new ScenarioException(file + " has no transactions" + (model == null ? "" : " of " + model)
                + "; check --reads judges a run's other reads at a level");
    }
}
