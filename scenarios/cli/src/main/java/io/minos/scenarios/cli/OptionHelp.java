package io.minos.scenarios.cli;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** The help of every command: a short synopsis, the common options, and then the others by name. */
final class OptionHelp extends Help {
    /** An option means much the same in every command that has it, so one list serves them all. */
    static final List<String> COMMON = List.of(
            "--model",
            "--models",
            "--consistency-model",
            "--target",
            "--targets",
            "--builds",
            "--language",
            "--bin",
            "--init",
            "--candidate",
            "--finding",
            "--list",
            "--time-limit",
            "--workload",
            "--nodes",
            "--seed",
            "--seeds",
            "--until-failure",
            "--rounds",
            "--set",
            "--baseline",
            "--reason",
            "--dry-run",
            "--out",
            "--json");

    private static final int UNDIVIDED_MAX = 8;

    OptionHelp(CommandSpec command, ColorScheme colors) {
        super(command, colors);
    }

    @Override
    public String synopsis(int headingLength) {
        return abbreviatedSynopsis();
    }

    @Override
    public String optionList() {
        List<OptionSpec> all = commandSpec().options().stream()
                .filter(option -> !option.hidden())
                .sorted(Comparator.comparingInt(OptionHelp::rank).thenComparing(OptionSpec::longestName))
                .toList();
        int common = (int)
                all.stream().filter(option -> rank(option) < COMMON.size()).count();
        return common == 0 || all.size() <= UNDIVIDED_MAX
                ? section("Options", all)
                : section("Common options", all.subList(0, common))
                        + section("Other options", all.subList(common, all.size()));
    }

    private String section(String heading, List<OptionSpec> options) {
        return createHeading("%n" + heading + ":%n")
                + optionListExcludingGroups(options, createDefaultLayout(), null, parameterLabelRenderer());
    }

    private static int rank(OptionSpec option) {
        if (option.required()) {
            return -1;
        }
        return Stream.of(option.names())
                .mapToInt(COMMON::indexOf)
                .filter(place -> place >= 0)
                .min()
                .orElse(COMMON.size() + (option.usageHelp() || option.versionHelp() ? 1 : 0));
    }
}
