package io.minos.nemesis.internal.process;

import static io.minos.nemesis.internal.Aim.FOLLOWER;
import static io.minos.nemesis.internal.Aim.LEADER;

import io.minos.checker.internal.events.FaultTrait;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.internal.Attempts;
import io.minos.nemesis.internal.Deadline;
import io.minos.nemesis.internal.DrawRule.Role;
import io.minos.nemesis.internal.Fault;
import io.minos.nemesis.internal.FaultDefinition;
import io.minos.nemesis.internal.FaultDefinition.Part;
import io.minos.nemesis.internal.Injection;
import io.minos.nemesis.internal.Parameters;
import io.minos.nemesis.internal.shell.ShellScripts;
import io.minos.nemesis.process.Held;
import io.minos.nemesis.process.NodeThreads;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Gives each target a share of one processor, by the quota of a cgroup below its own. Where Minos may not make one,
 * the target runs for that share of the time, between SIGCONT and SIGSTOP. The script that holds either ends it when
 * Minos is gone.
 */
public final class CpuThrottle implements Fault {
    private static final Parameter<Integer> PERCENT = Parameters.whole("percent", "5", 1, 90);
    public static final FaultDefinition DEFINITION = FaultDefinition.breaking(Part.PROCESS, it -> new CpuThrottle(it, true), PERCENT)
            .needs(Capability.PROCESSES)
            .traits(FaultTrait.STALLS)
            .drawn(Role.CONDITION.of(2, LEADER, FOLLOWER, FOLLOWER).scaled("percent", 2, 20, ""))
            .says("The targets get only a small share of one processor.");

    private static final String WHAT = "cpu-time";
    /** The kernel's default period of a quota, and that of the signals. */
    private static final int PERIOD_MILLIS = 100;
    private static final String LIMIT = ShellScripts.read(CpuThrottle.class, "throttle.sh");
    private static final String LIFT = ShellScripts.read(CpuThrottle.class, "unthrottle.sh");
    private static final String THROTTLED_PERIODS = "sed -n 's/^nr_throttled //p' \"$1/cpu.stat\"";

    private record Limit(NodeThreads threads, Held held, long sinceNanos, Duration cpuBefore) {}

    private final Injection injection;
    private final boolean triesCgroup;
    private final int percent;
    private final Map<String, Limit> limits = new LinkedHashMap<>();

    CpuThrottle(Injection injection, boolean triesCgroup) {
        this.injection = injection;
        this.triesCgroup = triesCgroup;
        percent = PERCENT.in(injection.parameters());
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Attempts.each(injection.targets(), node -> limit(node, seen));
    }

    private void limit(String node, Consumer<Evidence> seen) throws IOException {
        OptionalLong pid = injection.cluster().pid(node);
        if (pid.isEmpty()) {
            seen.accept(Evidence.against(WHAT, node + " was not running"));
            return;
        }
        NodeThreads threads = NodeThreads.of(injection.cluster().nodes().machine(node), pid.getAsLong());
        int runMillis = PERIOD_MILLIS * percent / 100;
        List<String> arguments = new ArrayList<>(List.of(Boolean.toString(triesCgroup),
                Integer.toString(runMillis * 1000), seconds(runMillis), seconds(PERIOD_MILLIS - runMillis)));
        threads.pids().forEach(each -> arguments.add(each.toString()));
        Held held = Held.on(threads.host(), LIMIT, LIFT, arguments.toArray(String[]::new));
        try {
            limits.put(node, new Limit(threads, held, System.nanoTime(), threads.cpu()));
        } catch (IOException e) {
            held.letGo();
            throw e;
        }
        seen.accept(Evidence.note("limit", node + (held.said().isEmpty()
                ? " runs " + percent + "% of the time, between SIGCONT and SIGSTOP"
                : " gets " + percent + "% of a processor from a cgroup")));
    }

    private static String seconds(int millis) {
        return String.format(Locale.ROOT, "%.3f", millis / 1000.0);
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts attempts = new Attempts();
        for (Map.Entry<String, Limit> each : limits.entrySet()) {
            Limit limit = each.getValue();
            attempts.attempt(() -> seen.accept(measure(each.getKey(), limit)));
            limit.held().letGo();
            limit.held().lapse().ifPresent(why ->
                    seen.accept(Evidence.malfunction("heartbeat", "the limit on " + each.getKey() + " " + why)));
        }
        limits.clear();
        attempts.finish();
    }

    private Evidence measure(String node, Limit limit) throws IOException {
        long usedMillis = Math.max(0, limit.threads().cpu().minus(limit.cpuBefore()).toMillis());
        long millis = (System.nanoTime() - limit.sinceNanos()) / 1_000_000;
        String detail = node + " took " + usedMillis + " ms of processor time in " + millis + " ms";
        if (limit.held().said().isEmpty()) {
            if (usedMillis == 0) {
                return Evidence.against(WHAT, detail + ", so it had no work that the limit could slow down");
            }
            return Deadline.await(Duration.ofSeconds(5), () -> isStopped(limit.threads()))
                    ? Evidence.proof(WHAT, detail + ", and was seen stopped")
                    : Evidence.against(WHAT, detail + ", and was not seen stopped");
        }
        String periods = limit.threads().host().run(THROTTLED_PERIODS, limit.held().said().get(0)).strip();
        return periods.matches("[1-9]\\d*")
                ? Evidence.proof(WHAT, detail + ", and ran into its quota in " + periods + " periods")
                : Evidence.against(WHAT, detail + ", and never ran into its quota; lower percent, or raise the load");
    }

    private static boolean isStopped(NodeThreads threads) {
        try {
            return threads.tasks().stream().anyMatch(task -> Character.toLowerCase(task.state()) == 't');
        } catch (IOException e) {
            return false;
        }
    }
}
