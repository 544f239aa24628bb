package io.minos.scenarios.bench.cli;

import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A benchmark that compares stores with the API of etcd. */
abstract class StoreBenchCommand extends Subcommand {
    private static final Set<String> SPEAK_ETCD = Set.of("reference", "etcd");

    @Parameters(
            arity = "0..*",
            defaultValue = "node etcd",
            split = " ",
            paramLabel = "STORE",
            description = "Stores to measure: node (the reference node), etcd (from the PATH) or etcd:PATH "
                    + "(default: ${DEFAULT-VALUE}).")
    List<String> stores;

    @Option(
            names = "--nodes",
            split = ",",
            defaultValue = "1,3",
            paramLabel = "N",
            description = "Cluster sizes to measure (default: ${DEFAULT-VALUE}).")
    List<Integer> nodes;

    @Option(
            names = "--out",
            defaultValue = "runs",
            paramLabel = "DIR",
            description = "Directory for the nodes' temporary data; put it on the disk you want to measure "
                    + "(default: ${DEFAULT-VALUE}).")
    Path out;

    @Option(
            names = "--seed",
            defaultValue = "1",
            paramLabel = "N",
            description = "Random seed for the keys (default: ${DEFAULT-VALUE}).")
    long seed;

    /** A store that is not here is left out, and said to be; with none left there is nothing to do. */
    static Map<String, StoreProgram> binaries(List<String> stores, PrintWriter terminal) {
        Map<String, StoreProgram> binaries = new LinkedHashMap<>();
        for (String store : stores) {
            String target = store.equals("node") ? "reference" : store;
            if (!Stores.isTarget(target) || !SPEAK_ETCD.contains(target.split(":", 2)[0])) {
                throw new ScenarioException("there is no store \"" + store + "\"; there are node, etcd, etcd:PATH");
            }
            try {
                StoreProgram program = Stores.program(target);
                binaries.put(store, program);
                terminal.println(store + ": " + (program.name() + " " + program.version()).strip());
            } catch (IOException e) {
                terminal.println(store + ": not measured, " + e.getMessage());
            }
        }
        if (binaries.isEmpty()) {
            throw new ScenarioException("there is nothing to measure");
        }
        return binaries;
    }
}
