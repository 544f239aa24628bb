package io.minos.nemesis.process.fault;

import static io.minos.nemesis.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Nodes;
import io.minos.nemesis.cluster.Processes;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.JavaCommand;
import io.minos.nemesis.process.NodeThreads;
import io.minos.nemesis.process.ProcFs;
import io.minos.nemesis.process.Signal;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Stalls threads of real processes, and throttles them. */
final class SlowProcessFaultsTest {
    private static final FaultSpec STALL = FaultSpec.of(FaultKind.STALL_THREAD, new Target.Any());
    private static final FaultSpec THROTTLE = FaultSpec.of(FaultKind.CPU_THROTTLE, new Target.Any());

    /** A process in which two threads each append to a file of their own name. */
    static final class TwoWriters {
        public static void main(String[] arguments) {
            for (String name : List.of("first", "second")) {
                new Thread(
                                () -> {
                                    try (var file = Files.newOutputStream(Path.of(arguments[0], name))) {
                                        do {
                                            file.write('.');
                                        } while (Deadline.pause(2));
                                    } catch (IOException e) {
                                        throw new UncheckedIOException(e);
                                    }
                                },
                                name)
                        .start();
            }
        }
    }

    /** A process whose only busy thread has the name of a HotSpot compiler. */
    static final class BusyCompiler {
        public static void main(String[] arguments) {
            new Thread(
                            () -> {
                                while (!Thread.interrupted()) {
                                    Thread.yield();
                                }
                            },
                            "C2 CompilerThread9")
                    .start();
            TwoWriters.main(arguments);
        }
    }

    /** Stands for Minos: it injects a fault into a process, says so, and waits to be killed. */
    static final class Injector {
        public static void main(String[] arguments) throws IOException {
            Injection injection = injection(
                    FaultSpec.of(FaultKind.parse(arguments[0]), new Target.Any()), Long.parseLong(arguments[1]));
            (arguments[0].equals("cpu-throttle") ? new CpuThrottle(injection, false) : stall(injection))
                    .inject(seen -> {});
            System.out.println("injected");
            Deadline.pause(600_000);
        }
    }

    private record OneNode(long pid) implements Nodes, Processes {
        @Override
        public List<String> nodes() {
            return List.of("n1");
        }

        @Override
        public boolean answers(String node, Duration deadline) {
            return true;
        }

        @Override
        public OptionalLong pid(String node) {
            return OptionalLong.of(pid);
        }

        @Override
        public int kill(String node) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void start(String node) {
            throw new UnsupportedOperationException();
        }
    }

    @TempDir
    Path directory;

    private final List<Process> processes = new ArrayList<>();
    private final List<Evidence> seen = new ArrayList<>();

    @AfterEach
    void stop() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    private static Injection injection(FaultSpec spec, long pid) {
        OneNode node = new OneNode(pid);
        return new Injection(
                "f1",
                spec.parameters(),
                spec.trigger(),
                spec.duration(),
                false,
                node.nodes(),
                List.of(),
                Capabilities.of(node).with(Processes.class, node),
                new SplittableRandom(1),
                () -> false,
                List::of,
                false);
    }

    private static Fault stall(Injection injection) {
        return ThreadStall.DEFINITION.making().fault(injection);
    }

