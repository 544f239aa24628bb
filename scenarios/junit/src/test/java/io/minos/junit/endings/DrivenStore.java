package io.minos.junit.endings;

import io.minos.junit.MinosCluster;
import io.minos.junit.Nemesis;
import io.minos.junit.StoreClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** A user's JUnit test, which {@link EndingsTest} runs in a JVM of its own. */
final class DrivenStore {
    @RegisterExtension
    final MinosCluster cluster = MinosCluster.of(1).target("program:store.yaml");

    @Test
    void survives_a_kill(StoreClient client, Nemesis nemesis) {
        putAndGet(client);
        nemesis.inject("kill", "n1").close();
        putAndGet(client);
    }

    private static void putAndGet(StoreClient client) {
        for (int i = 0; i < 150; i++) {
            client.put("k" + i % 5, "v" + System.nanoTime());
            client.get("k" + i % 5);
        }
    }

    public static void main(String[] arguments) {
        var summary = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(DiscoverySelectors.selectClass(DrivenStore.class))
                                .configurationParameter("minos.reports", arguments[0])
                                .build(),
                        summary);
        summary.getSummary().getFailures().forEach(failure -> System.out.println(failure.getException()));
        System.exit(summary.getSummary().getTestsSucceededCount() == 1 ? 0 : 1);
    }
}
