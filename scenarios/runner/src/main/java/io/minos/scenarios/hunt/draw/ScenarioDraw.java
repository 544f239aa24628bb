package io.minos.scenarios.hunt.draw;

import io.minos.checker.check.Guarantees;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.rule.durability.BallastWorkload;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.checker.workload.shape.Shape;
import io.minos.checker.workload.shape.Shapes;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.IoPoints;
import io.minos.scenarios.scenario.Connections;
import io.minos.scenarios.scenario.KnownBugTriggers;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.plan.Offer;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.Odds;
import io.minos.scenarios.scenario.section.StorePace;
import io.minos.scenarios.scenario.shape.RunShapes;
import io.minos.scenarios.store.SettingRange;
import io.minos.scenarios.store.StoreProgram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;

/** Draws scenarios for one store. The same seed gives the same scenario on machines that allow the same faults. */
public final class ScenarioDraw {
    /** The name of every drawn scenario. */
    public static final String NAME = "hunt";
    /** Enough for two of etcd's preallocated WAL files and a short load, and quick to fill. */
    private static final long SMALL_DISK_BYTES = 256L << 20;
    /** The quota is a twelfth of the disk, and a value may take three times its size there. */
    private static final int DISK_PER_BALLAST = 36;

    private static final Duration SWEEP = Duration.ofSeconds(25);

    private final Subject subject;
    private final MixedVersions versions;
    private final Map<String, String> unsupportedWorkloads;
    private final List<WorkloadDefinition> workloads;
    private final Set<String> typicalWorkloads;
    private final List<FaultRecipe> ownFaults;
    private final SettingsDraw settings;
    private final List<FaultRecipe> damage;
    private final Optional<KnownBugTriggers> knownBugs;
    private final IoPoints learned;
    /** The sizes of cluster on which each profile applies. */
    private final Map<RunProfile, List<Integer>> sizes = new TreeMap<>();

    private final Deck<RunProfile> profiles;
    private final WorkloadDeal deal;
    private final AtomicReference<List<Condition>> conditions = new AtomicReference<>(List.of());
    /** The drawn flags decide what the store guarantees, and so which actions a point allows. */
    private final Map<Guarantees, IoPointDraw> ioPointsByPromises = new ConcurrentHashMap<>();

    private final Map<Map.Entry<Guarantees, Integer>, List<FaultRecipe>> recipesByPromisesAndNodes =
            new ConcurrentHashMap<>();

    ScenarioDraw(Subject subject, MixedVersions versions, IoPoints learned) {
        this.subject = subject;
        this.versions = versions;
        this.learned = learned;
        damage = FaultRecipes.damage(subject);
        knownBugs = subject.program().map(KnownBugTriggers::of);
        unsupportedWorkloads = subject.unsupportedWorkloads();
        workloads = subject.workloads().stream()
                .filter(workload -> !unsupportedWorkloads.containsKey(workload.kind()))
                .toList();
        typicalWorkloads = subject.typicalWorkloads();
        ownFaults = FaultRecipes.own(subject.ownFaults());
        settings = new SettingsDraw(subject, versions.common(subject.settings()));
        for (int nodes : subject.sizes()) {
            Setup setup = widest(nodes);
            Stream.of(RunProfile.values())
                    .filter(profile -> profile.applies.test(setup))
                    .forEach(profile -> sizes.computeIfAbsent(profile, none -> new ArrayList<>())
                            .add(nodes));
        }
        sizes.getOrDefault(RunProfile.STORM, new ArrayList<>())
                .replaceAll(nodes -> nodes == 1 ? Collections.max(subject.sizes()) : nodes);
        // These themes are about what one node does, which further peers only make more costly.
        int fewest = subject.sizes().stream()
                .filter(nodes -> nodes >= 3)
                .min(Integer::compare)
                .orElse(3);
        Stream.of(RunProfile.RECOVERY, RunProfile.SWEEP, RunProfile.IO_POINTS, RunProfile.LEAKS, RunProfile.TOUR)
                .forEach(profile ->
                        sizes.getOrDefault(profile, new ArrayList<>()).replaceAll(nodes -> Math.min(nodes, fewest)));
        int storms = !sizes.containsKey(RunProfile.STORM) ? 0 : isReplicated() ? 2 : 1;
        profiles = new Deck<>(
                sizes.keySet().stream()
                        .flatMap(profile -> Collections.nCopies(profile.weight, profile).stream())
                        .toList(),
                true,
                Collections.nCopies(storms, RunProfile.STORM));
        deal = new WorkloadDeal(workloads, profiles);
    }

