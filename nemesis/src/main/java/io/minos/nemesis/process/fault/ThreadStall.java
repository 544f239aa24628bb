package io.minos.nemesis.process.fault;

import static io.minos.nemesis.fault.definition.Aim.FOLLOWER;
import static io.minos.nemesis.fault.definition.Aim.LEADER;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.DrawRule.Role;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.NodeThreads;
import io.minos.nemesis.process.NodeThreads.Task;
import io.minos.nemesis.process.ShellScripts;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Stops one thread of each target at its next system call, while the other threads go on. strace(1) attaches to that
 * thread alone and delays the call. The kernel lets the thread go when strace ends, however it ends.
 */
public final class ThreadStall implements Fault {
    private static final Parameter<String> THREAD = new Parameter<>(
                    "thread", "", "be the start of a thread's name", given -> given.getOrDefault("thread", ""))
            .means("Only a thread whose name begins with this text is stalled. Otherwise Minos prefers busy threads.");
    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(Part.PROCESS, ThreadStall::new, THREAD)
            .needs(Capability.PROCESSES)
            .traits(FaultTrait.STALLS)
            .by(Mechanism.TRACER)
            .by(Mechanism.STRACE)
            .drawn(Role.OUTAGE.of(2.5, LEADER, LEADER, FOLLOWER))
            .says("One busy thread of each target is stalled, while its other threads keep running.", """
                    The thread stops at its next system call and keeps its locks. Busy threads are chosen more often. \
                    To choose one, set thread to a prefix of its name in /proc. A Go or Java process may stop \
                    entirely when its garbage collector waits.
                    It needs strace and the permission to debug processes.
                    Evidence: the thread is stopped within 10 s, and others are not.
                    """);

    private static final String WHAT = "thread-state";
    /** HotSpot's compilers are the busiest threads of a young JVM, and no request waits for them. */
    private static final Pattern COMPILER = Pattern.compile("C[12] Compiler.*");

    private static final long SAMPLE_MILLIS = 200;
    private static final int SAMPLES_MAX = 10;
    private static final Duration STATE_WITHIN = Duration.ofSeconds(10);
    /** Attaching stops a thread too, but only briefly. */
    private static final long CONFIRM_MILLIS = 50;

    private static final String ATTACH = ShellScripts.read(ThreadStall.class, "stall-thread.sh");
    private static final String DETACH = "kill -s KILL \"$watcher\" \"$tracer\" 2>/dev/null || true";

    private record Stall(NodeThreads threads, Task task, Held tracer) {
        boolean isStopped() {
            try {
                return threads.task(task.id()).filter(now -> now.state() == 't').isPresent();
            } catch (IOException e) {
                return false;
            }
        }

        String describe() {
            return "thread " + task.id() + " (" + task.name() + ")";
        }
    }

    private final Injection injection;
    private final Map<String, Stall> stalls = new LinkedHashMap<>();

    private ThreadStall(Injection injection) {
        this.injection = injection;
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Attempts.each(injection.targets(), node -> seen.accept(stall(node)));
    }

    private Evidence stall(String node) throws IOException {
        OptionalLong pid = injection.cluster().pid(node);
        if (pid.isEmpty()) {
            return Evidence.against(WHAT, node + " was not running");
        }
        NodeThreads threads = NodeThreads.of(injection.cluster().nodes().machine(node), pid.getAsLong());
        List<Task> all = threads.tasks();
        if (all.size() < 2) {
            return Evidence.against(WHAT, node + " has only one thread; use pause");
        }
        if (candidates(all).isEmpty()) {
            return Evidence.against(
                    WHAT,
                    node + " has no thread whose name starts with "
                            + THREAD.in(injection.parameters()) + "; it has "
                            + all.stream().map(Task::name).distinct().limit(30).collect(Collectors.joining(", ")));
        }
        Optional<Task> chosen =
                injection.trigger().event().isPresent() ? chooseAtOnce(all) : chooseRunning(threads, all);
        if (chosen.isEmpty()) {
            return Evidence.against(
                    WHAT, node + ": no thread that could be stalled ran within " + SAMPLES_MAX * SAMPLE_MILLIS + " ms");
        }
        Stall stall =
                new Stall(threads, chosen.get(), hold(threads, chosen.get().id()));
        stalls.put(node, stall);
        if (!Deadline.await(
                STATE_WITHIN, () -> stall.isStopped() && Deadline.pause(CONFIRM_MILLIS) && stall.isStopped())) {
            return Evidence.against(WHAT, node + ": " + stall.describe() + " has ended, or makes no system call");
        }
        long free = threads.tasks().stream()
                .filter(task -> Character.toLowerCase(task.state()) != 't')
                .count();
        String detail = node + ": " + stall.describe() + " is in state t, and " + free + " others are not stopped";
        return free > 0 ? Evidence.proof(WHAT, detail) : Evidence.against(WHAT, detail);
    }

