package io.minos.scenarios.launch;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.IoPoints;
import io.minos.reports.Reports;
import io.minos.reports.finding.RunFindings;
import io.minos.scenarios.campaign.CampaignDirectory;
import io.minos.scenarios.campaign.Shard;
import io.minos.scenarios.campaign.Suite;
import io.minos.scenarios.campaign.UntestedFaults;
import io.minos.scenarios.cluster.capacity.ClusterFootprint;
import io.minos.scenarios.hunt.Hunt;
import io.minos.scenarios.hunt.HuntLimits;
import io.minos.scenarios.hunt.HuntResult;
import io.minos.scenarios.hunt.HuntRunner;
import io.minos.scenarios.hunt.HuntRunner.ShrinkOutput;
import io.minos.scenarios.hunt.HuntSubject;
import io.minos.scenarios.hunt.HuntSubject.UnsupportedFeature;
import io.minos.scenarios.hunt.draw.DrawnScenario;
import io.minos.scenarios.hunt.draw.Feature;
import io.minos.scenarios.hunt.draw.PlannedPairs;
import io.minos.scenarios.hunt.draw.ScenarioDraw;
import io.minos.scenarios.installation.Version;
import io.minos.scenarios.launch.console.Console;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.launch.console.Interruption;
import io.minos.scenarios.launch.console.ProgressLine;
import io.minos.scenarios.launch.console.Screen;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.os.build.CandidateBuild;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.run.RunActivity;
import io.minos.scenarios.run.ageing.StateCollection;
import io.minos.scenarios.run.hold.HoldOption;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromFile;
import io.minos.scenarios.run.maelstrom.cluster.MaelstromProgram;
import io.minos.scenarios.scenario.Programs;
import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.Upgrades;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.scenario.compose.ComposeProgram;
import io.minos.scenarios.scenario.plugin.ClassPath;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import io.minos.scenarios.shrink.ShrinkResult;
import io.minos.scenarios.shrink.Shrinking;
import io.minos.scenarios.shrink.Symptom;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Draws the runs of a hunt and performs them on real processes, exactly as their replay commands would. */
public final class DrawnRuns implements HuntRunner {
    public static final String NO_EXISTING_CLUSTER =
            "a hunt cannot attach to an existing cluster, since it chooses the nodes "
                    + "and their settings; give --target, or test the cluster with run --attach";

    /** The file in a run's directory that takes what the run would print. */
    public static final String TRANSCRIPT = "console.log";

    /** Without a file, the cluster is that of this built-in scenario. */
    private static final String PLAIN = "smoke";

    private static final Duration DEFAULT_TIME = Duration.ofMinutes(30);
    /** Leaves room for all seeds that follow the first. */
    private static final long SEED_MAX = 1_000_000_000_000_000_000L;

    private final RunEnvironment environment;

    private final Scenario subject;
    private final List<Integer> nodeCounts;
    private final List<String> otherVersions;
    private final boolean failFast;
    private final String set;
    private final MachineSpeed speed = new MachineSpeed(MachineSpeed::freeProcessors);
    private final Map<Long, RunActivity> running = new ConcurrentHashMap<>();
    private final AtomicInteger clustersBegun = new AtomicInteger();
    private final long createdNanos = System.nanoTime();
    private volatile ScenarioDraw draw;
    private volatile @Nullable FirstRun first;
    private Optional<IoPointCache> pointCache = Optional.empty();
    private Path huntDirectory = Path.of("");
    private Consumer<String> notices = line -> {};
    private @Nullable Boolean sharesMachine;
    private Optional<Path> previous = Optional.empty();
    private String command = "";
    private volatile Optional<StateCollection> states = Optional.empty();
    private OptionalInt jobs = OptionalInt.empty();
    private BooleanSupplier isTimeUp = () -> false;
    private Predicate<String> isKnown = id -> false;

    private DrawnRuns(
            RunEnvironment environment,
            Scenario subject,
            List<Integer> nodeCounts,
            List<String> otherVersions,
            Map<String, String> set,
            boolean failFast) {
        this.nodeCounts = nodeCounts;
        this.environment = environment;
        this.subject = subject;
        this.otherVersions = otherVersions;
        // A run that ended at an accepted violation would never reach a new one.
        this.failFast = failFast && !environment.baseline().given();
        this.set = new TreeMap<>(set).entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
        this.draw = ScenarioDraw.of(subject, nodeCounts, otherVersions);
    }

