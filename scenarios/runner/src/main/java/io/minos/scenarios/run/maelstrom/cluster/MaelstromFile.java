package io.minos.scenarios.run.maelstrom.cluster;

import io.minos.format.Mapping;
import io.minos.format.Quantities;
import io.minos.format.YamlOutput;
import io.minos.scenarios.cluster.maelstrom.Weather;
import io.minos.scenarios.run.maelstrom.workload.Topology;
import io.minos.scenarios.run.maelstrom.workload.WorkloadOptions;
import io.minos.scenarios.run.maelstrom.workload.Workloads;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.Template;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import io.minos.scenarios.scenario.section.MaelstromSection;
import io.minos.scenarios.scenario.section.Rate;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the section {@code cluster.maelstrom} of a scenario file. */
public final class MaelstromFile {
    private MaelstromFile() {}

    /**
     * Returns the program of a cluster whose target is {@code maelstrom:FILE}.
     *
     * @throws ScenarioException if the file names none, or has a mistake
     */
    public static MaelstromProgram of(Scenario.Cluster cluster) {
        ConfiguredFile source = cluster.target().file().orElseThrow();
        Path file = source.path();
        if (!Files.isRegularFile(file)
                || (Files.isExecutable(file) && !file.toString().matches(".*\\.ya?ml"))) {
            throw new ScenarioException("there is no scenario file " + file + "; --target maelstrom: takes one with"
                    + " cluster.maelstrom, or a command if a Maelstrom workload stands in place of the scenario");
        }
        return ScenarioFile.readTarget(source, top -> {
            Mapping fields = ScenarioFile.maelstromSection(top);
            MaelstromSection stated = MaelstromSection.SECTION.read(fields.place());
            List<String> command = fields.at(MaelstromSection.COMMAND).checked(() -> Template.words(stated.command()));
            return fields.place()
                    .checked(() -> new MaelstromProgram(
                            ScenarioFile.name(top),
                            command,
                            file.toAbsolutePath().normalize().getParent(),
                            MaelstromProgram.numbered(1, cluster.nodes()),
                            new Weather(stated.latency(), stated.loss(), stated.duplication()),
                            stated.recovery(),
                            test(stated)));
        });
    }

    /**
     * Returns a scenario file for a run that a command line describes. Its nodes are n1, n2 and so on, and its
     * partitions cut off one node.
     *
     * @param topology null for the default
     */
    public static String text(Scenario scenario, MaelstromProgram program, @Nullable Object topology, long seed) {
        MaelstromProgram.Test test = program.test();
        String command = Stream.concat(
                        Stream.of("env", "-C", program.directory().toString()), program.command().stream())
                .map(word -> word.matches("[\\w./=:-]+") ? word : "'" + word.replace("'", "'\"'\"'") + "'")
                .collect(Collectors.joining(" "));
        Optional<String> neighbours = topology == null || !test.name().equals(Workloads.BROADCAST)
                ? Optional.empty()
                : Optional.of(topology.toString().toLowerCase(Locale.ROOT));
        Weather network = program.network();
        Map<String, Object> section = MaelstromSection.SECTION.write(
                new MaelstromSection(
                        command,
                        test.name(),
                        neighbours,
                        test.name().startsWith("txn-") ? test.consistency() : List.of(),
                        test.availability(),
                        network.latency(),
                        network.loss(),
                        network.duplication(),
                        program.recovery()),
                false);
        Map<String, Object> top = new LinkedHashMap<>();
        top.put("name", scenario.name());
        top.put(
                "cluster",
                new YamlOutput.InLines(
                        new TreeMap<>(Map.of("nodes", scenario.cluster().nodes(), "maelstrom", section))));
        top.put("duration", Quantities.duration(scenario.duration()));
        top.put("rate", Rate.text(scenario.rate()));
        top.put("concurrency", scenario.concurrency());
        top.put("timeout", Quantities.duration(scenario.timeout()));
        top.put("seed", seed);
        return YamlOutput.lines(top) + ScenarioText.faults(scenario.faults());
    }

    private static MaelstromProgram.Test test(MaelstromSection stated) {
        WorkloadOptions options = WorkloadOptions.DEFAULT.with(
                Topology.valueOf(stated.topology().orElseThrow().toUpperCase(Locale.ROOT)));
        return new MaelstromProgram.Test(
                stated.workload(),
                () -> Workloads.named(stated.workload(), options).orElseThrow(),
                stated.consistency(),
                stated.availability());
    }
}
