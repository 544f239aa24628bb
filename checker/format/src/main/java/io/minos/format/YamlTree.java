package io.minos.format;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/** Builds the tree of a YAML file, with its aliases and merge keys expanded, and finds where a field stands in it. */
public final class YamlTree {
    private static final Pattern SMALL_INTEGER = Pattern.compile("0|[1-9]\\d{0,8}");
    private static final int CHARACTERS_MAX = 4 << 20;

    private final String file;
    /** The path of the field to be found, such as {@code faults[0].target}. */
    private final String wanted;

    private final Function<String, RuntimeException> failure;
    private final boolean typed;
    private final Map<String, JsonNode> typedScalars = new HashMap<>();
    private Optional<Node> found = Optional.empty();
    private int foundLength = -1;
    private int values;
    private int characters;

    /** Only some files need this mapper, which takes long to create. */
    private static final class Typing {
        static final YAMLMapper YAML = YAMLMapper.builder().build();
    }

    private YamlTree(String file, String wanted, Function<String, RuntimeException> failure, boolean typed) {
        this.file = file;
        this.wanted = wanted;
        this.failure = failure;
        this.typed = typed;
    }

    /** @param failure makes the exception for a text that is not YAML, or exceeds a limit */
    public static JsonNode read(String file, String yaml, Function<String, RuntimeException> failure) {
        return new YamlTree(file, "", failure, true).tree(yaml);
    }

    /** As {@link #read}, but each plain value except a null is its text, so that the version 3.10 stays 3.10. */
    public static JsonNode readAsWritten(String file, String yaml, Function<String, RuntimeException> failure) {
        return new YamlTree(file, "", failure, false).tree(yaml);
    }

    /** Returns {@code line 5, column 12} of a field or, if it is missing, of what should contain it. */
    public static Optional<String> place(String yaml, String path) {
        return mark(yaml, path).map(YamlSource::place);
    }

    /** As {@link #place}, but returns the line alone, counted from 1. */
    public static Optional<Integer> line(String yaml, String path) {
        return mark(yaml, path).map(mark -> mark.getLine() + 1);
    }

    private static Optional<Mark> mark(String yaml, String path) {
        YamlTree tree = new YamlTree("", path, IllegalArgumentException::new, false);
        try {
            tree.tree(yaml);
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // the complaint is about another text
        }
        return tree.found.map(Node::getStartMark);
    }

    private JsonNode tree(String yaml) {
        return YamlSource.parse(file, yaml, failure)
                .map(root -> value(root, Optional.of(""), 0))
                .orElseThrow(() -> failure.apply(file + ": is empty"));
    }

    /** @param path empty if the wanted field is not within this node */
    private JsonNode value(Node node, Optional<String> path, int depth) {
        if (depth > YamlSource.DEPTH_MAX) {
            throw refusal(
                    node,
                    "contains an alias of itself, or its aliases nest more than " + YamlSource.DEPTH_MAX
                            + " levels deep");
        }
        count(node);
        if (node instanceof MappingNode mapping) {
            return mapping(mapping, path, depth);
        }
        if (node instanceof SequenceNode sequence) {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            for (Node element : sequence.getValue()) {
                list.add(value(element, visit(element, path.map(outer -> outer + "[" + list.size() + "]")), depth + 1));
            }
            return list;
        }
        return scalar((ScalarNode) node);
    }

    private void count(Node node) {
        characters += node instanceof ScalarNode scalar ? scalar.getValue().length() : 0;
        if (++values > YamlSource.VALUES_MAX || characters > CHARACTERS_MAX) {
            throw failure.apply(file + ": its aliases expand to more than " + YamlSource.VALUES_MAX + " values or "
                    + (CHARACTERS_MAX >> 20) + " MiB of text");
        }
    }

    /** As https://yaml.org/type/merge.html says: a mapping's own keys win, and then those of the earlier merge. */
    private ObjectNode mapping(MappingNode mapping, Optional<String> path, int depth) {
        ObjectNode object = JsonNodeFactory.instance.objectNode();
        List<Node> merged = new ArrayList<>();
        for (NodeTuple entry : mapping.getValue()) {
            if (!(entry.getKeyNode() instanceof ScalarNode key)) {
                throw refusal(
                        entry.getKeyNode(),
                        "has a list or a mapping where a name must be; put a text that begins with { or [ in quotes");
            }
            count(key);
            Node value = entry.getValueNode();
            if (key.getTag().equals(Tag.MERGE)) {
                merged.addAll(value instanceof SequenceNode several ? several.getValue() : List.of(value));
            } else if (object.has(key.getValue())) {
                throw refusal(key, "is not YAML: the field " + key.getValue() + " is there twice");
            } else {
                Optional<String> inner =
                        path.map(outer -> outer.isEmpty() ? key.getValue() : outer + "." + key.getValue());
                object.set(key.getValue(), value(value, visit(key, inner), depth + 1));
            }
        }
        for (Node other : merged) {
            if (!(other instanceof MappingNode)) {
                throw refusal(other, "is merged by <<, which takes only mappings");
            }
            value(other, path, depth + 1)
                    .properties()
                    .forEach(field -> object.putIfAbsent(field.getKey(), field.getValue()));
        }
        return object;
    }

    /** Notes the node if it is the nearest to the wanted field so far. Returns its path if it leads there. */
    private Optional<String> visit(Node node, Optional<String> path) {
        Optional<String> leading = path.filter(known -> wanted.regionMatches(true, 0, known, 0, known.length())
                && (wanted.length() == known.length() || ".[".indexOf(wanted.charAt(known.length())) >= 0));
        if (leading.isPresent() && leading.get().length() > foundLength) {
            foundLength = leading.get().length();
            found = Optional.of(node);
        }
        return leading;
    }

    /** Jackson decides what a number, a truth value or a null is worth. */
    private JsonNode scalar(ScalarNode scalar) {
        if (!typed && scalar.isPlain() && scalar.getTag().equals(Tag.NULL)) {
            return NullNode.getInstance();
        }
        if (!typed
                || !scalar.isPlain()
                || !List.of(Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.NULL).contains(scalar.getTag())) {
            return TextNode.valueOf(scalar.getValue());
        }
        if (SMALL_INTEGER.matcher(scalar.getValue()).matches()) {
            return IntNode.valueOf(Integer.parseInt(scalar.getValue())); // a parser for each would be slow
        }
        return typedScalars.computeIfAbsent(scalar.getValue(), text -> {
            try {
                return Typing.YAML.readTree("value: " + text).get("value");
            } catch (JsonProcessingException e) {
                return TextNode.valueOf(text); // such as .inf; the field that wants a number will complain
            }
        });
    }

    private RuntimeException refusal(Node node, String why) {
        return failure.apply(file + " " + YamlSource.place(node.getStartMark()) + ": " + why);
    }
}
