package io.minos.nemesis.fault;

import io.minos.checker.check.Backups;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Particulars.Part;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The drill that tells whether backups are any good: one is taken while clients write, and a node of a new cluster is started on it. The cluster under load goes on, since
 * putting a backup in its place loses the later writes by design. There is nothing to heal.
 */
record Restore(Capabilities cluster, List<String> targets) implements Fault {
    static final Particulars PARTICULARS = Particulars.straining(Part.MEMBERSHIP, it -> new Restore(it.cluster(), it.targets()))
            .needs(Capability.BACKUPS).says("A snapshot of the targets is restored into a new node, which must hold what they held.");

    private static final int DIFFERENCES_MAX = 10;
    private static final String MISSING = "missing";

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        for (String node : targets) {
            Contents.Restored both = cluster.get(BackupRestorer.class).restoreBeside(node);
            Contents original = both.original();
            String detail = node + ": a new node serves from its snapshot; " + original.keys().size() + " keys of revision " + original.revision() + " were compared";
            seen.accept(original.keys().isEmpty() ? Evidence.against("keys", node + " has no keys that a backup could lose") : Evidence.proof(Backups.RESTORED, detail));
            differences(original, both.copy()).limit(DIFFERENCES_MAX).forEach(how -> seen.accept(Evidence.note(Backups.DIFFERS, "The backup of " + node + " " + how + ".")));
        }
    }

    private static Stream<String> differences(Contents original, Contents copy) {
        if (copy.revision() < original.revision()) {
            return Stream.of("ends at revision " + copy.revision() + ", and revision " + original.revision() + " was read before it began");
        }
        return Stream.concat(original.keys().keySet().stream(), copy.keys().keySet().stream()).distinct().sorted()
                .filter(key -> !Objects.equals(original.keys().get(key), copy.keys().get(key)))
                .map(key -> "differs at revision " + original.revision() + ": " + key + " was " + original.keys().getOrDefault(key, MISSING) + " and is " + copy.keys().getOrDefault(key, MISSING));
    }

    @Override
    public void heal(Consumer<Evidence> seen) {}
}
