package io.minos.scenarios.cli;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Parameter;
import io.minos.scenarios.plan.Lack;
import io.minos.scenarios.plan.MachineOffer;
import io.minos.scenarios.plan.Place;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.Spelling;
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
import picocli.CommandLine.Parameters;

@Command(name = "faults",
        description = "Lists what can be broken, with the defaults of parameters and what is missing here for it, or shows one kind with an example.",
        footer = {"  minos faults", "  minos faults clock-jump"})
final class FaultsCommand extends Subcommand {
    private static final int NAME_WIDTH = 22;
    private static final int WIDTH = 120;

    @Parameters(index = "0", arity = "0..1", paramLabel = "KIND", description = "The kind to show.")
    private @Nullable String name;

    @Override
    public Integer call() {
        terminal().print(Optional.ofNullable(name).map(FaultsCommand::one).orElseGet(FaultsCommand::all));
        terminal().flush();
        return 0;
    }

    private static String all() {
        Map<String, List<FaultKind>> byHeading = Stream.of(FaultKind.values()).collect(Collectors.groupingBy(FaultKind::heading, LinkedHashMap::new, Collectors.toList()));
        TextTable table = table();
        byHeading.forEach((heading, kinds) -> {
            table.addRowValues(heading);
            for (FaultKind kind : kinds) {
                String parameters = kind.parameters().stream().map(FaultsCommand::text).collect(Collectors.joining(", ", " (", ")"));
                table.addRowValues("  " + kind.text(), kind.deed() + (kind.parameters().isEmpty() ? "" : parameters));
                remark(kind).ifPresent(remark -> table.addRowValues("", remark));
            }
        });
        return table.toString();
    }

    private static TextTable table() {
        return TextTable.forColumns(Help.defaultColorScheme(Help.Ansi.OFF), new Column(NAME_WIDTH, 0, Column.Overflow.SPAN), new Column(WIDTH - NAME_WIDTH, 2, Column.Overflow.WRAP));
    }

    private static String text(Parameter<?> parameter) {
        return parameter.name() + (parameter.otherwise().isEmpty() ? "" : ": " + parameter.otherwise());
    }

    /** Why it does not work in a run without options; empty: it does. */
    private static Optional<String> remark(FaultKind kind) {
        return Place.LOCAL.and(new MachineOffer(Optional.empty(), false)).lacks(kind).map(Lack::reason);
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
        lines.add("Works " + FaultMatrix.places(kind) + FaultMatrix.missingHere(kind).map("; here it "::concat).orElse("") + ".");
        lines.add("");
        lines.add(ScenarioText.faults(List.of(kind.example())));
        return String.join("\n", lines);
    }

    private static FaultKind kind(String name) {
        List<String> names = Stream.of(FaultKind.values()).map(FaultKind::text).toList();
        if (!names.contains(name)) {
            throw new ScenarioException("there is no fault " + name + "; there are " + String.join(", ", names) + Spelling.hint(name, names));
        }
        return FaultKind.parse(name);
    }
}
