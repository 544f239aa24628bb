package io.minos.checker.history.imported;

import io.minos.checker.history.Datum;
import io.minos.checker.history.Event;
import io.minos.checker.history.imported.Pairs.Line;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A history of which only completions were kept. An operation may have begun at any time since its process completed the one before;
 * without a process, at any time.
 */
final class Completions {
    private record Completion(String process, Line line, Event.Type outcome) {}

    private final List<Completion> completions = new ArrayList<>();

    void add(Line line, Event.Type outcome) {
        completions.add(new Completion(line.process() == null ? "line " + line.line() : line.process(), line, outcome));
    }

    int size() {
        return completions.size();
    }

    /** The first that must have begun somewhere; what is of type info may be a note. */
    Optional<Line> first() {
        return completions.stream()
                .filter(completion -> completion.outcome() != Event.Type.INFO)
                .findFirst()
                .map(Completion::line);
    }

    /** Each with a place for both of its ends. */
    List<Recorded> operations() {
        Map<String, Long> begun = new HashMap<>();
        long place = 0;
        for (Completion completion : completions) if (begun.putIfAbsent(completion.process(), place) == null) place++;
        List<Recorded> operations = new ArrayList<>();
        Map<String, Long> idleSinceNanos = new HashMap<>();
        long firstNanos = completions.isEmpty() ? 0 : completions.get(0).line().nanos();
        for (Completion completion : completions) {
            Line line = completion.line();
            long began = begun.get(completion.process());
            long ended = completion.outcome() == Event.Type.INFO ? Recorded.NEVER : place;
            Datum asked = completion.outcome() == Event.Type.OK ? Datum.NIL : line.value();
            operations.add(new Recorded(
                    began,
                    line.line(),
                    completion.process(),
                    line.f(),
                    line.key(),
                    asked,
                    line.value(),
                    completion.outcome(),
                    line.error(),
                    began,
                    ended,
                    idleSinceNanos.getOrDefault(completion.process(), firstNanos),
                    line.nanos(),
                    line.node(),
                    line.finalPhase(),
                    null,
                    line.annotations()));
            idleSinceNanos.put(completion.process(), line.nanos());
            begun.put(completion.process(), place + 1);
            place += 2;
        }
        return operations;
    }
}