    /** Holds one of the threads from its next system call on. */
    public static Held hold(NodeThreads threads, long id) throws IOException {
        return Held.on(
                threads.host(),
                ATTACH,
                DETACH,
                Long.toString(id),
                threads.pids().stream().map(String::valueOf).collect(Collectors.joining(" ")));
    }

    private List<Task> candidates(List<Task> tasks) {
        String name = THREAD.in(injection.parameters());
        return tasks.stream()
                .filter(task -> name.isEmpty()
                        ? !COMPILER.matcher(task.name()).matches()
                        : task.name().startsWith(name))
                .toList();
    }

    /** A fault that waits for an event has no time for a sample, so it goes by all the processor time so far. */
    private Optional<Task> chooseAtOnce(List<Task> tasks) {
        return draw(candidates(tasks), task -> task.cpu().toMillis()).or(() -> draw(candidates(tasks), task -> 1));
    }

    /**
     * Weighs threads by the processor time that they take now or, if that is too little to measure, by how often they
     * run. Returns nothing if all of them only sleep, because to stall such a thread would test nothing.
     */
    private Optional<Task> chooseRunning(NodeThreads threads, List<Task> before) throws IOException {
        Map<Long, Duration> cpuBefore =
                before.stream().collect(Collectors.toMap(Task::id, Task::cpu, (one, same) -> one));
        Map<Long, Long> switchesBefore = threads.contextSwitches();
        Optional<Task> chosen = Optional.empty();
        for (int sample = 0; chosen.isEmpty() && sample < SAMPLES_MAX && Deadline.pause(SAMPLE_MILLIS); sample++) {
            List<Task> now = candidates(threads.tasks());
            chosen = draw(
                    now,
                    task -> task.cpu()
                            .minus(cpuBefore.getOrDefault(task.id(), task.cpu()))
                            .toMillis());
            if (chosen.isEmpty()) {
                Map<Long, Long> switches = threads.contextSwitches();
                chosen = draw(
                        now,
                        task -> switches.containsKey(task.id()) && switchesBefore.containsKey(task.id())
                                ? switches.get(task.id()) - switchesBefore.get(task.id())
                                : 0);
            }
        }
        return chosen;
    }

    private Optional<Task> draw(List<Task> tasks, ToLongFunction<Task> weight) {
        long sum = tasks.stream().mapToLong(weight).sum();
        long left = sum > 0 ? injection.random().nextLong(sum) : Long.MAX_VALUE;
        for (Task task : tasks) {
            left -= weight.applyAsLong(task);
            if (left < 0) {
                return Optional.of(task);
            }
        }
        return Optional.empty();
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts.each(stalls.entrySet(), stall -> {
            release(stall.getKey(), stall.getValue(), seen);
            stalls.remove(stall.getKey());
        });
    }

    private static void release(String node, Stall stall, Consumer<Evidence> seen) throws IOException {
        if (!stall.tracer().isRemoved()) {
            stall.tracer().letGo();
            stall.tracer()
                    .lapse()
                    .ifPresent(
                            why -> seen.accept(Evidence.malfunction("heartbeat", "the stall on " + node + " " + why)));
        }
        if (!Deadline.await(STATE_WITHIN, () -> !stall.isStopped())) {
            throw new IOException(node + ": " + stall.describe() + " stays stopped");
        }
        seen.accept(Evidence.note(WHAT, node + ": " + stall.describe() + " is no longer stopped"));
    }
}