    /**
     * Returns the runs for the store that a file or the first target names.
     *
     * @param options give the hosts, the values of {@code --set}, and whether to avoid known bugs and to fail fast
     * @throws ScenarioException if the store cannot be started here
     */
    public static DrawnRuns of(
            RunEnvironment environment, Optional<String> file, List<String> versions, RunOptions options) {
        // An image is never the first version, which the Compose file names.
        List<String> targets =
                versions.stream().filter(version -> !Upgrades.isImage(version)).toList();
        List<String> others = Stream.concat(
                        targets.stream().skip(1), versions.stream().filter(Upgrades::isImage))
                .toList();
        Map<String, String> set = new HashMap<>(options.set());
        if (file.isEmpty()) {
            targets.stream()
                    .findFirst()
                    .map(StoreTarget::parse)
                    .flatMap(StoreTarget::file)
                    .ifPresent(named -> named.values().forEach(set::putIfAbsent));
        }
        Scenario subject = subject(environment, file, targets, options.setting(set));
        List<Integer> nodeCounts = source(file, targets)
                .map(source -> ScenarioFile.nodeCounts(
                        ScenarioFile.open(source, Catalogue.text(source), set),
                        subject.cluster().target()))
                .orElse(List.of());
        return new DrawnRuns(environment, subject, nodeCounts, others, set, options.has(RunOption.FAIL_FAST));
    }

    /** A target that names a file stands for that file. */
    private static Optional<String> source(Optional<String> file, List<String> targets) {
        return file.or(() -> targets.stream()
                .findFirst()
                .map(StoreTarget::parse)
                .flatMap(StoreTarget::file)
                .map(ConfiguredFile::file)
                .filter(Catalogue::isFile));
    }

    private static Scenario subject(
            RunEnvironment environment, Optional<String> file, List<String> targets, RunOptions options) {
        targets.forEach(environment::requireTarget);
        environment.require(options);
        String source = source(file, targets).orElse(PLAIN);
        Scenario subject = Catalogue.find(
                source, options.with(RunOption.TARGET, targets.stream().findFirst()));
        if (subject.cluster().target().endpoints().isPresent()) {
            throw new ScenarioException(NO_EXISTING_CLUSTER);
        }
        if (subject.cluster().isMaelstrom()) {
            RunPlanner.refuseHold(environment, subject);
            if (targets.size() > 1) {
                throw new ScenarioException("a hunt cannot mix versions of a Maelstrom program; give one --target");
            }
            new RunPlanner(environment, options).plan(source, subject);
        } else {
            Stream.concat(
                            Stream.of(subject.cluster().target()),
                            targets.stream().map(StoreTarget::parse))
                    .forEach(environment::program);
        }
        return options.has(RunOption.AVOID_KNOWN_BUGS) ? subject.avoidingKnownBugs(true) : subject;
    }

