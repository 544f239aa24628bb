package ci.queue;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps a few JVMs busy, each on the module with the most work left, until all selected classes have run. */
final class TestQueue {
    private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");
    private static final Pattern TEST_CLASS = Pattern.compile("[^$]*(Test|ExamplesRun)\\.class");
    /**
     * These run first, one at a time, with only the idle lanes beside them. The first overloads a node on purpose and
     * expects it to answer in time. The second types the tutorial's commands, whose time limits are meant for a machine
     * that does nothing else. The third runs a Kubernetes cluster, which needs most of two processors.
     */
    private static final Set<String> ALONE = Set.of(
            "io.minos.node.load.FairnessTest",
            "io.minos.scenarios.manual.TutorialTest",
            "io.minos.scenarios.scenario.compose.KubernetesJobsTest");

    private static final String NAMES_OPTION = "-Dtest=";
    private static final long POLL_MILLIS = 200;

    /** The exit codes avoid those with which a JVM ends by itself. */
    enum Ending {
        PASSED(0),
        FAILED(10),
        UNEXPECTED_SKIP(11),
        NO_TESTS(12);

        final int code;

        Ending(int code) {
            this.code = code;
        }
    }

    private final Path home;
    private final Selection selection;
    private final boolean strict;
    private final TestNames names;
    private final List<String> javaOptions;
    private int batches;

    /** @param options {@code --strict}, {@code -Dtest=NAMES}, and options for the JVMs of the tests */
    TestQueue(Path home, Selection selection, List<String> options) {
        this.home = home;
        this.selection = selection;
        strict = options.contains("--strict");
        names = options.stream()
                .filter(option -> option.startsWith(NAMES_OPTION))
                .findFirst()
                .map(option -> new TestNames(option.substring(NAMES_OPTION.length())))
                .orElse(TestNames.ALL);
        javaOptions =
                options.stream().filter(option -> !option.equals("--strict")).toList();
    }

    /** Takes the directory of the checkout, a selection, and options. The checkout has no directory target/tests. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroy)));
        var queue = new TestQueue(
                Path.of(arguments[0]),
                Selection.valueOf(arguments[1].toUpperCase(Locale.ROOT)),
                List.of(arguments).subList(2, arguments.length));
        System.exit(queue.run(System.out).code);
    }

    Ending run(PrintStream out) throws IOException, InterruptedException {
        // Most tests wait for nodes and faults, so two JVMs share a processor. The deep ones mostly compute.
        int slots = Runtime.getRuntime().availableProcessors() * (selection == Selection.DEEP ? 1 : 2);
        var summary = new Summary(home, out);
        List<ModuleRun> others = moduleRuns(name -> !ALONE.contains(name));
        drain(
                moduleRuns(ALONE::contains),
                1,
                others.stream().filter(ModuleRun::isIdle).toList(),
                summary);
        drain(others, slots, List.of(), summary);
        return summary.conclude(strict);
    }

    /** @param early runs that may begin meanwhile, and that a later call drains */
    private void drain(List<ModuleRun> open, int slots, List<ModuleRun> early, Summary summary)
            throws IOException, InterruptedException {
        while (!open.isEmpty()) {
            for (ModuleRun ended : open.stream().filter(ModuleRun::hasEnded).toList()) {
                ended.reportTo(summary);
                open.remove(ended);
            }
            fill(open.stream().filter(run -> !run.isIdle()).toList(), slots);
            fill(
                    open.stream().filter(ModuleRun::isIdle).toList(),
                    open.stream().allMatch(ModuleRun::isIdle) ? slots : 1);
            fill(early, 1);
            Thread.sleep(POLL_MILLIS);
        }
    }

    private void fill(List<ModuleRun> runs, int slots) throws IOException {
        if (runs.stream().mapToLong(ModuleRun::workers).sum() >= slots) return;
        Optional<ModuleRun> longest = runs.stream().max(Comparator.comparingDouble(ModuleRun::share));
        if (longest.isPresent() && longest.get().share() > 0) {
            longest.get().startWorker(home, slots > 1 ? ownSession() : List.of(), javaOptions, names);
        }
    }

    /**
     * Linux divides the processors among sessions first, as sched(7) says of autogroups, and each node has a session.
     * If all JVMs shared one, the clusters of one test would starve the other tests. Plain tests start few nodes.
     */
    private List<String> ownSession() {
        return selection != Selection.PLAIN && Files.exists(Path.of("/proc/self/autogroup"))
                ? List.of("setsid")
                : List.of();
    }

    private List<ModuleRun> moduleRuns(Predicate<String> chosen) throws IOException {
        Map<String, Double> seconds = seconds();
        List<ModuleRun> runs = new ArrayList<>();
        for (String module : MODULE.matcher(Files.readString(home.resolve("pom.xml")))
                .results()
                .map(found -> found.group(1))
                .toList()) {
            if (!Files.isDirectory(home.resolve(module).resolve("src/test/java"))) continue;
            for (Selection.Lane lane : selection.lanes(module)) {
                List<String> classes = classes(module).stream()
                        .filter(chosen)
                        .sorted(Comparator.comparing(name -> -seconds.getOrDefault(name, 0.0)))
                        .toList();
                Batch batch = Batch.create(home.resolve("target/tests/" + batches++), classes);
                runs.add(new ModuleRun(module, lane, batch, seconds));
            }
        }
        return runs;
    }

    private List<String> classes(String module) throws IOException {
        Path top = home.resolve(module).resolve("target/test-classes");
        try (Stream<Path> files = Files.walk(top)) {
            return files.map(file -> top.relativize(file).toString())
                    .filter(TEST_CLASS.asMatchPredicate())
                    .map(file -> file.replaceFirst("\\.class$", "").replace('/', '.'))
                    .filter(names::hasClass)
                    .sorted()
                    .toList();
        }
    }

    private Map<String, Double> seconds() throws IOException {
        Map<String, Double> seconds = new HashMap<>();
        for (String file : selection.timings()) {
            for (String line : Files.readAllLines(home.resolve(".ci/queue").resolve(file))) {
                String[] words = line.split(" ", 2);
                seconds.merge(words[1], Double.valueOf(words[0]), Double::sum);
            }
        }
        return seconds;
    }
}
