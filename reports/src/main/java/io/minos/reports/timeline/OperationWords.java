package io.minos.reports.timeline;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.history.Action;
import io.minos.checker.history.Datum;
import io.minos.checker.history.Event;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.Sorted;
import io.minos.checker.history.Values;
import io.minos.checker.history.WatchStream;
import io.minos.checker.history.imported.Recorded;
import io.minos.reports.series.Call;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Describes operations as {@code [label, accesses]}. An operation that another tool recorded has a third element,
 * {@code [request, response, line in that tool's file]}.
 */
final class OperationWords {
    private static final int LABEL_MAX = 300;
    private static final int VALUE_MAX = 4_000;
    private static final int EVENTS_NAMED_MAX = 4;
    /** A parser keeps the keys and values that it has seen, so it is replaced after so many uses. */
    private static final int PARSER_USES_MAX = 4096;

    private final List<Recorded> recorded;
    private Values parser = new Values();
    private int parserUses;

    /** @param recorded in order of invocation; empty if the history is in Minos's own terms */
    OperationWords(List<Recorded> recorded) {
        this.recorded = recorded;
    }

    List<?> of(Call call) {
        String error = call.completion()
                .map(Event::error)
                .map(name -> " (" + name + ")")
                .orElse("");
        int place = Sorted.firstNotBelow(call.index(), recorded, Recorded::invoked);
        if (place < recorded.size() && recorded.get(place).invoked() == call.index()) {
            Recorded one = recorded.get(place);
            String recordedError = one.error().equals(Datum.NIL) ? "" : " (" + one.error() + ")";
            return List.of(
                    cut(one.words() + recordedError, LABEL_MAX),
                    KeyAccesses.of(one),
                    List.of(
                            cut(one.asked().toString(), VALUE_MAX),
                            cut(one.answered().toString(), VALUE_MAX),
                            one.line()));
        }
        Event response =
                call.completion().filter(event -> event.type() == Event.Type.OK).orElse(null);
        Event described = response == null ? call.invocation() : response;
        JsonNode value = described.said() instanceof Action ? null : described.value();
        try {
            Action action = value != null && value.isTextual()
                    ? new Action.Other(value)
                    : parser().action(call.invocation(), response);
            String says = action.says().isEmpty() ? described.f() : action.says();
            long revision = response == null || response.facts() == null
                    ? 0
                    : response.facts().revision();
            return List.of(cut(says + error, LABEL_MAX), KeyAccesses.of(action, revision));
        } catch (HarnessFailure misshapen) {
            return List.of(cut(described.f() + error, LABEL_MAX), List.of());
        }
    }

    List<?> ofWatchResponse(Event event) {
        try {
            WatchStream.Message message = parser().message(event);
            return List.of(
                    cut("watch " + message.watch() + ": " + content(message), LABEL_MAX), KeyAccesses.of(message));
        } catch (HarnessFailure misshapen) {
            return List.of(event.f(), List.of());
        }
    }

    private static String content(WatchStream.Message message) {
        if (message.events().isEmpty()) {
            String what = message.canceled() ? "canceled" : message.created() ? "created" : "progress";
            return what + " at revision " + message.revision();
        }
        int more = message.events().size() - EVENTS_NAMED_MAX;
        return message.events().stream()
                        .limit(EVENTS_NAMED_MAX)
                        .map(Object::toString)
                        .collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more" : "");
    }

    private Values parser() {
        if (++parserUses % PARSER_USES_MAX == 0) parser = new Values();
        return parser;
    }

    private static String cut(String text, int max) {
        return text.length() <= max ? text : text.substring(0, max) + "…";
    }
}
