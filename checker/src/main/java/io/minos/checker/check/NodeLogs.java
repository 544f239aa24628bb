package io.minos.checker.check;

import io.minos.checker.history.F;
import io.minos.checker.history.History;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.CheckResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** No node panics, dies of a fatal error or prints a stack trace. What to look for is a table. */
public final class NodeLogs implements Check {
    record Sign(String kind, Pattern pattern) {
        Sign(String kind, String regex) {
            this(kind, Pattern.compile(regex));
        }
    }

    /** {@code fault}: the kind of fault that must have been injected for the excuse to hold, or a pattern for several. */
    record Excuse(Pattern pattern, String fault, String why) {}

    static final List<Sign> SIGNS = List.of(
            // Go's runtime, and etcd's two loggers
            new Sign("panic", "^panic: "),
            new Sign("panic", "\"level\":\"(panic|dpanic)\""),
            new Sign("fatal", "^fatal error: "),
            new Sign("fatal", "\"level\":\"fatal\""),
            new Sign("fatal", "^\\d{4}-\\d\\d-\\d\\d \\d\\d:\\d\\d:\\d\\d\\.\\d+ C \\| "),
            new Sign("race", "^WARNING: DATA RACE"),
            new Sign("stack-trace", "^goroutine \\d+ \\["),
            // the JVM's
            new Sign("fatal", "^# A fatal error has been detected by the Java Runtime Environment"),
            new Sign("fatal", "java\\.lang\\.(OutOfMemoryError|StackOverflowError|NoClassDefFoundError|NoSuchMethodError)"),
            new Sign("panic", "^Exception in thread \""),
            new Sign("panic", "\\b[Ii]nvariant (violated|broken|failed)"),
            new Sign("stack-trace", "^\\s*at [\\w.$/]+\\.[\\w$<>]+\\((\\w+\\.java:\\d+|Native Method|Unknown Source)\\)"),
            new Sign("fatal", "\\bFATAL\\b"),
            new Sign("fatal", " ERROR .* cannot go on, it stops at once: ")); // the reference node's

    static final List<Excuse> EXCUSES = List.of(
            new Excuse(Pattern.compile("no space left on device"), "disk-full", "etcd stops itself when it cannot write to its disk; that is its documented answer to a full one"),
            new Excuse(Pattern.compile("(?i)input/output error"), "disk-error", "a node stops itself when its disk fails, as it must"),
            new Excuse(Pattern.compile("(?i)read-only file system"), "read-only-disk", "a node stops itself when its disk turns read-only, as it must"),
            new Excuse(Pattern.compile("failpoint panic"), "failpoint", "a failpoint was told to panic there"),
            new Excuse(Pattern.compile("has already been bootstrapped"), "wipe", "a member that has lost its data must not begin as if it had promised nothing"),
            new Excuse(Pattern.compile("crc mismatch|\\bproto: |\\bwal(pb)?: "), "bit-flip", "a member must not start on a damaged log"),
            new Excuse(Pattern.compile("Was the raft log corrupted, truncated, or lost"), "torn-end|roll-back|bit-flip", "etcd stops itself when its log lacks what it has promised"),
            new Excuse(Pattern.compile("failed to find local ID"), "member-.*|torn-end|roll-back|bit-flip|wipe", "etcd stops itself when it is asked something after it was removed"),
            new Excuse(Pattern.compile("\"listener failed\",\"error\":\"server is stopping\""), "member-.*|torn-end|roll-back|bit-flip|wipe", "etcd ends when it hears while it starts that it was removed"));

    /** With this an entry of a log begins. What Go prints of a panic and Java of an exception, after the entry about it, has no such lines. */
    private static final Pattern ENTRY = Pattern.compile("^(\\{|\\d{4}-\\d\\d-\\d\\d[ T])");

    /** Of an entry of etcd's, after which it panics with these words alone. */
    private static final Pattern PANIC_MESSAGE = Pattern.compile("^\\{\"level\":\"panic\".*?\"msg\":\"([^\"]+)\"");

    private static final int LINE_SHOWN_MAX = 300;

    private final Map<String, Supplier<Stream<String>>> logs;

    /** @param logs each node's log, line by line; a stream is closed after use */
    public NodeLogs(Map<String, Supplier<Stream<String>>> logs) {
        this.logs = new TreeMap<>(logs);
    }

    @Override
    public String name() {
        return "node-logs";
    }

    @Override
    public boolean concerns(History history) {
        return !logs.isEmpty();
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(name(), "No node panics, dies of a fatal error or prints a stack trace.", history);
        List<String> faults = history.notes(F.FAULT_INJECT).stream().map(event -> event.value() == null ? "" : event.value().path("kind").asText()).toList();
        long[] lines = {0};
        List<String> excused = new ArrayList<>();
        for (Map.Entry<String, Supplier<Stream<String>>> log : logs.entrySet()) {
            Reader reader = new Reader(log.getKey(), faults, excused, ruling);
            try (Stream<String> all = log.getValue().get()) {
                all.forEach(line -> {
                    lines[0]++;
                    reader.judge(line);
                });
            }
        }
        ruling.fact("lines", lines[0]);
        if (!excused.isEmpty()) ruling.fact("excused", excused.stream().distinct().toList());
        if (lines[0] == 0) ruling.doubt("no node's log was given, or all are empty");
        return ruling.result(Quantity.of(lines[0], "line") + " of " + Quantity.of(logs.size(), "node") + " without a panic, fatal error or stack trace");
    }

    /** Of one node's log, in order. */
    private static final class Reader {
        private final String node;
        private final List<String> faults;
        private final List<String> excused;
        private final Ruling ruling;
        /** Within what is printed of an end that was excused. */
        private boolean dying;
        /** Of the last panic that was excused, until Go has printed it. */
        private Optional<String> lastWords = Optional.empty();

        Reader(String node, List<String> faults, List<String> excused, Ruling ruling) {
            this.node = node;
            this.faults = faults;
            this.excused = excused;
            this.ruling = ruling;
        }

        void judge(String line) {
            dying &= !ENTRY.matcher(line).find();
            Optional<Sign> sign = SIGNS.stream().filter(one -> one.pattern().matcher(line).find()).findFirst();
            if (sign.isEmpty()) return;
            dying |= repeatsLastWords(line);
            if (line.startsWith("panic: ")) lastWords = Optional.empty();
            if (dying) return;
            Optional<Excuse> excuse = EXCUSES.stream().filter(one -> faults.stream().anyMatch(kind -> kind.matches(one.fault())) && one.pattern().matcher(line).find()).findFirst();
            if (excuse.isPresent()) {
                excused.add(node + ": " + excuse.get().why());
                dying = true;
                lastWords = PANIC_MESSAGE.matcher(line).results().findFirst().map(found -> found.group(1));
                return;
            }
            String shown = line.length() > LINE_SHOWN_MAX ? line.substring(0, LINE_SHOWN_MAX) + "…" : line;
            ruling.anomaly(sign.get().kind(), node + " logged: " + shown.strip(), null, List.of(), List.of(shown));
        }

        /** Other entries may come between the one about a panic and Go's words of it; and etcd 3.6 catches it, logs it again without its cause, and panics anew. */
        private boolean repeatsLastWords(String line) {
            return lastWords.filter(words -> line.startsWith("panic: " + words) || line.contains("\"panic\":\"" + words + "\"")).isPresent();
        }
    }
}
