package io.minos.nemesis.process.fault;

import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.NodeThreads;
import io.minos.nemesis.process.ShellScripts;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Gives processes a share of one processor, by the quota of a cgroup. Where Minos may not make one, they run for that
 * share of the time, between SIGCONT and SIGSTOP. The script that holds either ends it when Minos is gone.
 */
public record CpuLimit(NodeThreads threads, Held held, long sinceNanos, Duration cpuBefore) {
    static final String WHAT = "cpu-time";

    /** The kernel's default period of a quota, and that of the signals. */
    private static final int PERIOD_MILLIS = 100;

    private static final String LIMIT = ShellScripts.read(CpuLimit.class, "throttle.sh");
    private static final String LIFT = ShellScripts.read(CpuLimit.class, "unthrottle.sh");
    private static final String THROTTLED_PERIODS = "sed -n 's/^nr_throttled //p' \"$1/cpu.stat\"";

    public static CpuLimit on(NodeThreads threads, int percent, boolean triesCgroup) throws IOException {
        int runMillis = PERIOD_MILLIS * percent / 100;
        List<String> arguments = new ArrayList<>(List.of(
                Boolean.toString(triesCgroup),
                Integer.toString(runMillis * 1000),
                seconds(runMillis),
                seconds(PERIOD_MILLIS - runMillis)));
        threads.pids().forEach(each -> arguments.add(each.toString()));
        Held held = Held.on(threads.host(), LIMIT, LIFT, arguments.toArray(String[]::new));
        try {
            return new CpuLimit(threads, held, System.nanoTime(), threads.cpu());
        } catch (IOException e) {
            held.letGo();
            throw e;
        }
    }

    private static String seconds(int millis) {
        return String.format(Locale.ROOT, "%.3f", millis / 1000.0);
    }

    public boolean usesCgroup() {
        return !held.said().isEmpty();
    }

    /** Returns the processor time that the processes have taken under the limit. */
    public Duration used() throws IOException {
        return threads.cpu().minus(cpuBefore);
    }

    public Duration age() {
        return Duration.ofNanos(System.nanoTime() - sinceNanos);
    }

    /** Returns whether the limit has held the node back. Call it while the limit is in force. */
    public Evidence measure(String node) throws IOException {
        long usedMillis = Math.max(0, used().toMillis());
        String detail = node + " took " + usedMillis + " ms of processor time in " + age().toMillis() + " ms";
        if (!usesCgroup()) {
            if (usedMillis == 0) {
                return Evidence.against(WHAT, detail + ", so it had no work that the limit could slow down");
            }
            return Deadline.await(Duration.ofSeconds(5), this::isStopped)
                    ? Evidence.proof(WHAT, detail + ", and was seen stopped")
                    : Evidence.against(WHAT, detail + ", and was not seen stopped");
        }
        String periods =
                threads.host().run(THROTTLED_PERIODS, held.said().get(0)).strip();
        return periods.matches("[1-9]\\d*")
                ? Evidence.proof(WHAT, detail + ", and ran into its quota in " + periods + " periods")
                : Evidence.against(WHAT, detail + ", and never ran into its quota; lower percent, or raise the load");
    }

    private boolean isStopped() {
        try {
            return threads.tasks().stream().anyMatch(task -> Character.toLowerCase(task.state()) == 't');
        } catch (IOException e) {
            return false;
        }
    }
}
