package io.minos.nemesis.fault.definition;

import io.minos.nemesis.disk.IoRule;
import io.minos.nemesis.fault.IoAction;
import io.minos.nemesis.fault.IoActivity;
import io.minos.nemesis.fault.Parameter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** The parameters of the fault {@code io-point}, which docs/reference/faults.md describes. */
public record IoPointSpec(
        List<String> calls,
        String file,
        int count,
        boolean after,
        IoAction action,
        Duration delay,
        IoActivity activity,
        int keep,
        Duration down) {

    /**
     * Matches a word of a file's name that looks drawn: a letter follows a digit, or small letters and capitals mix in
     * another way than in the syllables of {@code acceptedEpoch}.
     */
    public static final String RANDOM_WORD = "(?<!\\p{Alnum})(?=\\p{Alnum}{6})"
            + "(?=\\p{Alnum}*(?:\\d\\p{Alpha}|[a-z][A-Z]|[A-Z][a-z]))"
            + "(?!(?:(?=\\p{Alpha}?[a-z]*[aeiouy])\\p{Alpha}[a-z]{2,}+)+\\d*(?!\\p{Alnum}))\\p{Alnum}+";
    /** The calls on sockets, which have no file. They include {@code read} and {@code write} on a socket. */
    public static final List<String> SOCKET_CALLS = List.of("accept", "receive", "send");
    /** All calls that a point can name. The word {@code any} means only those that change files. */
    public static final List<String> ALL_CALLS = Stream.of(IoRule.CALLS, List.of("read"), SOCKET_CALLS)
            .flatMap(List::stream)
            .toList();

    private static final String ANY = "any";
    private static final Duration WAIT_MAX = Duration.ofSeconds(60);
    private static final Parameter<IoAction> ACTION = choice("action", IoAction.values(), IoAction::text)
            .means("This happens to the node or to the chosen call. `record` only logs all matching calls.");
    private static final Parameter<IoActivity> DURING = choice("during", IoActivity.values(), IoActivity::text)
            .means("With `load`, the fault waits for the call. Otherwise Minos causes this activity to provoke the"
                    + " call.");
    private static final Parameter<List<String>> CALL = new Parameter<>(
                    "call", ANY, "be any, or some of " + String.join(", ", ALL_CALLS), "fdatasync", IoPointSpec::calls)
            .means("Only these system calls match. `any` means all calls that change files.");
    private static final Parameter<String> FILE = new Parameter<>(
                    "file", "*", "be a path below the data directory, in which * matches any text", IoPointSpec::file)
            .means("Only calls on this file match. It may be given by the last components of its path.");
    private static final Parameter<Integer> COUNT = Parameters.whole("count", "1", 1, 1_000_000)
            .means("The fault hits the matching call with this number, counted from the start of the fault.");
    private static final Parameter<Boolean> POSITION = new Parameter<>(
                    "position", "before", "be before or after", IoPointSpec::isAfter)
            .means("The action comes before the call has taken effect, or after.");
    private static final Parameter<Duration> DELAY = new Parameter<>(
                    "delay",
                    "",
                    "look like 200ms or 2s; it is 1s for the action delay, and else none",
                    IoPointSpec::delay)
            .means("The calling thread is held for this long before the action, at most 60 s.");
    private static final Parameter<Integer> KEEP = Parameters.whole("keep", "0", 0, 1_000_000)
            .means("With `during: compaction`, the compaction retains this many revisions.");
    private static final Parameter<Duration> DOWN = new Parameter<>(
                    "down", "0s", "look like 200ms or 2s", given -> bounded("down", "0s", given))
            .means("With `during: start`, the node stays down for this long before its restart, at most 60 s.");

    public static Parameter<?>[] parameters() {
        return new Parameter<?>[] {
            CALL, FILE, COUNT, POSITION, ACTION, DELAY, DURING, KEEP, DOWN, CrashParameters.STATE, CrashParameters.POSIX
        };
    }

    public static IoPointSpec of(Map<String, String> given) {
        return new IoPointSpec(
                CALL.in(given),
                FILE.in(given),
                COUNT.in(given),
                POSITION.in(given),
                ACTION.in(given),
                DELAY.in(given),
                DURING.in(given),
                KEEP.in(given),
                DOWN.in(given));
    }

    /** The first value is the default. */
    private static <T> Parameter<T> choice(String name, T[] values, Function<T, String> text) {
        List<String> words = Stream.of(values).map(text).toList();
        Parameter<String> word = Parameters.oneOf(name, words.get(0), words.toArray(String[]::new));
        return new Parameter<>(name, words.get(0), word.form(), given -> values[words.indexOf(word.in(given))]);
    }

    private static List<String> calls(Map<String, String> given) {
        IoAction action = ACTION.in(given);
        boolean torn = action == IoAction.TORN_WRITE;
        List<String> any = torn ? IoRule.TEARABLE : IoRule.CALLS;
        List<String> possible = torn || action.failsCall() ? any : ALL_CALLS;
        String text = given.getOrDefault("call", ANY);
        List<String> calls = text.equals(ANY)
                ? any
                : Stream.of(text.split(",", -1)).map(String::strip).toList();
        if (!possible.containsAll(calls)) {
            throw new IllegalArgumentException("call must be any, or some of " + String.join(", ", possible)
                    + (torn ? " for a torn write" : action.failsCall() ? " for the action " + action.text() : "")
                    + ", not: " + text);
        }
        return calls;
    }

    private static String file(Map<String, String> given) {
        String text = given.getOrDefault("file", "*");
        if (text.isBlank() || text.startsWith("/") || text.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("file must be a path below the data directory, such as wal/*.wal, not: "
                    + text.replaceAll("\\p{Cntrl}", "?"));
        }
        if (!text.equals("*") && CALL.in(given).stream().anyMatch(SOCKET_CALLS::contains)) {
            throw new IllegalArgumentException("file does not apply to accept, receive and send, which use sockets");
        }
        return text;
    }

    private static boolean isAfter(Map<String, String> given) {
        boolean after = Parameters.oneOf("position", "before", "before", "after")
                .in(given)
                .equals("after");
        if (after && ACTION.in(given) == IoAction.TORN_WRITE) {
            throw new IllegalArgumentException("position cannot be after for a torn write, which is inside the call");
        }
        return after;
    }

    private static Duration delay(Map<String, String> given) {
        IoAction action = ACTION.in(given);
        Duration delay = bounded("delay", action == IoAction.DELAY ? "1s" : "0s", given);
        if (action == IoAction.DELAY && delay.isZero()) {
            throw new IllegalArgumentException("delay must be positive for the action delay");
        }
        if (action == IoAction.RECORD && !delay.isZero()) {
            throw new IllegalArgumentException("delay does not apply to the action record");
        }
        return delay;
    }

    private static Duration bounded(String name, String otherwise, Map<String, String> given) {
        Duration duration = Parameters.duration(name, otherwise).in(given);
        if (duration.compareTo(WAIT_MAX) > 0) {
            throw new IllegalArgumentException(
                    name + " must be at most " + WAIT_MAX.toSeconds() + "s, not: " + given.get(name));
        }
        return duration;
    }

    /** @param share how much of a torn write reaches the disk */
    public IoRule rule(List<Path> directories, double share) {
        return new IoRule(
                calls, directories, file, action == IoAction.RECORD ? 0 : count, after, delay, action.effect(), share);
    }

    /** Returns the selected calls in words: {@code fdatasync on *.wal}. */
    public String selection() {
        return describe(calls, file);
    }

    /** Returns these calls on a file, or on a socket, in words. */
    public static String describe(List<String> calls, String file) {
        return (calls.containsAll(IoRule.CALLS) ? "any call" : String.join(" or ", calls)) + " on "
                + (SOCKET_CALLS.containsAll(calls) ? "a socket" : file);
    }
}
