package io.minos.nemesis.fault.definition;

/** The paragraphs that {@code minos faults KIND} prints for several kinds. */
public final class SharedHelp {
    public static final String NAMED_LINKS = """
            In place of a target, links can name the links, as in "n1-n2,n2-n3". Minos extends the fault by up to 3 s \
            until it hits the store's own traffic.
            """;
    public static final String CUT_EVIDENCE = """
            Evidence: a probe passed before the fault and fails during it, and no data passes the cut.
            """;
    public static final String DELAY_EVIDENCE = """
            Evidence: two thirds of the probes are delayed.
            """;
    public static final String CLIENTS_ONLY = """
            It hits only Minos's clients, and also works with a single node. Minos extends the fault by up to 3 s \
            until the history shows that it has hit their requests. An existing cluster must be at http:// URLs or at \
            HOST:PORT.
            """;
    public static final String RESET_EVIDENCE = """
            Evidence: a probe's connection is reset within 5 s.
            """;
    public static final String PACKETS = """
            The rate is the fraction of the packets that is hit. TCP recovers from this, so a store sees delays and \
            stalls.
            """;
    public static final String PACKET_EVIDENCE = """
            Evidence: the kernel counts affected packets.
            """;
    public static final String REFUSED_WRITES = """
            Evidence: a write fails, and the node logs the error, crashes, raises an alarm or rejects writes.
            """;
    public static final String TRACING = """
            It traces the node, which needs perl, Linux 5.3 on x86-64 or ARM64, and root or \
            kernel.yama.ptrace_scope=0. Faults that trace the same node wait for each other.
            Evidence: a matching call is hit before the fault ends.
            """;
    public static final String DAMAGE = """
            Minos kills the node, damages its files, restarts it, and waits up to 15 s for a response. The node may \
            refuse to start. It may have forgotten its votes, so healing replaces it by a new member. If the store \
            cannot change its members, healing restarts the node without data.
            """;
    public static final String REPLACEMENT = """
            With learner: true, the new member joins as a learner first.
            """;
    public static final String DAMAGE_EVIDENCE = """
            Evidence: the other nodes accept a write while the node is down, and the node's files have changed.
            """;
    public static final String CLOCKS = """
            A negative value sets the clock back or slows it. The monotonic clock, which drives timeouts, is not \
            affected, and neither is a program that starts during the fault. It needs x86-64 or ARM64, and root or \
            kernel.yama.ptrace_scope=0.
            Evidence: the node reports the skewed time within 10 s. If it reports no clock, the skewed clock \
            functions are read back from the memory of its process that listens on a TCP port. That does not show \
            whether the store calls them.
            """;
    public static final String MEMBER_EVIDENCE = """
            Evidence: the member list changes within 60 s.
            """;
    public static final String LEADER_EVIDENCE = """
            Evidence: another node becomes the leader.
            """;
    public static final String OPERATOR_COMMANDS = """
            The store must declare the operator action of the same name.
            Evidence: the one that the store declares for that action, such as the changed output of its command \
            evidence.
            """;
    public static final String RESTART_EVIDENCE = """
            By default, all nodes are targets. A node restarts only while all other nodes serve.
            A rolling-restart with waits: false stops its targets in whatever state they are, and healing starts \
            them. A node that takes longer than 700 ms to stop has its clients' connections closed.
            Evidence: each target serves as a new process before the fault ends.
            """;

    private SharedHelp() {}
}
