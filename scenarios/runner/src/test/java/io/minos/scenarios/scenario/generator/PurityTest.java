package io.minos.scenarios.scenario.generator;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.minos.checker.workload.OperationGenerator;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Generators, and what decides who does what and when, do so by their state and by the time and the random numbers they are given. */
class PurityTest {
    private static final String STORM = "io.minos.scenarios.run.storm";
    private static final String[] PACKAGES = {"io.minos.scenarios.scenario.generator", "io.minos.scenarios.scenario.etcd.api",
        "io.minos.scenarios.scenario.etcd.kubernetes", "io.minos.scenarios.scenario.etcd.maintenance"};
    private static final JavaClasses GENERATORS = new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(PACKAGES);
    private static final JavaClasses DECISIONS = new ClassFileImporter().withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages(Stream.concat(Stream.of(PACKAGES), Stream.of(STORM, "io.minos.scenarios.run.load", "io.minos.checker.rule",
                    "io.minos.checker.measure", "io.minos.checker.workload.shape")).toList())
            .that(DescribedPredicate.describe("are the runner's, or generators of workloads",
                    type -> type.getName().startsWith("io.minos.scenarios.") || type.isAssignableTo(OperationGenerator.class)));

    @Test
    void generators_know_values_and_operations_only() {
        classes().should().onlyDependOnClassesThat().resideInAnyPackage(
                "io.minos.scenarios.scenario.generator..", "io.minos.scenarios.scenario.etcd..", "io.minos.checker.rule.etcd",
                "io.minos.etcd.api", "com.google.protobuf", "com.fasterxml.jackson.databind",
                "java.nio.charset", "java.time", "java.util.concurrent", // informers wait for futures, through their driver
                "io.minos.client", "io.minos.client.operation", "io.minos.checker.history", "io.minos.checker.workload",
                "java.lang..", "java.util", "java.util.function",
                "java.util.random", "java.util.stream",
                "org.jspecify.annotations").check(GENERATORS);
    }

    @Test
    void a_storm_knows_the_descriptions_of_faults_and_no_cluster() {
        classes().that().resideInAPackage(STORM).should().onlyDependOnClassesThat(resideInAnyPackage(STORM,
                "io.minos.scenarios.scenario.section", "io.minos.checker.history.index", "java.time", "java.lang..",
                "java.util", "java.util.function", "java.util.random", "java.util.stream", "org.jspecify.annotations")
                .or(nameMatching(".*[.](FaultSpec|FaultKind|Target|Trigger|DrawRule|FaultDefinition|MajorityHeal.OpenFault)"
                        + "([$].*)?"))).check(DECISIONS);
    }

    @Test
    void a_storm_has_no_mutable_field_that_outlives_a_call_and_no_dice_without_a_seed() {
        fields().that().areDeclaredInClassesThat().resideInAPackage(STORM)
                .and().areNotDeclaredIn(STORM + ".StormTurn").should().beFinal().check(DECISIONS);
        noClasses().should().callConstructor(SplittableRandom.class).check(DECISIONS);
    }

    @Test
    void decisions_have_no_clock_no_thread_and_no_randomness_of_their_own() {
        noClasses().should().callMethod(System.class, "nanoTime").orShould().callMethod(System.class, "currentTimeMillis")
                .orShould().callMethod(Math.class, "random")
                .orShould().dependOnClassesThat().areAssignableTo(Thread.class)
                .orShould().dependOnClassesThat().areAssignableTo(java.util.Random.class)
                .orShould().dependOnClassesThat().areAssignableTo(java.util.HashMap.class).check(DECISIONS);
    }
}
