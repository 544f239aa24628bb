package io.minos.nemesis.members;

import static io.minos.nemesis.fault.definition.Aim.RANDOM;

import io.minos.checker.history.F;
import io.minos.checker.history.index.EvidenceFacts;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.checker.rule.durability.Backups;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.etcd.EtcdHelp;
import io.minos.nemesis.fault.BackupRestorer;
import io.minos.nemesis.fault.Contents;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * The drill that tells whether backups are any good: one is taken while clients write, and a node of a new cluster is started on it. The cluster under load goes on, since
 * putting a backup in its place loses the later writes by design. There is nothing to heal.
 */
public record Restore(Capabilities cluster, List<String> targets) implements Fault {
    public static final FaultDefinition DEFINITION = FaultDefinition.straining(
                    Part.MEMBERSHIP, it -> new Restore(it.cluster(), it.targets()))
            .needs(Capability.BACKUPS)
            .drawn(Role.EXCLUSIVE.of(0.7, RANDOM))
            .says(
                    "A snapshot of the targets is restored into a new node, which must hold what they held.",
                    EtcdHelp.RESTORE);

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        for (String node : targets) {
            Contents.Restored both = cluster.get(BackupRestorer.class).restoreBeside(node);
            Contents original = both.original();
            String detail = node + ": a new node serves from its snapshot; "
                    + original.keys().size() + " keys of revision " + original.revision() + " were compared";
            Evidence restored = Evidence.proof("restored", detail)
                    .stating(EvidenceFacts.of(EvidenceKind.BACKUP_RESTORED))
                    .with(F.BACKUP_CONTENTS, Backups.contents(node, false, original.revision(), original.keys()))
                    .with(
                            F.BACKUP_CONTENTS,
                            Backups.contents(
                                    node,
                                    true,
                                    both.copy().revision(),
                                    both.copy().keys()));
            seen.accept(
                    original.keys().isEmpty()
                            ? Evidence.against("keys", node + " has no keys that a backup could lose")
                            : restored);
        }
    }

    @Override
    public void heal(Consumer<Evidence> seen) {}
}
