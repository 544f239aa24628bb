package io.minos.nemesis.etcd;

/** The paragraphs of {@code minos faults KIND} that say something particular to etcd. */
public final class EtcdHelp {
    public static final String DAMAGED_FILES = """
            files is a pattern in the data directory, in which * also matches a slash. wipe deletes all matching \
            files, and the other faults pick one. With stays: true, a node that responds remains a member with its \
            damaged files. The simulator supports neither parameter.
            Wrong responses after such damage are violations only if the store guarantees to detect it, as in \
            promises: {detects: {bit-flip: ["*.blk"]}}. Spell the pattern exactly as the guarantee does. etcd detects \
            a bit-flip in member/wal/*.wal and member/snap/*.snap.
            """;
    public static final String FULL_DISK = """
            Each node has a tmpfs of cluster.disk bytes, which needs root or user namespaces. Minos fills it, \
            except for the bytes that leave gives. It never fills a plain directory: there it fills etcd's \
            quota, or skips the fault.
            With quota: true, Minos fills etcd's quota, restarts the targets, and checks the responses under \
            the NOSPACE alarm. The load must fit in the quota, which is a twelfth of cluster.disk unless the \
            scenario sets quota-backend-bytes.
            """;
    public static final String RESTORE = """
            The new node is a separate cluster on this machine, and logs to nodes/restored/. It must have the \
            original keys, values, revisions and leases. For etcd, etcdutl or etcdctl must be in the same \
            directory as etcd.
            Evidence: the new node serves reads, and has keys.
            """;
    public static final String DOWNGRADE = """
            It needs etcd 3.6 or newer. No node changes its program.
            Evidence: the cluster's version falls.
            """;

    private EtcdHelp() {}
}