    /** The digest covers the builds, so that a hunt does not go on with another and count the time of the old one. */
    public HuntSubject described() {
        StoreTarget target = subject.cluster().target();
        List<Path> files = new ArrayList<>();
        String title;
        if (subject.cluster().isMaelstrom()) {
            MaelstromProgram program = MaelstromFile.of(subject.cluster());
            files.addAll(Executables.filesOf(program.command(), program.directory()));
            title = program.title();
        } else {
            List<StoreProgram> programs = Stream.concat(Stream.of(environment.program(target)), otherPrograms())
                    .toList();
            programs.forEach(program -> files.addAll(program.files()));
            title = programs.stream()
                    .map(program -> (program.name() + " " + program.version()).strip())
                    .collect(Collectors.joining(" with "));
        }
        Map<String, String> parts = new LinkedHashMap<>();
        parts.put(
                "the target, scenario file or options",
                ScenarioText.full(subject) + (nodeCounts.size() > 1 ? nodeCounts.toString() : ""));
        parts.put("the other versions", otherVersions.toString());
        parts.put("the planted bug", environment.mutant().orElse(""));
        parts.put("the store's build", Sha256.ofFiles(files).orElse(""));
        target.file().ifPresent(description -> {
            parts.put("the store's commands", ScenarioFile.clusterText(description.path()));
            if (target.isProgram()) {
                if (environment.program(target) instanceof ComposeProgram compose) {
                    parts.put(
                            "the store's build",
                            compose.images()
                                    + otherPrograms()
                                            .map(other ->
                                                    Sha256.factsOfBuild(other).toString())
                                            .collect(Collectors.joining()));
                    parts.put(
                            "the Compose file",
                            Sha256.ofFiles(compose.section().files()).orElse(""));
                }
                parts.put(
                        "the adapter", Sha256.ofFiles(adapterFiles(description)).orElse(""));
                ScenarioFile.programs(description)
                        .profile()
                        .filter(profile -> !draw.settings().isEmpty())
                        .ifPresent(profile -> parts.put("the store's profile", ScenarioFile.text(profile)));
            }
        });
        String identity = Sha256.ofText("hunt\n" + String.join("\n", parts.values()));
        // Older hunts lack this part. It stays out of the identity, so that they can still be resumed.
        if (target.isProgram() && environment.program(target) instanceof ComposeProgram compose) {
            parts.put("the Compose file's variables", compose.settings());
        }
        parts.replaceAll((name, text) -> Sha256.ofText(text));
        return new HuntSubject(
                title,
                target.toString(),
                identity,
                parts,
                List.copyOf(draw.possible()),
                draw.impossible().entrySet().stream()
                        .map(each -> new UnsupportedFeature(each.getKey(), each.getValue()))
                        .toList(),
                set,
                draw.machineLacks(),
                draw.conditions());
    }

    /** Returns a sentence for each thing that this machine lacks for some fault. */
    public List<String> machineLacks() {
        return UntestedFaults.onThisMachine(draw.machineLacks());
    }

    /** An executable that is named by its path is left out, since the store's commands may be what builds it. */
    private static List<Path> adapterFiles(ConfiguredFile description) {
        Programs programs = ScenarioFile.programs(description);
        List<String> words = programs.adapter().words();
        List<Path> executable =
                words.get(0).contains("/") ? Executables.filesOf(words.subList(0, 1), programs.directory()) : List.of();
        return Executables.filesOf(words, programs.directory()).stream()
                .filter(file -> !executable.contains(file))
                .toList();
    }

    /** Plans a first run, unless the hunt has its results. The I/O points are learned once for each build. */
    private void prepare(Hunt hunt, HuntSubject store, HuntLimits limits, Path directory, PrintWriter terminal)
            throws IOException {
        if (subject.cluster().isMaelstrom()) return;
        states = Optional.of(new StateCollection(directory));
        Path file = directory.resolve(IoPointLearning.FILE);
        // Without the files of a build, a changed store could not be told from the one that was traced.
        Optional<IoPointCache> cache =
                environment.program(subject.cluster().target()).files().isEmpty()
                        ? Optional.empty()
                        : IoPointCache.of(
                                System.getenv(),
                                Version.MINOS + store.sha256() + builds().get(0).sha256() + store.possible());
        boolean lacksPoints = !Files.exists(file) && draw.possible().contains(Feature.of(FaultKind.IO_POINT));
        Optional<IoPoints> kept = lacksPoints ? cache.flatMap(IoPointCache::read) : Optional.empty();
        if (kept.isPresent()) {
            Screen.detail(terminal, "Using the I/O points that an earlier hunt learned from this build.");
            kept.get().write(file);
        }
        boolean learns = lacksPoints && kept.isEmpty();
        boolean isTimed = limits.runs() == Suite.RUNS_MAX;
        if ((learns || (isTimed && FirstRun.read(directory).isEmpty())) && hunt.mayMeasure()) {
            first = FirstRun.of(
                    environment,
                    subject,
                    draw,
                    learns,
                    isTimed,
                    !isBuiltIn() && SideBySide.canObserve(environment, subject),
                    directory,
                    terminal);
            pointCache = learns ? cache : Optional.empty();
        } else if (learns) {
            terminal.println("There is too little time to learn the store's I/O points, so io-point aims at any call.");
        }
        useIoPoints(directory);
    }

