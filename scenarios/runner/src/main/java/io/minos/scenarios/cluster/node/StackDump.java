package io.minos.scenarios.cluster.node;

import io.minos.nemesis.process.HostProcess;
import io.minos.nemesis.process.ShellScripts;
import io.minos.nemesis.threads.Deadline;
import io.minos.scenarios.store.profile.NodeQuery;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** Takes the stacks of a node: as its profile says, or else in the way that suits each of its processes. */
public final class StackDump {

    private static final String SCRIPT = ShellScripts.read(StackDump.class, "stacks.sh");
    private static final String GO_DUMP = "SIGQUIT: quit";
    private static final Duration EXIT_WITHIN = Duration.ofSeconds(10);
    private static final int LOG_BYTES_MAX = 64 << 20;

    private StackDump() {}

    /**
     * Returns the stacks, followed by the kernel's view of the threads and descriptors. The text says what has failed.
     *
     * @param mayDisturb whether a debugger may stop the node, and SIGQUIT may end a Go program
     */
    public static String of(RunningNode node, Optional<NodeQuery> query, boolean mayDisturb) {
        var text = new StringBuilder();
        String kernel = "";
        try {
            kernel = run(node, "kernel_view");
            if (query.isEmpty() || !askByProfile(node, query.get(), text)) {
                text.append(run(node, "jvm_stacks"));
                if (mayDisturb) {
                    text.append(run(node, "native_stacks"));
                    for (String pid : run(node, "go_processes").lines().toList()) {
                        text.append(quit(node, pid));
                    }
                }
            }
        } catch (IOException e) {
            text.append("The stacks could not be read: ").append(e.getMessage()).append('\n');
        }
        return text + "\n" + kernel;
    }

    private static boolean askByProfile(RunningNode node, NodeQuery query, StringBuilder text) {
        try {
            text.append(NodeQueries.ask(node, query));
            return !text.isEmpty();
        } catch (IOException e) {
            text.append("The profile's way to the stacks has failed: ")
                    .append(e.getMessage())
                    .append("\n\n");
            return false;
        }
    }

    private static String run(RunningNode node, String function) throws IOException {
        return node.host()
                .run(
                        NodeQueries.COMMAND_WITHIN,
                        SCRIPT + "\n" + function + " " + node.pids(),
                        Path.of(System.getProperty("java.home"), "bin").toString());
    }

    /** Go prints its goroutines and exits. They are moved out of the log, where they would look like a crash. */
    private static String quit(RunningNode node, String pid) throws IOException {
        long before = Files.size(node.log());
        HostProcess process = HostProcess.of(node.host(), Long.parseLong(pid));
        node.expectExit().run();
        String printed = NodeQueries.signal(node, "QUIT", pid);
        if (!Deadline.await(EXIT_WITHIN, process::hasEnded)) {
            return printed;
        }
        try (var log = new RandomAccessFile(node.log().toFile(), "rw")) {
            byte[] tail = new byte[(int) Math.min(log.length() - before, LOG_BYTES_MAX)];
            log.seek(before);
            log.readFully(tail);
            int start = new String(tail, StandardCharsets.ISO_8859_1).indexOf(GO_DUMP);
            if (start >= 0) {
                log.setLength(before + start);
            }
            return new String(tail, StandardCharsets.UTF_8);
        }
    }
}
