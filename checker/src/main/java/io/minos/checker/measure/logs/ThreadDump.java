package io.minos.checker.measure.logs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.profile.LogFormat;
import io.minos.checker.history.Quantity;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The threads in a stack dump of Go, a JVM, gdb or eu-stack, grouped by their frames in the store's own code. Few of
 * them tell why a node hangs: those that wait for a lock, and those that the other nodes do not have.
 */
public final class ThreadDump {
    /** The event of the runner that names the file of a dump. */
    public static final String EVENT = "stack-dump";
    /** The field of that event with the telling threads, as lines of text. */
    static final String THREADS = "threads";
    /** The field of that event that is true if threads wait for a lock. */
    static final String BLOCKED = "blocked";

    private static final int BLOCKED_GROUPS_MAX = 4;
    private static final int OTHER_GROUPS_MAX = 3;
    private static final int FRAMES_MAX = 5;
    private static final int LINE_MAX = 1_000;
    private static final Pattern GOROUTINE = Pattern.compile("goroutine \\d+ [^\\[]*\\[([^],]+).*");
    private static final Pattern GO_FILE = Pattern.compile("\\s+(?:\\S*/)?(\\S+\\.(?:go|s):\\d+).*");
    private static final Pattern JVM_THREAD = Pattern.compile("\"([^\"]*)\" #\\d.*");
    private static final Pattern JVM_STATE = Pattern.compile("\\s+java\\.lang\\.Thread\\.State: (\\w+).*");
    private static final Pattern JVM_FRAME = Pattern.compile("\\s+at (?:\\S*/)?([^\\s(]+)\\((?:\\S*/)?([^)]*)\\)");
    private static final Pattern JVM_HELD_LOCK = Pattern.compile("\\s+- (?:locked )?(<0x\\w+>) .*");
    private static final Pattern NATIVE_THREAD = Pattern.compile("(?:Thread \\d+ \\(.*|TID \\d+):");
    private static final Pattern NATIVE_FRAME =
            Pattern.compile("#\\d+ +(?:0x\\w+ (?:in )?)?([^\\s(]+)(?:.* at (?:\\S*/)?(\\S+:\\d+))?.*");
    private static final Pattern NATIVE_LIBRARY = Pattern.compile("_.*|\\?\\?|(?:pthread|futex|lll|epoll|std:).*"
            + "|clone3?|start_thread|syscall|poll|select|read|accept4?|(?:clock_)?nanosleep");
    private static final Pattern OF_LOCK = Pattern.compile("^sync\\.\\(\\*(RW)?Mutex\\)\\.R?Lock$|^BLOCKED$"
            + "|locks\\.(Reentrant|Stamped)\\S*\\.(lock|lockInterruptibly|readLock|writeLock)$"
            + "|pthread_(mutex_|rwlock_(rd|wr))lock");
    /** A JVM calls a thread runnable while it waits for input in a native method. */
    private static final Pattern OF_INPUT = Pattern.compile("^(?:sun\\.nio|java\\.(?:net|io)|io\\.netty)\\..*");

    /** A goroutine is runnable for a moment whenever its input arrives. */
    private static final Pattern OF_GO_INPUT = Pattern.compile("(?:internal/poll|net)\\.");

    /** How much the state of a thread says about a hang, the most first. */
    private enum Wait {
        LOCK,
        SEND,
        NONE,
        OTHER
    }

    private static final class Stack {
        private final String noun;
        private final List<String> frames = new ArrayList<>();
        private String state;
        private boolean awaitsLock;
        private boolean holdsLock;
        private boolean hasFrame;
        private long count = 1;

        Stack(String noun, String state) {
            this.noun = noun;
            this.state = state;
        }

        Wait waits() {
            if (awaitsLock) return Wait.LOCK;
            return state.startsWith("chan send") || holdsLock
                    ? Wait.SEND
                    : state.matches("(?i)running|runnable") ? Wait.NONE : Wait.OTHER;
        }

        Stream<String> lines() {
            String what = awaitsLock ? "waiting for a lock" : state;
            return Stream.concat(
                    Stream.of(Quantity.of(count, noun)
                            + (what.isEmpty() ? "" : ", " + what)
                            + (holdsLock ? ", holding a lock that others wait for:" : ":")),
                    frames.stream().limit(FRAMES_MAX).map(frame -> "    " + NodeLogs.shortened(frame)));
        }
    }

    private final LogFormat format;
    private final String text;
    private final Map<List<Object>, Stack> groups = new LinkedHashMap<>();
    private Stack open = new Stack("", "");
    private String previous = "";

