package io.minos.scenarios.scenario.section;

import io.minos.format.FileValue;
import io.minos.format.Types;
import io.minos.format.ValueType;
import java.util.Map;

/** A text in a file that can be parsed only later, such as a command whose placeholders depend on other keys. */
public record PlacedText(String text, FileValue place) {
    static ValueType<PlacedText> type(String description) {
        return Types.TEXT.described(description, Map.of()).mapAt(PlacedText::new, PlacedText::text);
    }
}
