package io.minos.junit.port;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A cluster to start.
 *
 * @param name of the test, for the reports
 * @param flags for every node, by etcd's names, without the dashes
 * @param mutant a bug for the reference node
 * @param hosts as {@code --hosts} takes them
 * @param faults the kinds that the test has declared
 * @param baseline the file of the accepted findings
 */
public record ClusterPlan(
        String name,
        int nodes,
        String target,
        Optional<Long> seed,
        Map<String, String> flags,
        Optional<String> mutant,
        Optional<String> hosts,
        List<String> faults,
        Optional<String> baseline) {
    public ClusterPlan {
        flags = Map.copyOf(flags);
        faults = List.copyOf(faults);
    }

    /** Creates a plan without a baseline. */
    public ClusterPlan(
            String name,
            int nodes,
            String target,
            Optional<Long> seed,
            Map<String, String> flags,
            Optional<String> mutant,
            Optional<String> hosts,
            List<String> faults) {
        this(name, nodes, target, seed, flags, mutant, hosts, faults, Optional.empty());
    }

    /** On this machine, and prepared for no particular fault. */
    public ClusterPlan(
            String name,
            int nodes,
            String target,
            Optional<Long> seed,
            Map<String, String> flags,
            Optional<String> mutant) {
        this(name, nodes, target, seed, flags, mutant, Optional.empty(), List.of());
    }

    public ClusterPlan withHosts(String text) {
        return new ClusterPlan(name, nodes, target, seed, flags, mutant, Optional.of(text), faults, baseline);
    }

    public ClusterPlan withFaults(List<String> more) {
        return new ClusterPlan(
                name,
                nodes,
                target,
                seed,
                flags,
                mutant,
                hosts,
                Stream.concat(faults.stream(), more.stream()).toList(),
                baseline);
    }

    public ClusterPlan withBaseline(String file) {
        return new ClusterPlan(name, nodes, target, seed, flags, mutant, hosts, faults, Optional.of(file));
    }

    public ClusterPlan named(String other) {
        return new ClusterPlan(other, nodes, target, seed, flags, mutant, hosts, faults, baseline);
    }

    public ClusterPlan on(String other) {
        return new ClusterPlan(name, nodes, other, seed, flags, mutant, hosts, faults, baseline);
    }

    public ClusterPlan seeded(long other) {
        return new ClusterPlan(name, nodes, target, Optional.of(other), flags, mutant, hosts, faults, baseline);
    }

    public ClusterPlan flagged(String flag, String value) {
        Map<String, String> more = new TreeMap<>(flags);
        more.put(flag, value);
        return new ClusterPlan(name, nodes, target, seed, more, mutant, hosts, faults, baseline);
    }

    public ClusterPlan planted(String bug) {
        return new ClusterPlan(name, nodes, target, seed, flags, Optional.of(bug), hosts, faults, baseline);
    }
}