    private Process start(String... command) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        processes.add(process);
        return process;
    }

    private Process java(Class<?> main, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(JavaCommand.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
        command.addAll(List.of(arguments));
        return start(command.toArray(String[]::new));
    }

    private long written(String name) {
        return directory.resolve(name).toFile().length();
    }

    private void awaitMoreFrom(String name) {
        long before = written(name);
        await().until(() -> written(name) > before + 20);
    }

    private Process writers() throws IOException {
        Process writers = java(TwoWriters.class, directory.toString());
        awaitMoreFrom("first");
        awaitMoreFrom("second");
        return writers;
    }

    private static void assumeStalls() {
        assumeTrue(
                FaultKind.STALL_THREAD.missing().isEmpty(),
                () -> FaultKind.STALL_THREAD.missing().orElseThrow());
    }

    @Test
    @Tag("programs")
    void one_thread_stands_still_while_another_goes_on() throws IOException {
        assumeStalls();
        Fault stall = stall(injection(STALL.with("thread", "first"), writers().pid()));

        stall.inject(seen::add);
        awaitMoreFrom("second");
        long stalledAt = written("first");
        awaitMoreFrom("second");
        assertThat(written("first")).isEqualTo(stalledAt);
        stall.heal(seen::add);

        awaitMoreFrom("first");
        assertThat(Evidence.prove(seen)).as("%s", seen).isTrue();
    }

    /** Starts a process whose busy child has left the session, as a backend of PostgreSQL does. */
    private ProcessHandle forkedChild() throws IOException {
        Process parent =
                new ProcessBuilder("sh", "-c", "setsid setpriv --pdeathsig KILL yes >/dev/null & wait").start();
        processes.add(parent);
        Supplier<Optional<ProcessHandle>> child = () -> parent.children()
                .filter(one -> ProcFs.describe(one.pid()).startsWith("yes"))
                .findAny();
        assertThat(Deadline.await(Duration.ofSeconds(30), () -> child.get().isPresent()))
                .isTrue();
        return child.get().orElseThrow();
    }

    @Test
    @Tag("programs")
    void a_child_process_with_one_thread_stays_stalled() throws IOException {
        assumeStalls();
        Fault stall = stall(injection(
                STALL.with("thread", "yes"),
                forkedChild().parent().orElseThrow().pid()));

        stall.inject(seen::add);
        stall.heal(seen::add);

        assertThat(Evidence.prove(seen)).as("%s", seen).isTrue();
    }

    @Test
    void a_signal_on_another_host_reaches_a_child_that_has_left_the_session() throws IOException {
        ProcessHandle child = forkedChild();

        Signal.STOP.send(
                new Host(List.of("env"), false), child.parent().orElseThrow().pid());

        assertThat(Deadline.await(
                        Duration.ofSeconds(30), () -> ProcFs.state(child.pid()).orElseThrow() == 'T'))
                .isTrue();
    }

    @Test
    @Tag("programs")
    void a_compiler_thread_is_stalled_only_by_name() throws IOException {
        assumeStalls();
        long pid = java(BusyCompiler.class, directory.toString()).pid();
        awaitMoreFrom("second");

        for (FaultSpec spec : List.of(STALL, STALL.with("thread", "C2"))) {
            List<Evidence> evidence = new ArrayList<>();
            Fault stall = stall(injection(spec, pid));
            stall.inject(evidence::add);
            stall.heal(seen::add);

            assertThat(evidence.get(0).detail().contains("Compiler"))
                    .as("%s", evidence)
                    .isEqualTo(!spec.equals(STALL));
        }
    }

    @Test
    @Tag("programs")
    void a_thread_that_only_sleeps_is_not_stalled() throws IOException {
        assumeStalls();
        Fault stall = stall(
                injection(STALL.with("thread", "Signal Dispatch"), writers().pid()));

        stall.inject(seen::add);
        stall.heal(seen::add);

        assertThat(Evidence.prove(seen)).isFalse();
        assertThat(seen)
                .singleElement()
                .extracting(Evidence::detail)
                .asString()
                .contains("no thread that could be stalled ran");
    }

    @Test
    @Tag("programs")
    void a_process_with_a_stalled_thread_can_still_be_killed() throws Exception {
        assumeStalls();
        Process writers = writers();
        Fault stall = stall(injection(STALL, writers.pid()));
        stall.inject(seen::add);

        writers.destroyForcibly();

        await().until(() -> !writers.isAlive());
        stall.heal(seen::add);
    }

    @Test
    void a_stall_has_no_effect_on_a_process_with_one_thread() throws IOException {
        stall(injection(STALL, start("sleep", "600").pid())).inject(seen::add);

        assertThat(seen).containsExactly(Evidence.against("thread-state", "n1 has only one thread; use pause"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_busy_process_is_throttled_and_then_left_as_it_was(boolean triesCgroup) throws IOException {
        long pid = start("sh", "-c", "while :; do :; done").pid();
        Path cgroups = Path.of("/proc/" + pid + "/cgroup");
        String before = Files.readString(cgroups);
        NodeThreads threads = NodeThreads.of(Host.HERE, pid);
        Fault throttle = new CpuThrottle(injection(THROTTLE.with("percent", "10"), pid), triesCgroup);

        throttle.inject(seen::add);
        Duration enough = threads.cpu().plusMillis(60);
        await().until(() -> cpu(threads).compareTo(enough) >= 0);
        throttle.heal(seen::add);

        assertThat(Evidence.prove(seen)).as("%s", seen).isTrue();
        assertThat(Files.readString(cgroups)).isEqualTo(before);
        assertThat(ProcFs.state(pid)).contains('R');
    }

    private static Duration cpu(NodeThreads threads) {
        try {
            return threads.cpu();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_throttle_has_no_effect_on_an_idle_process(boolean triesCgroup) throws IOException {
        long pid = start("sleep", "600").pid();
        await().until(() ->
                ProcFs.describe(pid).startsWith("sleep") && ProcFs.state(pid).orElseThrow() == 'S');
        Fault throttle = new CpuThrottle(injection(THROTTLE, pid), triesCgroup);

        throttle.inject(seen::add);
        throttle.heal(seen::add);

        assertThat(Evidence.prove(seen)).as("%s", seen).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stall-thread", "cpu-throttle"})
    @Tag("programs")
    void nothing_stays_stopped_when_minos_is_killed(String kind) throws IOException {
        assumeStalls();
        NodeThreads threads = NodeThreads.of(Host.HERE, writers().pid());
        Process minos = java(Injector.class, kind, threads.pids().get(0).toString());
        await().until(() -> hasSpoken(minos) || !minos.isAlive());
        await().until(() -> anyStopped(threads));
        List<ProcessHandle> scripts = minos.descendants().toList();

        minos.destroyForcibly();

        await().until(() -> scripts.stream().noneMatch(script -> ProcFs.alive(script.pid())));
        await().until(() -> !anyStopped(threads));
        awaitMoreFrom("first");
    }

    private static boolean hasSpoken(Process process) {
        try {
            return process.getInputStream().available() > 0;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean anyStopped(NodeThreads threads) {
        try {
            return threads.tasks().stream().anyMatch(task -> Character.toLowerCase(task.state()) == 't');
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
