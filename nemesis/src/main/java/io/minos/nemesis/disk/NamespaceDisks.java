package io.minos.nemesis.disk;

import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.ShellScripts;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Waits;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A tmpfs for each node in a mount namespace of our own, or a device that lies in one. A process of ours holds the namespace, so that a node's data outlives the
 * node; it waits at the end of a pipe from this process, so that it and the mounts go when this process goes, however it ends.
 */
record NamespaceDisks(Kind kind, Path directory, List<String> nodes, long bytesEach, Process holder) implements NodeDisks {
    private static final long SECONDS_MAX = 30;
    /** A small disk beside the nodes'. */
    private static final String TRIAL = ".trial";
    private static final int TRIAL_BYTES = 8 << 20;
    private static final String HOLD = ShellScripts.read(NamespaceDisks.class, "hold-disks.sh");

    /** How the namespace is made and entered. */
    enum Kind {
        /** By root. */
        MOUNTS(List.of("unshare", "--mount"), List.of("nsenter", "--mount"), "", "a tmpfs of %d MiB for each node"),
        /** By root, in this process's own namespace. */
        SHARED(List.of("setsid"), MOUNTS.enter, "", MOUNTS.description),
        /** By root; each can fail. */
        DEVICES(MOUNTS.make, MOUNTS.enter, Devices.MAKE, "an ext4 of %d MiB on a loop device for each node"),
        /** By anybody, where the system allows it. */
        USER(List.of("unshare", "--user", "--map-root-user", "--mount"), List.of("nsenter", "--user", "--mount", "--preserve-credentials"), "", "a tmpfs of %d MiB for each node, in a user namespace");

        private final List<String> make;
        private final List<String> enter;
        private final String more;
        private final String description;

        Kind(List<String> make, List<String> enter, String more, String description) {
            this.make = make;
            this.enter = enter;
            this.more = more;
            this.description = description;
        }
    }

    static NamespaceDisks ofRoot(Path directory, List<String> nodes, long bytesEach) throws IOException {
        return open(Kind.MOUNTS, directory, nodes, bytesEach);
    }

    static NamespaceDisks ofAnybody(Path directory, List<String> nodes, long bytesEach) throws IOException {
        return open(Kind.USER, directory, nodes, bytesEach);
    }

    static NamespaceDisks onDevices(Path directory, List<String> nodes, long bytesEach) throws IOException {
        return open(Kind.DEVICES, directory, nodes, bytesEach);
    }

    static NamespaceDisks open(Kind kind, Path directory, List<String> nodes, long bytesEach) throws IOException {
        List<String> command = new ArrayList<>(kind.make);
        command.addAll(List.of("sh", "-c", HOLD, "minos-disks", Long.toString(bytesEach)));
        for (String node : nodes) {
            command.add(Files.createDirectories(directory.resolve(node)).toString());
        }
        Files.createDirectories(directory.resolve(TRIAL));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("MORE", kind.more);
        builder.environment().put("TRIAL", TRIAL);
        builder.environment().put("TRIAL_BYTES", Integer.toString(TRIAL_BYTES));
        NamespaceDisks disks = new NamespaceDisks(kind, directory, List.copyOf(nodes), bytesEach, builder.start());
        try {
            String answer = firstLine(disks.holder);
            if (!answer.equals("ready")) {
                throw new IOException(answer.isEmpty() ? "unshare failed" : answer);
            }
            FullDiskTrial.pass(disks.fromHere(directory.resolve(TRIAL)));
            return disks;
        } catch (IOException | RuntimeException e) {
            disks.close();
            Files.deleteIfExists(directory.resolve(TRIAL));
            throw e;
        }
    }

    private static String firstLine(Process process) throws IOException {
        CompletableFuture<String> line = CompletableFuture.supplyAsync(() -> {
            BufferedReader reader = new BufferedReader(process.inputReader(StandardCharsets.UTF_8));
            return reader.lines().findFirst().orElse("");
        }, task -> Daemons.start("disks", task));
        return Waits.result(line, Duration.ofSeconds(SECONDS_MAX), "unshare");
    }

    @Override
    public Path disk(String node) {
        if (!nodes.contains(node)) {
            throw new IllegalArgumentException("no disk was made for " + node);
        }
        return directory.resolve(node);
    }

    @Override
    public Path diskFromHere(String node) {
        return fromHere(disk(node));
    }

    private Path fromHere(Path inside) {
        return Path.of("/proc/" + holder.pid() + "/root" + inside);
    }

    @Override
    public List<String> wrap(List<String> command) {
        List<String> wrapped = new ArrayList<>(kind.enter);
        wrapped.addAll(List.of("--target", Long.toString(holder.pid()), "--wd=" + Path.of("").toAbsolutePath(), "--"));
        wrapped.addAll(command);
        return wrapped;
    }

    @Override
    public boolean resize(String node, long bytes) throws IOException {
        if (kind == Kind.DEVICES) return false;
        // The kernel lists the owner as the outer user, which a user namespace could not give back to it.
        Exec.of(wrap(List.of("mount", "--options-mode", "ignore", "-o", "remount,size=" + bytes, disk(node).toString()))).output();
        return true;
    }

    @Override
    public boolean bounded() {
        return true;
    }

    @Override
    public String describe() {
        return String.format(Locale.ROOT, kind.description, bytesEach >> 20);
    }

    @Override
    public Devices failing() throws IOException {
        return kind == Kind.DEVICES ? new Devices(this) : NodeDisks.super.failing();
    }

    @Override
    public void close() {
        try {
            holder.getOutputStream().close();
            holder.waitFor(SECONDS_MAX, TimeUnit.SECONDS);
        } catch (IOException e) {
            // it is gone already
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        holder.destroyForcibly();
    }
}
