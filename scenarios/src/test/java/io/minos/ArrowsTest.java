package io.minos;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import com.tngtech.archunit.library.dependencies.SlicesRuleDefinition;
import io.minos.checker.check.Ruling;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.run.recovery.LoadDriver;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The arrows between the rooms: the judge shares nothing with the judged. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ArrowsTest {
    /** Not static, because other tests in this JVM need the hundreds of megabytes that it takes. */
    private final JavaClasses minos = new ClassFileImporter()
            .withImportOption(location -> !location.contains("/test-classes/") && !location.contains("-tests.jar")
                    && !location.contains("/io/minos/etcd/"))
            .importPackages("io.minos");

    /** The runner's folders from the bottom up. The two types for Java programs lie above them all. */
    private static final List<String> RUNNER_ROOMS = List.of("os", "logs", "scenario", "cluster", "run", "pool",
            "sweep", "shrink", "campaign", "hunt", "gate", "launch", "BugHunt ScenarioRun");

    /** The checker's folders from the bottom up. The packages {@code logs} and {@code registry} have supported types. */
    private static final List<String> CHECKER_ROOMS = List.of("verdict", "history logs", "model", "workload", "check",
            "linear txn", "certificate", "rule", "measure", "finding", "judge registry");

    private static boolean isOfRunner(JavaClass type) {
        return !type.getSimpleName().equals("package-info") && type.getSource()
                .filter(source -> source.getUri().toString().matches(".*/(runner/target|scenarios-runner)/.*")).isPresent();
    }

    private static int room(JavaClass type, String root, List<String> rooms) {
        String folder = type.getName().substring(root.length()).split("[.$]", 2)[0];
        return IntStream.range(0, rooms.size())
                .filter(room -> List.of(rooms.get(room).split(" ", -1)).contains(folder)).findFirst()
                .orElseThrow(() -> new AssertionError(type.getName() + " is in no room; move it into one"));
    }

    private Stream<Dependency> upwardUses(Predicate<JavaClass> members, String root, List<String> order) {
        Map<JavaClass, Integer> rooms = minos.stream().filter(members)
                .collect(Collectors.toMap(type -> type, type -> room(type, root, order)));

        assertThat(rooms).hasSizeGreaterThan(300);
        return rooms.keySet().stream().flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> rooms.getOrDefault(use.getTargetClass(), 0) > rooms.get(use.getOriginClass()));
    }

    @Test
    void a_room_of_the_runner_uses_only_rooms_below_it() {
        assertThat(upwardUses(ArrowsTest::isOfRunner, "io.minos.scenarios.", RUNNER_ROOMS)).isEmpty();
    }

    @Test
    void a_room_of_the_checker_uses_only_rooms_below_it_and_supported_types() throws IOException {
        Predicate<JavaClass> inUse = within("checker").and(type -> !type.getSimpleName().equals("package-info"));
        List<String> supported = Files.readAllLines(Path.of("../docs/supported-types.txt"));

        assertThat(upwardUses(inUse, "io.minos.checker.", CHECKER_ROOMS))
                .filteredOn(use -> !supported.contains(use.getTargetClass().getName().replaceFirst("\\$.*", ""))).isEmpty();
    }

    @Test
    void every_package_is_named_after_its_subject() {
        assertThat(minos.stream().map(JavaClass::getPackageName)).noneMatch(name -> name.contains(".internal"));
    }

    @Test
    void no_cluster_and_no_load_is_asked_for_its_class() {
        assertThat(minos.stream().flatMap(type -> type.getInstanceofChecks().stream())
                .filter(check -> check.getRawType().isAssignableTo(ClusterLifecycle.class)
                        || check.getRawType().isAssignableTo(LoadDriver.class))).as("ask for a capability").isEmpty();
    }

    /** Matches these packages of Minos and those below them, without ArchUnit's costly regular expressions. */
    private static Predicate<JavaClass> within(String packages) {
        List<String> prefixes = Stream.of(packages.split(" ", -1)).map(name -> "io.minos." + name + ".").toList();
        Map<String, Boolean> known = new HashMap<>();
        return type -> known.computeIfAbsent(type.getPackageName(),
                name -> prefixes.stream().anyMatch((name + ".")::startsWith));
    }

    private void assertNoUse(Predicate<JavaClass> users, Predicate<JavaClass> used) {
        assertThat(minos.stream().anyMatch(users)).as("the rule applies to a class").isTrue();
        assertThat(minos.stream().filter(users).flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> used.test(use.getTargetClass())).map(Dependency::getDescription)).isEmpty();
    }

    @Test
    void the_verifier_uses_nothing_else_of_minos() {
        assertNoUse(within("verifier"), within("format checker client nemesis reports scenarios node etcd"));
    }

    @Test
    void only_the_certification_calls_the_search_for_certificates() {
        assertNoUse(within("checker.certificate checker.finding").negate(), within("checker.certificate.search"));
    }

    @Test
    void the_checker_knows_no_other_room() {
        assertNoUse(within("checker"), within("client nemesis reports scenarios node etcd"));
    }

    @Test
    void client_nemesis_and_reports_know_the_checker_alone() {
        assertNoUse(within("client"), within("nemesis reports scenarios node"));
        assertNoUse(within("nemesis"), within("client reports scenarios node"));
        assertNoUse(within("reports"), within("client nemesis scenarios node"));
    }

    @Test
    void no_fault_knows_the_table_of_kinds() {
        assertNoUse(within("nemesis").and(type -> !type.getPackageName().equals(FaultKind.class.getPackageName())),
                belongToAnyOf(FaultKind.class, FaultSpec.class));
    }

    @Test
    void only_the_driver_of_the_simulator_knows_the_insides_of_the_node() {
        assertNoUse(within("node scenarios.sim").negate(), within("node"));
    }

    @Test
    void of_the_node_the_simulator_knows_the_pure_core_alone() {
        assertNoUse(within("node").negate(),
                within("node.runtime node.front node.transport node.config node.wal node.snapshot node.tool"));
    }

    /** ArchUnit's own assignment compiles a regular expression for each dependency. */
    private static final class SlicePerPackage implements SliceAssignment {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            String name = type.getPackageName();
            return name.startsWith("io.minos.") ? SliceIdentifier.of(name) : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "the packages of Minos";
        }
    }

    @Test
    void no_packages_know_each_other_in_a_circle() {
        SlicesRuleDefinition.slices().assignedFrom(new SlicePerPackage()).should().beFreeOfCycles()
                // FaultKind is the table of all faults, and the released types in its package are built on the two others.
                .ignoreDependency(belongToAnyOf(FaultKind.class), resideInAPackage("io.minos.nemesis.."))
                .ignoreDependency(resideInAPackage("io.minos.nemesis.fault.*"), resideInAPackage("io.minos.nemesis.fault"))
                // This released type uses the engine of excuses, which reads the Guarantees in its package.
                .ignoreDependency(belongToAnyOf(Ruling.class), resideInAPackage("..check.excuse"))
                .check(minos);
    }

    @Test
    void only_a_stores_own_package_knows_what_is_particular_to_it() {
        assertNoUse(within("scenarios.store scenarios.bench scenarios.sim").negate(), within("scenarios.store.etcd"));
    }

    /**
     * On two processors the common pool has one thread. If it waits for a lock whose holder waits for
     * {@link Process#onExit}, both hang. The listed classes only compute there, or hand the work to a thread.
     */
    @Test
    void nothing_waits_in_the_common_pool_or_for_it() {
        assertThat(minos.stream().filter(within("node scenarios.bench").negate())
                .flatMap(type -> type.getMethodCallsFromSelf().stream())
                .filter(call -> call.getName().matches("onExit|parallelStream") ? call.getTargetOwner().getName().startsWith("java.")
                        : call.getName().endsWith("Async") && call.getTargetOwner().isEquivalentTo(CompletableFuture.class)
                                && !call.getTarget().getRawParameterTypes().getLast().isEquivalentTo(Executor.class))
                .map(call -> call.getOriginOwner().getSimpleName())).containsOnly("PartSpool", "Shelf", "LauncherProcess");
    }

    /** The other classes write what is masked already, or what has nothing of the user's, such as ports. */
    @Test
    void texts_reach_the_disk_only_through_the_writer_that_masks_secrets() {
        Set<String> writing = Set.of("write", "writeString", "newBufferedWriter", "newOutputStream");

        assertThat(minos.stream().filter(type -> !type.getName().matches("io\\.minos\\.(node|scenarios\\.bench)\\..*"))
                .filter(type -> type.getCodeUnitCallsFromSelf().stream().anyMatch(call ->
                        call.getTargetOwner().isEquivalentTo(Files.class) ? writing.contains(call.getName())
                                : call.getTargetOwner().isEquivalentTo(FileOutputStream.class)
                                        || (call.getTargetOwner().isEquivalentTo(ProcessBuilder.Redirect.class)
                                                && call.getName().equals("appendTo"))))
                .map(type -> type.getName().replaceAll(".*\\.|\\$.*", "")))
                .isSubsetOf(("Artifacts OutputDirectory HistoryWriter CertificateFile DrawnRuns ContainerNode LogSlices"
                        + " SegmentJudge KeptState CheckerProgram EtcdOperators LogStamper IoPoints ManagedCluster"
                        + " LongRun Destination Ballast FullDiskTrial PowerCut ReadOnlyDisk DiskCanaries ContainerDisks"
                        + " SimulationDirectory SimCommand ShrinkCommand InitCommand FileFormat MavenInstall WarmUp")
                        .split(" ", -1));
    }
}
