package io.minos.checker.history;

import static io.minos.checker.history.Effects.Change.CERTAIN;
import static io.minos.checker.history.Effects.Change.NONE;
import static io.minos.checker.history.Effects.Change.POSSIBLE;
import static io.minos.checker.history.Effects.Change.READ_ONLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.minos.checker.history.Action.Micro;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class EffectsTest {
    private static final Kv OLD = new Kv("k", "old");

    static List<Arguments> actions() {
        return List.of(
                arguments(new Action.Read("k"), READ_ONLY),
                arguments(new Action.Cas("k", "old", "new"), POSSIBLE),
                arguments(new Action.Cas("k", "old", "new", true, null), CERTAIN),
                arguments(new Action.Cas("k", "other", "new", false, new Seen(OLD)), NONE),
                arguments(new Action.Delete("k"), POSSIBLE),
                arguments(new Action.Delete("k", 0L, null), NONE),
                arguments(new Action.Txn(List.of(new Micro.Read("k"))), READ_ONLY),
                arguments(new Action.Txn(List.of(new Micro.Delete("k"))), POSSIBLE),
                arguments(new LockAction.Try("m/", "m/1", 1), POSSIBLE),
                arguments(new LockAction.Try("m/", "m/1", 1, false, 3, new Seen(OLD)), NONE),
                arguments(new ObjectAction.Transfer("a", "b", 1, false), NONE),
                arguments(new ObjectAction.CounterAdd("c", 1), CERTAIN),
                arguments(new LeaseAction.KeepAlive(1), NONE));
    }

    @ParameterizedTest
    @MethodSource("actions")
    void the_response_decides_whether_a_conditional_write_changes_a_key(Action action, Effects.Change change) {
        assertThat(action.effects().change()).isEqualTo(change);
    }

    @ParameterizedTest
    @CsvSource({"OK, true, true", "INFO, true, false", "FAIL, false, false"})
    void the_outcome_decides_whether_a_write_happened(Event.Type outcome, boolean may, boolean did) {
        var write = new Operation(0, 1, 0, 1, "0", "n1", F.WRITE, outcome, new Action.Write("k", "v"), null, null);

        assertThat(write.mayHaveChanged()).isEqualTo(may);
        assertThat(write.didChange()).isEqualTo(did);
    }

    @Test
    void a_transaction_states_every_write_and_what_its_reads_showed() {
        Effects effects = new Action.Txn(
                        List.of(new Micro.Read("k", new Seen(OLD)), new Micro.Write("k", "new"), new Micro.Delete("k")))
                .effects();

        assertThat(effects.writes()).containsExactly(new Effects.Write("k", "new"), new Effects.Write("k", null));
        assertThat(effects.shown()).containsExactly(OLD);
        assertThat(effects.reads()).isTrue();
    }
}