    /** Takes the points and the pace that a hunt in this directory has learned, if there are any. */
    public void useIoPoints(Path directory) {
        Path file = directory.resolve(IoPointLearning.FILE);
        try {
            draw = Files.exists(file) ? draw.with(IoPoints.read(file)) : draw;
            FirstRun.read(directory).ifPresent(first -> draw = draw.with(first.pace()));
        } catch (IOException e) {
            throw new ScenarioException(FailureLog.line(e));
        }
    }

    @Override
    public DrawnScenario draw(long seed) {
        FirstRun due = first;
        return due != null && seed == Hunt.PREPARATION_SEED ? due.drawn() : draw.draw(seed, speed.slowdown());
    }

    @Override
    public boolean isMeasuring() {
        FirstRun open = first;
        if (open == null) return false;
        open.poll();
        if (sharesMachine == null) open.whyAlone().ifPresent(why -> sharesMachine = canShareMachine(Optional.of(why)));
        if (open.isRead()) {
            first = null;
            useIoPoints(huntDirectory);
        }
        return open.whyAlone().isEmpty();
    }

    @Override
    public boolean isUnderLoad(long seed) {
        return Optional.ofNullable(running.get(seed))
                .filter(RunActivity::isUnderLoad)
                .isPresent();
    }

    @Override
    public Duration waitingTime(long seed) {
        return Optional.ofNullable(running.get(seed))
                .map(RunActivity::waitingTime)
                .orElse(Duration.ZERO);
    }

    @Override
    public String theme(long seed) {
        return draw.theme(seed);
    }

    @Override
    public Set<String> plannedPairs(long seed) {
        return PlannedPairs.of(draw.draw(seed).scenario(), draw.conditions());
    }

    @Override
    public Duration holdTime() {
        return environment.hold().map(HoldOption::time).orElse(Duration.ZERO);
    }

    @Override
    public boolean hasHeld() {
        return environment.hold().filter(HoldOption::isUsed).isPresent();
    }

    /** Prefers a storm, which tries the most faults in a hunt's first minute. */
    private long freshSeed() {
        long any = RunPlanner.freshSeed();
        return theme(any + 1).equals("storm") ? any + 1 : any;
    }

    /** Draws without measuring the machine, so that the seed alone decides. */
    public DrawnScenario drawForIdleMachine(long seed) {
        return draw.draw(seed);
    }

    @Override
    public void run(Path scenarioFile, long seed) throws IOException {
        run(scenarioFile, seed, () -> {});
    }

    @Override
    public void run(Path scenarioFile, long seed, Runnable nodesStopped) throws IOException {
        Path directory = scenarioFile.resolveSibling("");
        environment.logInto(directory);
        PlannedRun run = new RunPlanner(environment, RunOptions.NONE.with(RunOption.FAIL_FAST, failFast))
                .unsegmented(scenarioFile.toString(), seed);
        int begun = clustersBegun.incrementAndGet();
        var alone = new AtomicBoolean(running.isEmpty());
        var activity = new RunActivity(System::nanoTime);
        running.put(seed, activity);
        Runnable stopped = () -> {
            if (running.remove(seed) != null && clustersBegun.get() != begun) alone.set(false);
            if (!SideBySide.usesOtherHosts(subject)) nodesStopped.run();
        };
        try (var transcript = PlainText.on(Console.on(Files.newOutputStream(directory.resolve(TRANSCRIPT)), UTF_8))) {
            Consumer<Optional<ClusterFootprint>> play = footprint -> run.perform(
                    directory,
                    transcript,
                    new RunControl(
                            stopped,
                            () -> isTimeUp.getAsBoolean() || hasHeld(),
                            isKnown,
                            footprint,
                            Optional.empty(),
                            activity,
                            states,
                            Optional.empty()));
            FirstRun due = first;
            if (due != null && seed == Hunt.PREPARATION_SEED) {
                due.perform(directory, activity, isTimeUp, play);
                cachePoints(directory);
                return; // Its requests have queued up on purpose.
            }
            play.accept(Optional.empty());
        } finally {
            running.remove(seed);
        }
        // Requests that waited for a storm or for another cluster of the hunt say nothing about the machine.
        Path result = directory.resolve(Reports.RESULT);
        if (!alone.get()) {
            speed.observeShared();
        } else if (!ScenarioFile.hasField(scenarioFile, "storm") && Files.exists(result)) {
            speed.observe(JudgementFile.read(result).performance());
        }
    }

