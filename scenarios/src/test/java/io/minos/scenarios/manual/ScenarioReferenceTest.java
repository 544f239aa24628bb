package io.minos.scenarios.manual;

import static io.minos.scenarios.manual.GeneratedPart.assertGenerated;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.format.FormatTables;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.ValueType;
import io.minos.nemesis.fault.FaultKind;
import io.minos.scenarios.scenario.Components;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Generates the tables of a scenario's keys, apart from the cluster's. {@code -Drewrite=true} writes them. */
class ScenarioReferenceTest {
    private static final Path REFERENCE = Manual.ROOT.resolve("docs/reference");
    private static final Section<?> TOP = ScenarioFile.format(Types.TEXTS.described("mapping", Map.of()));
    private static final Set<Section<?>> SECTIONS = FormatTables.sections(TOP);

    @ParameterizedTest
    @CsvSource({
        "scenario.md, retry, retry.,",
        "scenario.md, sweepAt, sweepAt., inRecovery",
        "scenario.md, limits, limits., after",
        "scenario.md, abort, abort.,",
        "faults.md, fault, '',",
        "faults.md, when, when.,",
        "faults.md, storm, storm., storm-fault",
        "faults.md, episode, '',",
        "guarantees.md, promises, '', detects replicas",
        "scenario.md, scenario, '', blastRadius repeatRate"
    })
    void a_table_has_the_keys_of_its_section(String page, String name, String prefix, @Nullable String inner)
            throws IOException {
        List<String> within = inner == null ? List.of() : List.of(inner.split(" ", -1));
        List<Section<?>> apart = SECTIONS.stream()
                .filter(section -> !within.contains(section.name()))
                .toList();

        assertGenerated(REFERENCE.resolve(page), name, FormatTables.of(prefix, named(name), apart));
    }

    @Test
    void the_steps_are_those_of_the_code() throws IOException {
        assertGenerated(
                REFERENCE.resolve("faults.md"),
                "steps",
                table(
                        "step",
                        inner(named("episode")).toList(),
                        step -> step.keys().get(0).name()));
    }

    @Test
    void the_parameters_of_the_faults_are_those_of_the_code() throws IOException {
        List<Section<?>> kinds = Stream.of(FaultKind.values())
                .<Section<?>>map(ScenarioFile::parameters)
                .toList();

        assertGenerated(
                REFERENCE.resolve("faults.md"),
                "parameters",
                table("kind", kinds, kind -> kind.name().replace("parameters-of-", "")));
    }

    @Test
    void the_parameters_of_the_workloads_are_those_of_the_code() throws IOException {
        List<Section<?>> kinds = inner(TOP)
                .filter(section -> section.name().startsWith("workload-"))
                .toList();
        StringBuilder text = new StringBuilder();
        for (Section<?> kind : kinds) {
            text.append("\n### Keys of ")
                    .append(kind.name().replace("workload-", "").replace("adapter-defined", "your own workload"))
                    .append('\n')
                    .append(FormatTables.of("", kind, List.of()));
        }

        assertGenerated(REFERENCE.resolve("workloads.md"), "parameters", text.toString());
    }

    @Test
    void every_key_has_a_sentence() {
        assertThat(Stream.concat(
                                SECTIONS.stream(), Stream.of(FaultKind.values()).map(ScenarioFile::parameters))
                        .flatMap(section -> section.keys().stream()
                                .filter(key -> !key.meaning().endsWith("."))
                                .map(key -> section.name() + "." + key.name())))
                .isEmpty();
    }

    @Test
    void a_workload_refuses_what_lies_outside_its_stated_ranges() {
        for (WorkloadDefinition workload : ScenarioFile.workloads()) {
            Record defaults = (Record) workload;
            for (RecordComponent part : defaults.getClass().getRecordComponents()) {
                Meaning range = part.getAnnotation(Meaning.class);
                if (range == null || part.getType() != int.class) continue;
                IntConsumer set = number ->
                        Components.changed(defaults, (name, old) -> name.equals(part.getName()) ? number : old);
                String what = workload.kind() + "." + part.getName();

                assertThatNoException().as(what).isThrownBy(() -> set.accept(range.min()));
                assertThatIllegalArgumentException().as(what).isThrownBy(() -> set.accept(range.min() - 1));
                if (range.max() == Integer.MAX_VALUE) continue;
                assertThatNoException().as(what).isThrownBy(() -> set.accept(range.max()));
                assertThatIllegalArgumentException().as(what).isThrownBy(() -> set.accept(range.max() + 1));
            }
        }
    }

    private static Section<?> named(String name) {
        return SECTIONS.stream()
                .filter(section -> section.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Stream<Section<?>> inner(Section<?> outer) {
        return outer.keys().stream()
                .flatMap(key -> key.type().nested().stream())
                .map(ValueType.NestedSection::section);
    }

    /** Returns one table for several variants. A row that several of them share names them all. */
    private static String table(String heading, List<Section<?>> variants, Function<Section<?>, String> name) {
        Map<String, StringJoiner> owners = new LinkedHashMap<>();
        variants.forEach(variant -> variant.keys()
                .forEach(key -> owners.computeIfAbsent(
                                FormatTables.row(key), row -> new StringJoiner("`, `", "| `", "` | `"))
                        .add(name.apply(variant))));
        return "\n| " + heading + " | key | type | default | meaning |\n|---|---|---|---|---|\n"
                + owners.entrySet().stream()
                        .map(row -> row.getValue() + row.getKey())
                        .collect(Collectors.joining());
    }
}
