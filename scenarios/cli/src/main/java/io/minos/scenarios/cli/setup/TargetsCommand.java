package io.minos.scenarios.cli.setup;

import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.cli.common.StoreCommand;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Option;

@Command(
        name = "targets",
        description = {
            "Lists the stores that --target accepts.",
            "For each store it shows whether it is installed, how to install it if not, and which workloads it "
                    + "supports."
        },
        footer = {"  minos targets", "  minos targets --matrix", "  minos targets --classpath my-store.jar"})
public final class TargetsCommand extends StoreCommand {
    private static final int NAME_WIDTH = 19;
    private static final int WIDTH = 100;
    private static final Pattern LINE = Pattern.compile("\\S.{0," + (WIDTH - NAME_WIDTH - 3) + "}(?= |$)|\\S+");

    @Option(
            names = "--matrix",
            description = "Print which faults are supported for each store and kind of host, and why the others are "
                    + "not.")
    private boolean matrix;

    @Override
    protected int perform() throws IOException {
        if (matrix) {
            return printMatrix(terminal());
        }
        TextTable table = TextTable.forColumns(
                Help.defaultColorScheme(Help.Ansi.OFF),
                new Column(NAME_WIDTH, 0, Column.Overflow.WRAP),
                new Column(WIDTH - NAME_WIDTH, 0, Column.Overflow.WRAP));
        Stores.all().forEach(kind -> add(table, kind));
        table.addRowValues(
                new StoreTarget.Maelstrom("FILE").toString(),
                "the Maelstrom program that a scenario file names (see also minos maelstrom --help)");
        PlainText.document(terminal(), table.toString());
        terminal().flush();
        return 0;
    }

    private static int printMatrix(PrintWriter out) {
        PlainText.document(out, FaultMatrix.of(Stores.all()));
        for (FaultKind kind : FaultKind.values()) {
            FaultMatrix.missingHere(kind)
                    .ifPresent(what -> out.println("On this machine, " + kind.text() + " " + what));
        }
        out.flush();
        return 0;
    }

    private static void add(TextTable table, StoreKind kind) {
        String name = kind.targets().get(0);
        try {
            StoreProgram program = kind.program("");
            table.addRowValues(
                    name, "here" + program.file().map(file -> ": " + file).orElse(""));
            addWorkloads(table, program::answers);
        } catch (IOException e) {
            // The table would also break lines at the dots and hyphens of a command that people have to copy.
            List<String> lines = LINE.matcher(String.valueOf(e.getMessage()))
                    .results()
                    .map(MatchResult::group)
                    .toList();
            for (int i = 0; i < lines.size(); i++) {
                table.addRowValues(i == 0 ? name : "", lines.get(i));
            }
            addWorkloads(table, kind::wouldAnswer);
        }
    }

    private static void addWorkloads(TextTable table, Predicate<String> answers) {
        List<WorkloadDefinition> answered = ScenarioFile.workloads().stream()
                .filter(workload -> workload.missing(answers).isEmpty())
                .toList();
        if (!answered.isEmpty()) {
            table.addRowValues(
                    "",
                    "workloads: "
                            + answered.stream().map(WorkloadDefinition::kind).collect(Collectors.joining(", ")));
        }
    }
}