    /**
     * @param subject names the store; its {@code cluster}, {@code promises}, {@code limits} and {@code avoidKnownBugs}
     *     are kept, and so are the rate and the clients of a Maelstrom program
     * @param nodeCounts the numbers of nodes that the subject's file allows, in ascending order; empty if there is no
     *     file. With a file, the draw also takes its workloads and faults.
     * @param otherVersions targets to which some nodes are upgraded
     * @throws ScenarioException if the store cannot be started here, or cannot be mixed with the other versions
     */
    public static ScenarioDraw of(Scenario subject, List<Integer> nodeCounts, List<String> otherVersions) {
        Subject store = Subject.of(subject, nodeCounts);
        return new ScenarioDraw(store, MixedVersions.of(store, otherVersions), IoPoints.NONE);
    }

    /** Returns a draw whose faults of the kind {@code io-point} aim at these points, and not at any call. */
    public ScenarioDraw with(IoPoints learned) {
        return new ScenarioDraw(subject, versions, learned);
    }

    /** Returns a draw whose lengths, rates and clients follow these measurements. */
    public ScenarioDraw with(StorePace pace) {
        return new ScenarioDraw(
                new Subject(
                        subject.scenario(),
                        subject.nodeCounts(),
                        subject.program(),
                        subject.version(),
                        subject.offer(),
                        pace),
                versions,
                learned);
    }

    private boolean isReplicated() {
        return widest(Collections.max(subject.sizes())).isReplicated();
    }

    /** Returns the theme that a seed's scenario has, or {@code late} if it has ballast or one node of a replicated store. */
    public String theme(long seed) {
        Deck.Card<RunProfile> card = profiles.at(seed - 1);
        return hasBallast(seed) || (nodes(card) == 1 && Collections.max(subject.sizes()) > 1)
                ? "late"
                : card.choice().text();
    }

    private boolean hasBallast(long seed) {
        return deal.at(seed - 1).stream().anyMatch(StormDraw::slowsRestarts);
    }

    private int nodes(Deck.Card<RunProfile> card) {
        return Dice.of(card.visit(), card.choice().text() + " nodes").pick(sizes.get(card.choice()));
    }

    /** @param storms whether a storm follows the faults that measure the store */
    public Scenario first(List<FaultSpec> recording, boolean storms) {
        Setup setup = widest(subject.scenario().cluster().nodes());
        return FirstScenario.of(setup, judged(setup.subject().promises()), recording, storms);
    }

    /** Draws the scenario for an idle machine. */
    public DrawnScenario draw(long seed) {
        return draw(seed, 1);
    }

