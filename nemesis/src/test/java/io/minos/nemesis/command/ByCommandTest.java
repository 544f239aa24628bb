package io.minos.nemesis.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minos.checker.history.F;
import io.minos.checker.history.index.EvidenceFacts;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.DataFiles;
import io.minos.nemesis.disk.StoppedFiles;
import io.minos.nemesis.fault.ActiveFault;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Nemesis;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.JavaCommand;
import io.minos.nemesis.testkit.ListRecorder;
import io.minos.nemesis.testkit.PaperCluster;
import io.minos.nemesis.testkit.Vpn;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Faults of a user's own. What they break is a file: there is no cluster. */
@Timeout(60)
final class ByCommandTest {
    private final PaperCluster cluster = new PaperCluster();
    private final ListRecorder history = new ListRecorder();
    private final Nemesis nemesis = new Nemesis(cluster.capabilities(), history, new SplittableRandom(1));

    @TempDir
    Path directory;

    @BeforeEach
    void keepOutputs() {
        cluster.outputs = directory.resolve("commands");
        cluster.silent = node -> Files.exists(directory.resolve(node + ".broken"));
    }

    private static FaultSpec spec(String target, Map<String, String> parameters) {
        return new FaultSpec(
                FaultKind.COMMAND, Target.parse(target), parameters, new Trigger.After(Duration.ZERO), Duration.ZERO);
    }

    /** @param more name and value of other parameters, in turn */
    private FaultSpec breaking(String target, String... more) {
        Map<String, String> parameters = new TreeMap<>(Map.of(
                "inject", "touch " + directory + "/{node}.broken", "heal", "rm -f " + directory + "/{node}.broken"));
        for (int i = 0; i < more.length; i += 2) {
            parameters.put(more[i], more[i + 1]);
        }
        return spec(target, parameters);
    }

    private static List<String> seen(ActiveFault fault) {
        return fault.evidence().stream()
                .map(one -> one.weight() + " " + one.what() + " " + one.detail())
                .toList();
    }

    @Test
    void each_target_is_broken_and_mended_by_its_own_commands() {
        ActiveFault fault = nemesis.inject(breaking("n1,n3"));
        assertThat(directory.resolve("n1.broken")).exists();
        assertThat(directory.resolve("n3.broken")).exists();

        nemesis.heal(fault);

        assertThat(directory.resolve("n1.broken")).doesNotExist();
        assertThat(directory.resolve("n3.broken")).doesNotExist();
        assertThat(fault.effective()).isTrue();
        assertThat(seen(fault))
                .containsExactly(
                        "FOR node n1 answered before, and does not within 500 ms now", "NOTE inject n1: exit status 0",
                        "FOR node n3 answered before, and does not within 500 ms now", "NOTE inject n3: exit status 0",
                        "NOTE heal n1: exit status 0", "NOTE heal n3: exit status 0");
        assertThat(history.last(F.FAULT_INJECT).value().at("/parameters/inject").asText())
                .endsWith("/{node}.broken");
    }

    @Test
    void a_command_of_its_own_says_whether_it_is_seen() throws Exception {
        ActiveFault seen = nemesis.inject(breaking("n2", "evidence", "ls " + directory + " | grep n2.b"));
        ActiveFault late = nemesis.inject(breaking(
                "n1",
                "inject",
                "(sleep 0.3; touch " + directory + "/{node}.broken) &",
                "evidence",
                "test -e " + directory + "/{node}.broken"));

        assertThat(seen(seen)).containsExactly("FOR evidence n2: n2.broken", "NOTE inject n2: exit status 0");
        assertThat(late.effective()).as("looked for again").isTrue();
        assertThat(Files.readString(directory.resolve("commands/f1-n2.txt"))).contains("$ touch ");
        assertThat(Files.readString(directory.resolve("commands/f1-n2-evidence.txt")))
                .contains("$ ls ", "\nn2.broken\n");
        nemesis.healAll();
    }

