package io.minos.scenarios.store.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Action;
import io.minos.client.CallError;
import io.minos.client.Outcome;
import io.minos.client.operation.Answer;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisDataException;

/** What the array that EXEC returns means for the operation. */
class RedisStoreTest {
    private static final JedisDataException DISK_FULL =
            new JedisDataException("MISCONF Errors writing to the AOF file");
    private static final Action CAS = new Action.Cas("k", "old", "new", null, null);
    private static final Action TXN = new Action.Txn(List.of(
            new Action.Micro.Read("a", null), new Action.Micro.Write("b", "1"), new Action.Micro.Write("c", "2")));

    private static Outcome<Answer> outcome(Action action, Object... answers) {
        return RedisStore.outcome(action, new Wire.Told(new Role(true, true, 0), List.of(answers)), false);
    }

    @Test
    void an_error_of_the_script_is_a_failed_operation_and_not_a_failed_compare() {
        assertThat(outcome(CAS, DISK_FULL).problem()).contains(new CallError("misconf", true, DISK_FULL.getMessage()));
        assertThat(outcome(CAS, 0L).success()).contains(new Answer(new Action.Cas("k", "old", "new", false, null)));
    }

    @Test
    void a_write_that_met_an_error_is_not_acknowledged() {
        assertThat(outcome(new Action.Write("k", "v", null), DISK_FULL)).isInstanceOf(Outcome.Fail.class);
    }

    @Test
    void a_transaction_has_failed_only_if_none_of_its_writes_ran() {
        assertThat(outcome(TXN, "read", DISK_FULL, DISK_FULL)).isInstanceOf(Outcome.Fail.class);
        assertThat(outcome(TXN, "read", "OK", DISK_FULL)).isInstanceOf(Outcome.Info.class);
        assertThat(outcome(TXN, DISK_FULL, "OK", "OK")).isInstanceOf(Outcome.Info.class);
    }
}
