package io.minos.scenarios.bench.mutation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.check.Guarantees;
import io.minos.checker.check.Guarantees.Reads;
import io.minos.checker.history.Event;
import io.minos.checker.history.F;
import io.minos.checker.history.index.FaultFacts;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.nemesis.fault.FaultKind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One way in which a store may guarantee less: an excuse, or a weaker level.
 *
 * @param fault is in force from the first event of a history to its last, so that it may excuse anything
 */
record Allowance(
        String name, Guarantees guarantees, @Nullable FaultKind fault) {
    private static final String FAULT_ID = "excusing";

    /** Returns the excuses, the weaker reads and the weaker isolation levels. */
    static List<Allowance> all() {
        Guarantees strongest = Guarantees.UNSTATED;
        List<Allowance> all = new ArrayList<>();
        // The checks know a fault only by its traits, so one kind stands for all with the same traits.
        Set<Set<FaultTrait>> covered = new HashSet<>();
        for (FaultKind kind : FaultKind.values()) {
            if (covered.add(traits(kind))) {
                all.add(new Allowance("except: [" + kind.text() + "]", strongest.without(kind.text()), kind));
            }
        }
        all.add(new Allowance("durable: false", strongest.losingUnder(List.of()), FaultKind.KILL));
        all.add(new Allowance(
                "reads: eventual, durable: false",
                strongest.at(Reads.EVENTUAL, Reads.EVENTUAL.defaultIsolation()).losingUnder(List.of("kill")),
                FaultKind.KILL));
        for (Reads reads : EnumSet.complementOf(EnumSet.of(strongest.reads()))) {
            all.add(new Allowance("reads: " + reads, strongest.at(reads, reads.defaultIsolation()), null));
        }
        for (ConsistencyModel level : EnumSet.complementOf(EnumSet.of(strongest.isolation()))) {
            all.add(new Allowance("isolation: " + level, strongest.at(strongest.reads(), level), null));
        }
        return all;
    }

    private static Set<FaultTrait> traits(FaultKind kind) {
        return Set.copyOf(Stream.of(FaultTrait.values())
                .filter(trait -> kind.definition().has(trait))
                .toList());
    }

    boolean has(FaultTrait trait) {
        return fault != null && fault.definition().has(trait);
    }

    /** Returns a copy of the events that states these guarantees, and has the fault. */
    List<Event> applyTo(List<Event> events) {
        Event first = events.get(0);
        boolean hasRun = first.f().equals(F.RUN);
        ObjectNode run = hasRun ? first.value().deepCopy() : JsonNodeFactory.instance.objectNode();
        guarantees.writeTo(run);
        List<Event> copy = new ArrayList<>(List.of(note(0, first.timeNanos(), Event.RUNNER, F.RUN, run)));
        if (fault != null) {
            ObjectNode injection =
                    JsonNodeFactory.instance.objectNode().put("id", FAULT_ID).put("kind", fault.text());
            injection.putArray("target").add(run.path("nodes").path(0).asText("n1"));
            new FaultFacts(traits(fault), List.of()).writeTo(injection);
            copy.add(note(1, first.timeNanos(), Event.NEMESIS, F.FAULT_INJECT, injection));
        }
        for (Event event : events.subList(hasRun ? 1 : 0, events.size())) {
            copy.add(new Event(
                    event.index() + 2,
                    event.timeNanos(),
                    event.process(),
                    event.node(),
                    event.type(),
                    event.f(),
                    event.said(),
                    event.error(),
                    event.facts()));
        }
        if (fault != null) {
            Event last = copy.get(copy.size() - 1);
            copy.add(note(
                    last.index() + 1,
                    last.timeNanos(),
                    Event.NEMESIS,
                    F.FAULT_HEALED,
                    JsonNodeFactory.instance.objectNode().put("id", FAULT_ID).put("effective", true)));
        }
        return copy;
    }

    private static Event note(long index, long nanos, String process, String f, JsonNode value) {
        return new Event(index, nanos, process, null, Event.Type.INFO, f, value, null, null);
    }
}