    /** @param format tells the store's own code from that of libraries */
    public ThreadDump(String text, LogFormat format) {
        this.format = format;
        this.text = text;
        // A JVM repeats the threads of a deadlock at the end.
        text.lines()
                .takeWhile(line -> !line.startsWith("Found one Java-level deadlock"))
                .map(line -> line.substring(0, Math.min(line.length(), LINE_MAX)))
                .forEach(this::read);
        begin("", "");
    }

    private void read(String line) {
        readGo(line);
        readJvm(line);
        readNative(line);
        previous = line;
    }

    private void readGo(String line) {
        Matcher goroutine = GOROUTINE.matcher(line);
        Matcher file = GO_FILE.matcher(line);
        if (goroutine.matches()) {
            begin("goroutine", goroutine.group(1));
        } else if (file.matches() && !previous.startsWith("created by ")) {
            String function = previous.replaceFirst("\\((?!\\*)[^()]*\\)$", "");
            if (open.frames.isEmpty() && OF_GO_INPUT.matcher(function).lookingAt()) open.state = "waiting for I/O";
            add(function, function.replaceFirst(".*/", ""), file.group(1));
        }
    }

    private void readJvm(String line) {
        Matcher state = JVM_STATE.matcher(line);
        Matcher frame = JVM_FRAME.matcher(line);
        Matcher held = JVM_HELD_LOCK.matcher(line);
        if (JVM_THREAD.matcher(line).matches()) {
            begin("thread", "");
        } else if (state.matches()) {
            open.state = state.group(1);
            open.awaitsLock = OF_LOCK.matcher(open.state).find();
        } else if (frame.matches()) {
            if (!open.hasFrame && OF_INPUT.matcher(frame.group(1)).matches()) open.state = "waiting for I/O";
            add(frame.group(1), frame.group(1).replaceFirst(".*\\.(?=.*\\.)", ""), frame.group(2));
        } else if (held.matches()) {
            open.holdsLock |= text.contains("- waiting to lock " + held.group(1))
                    || text.contains("to wait for  " + held.group(1));
        }
    }

    private void readNative(String line) {
        Matcher frame = NATIVE_FRAME.matcher(line);
        if (NATIVE_THREAD.matcher(line).matches()) {
            begin("thread", "");
        } else if (frame.matches()) {
            open.awaitsLock |= OF_LOCK.matcher(frame.group(1)).find();
            if (!NATIVE_LIBRARY.matcher(frame.group(1)).matches()) {
                open.frames.add(frame.group(1) + (frame.group(2) == null ? "" : " (" + frame.group(2) + ")"));
            }
        }
    }

    private void add(String qualified, String name, String place) {
        open.hasFrame = true;
        open.awaitsLock |= open.frames.isEmpty() && OF_LOCK.matcher(qualified).find();
        if (StackFrames.isOwn(qualified, format)) open.frames.add(name + " (" + place + ")");
    }

    private void begin(String noun, String state) {
        if (!open.frames.isEmpty() && !open.noun.isEmpty()) {
            groups.merge(List.of(open.waits(), open.frames), open, (first, next) -> {
                first.count++;
                return first;
            });
        }
        open = new Stack(noun, state);
    }

    /**
     * Adds the telling threads to the event of this dump.
     *
     * @param others the dumps of the other nodes at the same time, which show what is normal; may be empty
     */
    public void summarizeIn(ObjectNode event, Collection<ThreadDump> others) {
        // The thread that holds the lock is often one that waits for another, deeper in the code than its victims.
        List<Stack> blocked = groups.values().stream()
                .filter(stack -> stack.waits() == Wait.LOCK)
                .sorted(Comparator.comparing((Stack stack) -> !stack.holdsLock)
                        .thenComparing(stack -> stack.count > 1)
                        .thenComparingInt(stack -> -stack.frames.size()))
                .limit(BLOCKED_GROUPS_MAX)
                .toList();
        List<Stack> unusual = groups.entrySet().stream()
                .filter(group -> switch (group.getValue().waits()) {
                    case LOCK -> false;
                    case SEND, NONE -> true;
                    case OTHER ->
                        !others.isEmpty()
                                && others.stream().noneMatch(other -> other.groups.containsKey(group.getKey()));
                })
                .map(Map.Entry::getValue)
                .sorted(Comparator.comparing(Stack::waits))
                .limit(OTHER_GROUPS_MAX)
                .toList();
        Stream.concat(blocked.stream(), unusual.stream())
                .sorted(Comparator.comparing(one -> one.waits() != Wait.SEND))
                .flatMap(Stack::lines)
                .forEach(line -> event.withArray(THREADS).add(line));
        if (!blocked.isEmpty()) event.put(BLOCKED, true);
    }
}