    /** A violation may have cut the first run short, and the next hunt must be able to find it too. */
    private void cachePoints(Path firstRun) throws IOException {
        Path points = huntDirectory.resolve(IoPointLearning.FILE);
        if (pointCache.isEmpty() || !Files.exists(points)) return;
        Judgement judged = JudgementFile.read(firstRun.resolve(Reports.RESULT));
        if (judged.verdict() != Verdict.INVALID && judged.toConfirm().isEmpty()) {
            pointCache.get().write(IoPoints.read(points));
        }
    }

    @Override
    public boolean mayShareMachine() {
        if (sharesMachine == null) {
            sharesMachine = canShareMachine(FirstRun.read(huntDirectory).map(FirstRun.Result::whyAlone));
        }
        return sharesMachine;
    }

    /** A hunt that fails fast wants its first verdict. */
    private boolean canShareMachine(Optional<String> whyAlone) {
        if (jobs.isPresent()) return jobs.getAsInt() > 1;
        if (failFast || environment.hold().isPresent() || SideBySide.usesOtherHosts(subject)) return false;
        if (isBuiltIn() || !SideBySide.canObserve(environment, subject)) return isBuiltIn();
        whyAlone.filter(why -> !why.isEmpty())
                .ifPresent(why -> notices.accept(PlainText.line(SideBySide.whyAlone(why, environment))));
        return whyAlone.filter(String::isEmpty).isPresent();
    }

    private boolean isBuiltIn() {
        return nodeCounts.isEmpty() && SideBySide.isBuiltIn(subject);
    }

    /**
     * Lets the hunt run so many clusters at once.
     *
     * @throws ScenarioException if the number is out of range, or the clusters would share other hosts
     */
    public DrawnRuns jobs(int count) {
        SideBySide.requireJobs(count, environment, subject);
        jobs = OptionalInt.of(count);
        return this;
    }

    @Override
    public ShrinkOutput shrink(Path run, Symptom symptom, Path out, Duration budget) {
        // A new consequence of an accepted finding must itself stay. Of any other finding, each symptom will do.
        ShrinkResult result = RunFindings.of(Shrinking.judgement(run)).stream()
                .filter(each -> symptom.equals(
                                Symptom.of(Fingerprint.of(each.fingerprints().get(0)), each.summary()))
                        && environment.baseline().unaccepted(each).equals(each.symptoms()))
                .min(Comparator.comparing(each -> each.knownBug() != null))
                .map(finding -> Shrinking.ofFinding(run, finding.id()))
                .orElseGet(() -> Shrinking.of(run, symptom))
                .within(budget)
                .into(out, new ShrinkRuns(environment));
        Map<String, Path> files = new LinkedHashMap<>();
        files.put("scenario", result.scenario());
        files.put("report", result.report());
        files.put("draft", result.issue());
        return new ShrinkOutput(result.sentence(), files);
    }

    /**
     * Lets the time limit count from the hunt's resumption.
     *
     * @param aside takes a hunt that cannot be resumed, so that a new one can begin
     */
    public void extend(Path aside) {
        previous = Optional.of(aside);
    }

    /** Lets the hunt's reports suggest this command line, which lacks only a time limit, to continue the hunt. */
    public void continuedBy(String commandLine) {
        command = commandLine;
    }

    /**
     * Begins or resumes the hunt in a directory, and returns its exit code.
     *
     * @param resumption tells a person who interrupts the hunt how to resume it
     */
    public int hunt(
            Path directory, Shard shard, OptionalLong seed, HuntLimits limits, String resumption, PrintWriter terminal)
            throws IOException, InterruptedException {
        return perform(directory, shard, seed, limits, resumption, terminal).exitCode();
    }

    /** The subject's digest covers only the declared files, and the runs have recorded the rest of the build. */
    private void requireSameBuild(Path directory, HuntSubject store, PrintWriter terminal) {
        if (Hunt.isOfOther(directory, store)) {
            return; // Opening the hunt names the difference.
        }
        TargetBuilds.objection(directory, target -> builds()).ifPresent(objection -> {
            Path aside = previous.orElseThrow(
                    () -> new ScenarioException(directory + " " + objection + "; give another directory"));
            CampaignDirectory.move(directory, aside);
            terminal.println("The hunt in " + directory + " " + objection + ", so it was moved to " + aside + ".");
        });
    }

