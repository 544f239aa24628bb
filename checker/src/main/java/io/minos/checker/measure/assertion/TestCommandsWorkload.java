package io.minos.checker.measure.assertion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.history.F;
import io.minos.checker.workload.Meaning;
import io.minos.checker.workload.OperationGenerator;
import io.minos.checker.workload.WorkloadDefinition;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Runs a directory of commands in the convention of Antithesis's test composer. It cannot run without the user's
 * files, so it is not registered, and only a scenario file can define it.
 */
public record TestCommandsWorkload(
        @Meaning("This directory has the [test commands](assertions.md#test-commands). It is relative to the"
                + " scenario's file.")
        Path directory,

        @Meaning("The commands get these variables, whose values may have placeholders such as `{endpoints}`.")
        Map<String, String> environment,

        @Meaning(max = 64, value = "This many parallel drivers run at a time.")
        int parallel,

        @Meaning("Minos kills a command after this time.") Duration timeout,

        @Meaning("A command that exits with an error makes the run `unknown` or `invalid`. With `allow`, it changes"
                + " nothing.")
        String nonzeroExit)
        implements WorkloadDefinition {
    public static final String KIND = F.TEST_COMMANDS;
    public static final List<String> PLACEHOLDERS = List.of("endpoints", "host", "port", "data", "work", "prefix");

    /** The field of the run event with {@link #nonzeroExit}. */
    static final String NONZERO_EXIT = "nonzeroExit";

    private static final int PARALLEL_MAX = 64;

    public TestCommandsWorkload {
        environment = Collections.unmodifiableMap(new TreeMap<>(environment));
        require(
                parallel >= 1 && parallel <= PARALLEL_MAX,
                "parallel must be 1 to " + PARALLEL_MAX + ", not " + parallel);
        require(timeout.toMillis() > 0, "timeout must be at least 1ms");
        require(
                List.of("unknown", "invalid", "allow").contains(nonzeroExit),
                "nonzeroExit must be unknown, invalid or allow, not \"" + nonzeroExit + "\"");
        environment.forEach((name, value) -> require(
                name.matches("[A-Za-z_]\\w*") && value.indexOf(0) < 0,
                "environment cannot have \"" + name + "\": a name consists of letters, digits and underscores,"
                        + " and a value has no NUL"));
    }

    /** Returns what a scenario file's fields default to. */
    public static TestCommandsWorkload defaults() {
        return new TestCommandsWorkload(Path.of("test"), Map.of(), 4, Duration.ofMinutes(2), "unknown");
    }

    private static void require(boolean holds, String message) {
        if (!holds) throw new IllegalArgumentException(message);
    }

    /** Returns the test commands among a scenario's workloads. */
    public static Optional<TestCommandsWorkload> in(List<WorkloadDefinition> workloads) {
        return workloads.stream()
                .filter(TestCommandsWorkload.class::isInstance)
                .map(TestCommandsWorkload.class::cast)
                .findFirst();
    }

    @Override
    public int share() {
        return 1;
    }

    @Override
    public String prefix() {
        return KIND + "/";
    }

    @Override
    public OperationGenerator generator(Predicate<String> supports) {
        throw new IllegalStateException(KIND + " sends no requests of its own");
    }

    @Override
    public List<String> asks() {
        return List.of();
    }

    @Override
    public Optional<String> missingAmong(List<WorkloadDefinition> running) {
        return running.size() == 1
                        || running.stream()
                                        .filter(workload -> workload.share() > 0)
                                        .count()
                                > 1
                ? Optional.empty()
                : Optional.of("to be alone, or beside a workload such as register");
    }

    @Override
    public boolean isWatchable() {
        return false;
    }

    @Override
    public void describeIn(ObjectNode run) {
        run.put(ForeignWrites.SHARED, "true").put(NONZERO_EXIT, nonzeroExit);
    }

    @Override
    public WorkloadDefinition smaller() {
        return new TestCommandsWorkload(directory, environment, Math.max(1, parallel / 2), timeout, nonzeroExit);
    }
}
