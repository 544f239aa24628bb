package io.minos.scenarios.scenario;

import io.minos.format.Quantities;
import io.minos.scenarios.scenario.section.Rate;
import io.minos.scenarios.scenario.section.ScenarioParameters;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the command line, a test or a program asks for in place of what a scenario says.
 *
 * @param values as the command line has them; a switch has an empty one
 * @param set values for the parameters of the scenario, and for the parameters and settings of its store
 */
public record RunOptions(Map<RunOption, String> values, Map<String, String> set) {
    public static final RunOptions NONE = new RunOptions(Map.of(), Map.of());
    public static final Duration TIME_PER_CHECK = Duration.ofSeconds(60);

    public RunOptions {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
        set = Collections.unmodifiableMap(new TreeMap<>(set));
        set.forEach((name, value) -> ScenarioParameters.flaw(value).ifPresent(flaw -> {
            throw new ScenarioException("the value of " + name + " " + flaw);
        }));
    }

    /** @param value null, false, an empty list and an empty optional take the option away */
    public RunOptions with(RunOption option, @Nullable Object value) {
        Map<RunOption, String> changed = new TreeMap<>(values);
        changed.compute(option, (_, _) -> text(value));
        return new RunOptions(changed, set);
    }

    private static @Nullable String text(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Optional<?> optional -> text(optional.orElse(null));
            case Boolean isGiven -> isGiven ? "" : null;
            case List<?> list ->
                list.isEmpty() ? null : list.stream().map(String::valueOf).collect(Collectors.joining(","));
            case Duration duration -> Quantities.duration(duration);
            case Double rate -> Rate.text(rate);
            default -> value.toString();
        };
    }

    public RunOptions setting(Map<String, String> others) {
        return new RunOptions(values, others);
    }

    public boolean has(RunOption option) {
        return values.containsKey(option);
    }

    public Optional<String> get(RunOption option) {
        return Optional.ofNullable(values.get(option));
    }

    public List<String> list(RunOption option) {
        return get(option).map(text -> List.of(text.split(",", -1))).orElse(List.of());
    }

    public Optional<String> target() {
        return get(RunOption.TARGET);
    }

    public Optional<Integer> nodes() {
        return get(RunOption.NODES).map(Integer::valueOf);
    }

    public Optional<Duration> duration() {
        return get(RunOption.TIME_LIMIT).map(RunOptions::duration);
    }

    public Optional<Double> rate() {
        return get(RunOption.RATE).map(Rate::parse);
    }

    public Optional<Integer> concurrency() {
        return get(RunOption.CONCURRENCY).map(Integer::valueOf);
    }

    public Optional<Hosts> hosts() {
        return get(RunOption.HOSTS).map(text -> Hosts.parse("hosts", text));
    }

    /** Returns the number of nodes that the options demand, if they do. */
    Optional<Integer> nodeCount() {
        return nodes().or(() -> hosts().filter(all -> !all.areNamespaces())
                .map(all -> all.places().size()));
    }

    /** Returns the time after which a check gives up. */
    public Duration timePerCheck() {
        return get(RunOption.CHECK_TIME).map(RunOptions::duration).orElse(TIME_PER_CHECK);
    }

    /** Reads texts such as {@code level=serializable}. Of two values for one name, the later counts. */
    public static Map<String, String> assignments(List<String> texts) {
        Map<String, String> values = new TreeMap<>();
        for (String text : texts) {
            int equals = text.indexOf('=');
            if (equals < 1) {
                throw new ScenarioException("--set takes NAME=VALUE, such as level=serializable, not \"" + text + "\"");
            }
            values.put(text.substring(0, equals), text.substring(equals + 1));
        }
        return values;
    }

    /** {@code 500ms}, {@code 10s}, {@code 2m}; a bare number is seconds. */
    public static Duration duration(String text) {
        Duration duration = durationOrZero(text);
        if (duration.isZero()) {
            throw new ScenarioException("\"" + text + "\" is not a duration above zero; write 500ms, 10s or 2m");
        }
        return duration;
    }

    /** Reads a positive size such as {@code 512MiB}, in bytes. */
    public static long size(String option, String text) {
        try {
            long bytes = Quantities.parseSize(text);
            if (bytes > 0) return bytes;
        } catch (IllegalArgumentException e) {
            // The complaint below serves both cases.
        }
        throw new ScenarioException(option + " must be a size such as 512MiB, not \"" + text + "\"");
    }

    /** As {@link #duration}, for an option that may be zero. */
    public static Duration durationOrZero(String text) {
        try {
            return Quantities.parseDuration(text.matches("\\d+(\\.\\d+)?") ? text + "s" : text);
        } catch (IllegalArgumentException e) {
            throw new ScenarioException("\"" + text + "\" is not a duration; write 500ms, 10s or 2m");
        }
    }
}
