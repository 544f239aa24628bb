package io.minos.scenarios.hunt.draw;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.checker.finding.known.KnownBugs;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.measure.state.GeneralState;
import io.minos.checker.rule.watch.WatchWorkload;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.IoPoints;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.KnownBugTriggers;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.ScenarioValidator;
import io.minos.scenarios.scenario.Upgrades;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.scenario.plan.Offer;
import io.minos.scenarios.scenario.plan.Plan;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import io.minos.scenarios.scenario.section.StorePace;
import io.minos.scenarios.store.Stores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class ScenarioDrawTest {
    private static final int SEEDS = 1_040;
    /** For a subject that only one test looks at. */
    private static final int FEW_SEEDS = Integer.getInteger("minos.seeds", 180);
    /** Drawing all seeds takes seconds, and many tests look at the same subject. */
    private static final Map<String, List<Scenario>> DRAWN = new HashMap<>();

    private static Scenario subject(String rest) {
        return ScenarioFile.parse("subject.yaml", "name: subject\nworkloads: [{kind: register}]\n" + rest);
    }

    private static ScenarioDraw drawOf(String rest) {
        return ScenarioDraw.of(subject(rest), List.of(), List.of());
    }

    private static List<Scenario> drawn(String rest) {
        return DRAWN.computeIfAbsent(rest, absent -> drawn(drawOf(rest), SEEDS));
    }

    private static List<Scenario> drawn(ScenarioDraw draw) {
        return drawn(draw, FEW_SEEDS);
    }

    /** Returns the first runs that are no storms. */
    static List<Scenario> drawn(ScenarioDraw draw, int runs) {
        int apart = draw.draw(2).scenario().hasStorm() ? 3 : 2;
        return LongStream.rangeClosed(1, runs)
                .mapToObj(run -> draw.draw(apart * run).scenario())
                .toList();
    }

    @Test
    void two_of_three_seeds_are_storms_with_quick_settings_and_only_covered_faults() {
        ScenarioDraw draw = drawOf("cluster: {target: etcd}\npromises: {except: [pause]}");

        assertThat(LongStream.rangeClosed(100, 159)
                        .mapToObj(seed -> draw.draw(seed).scenario()))
                .filteredOn(Scenario::hasStorm)
                .hasSize(40)
                .allSatisfy(storm -> {
                    assertThat(storm.cluster().flags()).containsEntry("election-timeout", "60");
                    assertThat(storm.cluster().nodes()).isGreaterThan(1);
                    assertThat(storm.faultKinds()).contains(FaultKind.KILL).doesNotContain(FaultKind.PAUSE);
                })
                .flatMap(Scenario::workloads)
                .map(WorkloadDefinition::kind)
                .contains("watch", "txn")
                .doesNotContain("ballast");
    }

    @Test
    void every_seed_draws_a_file_that_reads_back_and_that_the_plan_takes_whole() throws Exception {
        for (String target : List.of("reference", "etcd", "redis", "zookeeper")) {
            ScenarioDraw draw = drawOf("cluster: {target: " + target + "}");
            Offer offer = Subject.of(subject("cluster: {target: " + target + "}"), List.of())
                    .offer();
            for (long seed = 1; seed <= FEW_SEEDS; seed++) {
                DrawnScenario drawn = draw.draw(seed);
                assertThat(ScenarioFile.parse("drawn.yaml", drawn.text())).isEqualTo(drawn.scenario());
                Plan plan = Plan.of(
                        ScenarioValidator.checked(drawn.scenario(), "drawn.yaml"),
                        drawn.scenario().cluster().nodes() == 1 ? Plan.SINGLE_NODE.and(offer) : offer);
                assertThat(plan.skippedFaults()).as(drawn.text()).isEmpty();
                assertThat(plan.skippedWorkloads()).as(drawn.text()).isEmpty();
            }
        }
    }

    @Test
    void the_seeds_plan_every_pair_of_conditions_that_the_guarantees_cover() {
        ScenarioDraw draw = drawOf("cluster: {target: etcd}");
        List<Condition> conditions = draw.conditions();
        Set<String> planned = new TreeSet<>();
        LongStream.rangeClosed(1, 450)
                .forEach(seed -> planned.addAll(PlannedPairs.of(draw.draw(seed).scenario(), conditions)));

        assertThat(conditions)
                .map(Condition::name)
                .contains(
                        "full-disk",
                        "member-change",
                        "saving-snapshot",
                        "aged-store",
                        "large-values",
                        "contention",
                        "bare-majority");
        Condition damage = FaultFamily.DAMAGED_FILES.condition();
        assertThat(conditions)
                .filteredOn(one -> !one.equals(damage))
                .allSatisfy(one -> assertThat(conditions)
                        .filteredOn(other -> !other.equals(one) && !other.equals(damage))
                        .map(one::with)
                        .isSubsetOf(planned));
        assertThat(damage.whyNeverWith(FaultFamily.PARTITION.condition(), true)).isPresent();
        assertThat(planned).doesNotContain("damaged-files + partition").contains("aged-store + damaged-files");
    }

    @Test
    void about_half_of_the_storms_and_sweeps_are_aged() {
        ScenarioDraw draw = drawOf("cluster: {target: etcd}");
        List<Scenario> sweeps = drawn("cluster: {target: etcd}").stream()
                .filter(run -> !run.sweep().isZero())
                .toList();

        assertThat(LongStream.rangeClosed(100, 159)
                        .mapToObj(seed -> draw.draw(seed).scenario()))
                .filteredOn(Scenario::hasStorm)
                .filteredOn(Scenario::aged)
                .hasSizeBetween(15, 25);
        assertThat(sweeps).filteredOn(Scenario::aged).hasSizeBetween(sweeps.size() * 2 / 5, sweeps.size() * 3 / 5);
    }

    @Test
    void the_workloads_of_a_stores_default_scenario_are_drawn_often_where_a_check_applies() {
        assumeTrue(Files.isExecutable(Path.of("/usr/sbin/mariadbd")), "mariadbd is not installed");
        Scenario subject = subject("cluster: {target: mariadb}");
        ScenarioDraw draw = ScenarioDraw.of(subject, List.of(), List.of());
        Offer offer = Subject.of(subject, List.of()).offer();
        List<Scenario> runs = LongStream.rangeClosed(1, 64)
                .mapToObj(seed -> draw.draw(seed).scenario())
                .toList();

        assertThat(runs)
                .flatMap(Scenario::workloads)
                .filteredOn(workload -> workload.kind().equals("list-append"))
                .hasSizeBetween(24, 48);
        assertThat(runs)
                .allSatisfy(run ->
                        assertThat(Plan.of(run, offer).skippedWorkloads()).isEmpty());
    }

    @Test
    void a_run_that_fills_a_disk_does_not_compact_one_revision_at_a_time() {
        List<Scenario> slow = drawn("cluster: {target: etcd}").stream()
                .filter(run -> "1".equals(run.cluster().flags().get("experimental-compaction-batch-limit")))
                .toList();

        assertThat(slow)
                .isNotEmpty()
                .flatMap(Scenario::allFaults)
                .noneMatch(fault -> fault.kind() == FaultKind.DISK_FULL);
    }

    @Test
    void the_storms_of_a_single_node_have_failing_syncs() {
        ScenarioDraw draw = ScenarioDraw.of(subject("cluster: {target: etcd, nodes: 1}"), List.of(1), List.of());

        assertThat(LongStream.rangeClosed(1, 12)
                        .mapToObj(seed -> draw.draw(seed).scenario()))
                .filteredOn(Scenario::hasStorm)
                .isNotEmpty()
                .allMatch(storm -> storm.faultKinds().contains(FaultKind.DISK_ERROR));
    }

    @Test
    void large_registers_never_keep_a_full_disk_from_the_theme_operations() {
        assertThat(drawn("cluster: {target: etcd}"))
                .filteredOn(run -> run.description().contains("operations"))
                .flatMap(Scenario::workloads)
                .filteredOn(workload -> workload.kind().equals("register"))
                .isNotEmpty()
                .noneMatch(workload -> workload.traits().contains(WorkloadDefinition.Trait.LARGE_VALUES));
    }

    @Test
    void a_seed_draws_the_same_again_and_its_neighbour_something_else() {
        ScenarioDraw draw = drawOf("");
        assertThat(drawOf("").draw(7)).isEqualTo(draw.draw(7));
        assertThat(draw.draw(8).scenario().allFaults())
                .isNotEqualTo(draw.draw(7).scenario().allFaults());
    }

    @Test
    void the_seeds_reach_exactly_the_features_that_are_called_possible() {
        ScenarioDraw draw = drawOf("cluster: {target: etcd}");
        Set<Feature> reached = new TreeSet<>();
        drawn("cluster: {target: etcd}").forEach(scenario -> reached.addAll(Feature.of(scenario)));
        LongStream.rangeClosed(1, 51)
                .forEach(seed -> reached.add(
                        new Feature(Feature.PROFILE, draw.draw(seed).profile().orElseThrow())));
        reached.removeIf(feature -> feature.dimension().equals(Feature.MOMENT));
        assertThat(reached).containsExactlyElementsOf(draw.possible());
        assertThat(reached)
                .contains(
                        new Feature("nodes", "1"),
                        new Feature("nodes", "5"),
                        new Feature("setting", "ETCD_VERIFY=all"));
    }

    @Test
    void every_kind_of_fault_has_a_recipe_or_a_reason() {
        Set<FaultKind> kinds = EnumSet.copyOf(FaultRecipes.NOT_DRAWN.keySet());
        FaultRecipes.RECIPES.forEach(recipe -> kinds.add(recipe.kind()));
        kinds.add(new IoPointDraw(Subject.of(subject(""), List.of()), IoPoints.NONE)
                .recipe()
                .kind());
        assertThat(kinds).containsExactlyInAnyOrder(FaultKind.values());
    }

    @Test
    void a_node_loses_its_files_only_in_a_cluster_and_while_no_other_fault_is_planned() {
        Set<FaultKind> losses = EnumSet.of(FaultKind.WIPE, FaultKind.BIT_FLIP, FaultKind.TORN_END, FaultKind.ROLL_BACK);
        int seen = 0;
        for (Scenario scenario : drawn("")) {
            for (FaultSpec loss : scenario.allFaults().stream()
                    .filter(fault -> losses.contains(fault.kind()))
                    .toList()) {
                seen++;
                assertThat(scenario.cluster().nodes()).isGreaterThanOrEqualTo(3);
                assertThat(scenario.episodes())
                        .filteredOn(episode -> episode.faults().anyMatch(loss::equals))
                        .isNotEmpty()
                        .allMatch(episode -> episode.faults().count() == 1);
            }
        }
        assertThat(seen).isPositive();
    }

    @Test
    void damage_stays_only_where_the_store_promises_to_detect_it() {
        Scenario subject = subject("cluster: {target: etcd}\npromises: {detects: {wipe: [\"*.tmp\"]}}");

        assertThat(drawn(ScenarioDraw.of(subject, List.of(), List.of())).stream()
                        .flatMap(scenario -> scenario.allFaults().stream())
                        .filter(FaultSpec::needsDetection)
                        .map(fault ->
                                fault.kind().text() + " " + fault.parameters().get("files"))
                        .distinct())
                .containsExactlyInAnyOrder("bit-flip member/wal/*.wal", "bit-flip member/snap/*.snap", "wipe *.tmp");
        assertThat(ScenarioFile.parse("again", ScenarioText.full(subject))).isEqualTo(subject);
    }

    @Test
    void the_plan_promises_nothing_under_damage_that_the_store_does_not_detect() throws Exception {
        String fault = "cluster: {target: etcd}\nfaults: [{kind: bit-flip, parameters: {stays: true%s}}]";
        Plan database = Plan.of(subject(fault.formatted(", files: member/snap/db")), Stores.program("etcd"), false);
        Plan log = Plan.of(subject(fault.formatted("")), Stores.program("etcd"), false);

        assertThat(database.scenario().promises().covers("bit-flip")).isFalse();
        assertThat(database.differences()).anyMatch(sentence -> sentence.contains("detect bit-flip of member/snap/db"));
        assertThat(log.scenario().promises().covers("bit-flip")).isTrue();
    }

    @Test
    void faults_that_the_promises_do_not_cover_are_not_drawn() {
        ScenarioDraw draw = drawOf("promises: {except: [kill, pause]}");
        assertThat(drawn(draw))
                .flatMap(Scenario::faultKinds)
                .contains(FaultKind.PARTITION)
                .doesNotContain(FaultKind.KILL, FaultKind.PAUSE);
        assertThat(draw.impossible())
                .containsEntry(Feature.of(FaultKind.KILL), "is not covered by the store's guarantees");
    }

    @Test
    void any_sixteen_seeds_have_a_leader_that_is_cut_off_and_a_crash_of_all_nodes() {
        List<Scenario> all = drawn("");
        for (int first = 0; first + 16 <= SEEDS; first += 16) {
            assertThat(all.subList(first, first + 16))
                    .flatMap(Scenario::episodes)
                    .filteredOn(episode -> episode.node() instanceof Target.Leader)
                    .flatMap(one -> one.faults().toList())
                    .anyMatch(fault -> fault.kind() == FaultKind.PARTITION
                            && fault.target().equals(Episode.NODE));
            assertThat(all.subList(first, first + 16))
                    .flatMap(Scenario::allFaults)
                    .anyMatch(
                            fault -> Set.of(FaultKind.KILL, FaultKind.POWER_CUT).contains(fault.kind())
                                    && fault.target() instanceof Target.All);
        }
    }

    @Test
    void any_four_runs_with_drawn_faults_have_every_workload() {
        List<Scenario> runs = drawn("").stream()
                .filter(run -> !run.leaks()
                        && run.sweep().isZero()
                        && !run.description().matches("profile (tour|contention).*"))
                .toList();
        List<String> kinds = runs.stream()
                .flatMap(run -> run.workloads().stream())
                .map(WorkloadDefinition::kind)
                .distinct()
                .toList();

        for (int first = 0; first + 4 <= runs.size(); first++) {
            assertThat(runs.subList(first, first + 4))
                    .flatMap(Scenario::workloads)
                    .map(WorkloadDefinition::kind)
                    .containsAll(kinds);
        }
    }

    @Test
    void any_twelve_seeds_meet_leases_with_clocks_and_transactions_with_lost_clients() {
        List<List<String>> pairs = drawn("").stream()
                .map(run -> run.faultKinds().stream()
                        .flatMap(kind -> run.workloads().stream().map(workload -> workload.kind() + " " + kind.text()))
                        .toList())
                .toList();
        for (int first = 0; first + 12 <= SEEDS; first++) {
            assertThat(pairs.subList(first, first + 12).stream().flatMap(List::stream))
                    .contains("lease clock-jump", "lock clock-jump", "txn client-reset", "bank client-reset");
        }
    }

    @Test
    void any_two_sweeps_have_every_workload_of_transactions() {
        List<Scenario> sweeps =
                drawn("").stream().filter(run -> !run.sweep().isZero()).toList();

        assertThat(IntStream.range(1, sweeps.size()))
                .isNotEmpty()
                .allSatisfy(second -> assertThat(sweeps.subList(second - 1, second + 1))
                        .flatMap(Scenario::workloads)
                        .map(WorkloadDefinition::kind)
                        .contains("txn", "bank", "counter", "list-append", "long-fork"));
    }

    @Test
    void the_reference_node_and_etcd_get_the_same_profiles_in_the_proportions_of_their_weights() {
        List<List<String>> profiles = Stream.of("", "cluster: {target: etcd}")
                .map(ScenarioDrawTest::drawOf)
                .map(draw -> LongStream.rangeClosed(1, 17)
                        .mapToObj(run -> draw.draw(3 * run))
                        .map(run -> run.profile().orElseThrow())
                        .toList())
                .toList();

        assertThat(profiles.get(0))
                .isEqualTo(profiles.get(1))
                .containsExactlyInAnyOrder(
                        "recovery",
                        "recovery",
                        "recovery",
                        "io-points",
                        "io-points",
                        "tour",
                        "tour",
                        "contention",
                        "contention",
                        "swarm",
                        "swarm",
                        "operations",
                        "operations",
                        "recovery",
                        "leaks",
                        "sweep",
                        "sweep");
    }

    @Test
    void a_tour_has_the_families_and_the_workloads_that_storms_leave_out() {
        assertThat(drawn("cluster: {target: etcd}"))
                .filteredOn(run -> run.description().startsWith("profile tour"))
                .isNotEmpty()
                .allSatisfy(run -> {
                    assertThat(run.workloads()).map(WorkloadDefinition::kind).contains("lease", "lock", "auth");
                    assertThat(run.faultKinds())
                            .map(kind -> kind.definition().part().name())
                            .contains("CLIENTS", "CLOCK", "MEMBERSHIP");
                });
    }

    @Test
    void no_fault_releases_what_a_client_holds_when_it_vanishes_under_contention() {
        assertThat(drawn(""))
                .filteredOn(run -> run.description().startsWith("profile contention"))
                .isNotEmpty()
                .allMatch(run -> run.allFaults().isEmpty())
                .allSatisfy(run -> assertThat(run.workloads())
                        .map(WorkloadDefinition::kind)
                        .contains("vanishing"));
    }

    @Test
    void a_storm_follows_the_measured_pace_where_the_profile_states_none(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(
                directory.resolve("store.yaml"),
                "name: mine\ncluster: {start: sleep 1, adapter: sleep 1}\nworkloads: [{kind: register}]\n");
        Scenario storm = ScenarioDraw.of(Catalogue.find(file.toString(), RunOptions.NONE), List.of(3), List.of())
                .with(new StorePace(50, 450, 100, 500))
                .draw(1)
                .scenario();

        assertThat(storm.rate()).isEqualTo(25);
        assertThat(storm.concurrency()).isEqualTo(8);
        assertThat(storm.faults())
                .filteredOn(fault -> fault.kind() == FaultKind.KILL)
                .map(FaultSpec::duration)
                .containsExactly(Duration.ofMillis(300));
    }

    @Test
    void every_state_meets_every_action() {
        Map<String, Set<String>> actions = new TreeMap<>();
        drawn("cluster: {target: etcd}").stream()
                .flatMap(run -> run.episodes().stream())
                .forEach(episode -> episode.states()
                        .forEach(state -> actions.computeIfAbsent(state, none -> new TreeSet<>())
                                .addAll(List.of(episode.name()
                                        .replaceFirst(" while .*", "")
                                        .split(" and ", -1)))));
        assertThat(actions)
                .containsKeys("stopping", "beginning-log-file", "under-back-pressure")
                .containsKeys(
                        Stream.of(GeneralState.values()).map(GeneralState::text).toArray(String[]::new))
                .allSatisfy((state, met) -> assertThat(met)
                        .as(state)
                        .contains(
                                "requests",
                                "kill",
                                "rolling-restart",
                                "pause",
                                "partition",
                                "partition-one-way",
                                "flapping",
                                "compact",
                                "defragment",
                                "transfer-leader"));
    }

    @Test
    void a_node_that_is_to_install_a_snapshot_misses_as_many_writes_as_the_settings_demand() {
        assertThat(drawn(""))
                .flatMap(Scenario::episodes)
                .flatMap(Episode::states)
                .contains("installing-snapshot");
        for (Scenario run : drawn("")) {
            long needed = Stream.of("snapshot-count", "experimental-snapshot-catchup-entries")
                    .map(run.cluster().flags()::get)
                    .mapToLong(Long::parseLong)
                    .sum();
            assertThat(run.episodes())
                    .filteredOn(episode -> episode.states().contains("installing-snapshot"))
                    .allMatch(
                            episode -> episode.steps(EpisodeStep.Writes.class).anyMatch(step -> step.count() > needed));
        }
    }

    @Test
    void a_run_that_looks_for_leaks_is_short_and_leaves_most_nodes_running() {
        assertThat(drawn("")).filteredOn(Scenario::leaks).isNotEmpty().allSatisfy(run -> {
            assertThat(run.duration()).isLessThan(Duration.ofSeconds(15));
            assertThat(run.allFaults())
                    .filteredOn(fault -> fault.kind().definition().has(FaultTrait.ENDS_PROCESS))
                    .hasSizeLessThan(Math.min(2, run.cluster().nodes()));
        });
    }

    @Test
    void a_slow_machine_gets_the_same_workloads_at_a_lower_rate_and_with_longer_timeouts() {
        ScenarioDraw draw = drawOf("cluster: {target: etcd}");
        for (long seed = 1; seed <= 78; seed++) {
            Scenario idle = draw.draw(seed).scenario();
            Scenario busy = draw.draw(seed, 4).scenario();

            assertThat(busy.writtenPrefixes()).isEqualTo(idle.writtenPrefixes());
            assertThat(busy.workloads(WatchWorkload.class)
                            .map(watch -> watch.restartEvery().dividedBy(4)))
                    .isEqualTo(idle.workloads(WatchWorkload.class)
                            .map(WatchWorkload::restartEvery)
                            .toList());
            assertThat(busy.cluster().flags().get("election-timeout")).isIn("500", "1000");
            assertThat(busy.rate())
                    .isLessThanOrEqualTo(idle.sweep().isZero() ? Math.max(60, idle.rate() / 4 + 1) : idle.rate());
            assertThat(busy.timeout().toMillis())
                    .isGreaterThanOrEqualTo(busy.cluster().connections().tls() ? 8_000 : 1_200);
        }
    }

    @Test
    void a_light_run_waits_only_for_the_first_call_of_its_load() {
        assertThat(drawn(""))
                .filteredOn(scenario -> scenario.rate() < 50)
                .flatMap(Scenario::allFaults)
                .map(FaultSpec::parameters)
                .filteredOn(parameters -> "load".equals(parameters.get("during")))
                .isNotEmpty()
                .allMatch(parameters -> parameters.get("count").equals("1"));
    }

    @Test
    void lasting_damage_hits_a_log_that_no_snapshot_covers_on_a_node_that_the_series_does_not_replace() {
        assertThat(drawn(""))
                .filteredOn(scenario -> scenario.allFaults().stream()
                                .filter(FaultSpec::needsDetection)
                                .count()
                        == 2)
                .hasSizeGreaterThan(SEEDS / 20)
                .allSatisfy(scenario -> {
                    List<Target> targets =
                            scenario.episodes().stream().map(Episode::node).toList();
                    assertThat(scenario.allFaults().get(0).kind()).isEqualTo(FaultKind.BIT_FLIP);
                    assertThat(scenario.cluster().flags()).containsEntry("snapshot-count", "1000");
                    assertThat(targets).containsOnlyOnce(targets.get(0), targets.get(1));
                });
    }

    @Test
    void requests_that_this_version_must_hold_back_are_drawn_less_often() throws Exception {
        KnownBugTriggers old = new KnownBugTriggers("etcd", "3.4.23");
        Predicate<Scenario> holdsBack =
                scenario -> !old.withoutCorruption(scenario).equals(scenario);
        assumeTrue(
                KnownBugs.of("etcd", Stores.program("etcd").version()).names().contains("etcd issue 18667"),
                "needs an etcd with issue 18667");

        assertThat(drawn("cluster: {target: etcd}")).filteredOn(holdsBack).hasSizeBetween(SEEDS / 16, SEEDS / 6);
        assertThat(drawn("")).filteredOn(holdsBack).hasSizeGreaterThan(SEEDS / 4);
    }

    @Test
    void clients_of_a_slow_store_wait_for_their_tls_handshakes() {
        assertThat(drawn(""))
                .filteredOn(scenario -> scenario.cluster().connections().tls())
                .isNotEmpty()
                .allMatch(scenario -> scenario.timeout().toSeconds() >= 4);
    }

    @Test
    void a_light_load_has_no_workload_whose_check_needs_many_operations() {
        assertThat(drawn(""))
                .filteredOn(scenario -> scenario.rate() < 50)
                .hasSizeGreaterThan(SEEDS / 40)
                .flatMap(Scenario::workloads)
                .map(workload -> workload.kind())
                .contains("register", "watch")
                .doesNotContain("lease", "lock", "lock-service", "election", "auth");
    }

    @Test
    void redis_is_held_only_to_what_it_documents() {
        Scenario drawn = drawOf("cluster: {target: redis}").draw(1).scenario();
        assertThat(drawn.promises().durable()).isFalse();
        assertThat(drawn.promises().hasLinearizableReads()).isFalse();
        assertThat(drawOf("cluster: {target: redis}").impossible()).containsKey(new Feature(Feature.FAULT, "bit-flip"));
    }

    @Test
    void a_flag_of_the_subject_is_kept_and_its_partner_is_not_drawn() {
        ScenarioDraw draw = drawOf("cluster: {flags: {heartbeat-interval: 200}}");
        assertThat(drawn(draw))
                .allSatisfy(scenario -> assertThat(scenario.cluster().flags())
                        .containsEntry("heartbeat-interval", "200")
                        .doesNotContainKey("election-timeout"));
    }

    @Test
    void other_versions_are_mixed_into_about_a_third_of_the_runs_and_never_into_all_nodes_of_a_cluster() {
        List<Scenario> mixed =
                drawn(ScenarioDraw.of(subject("cluster: {target: etcd}"), List.of(), List.of("etcd:/usr/bin/etcd")))
                        .stream()
                        .filter(scenario -> scenario.faultKinds().contains(FaultKind.UPGRADE))
                        .toList();
        assertThat(mixed).hasSizeBetween(FEW_SEEDS / 4, FEW_SEEDS / 2);
        assertThat(mixed)
                .filteredOn(scenario -> scenario.cluster().nodes() > 1)
                .allSatisfy(
                        scenario -> assertThat(Upgrades.finalTargets(scenario)).hasSize(2));
    }

    @Test
    void versions_that_cannot_form_a_cluster_are_refused() {
        assertThat(MixedVersions.mayFollow("3.5.36", "3.6.1")).isTrue();
        assertThat(MixedVersions.mayFollow("3.6.1", "3.5.36")).isFalse();
        assertThat(MixedVersions.mayFollow("3.5.36", "3.7.0")).isFalse();
        assertThatThrownBy(() -> ScenarioDraw.of(subject(""), List.of(), List.of("etcd")))
                .hasMessageContaining("one store");
    }

    @Test
    void a_single_node_is_not_judged_by_its_replicas() {
        ScenarioDraw draw = drawOf("promises: {replicas: {reads: eventual}}");

        assertThat(LongStream.rangeClosed(1, 52)
                        .mapToObj(seed -> draw.draw(seed).scenario()))
                .extracting(run ->
                        run.cluster().nodes() + " " + run.promises().replicas().isPresent())
                .contains("1 false", "3 true")
                .doesNotContain("1 true");
    }
}
