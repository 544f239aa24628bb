package io.minos.nemesis.network;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.testkit.Prerequisites;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Skipped unless root may make them. */
@Timeout(60)
@Tag("programs")
class NamespacesTest {
    private static final int RUNS = 3;

    @Test
    void runs_that_begin_at_the_same_moment_each_get_a_network_of_their_own() throws Exception {
        Prerequisites.assumeNetworkNamespaces();
        List<Namespaces> made = new CopyOnWriteArrayList<>();
        Callable<String> run = () -> {
            Namespaces own = Namespaces.open(1);
            made.add(own);
            return own.address(0);
        };
        ExecutorService runs = Executors.newFixedThreadPool(RUNS);
        try {
            List<String> addresses = new ArrayList<>();
            for (Future<String> address : runs.invokeAll(Collections.nCopies(RUNS, run))) {
                addresses.add(address.get());
            }

            assertThat(addresses).hasSize(RUNS).doesNotHaveDuplicates();
        } finally {
            runs.shutdown();
            made.forEach(Namespaces::close);
        }
    }
}
