package io.minos.scenarios.cli.setup;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "scenarios",
        description = "Lists the built-in scenarios, or prints one as YAML.",
        footer = {"  minos scenarios", "  minos scenarios default > mine.yaml"})
public final class ScenariosCommand extends Subcommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "NAME",
            description = "Scenario to print, for example as a template for your own.")
    private @Nullable String name;

    @Override
    public Integer call() {
        PrintWriter out = terminal();
        Optional.ofNullable(name).ifPresentOrElse(
                wanted -> PlainText.document(out, Catalogue.yaml(Catalogue.scenario(wanted).name())),
                () -> Catalogue.names().stream().map(Catalogue::scenario).forEach(scenario -> print(out, scenario)));
        out.flush();
        return 0;
    }

    private static void print(PrintWriter out, Scenario scenario) {
        String faults = scenario.allFaults().stream().map(FaultSpec::kind).map(kind -> kind.text()).distinct().collect(Collectors.joining(", "));
        out.printf(Locale.ROOT, "%-14s %3d s  %s%n", scenario.name(), scenario.duration().toSeconds(), scenario.description());
        out.printf(Locale.ROOT, "%-14s        faults: %s%n", "", faults.isEmpty() ? "none" : faults);
    }
}
