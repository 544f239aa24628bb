package io.minos.nemesis.process;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The threads of a node's process and of the processes that it has started, as proc(5) shows them on its host.
 *
 * @param pids the process that Minos has started comes first
 */
public record NodeThreads(Host host, List<Long> pids) {
    /** The unit of times in {@code /proc} (USER_HZ), on every architecture that runs a JVM. */
    public static final Duration TICK = Duration.ofMillis(10);

    private static final String SESSION = ShellScripts.read(NodeThreads.class, "list-session.sh") + "members \"$1\"";
    private static final String THREADS = "for pid; do cat /proc/$pid/task/*/stat; done 2>/dev/null; exit 0";
    private static final String PROCESSES = "for pid; do cat /proc/$pid/stat; done 2>/dev/null; exit 0";
    private static final String SWITCHES =
            "for pid; do grep -H ctxt_switches /proc/$pid/task/*/status; done 2>/dev/null; exit 0";
    private static final String WAITS = "for pid; do grep -H . /proc/$pid/task/*/schedstat; done 2>/dev/null; exit 0";
    /** The fields are the nanoseconds on a processor, those on a run queue, and the number of turns (sched-stats). */
    private static final Pattern WAIT = Pattern.compile("/proc/\\d+/task/(\\d+)/schedstat:\\d+ (\\d+) [1-9]\\d*");

    private static final Pattern SWITCH_COUNT = Pattern.compile("/proc/\\d+/task/(\\d+)/status:\\w+:\\s*(\\d+)");
    /** The fields are id, name, state, ten others, user time and system time. */
    private static final Pattern STAT = Pattern.compile("(\\d+) \\((.*)\\) (\\S)(?: \\S+){10} (\\d+) (\\d+) [^)]*");

    /**
     * One thread.
     *
     * @param state such as {@code R} for running, and {@code t} for stopped by a tracer
     * @param cpu the processor time that it has taken
     */
    public record Task(long id, String name, char state, Duration cpu) {}

    public NodeThreads {
        pids = List.copyOf(pids);
    }

    /** Finds the processes that belong to the node now. */
    public static NodeThreads of(Host host, long pid) throws IOException {
        List<Long> all = host.equals(Host.HERE)
                ? List.copyOf(ProcessTable.now().tree(pid))
                : host.run(SESSION, Long.toString(pid))
                        .lines()
                        .map(Long::valueOf)
                        .toList();
        return new NodeThreads(
                host, Stream.concat(Stream.of(pid), all.stream()).distinct().toList());
    }

    /** Returns the threads that are alive. */
    public List<Task> tasks() throws IOException {
        return read(THREADS);
    }

    /** Returns the thread with this id; empty if it has ended. */
    public Optional<Task> task(long id) throws IOException {
        return tasks().stream().filter(task -> task.id() == id).findFirst();
    }

    /** Returns how often each thread has left a processor, by its id. This shows work too short for {@link #TICK}. */
    public Map<Long, Long> contextSwitches() throws IOException {
        return lines(SWITCHES)
                .map(SWITCH_COUNT::matcher)
                .filter(Matcher::matches)
                .collect(Collectors.toMap(
                        count -> Long.valueOf(count.group(1)), count -> Long.valueOf(count.group(2)), Long::sum));
    }

    /** Returns how long each thread has waited for a processor, by its id; nothing if the kernel does not count that. */
    public Map<Long, Duration> waits() throws IOException {
        return lines(WAITS)
                .map(WAIT::matcher)
                .filter(Matcher::matches)
                .collect(Collectors.toMap(
                        wait -> Long.valueOf(wait.group(1)),
                        wait -> Duration.ofNanos(Long.parseLong(wait.group(2))),
                        (first, second) -> second));
    }

    /** Returns the processor time of all threads, also of those that have ended. */
    public Duration cpu() throws IOException {
        return read(PROCESSES).stream().map(Task::cpu).reduce(Duration.ZERO, Duration::plus);
    }

    private Stream<String> lines(String script) throws IOException {
        return host.run(script, pids.stream().map(String::valueOf).toArray(String[]::new))
                .lines();
    }

    private List<Task> read(String script) throws IOException {
        return lines(script)
                .map(STAT::matcher)
                .filter(Matcher::matches)
                .map(stat -> new Task(
                        Long.parseLong(stat.group(1)),
                        stat.group(2),
                        stat.group(3).charAt(0),
                        TICK.multipliedBy(Long.parseLong(stat.group(4)) + Long.parseLong(stat.group(5)))))
                .filter(task -> task.state() != 'Z' && task.state() != 'X')
                .toList();
    }
}
