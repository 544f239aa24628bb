package com.example;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Action;
import io.minos.checker.history.LeaseAction;
import io.minos.client.internal.PlugInStore;
import io.minos.client.operation.LeaseOperation;
import io.minos.client.operation.Operation;
import io.minos.client.operation.Store;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** It is outside of Minos's packages, as a user's store is. */
@SuppressWarnings("deprecation")
class PlugInStoreTest {
    private static final Action READ = new Action.Read("k");

    @Test
    void a_program_that_makes_a_request_itself_still_gets_the_record_of_earlier_releases() {
        assertThat(Operation.of(new Action.Read("k"))).isEqualTo(new Operation.Read("k"));
    }

    @Test
    void a_request_is_its_action_and_no_deprecated_record() {
        assertThat(Operation.request(READ)).isInstanceOf(Operation.Asked.class);
        assertThat(Operation.request(READ).asked()).isSameAs(READ);
    }

    @Test
    void a_users_store_still_gets_the_records_of_earlier_releases() {
        List<Operation> received = new ArrayList<>();
        Store store = PlugInStore.adapt(operation -> {
            received.add(operation);
            return new CompletableFuture<>();
        });

        store.perform(Operation.request(READ));
        store.perform(Operation.request(new LeaseAction.Revoke(7)));
        store.perform(new Operation.Add("s/1", "v"));

        assertThat(received).containsExactly(new Operation.Read("k"), new LeaseOperation.Revoke(7),
                new Operation.Add("s/1", "v"));
        assertThat(PlugInStore.adapt(Operation.request(READ), this)).isEqualTo(new Operation.Read("k"));
    }

    @Test
    void every_method_of_a_store_is_forwarded() {
        assertThat(Stream.of(PlugInStore.class.getMethods()).map(Method::getDeclaringClass).toList()).doesNotContain(Store.class);
    }
}
