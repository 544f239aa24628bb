package io.minos.checker.history;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.math.BigDecimal;

/**
 * Reads the parser's current value as the type that its field has in the history format. Only conversions that lose
 * nothing are made: a number where a string belongs, and an integer in quotes, as etcd's JSON gateway writes it.
 * Every method throws {@link MalformedEvent} for any other value.
 */
final class FieldTypes {
    private static final int SHOWN_MAX = 40;
    /** Longer than any 64-bit integer in any usual notation. */
    private static final int DIGITS_MAX = 40;

    private FieldTypes() {}

    static String string(JsonParser json, String field) throws IOException {
        JsonToken token = json.currentToken();
        if (token != JsonToken.VALUE_STRING && !token.isNumeric()) {
            throw mismatch(json, field, "a string");
        }
        return json.getText();
    }

    static long integer(JsonParser json, String field) throws IOException {
        JsonToken token = json.currentToken();
        if (token == JsonToken.VALUE_NUMBER_INT && json.getNumberType() != JsonParser.NumberType.BIG_INTEGER) {
            return json.getLongValue();
        }
        try {
            if ((token == JsonToken.VALUE_STRING || token.isNumeric()) && json.getTextLength() <= DIGITS_MAX) {
                return new BigDecimal(json.getText()).longValueExact();
            }
        } catch (NumberFormatException | ArithmeticException e) {
            // The exception below shows the value.
        }
        throw mismatch(json, field, "a 64-bit integer");
    }

    /** Returns 0 for null, which is how many JSON libraries write a number that was not set. */
    static long integerOrZero(JsonParser json, String field) throws IOException {
        return json.currentToken() == JsonToken.VALUE_NULL ? 0 : integer(json, field);
    }

    static boolean bool(JsonParser json, String field) throws IOException {
        if (!json.currentToken().isBoolean()) {
            throw mismatch(json, field, "true or false");
        }
        return json.getBooleanValue();
    }

    static void requireObject(JsonParser json, String field) throws IOException {
        if (json.currentToken() != JsonToken.START_OBJECT) {
            throw mismatch(json, field, "an object");
        }
    }

    static void requireList(JsonParser json, String field) throws IOException {
        if (json.currentToken() != JsonToken.START_ARRAY) {
            throw mismatch(json, field, "a list");
        }
    }

    static MalformedEvent mismatch(JsonParser json, String field, String expected) throws IOException {
        return new MalformedEvent("\"" + field + "\" must be " + expected + ", not " + shown(json));
    }

    private static String shown(JsonParser json) throws IOException {
        JsonToken token = json.currentToken();
        if (token.isStructStart()) {
            return token == JsonToken.START_OBJECT ? "an object" : "a list";
        }
        String text = json.getText();
        String brief = text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "…";
        return token == JsonToken.VALUE_STRING ? "\"" + brief.replaceAll("\\R", " ") + "\"" : brief;
    }
}
