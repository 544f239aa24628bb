package io.minos.scenarios.maelstrom.cluster;

import io.minos.checker.txn.ConsistencyModel;
import io.minos.scenarios.maelstrom.network.Weather;
import io.minos.scenarios.maelstrom.workload.Topology;
import io.minos.scenarios.maelstrom.workload.WorkloadOptions;
import io.minos.scenarios.maelstrom.workload.Workloads;
import io.minos.scenarios.scenario.Fields;
import io.minos.scenarios.scenario.Rate;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.Template;
import io.minos.scenarios.scenario.YamlText;
import io.minos.scenarios.scenario.internal.ConfiguredFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the section {@code cluster.maelstrom} of a scenario file. */
public final class MaelstromFile {
    private static final List<String> FIELDS = List.of("command", "workload", "topology", "consistencyModels",
            "availability", "latency", "loss", "duplication", "recovery");

    private MaelstromFile() {}

    /**
     * Returns the program of a cluster whose target is {@code maelstrom:FILE}.
     *
     * @throws ScenarioException if the file names none, or has a mistake
     */
    public static MaelstromProgram of(Scenario.Cluster cluster) {
        ConfiguredFile source = ConfiguredFile.parse(cluster.target().substring(Scenario.Cluster.MAELSTROM.length()));
        Path file = source.path();
        if (!Files.isRegularFile(file) || (Files.isExecutable(file) && !file.toString().matches(".*\\.ya?ml"))) {
            throw new ScenarioException("there is no scenario file " + file + "; --target maelstrom: takes one with"
                    + " cluster.maelstrom, or a command if a Maelstrom workload stands in place of the scenario");
        }
        return ScenarioFile.read(source, top -> {
            return ScenarioFile.maelstromSection(top, FIELDS).made(fields -> new MaelstromProgram(top.text("name"),
                    command(fields), file.toAbsolutePath().normalize().getParent(),
                    MaelstromProgram.numbered(1, cluster.nodes()),
                    new Weather(fields.duration("latency", Duration.ZERO), fields.number("loss", 0),
                            fields.number("duplication", 0)),
                    fields.duration("recovery", MaelstromProgram.RECOVERY), test(fields)));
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
        Map<String, Object> section = new LinkedHashMap<>();
        section.put("command", Stream.concat(Stream.of("env", "-C", program.directory().toString()), program.command().stream())
                .map(word -> word.matches("[\\w./=:-]+") ? word : "'" + word.replace("'", "'\"'\"'") + "'")
                .collect(Collectors.joining(" ")));
        section.put("workload", test.name());
        if (topology != null && test.name().equals(Workloads.BROADCAST)) {
            section.put("topology", topology.toString().toLowerCase(Locale.ROOT));
        }
        if (!test.consistency().isEmpty() && test.name().startsWith("txn-")) {
            section.put("consistencyModels", test.consistency());
        }
        section.put("availability", YamlText.number(test.availability()));
        section.put("latency", YamlText.duration(program.network().latency()));
        section.put("loss", YamlText.number(program.network().loss()));
        section.put("duplication", YamlText.number(program.network().duplication()));
        section.put("recovery", YamlText.duration(program.recovery()));
        YamlText text = new YamlText();
        text.field("name", scenario.name());
        text.block("cluster", new TreeMap<>(Map.of("nodes", scenario.cluster().nodes(), "maelstrom", section)));
        text.field("duration", YamlText.duration(scenario.duration()));
        text.field("rate", Rate.text(scenario.rate()));
        text.field("concurrency", scenario.concurrency());
        text.field("timeout", YamlText.duration(scenario.timeout()));
        text.field("seed", seed);
        return text + ScenarioText.faults(scenario.faults());
    }

    private static List<String> command(Fields fields) {
        try {
            return Template.words(fields.text("command"));
        } catch (IllegalArgumentException e) {
            throw fields.complaint(fields.pathOf("command"), e.getMessage());
        }
    }

    private static MaelstromProgram.Test test(Fields fields) {
        String name = fields.text("workload");
        if (!Workloads.names().contains(name)) {
            throw fields.unknown("workload", name, Workloads.names());
        }
        refuseUnless(name.equals(Workloads.BROADCAST), fields, "topology", name);
        refuseUnless(name.startsWith("txn-"), fields, "consistencyModels", name);
        double availability = fields.number("availability", 0);
        if (!(availability >= 0 && availability <= 1)) {
            throw fields.complaint(fields.pathOf("availability"), "must be a fraction from 0 to 1");
        }
        WorkloadOptions options = WorkloadOptions.DEFAULT.with(topology(fields));
        return new MaelstromProgram.Test(name, () -> Workloads.named(name, options).orElseThrow(), models(fields),
                availability);
    }

    private static void refuseUnless(boolean applies, Fields fields, String field, String workload) {
        if (!applies && fields.has(field)) {
            throw fields.complaint(fields.pathOf(field), "does not apply to the workload " + workload);
        }
    }

    private static Topology topology(Fields fields) {
        List<String> names = Stream.of(Topology.values()).map(each -> each.name().toLowerCase(Locale.ROOT)).toList();
        String name = fields.text("topology", "grid");
        if (!names.contains(name)) {
            throw fields.unknown("topology", name, names);
        }
        return Topology.values()[names.indexOf(name)];
    }

    private static List<ConsistencyModel> models(Fields fields) {
        return fields.list("consistencyModels", element -> {
            try {
                return ConsistencyModel.allNamed(element.text());
            } catch (IllegalArgumentException e) {
                throw element.complaint("is wrong: " + e.getMessage());
            }
        }).stream().flatMap(List::stream).toList();
    }
}
