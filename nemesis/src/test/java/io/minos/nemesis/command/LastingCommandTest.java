package io.minos.nemesis.command;

import static io.minos.nemesis.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.index.EvidenceKind;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Nodes;
import io.minos.nemesis.fault.ActiveFault;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Nemesis;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.testkit.ListRecorder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How long a command's fault lasts, on an existing cluster whose node is silent while a file of its name exists. */
@Timeout(60)
final class LastingCommandTest {
    private static final String EVIDENCE = "test -e {node}";
    /** A fault without a duration should last until it is healed, however slow this machine is. */
    private static final Duration UNTIL_HEALED = Duration.ZERO;

    @TempDir
    Path directory;

    private ServerSocket port;
    private boolean hasPort = true;
    private String timeout = "30s";
    private Nemesis nemesis;

    @BeforeEach
    void attach() throws IOException {
        port = new ServerSocket(0, 1_000, InetAddress.getLoopbackAddress());
        nemesis = new Nemesis(
                Capabilities.of(new Nodes() {
                    @Override
                    public List<String> nodes() {
                        return List.of("n1", "n2");
                    }

                    @Override
                    public boolean answers(String node, Duration deadline) {
                        return Files.notExists(directory.resolve(node));
                    }

                    @Override
                    public OptionalInt port(String node) {
                        return hasPort ? OptionalInt.of(port.getLocalPort()) : OptionalInt.empty();
                    }

                    @Override
                    public Path commandOutputs() {
                        return directory.resolve("commands");
                    }
                }),
                new ListRecorder(),
                new SplittableRandom(1));
    }

    @AfterEach
    void close() throws IOException {
        nemesis.healAll();
        port.close();
    }

    private ActiveFault inject(String target, String inject, String heal, String evidence, Duration length) {
        String there = "cd " + directory + "; ";
        return nemesis.inject(new FaultSpec(
                FaultKind.COMMAND,
                Target.parse(target),
                Map.of(
                        "inject",
                        there + inject,
                        "heal",
                        there + heal,
                        "evidence",
                        evidence.isEmpty() ? "" : there + evidence,
                        "timeout",
                        timeout),
                new Trigger.After(Duration.ZERO),
                length));
    }

    private Evidence awaitStop(ActiveFault fault) throws IOException {
        Files.delete(directory.resolve("n1"));
        await().until(() -> {
            nemesis.observe();
            return fault.evidence().stream().anyMatch(one -> one.detail().contains("stopped"));
        });
        nemesis.heal(fault);
        return fault.evidence().stream()
                .filter(one -> one.detail().contains("stopped"))
                .findFirst()
                .orElseThrow();
    }

    private long runsOfEvidence() throws IOException {
        return Files.readAllLines(directory.resolve("commands/f1-n1-evidence.txt"))
                .size();
    }

    @ParameterizedTest
    @ValueSource(strings = {EVIDENCE, ""})
    void a_fault_whose_evidence_stops_early_is_not_effective(String evidence) throws IOException {
        ActiveFault fault = inject("n1", "touch {node}", "rm -f {node}", evidence, UNTIL_HEALED);

        Evidence stop = awaitStop(fault);

        assertThat(fault.effective()).isFalse();
        assertThat(stop.facts().kind()).isEqualTo(EvidenceKind.ENDED_EARLY);
        assertThat(stop.detail())
                .matches("n1: the evidence stopped after \\d+\\.\\d s .* should last until the load.*");
    }

    @Test
    void evidence_that_fails_once_and_then_holds_again_has_not_stopped() throws IOException {
        ActiveFault fault = inject("n1", "touch {node}", "rm {node}", "! rm hiccup 2>&- && " + EVIDENCE, UNTIL_HEALED);
        Files.createFile(directory.resolve("hiccup"));
        await().until(() -> Files.notExists(directory.resolve("hiccup")));
        long runs = runsOfEvidence();
        await().until(() -> runsOfEvidence() >= runs + 2);

        nemesis.heal(fault);

        assertThat(fault.effective()).as("%s", fault.evidence()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {EVIDENCE, ""})
    void a_node_whose_process_has_ended_may_come_back_early(String evidence) throws IOException {
        ActiveFault fault = inject("n1", "touch {node}", "true", evidence, UNTIL_HEALED);
        port.close();

        assertThat(awaitStop(fault).detail()).endsWith("come back from the end of its process");
        assertThat(fault.effective()).isTrue();
    }

    @Test
    void without_an_evidence_command_a_node_may_come_back_early_if_its_restart_cannot_be_seen() throws IOException {
        hasPort = false;
        ActiveFault fault = inject("n1", "touch {node}", "true", "", UNTIL_HEALED);

        assertThat(awaitStop(fault).weight()).isEqualTo(Evidence.Weight.NOTE);
        assertThat(fault.effective()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {EVIDENCE, ""})
    void a_tool_that_blocks_for_the_length_of_the_fault_is_effective(String evidence) throws IOException {
        ActiveFault fault = inject(
                "n1",
                "touch {node}; until [ -e seen ]; do sleep 0.1; done; sleep 1; rm {node}",
                "rm -f {node}",
                evidence,
                Duration.ofSeconds(1));
        Files.createFile(directory.resolve("seen"));
        await().until(() -> {
            nemesis.observe();
            return fault.evidence().contains(Evidence.note("inject", "n1: exit status 0"));
        });

        nemesis.heal(fault);

        assertThat(fault.effective()).as("%s", fault.evidence()).isTrue();
    }

    @Test
    void an_inject_may_block_past_its_timeout_until_the_heal_ends_it() {
        timeout = "2s";
        ActiveFault fault = inject(
                "all",
                "touch {node} {node}.on; while [ -e {node}.on ]; do echo; sleep 0.1; done;" + " rm {node}",
                "rm {node}.on",
                "",
                UNTIL_HEALED);
        await().until(() -> Files.size(directory.resolve("commands/f1-n2.txt"))
                > Files.readAllLines(directory.resolve("commands/f1-n2.txt"))
                                .get(0)
                                .length()
                        + 25);

        nemesis.heal(fault);

        assertThat(fault.healed()).as("although the second heal fails").isTrue();
        assertThat(fault.effective()).as("%s", fault.evidence()).isTrue();
        assertThat(directory).isDirectoryNotContaining("glob:**/n[12]*");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_early_heal_runs_at_once_and_again_after_the_blocking_inject_was_terminated(boolean atExit) {
        timeout = "1000s";
        ActiveFault fault = inject(
                "n1",
                "trap 'echo terminated >>log; exit 1' TERM; touch {node}; sleep 1000 & wait",
                "echo heal >>log; rm -f {node}",
                EVIDENCE,
                Duration.ofHours(1));

        if (atExit) {
            nemesis.healAtExit();
        } else {
            nemesis.heal(fault);
        }

        assertThat(directory.resolve("log")).hasContent("heal\nterminated\nheal");
        assertThat(fault.healed()).isTrue();
        assertThat(fault.effective()).as("%s", fault.evidence()).isTrue();
    }

    /** A graceful stop is such a command: the node is silent long before it has stopped and can be started. */
    @Test
    void a_heal_that_is_on_time_lets_a_slow_inject_finish_while_the_fault_shows() {
        ActiveFault fault = inject(
                "n1",
                "touch {node}; sleep 2.5; touch stopped",
                "rm stopped && rm {node}",
                EVIDENCE,
                Duration.ofMillis(100));

        nemesis.heal(fault);

        assertThat(fault.healed()).isTrue();
        assertThat(directory.resolve("n1")).doesNotExist();
    }
}
