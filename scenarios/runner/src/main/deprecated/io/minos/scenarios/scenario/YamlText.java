package io.minos.scenarios.scenario;

import io.minos.checker.internal.format.Quantities;
import io.minos.checker.internal.format.YamlOutput;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** @deprecated use {@link ScenarioText#full}, which returns the text itself */
@Deprecated
public final class YamlText {
    private final StringBuilder text = new StringBuilder();

    public YamlText() {}

    YamlText(String beginning) {
        text.append(beginning);
    }

    /** @param value a text, or a list of them */
    public void field(String name, Object value) {
        text.append(name).append(": ").append(YamlOutput.inBraces(value)).append('\n');
    }

    /** One line; nothing if it is empty. */
    public void mapping(String name, Map<String, ?> fields) {
        if (!fields.isEmpty()) {
            field(name, fields);
        }
    }

    /** A line of its own. */
    public void comment(String comment) {
        text.append("# ").append(comment).append('\n');
    }

    /** A line each; nothing if there are none. */
    public void list(String name, List<Map<String, Object>> elements) {
        if (!elements.isEmpty()) {
            text.append(name).append(":\n");
            String indent = " ".repeat(name.length() - name.stripLeading().length());
            elements.forEach(element ->
                    text.append(indent).append("  - ").append(YamlOutput.inBraces(element)).append('\n'));
        }
    }

    /** Fields one level deeper, a line each; nothing if there are none. */
    public void block(String name, Map<String, ?> fields) {
        if (!fields.isEmpty()) {
            text.append(name).append(":\n");
            fields.forEach((field, value) ->
                    text.append("  ").append(field).append(": ").append(YamlOutput.inBraces(value)).append('\n'));
        }
    }

    public static String quoted(String text) {
        return YamlOutput.quoted(text);
    }

    /** Exact, as {@code 2.5s} or {@code 0.25ms}. */
    public static String duration(Duration duration) {
        return Quantities.duration(duration);
    }

    public static String number(double number) {
        return Quantities.number(number);
    }

    public static String size(long bytes) {
        return Quantities.size(bytes);
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