    /** @param slowdown how many times slower the machine is than an idle one; it changes only rates and times */
    public DrawnScenario draw(long seed, int slowdown) {
        Deck.Card<RunProfile> card = profiles.at(seed - 1);
        RunProfile profile = card.choice();
        boolean storm = profile == RunProfile.STORM;
        Function<String, Dice> dice = aspect -> Dice.of(card.visit(), profile.text() + " " + aspect);
        int nodes = nodes(card);
        Map<String, String> flags = flags(profile, dice.apply("settings"), hasBallast(seed), slowdown);
        Subject configured = subject.with(flags);
        Dimensions dimensions = Dimensions.of(dice, profile, subject);
        List<WorkloadDefinition> dealt = deal.at(seed - 1).stream()
                .filter(judged(configured.promises())::contains)
                .toList();
        List<WorkloadDefinition> judged = eligible(configured, profile, dealt, dice.apply("watch"));
        boolean light = dice.apply("light").chance(profile.lightShare)
                && WorkloadDraw.forLightLoad(dealt).equals(dealt)
                && WorkloadDraw.forLightLoad(workloads).stream().anyMatch(one -> one.share() > 0);
        List<WorkloadDefinition> load = load(dice.apply("workloads"), judged, dealt, light, profile).stream()
                .filter(workload -> hasBallast(seed)
                        || !StormDraw.slowsRestarts(workload)
                        || subject.ownWorkloads().contains(workload))
                .map(workload -> (((storm && isReplicated()) || profile == RunProfile.TOUR)
                                        && !subject.ownWorkloads().contains(workload))
                                || profile == RunProfile.CONTENTION
                        ? StormDraw.lean(workload)
                        : workload)
                // Large values rule out a full disk, which is drawn in this theme.
                .map(workload ->
                        profile == RunProfile.OPERATIONS ? WorkloadDraw.withSmallRegisters(workload) : workload)
                .map(dimensions::applyTo)
                .map(workload -> WorkloadDraw.slowed(workload, slowdown))
                .toList();
        List<FaultKind> threats = dealt.stream()
                .flatMap(one -> WorkloadDeal.threats(one).stream())
                .distinct()
                .toList();
        Setup full = setup(configured, nodes, load, light);
        boolean recorded = !full.isReplicated()
                || !full.has(FaultKind.KILL)
                || (dice.apply("recorded").chance(profile.recordedShare())
                        && (!storm || nodes <= Collections.min(sizes.get(profile)) + 1));
        Setup setup = recorded ? full : full.withoutRecordedDisks();
        FaultDraw drawn = FaultDraw.of(profile, card.visit(), setup, threats, dimensions);
        List<FaultSpec> faults = drawn.allFaults();
        List<Episode> episodes = new ArrayList<>(
                mixesVersions(profile, faults) ? versions.upgrades(dice.apply("versions"), setup) : List.of());
        episodes.addAll(drawn.episodes());
        Scenario base = subject.scenario();
        var cluster = new Scenario.Cluster(
                base.cluster().target(),
                nodes,
                settings.fitted(flags, faults),
                storm ? base.cluster().diskBytes() : diskBytes(faults, load),
                base.cluster().hosts(),
                storm ? base.cluster().connections() : connections(dice.apply("connections"), setup));
        LoadDraw pace =
                LoadDraw.of(dice.apply("load"), setup, cluster.connections().tls(), slowdown, storm, dimensions);
        String description = "profile " + profile.text() + ", drawn from seed " + seed
                + (slowdown > 1 ? " for a slowdown of " + slowdown : "");
        Scenario whole = Scenario.plain(
                        NAME,
                        description,
                        cluster,
                        setup.workloads(),
                        drawn.faults(),
                        pace.duration(drawn, setup),
                        pace.rate(),
                        pace.clients(),
                        pace.timeout(),
                        pace.compactEvery())
                // Limits are meant for single faults, and not for a storm or a saturated store.
                .withLimits(storm || faults.isEmpty() ? Map.of() : base.limits())
                .withSeed(OptionalLong.of(seed))
                .withPromises(subject.with(cluster.flags()).promises(nodes))
                .avoidingKnownBugs(base.avoidKnownBugs())
                .withLeaks(profile == RunProfile.LEAKS)
                .withMajorityFirst(drawn.majorityFirst())
                .withEpisodes(episodes)
                // An aged store would not fit into a quota that was made small for filling.
                .withAged(dimensions.aged()
                        && cluster.diskBytes() == base.cluster().diskBytes());
        whole = whole.withShapes(shapes(dice.apply("shapes"), whole));
        Scenario scenario = profile == RunProfile.SWEEP && profile.applies.test(setup)
                ? SweepScenario.of(whole, setup.offer(), Duration.ofMillis(setup.electionMillis()))
                        .withSweep(SWEEP)
                        .withAged(whole.aged())
                : dice.apply("held-back").chance(Odds.RUN_KEEPS_HELD_BACK)
                        ? whole
                        : knownBugs.isPresent() ? knownBugs.get().withoutCorruption(whole) : whole;
        return new DrawnScenario(ScenarioText.full(scenario), scenario, Optional.of(profile.text()));
    }

