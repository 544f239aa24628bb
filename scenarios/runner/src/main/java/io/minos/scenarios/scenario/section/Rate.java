package io.minos.scenarios.scenario.section;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.minos.format.Quantities;
import io.minos.format.ScalarType;
import io.minos.format.Types;
import java.util.List;
import java.util.Map;

/** Reads and writes a scenario's rate: a number of operations a second, or {@code max}. */
public final class Rate {
    /** Each client sends its next request as soon as it has the response to the last. */
    public static final double MAX = Double.POSITIVE_INFINITY;
    /** What a rate must be, for messages. */
    public static final String FORM = "a number such as 200, or max";

    private static final String MAX_TEXT = "max";
    /** The type of a rate in a scenario or a suite. */
    public static final ScalarType<Double> TYPE = Types.parsed("number or `max`", FORM, Rate::parse, Rate::text)
            .keywords(Map.of("type", List.of("number", "string"), "minimum", 0))
            .pattern("max|" + Quantities.NUMBER);

    private Rate() {}

    /** @throws NumberFormatException if the text is neither a finite number nor {@code max} */
    public static double parse(String text) {
        if (text.equals(MAX_TEXT)) {
            return MAX;
        }
        double rate = Double.parseDouble(text);
        if (!Double.isFinite(rate)) {
            throw new NumberFormatException(text + " is not finite");
        }
        return rate;
    }

    /** Returns the text that {@link #parse} reads as this rate. */
    public static String text(double rate) {
        return rate == MAX ? MAX_TEXT : Quantities.number(rate);
    }

    /** Returns the rate as the run event has it. JSON has no infinite number. */
    public static JsonNode json(double rate) {
        return rate == MAX ? TextNode.valueOf(MAX_TEXT) : DoubleNode.valueOf(rate);
    }
}
