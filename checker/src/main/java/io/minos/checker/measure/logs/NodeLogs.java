package io.minos.checker.measure.logs;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.CrashExcuses;
import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.check.excuse.RepeatedCrashes;
import io.minos.checker.check.excuse.UnloggedExits;
import io.minos.checker.check.profile.LineKind;
import io.minos.checker.check.profile.LogClock;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.check.profile.LogFormat.CrashMessage;
import io.minos.checker.check.profile.LogPattern;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Prelude;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * No node panics or dies of a fatal error, unless {@link CrashExcuses} finds a fault that made it. A stack trace outside
 * a crash is a note, unless the store declares that it logs none.
 */
public final class NodeLogs implements Check {
    public static final String NAME = "node-logs";
    /** The fact that lists the excused crashes, one clause each. */
    public static final String EXCUSED = "excused";
    /** The kind of anomaly for a line of a stack trace. */
    public static final String STACK_TRACE = "stack-trace";
    /** The fact that says how many stack traces belong to no crash, and quotes the first. */
    public static final String HANDLED_TRACES = "handledStackTraces";
    /** The fact that has a sentence for each node that keeps logging an error after the last heal. */
    public static final String LASTING_ERRORS = "lastingErrors";
    /** The field of the run event that is false if the store declares that every stack trace in its log is a bug. */
    public static final String ROUTINE_TRACES = "routineStackTraces";
    /** The start of the line that Python prints before every exception. */
    public static final String PYTHON_TRACE = "Traceback (most recent call last)";
    private static final String GO_PANIC = "panic: ";
    /** Such a panic says nothing about its cause, so its anomaly quotes the entries before it. */
    private static final String GO_RUNTIME_ERROR = GO_PANIC + "runtime error: ";
    /** Since Rust 1.73, a panic's message is on the line after this one. */
    private static final Pattern RUST_PANIC = Pattern.compile("thread '.* panicked at \\S+:");
    private static final int ENTRIES_QUOTED = 5;
    private static final String MISSING_CLASS = "java.lang.NoClassDefFoundError";
    /** The level of an entry below ERROR, near its beginning. */
    private static final Pattern HARMLESS_LEVEL = Pattern.compile("^.{0,100}?\\b(TRACE|DEBUG|INFO|WARN|WARNING)\\b");

    /** With this an entry of a log begins. What Go prints of a panic and Java of an exception, after the entry about it, has no such lines. */
    private static final Pattern ENTRY = Pattern.compile("^(\\{|\\d{4}-\\d\\d-\\d\\d[ T]|\\+ )");
    /** Of an entry of Go's logger zap, after which it panics with these words alone. */
    private static final Pattern PANIC_MESSAGE = Pattern.compile("^\\{\"level\":\"panic\".*?\"msg\":\"([^\"]+)\"");
    /** How many lines may stand between a crash and the first line of its stack trace. */
    private static final int TRACE_BEGINS_WITHIN = 10;
    private static final int LINE_SHOWN_MAX = 300;
    private static final int EXCUSED_SHOWN_MAX = 3;
    /** Times, indexes, addresses and the ids of members. */
    private static final Pattern NUMBER = Pattern.compile("\\b(?=[a-fx]*\\d)[\\da-fx]+\\b|\\d+");
    private static final int REMEMBERED_MAX = 1_000;

    private final Map<String, Supplier<Stream<String>>> logs;

    /** @param logs each node's log, line by line; a stream is closed after use */
    public NodeLogs(Map<String, Supplier<Stream<String>>> logs) {
        this.logs = new TreeMap<>(logs);
    }

