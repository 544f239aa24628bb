package io.minos.scenarios.scenario;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.check.Guarantees;
import io.minos.checker.history.SavedText;
import io.minos.checker.internal.format.FileValue;
import io.minos.checker.internal.format.Mapping;
import io.minos.checker.internal.format.ValueType;
import io.minos.checker.internal.format.YamlTree;
import io.minos.checker.internal.shape.Shapes;
import io.minos.checker.verdict.Measure;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.internal.crash.CrashState;
import io.minos.reports.FileProblem;
import io.minos.scenarios.scenario.internal.ConfiguredFile;
import io.minos.scenarios.scenario.internal.RetryPolicy;
import io.minos.scenarios.scenario.internal.ScenarioParameters;
import io.minos.scenarios.scenario.internal.StoreAge;
import io.minos.scenarios.scenario.internal.SweepAim;
import io.minos.scenarios.store.Stores;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads scenarios. Strict: what it does not know is an error, never skipped. */
public final class ScenarioFile {
    private static final int FILE_BYTES_MAX = 1 << 20;

    /** What only the simulator is told; real runs do without. */
    public static final String SIMULATION = "simulation";

    static final String HEAL = "heal";
    static final String MAJORITY_FIRST = "majority-first";
    static final String ARRIVALS = "arrivals";
    static final String OPEN_LOOP = "open-loop";
    private static final String CLOSED_LOOP = "closed-loop";
    private static final List<String> OF_RETRY = List.of("attempts", "backoff", "maxBackoff", "budget");
    static final String LEAKS = "leaks";
    static final String SHAPES = "shapes";
    static final String SWEEP = "sweep";
    static final String SWEPT = "swept";
    private static final String REPEAT = "repeat";
    /** The field that says how often a regression's bug showed. */
    public static final String REPEAT_RATE = "repeatRate";
    /** The most runs that a scenario file may ask for. */
    public static final int REPEAT_MAX = 1_000;
    private static final String LIMITS = "limits";

