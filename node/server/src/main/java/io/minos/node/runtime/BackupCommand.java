package io.minos.node.runtime;

import io.minos.node.apply.StateMachine;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** {@code backup}, with the flags of {@code etcdctl backup}. */
final class BackupCommand {
    static final String USAGE = """
            usage: minos node backup --data-dir DIR --backup-dir DIR [flags]
              Copies a member's v2 and v3 data, including users, leases and alarms, into a data directory for a new
              one-member cluster with new IDs. The member can keep running and is not modified. As with etcd, start
              the copy with 'minos node --force-new-cluster --data-dir BACKUP-DIR', then update its peer URLs and
              add members.

              --data-dir        Path to the member's data directory.
              --wal-dir         Path to the member's WAL directory (default: in --data-dir).
              --backup-dir      Path to the backup directory, which must be new or empty.
              --backup-wal-dir  Path to the backup's WAL directory, new or empty (default: in --backup-dir).
              --with-v3         Accepted for compatibility with etcdctl; v3 data is always copied.""";
    private static final OfflineCommand COMMAND = new OfflineCommand(
            "backup",
            USAGE,
            0,
            Set.of("data-dir", "wal-dir", "backup-dir", "backup-wal-dir"),
            Set.of("data-dir", "backup-dir"),
            Set.of("with-v3"));

    private BackupCommand() {}

    /** @return 0 if it is made, 1 if not, 254 for misuse */
    static int run(List<String> args, PrintStream out, PrintStream err) {
        return COMMAND.run(args, out, err, given -> {
            Path dataDir = Path.of(given.values().get("data-dir"));
            Path backupDir = Path.of(given.values().get("backup-dir"));
            Backup backup = new Backup(DataDirectory.at(dataDir, wal(given.values(), "wal-dir", dataDir)));
            Backup.Made made =
                    backup.into(new NewDataDirectory(backupDir, wal(given.values(), "backup-wal-dir", backupDir)));
            StateMachine state = made.state();
            err.println("backed up v2 index " + state.v2().index() + " and revision "
                    + state.store().revision() + " to " + backupDir + ": member "
                    + made.identity().member() + " of cluster "
                    + made.identity().cluster());
        });
    }

    private static Path wal(Map<String, String> values, String flag, Path dataDir) {
        return values.containsKey(flag) ? Path.of(values.get(flag)) : dataDir.resolve("member/wal");
    }
}
