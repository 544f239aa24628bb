package io.minos.checker.history.imported;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.Datum;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.index.RunEnd;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A history that others recorded, whatever it was written in.
 *
 * @param file its name, for what goes wrong
 * @param operations by invocation
 * @param remarks what whoever reads the verdict should know of the file, one line each
 * @param nodes of the cluster; empty: the history does not name them
 * @param nemesis what the nemesis did, in order
 */
public record Recording(String file, Format format, List<Recorded> operations, List<String> remarks, List<String> nodes, List<NemesisEvent> nemesis) {
    /** Whether values are pairs of a key and a value, as of Jepsen's independent keys. */
    public enum Keys {
        /** If every value can be such a pair. */
        AUTO,
        TUPLES,
        NONE
    }

    /** The fact of a run that only a history of others has: what it was written in. */
    public static final String RECORDED_AS = "recordedAs";
    /** The remarks on a file that ends within an event; the first goes on to say how. */
    static final String CUT_OFF = "the file is cut off";
    static final String UNENDED = "its last line has no line end and is not an event; the events before it are checked";
    static final String TRUNCATED = "its last line is truncated and was skipped";
    static final String UNFINISHED_RUN = "its run did not finish";
    private static final int MESSAGE_MAX = 300;

    public Recording {
        operations = List.copyOf(operations);
        remarks = List.copyOf(remarks);
        nodes = List.copyOf(nodes);
        nemesis = List.copyOf(nemesis);
    }

    public Recording(String file, Format format, List<Recorded> operations, List<String> remarks, List<String> nodes) {
        this(file, format, operations, remarks, nodes, List.of());
    }

    public Recording(String file, Format format, List<Recorded> operations, List<String> remarks) {
        this(file, format, operations, remarks, List.of());
    }

    public Recording(String file, Format format, List<Recorded> operations) {
        this(file, format, operations, List.of());
    }

    /** Returns whether the end of the file is missing. */
    public boolean isCutOff() {
        return remarks.contains(TRUNCATED) || remarks.contains(UNENDED)
                || remarks.stream().anyMatch(remark -> remark.startsWith(CUT_OFF));
    }

    /** The same with other operations. */
    public Recording with(List<Recorded> others) {
        return new Recording(file, format, others, remarks, nodes, nemesis);
    }

    /** The same with one more remark. */
    public Recording withRemark(String remark) {
        List<String> more = new ArrayList<>(remarks);
        more.add(remark);
        return new Recording(file, format, operations, more, nodes, nemesis);
    }

    /** The same with each {@code final-read} as a {@code read} that is marked as final. */
    public Recording withFinalReads() {
        return with(operations.stream().map(operation -> operation.f().equals(F.FINAL_READ) ? operation.asFinalRead() : operation).toList());
    }

    /**
     * The same with keys taken out of the values, where that is how it is written.
     *
     * @throws HarnessFailure one line, if a value must be a pair and is none
     */
    public Recording by(Keys keys) {
        boolean tuples = keys == Keys.TUPLES || keys == Keys.AUTO && IndependentKeys.areUsed(operations);
        return tuples ? with(each(IndependentKeys::keyed)) : this;
    }

    /**
     * The same as {@link #by(Keys)}, unless the model's objects may hold pairs and no read names a key.
     *
     * @param model its name
     */
    public Recording by(Keys keys, String model) {
        if (keys != Keys.AUTO || !CompoundValues.mayBePairs(model) || !IndependentKeys.areMissingInReads(operations)) return by(keys);
        return withRemark("its values are pairs, but no read names a key, so each pair is one value; "
                + "--keys tuples reads them as keys and values");
    }

    /** The same with each map, vector or set that an object of this model holds as one text. */
    public Recording withValuesAsTexts(String model) {
        return CompoundValues.asTexts(this, model);
    }

    /**
     * The same with {@code txn} as the {@code f} of every operation that consists of micro-operations, and of the
     * others with such an {@code f} that have no value, such as a read that timed out.
     */
    public Recording asTransactions() {
        Set<String> fs = new HashSet<>();
        for (Recorded operation : operations) {
            if (!operation.f().equals("txn") && !Accesses.micros(operation.argument()).isEmpty()) fs.add(operation.f());
        }
        return fs.isEmpty() ? this : with(each(operation -> fs.contains(operation.f())
                || operation.f().equals("read") && operation.argument().equals(Datum.NIL) ? operation.asTransaction() : operation));
    }

