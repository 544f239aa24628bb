package io.minos.scenarios.cli.check;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.Judge;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Engine;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.Wgl;
import io.minos.checker.linear.justintime.JustInTime;
import io.minos.checker.linear.knossos.Knossos;
import io.minos.checker.linear.zones.UniqueValues;
import io.minos.checker.model.Model;
import io.minos.checker.model.Span;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.scenarios.run.judge.InstalledKnossos;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Stack;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** By which engines, and how much they may spend. */
final class JudgeOptions {
    private static final List<String> ENGINES = List.of("auto", "wgl", "justintime", "zones", "knossos", "knossos-linear");
    private static final String AUTO = "auto";
    private static final String OF_THE_MODEL = "*";
    private static final int TIME_LIMIT_MILLIS = 60_000;

    @Option(names = "--engine", paramLabel = "E", defaultValue = AUTO,
            description = "Linearizability checker: auto, wgl, justintime, zones (requires unique written values), "
                    + "knossos or knossos-linear (default: ${DEFAULT-VALUE}).")
    private String engine;

    @Option(names = "--cross-check", paramLabel = "E",
            description = "Also check with this engine. If the two engines disagree, Minos reports a harness error.")
    private @Nullable String crossCheck;

    @Option(names = "--knossos-classpath", paramLabel = "PATH", defaultValue = "",
            description = "Class path of Knossos, Clojure and their dependencies for --engine and --cross-check: JARs, "
                    + "source directories or DIR/* (default: what minos setup-knossos has installed).")
    private String knossosClassPath;

    @Option(names = "--time-limit", paramLabel = "TIME",
            description = "Stop a check after this time and report UNKNOWN. The limit applies to each check of each "
                    + "file (default: 60s).")
    private @Nullable String timeLimit;

    @Option(names = {"--cycle-search-timeout", "-s"}, paramLabel = "MS",
            description = "As in elle-cli. Minos limits the whole check and not each search, so this raises the "
                    + "default of --time-limit if it is longer.")
    private int searchMillis;

    @Option(names = "--memory", paramLabel = "SIZE",
            description = "Approximate limit for the search caches of all jobs together, such as 512MiB. A search "
                    + "that exceeds it reports UNKNOWN. Does not apply to Knossos (default: 512MiB per search, at "
                    + "most a quarter of the heap).")
    private @Nullable String memory;

    @Option(names = {"--jobs", "--keys-in-parallel"}, paramLabel = "J",
            description = "Number of keys or checks to process in parallel (default: the number of cores).")
    private @Nullable Integer jobs;

    @Option(names = "--require-proof", arity = "0..1", split = ",", paramLabel = "CHECK", fallbackValue = OF_THE_MODEL,
            preprocessor = AttachedValue.class,
            description = "Report UNKNOWN if the check only finds no anomaly, and does not prove its guarantee. "
                    + "Without --model, name the checks, as in --require-proof=linearizable-register,list-append.")
    private List<String> proofs = List.of();

    /** Keeps the option from taking a file that follows it for its value. */
    static final class AttachedValue implements IParameterPreprocessor {
        @Override
        public boolean preprocess(Stack<String> arguments, CommandSpec command, ArgSpec option, Map<String, Object> info) {
            if (" ".equals(info.get("separator"))) {
                arguments.push(OF_THE_MODEL);
            }
            return false;
        }
    }

    /** Returns the checks that must pass by a proof. @param ofModel the name of the only check, if a model is checked */
    List<String> proofs(Optional<String> ofModel) {
        return proofs.stream().map(name -> {
            if (name.equals(OF_THE_MODEL)) {
                return ofModel.orElseThrow(() -> new ScenarioException(
                        "a run has many checks; name those that need a proof, as in --require-proof=linearizable-register"));
            }
            if (!CheckRegistry.names().contains(name) && !ModelSpec.names().contains(name) && !ofModel.equals(Optional.of(name))
                    && !name.startsWith(PlannedWorkloads.CHECK_PREFIX)) {
                throw new ScenarioException("--require-proof: there is no check " + name + "; there are " + String.join(", ", CheckRegistry.names()));
            }
            return name;
        }).toList();
    }

    boolean namesEngine() {
        return !engine.equals(AUTO) || crossCheck != null;
    }

    String engineName() {
        return engine;
    }

    /** Transactions have an analysis of their own. */
    void refuseEngines(String model) {
        if (namesEngine()) {
            throw new ScenarioException("--engine and --cross-check do not apply to " + model + ", which has a search of its own; leave them out");
        }
    }

    Engine engine() {
        return named("--engine", engine);
    }

    Optional<Engine> second() {
        return Optional.ofNullable(crossCheck).map(name -> named("--cross-check", name));
    }

    private Engine named(String option, String name) {
        return switch (name) {
            case AUTO -> new UniqueValues(JustInTime.both());
            case "wgl" -> new Wgl();
            case "justintime" -> JustInTime.both();
            case "zones" -> new UniqueValues(new Nobody());
            case "knossos" -> knossos(Knossos.Algorithm.WGL);
            case "knossos-linear" -> knossos(Knossos.Algorithm.LINEAR);
            default -> throw new ScenarioException(option + " cannot be \"" + name + "\"; allowed are " + String.join(", ", ENGINES));
        };
    }

    private Knossos knossos(Knossos.Algorithm algorithm) {
        boolean isOnOwnClassPath = Knossos.class.getResource("/knossos/wgl.clj") != null;
        String classPath = !knossosClassPath.isEmpty() || isOnOwnClassPath ? knossosClassPath
                : InstalledKnossos.find().orElseThrow(() -> new ScenarioException(InstalledKnossos.whyMissing())).classPath();
        try {
            return Knossos.load(classPath, algorithm);
        } catch (HarnessFailure e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    int jobs() {
        int threads = jobs != null ? jobs : Runtime.getRuntime().availableProcessors();
        if (threads < 1) {
            throw new ScenarioException("--jobs must be positive, not " + threads);
        }
        return threads;
    }

    Judge judge() {
        return judge(Runnable::run);
    }

    /** @param executor where several checks run */
    Judge judge(Executor executor) {
        return memory == null ? new Judge(executor, time()) : new Judge(executor, time(), words(memory));
    }

    Duration time() {
        return timeLimit != null ? RunOptions.duration(timeLimit) : Duration.ofMillis(Math.max(TIME_LIMIT_MILLIS, searchMillis));
    }

    /** Of one of the searches that go on at a time. */
    private long words(String size) {
        long bytes = RunOptions.size("--memory", size);
        long heap = Runtime.getRuntime().maxMemory();
        if (bytes > heap) {
            throw new ScenarioException("--memory " + size + " is more than the heap of " + (heap >> 20) + " MiB, which MINOS_JAVA_OPTS=-Xmx… makes larger");
        }
        return Math.max(1, bytes / Long.BYTES / jobs());
    }

    /** Leaves it undecided. */
    private static final class Nobody implements Engine {
        @Override
        public <S, A> Finding check(List<Span<A>> spans, Model<S, A> model, Budget budget) {
            return new Finding.Undecided(0, (int) spans.stream().filter(span -> !span.optional()).count(), 0);
        }
    }
}
