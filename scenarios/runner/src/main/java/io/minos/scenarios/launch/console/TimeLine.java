package io.minos.scenarios.launch.console;

import io.minos.checker.workload.WorkloadDefinition;
import io.minos.format.Quantities;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromFile;
import io.minos.scenarios.scenario.BlastRadius;
import io.minos.scenarios.scenario.Experiment;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.scenario.section.Abort;
import io.minos.scenarios.scenario.section.Rate;
import io.minos.scenarios.scenario.section.StormTable;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** What a scenario would do, and when. */
public final class TimeLine {
    private static final List<String> COMMANDS = List.of("inject", "heal", "evidence");

    private TimeLine() {}

    /** @param segments how often the plan is played on one cluster */
    public static void print(PrintWriter out, Plan plan, int segments) {
        Scenario scenario = plan.scenario();
        String workloads = scenario.cluster().isMaelstrom()
                ? "Maelstrom's " + MaelstromFile.of(scenario.cluster()).test().name()
                : scenario.workloads().stream().map(WorkloadDefinition::kind).collect(Collectors.joining(", "));
        String nodes = scenario.cluster()
                .target()
                .endpoints()
                .map(urls -> "the nodes at " + urls)
                .orElseGet(() ->
                        scenario.cluster().nodes() + " " + scenario.cluster().target() + " nodes");
        String rate = scenario.rate() == Rate.MAX
                ? "send requests as fast as the store answers"
                : "ask for " + Quantities.number(scenario.rate()) + " operations a second";
        if (scenario.openLoop()) {
            rate += " in an open loop"
                    + (scenario.retry().attempts() == 1
                            ? ""
                            : ", with up to " + scenario.retry().attempts() + " attempts each");
        }
        out.printf(
                Locale.ROOT,
                "%s: %s; %d clients %s: %s%n",
                scenario.name(),
                nodes,
                scenario.concurrency(),
                rate,
                workloads);
        plan.differences().forEach(out::println);
        line(out, scenario.episodes().isEmpty() ? "0s" : "", "the nodes serve, and the load begins");
        ScenarioText.episodes(scenario).lines().forEach(text -> line(out, "", text));
        if (!scenario.episodes().isEmpty()) line(out, "0s", "the episodes are over");
        faults(out, scenario);
        line(
                out,
                Quantities.duration(scenario.duration()),
                "the load ends; faults are healed, everything is read back and checked");
        experiment(out, scenario);
        List<String> checks = scenario.checks();
        out.println("  checks: " + (checks.isEmpty() ? "all that apply to the history" : String.join(", ", checks)));
        plan.limitsOfVerdict().forEach(sentence -> out.println("  " + sentence));
        if (scenario.cluster().hosts().filter(hosts -> !hosts.areNamespaces()).isPresent()) {
            out.println("  the hosts were not contacted; the run asks them for what its faults need before it starts");
        }
        if (segments > 1) {
            out.printf(
                    Locale.ROOT,
                    "  this is one of %d segments on the same cluster, with %,d minutes of load together%n",
                    segments,
                    scenario.duration().multipliedBy(segments).plusSeconds(59).toMinutes());
        }
    }

    /** A line each, in their order; below it the user's own commands, to be read before they are agreed to. */
    public static void faults(PrintWriter out, Scenario scenario) {
        scenario.faults().stream()
                .sorted(Comparator.comparing(FaultSpec::isOfStorm)
                        .thenComparing(fault -> fault.trigger().first()))
                .forEach(fault -> {
                    line(out, when(fault), what(fault));
                    COMMANDS.stream()
                            .filter(fault.parameters()::containsKey)
                            .forEach(name -> line(
                                    out,
                                    "",
                                    "  " + name + ": " + fault.parameters().get(name)));
                });
    }

    /** How much is broken at a time, when that ends early, and what for. */
    public static void experiment(PrintWriter out, Scenario scenario) {
        if (!scenario.allFaults().isEmpty()) {
            out.println("  blast radius: " + BlastRadius.of(scenario));
        }
        Experiment experiment = scenario.experiment();
        if (!experiment.abort().equals(Abort.NEVER)) {
            out.println("  all is healed at once if: " + experiment.abort());
        }
        if (!experiment.hypothesis().isEmpty()) {
            out.println("  hypothesis: " + experiment.hypothesis());
        }
    }

    private static void line(PrintWriter out, String when, String what) {
        out.printf(Locale.ROOT, "  %10s  %s%n", when, what);
    }

    private static String when(FaultSpec fault) {
        if (fault.isOfStorm()) return "storm";
        return fault.trigger() instanceof Trigger.Operations operations
                ? operations.count() + " ops"
                : Quantities.duration(fault.trigger().first());
    }

    private static String what(FaultSpec fault) {
        Map<String, String> others = new TreeMap<>(fault.parameters());
        COMMANDS.forEach(others::remove);
        String parameters = others.isEmpty() ? "" : " " + others;
        String moment = fault.trigger()
                .moment()
                .map(awaited -> ", once " + awaited.words())
                .orElse("");
        String again = fault.trigger()
                .repetition()
                .map(every -> ", every " + Quantities.duration(every.period()))
                .orElse("");
        String lasts =
                fault.duration().isZero() ? " until the load ends" : " for " + Quantities.duration(fault.duration());
        if (fault.trigger() instanceof Trigger.Storm storm) {
            lasts = (fault.target() instanceof Target.Any ? " (mostly the leader)" : "") + " for "
                    + (storm.shortest().equals(fault.duration()) ? "" : Quantities.duration(storm.shortest()) + " to ")
                    + Quantities.duration(
                            StormTable.fitted(fault, StormTable.USUAL_ELECTION).duration());
            again = ", with weight " + storm.weight() + " among at most " + Quantities.number(storm.rate())
                    + " a second";
        }
        return fault.kind().text() + " of " + target(fault.target()) + parameters + lasts + moment + again;
    }

    private static String target(Target target) {
        return target instanceof Target.OneOf choice
                ? choice.targets().stream().map(ScenarioText::target).collect(Collectors.joining(" or "))
                : ScenarioText.target(target);
    }
}