    @Test
    void a_heal_is_unconfirmed_if_it_succeeds_and_the_evidence_command_still_does() {
        String evidence = "ls " + directory + " | grep {node}.broken";
        ActiveFault healed = nemesis.inject(breaking("n2", "evidence", evidence));
        nemesis.healAll();
        assertThat(nemesis.hasTarget(breaking("n3"))).isTrue();
        ActiveFault idle = nemesis.inject(breaking("n1", "evidence", evidence, "heal", "true", "timeout", "2s"));
        nemesis.healAll();

        assertThat(nemesis.hasTarget(breaking("n3"))).isFalse();
        assertThat(nemesis.inject(breaking("n3")).targets()).isEmpty();
        assertThat(seen(idle)).anyMatch(one -> one.matches("NOTE heal-unconfirmed n1: .*still succeeds: n1.broken"));
        assertThat(idle.evidence())
                .extracting(Evidence::facts)
                .contains(EvidenceFacts.of(EvidenceKind.HEAL_UNCONFIRMED));
        assertThat(seen(healed)).noneMatch(one -> one.contains("unconfirmed"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_heal_that_another_fault_masks_is_judged_after_that_one(boolean heals) {
        FaultSpec spec = breaking("n1", "evidence", "ls " + directory + " | grep broken", "timeout", "2s");
        ActiveFault first = nemesis.inject(heals ? spec : spec.with("heal", "true"));
        ActiveFault second = nemesis.inject(breaking("n2"));

        nemesis.heal(first);
        assertThat(nemesis.hasTarget(breaking("n3"))).isFalse();
        nemesis.heal(second);

        assertThat(first.healed()).isTrue();
        assertThat(seen(first)).filteredOn(one -> one.contains("unconfirmed")).hasSize(heals ? 0 : 1);
        assertThat(nemesis.hasTarget(breaking("n3"))).isEqualTo(heals);
    }

    @Test
    void without_an_evidence_command_the_next_fault_waits_until_the_node_responds() throws IOException {
        nemesis.heal(nemesis.inject(breaking("n1", "heal", "true")));

        assertThat(nemesis.hasTarget(breaking("n2"))).isFalse();
        Files.delete(directory.resolve("n1.broken"));
        assertThat(nemesis.hasTarget(breaking("n2"))).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "true"})
    void a_command_that_succeeds_and_does_nothing_to_the_node_has_no_effect(String evidence) {
        ActiveFault fault = nemesis.inject(breaking("n1", "inject", "true", "evidence", evidence));
        nemesis.healAll();

        assertThat(fault.effective()).isFalse();
        assertThat(seen(fault)).anyMatch(one -> one.startsWith("AGAINST node n1 did not end, stop answering or lose"));
    }

    @Test
    void a_node_that_ends_or_loses_its_leadership_later_has_felt_the_command() {
        ActiveFault deposed = nemesis.inject(breaking("n1", "inject", "true"));
        cluster.leader = Optional.of("n3");
        nemesis.healAll();
        ActiveFault ended = nemesis.inject(breaking("n2", "inject", "true"));
        cluster.running.remove("n2");
        nemesis.healAll();

        assertThat(seen(deposed)).contains("FOR node n1 led before, and n3 does now");
        assertThat(seen(ended)).contains("FOR node n2 has ended");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_command_takes_no_evidence_from_an_overlapping_fault(boolean otherFirst) {
        FaultSpec other = breaking("n2", "evidence", "test -e " + directory + "/n2.broken");
        if (otherFirst) nemesis.inject(other);
        ActiveFault idle = nemesis.inject(breaking("n1", "inject", "true"));
        if (!otherFirst) nemesis.inject(other);
        cluster.silent = node -> true;
        cluster.leader = Optional.of("n3");
        nemesis.observe();
        nemesis.healAll();

        assertThat(nemesis.faults()).filteredOn(fault -> !fault.effective()).containsExactly(idle);
        assertThat(seen(idle)).anyMatch(one -> one.startsWith("AGAINST node n1 showed no symptom that another fault"));
    }

    @Test
    void a_command_that_fails_or_hangs_proves_nothing_and_what_it_left_is_mended_all_the_same() {
        ActiveFault failed = nemesis.inject(
                breaking("n1", "inject", "touch " + directory + "/{node}.broken; echo no such host >&2; exit 3"));
        ActiveFault hung = nemesis.inject(
                breaking("n2", "inject", "sleep 50; touch " + directory + "/{node}.broken", "timeout", "300ms"));
        nemesis.healAll();

        assertThat(failed.effective()).isFalse();
        assertThat(seen(failed)).contains("AGAINST inject n1: exit status 3: no such host");
        assertThat(seen(hung)).contains("AGAINST inject n2: did not end within 300 ms");
        assertThat(directory).isDirectoryNotContaining("glob:**.broken");
    }

    @Test
    void within_a_blast_radius_the_next_node_waits_until_the_first_is_mended() {
        nemesis.keepTo(1);
        ActiveFault first = nemesis.inject(breaking("n1"));

        assertThat(nemesis.hasTarget(breaking("n2"))).isFalse();
        assertThat(nemesis.inject(breaking("n2")).targets())
                .as("whoever asks for it all the same")
                .isEmpty();
        assertThat(directory.resolve("n2.broken")).doesNotExist();
        nemesis.heal(first);
        assertThat(nemesis.hasTarget(breaking("n2"))).isTrue();
    }

    /** As when an experiment is aborted. */
    @Test
    void a_command_that_is_interrupted_while_it_breaks_something_is_ended_and_mended() throws Exception {
        Thread aborted = new Thread(() -> {
            nemesis.inject(
                    breaking("n1", "inject", "touch " + directory + "/{node}.broken; sleep 50", "evidence", "false"));
            nemesis.healAll();
        });
        aborted.start();
        assertThat(Deadline.await(Duration.ofSeconds(20), () -> Files.exists(directory.resolve("n1.broken"))))
                .isTrue();
        aborted.interrupt();
        aborted.join(20_000);

        assertThat(aborted.isAlive()).isFalse();
        assertThat(directory).isDirectoryNotContaining("glob:**.broken");
        assertThat(nemesis.faults())
                .singleElement()
                .satisfies(fault -> assertThat(seen(fault)).contains("NOTE heal n1: exit status 0"));
    }

    @Test
    void what_cannot_be_mended_is_told_with_what_the_command_said() {
        ActiveFault fault = nemesis.inject(breaking("n1", "heal", "echo still down; false"));
        nemesis.healAll();

        assertThat(fault.effective()).isTrue();
        assertThat(seen(fault))
                .contains("NOTE heal-failed heal: n1: exit status 1: still down", "NOTE remedy echo still down; false");
        assertThat(fault.evidence())
                .extracting(Evidence::facts)
                .contains(
                        EvidenceFacts.healFailed("n1: exit status 1: still down"),
                        EvidenceFacts.of(EvidenceKind.REMEDY));
        cluster.outputs = new PaperCluster()
                .outputs; // it is tried again when this JVM ends, and the other directory is gone then
    }

    @Test
    void names_in_braces_stand_for_the_target() throws Exception {
        nemesis.inject(breaking("n1", "evidence", "host=own pid=2; echo {node} on {host}, ${host} ${pid}, pid {pid}"));
        nemesis.healAll();

        assertThat(Files.readString(directory.resolve("commands/f1-n1-evidence.txt")))
                .contains("\nn1 on 127.0.0.1, own 2, pid 1\n");
    }

    @Test
    void the_data_directory_is_text_to_the_shell_whatever_its_name() throws Exception {
        Path data = Files.createDirectory(directory.resolve("it's $(a) {pid}"));
        Capabilities withData = Capabilities.of(cluster).with(DataFiles.class, new DataFiles() {
            @Override
            public Path data(String node) {
                return data;
            }

            @Override
            public StoppedFiles files(String node) {
                return new StoppedFiles(Host.HERE, data, "*");
            }
        });
        var own = new Nemesis(withData, history, new SplittableRandom(1));

        ActiveFault fault = own.inject(spec(
                "n1",
                Map.of(
                        "inject",
                        "touch {data}/broken",
                        "evidence",
                        "test -e \"{data}/broken\"",
                        "heal",
                        "mv '{data}/broken' {data}/healed")));
        own.healAll();

        assertThat(fault.effective()).as("%s", seen(fault)).isTrue();
        assertThat(data.resolve("healed")).exists();
    }

    @Test
    void a_cluster_that_others_started_has_no_other_faults() {
        ActiveFault fault = new Nemesis(Capabilities.of(cluster), history, new SplittableRandom(1))
                .inject(FaultSpec.of(FaultKind.KILL, new Target.Any()));

        assertThat(seen(fault)).singleElement().asString().matches("AGAINST process n. was not running");
    }

    @Test
    void a_command_that_is_missing_is_one_clear_line() {
        assertThatThrownBy(() -> spec("n1", Map.of("inject", "true")))
                .hasMessage("command needs heal, the command that undoes the fault");
        assertThatThrownBy(() -> spec("n1", Map.of("heal", "true", "inject", " ")))
                .hasMessage("command needs inject, the command that breaks a node");
        assertThatThrownBy(() -> breaking("n1", "heal", "ssh {hots} true"))
                .hasMessage(
                        "heal cannot have {hots}; there are {node}, {host}, {port}, {container}, {pid}, {data}, and ${hots} is the shell's");
        assertThatThrownBy(() -> breaking("n1", "timeout", "soon"))
                .hasMessage("timeout must look like 200ms or 2s, not: soon");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void what_is_broken_when_minos_is_ended_is_mended_first_or_if_it_is_killed_afterwards(boolean killed)
            throws Exception {
        Process minos = new ProcessBuilder(JavaCommand.of(
                        "-XX:TieredStopAtLevel=1",
                        "-Xmx64m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Ended.class.getName(),
                        directory.toString()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (var said = minos.inputReader()) {
            assertThat(said.lines().anyMatch("broken"::equals))
                    .as("beside what is logged")
                    .isTrue();
            assertThat(directory.resolve("n1.broken")).exists();
            assertThat(
                            killed
                                    ? minos.toHandle().destroyForcibly()
                                    : minos.toHandle().destroy())
                    .isTrue();
            assertThat(minos.waitFor(20, TimeUnit.SECONDS)).isTrue();
            assertThat(Deadline.await(
                            Duration.ofSeconds(killed ? 20 : 0), () -> Files.notExists(directory.resolve("n1.broken"))))
                    .as("mended")
                    .isTrue();
            assertThat(Files.readAllLines(directory.resolve("commands/f1-n1.txt")))
                    .filteredOn(line -> line.startsWith("$ rm"))
                    .hasSize(1);
        } finally {
            minos.destroyForcibly();
        }
    }

    /** Breaks a node and waits for its end. */
    static final class Ended {
        private Ended() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            var test = new ByCommandTest();
            test.directory = Path.of(arguments[0]);
            test.keepOutputs();
            test.nemesis.inject(test.breaking("n1"));
            System.out.println("broken");
            Thread.sleep(60_000);
        }
    }

    @Test
    void on_a_host_each_command_runs_once_there_and_its_own_output_is_the_evidence() {
        cluster.machine = new Host(
                List.of("sh", "-c", "echo Welcome; cd \"$0\" && exec \"$@\"", directory.toString()),
                false,
                Duration.ofSeconds(30));
        ActiveFault fault = nemesis.inject(spec(
                "n1",
                Map.of(
                        "where",
                        "host",
                        "inject",
                        "echo stopped >state",
                        "heal",
                        "echo healed >>state",
                        "evidence",
                        "! grep -q healed state && cat state")));

        nemesis.heal(fault);

        assertThat(directory.resolve("state")).hasContent("stopped\nhealed");
        assertThat(seen(fault)).contains("FOR evidence n1: stopped");
        assertThat(fault.effective()).isTrue();
    }

    @Test
    void a_host_heals_itself_when_the_vpn_drops_and_the_fault_does_not_count() throws Exception {
        Vpn vpn = new Vpn(directory.resolve("down"));
        cluster.machine = vpn.to(Host.HERE);
        ActiveFault fault = nemesis.inject(breaking("n1", "where", "host"));
        try {
            vpn.drop();
            while (Files.exists(directory.resolve("n1.broken"))) {
                Thread.sleep(20);
            }
        } finally {
            vpn.restore();
            nemesis.heal(fault);
        }

        assertThat(seen(fault)).anyMatch(one -> one.startsWith("AGAINST heartbeat the fault on n1 expired early"));
        assertThat(fault.effective()).isFalse();
    }
}
