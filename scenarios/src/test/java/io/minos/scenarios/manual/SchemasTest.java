package io.minos.scenarios.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import io.minos.checker.check.profile.ProfileException;
import io.minos.scenarios.campaign.SuiteFile;
import io.minos.scenarios.cli.common.FileFormat;
import io.minos.scenarios.gate.PolicyFile;
import io.minos.scenarios.gate.baseline.BaselineFile;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioValidator;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Holds the shipped schemas against a public validator and the readers. {@code -Drewrite=true} writes them. */
class SchemasTest {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final SchemaRegistry VALIDATOR = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_7);
    private static final Map<FileFormat, Schema> SCHEMAS = new EnumMap<>(FileFormat.class);
    private static final Pattern OURS = Pattern.compile("(examples|docs/findings|scenarios/runner/src/main/.*/catalogue"
            + "|scenarios/(stores|sql)/src/main|checker/src/main)/.*\\.ya?ml");
    /** These keys mark the files of Compose, Kubernetes, GitHub, GitLab and Chaos Mesh, and SQL dialects. */
    private static final List<String> FOREIGN = List.of("services", "apiVersion", "jobs", "variables", "levels");

    private static final Pattern ALLOWED = Pattern.compile("zzz is not a field; there are ([\\w, -]+?)( \\(|$)");

    @TempDir
    Path directory;

    private static List<String> errors(FileFormat format, JsonNode file) {
        return SCHEMAS
                .computeIfAbsent(format, absent -> VALIDATOR.getSchema(format.schema()))
                .validate(file.toString(), InputFormat.JSON)
                .stream()
                .map(String::valueOf)
                .toList();
    }

    private static Optional<FileFormat> formatOf(Path file, JsonNode top) {
        if (file.toString().contains("profile") || top.has("wal")) return Optional.of(FileFormat.PROFILE);
        if (file.endsWith("policy.yaml")) return Optional.of(FileFormat.POLICY);
        if (top.has("accepted")) return Optional.of(FileFormat.BASELINE);
        if (top.has("seeds")) return Optional.of(FileFormat.SUITE);
        return Optional.of(FileFormat.SCENARIO)
                .filter(any ->
                        FOREIGN.stream().noneMatch(top::has) && !file.toString().contains("dialect"));
    }

    private static Map<Path, JsonNode> filesOf(FileFormat format) throws IOException {
        Map<Path, JsonNode> files = new TreeMap<>();
        for (Path file : Manual.files().stream()
                .filter(file -> OURS.matcher(file.toString()).matches())
                .toList()) {
            JsonNode top = YAML.readTree(Manual.text(file));
            if (formatOf(file, top).equals(Optional.of(format))) files.put(file, top);
        }
        assertThat(files).isNotEmpty();
        return files;
    }

    private void read(FileFormat format, String yaml) throws IOException {
        Path file = Files.writeString(Files.createTempFile(directory, "file", ".yaml"), yaml);
        switch (format) {
            case SCENARIO -> ScenarioValidator.checked(ScenarioFile.read(file), file.toString());
            case SUITE -> SuiteFile.read(file);
            case PROFILE -> ProgramProfile.of(Optional.of(file.toUri().toURL()));
            case POLICY -> PolicyFile.parse(file.toString(), ScenarioFile.text(file), check -> false);
            case BASELINE -> BaselineFile.read(file);
        }
    }

    @ParameterizedTest
    @EnumSource(FileFormat.class)
    void the_shipped_schema_is_current_and_is_a_json_schema(FileFormat format) throws IOException {
        Path shipped = Manual.ROOT.resolve(FileFormat.SHIPPED).resolve(format.schemaName());
        if (Boolean.getBoolean("rewrite")) Files.writeString(shipped, format.schema());

        assertThat(Files.readString(shipped).equals(format.schema()))
                .as("run this test with -Drewrite=true")
                .isTrue();
        // The validator has the schema of schemas among its resources.
        assertThat(VALIDATOR
                        .getSchema(SchemaLocation.of(SpecificationVersion.DRAFT_7.getDialectId()))
                        .validate(Files.readString(shipped), InputFormat.JSON))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(FileFormat.class)
    void the_validator_accepts_every_example_and_every_built_in_file(FileFormat format) throws IOException {
        assertThat(filesOf(format).entrySet().stream()
                        .flatMap(file -> errors(format, file.getValue()).stream()
                                .limit(3)
                                .map(error -> file.getKey() + ": " + error)))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            value = FileFormat.class,
            names = {"PROFILE", "POLICY"})
    void the_validator_accepts_the_examples_of_the_reference(FileFormat format) {
        assertThat(Manual.blocks(Path.of("docs/reference", format + ".md")))
                .isNotEmpty()
                .allSatisfy(block -> {
                    String yaml = String.join("\n", block.subList(1, block.size()));
                    read(format, yaml);
                    assertThat(errors(format, YAML.readTree(yaml))).isEmpty();
                });
    }

    @Test
    void a_printed_policy_points_to_the_shipped_schema() {
        String uri = FileFormat.POLICY.pointerToInstallation().strip().replace("# yaml-language-server: $schema=", "");

        assertThat(Path.of(URI.create(uri))).content().contains("\"Minos policy\"");
    }

    /** A reader that refuses a key lists those that it accepts, so this asks the readers and not the declarations. */
    @ParameterizedTest
    @EnumSource(FileFormat.class)
    void the_schema_has_every_key_that_the_reader_accepts(FileFormat format) throws IOException {
        JsonNode schema = new ObjectMapper().readTree(format.schema());
        List<Set<String>> declared = descendants(schema)
                .map(part -> keysOf(part, schema).collect(Collectors.toSet()))
                .filter(keys -> !keys.isEmpty())
                .toList();
        Map<String, List<String>> accepted = new TreeMap<>();
        for (JsonNode top : filesOf(format).values()) {
            for (Map.Entry<String, ObjectNode> mapping : mappings("", top).toList()) {
                if (accepted.containsKey(mapping.getKey())) continue;
                mapping.getValue().put("zzz", 1);
                Throwable refusal = catchThrowable(() -> read(format, top.toString()));
                mapping.getValue().remove("zzz");
                Matcher allowed = ALLOWED.matcher(refusal == null ? "" : String.valueOf(refusal.getMessage()));
                if (allowed.find()) {
                    accepted.put(mapping.getKey(), List.of(allowed.group(1).split(", ", -1)));
                }
            }
        }

        assertThat(accepted)
                .containsKey("")
                .allSatisfy((place, keys) -> assertThat(declared.stream().anyMatch(known -> known.containsAll(keys)))
                        .as("the schema has %s at %s", keys, place)
                        .isTrue());
    }

    private static Stream<JsonNode> descendants(JsonNode value) {
        return Stream.concat(Stream.of(value), value.valueStream().flatMap(SchemasTest::descendants));
    }

    /** Returns the keys that a part of a schema allows, in any of its variants. */
    private static Stream<String> keysOf(JsonNode part, JsonNode schema) {
        JsonNode own = part.has("$ref") ? schema.at(part.path("$ref").asText().substring(1)) : part;
        return Stream.concat(
                own.path("properties").propertyStream().map(Map.Entry::getKey),
                own.path("anyOf").valueStream().flatMap(variant -> keysOf(variant, schema)));
    }

    /** Returns all mappings in a value by their paths, in which an element of a list is known by its kind. */
    private static Stream<Map.Entry<String, ObjectNode>> mappings(String path, JsonNode value) {
        return value instanceof ObjectNode mapping
                ? Stream.concat(
                        Stream.of(Map.entry(path, mapping)),
                        mapping.propertyStream()
                                .flatMap(entry -> mappings(path + "/" + entry.getKey(), entry.getValue())))
                : value.valueStream()
                        .flatMap(element ->
                                mappings(path + "/" + element.path("kind").asText(), element));
    }

    @ParameterizedTest(name = "{0} with {3}")
    @CsvSource(delimiter = '|', textBlock = """
            SCENARIO | {name: a, workloads: [{kind: set}], %s: 10s}                       | duration | duraton
            SCENARIO | {name: a, workloads: [{kind: set}], duration: %s}                  | 1m30s    | 90
            SCENARIO | {name: a, workloads: [{kind: %s}]}                                 | register | registers
            SCENARIO | {name: a, workloads: [{kind: %s, keys: 2}]}                        | register | bank
            SCENARIO | {name: a, workloads: [{kind: set}], cluster: {nodes: %s}}          | 3        | three
            SCENARIO | {name: a, workloads: [{kind: set}], checks: [%s]}                  | set      | sett
            SCENARIO | {name: a, workloads: [{kind: set}], promises: {reads: %s}}         | eventual | weak
            SCENARIO | {name: a, workloads: [{kind: set}], faults: [{kind: %s}]}         | kill     | kil
            SCENARIO | {name: a, workloads: [{kind: set}], faults: [{kind: kill, target: %s}]} | leader | leadr
            SCENARIO | {name: a, workloads: [{kind: set}], faults: [{kind: kill, at: 5s}], limits: {p99: %s}} | 1m30s | 90
            SUITE    | {scenarios: [smoke], %s: 1}                                        | seeds    | retries
            SUITE    | {scenarios: [smoke], seeds: %s}                                    | 1..5     | 1-5
            SUITE    | {scenarios: [smoke], seeds: 1, retries: %s}                        | 5        | 6
            SUITE    | {scenarios: [smoke], seeds: 1, avoidKnownBugs: %s}                 | TRUE     | maybe
            SUITE    | {scenarios: [smoke], seeds: 1, duration: %s}                       | 1m30s    | long
            PROFILE  | {logs: {%s: [full]}}                                               | noSpace  | noRoom
            PROFILE  | {logs: {crashes: [{kind: %s, message: a}]}}                        | fatal    | deadly
            PROFILE  | {guarantees: {except: [%s]}}                                       | kill     | kil
            PROFILE  | {guarantees: {durable: %s}}                                        | TRUE     | always
            PROFILE  | {time: {start: %s}}                                                | 1m30s    | 90
            PROFILE  | {knownBugs: [{name: a, %s: b, symptoms: [set]}]}                   | what     | variant
            PROFILE  | {states: {a: {from: b, by: load, mebibytes: %s}}}                  | 256      | 257
            POLICY   | {scenarios: {kills: %s}}                                           | 1        | 0
            POLICY   | {scenarios: %s}                                                    | {a, b}   | a
            POLICY   | {hunt: {unknown: %s}}                                              | 10%      | 10
            POLICY   | {minDuration: %s}                                                  | 1m30s    | [1s]
            POLICY   | {assertions: %s}                                                   | all      | some
            POLICY   | {waivers: [{finding: a, reason: b, owner: c, until: %s}]}          | 2030-06-30 | 30.6.2030
            BASELINE | {accepted: [{finding: a, %s: b}]}                                  | reason   | store
            BASELINE | {accepted: [{finding: a, reason: b, with: %s}]}                    | [c]      | c
            """)
    void the_validator_and_the_reader_refuse_the_same_mistake(
            FileFormat format, String file, String right, String wrong) throws IOException {
        read(format, file.replace("%s", right));
        assertThat(errors(format, YAML.readTree(file.replace("%s", right)))).isEmpty();

        assertThatThrownBy(() -> read(format, file.replace("%s", wrong)), wrong)
                .isInstanceOfAny(ScenarioException.class, ProfileException.class);
        assertThat(errors(format, YAML.readTree(file.replace("%s", wrong))))
                .as(wrong)
                .isNotEmpty();
    }
}
