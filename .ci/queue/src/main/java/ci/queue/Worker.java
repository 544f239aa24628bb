package ci.queue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** A JVM that takes classes from a batch until none is left. Its output goes to the log. */
final class Worker {
    private static final long CLASS_MINUTES_MAX = Boolean.getBoolean("minos.deep") ? 240 : 60;

    private Worker() {}

    /** Takes the directory of the batch, a tag expression, and the value of {@code -Dtest}. */
    public static void main(String[] arguments) throws IOException {
        ProcessHandle.current().parent().ifPresent(queue -> queue.onExit().thenRun(() -> System.exit(1)));
        Batch batch = Batch.open(Path.of(arguments[0]));
        var deadlines = new Timer("test deadline", true);
        try (LauncherSession session = LauncherFactory.openSession()) {
            for (String name : batch.classes()) {
                if (!batch.take(name)) continue;
                TimerTask deadline = new Deadline(name);
                deadlines.schedule(deadline, TimeUnit.MINUTES.toMillis(CLASS_MINUTES_MAX));
                ClassResult result = run(session.getLauncher(), name, arguments[1], new TestNames(arguments[2]));
                Thread.interrupted(); // A test may leave the flag set, which would close the file below.
                batch.finish(result);
                deadline.cancel();
            }
        }
        System.exit(0);
    }

    private static ClassResult run(Launcher launcher, String name, String tags, TestNames names) {
        long began = System.nanoTime();
        var tally = new Tally(name.substring(name.lastIndexOf('.') + 1));
        PostDiscoveryFilter named = test -> FilterResult.includedIf(test.getSource()
                .filter(source ->
                        source instanceof MethodSource method && !names.hasMethod(name, method.getMethodName()))
                .isEmpty());
        try {
            var plan = launcher.discover(LauncherDiscoveryRequestBuilder.request()
                    .selectors(DiscoverySelectors.selectClass(name))
                    .filters(TagFilter.includeTags(tags), named)
                    .build());
            if (plan.containsTests()) {
                System.out.println(LocalTime.now() + " " + name + " begins");
                launcher.execute(plan, tally);
            }
        } catch (RuntimeException | LinkageError e) {
            tally.fail(name, e);
        }
        return new ClassResult(name, (System.nanoTime() - began) / 1e9, tally.passed, tally.failures, tally.skips);
    }

    private static final class Deadline extends TimerTask {
        private final String name;

        Deadline(String name) {
            this.name = name;
        }

        @Override
        public void run() {
            System.out.println(name + " has not ended within " + CLASS_MINUTES_MAX + " minutes. Its threads are:");
            Stream.of(ManagementFactory.getThreadMXBean().dumpAllThreads(true, true))
                    .forEach(System.out::print);
            System.exit(1);
        }
    }

    private static final class Tally implements TestExecutionListener {
        private final String simpleName;
        private final List<String> failures = new ArrayList<>();
        private final List<String> skips = new ArrayList<>();
        private int passed;

        Tally(String simpleName) {
            this.simpleName = simpleName;
        }

        @Override
        public synchronized void executionSkipped(TestIdentifier test, String reason) {
            skips.add(simpleName + ": "
                    + reason.replaceFirst("^(Assumption failed: )?(skipped: )?", "")
                            .replaceFirst("(?s)\\R.*", ""));
        }

        @Override
        public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
            switch (result.getStatus()) {
                case SUCCESSFUL -> passed += test.isTest() ? 1 : 0;
                case ABORTED ->
                    executionSkipped(
                            test,
                            result.getThrowable().map(Throwable::getMessage).orElse("no reason was given"));
                case FAILED ->
                    fail(
                            simpleName + "." + test.getLegacyReportingName(),
                            result.getThrowable().orElseGet(AssertionError::new));
            }
        }

        void fail(String test, Throwable cause) {
            var trace = new StringWriter();
            cause.printStackTrace(new PrintWriter(trace));
            String failure = "FAILED " + test + "\n" + trace;
            System.out.println(failure);
            failures.add(failure.replaceAll("(?m)^\\s+at (?!io\\.minos\\.).*\\R", ""));
        }
    }
}
