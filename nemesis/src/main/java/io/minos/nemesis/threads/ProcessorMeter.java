package io.minos.nemesis.threads;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Measures the processor time of this JVM and of all that it starts, by role. A role is sampled, so the last moments of
 * a process count as {@code other}, and those of a thread as {@code minos}. Thread-safe.
 */
public final class ProcessorMeter implements AutoCloseable {
    public enum Role {
        MINOS,
        PROXIES,
        NODES,
        ADAPTERS,
        RECORDERS,
        OTHER
    }

    private static final long SAMPLE_MILLIS = 500;
    /** The other samples look only for the children of main threads, and so read a file or two for a process. */
    private static final int SAMPLES_PER_FULL_WALK = 10;
    /** Linux's USER_HZ is 100. */
    private static final long NANOS_PER_TICK = 10_000_000;
    /** The places of utime and cutime in {@code /proc/PID/stat}, after the name. The system's time follows each. */
    private static final int OWN = 11;

    private static final int OF_ENDED_CHILDREN = 13;
    /** By process or thread. */
    private static final Map<Object, Role> ROLES = Collections.synchronizedMap(new WeakHashMap<>());

    private static final Set<ProcessorMeter> OPEN = ConcurrentHashMap.newKeySet();

    private final Map<Object, Long> sampledNanos = new WeakHashMap<>();
    private final Map<Role, Long> nanos = new EnumMap<>(Role.class);
    private final Thread sampler;
    private long ownNanos;
    private long childrenNanos;

    public ProcessorMeter() {
        take();
        OPEN.add(this);
        sampler = Daemons.start(
                "processor-meter",
                () -> Waits.unlessInterrupted(() -> {
                    for (long samples = 0; ; samples++) {
                        Thread.sleep(SAMPLE_MILLIS);
                        sample(samples % SAMPLES_PER_FULL_WALK == 0);
                    }
                }));
    }

    /** Counts a process and its descendants for this role. */
    public static void assign(Process process, Role role) {
        ROLES.put(process, role);
    }

    /** Returns the processor time of this JVM and of all that it has started. */
    public static long totalNanos() {
        return treeNanos(ProcessHandle.current().pid(), true);
    }

    public static void assignToProxies(Thread thread) {
        ROLES.put(thread, Role.PROXIES);
    }

    /** Returns the seconds since the last call, by the names of the roles. */
    public synchronized Map<String, Double> take() {
        sample(true);
        long self = ProcessHandle.current().pid();
        long own = statNanos(self, OWN);
        long children = treeNanos(self, true) - own;
        long proxies = nanos.getOrDefault(Role.PROXIES, 0L);
        long assigned = nanos.values().stream().mapToLong(Long::longValue).sum() - proxies;
        nanos.put(Role.MINOS, own - ownNanos - proxies);
        nanos.put(Role.OTHER, children - childrenNanos - assigned);
        ownNanos = own;
        childrenNanos = children;
        Map<String, Double> seconds = new TreeMap<>();
        nanos.forEach((role, used) -> seconds.put(role.name().toLowerCase(Locale.ROOT), Math.max(0, used) / 1e9));
        nanos.clear();
        return seconds;
    }

    private void sample(boolean allThreads) {
        Map<Object, Role> roles = new HashMap<>();
        ROLES.forEach(roles::put);
        if (!allThreads) roles.values().removeIf(Role.ADAPTERS::equals); // They are many, and seldom end.
        roles.forEach((user, role) -> sample(user, role, allThreads));
    }

    /** Counts the last moments of a node that is about to be killed. In a storm they are much of its life. */
    public static void sampleNode(Process node) {
        OPEN.forEach(meter -> meter.sample(node, Role.NODES, false));
    }

    private void sample(Object user, Role role, boolean allThreads) {
        long now = user instanceof Process process
                ? (process.isAlive() ? treeNanos(process.pid(), allThreads) : 0)
                : ManagementFactory.getThreadMXBean().getThreadCpuTime(((Thread) user).threadId());
        synchronized (this) {
            nanos.merge(role, Math.max(0, now - sampledNanos.getOrDefault(user, 0L)), Long::sum);
            sampledNanos.merge(user, Math.max(0, now), Math::max);
        }
    }

    /** Walking down costs less than {@link ProcessHandle#descendants}, which reads every process of the machine. */
    private static long treeNanos(long pid, boolean allThreads) {
        long sum = statNanos(pid, OWN) + statNanos(pid, OF_ENDED_CHILDREN);
        String[] tasks = allThreads ? new File("/proc/" + pid + "/task").list() : new String[] {Long.toString(pid)};
        for (String task : Objects.requireNonNullElse(tasks, new String[0])) {
            for (String child : read(pid, "task/" + task + "/children").split(" ", -1)) {
                sum += child.isBlank() ? 0 : treeNanos(Long.parseLong(child), allThreads);
            }
        }
        return sum;
    }

    private static long statNanos(long pid, int field) {
        String stat = read(pid, "stat");
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
        return fields.length <= field + 1
                ? 0
                : (Long.parseLong(fields[field]) + Long.parseLong(fields[field + 1])) * NANOS_PER_TICK;
    }

    private static String read(long pid, String file) {
        try (var in = new FileInputStream("/proc/" + pid + "/" + file)) {
            return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
        } catch (IOException ended) {
            return "";
        }
    }

    @Override
    public void close() {
        OPEN.remove(this);
        sampler.interrupt();
    }
}
