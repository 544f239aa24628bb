package io.minos.scenarios.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.SavedText;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.format.FileValue;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Typos;
import io.minos.format.ValueType;
import io.minos.format.YamlTree;
import io.minos.format.output.Secrets;
import io.minos.nemesis.fault.FaultKind;
import io.minos.reports.FileProblem;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import io.minos.scenarios.scenario.section.MaelstromSection;
import io.minos.scenarios.scenario.section.ScenarioParameters;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Reads scenarios. Strict: what it does not know is an error, never skipped. */
public final class ScenarioFile {
    private static final int FILE_BYTES_MAX = 1 << 20;

    /** What only the simulator is told; real runs do without. */
    public static final String SIMULATION = "simulation";

    /** The field that says how often a regression's bug showed. */
    public static final String REPEAT_RATE = "repeatRate";
    /** The most runs that a scenario file may ask for. */
    public static final int REPEAT_MAX = 1_000;

    private ScenarioFile() {}

    /** @throws ScenarioException one line, if it is no scenario */
    public static Scenario read(Path file) {
        return parse(file.toString(), text(file));
    }

    /** @throws ScenarioException one line, if it cannot be read */
    public static String text(Path file) {
        try (InputStream text = SavedText.open(file)) {
            byte[] bytes = text.readNBytes(FILE_BYTES_MAX + 1);
            if (bytes.length > FILE_BYTES_MAX) {
                throw new ScenarioException(file + " is larger than " + (FILE_BYTES_MAX >> 20) + " MiB, the limit for a scenario, a suite or a policy");
            }
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (NoSuchFileException e) {
            throw new ScenarioException("there is no file " + file);
        } catch (CharacterCodingException e) {
            throw new ScenarioException(file + " cannot be read: it is neither UTF-8 nor UTF-16");
        } catch (IOException e) {
            throw new ScenarioException(FileProblem.in(e).orElseGet(() -> file + " cannot be read: " + e.getMessage()));
        }
    }

    /** @param file how complaints name it */
    public static Scenario parse(String file, String yaml) {
        return ScenarioException.located(yaml, () -> scenario(open(file, yaml, Map.of())));
    }

    /** Reads a file of another format, such as a suite or a policy. A complaint has the line and the column. */
    public static <T> T read(String file, String yaml, ValueType<T> format) {
        return ScenarioException.located(yaml, () -> format.read(top(file, tree(file, yaml))));
    }

    private static FileValue top(String file, JsonNode tree) {
        return FileValue.top(file, tree, ScenarioException::new);
    }

    /** Returns the top level of a scenario with its parameters filled in. Values for other names are ignored. */
    public static Mapping open(String file, String yaml, Map<String, String> set) {
        JsonNode tree = Secrets.restored(tree(file, yaml), missing -> new ScenarioException(file + " " + missing));
        if (tree.has("services") && !tree.has("cluster")) {
            throw new ScenarioException(file + " is a Compose file, and no scenario; 'minos init --compose " + file
                    + "' writes a scenario for it");
        }
        Mapping unfilled = ScenarioForm.TOP.open(top(file, tree));
        Map<String, String> values = new TreeMap<>(unfilled.get(ScenarioForm.PARAMETERS));
        if (values.isEmpty()) return unfilled;
        learnSecrets(tree, values); // A report may quote the file, with its own values.
        values.replaceAll(set::getOrDefault);
        learnSecrets(tree, values);
        return ScenarioForm.TOP.open(top(file, new ScenarioParameters(values, Template::withValues,
                (path, what) -> new ScenarioException(file, path, what)).fill(tree)));
    }

    /** A parameter is a secret if its name says so, or if the file puts it where a secret belongs. */
    private static void learnSecrets(JsonNode tree, Map<String, String> values) {
        values.forEach((name, value) -> {
            Secrets.learn(name, value);
            if (Secrets.wouldMask(tree.toString(), "{" + name + "}")) Secrets.add(name, value);
        });
    }

    /**
     * Returns the declarations of all keys of a scenario, for its schema and its reference.
     *
     * @param simulation the type of the section that only the simulator's module knows
     */
    public static Section<Mapping> format(ValueType<?> simulation) {
        Section<Mapping> all = Section.of("scenario");
        ScenarioForm.TOP.keys().stream().filter(key -> !key.equals(ScenarioForm.SIMULATION)).forEach(all::key);
        all.key(SIMULATION, simulation, ScenarioForm.SIMULATION.meaning());
        return all;
    }

    /** Returns the name of a scenario whose other keys a caller reads itself. */
    public static String name(Mapping top) {
        return top.get(ScenarioForm.NAME);
    }

    /** Returns the section {@code simulation} unread, for the simulator's module. */
    public static FileValue simulationSection(Mapping top) {
        return top.at(ScenarioForm.SIMULATION);
    }

    /** Returns the declarations of the parameters of a kind of fault, for the reference. */
    public static Section<Mapping> parameters(FaultKind kind) {
        return FaultForm.parametersOf(kind);
    }

    static JsonNode tree(String file, String yaml) {
        JsonNode tree = YamlTree.read(file, yaml, ScenarioException::new);
        if (!tree.has("accepted") && !tree.has("waivers")) Secrets.learn(tree); // Those quote what a store has logged.
        return tree;
    }

    private static <T> T unfilled(String file, String yaml, Function<Mapping, T> reader) {
        return ScenarioException.located(yaml, () -> reader.apply(ScenarioForm.TOP.open(top(file, tree(file, yaml)))));
    }

    /** Returns how many runs a file asks for. That is no part of a {@link Scenario}, which describes one run. */
    public static int repeat(String file, String yaml) {
        return unfilled(file, yaml, top -> top.get(ScenarioForm.REPEAT));
    }

    /** Returns in how many of how many runs a regression's bug showed, if its file says so. */
    public static <T> Optional<T> repeatRate(String file, String yaml, BiFunction<Integer, Integer, T> failedOfRuns) {
        return unfilled(file, yaml, top -> top.find(ScenarioForm.REPEAT_RATE).map(rate -> {
            int failed = rate.find(ScenarioForm.FAILED).orElse(-1);
            int runs = rate.find(ScenarioForm.RUNS).orElse(-1);
            if (failed < 0 || failed > runs || runs > REPEAT_MAX) {
                throw rate.wrong("must be like {failed: 8, runs: 10}, with at most " + REPEAT_MAX + " runs");
            }
            return failedOfRuns.apply(failed, runs);
        }));
    }

    /** Returns the value of each parameter of the file that a target names; nothing if it names no file. */
    public static Map<String, String> parametersOfTarget(StoreTarget target) {
        Map<String, String> values = new TreeMap<>();
        // A Maelstrom target may name the program itself, which has no parameters.
        target.file().filter(source -> new File(source.file()).isFile()
                && (target.isProgram() || source.file().matches("(?is).*\\.ya?ml"))).ifPresent(source -> {
            values.putAll(defaults(source.file(), text(source.path())));
            values.replaceAll(source.values()::getOrDefault);
        });
        return values;
    }

    /** Returns the flags in the file that a target names; nothing if it names no file. */
    public static Map<String, String> flagsOfTarget(StoreTarget target) {
        return TargetFile.of(target).map(file -> file.cluster().flags()).orElse(Map.of());
    }

    /** Returns the parameters that a file declares, with their defaults. */
    public static Map<String, String> defaults(String file, String yaml) {
        return unfilled(file, yaml, top -> new TreeMap<>(top.get(ScenarioForm.PARAMETERS)));
    }

    /** Returns what the reader makes of the top level of the file that a target names. */
    public static <T> T readTarget(ConfiguredFile source, Function<Mapping, T> reader) {
        String yaml = text(source.path());
        Set<String> declared = defaults(source.file(), yaml).keySet();
        source.values().keySet().stream().filter(name -> !declared.contains(name)).findFirst().ifPresent(name -> {
            throw new ScenarioException(source.file() + " has no parameter " + name + Typos.hint(name, declared));
        });
        try {
            return ScenarioException.located(yaml, () -> reader.apply(open(source.file(), yaml, source.values())));
        } catch (ScenarioException e) {
            // Without its path, the field is not looked for again in the scenario that names this file.
            var placed = new ScenarioException(String.valueOf(e.getMessage()));
            placed.initCause(e.getCause());
            throw placed;
        }
    }
    /** Returns whether a YAML file has this field at its top, by which a caller can tell what kind of file it is. */
    public static boolean hasField(Path file, String name) {
        return tree(file.toString(), text(file)).has(name);
    }

    /** Returns the line of a field such as {@code limits.newLeader}, or of what should contain it; counted from 1. */
    public static int line(String yaml, String path) {
        return YamlTree.line(yaml, path).orElse(1);
    }

    public static Scenario scenario(Mapping top) {
        return ScenarioForm.TOP.read(top.place());
    }

    /** Returns what a file says under {@code cluster}, without its comments and layout. */
    public static String clusterText(Path file) {
        return open(file.toString(), text(file), Map.of()).at(ScenarioForm.CLUSTER).node().toString();
    }

    /** Returns the store that a scenario file describes with these values of its parameters. */
    public static Programs programs(ConfiguredFile source) {
        return readTarget(source, top -> ClusterSection.programs(top, source.path()));
    }

    /** Returns the section {@code cluster.compose} of a file, if it has one. */
    public static Optional<Mapping> composeSection(Mapping top) {
        return ClusterSection.in(top).find(ClusterSection.COMPOSE);
    }

    /** Returns the numbers of nodes that a file allows, in ascending order. A run takes the first. */
    public static List<Integer> nodeCounts(Mapping top) {
        return ClusterSection.nodeRange(ClusterSection.in(top), scenario(top).cluster().nodes());
    }

    /** As {@link #nodeCounts(Mapping)}, for a run on this target, whose own file may decide them. */
    public static List<Integer> nodeCounts(Mapping top, StoreTarget target) {
        return TargetFile.of(target).filter(store -> store.decidesNodes(ClusterSection.in(top)))
                .map(TargetFile::nodeCounts).orElseGet(() -> nodeCounts(top));
    }

    /** Returns the numbers of nodes that the file of a target states; empty if there is no file, or it states none. */
    public static List<Integer> nodeCountsOfTarget(StoreTarget target) {
        return TargetFile.of(target).map(TargetFile::nodeCounts).orElse(List.of());
    }

    /** Returns the section {@code cluster.maelstrom} of a file, which must be there. */
    public static Mapping maelstromSection(Mapping top) {
        return MaelstromSection.SECTION.open(ClusterSection.in(top).at(ClusterSection.MAELSTROM));
    }

    /** Every kind of workload, with its defaults. */
    public static List<WorkloadDefinition> workloads() {
        return WorkloadForm.all();
    }

    /**
     * Workloads by their kinds, each with its defaults.
     *
     * @param from how complaints name where the kinds come from
     * @throws ScenarioException one line, if one of them is no kind
     */
    public static List<WorkloadDefinition> workloads(String from, List<String> kinds) {
        return kinds.stream().map(kind -> top(from, JsonNodeFactory.instance.objectNode().put("kind", kind)))
                .map(WorkloadForm.TYPE::read).toList();
    }
}