    private List<WorkloadDefinition> eligible(
            Subject configured, RunProfile profile, List<WorkloadDefinition> dealt, Dice dice) {
        boolean dropsWatch = dice.chance(Odds.RUN_DROPS_WATCH)
                && !profile.workloads.contains("watch")
                && subject.program()
                        .filter(store -> RunShapes.acceptedBy(store).has(Shape.REPEATED_KEYS))
                        .isPresent();
        return judged(configured.promises()).stream()
                .filter(one -> !(dropsWatch && one instanceof WatchWorkload) || dealt.contains(one))
                .toList();
    }

    /** A member that joins would run the first version, which an upgraded cluster may refuse. */
    private static boolean mixesVersions(RunProfile profile, List<FaultSpec> faults) {
        return profile != RunProfile.LEAKS
                && !faults.isEmpty()
                && profile != RunProfile.OPERATIONS
                && faults.stream()
                        .map(fault -> fault.kind().definition())
                        .noneMatch(kind -> kind.has(
                                FaultTrait.CHANGES_MEMBERS, FaultTrait.DAMAGES_FILES, FaultTrait.RUNS_COMMAND));
    }

    private Map<String, String> flags(RunProfile profile, Dice choice, boolean hasBallast, int slowdown) {
        return switch (profile) {
            case STORM ->
                settings.any(
                        choice,
                        slowdown,
                        true,
                        choice.chance(Odds.STORM_WITH_FREQUENT_SNAPSHOTS)
                                ? SettingsDraw.Frequency.HIGHEST
                                : SettingsDraw.Frequency.SECOND);
            case SWEEP ->
                choice.chance(Odds.SWEEP_WITH_FIRST_SETTINGS) && slowdown == 1
                        ? settings.safest()
                        : settings.any(choice, slowdown, false, SettingsDraw.Frequency.ANY);
            default ->
                settings.any(
                        choice,
                        slowdown,
                        profile == RunProfile.TOUR,
                        hasBallast ? SettingsDraw.Frequency.LOWER : SettingsDraw.Frequency.ANY);
        };
    }

    /** Some runs go up to the store's limits. Some have no shapes, so that a bug of one shape hides no other bug. */
    private Optional<List<String>> shapes(Dice dice, Scenario drawn) {
        Shapes accepted = subject.program().map(RunShapes::acceptedBy).orElse(Shapes.NONE);
        if (subject.scenario().shapes().isPresent() || accepted.equals(Shapes.NONE)) {
            return subject.scenario().shapes();
        }
        if (dice.chance(Odds.RUN_WITHOUT_SHAPES)) return Optional.of(List.of());
        boolean toLimits = dice.chance(Odds.RUN_UP_TO_LIMITS)
                && !drawn.allFaults().isEmpty()
                && (!drawn.hasStorm() || !isReplicated())
                && RunShapes.hasRoomForLargeValues(drawn);
        return Optional.of((toLimits ? accepted : RunShapes.of(drawn, accepted)).words());
    }

    private Setup setup(Subject configured, int nodes, List<WorkloadDefinition> load, boolean light) {
        IoPointDraw points =
                ioPointsByPromises.computeIfAbsent(configured.promises(), any -> new IoPointDraw(configured, learned));
        List<FaultRecipe> allowed = recipesByPromisesAndNodes.computeIfAbsent(
                Map.entry(configured.promises(), nodes),
                any -> Stream.of(FaultRecipes.RECIPES, damage, List.of(points.recipe()), ownFaults)
                        .flatMap(List::stream)
                        .filter(recipe -> recipe.kinds()
                                .allMatch(kind -> configured.whyNot(kind, nodes).isEmpty()))
                        .toList());
        return new Setup(configured, nodes, load, light, allowed, points);
    }

