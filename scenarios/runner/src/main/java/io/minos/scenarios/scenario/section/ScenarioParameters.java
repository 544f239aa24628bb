package io.minos.scenarios.scenario.section;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.minos.nemesis.process.Placeholders;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Fills the parameters of a scenario file into its values. It works on the parsed tree, so a value is never read as
 * YAML, and it quotes a value wherever a command gets it.
 */
public final class ScenarioParameters {
    public static final String FIELD = "parameters";
    static final String NAME = "[A-Za-z][\\w-]*+";
    private static final int VALUE_CHARACTERS_MAX = 1_000;
    private static final long ADDED_CHARACTERS_MAX = 4 << 20;
    /** Minos fills these into commands itself. */
    private static final Pattern RESERVED =
            Pattern.compile("name|id|host|port|data|nodes?|pid|peers|cluster|flags|keep|via-.*|.*-port");

    private static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\$)\\{(" + NAME + ")}");
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
    private static final Pattern PLAIN = Pattern.compile("[\\w./:,=@%+-]*");
    private static final Pattern SCRIPTS = Pattern.compile("(?i)faults.*\\.(inject|heal|evidence)");
    private static final Pattern COMMANDS =
            Pattern.compile("(?i)cluster\\.(start|join|adapter|ready|leaders?|setup|teardown|version|"
                    + "maelstrom\\.command|operators\\.[\\w-]++\\.?"
                    + "\\w*+(?<!startsBeforeAdding)|roles\\..*\\.(start|adapter|ready))"
                    + "|workloads.*\\.(model|checker)");
    private static final Pattern TEXTS = Pattern.compile("(?i)description|hypothesis|cluster\\.(files|flags)\\..*");

    private final Map<String, String> values;
    private final BiFunction<String, Map<String, String>, String> commands;
    private final BiFunction<String, String, RuntimeException> complaint;
    private final Set<String> used = new HashSet<>();
    private long addedCharacters;

    /**
     * @param values has a value for each parameter that the file declares
     * @param commands fills values into a command that no shell reads
     * @param complaint creates the exception for the path of a field and what is wrong with it
     */
    public ScenarioParameters(
            Map<String, String> values,
            BiFunction<String, Map<String, String>, String> commands,
            BiFunction<String, String, RuntimeException> complaint) {
        this.values = values;
        this.commands = commands;
        this.complaint = complaint;
    }

    /** Returns why this cannot be the value of a parameter or a setting. */
    public static Optional<String> flaw(String value) {
        return value.length() > VALUE_CHARACTERS_MAX
                        || CONTROL.matcher(value).find()
                        || PLACEHOLDER.matcher(value).find()
                ? Optional.of("must be one line of at most " + VALUE_CHARACTERS_MAX + " characters, without a {name}")
                : Optional.empty();
    }

    /** Returns a copy of the file's tree with the values in place of their names. */
    public JsonNode fill(JsonNode top) {
        values.forEach((name, value) -> {
            require(name.matches(NAME), name, "must be a name of letters, digits and hyphens");
            require(
                    !RESERVED.matcher(name).matches()
                            && !top.at("/cluster/lists").has(name),
                    name,
                    "needs another name, since {" + name + "} has a meaning already");
            flaw(value).ifPresent(flaw -> require(false, name, flaw));
        });
        JsonNode filled = filled(top, "");
        values.keySet()
                .forEach(name -> require(
                        used.contains(name), name, "is not used; write {" + name + "} where its value belongs"));
        return filled;
    }

    private void require(boolean holds, String name, String otherwise) {
        if (!holds) {
            throw complaint.apply(FIELD + "." + name, otherwise);
        }
    }

    private JsonNode filled(JsonNode node, String path) {
        if (node.isArray()) {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            node.forEach(element -> list.add(filled(element, path + "[" + list.size() + "]")));
            return list;
        } else if (!node.isObject() || path.equalsIgnoreCase(FIELD)) {
            return node.isTextual() ? TextNode.valueOf(filledText(node.asText(), path)) : node;
        }
        // YAML reads an unquoted {level} as a mapping with one key and no value.
        String only = node.size() == 1 ? node.fieldNames().next() : "";
        if (values.containsKey(only) && node.get(only).isNull()) {
            return TextNode.valueOf(filledText("{" + only + "}", path));
        }
        ObjectNode mapping = JsonNodeFactory.instance.objectNode();
        node.properties()
                .forEach(field -> mapping.set(
                        field.getKey(), filled(field.getValue(), (path.isEmpty() ? "" : path + ".") + field.getKey())));
        return mapping;
    }

    private String filledText(String text, String path) {
        List<String> names = PLACEHOLDER
                .matcher(text)
                .results()
                .map(found -> found.group(1))
                .filter(values::containsKey)
                .toList();
        used.addAll(names);
        addedCharacters +=
                names.stream().map(values::get).mapToLong(String::length).sum();
        if (addedCharacters > ADDED_CHARACTERS_MAX) {
            throw complaint.apply(FIELD, "expand to more than " + (ADDED_CHARACTERS_MAX >> 20) + " MiB of text");
        } else if (names.stream()
                .map(values::get)
                .allMatch(each -> !each.isEmpty() && PLAIN.matcher(each).matches())) {
            return Placeholders.filled(text, values);
        } else if (SCRIPTS.matcher(path).matches()) {
            return Placeholders.filledScript(
                    text,
                    names.stream()
                            .distinct()
                            .collect(Collectors.toMap(name -> name, name -> List.of(values.get(name)))));
        } else if (COMMANDS.matcher(path).matches()) {
            try {
                return commands.apply(text, values);
            } catch (IllegalArgumentException e) {
                throw complaint.apply(path, String.valueOf(e.getMessage()));
            }
        } else if (!TEXTS.matcher(path).matches() && !PLACEHOLDER.matcher(text).matches()) {
            // Any other field may have a syntax of its own, which a value must not change.
            names.forEach(name -> require(
                    PLAIN.matcher(values.get(name)).matches(),
                    name,
                    "is a part of " + path + ", so its value may have only letters, digits and _./:,=@%+-"));
        }
        return Placeholders.filled(text, values);
    }
}
