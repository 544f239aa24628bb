package io.minos.scenarios.scenario.shape;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.history.F;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.judge.Judge;
import io.minos.checker.measure.evidence.ShapeEvidence;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.rule.objects.ObjectWorkload;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.shape.Shape;
import io.minos.checker.workload.shape.Shapes;
import io.minos.checker.workload.shape.ValueEncoding;
import io.minos.client.operation.EncodedStore;
import io.minos.client.operation.Operation;
import io.minos.client.operation.RecordedStore;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.ScenarioText;
import io.minos.scenarios.scenario.generator.Generator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A store in memory has one flaw at a time. Plain requests miss the flaw, and its shape finds it. */
class ShapedLoadTest {
    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "register, numbers, unsigned",
        "register, wide-numbers, doubles",
        "register, empty, omits-empty",
        "txn, text, trims",
        "register, unicode, latin-1",
        "txn, control, ends-at-nul",
        "register, 128KiB-values, cuts-values",
        "register, similar-keys, ignores-case",
        "txn, text-keys, ends-at-separator",
        "register, unicode-keys, normalizes",
        "txn, 1KiB-keys, cuts-keys",
        "txn, repeated-keys, first-write-wins",
        "bank, repeated-keys, reads-both-first",
        "bank, wide-numbers, 32-bits",
        "counter, wide-numbers, 32-bits",
        "counter, decrements, unsigned",
        "register, bytes, decodes",
        "fifo-queue, text, trims",
        "total-queue, wide-numbers, doubles",
        "kafka, 128KiB-values, cuts-values"
    })
    @Tag("long")
    void only_its_shape_finds_a_flaw(String workload, String shape, String flaw) throws IOException {
        assertThat(anomalies(run(workload, Shapes.NONE, flaw))).isEmpty();
        assertThat(anomalies(run(workload, Shapes.of(List.of(shape)), flaw))).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"register", "txn", "long-fork", "bank", "counter"})
    void a_correct_store_passes_with_all_shapes(String workload) throws IOException {
        Judgement judgement = run(workload, Shapes.ALL, "");

        assertThat(anomalies(judgement)).isEmpty();
        assertThat(judgement.checks())
                .filteredOn(check -> check.check().contains(workload))
                .isNotEmpty()
                .allSatisfy(
                        check -> assertThat(check.verdict()).as(check.reason()).isEqualTo(Verdict.VALID));
    }

    @ParameterizedTest
    @ValueSource(strings = {"fifo-queue", "total-queue", "kafka"})
    void messages_of_all_shapes_come_back(String workload) throws IOException {
        assertThat(anomalies(run(workload, Shapes.ALL, ""))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "rejects-lines, the value ~lines (shape text)",
        "rejects-large, values above",
        "rejects-lines-unless-compared, the value ~lines",
        "rejects-blanks, a key that ends in"
    })
    void a_store_that_rejects_a_declared_form_gets_no_pass(String flaw, String form) throws IOException {
        assertThat(evidence(run("register", Shapes.ALL, flaw)).reason()).contains("requests with " + form);
    }

    @Test
    void errors_that_hit_every_form_alike_are_no_rejection() throws IOException {
        assertThat(evidence(run("register", Shapes.ALL, "rejects-half")).reason())
                .doesNotContain("requests with");
    }

    @Test
    void the_evidence_names_the_shapes_that_no_write_had() throws IOException {
        assertThat(evidence(run(
                                "counter",
                                Shapes.of(List.of("text", "similar-keys", "decrements", "wide-numbers")),
                                ""))
                        .facts())
                .containsEntry(ShapeEvidence.UNREACHED, "text");
    }

    private static CheckResult evidence(Judgement judgement) {
        return judgement.checks().stream()
                .filter(check -> check.check().equals("evidence"))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void a_damaged_value_is_reported_with_what_was_sent_and_what_came_back() throws IOException {
        assertThat(anomalies(run("register", Shapes.of(List.of("128KiB-values")), "cuts-values")))
                .anyMatch(text -> text.matches(".*damaged .*: sent [\\d,]+ bytes .*, received 4,?096 bytes.*"));
        assertThat(anomalies(run("register", Shapes.of(List.of("wide-numbers")), "doubles")))
                .anyMatch(text -> text.matches(".*sent.*9007199254740993.*received.*9007199254740992.*"));
    }

    @Test
    void no_part_of_a_value_decodes_as_the_whole() {
        var encoding = new ValueEncoding();
        Stream.concat(Shape.OF_VALUES.stream().flatMap(shape -> shape.forms().stream()), Stream.of("64B"))
                .forEach(form -> {
                    String wire = encoding.encode("k", "v1~" + form);
                    assertThat(encoding.decode("k", wire)).isEqualTo("v1~" + form);
                    for (int from = 0; from <= wire.length(); from++) {
                        for (int to = from; to <= wire.length() && to - from < wire.length(); to++) {
                            assertThat(encoding.decode("k", wire.substring(from, to)))
                                    .isNotEqualTo("v1~" + form);
                        }
                    }
                });
    }

    @Test
    void a_scenario_keeps_its_shapes_and_gets_only_those_that_the_store_accepts() {
        for (Scenario written : List.of(scenario("set", "[]"), scenario("set", "[text, 2KiB-values]"))) {
            assertThat(ScenarioFile.parse("again", ScenarioText.full(written))).isEqualTo(written);
        }
        assertThat(RunShapes.of(
                                scenario("set", "[text, empty, 2KiB-values]"),
                                Shapes.of(List.of("text", "unicode", "100B-values")))
                        .words())
                .containsExactly("text", "100B-values");
        assertThatThrownBy(() -> scenario("set", "[txet]"))
                .hasMessageContaining("shapes cannot have \"txet\"; allowed");
        assertThatThrownBy(() -> scenario("set", "[2MiB-values]")).hasMessageContaining("from 32B to 1MiB");
    }

    private static Scenario scenario(String workload, String shapes) {
        return ScenarioFile.parse("test", "name: test\nworkloads: [{kind: " + workload + "}]\nshapes: " + shapes);
    }

    private static List<String> anomalies(Judgement judgement) {
        return judgement.checks().stream()
                .flatMap(check -> check.anomalies().stream())
                .map(Anomaly::summary)
                .toList();
    }

    private Judgement run(String workload, Shapes accepted, String flaw) throws IOException {
        // Registers retire early, so that this short load has as many keys as the default run.
        Scenario scenario = scenario(
                workload.replace("register", "register, operationsPerKey: 40"),
                Shapes.ALL.words().toString());
        var random = new SplittableRandom(1);
        Generator generator = ShapedGenerator.around(
                Generator.of(scenario.workloads().get(0), f -> !f.equals(F.GUARDED_TXN)), scenario, accepted, random);
        ObjectNode facts = JsonNodeFactory.instance.objectNode();
        scenario.tellJudge(facts);
        RunShapes.describe(scenario, accepted, facts);
        Path file = Files.createTempDirectory(directory, "run").resolve("history.jsonl");
        try (var history = HistoryWriter.create(file, facts)) {
            var store = new RecordedStore(history, new EncodedStore(new FlawedStore(flaw), new ValueEncoding()), "n1");
            for (int i = 0; i < 1_000; i++) {
                Generator.Step step = generator.next(random);
                generator = step.next()
                        .observe(
                                step.operation(),
                                store.perform("0", step.operation()).join());
            }
            if (scenario.workloads().get(0) instanceof ObjectWorkload objects) {
                store.perform("0", new Operation.FinalRead(objects.prefix(), false))
                        .join();
            }
        }
        return new Judge(Runnable::run, Duration.ofSeconds(60)).judgeRun(HistoryReader.read(file), CheckContext.NONE);
    }
}
