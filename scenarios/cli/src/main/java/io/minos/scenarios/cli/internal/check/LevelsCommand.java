package io.minos.scenarios.cli.internal.check;

import io.minos.checker.check.Guarantees;
import io.minos.checker.check.told.NamedCheck;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.internal.levels.LevelTable;
import io.minos.checker.internal.txn.TxnsCheck;
import io.minos.checker.interop.HistoryFile;
import io.minos.checker.interop.Recording;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.cli.internal.Subcommand;
import io.minos.scenarios.scenario.Overrides;
import io.minos.scenarios.scenario.ScenarioException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "levels",
        description = {
            "Shows which isolation levels a history satisfies.",
            "It checks transactions on lists and registers, in any format that check reads."
        },
        footer = {
            "  minos levels history.edn",
            "  minos levels runs/mine --json",
            "",
            "Exit codes: 0 every level was decided, 2 some were not, 254 usage error,",
            "255 harness error. To fail on a violation, use check --consistency-model."
        })
public final class LevelsCommand extends Subcommand {
    private static final List<String> MODELS = List.of(LevelTable.LISTS, LevelTable.REGISTERS);

    @Parameters(index = "0", paramLabel = "FILE", description = "History file or run directory.")
    private Path path;

    @Option(names = "--model", paramLabel = "M",
            description = "list-append or rw-register (default: whichever the history has).")
    private @Nullable String model;

    @Option(names = "--initial", paramLabel = "VALUE",
            description = "Initial value of each register, such as 0 or '{x 0, y 1}'.")
    private @Nullable String initial;

    @Option(names = "--time-limit", paramLabel = "TIME", defaultValue = "5m",
            description = "Time for all levels together (default: ${DEFAULT-VALUE}).")
    private String timeLimit;

    @Option(names = "--json", description = "Print the levels as JSON.")
    private boolean json;

    @Override
    public Integer call() {
        if (model != null && !MODELS.contains(model)) {
            throw new ScenarioException("--model cannot be \"" + model + "\"; allowed are " + LevelTable.LISTS
                    + " and " + LevelTable.REGISTERS);
        }
        long nanos = Overrides.duration(timeLimit).toNanos();
        Budget budget = new Budget(System::nanoTime, nanos, Runtime.getRuntime().maxMemory() / Long.BYTES / 4);
        LevelsText text;
        try {
            Path file = HistoryFile.in(path);
            text = initial == null && CheckCommand.isOwnRun(file) ? ofRun(file, budget) : ofRecording(file, budget);
        } catch (HarnessFailure e) {
            throw new ScenarioException(e.getMessage()); // the file is wrong, and Minos is not
        }
        if (json) terminal().print(CheckText.json(text.json()));
        else text.lines().forEach(terminal()::println);
        terminal().flush();
        return (text.table().with(Verdict.UNKNOWN).isEmpty() ? Verdict.VALID : Verdict.UNKNOWN).exitCode();
    }

    private LevelsText ofRun(Path file, Budget budget) {
        History run = new RunHistory(file).history();
        Map<String, TxnsCheck> checks = new LinkedHashMap<>();
        (model == null ? MODELS : List.of(model))
                .forEach(name -> LevelTable.transactionsOf(run, name).ifPresent(check -> checks.put(name, check)));
        if (checks.isEmpty()) throw noTransactions(file);
        List<String> remarks = Guarantees.of(run).faults().equals(Guarantees.Coverage.ALL) ? List.of()
                : List.of("the run's guarantees exclude some faults, and here these excuse no violation");
        return new LevelsText(file.toString(), List.copyOf(checks.keySet()),
                LevelTable.of(run, List.copyOf(checks.values()), budget), remarks);
    }

    private LevelsText ofRecording(Path file, Budget budget) {
        Recording whole = CheckCommand.read(file, null);
        String name = model != null ? model : appends(whole) ? LevelTable.LISTS : LevelTable.REGISTERS;
        if (initial != null && name.equals(LevelTable.LISTS)) {
            throw new ScenarioException("--initial is for registers; lists begin empty");
        }
        ModelSpec chosen = new ModelSpec(name, initial, List.of(), NamedCheck.Terms.NONE, Recording.Keys.AUTO, null);
        Recording recording = chosen.prepare(whole);
        if (recording.operations().isEmpty()) throw noTransactions(file);
        return new LevelsText(file.toString(), List.of(name), LevelTable.of(recording, chosen, budget),
                recording.remarks());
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
