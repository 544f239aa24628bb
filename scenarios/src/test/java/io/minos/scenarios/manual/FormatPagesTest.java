package io.minos.scenarios.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.format.FormatTables;
import io.minos.format.Section;
import io.minos.scenarios.cli.common.FileFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Generates the tables of profiles, policies, suites and baselines. {@code -Drewrite=true} writes them. */
class FormatPagesTest {
    private static final Path REFERENCE = Manual.ROOT.resolve("docs/reference");

    @Test
    void the_keys_of_a_profile_are_those_of_the_code() throws IOException {
        assertTables(
                "profile.md",
                FileFormat.PROFILE,
                Map.of(
                        "guarantees",
                        "guarantees.",
                        "time",
                        "time.",
                        "settings",
                        "settings.",
                        "logs",
                        "logs.",
                        "state",
                        "",
                        "knownBug",
                        "",
                        "circumstance",
                        "",
                        "resources",
                        "resources.",
                        "query",
                        "",
                        "terms",
                        "terms."));
    }

    @Test
    void the_keys_of_a_policy_are_those_of_the_code() throws IOException {
        assertTables("policy.md", FileFormat.POLICY, Map.of("waiver", ""));
    }

    @Test
    void the_keys_of_a_suite_and_of_a_baseline_are_those_of_the_code() throws IOException {
        assertTables("scenario.md", FileFormat.SUITE, Map.of());
        assertTables("results.md", FileFormat.BASELINE, Map.of());
    }

    @ParameterizedTest
    @EnumSource(FileFormat.class)
    void the_reference_has_a_row_for_every_key(FileFormat format) {
        String reference = Manual.pages().stream()
                .filter(page -> page.startsWith("docs/reference"))
                .map(Manual::text)
                .collect(Collectors.joining());

        assertThat(FormatTables.sections(format.keys()).stream()
                        .flatMap(section -> section.keys().stream())
                        .map(FormatTables::row)
                        .distinct()
                        .filter(row -> !reference.contains(row)))
                .isEmpty();
    }

    /** @param prefixes names the sections that have tables of their own, with what stands before their keys there */
    private static void assertTables(String page, FileFormat format, Map<String, String> prefixes) throws IOException {
        List<Section<?>> apart = FormatTables.sections(format.keys()).stream()
                .filter(section -> section.equals(format.keys()) || prefixes.containsKey(section.name()))
                .toList();
        for (Section<?> section : apart) {
            GeneratedPart.assertGenerated(
                    REFERENCE.resolve(page),
                    section.name(),
                    FormatTables.of(prefixes.getOrDefault(section.name(), ""), section, apart));
        }
    }
}