    /**
     * Of our own histories, which have several workloads: what concerns keys that transactions touch, all of it as transactions;
     * or the rest. Others are whole.
     */
    public Recording part(boolean transactions) {
        return format == Format.MINOS ? with(MinosHistory.part(operations, transactions)) : this;
    }

    /**
     * The same, when each object already held something: as if it had been put there before anything else was done.
     *
     * @param value in EDN
     * @param f what puts it there: {@code write}; a {@code txn} writes it to every key that is named
     * @throws HarnessFailure one line, if it is not one value
     */
    public Recording beginningWith(String value, String f) {
        List<Recorded> all = new ArrayList<>(Beginning.of(operations, value, f));
        all.addAll(operations);
        return with(all);
    }

    /** @throws HarnessFailure one line, if the text is not one value in EDN */
    public static Datum initialValue(String text) {
        return Beginning.value(text);
    }

    /** What was done to each object, by itself; see {@link #by}. */
    public List<Recording> objects() {
        Map<String, List<Recorded>> byKey = new TreeMap<>();
        for (Recorded operation : operations) byKey.computeIfAbsent(String.valueOf(operation.key()), absent -> new ArrayList<>()).add(operation);
        return byKey.values().stream().map(this::with).toList();
    }

    /**
     * What {@code reader} makes of each operation, in order; null: nothing.
     *
     * @throws HarnessFailure one line with the place of the first operation that it throws an IllegalArgumentException about
     */
    public <T> List<T> each(Function<Recorded, @Nullable T> reader) {
        List<T> all = new ArrayList<>();
        for (Recorded operation : operations) {
            try {
                T read = reader.apply(operation);
                if (read != null) all.add(read);
            } catch (IllegalArgumentException e) {
                throw wrong(operation, e.getMessage(), e);
            }
        }
        return all;
    }

    /** In one line, with the operation's place; its cause has the words without the place. */
    HarnessFailure wrong(Recorded operation, String what, IllegalArgumentException cause) {
        return new HarnessFailure(file + (operation.line() > 0 ? " line " + operation.line() : " operation #" + operation.index()) + ": " + shortened(what) + ".",
                new IllegalArgumentException(shortened(what), cause));
    }

    /** A message may quote a value of megabytes. */
    static String shortened(String message) {
        return message.length() <= MESSAGE_MAX ? message : message.substring(0, MESSAGE_MAX / 2) + " … " + message.substring(message.length() - MESSAGE_MAX / 2);
    }

    /** As a history of our own, for who tells of it: operations are what they say, in words, and are called as here. */
    public History history() {
        return History.of(events());
    }

    /** The same, which says of itself what it is: it may be written to a file, to be drawn and not to be judged. */
    public History history(Map<String, String> facts) {
        List<Event> events = events();
        ObjectNode run = JsonNodeFactory.instance.objectNode().put(RECORDED_AS, format.toString());
        facts.forEach(run::put);
        if (isCutOff()) run.put(HistoryReader.CUT_OFF_LINE, true);
        if (remarks.contains(UNFINISHED_RUN)) run.put(RunEnd.AWAITED, true);
        long before = events.isEmpty() ? 0 : events.get(0).index() - 1;
        events.add(0, new Event(before, 0, Event.RUNNER, null, Event.Type.INFO, F.RUN, run, null, null));
        return History.of(events);
    }

    private List<Event> events() {
        List<Event> events = new ArrayList<>();
        for (Recorded operation : operations) {
            events.add(event(operation.invoked(), operation.invokedNanos(), Event.Type.INVOKE, operation));
            if (operation.returned() != Recorded.NEVER) events.add(event(operation.returned(), operation.returnedNanos(), operation.outcome(), operation));
        }
        events.sort(Comparator.comparingLong(Event::index));
        return events;
    }

    private static Event event(long index, long nanos, Event.Type type, Recorded operation) {
        String error = operation.error().equals(Datum.NIL) || type == Event.Type.INVOKE ? null : operation.error().toString();
        return new Event(index, nanos, operation.process(), operation.node(), type, operation.f(), new Action.Other(TextNode.valueOf(operation.words())), error, null);
    }
}