    private static final List<String> TOP = Stream.of(List.of("name", "description", "cluster", "workloads", "faults", "duration",
            "rate", "concurrency", "timeout", "compactEvery", "checks", Scenario.AVOID_KNOWN_BUGS, Guarantees.FIELD, LIMITS),
            List.of(ARRIVALS, RetryPolicy.FIELD, StoreAge.FIELD),
            List.of(HEAL, LEAKS, SWEEP, SWEPT, SweepAim.FIELD, SHAPES, EpisodeForm.FIELD, StormForm.FIELD),
            Experiment.FIELDS, List.of("seed", REPEAT, REPEAT_RATE, ScenarioParameters.FIELD, SIMULATION)).flatMap(List::stream).toList();
    /** Parameters that may stand beside the kind: a fault of the user's own has nothing else. */
    private static final List<String> COMMANDS = List.of("inject", "heal", "evidence");
    private static final List<String> FAULT = Stream.concat(Stream.of("kind", "target", "parameters", "at", "afterOperations", "when", "every", "overlaps", "optional", "for"), COMMANDS.stream()).toList();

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
        return ScenarioException.located(yaml, () -> scenario(fields(file, yaml)));
    }

    /** Reads a file of another format, such as a suite or a policy. A complaint has the line and the column. */
    public static <T> T read(String file, String yaml, ValueType<T> format) {
        return ScenarioException.located(yaml, () -> format.read(top(file, tree(file, yaml))));
    }

    private static FileValue top(String file, JsonNode tree) {
        return FileValue.top(file, tree, ScenarioException::new);
    }

    /** The whole of a file, not read further yet. */
    public static Fields fields(String file, String yaml) {
        return withParameters(file, yaml, Map.of());
    }

    /** Returns the whole of a file with its parameters filled in. Values for other names are ignored. */
    public static Fields withParameters(String file, String yaml, Map<String, String> set) {
        return Fields.of(file, "", filledTree(file, yaml, set), TOP);
    }

    static JsonNode tree(String file, String yaml) {
        return YamlTree.read(file, yaml, ScenarioException::new);
    }

    private static JsonNode filledTree(String file, String yaml, Map<String, String> set) {
        JsonNode tree = tree(file, yaml);
        if (tree.has("services") && !tree.has("cluster")) {
            throw new ScenarioException(file + " is a Compose file, and no scenario; 'minos init --compose " + file
                    + "' writes a scenario for it");
        }
        Map<String, String> values = new TreeMap<>(defaults(Fields.of(file, "", tree, TOP)));
        values.replaceAll(set::getOrDefault);
        return values.isEmpty() ? tree : new ScenarioParameters(values, Template::withValues,
                (path, what) -> new ScenarioException(file, path, what)).fill(tree);
    }

    /** Returns how many runs a file asks for. That is no part of a {@link Scenario}, which describes one run. */
    public static int repeat(String file, String yaml) {
        return ScenarioException.located(yaml, () -> {
            Fields top = fields(file, yaml, TOP);
            int runs = top.integer(REPEAT, 1);
            if (runs < 1 || runs > REPEAT_MAX) {
                throw top.complaint(REPEAT, "must be 1 to " + REPEAT_MAX + ", not " + runs);
            }
            return runs;
        });
    }

    /** Returns in how many of how many runs a regression's bug showed, if its file says so. */
    public static <T> Optional<T> repeatRate(String file, String yaml, BiFunction<Integer, Integer, T> failedOfRuns) {
        return ScenarioException.located(yaml, () -> Optional.of(fields(file, yaml, TOP))
                .filter(top -> top.has(REPEAT_RATE)).map(top -> {
                    Fields rate = top.mapping(REPEAT_RATE, List.of("failed", "runs"));
                    int failed = rate.integer("failed", -1);
                    int runs = rate.integer("runs", -1);
                    if (failed < 0 || failed > runs || runs > REPEAT_MAX) {
                        throw top.complaint(REPEAT_RATE, "must be like {failed: 8, runs: 10}, with at most "
                                + REPEAT_MAX + " runs");
                    }
                    return failedOfRuns.apply(failed, runs);
                }));
    }

    /** Returns the value of each parameter of the file that a target names; nothing if it names no file. */
    public static Map<String, String> parametersOfTarget(String target) {
        Map<String, String> values = new TreeMap<>();
        // A Maelstrom target may name the program itself, which has no parameters.
        ConfiguredFile.ofTarget(target).filter(source -> new File(source.file()).isFile()
                && (!target.startsWith(Scenario.Cluster.MAELSTROM) || source.file().matches("(?is).*\\.ya?ml"))).ifPresent(source -> {
            values.putAll(defaults(source.file(), text(source.path())));
            values.replaceAll(source.values()::getOrDefault);
        });
        return values;
    }

    /** Returns the parameters that a file declares, with their defaults. */
    public static Map<String, String> defaults(String file, String yaml) {
        return ScenarioException.located(yaml, () -> defaults(fields(file, yaml, TOP)));
    }

    private static Map<String, String> defaults(Fields top) {
        List<String> names = top.namesIn(ScenarioParameters.FIELD);
        Fields declared = top.section(ScenarioParameters.FIELD, names);
        return names.stream().collect(Collectors.toMap(name -> name, name -> declared.optionalText(name)
                .orElseThrow(() -> declared.complaint(declared.pathOf(name), "needs a default value"))));
    }

    /** Returns what the reader makes of the file that a target names. */
    public static <T> T read(ConfiguredFile source, Function<Fields, T> reader) {
        String yaml = text(source.path());
        Set<String> declared = defaults(source.file(), yaml).keySet();
        source.values().keySet().stream().filter(name -> !declared.contains(name)).findFirst().ifPresent(name -> {
            throw new ScenarioException(source.file() + " has no parameter " + name + Spelling.hint(name, declared));
        });
        try {
            return ScenarioException.located(yaml,
                    () -> reader.apply(withParameters(source.file(), yaml, source.values())));
        } catch (ScenarioException e) {
            // Without its path, the field is not looked for again in the scenario that names this file.
            var placed = new ScenarioException(String.valueOf(e.getMessage()));
            placed.initCause(e.getCause());
            throw placed;
        }
    }
    /** @param allowed every field that there may be */
    public static Fields fields(String file, String yaml, List<String> allowed) {
        return Fields.of(file, "", tree(file, yaml), allowed);
    }

    /** Returns whether a YAML file has this field at its top, by which a caller can tell what kind of file it is. */
    public static boolean hasField(Path file, String name) {
        return tree(file.toString(), text(file)).has(name);
    }

    /** Returns the line of a field such as {@code limits.newLeader}, or of what should contain it; counted from 1. */
    public static int line(String yaml, String path) {
        return YamlTree.line(yaml, path).orElse(1);
    }

    public static Scenario scenario(Fields fields) {
        return fields.made(top -> new Scenario(
                top.text("name"),
                top.text("description", ""),
                ClusterSection.read(top),
                top.list("workloads", WorkloadForm::read),
                Stream.concat(top.list("faults", ScenarioFile::fault).stream(), StormForm.read(top).stream()).toList(),
                top.duration("duration", Duration.ofSeconds(top.has(EpisodeForm.FIELD) && !top.has("faults")
                        && !top.has(StormForm.FIELD) ? 2 : 30)),
                top.perSecond("rate", 200),
                top.integer("concurrency", 6),
                top.duration("timeout", Duration.ofSeconds(3)),
                top.duration("compactEvery", Duration.ZERO),
                top.list("checks", Fields.Element::text),
                limits(Experiment.limitsSection(top)),
                top.whole("seed").map(OptionalLong::of).orElse(OptionalLong.empty()),
                Experiment.read(top),
                PromisesSection.read(top),
                top.truth(Scenario.AVOID_KNOWN_BUGS, false),
                healsMajorityFirst(top),
                top.truth(LEAKS, false),
                top.duration(SWEEP, Duration.ZERO),
                top.has(SHAPES) ? Optional.of(shapes(top, SHAPES)) : Optional.empty(),
                top.list(SWEPT, Fields.Element::text),
                top.list(EpisodeForm.FIELD, EpisodeForm::read),
                Optional.of(SweepAim.FIELD).filter(top::has)
                        .map(field -> sweepAim(top.mapping(field, SweepAim.FIELDS))),
                isOpenLoop(top),
                top.has(RetryPolicy.FIELD) ? top.mapping(RetryPolicy.FIELD, OF_RETRY).made(ScenarioFile::retry)
                        : RetryPolicy.NONE,
                top.optional(StoreAge.FIELD, "true, false or the file of a kept state",
                        text -> StoreAge.parse(text, Path.of(top.file()))).orElse(StoreAge.EMPTY)));
    }

    private static RetryPolicy retry(Fields retry) {
        return new RetryPolicy(retry.integer("attempts", 3), retry.duration("backoff", Duration.ZERO),
                retry.duration("maxBackoff", RetryPolicy.NONE.maxBackoff()),
                retry.optional("budget", "a share from 1% to 1000%", ScenarioFile::budget).orElse(OptionalInt.empty()));
    }

    private static OptionalInt budget(String text) {
        if (!text.matches("(1000|[1-9]\\d{0,2})%")) throw new IllegalArgumentException(text);
        return OptionalInt.of(Integer.parseInt(text.substring(0, text.length() - 1)));
    }

    private static boolean isOpenLoop(Fields top) {
        String loop = top.oneOf(ARRIVALS, top.text(ARRIVALS, CLOSED_LOOP), List.of(CLOSED_LOOP, OPEN_LOOP), word -> word);
        if (loop.equals(OPEN_LOOP) && !top.has("concurrency")) {
            throw top.complaint(ARRIVALS, "open-loop needs concurrency, the limit of open requests; rate times timeout"
                    + " is enough for a load without surges and retries");
        }
        return loop.equals(OPEN_LOOP);
    }

    private static SweepAim sweepAim(Fields aim) {
        return new SweepAim(aim.text("point"),
                aim.oneOf("state", aim.text("state"), List.of(CrashState.values()), CrashState::text),
                aim.truth("allNodes", false), aim.truth("setUpSynced", false),
                aim.list("unsynced", Fields.Element::text), Optional.of(SweepAim.IN_RECOVERY).filter(aim::has)
                        .map(field -> sweepAim(aim.mapping(field, SweepAim.FIELDS_IN_RECOVERY))));
    }

    static List<String> shapes(Fields fields, String name) {
        List<String> words = fields.list(name, Fields.Element::text);
        try {
            return Shapes.of(words).words();
        } catch (IllegalArgumentException e) {
            throw fields.complaint(fields.pathOf(name), String.valueOf(e.getMessage()));
        }
    }

    private static boolean healsMajorityFirst(Fields top) {
        String order = top.oneOf(HEAL, top.text(HEAL, "all"), List.of("all", MAJORITY_FIRST), word -> word);
        return order.equals(MAJORITY_FIRST);
    }

    /** Returns what a file says under {@code cluster}, without its comments and layout. */
    public static String clusterText(Path file) {
        return filledTree(file.toString(), text(file), Map.of()).properties().stream().filter(field -> field.getKey().equalsIgnoreCase("cluster"))
                .map(field -> field.getValue().toString()).findFirst().orElse("");
    }

    /** The store that a scenario file describes by commands. */
    public static Programs programs(Path file) {
        return programs(new ConfiguredFile(file.toString(), Map.of()));
    }

    /** Returns the store that a scenario file describes with these values of its parameters. */
    public static Programs programs(ConfiguredFile source) {
        return read(source, top -> ClusterSection.programs(top, source.path()));
    }

    /** Returns the section {@code cluster.compose} of a file, if it has one. */
    public static Optional<Mapping> composeSection(Fields top) {
        return ClusterSection.in(top).find(ClusterSection.COMPOSE);
    }

    /** Returns the numbers of nodes that a file allows, in ascending order. A run takes the first. */
    public static List<Integer> nodeCounts(Fields top) {
        return ClusterSection.nodeRange(ClusterSection.in(top), scenario(top).cluster().nodes());
    }

    /** As {@link #nodeCounts(Fields)}, for a run on this target, whose own file may decide them. */
    public static List<Integer> nodeCounts(Fields top, String target) {
        return ClusterSection.TargetFile.of(target).filter(store -> store.decidesNodes(ClusterSection.in(top)))
                .map(ClusterSection.TargetFile::nodeCounts).orElseGet(() -> nodeCounts(top));
    }

    /** Returns the numbers of nodes that the file of a target states; empty if there is no file, or it states none. */
    public static List<Integer> nodeCountsOfTarget(String target) {
        return ClusterSection.TargetFile.of(target).map(ClusterSection.TargetFile::nodeCounts).orElse(List.of());
    }

    /** Returns the section {@code cluster.maelstrom} of a file, which must be there. */
    public static Mapping maelstromSection(Fields top) {
        return ClusterSection.maelstrom(ClusterSection.in(top));
    }

    /** Returns the same section for a caller that reads its fields by their names. */
    public static Fields maelstromSection(Fields top, List<String> allowed) {
        return Fields.of(ClusterSection.in(top).place()).mapping("maelstrom", allowed);
    }

    /** How long a store may be away, by as many measures as a file has. */
    public static Map<Measure, Duration> limits(Fields fields) {
        Map<Measure, Duration> limits = new EnumMap<>(Measure.class);
        for (Measure measure : Measure.values()) {
            if (fields.has(measure.text())) {
                limits.put(measure, fields.duration(measure.text(), Duration.ZERO));
            }
        }
        return limits;
    }

    public static boolean isTarget(String target) {
        return Stores.isTarget(target) || target.matches(Scenario.Cluster.MAELSTROM + ".+");
    }

    /** Every kind of workload, with its defaults. */
    public static List<Workload> workloads() {
        return WorkloadForm.all();
    }

    /**
     * Workloads by their kinds, each with its defaults.
     *
     * @param from how complaints name where the kinds come from
     * @throws ScenarioException one line, if one of them is no kind
     */
    public static List<Workload> workloads(String from, List<String> kinds) {
        return kinds.stream().map(kind -> WorkloadForm.read(new Fields.Element(from, "", JsonNodeFactory.instance.objectNode().put("kind", kind)))).toList();
    }

    private static FaultSpec fault(Fields.Element element) {
        Fields fields = Fields.of(element.file(), element.path(), element.node(), FAULT);
        FaultKind kind = fields.oneOf("kind", fields.text("kind"), List.of(FaultKind.values()), FaultKind::text);
        Stream.of("at", "every", "when").filter(name -> fields.has(name) && fields.has("afterOperations")).findFirst().ifPresent(name -> {
            throw fields.complaint(fields.pathOf(name), "and afterOperations are mutually exclusive");
        });
        if (fields.has("every") && !fields.has("for")) {
            throw fields.complaint(fields.pathOf("every"), "needs a for, since each must end before the next");
        }
        if (fields.has("overlaps") && !fields.has("every")) {
            throw fields.complaint(fields.pathOf("overlaps"), "is for faults with every; those that come once overlap as their times say");
        }
        return fields.made(f -> new FaultSpec(
                kind, target(f), parameters(f), trigger(f), f.duration("for", Duration.ZERO),
                f.truth("optional", false)));
    }

    static Map<String, String> parameters(Fields fields) {
        Map<String, String> parameters = new TreeMap<>(fields.texts("parameters"));
        COMMANDS.forEach(name -> fields.optionalText(name).ifPresent(line -> parameters.put(name, line)));
        return parameters;
    }

    /** A list is a choice, made anew each time. */
    static Target target(Fields fields) {
        if (!fields.isList("target")) {
            return fields.has("target") ? Target.parse(fields.text("target")) : FaultKind.parse(fields.text("kind")).usualTarget();
        }
        return new Target.OneOf(fields.list("target", element -> Target.parse(element.text())));
    }

    private static Trigger trigger(Fields fields) {
        Optional<Long> operations = fields.whole("afterOperations");
        if (operations.isPresent()) {
            return new Trigger.Operations(operations.get());
        }
        Duration first = fields.duration("at", Duration.ZERO);
        Trigger due = fields.has("every") ? new Trigger.Every(first, fields.duration("every", Duration.ZERO), fields.truth("overlaps", false)) : new Trigger.After(first);
        return fields.has("when") ? new Trigger.When(MomentForm.read(fields), due) : due;
    }
}
