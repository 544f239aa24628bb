package io.minos.scenarios.cli.setup;

import io.minos.format.Typos;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.threads.Daemons;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.launch.IoPointLearning;
import io.minos.scenarios.launch.RunPlanner;
import io.minos.scenarios.launch.RunSeries;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.plan.Lack;
import io.minos.scenarios.scenario.plan.MachineOffer;
import io.minos.scenarios.scenario.plan.Place;
import io.minos.scenarios.scenario.plugin.ClassPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "faults",
        description = {
            "Lists the faults that Minos can inject.",
            "The list shows each fault's default parameters, and any requirement that this machine does not meet."
        },
        footer = {"  minos faults", "  minos faults clock-jump", "  minos faults io-point --learn --target etcd"})
public final class FaultsCommand extends Subcommand {
    private static final int NAME_WIDTH = 22;
    private static final int WIDTH = 120;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "KIND",
            description = "Show this fault in detail, with an example.")
    private @Nullable String name;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "FILE",
            description = "With --learn: scenario file that describes the store (default: the smoke scenario).")
    private @Nullable String file;

    @Option(
            names = "--learn",
            description = "For io-point: run the store briefly and list the calls with which it modifies its files.")
    private boolean learn;

    @Option(
            names = "--target",
            paramLabel = "T",
            description = "With --learn: the store to run (default: from the scenario). " + TARGETS_HELP)
    private @Nullable String target;

    @Option(
            names = "--classpath",
            paramLabel = "JAR[:JAR...]",
            description = "With --learn: JARs that provide custom stores.")
    private String classpath = "";

    @Option(
            names = "--out",
            paramLabel = "DIR",
            description = "With --learn: new or empty output directory (default: runs/<time>-io-points).")
    private @Nullable Path out;

    @Override
    public Integer call() throws IOException {
        if (learn
                ? !FaultKind.IO_POINT.text().equals(name)
                : file != null || target != null || out != null || !classpath.isEmpty()) {
            throw new ScenarioException(
                    "a file, --learn, --target, --classpath and --out are only for 'minos faults io-point --learn'");
        }
        PlainText.document(
                terminal(),
                learn
                        ? learned()
                        : Optional.ofNullable(name).map(FaultsCommand::one).orElseGet(FaultsCommand::all));
        terminal().flush();
        return 0;
    }

    private String learned() throws IOException {
        try (var stores = new ClassPath(classpath)) {
            Scenario subject = new RunPlanner(ENVIRONMENT, RunOptions.NONE.with(RunOption.TARGET, target))
                    .scenario(file == null ? "smoke" : file);
            Path directory = RunSeries.directory("io-points", out);
            terminal().println("Recording the calls of one node.");
            terminal().flush();
            return IoPointLearning.table(IoPointLearning.cached(ENVIRONMENT, subject, directory)) + "\nThey are in "
                    + PlainText.line(directory.resolve(IoPointLearning.FILE).toString()) + ".\n";
        }
    }

    private static String all() {
        Map<String, List<FaultKind>> byHeading = Stream.of(FaultKind.values())
                .collect(Collectors.groupingBy(FaultKind::heading, LinkedHashMap::new, Collectors.toList()));
        // The canaries mostly wait for their processes, and remember what they have found.
        Daemons.runSideBySide(
                "canary",
                Stream.of(FaultKind.values())
                        .<Runnable>map(kind -> () -> remark(kind))
                        .toList());
        TextTable table = table();
        byHeading.forEach((heading, kinds) -> {
            table.addRowValues(heading);
            for (FaultKind kind : kinds) {
                String parameters = kind.parameters().stream()
                        .map(FaultsCommand::text)
                        .collect(Collectors.joining(", ", " (", ")"));
                table.addRowValues(
                        "  " + kind.text(), kind.deed() + (kind.parameters().isEmpty() ? "" : parameters));
                remark(kind).ifPresent(remark -> table.addRowValues("", remark));
            }
        });
        return table.toString();
    }

    private static TextTable table() {
        return TextTable.forColumns(
                Help.defaultColorScheme(Help.Ansi.OFF),
                new Column(NAME_WIDTH, 0, Column.Overflow.SPAN),
                new Column(WIDTH - NAME_WIDTH, 2, Column.Overflow.WRAP));
    }

    private static String text(Parameter<?> parameter) {
        return parameter.name() + (parameter.otherwise().isEmpty() ? "" : ": " + parameter.otherwise());
    }

    /** Why it does not work in a run without options; empty: it does. */
    private static Optional<String> remark(FaultKind kind) {
        return Place.LOCAL
                .and(new MachineOffer(Optional.empty(), false))
                .lacks(kind)
                .map(Lack::reason);
    }

    private static String one(String name) {
        FaultKind kind = kind(name);
        TextTable table = table();
        for (Parameter<?> parameter : kind.parameters()) {
            table.addRowValues("  " + text(parameter), "must " + parameter.form());
        }
        List<String> lines = new ArrayList<>(List.of(kind.deed()));
        if (!kind.parameters().isEmpty()) {
            lines.add("");
        }
        table.toString().lines().forEach(lines::add);
        lines.add("");
        for (String paragraph : kind.definition().help()) {
            TextTable wrapped = TextTable.forColumns(
                    Help.defaultColorScheme(Help.Ansi.OFF), new Column(WIDTH, 0, Column.Overflow.WRAP));
            wrapped.indentWrappedLines = 0;
            wrapped.addRowValues(paragraph);
            lines.add(wrapped.toString());
        }
        lines.add("Works " + FaultMatrix.places(kind)
                + FaultMatrix.missingHere(kind).map("; here it "::concat).orElse("") + ".");
        lines.add("");
        lines.add(ScenarioText.faults(List.of(kind.example())));
        return String.join("\n", lines);
    }

    private static FaultKind kind(String name) {
        List<String> names = Stream.of(FaultKind.values()).map(FaultKind::text).toList();
        if (!names.contains(name)) {
            throw new ScenarioException(
                    "there is no fault " + name + "; there are " + String.join(", ", names) + Typos.hint(name, names));
        }
        return FaultKind.parse(name);
    }
}
