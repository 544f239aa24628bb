package io.minos.checker.check;

import io.minos.checker.history.History;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The catalogue: every check by its name, in the order reports show them. */
public final class Checks {
    private Checks() {}

    /**
     * Every check, with its defaults. Which keys belong to which workload follows from the history: the keys of txns and
     * those connected with them go to {@code linearizable-txn}, keys that were only added to {@code set}, all others to
     * {@code linearizable-register}.
     *
     * @param logs each node's log, line by line; the stream is closed after use
     */
    public static List<Check> standard(Map<String, Supplier<Stream<String>>> logs) {
        return List.of(
                new LinearizableRegister(),
                new LinearizableTxn(),
                new SerializableTxn(),
                new SetCheck(),
                new WatchCheck(),
                new LeaseCheck(),
                new LockCheck(),
                new Durability(),
                new Convergence(),
                new RevisionMonotonic(),
                new SerializableReads(),
                new Sessions(),
                new Compactions(),
                new KeyVersions(),
                new Responses(),
                new Quota(),
                new Members(),
                new Backups(),
                new RaftLog(logs),
                new NodeLogs(logs),
                new InnerPromises(),
                new RecoveryCheck(),
                new AvailabilityCheck(),
                new FaultsEffective(),
                new EnoughEvidence());
    }

    /** The checks that the history gives anything to judge. A scenario that wants one in any case asks for it by {@link #named}. */
    public static List<Check> concerning(History history, Map<String, Supplier<Stream<String>>> logs) {
        return standard(logs).stream().filter(check -> check.concerns(history)).toList();
    }

    /**
     * Returns the names with those that no pass can do without. Whatever a scenario asks for, the run must have seen something,
     * the cluster must come back, and the responses must make sense;
     * and linearizability is a claim about all fields of a key, versions included.
     */
    public static Set<String> withImplied(Collection<String> names, History history) {
        Set<String> all = new LinkedHashSet<>(names);
        all.add(Responses.NAME);
        all.add(EnoughEvidence.NAME);
        if (new RecoveryCheck().concerns(history)) all.add(RecoveryCheck.NAME);
        if (names.stream().anyMatch(name -> name.startsWith("linearizable-")) && new KeyVersions().concerns(history)) all.add(KeyVersions.NAME);
        return all;
    }

    /** The names {@link #named} takes, in the order of {@link #standard}. */
    public static List<String> names() {
        return standard(Map.of()).stream().map(Check::name).toList();
    }

    /** @throws IllegalArgumentException one line, naming the unknown check and the known ones */
    public static List<Check> named(List<String> names, Map<String, Supplier<Stream<String>>> logs) {
        List<String> known = names();
        for (String name : names) {
            if (!known.contains(name)) throw new IllegalArgumentException("There is no check \"" + name + "\"; there are: " + String.join(", ", known));
        }
        return standard(logs).stream().filter(check -> names.contains(check.name())).toList();
    }
}
