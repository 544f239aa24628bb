package io.minos.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.Action;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.index.EvidenceFacts;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.nemesis.testkit.ChangingCluster;
import io.minos.nemesis.testkit.ListRecorder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Members that operators remove and replace, and those whose files are lost. */
final class LostMembersTest {
    @TempDir
    Path directory;

    private ChangingCluster cluster;

    @BeforeEach
    void open() throws IOException {
        cluster = new ChangingCluster(directory);
    }

    private static ActiveFault injected(ChangingCluster into, FaultSpec spec) {
        return new Nemesis(into.capabilities(into), new ListRecorder(), new SplittableRandom(7)).inject(spec);
    }

    private static ActiveFault done(ChangingCluster to, FaultSpec spec) {
        Nemesis nemesis = new Nemesis(to.capabilities(to), new ListRecorder(), new SplittableRandom(7));
        ActiveFault fault = nemesis.inject(spec);
        nemesis.heal(fault);
        return fault;
    }

    private static FaultSpec of(FaultKind kind) {
        return FaultSpec.of(kind, new Target.Named(List.of("n2")));
    }

    @Test
    void a_new_member_without_data_takes_the_place_of_one_that_is_removed() throws IOException {
        ActiveFault fault = injected(cluster, of(FaultKind.MEMBER_REPLACE).with("learner", "true"));
        assertThat(fault.effective()).isTrue();
        assertThat(fault.evidence())
                .extracting(Evidence::detail)
                .containsExactly("n2: the members were a, b, c and are a, c, d");
        assertThat(cluster.running).contains("n2");
        assertThat(cluster.log("n2")).isEqualTo("what d (learner) has promised\n");
    }

