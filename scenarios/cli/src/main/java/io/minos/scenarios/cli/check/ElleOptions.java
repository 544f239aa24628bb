package io.minos.scenarios.cli.check;

import io.minos.checker.model.Phenomenon;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.scenarios.scenario.ScenarioException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options of elle-cli 0.1.10 that are more than another name for one of Minos's. */
final class ElleOptions {
    enum Output {
        TEXT,
        JSON
    }

    @Option(names = "--verbose", description = "The same as --output json.")
    private boolean verbose;

    @Option(
            names = "--output",
            paramLabel = "O",
            description = "Print what elle-cli does. With text, that is a line with each file, a tab, and true, false "
                    + "or unknown. With json, it is --json with the field \"valid?\".")
    private @Nullable Output output;

    @Option(names = "-v", hidden = true, preprocessor = JsonUnlessNamed.class)
    private @Nullable Output shortOutput;

    @Option(
            names = {"--directory", "-d"},
            paramLabel = "DIR",
            description = "Write the reports of each history that is not VALID to a new subdirectory of DIR.")
    private @Nullable Path directory;

    @Option(
            names = {"--anomalies", "-a"},
            split = ",",
            paramLabel = "A",
            description = "Elle's names of anomalies that must not occur. Minos refuses one that the consistency "
                    + "models allow, and names a level that forbids it.")
    private List<String> anomalies = List.of();

    /** These shape Elle's plots, or describe a workload that Minos reads from the history. None changes a verdict. */
    @Option(
            names = {"--plot-timeout", "-t", "--max-plot-bytes", "-b", "--group-size", "-g", "--max-transfer"},
            hidden = true)
    private List<Long> unusedNumbers = List.of();

    @Option(
            names = {"--plot-format", "-p"},
            hidden = true)
    private String unusedPlotFormat = "";

    /** Before elle-cli 0.1.10, {@code -v} took no value. */
    static final class JsonUnlessNamed implements IParameterPreprocessor {
        @Override
        @SuppressWarnings("JdkObsolete") // Picocli chooses the type.
        public boolean preprocess(Stack<String> rest, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            if (rest.isEmpty() || !rest.peek().matches("text|json")) rest.push("json");
            return false;
        }
    }

    boolean printsLines() {
        return output == Output.TEXT || shortOutput == Output.TEXT;
    }

    boolean verbose() {
        return verbose || output == Output.JSON || shortOutput == Output.JSON;
    }

    Optional<Path> directory() {
        return Optional.ofNullable(directory);
    }

    boolean namesAnomalies() {
        return !anomalies.isEmpty();
    }

    /** Minos decides levels, so it can vouch for the absence of an anomaly only if one of them forbids it. */
    void requireForbiddenBy(List<ConsistencyModel> levels) {
        for (String anomaly : anomalies) {
            Predicate<ConsistencyModel> forbids = forbidding(anomaly.strip());
            if (anomaly.isBlank() || levels.stream().anyMatch(forbids)) continue;
            List<ConsistencyModel> enough =
                    Stream.of(ConsistencyModel.values()).filter(forbids).toList();
            String remedy = enough.stream()
                    .filter(level -> enough.stream().noneMatch(other -> other != level && level.contains(other)))
                    .findFirst()
                    .map(level -> "add " + level + ", which forbids it, to --consistency-models")
                    .orElse("Minos knows no anomaly of this name");
            throw new ScenarioException("--anomalies " + anomaly + " cannot be checked by itself: " + remedy);
        }
    }

    /** Minos has no predicate reads, so Elle's names with and without {@code -item} mean the same. */
    private static Predicate<ConsistencyModel> forbidding(String anomaly) {
        if (anomaly.equals("GSI") || anomaly.equals("GSIa") || anomaly.equals("GSIb")) {
            return level -> level.contains(ConsistencyModel.SNAPSHOT_ISOLATION);
        }
        // A level that forbids G1c also forbids G1a and G1b, the other parts of G1.
        String name = anomaly.replace("-item", "").replaceFirst("^G1\\b", "G1c").replaceFirst("^write-skew$", "G2");
        return level -> Stream.of(Phenomenon.values())
                .anyMatch(known -> known.toString().replace("-item", "").equals(name) && level.forbids(known));
    }
}
