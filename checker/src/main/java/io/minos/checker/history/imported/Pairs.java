package io.minos.checker.history.imported;

import io.minos.checker.history.Datum;
import io.minos.checker.history.Event;
import io.minos.checker.history.HarnessFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Pairs the events of a file, one after the other, into operations. What breaks the rules is told with its line. */
final class Pairs {
    /**
     * @param line of the file, from 1
     * @param index of the event, as the file has it; -1: it has none
     * @param process null: the file does not say; the same for {@code node}
     */
    record Line(long line, long index, @Nullable String process, String type, String f, @Nullable String key, Datum value, Datum error, long nanos, @Nullable String node,
            boolean finalPhase, Datum annotations) {
        Line(long line, long index, @Nullable String process, String type, String f, @Nullable String key, Datum value,
                Datum error, long nanos, @Nullable String node, boolean finalPhase) {
            this(line, index, process, type, f, key, value, error, nanos, node, finalPhase, Datum.NIL);
        }
    }

    private record Open(long index, String process, Line line, long nanos) {}

    /** Of whoever is not named: events without a process are those of one that does one thing after the other. */
    private static final String UNNAMED = "0";

    /** An operation is held, told in words and searched, which takes several times the memory of reading it. */
    private static final int HEAP_BYTES_PER_OPERATION = 1_500;

    private static final int NEMESIS_EVENTS_MAX = 10_000;

    private final String file;
    private final long operationsMax;
    private final Map<String, Open> open = new HashMap<>();
    /** Processes that may not come back, with the line that says so. */
    private final Map<String, Long> retired = new HashMap<>();
    private final List<Recorded> operations = new ArrayList<>();
    private final List<String> remarks = new ArrayList<>();
    private final List<NemesisEvent> nemesis = new ArrayList<>();
    private final Completions completions = new Completions();
    private long index = -1;
    private long nanos;

    Pairs(String file) {
        this(file, Runtime.getRuntime().maxMemory());
    }

    Pairs(String file, long heapBytes) {
        this.file = file;
        this.operationsMax = heapBytes / HEAP_BYTES_PER_OPERATION;
    }

    HarnessFailure wrong(long line, String what) {
        return new HarnessFailure(file + " line " + line + ": " + Recording.shortened(what) + ".");
    }

    void remark(String remark) {
        remarks.add(remark);
    }

    List<String> remarks() {
        return List.copyOf(remarks);
    }

    /** Keeps an event of the nemesis for the timeline. It takes no index of its own. */
    void nemesis(long eventNanos, String f, String value) {
        if (nemesis.size() < NEMESIS_EVENTS_MAX) {
            nemesis.add(new NemesisEvent(index, Math.max(nanos, eventNanos), Recording.shortened(f), Recording.shortened(value)));
        }
    }

    /** Counts an event that is paired elsewhere. */
    void skipEvent() {
        index++;
    }

    /** The file ends before its last event does, which is left out: whoever wrote it was stopped. */
    void cutOff(String how) {
        if (index < 0) throw new HarnessFailure(file + " ends before its first event does: " + how + ".");
        remarks.add(Recording.CUT_OFF + " (" + how + "); the events before it are checked");
    }

    /** @throws HarnessFailure if it does not fit to what came before */
    void accept(Line line) {
        if (line.index() >= 0 && line.index() <= index) throw wrong(line.line(), "the index " + line.index() + " is not greater than " + index + ", the one before");
        if (operations.size() + open.size() + completions.size() > operationsMax) {
            throw wrong(line.line(), "the heap is too small to check more than " + operationsMax + " operations; MINOS_JAVA_OPTS=-Xmx… makes it larger");
        }
        index = line.index() >= 0 ? line.index() : index + 1;
        nanos = Math.max(nanos, line.nanos());
        String process = line.process() == null ? UNNAMED : line.process();
        switch (line.type()) {
            case "invoke" -> invoke(process, line);
            case "ok" -> complete(process, line, Event.Type.OK);
            case "fail" -> complete(process, line, Event.Type.FAIL);
            case "info" -> info(process, line);
            default -> throw wrong(line.line(), "there is no type of event " + line.type() + "; there are invoke, ok, fail and info");
        }
    }

    /**
     * Like {@link #accept}, for times from one clock. An event may be written a little after its time was taken, but
     * no operation can end before something that was written ahead of its invocation.
     */
    void acceptTimed(Line line) {
        Open begun = open.get(line.process() == null ? UNNAMED : line.process());
        if (begun != null && line.nanos() > 0 && line.nanos() < begun.nanos() && line.type().matches("ok|fail")) {
            throw wrong(line.line(), "the operation ends at time " + line.nanos() + ", but the events up to its invocation in line "
                    + begun.line().line() + " reach time " + begun.nanos() + "; sort the events by time, or remove the times");
        }
        accept(line);
    }

    private void invoke(String process, Line line) {
        Optional<Line> loose = completions.first();
        if (loose.isPresent()) throw neverBegan(loose.get());
        Open before = open.putIfAbsent(process, new Open(index, process, line, nanos));
        if (before != null) throw wrong(line.line(), "process " + process + " has not completed its operation of line " + before.line().line());
        Long since = retired.get(process);
        if (since != null) throw wrong(line.line(), "process " + process + " continues after an indeterminate operation, in line " + since);
    }

    /** Clients may also note something in between. */
    private void info(String process, Line line) {
        if (nothingBegan()) completions.add(line, Event.Type.INFO);
        if (!open.containsKey(process)) return;
        retired.put(process, line.line());
        complete(process, line, Event.Type.INFO);
    }

    private void complete(String process, Line line, Event.Type outcome) {
        Open begun = open.remove(process);
        if (begun == null) {
            if (!nothingBegan()) throw neverBegan(line);
            completions.add(line, outcome);
            return;
        }
        if (!begun.line().f().equals(line.f())) throw wrong(line.line(), "process " + process + " completes " + line.f() + ", but began " + begun.line().f() + " in line " + begun.line().line());
        add(begun, line, outcome);
    }

    private boolean nothingBegan() {
        return operations.isEmpty() && open.isEmpty();
    }

    private HarnessFailure neverBegan(Line line) {
        return wrong(line.line(), "process " + (line.process() == null ? UNNAMED : line.process()) + " completes an operation that it never invoked");
    }

    private void add(Open begun, @Nullable Line end, Event.Type outcome) {
        Line line = begun.line();
        boolean ended = end != null && outcome != Event.Type.INFO;
        operations.add(new Recorded(begun.index(), line.line(), begun.process(), line.f(), line.key(), line.value(), end == null ? Datum.NIL : end.value(), outcome,
                end == null ? Datum.NIL : end.error(), begun.index(), ended ? index : Recorded.NEVER, begun.nanos(), nanos,
                line.node() != null || end == null ? line.node() : end.node(), line.finalPhase() || end != null && end.finalPhase(), null,
                end == null || end.annotations().equals(Datum.NIL) ? line.annotations() : end.annotations()));
    }

    /** All that was read; an operation without a completion has an unknown outcome. */
    Recording recording(Format format) {
        open.values().forEach(begun -> add(begun, null, Event.Type.INFO));
        open.clear();
        if (completions.first().isPresent()) {
            operations.addAll(completions.operations());
            remarks.add("the history has completions only: invocation times are unknown, so real-time order is not checked");
        }
        operations.sort(Comparator.comparingLong(Recorded::index));
        List<String> nodes = operations.stream().map(Recorded::node).filter(Objects::nonNull).distinct().sorted().toList();
        return new Recording(file, format, operations, remarks, nodes, nemesis);
    }
}