    /** Returns a line of a log with {@code #} in place of each number, so that its repetitions are equal. */
    public static String withoutNumbers(String line) {
        return NUMBER.matcher(line).replaceAll("#");
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(History history) {
        return !logs.isEmpty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        boolean routine = hasRoutineTraces(history);
        Ruling ruling = new Ruling(name(), routine ? "No node panics or dies of a fatal error."
                : "No node panics, dies of a fatal error or prints a stack trace.", history);
        Function<String, CrashLog> crashLogs = CrashLog.byNode(history, logs);
        long lines = 0;
        List<Excuse> granted = new ArrayList<>();
        Set<String> crashed = new HashSet<>();
        Set<String> undecided = new HashSet<>();
        Map<String, List<Long>> excusedNanos = new HashMap<>();
        var repeats = new RepeatedCrashes();
        long handled = 0;
        String firstHandled = "";
        for (Map.Entry<String, Supplier<Stream<String>>> log : logs.entrySet()) {
            Reader reader = new Reader(log.getKey(), history, () -> crashLogs.apply(log.getKey()), granted, ruling, repeats);
            try (Stream<String> all = reader.clock.lines(log.getValue())) {
                Iterator<String> rest = all.iterator();
                for (; rest.hasNext() && budget.spend(0); lines++) reader.judge(rest.next());
                reader.completeRustPanic("");
                reader.isUndecided |= rest.hasNext();
                if (rest.hasNext()) ruling.doubt("the time for this check ran out before the end of " + log.getKey() + "'s log");
            } catch (LogPattern.TooSlow e) {
                reader.isUndecided = true;
                ruling.doubt(log.getKey() + "'s log was not read to its end: " + e.getMessage());
            }
            if (reader.foundCrash) crashed.add(log.getKey());
            if (reader.isUndecided) undecided.add(log.getKey());
            excusedNanos.put(log.getKey(), reader.excusedNanos);
            if (handled == 0) firstHandled = reader.firstHandled;
            handled += reader.handled;
        }
        granted.addAll(new UnloggedExits(history, ruling, repeats, crashLogs).check(crashed, undecided, excusedNanos));
        repeats.addTo(ruling);
        List<String> excused = granted.stream().map(Excuse::clause).toList();
        // If a node has died, one of these traces may be its last words.
        if (handled > 0 && !ruling.hasAnomalies() && !repeats.hasDoubts()) {
            ruling.fact(HANDLED_TRACES, "The logs have " + Quantity.of(handled, "stack trace") + " without a crash, which is no violation. "
                    + firstHandled);
        }
        List<String> lasting = budget.spend(0) ? new RepeatedLines(history, logs).afterLastHeal() : List.of();
        if (!lasting.isEmpty()) ruling.fact(LASTING_ERRORS, lasting);
        ruling.fact("lines", lines);
        if (!excused.isEmpty()) ruling.fact(EXCUSED, excused);
        Excuse.record(granted, ruling);
        if (lines == 0) ruling.doubt("no node's log was given, or all are empty");
        String read = Quantity.of(lines, "line") + " of " + Quantity.of(logs.size(), "node")
                + (routine ? " without a panic or fatal error" : " without a panic, fatal error or stack trace");
        if (excused.isEmpty()) return ruling.result(read);
        String more = excused.size() > EXCUSED_SHOWN_MAX ? "; and " + (excused.size() - EXCUSED_SHOWN_MAX) + " more" : "";
        return ruling.result(read + ", except for what is excused: "
                + String.join("; ", excused.stream().limit(EXCUSED_SHOWN_MAX).toList()) + more);
    }

    public static String shortened(String line) {
        return line.length() > LINE_SHOWN_MAX ? line.substring(0, LINE_SHOWN_MAX) + "…" : line;
    }

    static boolean hasRoutineTraces(History history) {
        return history.run().path(ROUTINE_TRACES).asBoolean(StoreProfile.of(history).logs().routineTraces());
    }

    /** Of one node's log, in order. */
    private static final class Reader {
        private final String node;
        private final LogFormat format;
        private final LogClock clock;
        private final Supplier<CrashLog> crashLog;
        /** Of the current line. */
        private long number = -1;
        private final CrashExcuses excuses;
        private final List<Excuse> excused;
        private final Ruling ruling;
        private final RepeatedCrashes repeats;
        private final boolean routineTraces;
        private OptionalLong previous = OptionalLong.empty();
        private final Deque<String> lastEntries = new ArrayDeque<>();
        private final Set<String> crashedProcesses = new HashSet<>();
        /** The lines that were reported, without their numbers. */
        private final Set<String> reported = new HashSet<>();
        /** Whether a new crash was reported last, so that its stack trace is reported too. */
        private boolean awaitsTrace;
        private boolean foundCrash;
        private boolean isUndecided;
        private boolean inPythonTrace;
        /** Whether the lines belong to a crash that is an anomaly. */
        private boolean inAnomaly;
        private final List<Long> excusedNanos = new ArrayList<>();
        /** The last line that began an entry or had a timestamp. */
        private String entry = "";
        /** Whether that entry's stack trace has been counted. */
        private boolean inHandledTrace;
        private long handled;
        private String firstHandled = "";
        /** The crash whose output goes on; null if there is none, or if it is an anomaly. */
        private @Nullable Crash crash;
        /** Of the last panic that was excused, until Go has printed it. */
        private Optional<String> lastWords = Optional.empty();
        /** The first line of a panic whose message is yet to come. */
        private @Nullable String rustPanic;

        Reader(String node, History history, Supplier<CrashLog> crashLog, List<Excuse> excused, Ruling ruling,
                RepeatedCrashes repeats) {
            this.repeats = repeats;
            this.crashLog = crashLog;
            this.node = node;
            this.format = StoreProfile.of(history).logs();
            this.clock = LogClock.of(history, node);
            this.excuses = new CrashExcuses(history, node);
            this.excused = excused;
            this.ruling = ruling;
            this.routineTraces = hasRoutineTraces(history);
        }

        void completeRustPanic(String message) {
            String head = rustPanic;
            rustPanic = null;
            if (head == null) return;
            judge((head + " " + message).strip(), format.crash(head).orElseThrow(), OptionalLong.empty());
        }

        void judge(String line) {
            completeRustPanic(line);
            number++;
            OptionalLong stamp = clock.nanos(line);
            CrashMessage sign = format.crash(line).orElse(null);
            if (inPythonTrace && !line.startsWith(" ")) {
                // Every traceback begins with the same line, and only its last one names the exception.
                inPythonTrace = false;
                if (sign == null && reported.size() < REMEMBERED_MAX && reported.add(withoutNumbers(shortened(line)) + frame())) {
                    ruling.anomaly(anomaly(STACK_TRACE, line, List.of()));
                }
            }
            if (crash != null && (clock.hasTimestamp() || !crash.goesOnWith(line, sign))) crash = null;
            if (clock.hasTimestamp() || ENTRY.matcher(line).lookingAt() || HARMLESS_LEVEL.matcher(line).lookingAt()) {
                entry = line;
                inAnomaly = false;
                inHandledTrace = false;
            }
            if (sign != null && !reportsEarlierPanic(line, sign) && !belongsToLastCrash(line, sign)) {
                if (isHandled(line, sign)) noteHandled(line);
                else if (RUST_PANIC.matcher(line).matches()) rustPanic = line;
                else judge(line, sign, stamp);
            }
            if (line.startsWith(GO_PANIC)) lastWords = Optional.empty();
            if (stamp.isPresent()) previous = stamp;
            if (ENTRY.matcher(line).lookingAt()) {
                lastEntries.addLast(line);
                if (lastEntries.size() > ENTRIES_QUOTED) lastEntries.removeFirst();
            }
        }

        private Anomaly anomaly(String kind, String line, List<String> steps) {
            String quoted = shortened(line).strip();
            return crashLog.get().addTo(new Anomaly(kind, node + " logged: " + quoted, null, List.of(), steps)
                    .at(List.of(node)), number, quoted);
        }

        /** Two crashes with the same words, as of a nil pointer, differ in this. */
        private String frame() {
            return crashLog.get().frameAt(number);
        }

        private String identity(String line) {
            return withoutNumbers(shortened(line)) + " " + frame();
        }

        private List<String> steps(String line, CrashExcuses.Decision decision) {
            List<String> steps = new ArrayList<>(List.of(shortened(line)));
            if (line.startsWith(GO_RUNTIME_ERROR)) {
                lastEntries.forEach(entry -> steps.add("Logged before it: " + shortened(entry)));
            }
            if (!decision.why().isEmpty()) steps.add("This is not excused: " + decision.why() + ".");
            return steps;
        }

        /** A library that probes for an optional class logs a NoClassDefFoundError, below the level ERROR. */
        private boolean isHandled(String line, CrashMessage sign) {
            return routineTraces && !inAnomaly && (sign.kind().equals(STACK_TRACE)
                    || sign.message().isIn(MISSING_CLASS) && !line.startsWith("Exception in thread")
                            && line.contains("NoClassDefFoundError") && HARMLESS_LEVEL.matcher(entry).lookingAt());
        }

        private void noteHandled(String line) {
            if (!inHandledTrace && handled++ == 0) {
                firstHandled = "The first is in " + node + "'s, at: " + shortened(entry.isEmpty() ? line : entry).strip();
            }
            inHandledTrace = true;
        }

        /** The panic itself is excused or reported, so its abort is no second crash. */
        private boolean reportsEarlierPanic(String line, CrashMessage sign) {
            sign.message().find(line).map(found -> LogPattern.group(found, "process")).ifPresent(crashedProcesses::add);
            return format.find(LineKind.REPEATS_CRASH, line).map(found -> LogPattern.group(found, "process"))
                    .filter(process -> !process.isEmpty() && crashedProcesses.remove(process)).isPresent();
        }

        private boolean belongsToLastCrash(String line, CrashMessage sign) {
            // Other entries may come between the one about a panic and Go's words of it; and etcd 3.6 catches it, logs it again without its cause, and panics anew.
            boolean repeats = lastWords.filter(words -> line.startsWith(GO_PANIC + words) || line.contains("\"panic\":\"" + words + "\"")).isPresent();
            // etcd's older logger panics with the line that it has just logged.
            if (repeats || crash != null && !crash.panicked && line.startsWith(GO_PANIC) && excuses.mayExplain(line)) {
                crash = new Crash(line);
                return true;
            }
            return crash != null && sign.kind().equals(STACK_TRACE);
        }

        /** A result lists few anomalies, and a node that crashes at every start must not push out those of other causes. */
        private boolean isRepetition(String line, CrashMessage sign) {
            String words = withoutNumbers(line.substring(0, Math.min(line.length(), LINE_SHOWN_MAX * 2)));
            // At a crash, Go may print every goroutine, each with its state.
            words = line.startsWith("goroutine ") ? "goroutine" : words.substring(0, Math.min(words.length(), LINE_SHOWN_MAX));
            boolean isTrace = sign.kind().equals(STACK_TRACE);
            if (!isTrace) words += frame();
            boolean repeats = reported.contains(words) && !(isTrace && awaitsTrace);
            if (reported.size() < REMEMBERED_MAX) reported.add(words);
            awaitsTrace = !repeats && !isTrace;
            return repeats;
        }

        private void judge(String line, CrashMessage sign, OptionalLong stamp) {
            CrashExcuses.Decision decision = excuses.decide(line, stamp, previous, clock.isOurs());
            String shown = shortened(line);
            if (decision.outcome() == CrashExcuses.Outcome.NOT_EXCUSED) {
                crash = null;
                foundCrash = true;
                inAnomaly = true;
                inPythonTrace = line.startsWith(PYTHON_TRACE);
                repeats.violation(identity(line));
                if (isRepetition(line, sign)) return;
                Anomaly anomaly = anomaly(sign.kind(), line, steps(line, decision));
                ruling.anomaly(decision.nanos().isEmpty() ? anomaly : anomaly.after(new Prelude(decision.nanos().getAsLong(), List.of())));
                return;
            }
            if (decision.excuse().isPresent()) excused.add(decision.excuse().get());
            else repeats.doubt(node, identity(line), node + " logged \"" + shown.strip() + "\", and " + decision.why(), excuses.advice(line), true);
            isUndecided |= decision.excuse().isEmpty();
            decision.nanos().ifPresent(excusedNanos::add);
            crash = new Crash(line);
            lastWords = PANIC_MESSAGE.matcher(line).results().findFirst().map(found -> found.group(1));
        }
    }

    /** Finds the end of what a process prints as it dies, also in a log without timestamps. */
    private static final class Crash {
        private final boolean panicked;
        private int linesBeforeTrace;
        private boolean inGoTrace;
        private boolean inJavaTrace;

        Crash(String firstLine) {
            panicked = firstLine.startsWith(GO_PANIC);
        }

        boolean goesOnWith(String line, @Nullable CrashMessage sign) {
            if (ENTRY.matcher(line).find()) return false;
            if (sign != null && sign.kind().equals(STACK_TRACE)) {
                inGoTrace |= line.startsWith("goroutine ");
                inJavaTrace = !inGoTrace;
                return true;
            }
            inGoTrace |= line.equals("runtime stack:"); // the first trace of a fatal error, before those of the goroutines
            if (inJavaTrace) return line.startsWith("Caused by: ") || !line.equals(line.stripLeading());
            return inGoTrace ? sign == null : ++linesBeforeTrace <= TRACE_BEGINS_WITHIN;
        }
    }
}
