package io.minos.scenarios.cluster;

import io.minos.nemesis.network.NamespacePrivileges;
import io.minos.reports.LongRunReports;
import io.minos.reports.Reports;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.function.Consumer;

/**
 * Performs a run, and starts it again in network namespaces if its nodes turn out during setup to reach each other
 * past the proxies, where no network fault would hit them. It also starts it again if the store turns out to
 * serve only the JSON gateway, because the history has already named the protocol.
 */
public final class BypassRestart {
    /** One attempt at a run. */
    public interface Attempt<C, T> {
        T on(C cluster) throws Exception;
    }

    /** Ends the setup of a cluster whose nodes bypass the proxies. The message names the traffic that was seen. */
    static final class Bypassed extends RuntimeException {
        private static final long serialVersionUID = 1;

        Bypassed(String traffic) {
            super(traffic);
        }
    }

    /** Ends the setup of a cluster that does not serve gRPC. */
    static final class GatewayOnly extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private BypassRestart() {}

    /**
     * Performs both attempts in this process.
     *
     * @param console is told of the restart
     * @param run starts the cluster and records a history beside the nodes' directory
     * @throws ScenarioException if the nodes bypass the proxies and there can be no namespaces
     */
    public static <T> T perform(ClusterSpec spec, Consumer<String> console, Attempt<ManagedCluster, T> run)
            throws Exception {
        return perform(spec, console, run, again -> perform(again, console, run));
    }

    /** @param inNamespaces performs the second attempt, after the files of the first were deleted */
    public static <T> T perform(
            ClusterSpec spec,
            Consumer<String> console,
            Attempt<ManagedCluster, T> run,
            Attempt<ClusterSpec, T> inNamespaces)
            throws Exception {
        String traffic;
        try (var cluster = new ManagedCluster(spec)) {
            cluster.checkForBypassAtStart();
            return run.on(cluster);
        } catch (Bypassed bypassed) {
            traffic = bypassed.getMessage();
        } catch (GatewayOnly gatewayOnly) {
            console.accept("The store serves the JSON gateway and not gRPC. Starting again with all clients on the"
                    + " gateway; '--gateway 100%' would save the first start.");
            deleteFiles(spec);
            return perform(spec.onGateway(), console, run, inNamespaces);
        }
        NamespacePrivileges.missing().ifPresent(missing -> {
            throw new ScenarioException("the network faults would miss this store: " + traffic + "; running it in"
                    + " network namespaces " + missing + ". Give the nodes only the peer addresses that Minos passes"
                    + " to them, or remove those faults");
        });
        console.accept("The nodes bypass the proxies: " + traffic + ". Starting again in network namespaces;"
                + " 'hosts: namespaces' would save the first start.");
        deleteFiles(spec);
        return inNamespaces.on(spec.afterBypass(traffic));
    }

    private static void deleteFiles(ClusterSpec spec) throws IOException {
        FileTrees.delete(spec.directory());
        Files.deleteIfExists(spec.directory().resolveSibling(Reports.HISTORY));
        FileTrees.delete(spec.directory().resolveSibling(LongRunReports.SEGMENTS));
    }
}