    /** Returns the setup that allows the most faults on a cluster of this size. */
    private Setup widest(int nodes) {
        return setup(subject.with(settings.safest()), nodes, workloads, false);
    }

    /** The drawn flags may weaken the guarantees so far that no check applies to a workload. */
    private List<WorkloadDefinition> judged(Guarantees promises) {
        return workloads.stream()
                .filter(workload -> workload.whyUnjudged(
                                promises, subject.offer().notJudged(), subject.offer()::supports)
                        .isEmpty())
                .toList();
    }

    private List<WorkloadDefinition> load(
            Dice dice,
            List<WorkloadDefinition> judged,
            List<WorkloadDefinition> dealt,
            boolean light,
            RunProfile profile) {
        if (workloads.isEmpty()) {
            return List.of();
        }
        List<WorkloadDefinition> few = judged.stream()
                .filter(one -> dealt.contains(one)
                        || subject.ownWorkloads().contains(one)
                        || profile.workloads.contains(one.kind())
                        || (typicalWorkloads.contains(one.kind()) && StormDraw.suits(one)))
                .toList();
        if (Set.of(RunProfile.STORM, RunProfile.CONTENTION, RunProfile.TOUR).contains(profile)
                && few.stream().anyMatch(one -> one.share() > 0)) {
            return WorkloadDraw.of(dice, few, subject.ownWorkloads(), profile.workloads, typicalWorkloads, dealt);
        }
        return WorkloadDraw.of(
                dice,
                light ? WorkloadDraw.forLightLoad(judged) : judged,
                subject.ownWorkloads(),
                profile.workloads,
                typicalWorkloads,
                dealt);
    }

    /** Returns the store's ranges from which settings are drawn. */
    public List<SettingRange> settings() {
        return settings.ranges();
    }

    /** Returns what a run with these flags is checked for: the subject's guarantees, or else those that its store documents. */
    public Guarantees promises(Map<String, String> flags) {
        return subject.with(flags).promises();
    }

    private long diskBytes(List<FaultSpec> faults, List<WorkloadDefinition> load) {
        long ballast = load.stream()
                .mapToLong(workload -> workload instanceof BallastWorkload cold ? cold.bytes() : 0)
                .sum();
        boolean fills =
                faults.stream().anyMatch(fault -> fault.kind().definition().has(FaultTrait.FILLS_DISK));
        long given = subject.scenario().cluster().diskBytes();
        return fills && subject.program().filter(StoreProgram::hasQuota).isPresent()
                ? Math.min(given, SMALL_DISK_BYTES + (DISK_PER_BALLAST * ballast >> 20 << 20))
                : given;
    }

    private Connections connections(Dice dice, Setup setup) {
        Connections connections = subject.scenario().cluster().connections();
        if (dice.chance(Odds.RUN_WITH_TLS) && mayUseTls()) {
            return connections.withTls();
        }
        boolean mayUseGateway = connections.gatewayPercent().isEmpty()
                && !setup.hasLargeValues()
                && subject.program().filter(StoreProgram::hasGateway).isPresent();
        return dice.chance(Odds.RUN_WITH_GATEWAY) && mayUseGateway ? connections.withGateway("25%") : connections;
    }

    /** Test commands bring their own clients, which have no certificates. */
    private boolean mayUseTls() {
        return subject.program().filter(StoreProgram::supportsTls).isPresent() && !subject.hasTestCommands();
    }

