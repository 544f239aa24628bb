package io.minos.checker.history;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** What the events of one history say, typed: as {@link F} describes it where it is JSON. For one thread. */
public final class Values {
    private final ActionParser parser = new ActionParser(new RecentValues());

    /** @param completion the ok completion, whose value adds the answers to the arguments; null when there is none */
    public Action action(Event invocation, @Nullable Event completion) {
        Action asked = invocation.said() instanceof Action typed ? typed : parsed(invocation, whole(invocation.value(), null), false);
        if (completion == null) return asked;
        // An answer repeats the arguments, as a rule: then it is the whole.
        if (completion.said() instanceof Action answered && answered.serializable() == asked.serializable()) return answered;
        JsonNode answers = completion.value();
        // The invocation's reads would pass for reads of missing keys.
        if (asked instanceof Action.Txn txn && txn.reads() && (answers == null || !answers.has("ops"))) throw misshapen(completion, MalformedEvent.missing("ops"));
        return parsed(completion, whole(invocation.value(), answers), true);
    }

    private Action parsed(Event event, JsonNode value, boolean ok) {
        try {
            return parser.parse(value, event.f(), ok);
        } catch (IOException e) {
            throw misshapen(event, e);
        }
    }

    private static JsonNode whole(@Nullable JsonNode arguments, @Nullable JsonNode answers) {
        JsonNode given = arguments == null ? MissingNode.getInstance() : arguments;
        if (answers == null) return given;
        if (!(given instanceof ObjectNode object) || !(answers instanceof ObjectNode more) || repeats(object, more)) return answers;
        ObjectNode both = JsonNodeFactory.instance.objectNode();
        both.setAll(object);
        both.setAll(more);
        return both;
    }

    private static boolean repeats(ObjectNode arguments, ObjectNode answers) {
        for (Iterator<String> names = arguments.fieldNames(); names.hasNext(); ) if (!answers.has(names.next())) return false;
        return true;
    }

    WatchStream.Response response(Event event) {
        WatchStream.Message message = message(event);
        return new WatchStream.Response(event.index(), event.timeNanos(), message.revision(), message.created(), message.canceled(), message.compactRevision(), message.progress(), message.events(),
                message.cancelReason(), message.watchId(), message.fragment());
    }

    /** @param event of f {@code watch-response} */
    public WatchStream.Message message(Event event) {
        if (event.said() instanceof WatchStream.Message typed) return typed;
        try {
            return parser.message(event.value() == null ? MissingNode.getInstance() : event.value());
        } catch (IOException e) {
            throw misshapen(event, e);
        }
    }

    private static HarnessFailure misshapen(Event event, IOException why) {
        return HarnessFailure.at(event, "Event #" + event.index() + " (" + event.f() + ") has a value of the wrong shape: " + why.getMessage() + ".");
    }
}
