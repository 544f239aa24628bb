package io.minos.checker.rule.response;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.check.Script;
import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.LeaseAction;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalCausesTest {
    private static final Action READ = new Action.Read("k");

    private static Script ofAdapter() {
        return new Script().run("target", "mine", "concurrency", "1");
    }

    private static List<String> refused(Script script, Action request, String error, int seconds, int writer) {
        for (int i = 0; i < seconds; i++) {
            script.failed(1, request, error).writeAt(writer, 2 + i).pass(1);
        }
        return script.anomalies(new Responses());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            1; kill;      File corrupted while reading record
            1; power-cut; XX001 invalid page in block 7 of relation base/5/16384
            1; kill;      stream KV: the message block is corrupt: checksum mismatch
            1; kill;      the database may be corrupt
            0; kill;      corrupt frame
            0; bit-flip;  File corrupted while reading record
            0; kill;      another server process exited abnormally and possibly corrupted shared memory
            0; kill;      java.io.StreamCorruptedException
            """)
    void corruption_needs_a_fault_that_damages_files(int violations, String fault, String text) {
        assertThat(ofAdapter()
                        .fault(fault)
                        .failed(1, READ, "crash", text)
                        .fault("bit-flip")
                        .anomalies(new Responses()))
                .hasSize(violations)
                .allMatch("reported-corruption"::equals);
    }

    @Test
    void a_node_that_acknowledges_writes_must_not_keep_refusing_reads() {
        assertThat(refused(ofAdapter().pass(11), READ, "refused", 8, 1)).containsExactly("persistent-refusal");
        assertThat(refused(ofAdapter().pass(11), READ, "refused", 5, 1))
                .as("a hiccup")
                .isEmpty();
        assertThat(refused(ofAdapter().pass(11), READ, "refused", 8, 2))
                .as("a follower")
                .isEmpty();
        assertThat(refused(ofAdapter().fault("pause").pass(11), READ, "refused", 8, 1))
                .isEmpty();
        assertThat(refused(ofAdapter().pass(11), new Action.Cas("k", "1", "2"), "refused", 8, 1))
                .isEmpty();
    }

    @Test
    void a_cluster_is_unhealthy_only_for_a_while_after_a_disturbance() {
        Supplier<Script> restarted = () -> Script.ofEtcd().pass(20).note(Event.RUNNER, F.NODE_STATE, "node", "n2");
        Action add = new Administration.MemberAdd(true, null);
        assertThat(refused(restarted.get(), add, "unsafe-change", 15, 2)).isEmpty();
        assertThat(refused(restarted.get(), add, "unsafe-change", 18, 2)).containsExactly("persistent-refusal");
    }

    @Test
    void an_error_about_the_request_must_be_true_of_it() {
        Action grant = new LeaseAction.Grant(7, 10);
        Action txn = new Action.Txn(List.of(new Action.Micro.Write("a", "1"), new Action.Micro.Write("b", "1")));
        assertThat(refused(Script.ofEtcd().grant(7, 1), grant, "lease-exists", 1, 1))
                .isEmpty();
        Map.of("lease-exists", grant, "lease-ttl", grant, "duplicate-key", txn)
                .forEach((error, request) -> assertThat(refused(Script.ofEtcd(), request, error, 1, 1))
                        .containsExactly("wrong-outcome"));
    }
}