    /** Returns every feature that some seed draws. */
    public Set<Feature> possible() {
        Set<Feature> features = new TreeSet<>();
        sizes.keySet().forEach(profile -> features.add(new Feature(Feature.PROFILE, profile.text())));
        subject.sizes().forEach(nodes -> features.add(new Feature(Feature.NODES, nodes.toString())));
        workloads.forEach(workload -> features.add(new Feature(Feature.WORKLOAD, workload.kind())));
        settings.ranges().stream()
                .flatMap(range -> range.choices().stream())
                .forEach(choice -> choice.forEach((name, value) -> features.add(Feature.setting(name, value))));
        Stream.of(FaultKind.values()).map(Feature::of).forEach(features::add);
        if (mayUseTls()) {
            features.add(new Feature(Feature.CONNECTION, Connections.TLS));
        }
        if (subject.program().filter(StoreProgram::hasGateway).isPresent()) {
            features.add(new Feature(Feature.CONNECTION, Connections.GATEWAY));
        }
        features.removeAll(impossible().keySet());
        return features;
    }

    /** Returns the conditions that some seed brings about, in order. */
    public List<Condition> conditions() {
        return conditions.updateAndGet(
                known -> known.isEmpty() ? StormDraw.conditions(widest(Collections.max(subject.sizes()))) : known);
    }

    /** Returns the workloads and faults that no seed draws for this store here, each with the reason. */
    public Map<Feature, String> impossible() {
        Map<Feature, String> reasons = new TreeMap<>();
        unsupportedWorkloads.forEach((kind, reason) -> reasons.put(new Feature(Feature.WORKLOAD, kind), reason));
        Setup largest = widest(Collections.max(subject.sizes()));
        for (FaultKind kind : FaultKind.values()) {
            largest.subject()
                    .whyNot(kind, largest.nodes())
                    .or(() -> whyNoRecipe(kind, largest))
                    .ifPresent(reason -> reasons.put(Feature.of(kind), reason));
        }
        return reasons;
    }

    /**
     * Returns the faults that would be drawn if the machine had more programs or privileges, each with what it needs.
     * The recovery sweep counts as one.
     */
    public Map<String, String> machineLacks() {
        Map<String, String> reasons = new TreeMap<>();
        subject.program().ifPresent(program -> {
            var equipped = new Subject(
                    subject.scenario(),
                    subject.nodeCounts(),
                    subject.program(),
                    subject.version(),
                    Plan.offerOfStoreAndPlace(subject.scenario().cluster(), program),
                    subject.pace());
            Set<Feature> wanted = new ScenarioDraw(equipped, versions, learned).possible();
            Stream.of(FaultKind.values())
                    .filter(kind -> wanted.contains(Feature.of(kind)))
                    .forEach(kind ->
                            subject.offer().lacks(kind).ifPresent(lack -> reasons.put(kind.text(), lack.reason())));
            if (wanted.containsAll(List.of(Feature.of(FaultKind.IO_POINT), Feature.of(FaultKind.KILL)))
                    && !subject.hasTestCommands()
                    && workloads.stream().anyMatch(Plan::canSweep)) {
                // A hunt sweeps only a store whose I/O points it has learned.
                Plan.missingForSweep(subject.offer())
                        .or(() -> Optional.ofNullable(reasons.get(FaultKind.IO_POINT.text())))
                        .ifPresent(reason -> reasons.put("sweep", reason));
            }
        });
        return reasons;
    }

    private Optional<String> whyNoRecipe(FaultKind kind, Setup setup) {
        boolean drawn = kind.definition().has(FaultTrait.CHANGES_VERSION) ? versions.areSeveral() : setup.has(kind);
        return drawn
                ? Optional.empty()
                : Optional.of(FaultRecipes.NOT_DRAWN.getOrDefault(kind, "goes beyond what this cluster guarantees"));
    }

    /** Returns the short run of the subject's cluster that a recovery sweep records. */
    public static Scenario forSweep(Scenario subject, Offer offer, Duration electionTimeout) {
        return SweepScenario.of(subject, offer, electionTimeout);
    }
}
