package io.minos.checker.workload.shape;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.checker.history.CustomAction;
import java.math.BigInteger;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;

/** Finds the values in the requests and responses of the built-in queues and logs. The number 17 is {@code m17}. */
public final class MessageValues {
    /** The form that would be mistaken for the plain message of that number. */
    public static final String AMBIGUOUS_FORM = "0";

    private static final Set<String> WORKLOADS = Set.of("total-queue", "fifo-queue", "kafka");
    private static final Pattern PLAIN = Pattern.compile("0|[1-9]\\d{0,8}");
    private static final Pattern NUMBER = Pattern.compile("-?[1-9]\\d{0,18}");

    private MessageValues() {}

    static boolean arePartOf(CustomAction action) {
        return WORKLOADS.contains(action.workload());
    }

    static CustomAction map(CustomAction action, BinaryOperator<String> written, BinaryOperator<String> seen) {
        Object request = action.request();
        JsonNode result = action.result();
        if (action.name().equals("enqueue") || action.name().equals("send")) {
            JsonNode plain = action.value();
            JsonNode message = map(action.key(), plain, written);
            if (!message.equals(plain)) request = message;
        } else if (result != null && action.name().equals("dequeue")) {
            result = map(action.key(), result, seen);
        } else if (result != null && action.name().equals("poll")) {
            result = result.deepCopy();
            for (JsonNode entry : result) {
                if (entry instanceof ArrayNode pair && pair.size() == 2) {
                    pair.set(1, map(action.key(), pair.get(1), seen));
                }
            }
        }
        return new CustomAction(action.workload(), action.name(), action.key(), action.readOnly(), request, result);
    }

    private static JsonNode map(String key, JsonNode message, BinaryOperator<String> change) {
        if (!message.isTextual() && !message.isNumber()) return message;
        String text =
                message.canConvertToExactIntegral() ? message.bigIntegerValue().toString() : message.asText();
        String before = PLAIN.matcher(text).matches() ? "m" + text : text;
        String after = change.apply(key, before);
        return after.equals(before)
                ? message
                : NUMBER.matcher(after).matches()
                        ? JsonNodeFactory.instance.numberNode(new BigInteger(after))
                        : JsonNodeFactory.instance.textNode(after);
    }
}