    @Test
    void a_member_that_is_removed_comes_back_as_a_new_one() throws IOException {
        ActiveFault fault = injected(cluster, of(FaultKind.MEMBER_REMOVE));
        assertThat(cluster.members).containsOnlyKeys("n1", "n3");
        assertThat(cluster.running).containsExactly("n1", "n3");
        fault.fault().heal(seen -> {});
        assertThat(cluster.log("n2")).isEqualTo("what d has promised\n");
        assertThat(fault.effective()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true, d", "false, d (learner)"})
    void one_more_member_comes_and_goes_and_a_second_has_no_place_meanwhile(String promote, String member)
            throws IOException {
        ActiveFault fault = injected(cluster, of(FaultKind.MEMBER_ADD_LEARNER).with("promote", promote));

        assertThat(fault.effective()).isTrue();
        assertThat(done(cluster, of(FaultKind.MEMBER_ADD_LEARNER)).effective()).isFalse();
        assertThat(cluster.members).containsEntry("n4", member);
        assertThat(cluster.running).contains("n4");
        fault.fault().heal(seen -> {});
        assertThat(cluster.members.keySet()).isEqualTo(cluster.running).containsExactly("n1", "n2", "n3");
    }

    @Test
    void an_operator_who_changes_nothing_proves_nothing() throws IOException {
        var stubborn = new ChangingCluster(directory) {
            @Override
            public void remove(String node) {}

            @Override
            public void add(String node, boolean learner) {}
        };
        assertThat(done(stubborn, of(FaultKind.MEMBER_ADD_LEARNER)).effective()).isFalse();
        assertThat(done(stubborn, of(FaultKind.MEMBER_REPLACE)).effective()).isFalse();
        var unable = new ChangingCluster(directory) {
            @Override
            public Optional<Membership> membership() {
                return Optional.empty();
            }
        };
        assertThat(done(unable, of(FaultKind.MEMBER_REMOVE)).evidence())
                .extracting(Evidence::detail)
                .containsExactly("inject: this cluster lacks the capability Membership");
        assertThat(unable.running).hasSize(3);
    }

    @ParameterizedTest
    @EnumSource(names = {"WIPE", "BIT_FLIP", "TORN_END", "ROLL_BACK"})
    void a_node_is_started_on_files_that_lack_something_and_then_replaced(FaultKind kind) throws IOException {
        FaultSpec spec = kind == FaultKind.TORN_END
                ? of(kind).with("bytes", "9")
                : kind == FaultKind.ROLL_BACK ? of(kind).with("by", "1ms") : of(kind);
        ActiveFault fault = injected(cluster, spec);
        assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
        assertThat(cluster.log("n2")).isNotEqualTo("what b has promised\n".repeat(kind == FaultKind.ROLL_BACK ? 3 : 2));
        fault.fault().heal(seen -> {});
        assertThat(cluster.log("n2")).isEqualTo("what d has promised\n");
        assertThat(cluster.running).hasSize(3);
    }

    @Test
    void a_node_that_refuses_to_start_is_heard_and_replaced() throws IOException {
        var careful = new ChangingCluster(directory) {
            @Override
            public void start(String node) throws IOException {
                if (members.get(node).equals("b")
                        && running.size() == 2
                        && !data(node).resolve("log").toFile().exists()) {
                    throw new IOException("n2 says: b has been here before");
                }
                super.start(node);
            }
        };
        ActiveFault fault = done(careful, of(FaultKind.WIPE));
        assertThat(fault.effective()).isTrue();
        assertThat(fault.evidence())
                .extracting(Evidence::detail)
                .contains("n2 says: b has been here before", "n2 was replaced");
        assertThat(careful.running).hasSize(3);
    }

    @ParameterizedTest
    @EnumSource(names = {"WIPE", "BIT_FLIP", "TORN_END"})
    void damage_by_pattern_hits_only_such_files_and_the_node_stays_a_member(FaultKind kind) throws IOException {
        Path block =
                Files.createDirectories(cluster.data("n2").resolve("a dir")).resolve("1.blk");
        Files.writeString(block, "x".repeat(200));

        ActiveFault fault = done(cluster, of(kind).with("files", "*.blk").with("stays", "true"));

        assertThat(fault.effective()).as(fault.evidence().toString()).isTrue();
        assertThat(fault.evidence())
                .extracting(Evidence::facts)
                .contains(EvidenceFacts.of(EvidenceKind.DAMAGE_STAYS, "n2"));
        assertThat(Files.exists(block) ? Files.readString(block) : "").isNotEqualTo("x".repeat(200));
        assertThat(cluster.log("n2")).isEqualTo("what b has promised\n".repeat(2));
        assertThat(cluster.members).containsEntry("n2", "b");
    }

    @ParameterizedTest
    @EnumSource(names = {"WIPE", "BIT_FLIP", "TORN_END"})
    void a_pattern_that_matches_nothing_has_no_effect(FaultKind kind) throws IOException {
        assertThat(done(cluster, of(kind).with("files", "$(rm log)")).effective())
                .isFalse();
        assertThat(cluster.log("n2")).isEqualTo("what b has promised\n".repeat(2));
        assertThatThrownBy(() -> of(kind).with("files", "../n1/*")).hasMessageContaining("below the data directory");
    }

    @Test
    void a_lasting_bit_flip_hits_an_acknowledged_set_element() throws IOException {
        Path block = Files.writeString(cluster.data("n2").resolve("1.blk"), "x".repeat(200) + " r/1 s/0 s/1 s/2 s/3");
        try (HistoryWriter history =
                HistoryWriter.create(directory.resolve("history.jsonl"), JsonNodeFactory.instance.objectNode())) {
            Nemesis nemesis = new Nemesis(cluster.capabilities(cluster), history, new SplittableRandom(7));
            history.record("0", "n1", Event.Type.OK, F.WRITE, new Action.Write("r/1", "v"), null, null);
            history.record("0", "n1", Event.Type.INFO, F.ADD, new Action.Write("s/0", "v"), "timeout", null);
            for (String key : List.of("s/1", "s/2", "s/3")) {
                history.record("1", "n1", Event.Type.OK, F.ADD, new Action.Write(key, "v"), null, null);
            }

            nemesis.inject(of(FaultKind.BIT_FLIP).with("files", "*.blk").with("stays", "true"));
        }

        assertThat(Files.readString(block)).matches("x{200} r/1 s/0 (s/5 s/2|s/1 s/6) s/3");
    }

    @Test
    void a_node_that_was_to_stay_and_has_ended_is_replaced() throws IOException {
        ActiveFault fault = injected(cluster, of(FaultKind.BIT_FLIP).with("stays", "true"));
        cluster.kill("n2");

        fault.fault().heal(seen -> {});

        assertThat(cluster.members).containsEntry("n2", "d");
    }

    @Test
    void where_nothing_can_be_lost_nothing_is_proved_and_nobody_replaced() throws IOException {
        cluster.files("n2").wipe();
        ActiveFault fault = done(cluster, of(FaultKind.TORN_END));
        assertThat(fault.effective()).isFalse();
        assertThat(cluster.members).containsEntry("n2", "b");
        assertThat(cluster.running).hasSize(3);
    }

    @Test
    void files_stay_as_they_are_when_the_others_cannot_do_without_them() throws IOException {
        cluster.kill("n1");
        ActiveFault fault = done(cluster, of(FaultKind.WIPE));
        assertThat(fault.effective()).isFalse();
        assertThat(cluster.log("n2")).isEqualTo("what b has promised\nwhat b has promised\n");
        assertThat(cluster.members).containsEntry("n2", "b");
    }
}
