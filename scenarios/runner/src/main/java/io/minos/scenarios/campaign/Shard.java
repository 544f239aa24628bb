package io.minos.scenarios.campaign;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import io.minos.scenarios.scenario.ScenarioException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** {@code 3/8}: the third of eight parts of a suite. */
public record Shard(int index, int count) {
    public static final Shard WHOLE = new Shard(1, 1);

    private static final String AUTO = "auto";
    private static final Pattern FORM = Pattern.compile("(\\d{1,5})/(\\d{1,5})");

    public Shard {
        if (index < 1 || index > count || count > Suite.RUNS_MAX) {
            throw new IllegalArgumentException("there is no shard " + index + "/" + count);
        }
    }

    /**
     * @param text {@code 3/8}, or {@code auto}: what the engine says that started this process
     * @param environment of this process
     * @throws ScenarioException it is neither, or no engine says anything
     */
    public static Shard parse(String text, Map<String, String> environment) {
        if (text.equals(AUTO)) {
            return ofEngine(environment);
        }
        return of(text).orElseThrow(() ->
                new ScenarioException("--shard must look like 3/8, from 1/8 to 8/8, or be auto, not \"" + text + "\""));
    }

    private static Optional<Shard> of(String text) {
        Matcher matcher = FORM.matcher(text);
        try {
            return matcher.matches()
                    ? Optional.of(new Shard(Integer.parseInt(matcher.group(1)), Integer.parseInt(matcher.group(2))))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Shard ofEngine(Map<String, String> environment) {
        List<Shard> said = Stream.of(ofMatrix(environment), ofIndexedJob(environment), ofSlurm(environment))
                .flatMap(Optional::stream)
                .toList();
        if (said.size() != 1) {
            throw new ScenarioException(
                    "--shard auto needs the variables of one engine (CI_NODE_INDEX, JOB_COMPLETION_INDEX or SLURM_ARRAY_TASK_ID), and "
                            + (said.isEmpty() ? "there are none" : "there are those of " + said.size())
                            + "; give --shard 3/8");
        }
        return said.get(0);
    }

    /** A CI matrix: GitLab sets these for {@code parallel}, others let the job set them. The index begins with 1. */
    private static Optional<Shard> ofMatrix(Map<String, String> environment) {
        return environment.containsKey("CI_NODE_INDEX")
                ? Optional.of(made(
                        number(environment, "CI_NODE_INDEX"), number(environment, "CI_NODE_TOTAL"), "CI_NODE_INDEX"))
                : Optional.empty();
    }

    /** An Indexed Job: the index begins with 0, and the job's file has to say the number, as Kubernetes does not. */
    private static Optional<Shard> ofIndexedJob(Map<String, String> environment) {
        return environment.containsKey("JOB_COMPLETION_INDEX")
                ? Optional.of(made(
                        number(environment, "JOB_COMPLETION_INDEX") + 1,
                        number(environment, "JOB_COMPLETIONS"),
                        "JOB_COMPLETION_INDEX"))
                : Optional.empty();
    }

    /** An array: it begins anywhere, and may have steps, as in {@code --array=1-7:2}. */
    private static Optional<Shard> ofSlurm(Map<String, String> environment) {
        if (!environment.containsKey("SLURM_ARRAY_TASK_ID")) {
            return Optional.empty();
        }
        long count = number(environment, "SLURM_ARRAY_TASK_COUNT");
        long first = number(environment, "SLURM_ARRAY_TASK_MIN");
        long steps = Math.max(1, count - 1);
        long span = number(environment, "SLURM_ARRAY_TASK_MAX") - first;
        long step = Math.max(1, span / steps);
        long beyond = number(environment, "SLURM_ARRAY_TASK_ID") - first;
        if (span % steps != 0 || beyond % step != 0) {
            throw new ScenarioException(
                    "--shard auto needs an array with even steps, such as --array=1-8, and SLURM_ARRAY_TASK_ID is one of others; give --shard 3/8");
        }
        return Optional.of(made(beyond / step + 1, count, "SLURM_ARRAY_TASK_ID"));
    }

    private static Shard made(long index, long count, String variable) {
        return of(index + "/" + count)
                .orElseThrow(() -> new ScenarioException("--shard auto: " + variable + " says that this is part "
                        + index + " of " + count + ", and there is no such part"));
    }

    private static long number(Map<String, String> environment, String variable) {
        String text = environment.getOrDefault(variable, "");
        if (!text.matches("\\d{1,9}")) {
            throw new ScenarioException("--shard auto needs a number in " + variable + ", which "
                    + (text.isEmpty() ? "is not set" : "is \"" + text + "\""));
        }
        return Long.parseLong(text);
    }

    /** Returns the shards that are not among these, although another one of the same count is. */
    static List<Shard> missingAmong(Collection<Shard> shards) {
        return shards.stream()
                .map(Shard::count)
                .distinct()
                .sorted()
                .flatMap(count -> IntStream.rangeClosed(1, count).mapToObj(index -> new Shard(index, count)))
                .filter(Predicate.not(Set.copyOf(shards)::contains))
                .toList();
    }

    @JsonCreator
    static Shard read(String text) {
        return of(text).orElseThrow(() -> new IllegalArgumentException("there is no shard " + text));
    }

    /** {@code 3/8}, in files too. */
    @JsonValue
    @Override
    public String toString() {
        return index + "/" + count;
    }
}