    private List<CandidateBuild> builds() {
        return Stream.concat(
                        Stream.of(TargetBuilds.of(environment, subject.cluster())),
                        otherPrograms().map(CandidateBuild::of))
                .toList();
    }

    private Stream<StoreProgram> otherPrograms() {
        return otherVersions.stream().map(to -> Upgrades.program(subject, to));
    }

    private HuntResult perform(
            Path directory, Shard shard, OptionalLong seed, HuntLimits limits, String resumption, PrintWriter terminal)
            throws IOException, InterruptedException {
        HuntSubject store = described();
        previous.flatMap(aside -> Hunt.makeRoom(directory, store, aside)).ifPresent(terminal::println);
        requireSameBuild(directory, store, terminal);
        try (var hunt = Hunt.open(
                        directory,
                        store,
                        shard,
                        seed,
                        this::freshSeed,
                        this,
                        limits,
                        environment.baseline(),
                        terminal::println);
                var interruption = new Interruption(terminal, () -> resumption);
                var status = ProgressLine.ofLong(
                        () -> hasHeld() ? "" : hunt.briefStatus(),
                        () -> hasHeld() ? "" : hunt.status() + "; " + hunt.activity(),
                        terminal)) {
            Screen.brief(terminal).ifPresent(screen -> hunt.beBrief(screen::show));
            if (previous.isPresent()) {
                hunt.extend();
            }
            hunt.offer(command, Objects.requireNonNullElse(ClassPath.option(() -> subject), ""));
            hunt.countStartUp(Duration.ofNanos(System.nanoTime() - createdNanos));
            isTimeUp = hunt::isTimeUp;
            isKnown = hunt::hasFinding;
            huntDirectory = directory;
            notices = terminal::println;
            prepare(hunt, store, limits, directory, terminal);
            return jobs.isEmpty() ? hunt.performOnFreeProcessors() : hunt.perform(jobs.getAsInt());
        }
    }

    /** The verdict of a hunt, with and without the findings that its baseline accepts. */
    public record HuntVerdict(Verdict verdict, Verdict withoutAccepted, String headline) {}

    /** Begins or resumes a whole hunt for a Java program, and returns its verdict. */
    public HuntVerdict verdict(Path directory, OptionalLong seed, HuntLimits limits, PrintWriter terminal)
            throws IOException, InterruptedException {
        HuntResult result = perform(directory, Shard.WHOLE, seed, limits, "the hunt resumes in " + directory, terminal);
        Verdict rest = Stream.of(Verdict.values())
                .filter(each -> each.exitCode() == result.exitCode())
                .findFirst()
                .orElseThrow(
                        () -> new HarnessFailure("The hunt's runs failed; their reasons are in " + directory + "."));
        return new HuntVerdict(result.violated() ? Verdict.INVALID : rest, rest, result.headline());
    }

    /**
     * Returns the limits of a hunt, which takes half an hour if neither its time nor its runs are limited.
     *
     * @throws ScenarioException if the first seed or the number of runs is out of range
     */
    public static HuntLimits limits(
            RunEnvironment environment,
            @Nullable Long seed,
            Optional<Duration> time,
            @Nullable Integer runs,
            Duration shrink,
            boolean failFast) {
        if (seed != null && (seed < 0 || seed > SEED_MAX)) {
            throw new ScenarioException(
                    environment.parameter("--seed") + " must be from 0 to " + SEED_MAX + ", not " + seed);
        } else if (runs != null && (runs < 1 || runs > Suite.RUNS_MAX)) {
            throw new ScenarioException(
                    environment.parameter("--runs") + " must be from 1 to " + Suite.RUNS_MAX + ", not " + runs);
        }
        Duration each = environment.hold().isPresent() ? Duration.ZERO : shrink; // No trial of a shrink may be held.
        return runs == null
                ? new HuntLimits(time.or(() -> Optional.of(DEFAULT_TIME)), Suite.RUNS_MAX, each, failFast)
                : new HuntLimits(time, runs, each, failFast);
    }
}
