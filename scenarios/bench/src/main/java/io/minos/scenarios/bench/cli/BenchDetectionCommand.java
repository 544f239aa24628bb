package io.minos.scenarios.bench.cli;

import io.minos.checker.finding.known.KnownBugs;
import io.minos.nemesis.threads.Waits;
import io.minos.scenarios.bench.detection.DetectionBench;
import io.minos.scenarios.bench.detection.DetectionPlan;
import io.minos.scenarios.bench.detection.DetectionSubject;
import io.minos.scenarios.bench.detection.SearchMethod;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.launch.console.ExitCodes;
import io.minos.scenarios.launch.console.Interruption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.sim.search.MutantSearch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "detection",
        description = {
            "Measures how quickly 'minos hunt' finds known bugs.",
            "It looks for bugs planted in the reference node, and for published bugs in released binaries. Each "
                    + "finding is compared with a control: the node without the bug, or the nearest fixed release. "
                    + "Repeat the command to resume, with a larger --time-limit if needed."
        },
        footer = {
            "  minos bench detection",
            "  minos bench detection quorum-is-half --time-limit 2m",
            "  minos bench detection --releases /opt/releases",
            "  minos bench detection 18667 --release etcd:/opt/3.6/etcd \\",
            "      --release etcd:/opt/3.7/etcd",
            "  minos bench detection --fixed",
            "  minos bench detection --releases /opt/releases --pass=--avoid-known-bugs"
        })
final class BenchDetectionCommand extends Subcommand {
    private static final Set<String> OWN_OPTIONS = Set.of("--target", "--out", "--seed", "--shrink", "--time-limit");
    private static final int JOBS_MAX = 64;
    /** Longer than a hunt may take to write a report and to end. */
    private static final long STOP_SECONDS_MAX = 90;

    @Parameters(
            arity = "0..*",
            paramLabel = "BUG",
            description = "Names of planted bugs, or issue numbers of published bugs (default: all known bugs of the "
                    + "given releases; without releases, --planted).")
    private List<String> bugs = List.of();

    @Option(names = "--planted", description = "Look for all planted bugs except those that are set aside.")
    private boolean planted;

    @Option(names = "--set-aside", description = "Look for the planted bugs that are set aside.")
    private boolean setAside;

    @Option(
            names = "--release",
            paramLabel = "TARGET",
            description = "A buggy or fixed release to test, such as etcd:PATH. Can be repeated.")
    private List<String> targets = List.of();

    @Option(
            names = "--releases",
            paramLabel = "DIR",
            description = "Directory with one etcd or ZooKeeper release in each subdirectory.")
    private Optional<Path> releases = Optional.empty();

    @Option(
            names = "--time-limit",
            defaultValue = "10m",
            paramLabel = "TIME",
            description = "Stop looking for a bug after this much time, summed over all invocations "
                    + "(default: ${DEFAULT-VALUE}).")
    private String timeLimit;

    @Option(names = "--fixed", description = "Run the built-in scenarios in turn instead of generated ones.")
    private boolean fixed;

    @Option(
            names = "--pass",
            paramLabel = "ARGUMENT",
            description = "Pass an extra argument to 'minos hunt', such as --pass=--avoid-known-bugs. Can be "
                    + "repeated. The results are reported in separate rows.")
    private List<String> passed = List.of();

    @Option(
            names = "--jobs",
            defaultValue = "1",
            paramLabel = "N",
            description = "Number of hunts to run in parallel (default: ${DEFAULT-VALUE}).")
    private int jobs;

    @Option(
            names = "--seed",
            defaultValue = "1",
            paramLabel = "N",
            description = "First seed of each hunt (default: ${DEFAULT-VALUE}).")
    private long seed;

    @Option(
            names = "--out",
            defaultValue = "runs/detection",
            paramLabel = "DIR",
            description = "Directory for the hunts and the results table (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Override
    public Integer call() throws IOException, InterruptedException {
        if (jobs < 1 || jobs > JOBS_MAX) {
            throw new ScenarioException("--jobs must be between 1 and " + JOBS_MAX);
        }
        passed.stream()
                .map(argument -> argument.split("=", 2)[0])
                .filter(OWN_OPTIONS::contains)
                .findFirst()
                .ifPresent(option -> {
                    throw new ScenarioException("--pass cannot give " + option + ", which the benchmark sets itself");
                });
        if (Launcher.mutant().isPresent()) {
            throw new ScenarioException(
                    "bench detection plants its bugs itself; name them after the command, without --mutant");
        }
        DetectionPlan plan = plan();
        String home = Optional.ofNullable(System.getProperty(Launcher.HOME_PROPERTY))
                .orElseThrow(() -> new ScenarioException(
                        "bench detection starts the launcher for each hunt; run it with ./minos"));
        DetectionBench bench = new DetectionBench(Path.of(home, "minos"), plan, terminal()::println);
        CountDownLatch ended = new CountDownLatch(1);
        Interruption interruption = new Interruption(terminal(), () -> stop(bench, ended));
        try {
            return bench.run(out, jobs) ? 0 : ExitCodes.HARNESS_FAILED;
        } finally {
            ended.countDown();
            interruption.close();
        }
    }

    private static String stop(DetectionBench bench, CountDownLatch ended) {
        bench.stop();
        Waits.unlessInterrupted(() -> ended.await(STOP_SECONDS_MAX, TimeUnit.SECONDS));
        return "the same command resumes from here";
    }

    private DetectionPlan plan() throws IOException {
        List<DetectionSubject> given =
                new ArrayList<>(targets.stream().map(DetectionSubject::release).toList());
        if (releases.isPresent()) {
            given.addAll(DetectionSubject.releasesIn(releases.get()));
        }
        List<String> known = given.stream()
                .flatMap(release -> KnownBugs.namesOf(release.name()).stream())
                .distinct()
                .toList();
        Map<String, Boolean> isSetAside = new LinkedHashMap<>();
        MutantSearch.catalogue().forEach(bug -> isSetAside.put(bug.id(), false));
        MutantSearch.setAside().forEach(bug -> isSetAside.put(bug.id(), true));
        List<String> published = bugs.stream()
                .filter(bug -> !isSetAside.containsKey(bug))
                .map(
                        bug -> known.stream()
                                .filter(name ->
                                        name.equals(bug) || name.endsWith(" " + bug) || name.endsWith("-" + bug))
                                .findFirst()
                                .orElseThrow(
                                        () -> new ScenarioException(
                                                "there is no planted bug \"" + bug
                                                        + "\", and no such bug is known of a "
                                                        + "store that --release or --releases gives; minos sim mutants --list has the planted ones")))
                .toList();
        boolean wantsPlanted = planted || (bugs.isEmpty() && given.isEmpty() && !setAside);
        isSetAside.forEach((bug, aside) -> {
            if (bugs.contains(bug) || (aside ? setAside : wantsPlanted)) {
                given.add(DetectionSubject.planted(bug, aside));
            }
        });
        return new DetectionPlan(
                new SearchMethod(fixed, seed, passed), given, published, RunOptions.duration(timeLimit));
    }
}
