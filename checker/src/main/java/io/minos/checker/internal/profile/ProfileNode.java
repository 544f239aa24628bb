package io.minos.checker.internal.profile;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import io.minos.checker.history.SavedText;
import io.minos.checker.internal.events.FaultTrait;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.yaml.snakeyaml.error.MarkedYAMLException;

/**
 * A value in a profile, which can say where it is. Every scalar is text, so that the version 3.10 stays what it is.
 *
 * @param lines the line of each path in the file; empty for the copy in a history, in which a later version of Minos
 *     may have written fields that this one does not know
 */
public record ProfileNode(JsonNode value, String path, String file, Map<String, Integer> lines) {
    private static final int BYTES_MAX = 256 * 1024;
    private static final int TEXT_MAX = 1_000;
    private static final int DEPTH_MAX = 8;
    private static final Pattern DURATION = Pattern.compile("(\\d{1,6})(ms|s|m)");

    static ProfileNode read(URL url) {
        String file = url.getProtocol().equals("file") ? URI.create(url.toString()).getPath() : url.toString();
        ProfileNode top = new ProfileNode(MissingNode.getInstance(), "", file, new HashMap<>());
        try (InputStream in = url.getProtocol().equals("file") ? SavedText.open(Path.of(file)) : url.openStream()) {
            byte[] bytes = in.readNBytes(BYTES_MAX + 1);
            if (bytes.length > BYTES_MAX) throw top.wrong("is larger than 256 KiB; shorten it");
            try (YAMLParser yaml = new YAMLFactory().createParser(bytes)) {
                if (yaml.nextToken() != JsonToken.START_OBJECT) throw top.wrong("must be a mapping, such as logs: {…}");
                JsonNode tree = top.tree(yaml, 0);
                if (yaml.nextToken() != null) throw top.wrong("has several YAML documents; keep one");
                return new ProfileNode(tree, "", file, top.lines);
            }
        } catch (JsonProcessingException e) {
            String problem = e.getOriginalMessage().lines().filter(line -> line.matches("\\S.*"))
                    .reduce((earlier, later) -> later).orElse("");
            int number = e.getCause() instanceof MarkedYAMLException marked ? marked.getProblemMark().getLine() + 1
                    : e.getLocation() == null ? 0 : e.getLocation().getLineNr();
            throw new ProfileException(file + (number <= 0 ? "" : " line " + number)
                    + ": this is not YAML (" + problem + "); correct it, and put patterns in single quotes");
        } catch (IOException e) {
            throw top.wrong("cannot be read; check its name and permissions");
        }
    }

    private JsonNode tree(YAMLParser yaml, int depth) throws IOException {
        lines.putIfAbsent(path, yaml.currentTokenLocation().getLineNr());
        if (yaml.isCurrentAlias()) throw wrong("is an alias; write the value out, in quotes if it begins with *");
        if (depth > DEPTH_MAX) throw wrong("is nested too deeply; no field takes such a value");
        if (yaml.currentToken() == JsonToken.START_ARRAY) {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            while (yaml.nextToken() != JsonToken.END_ARRAY) list.add(at(list.size()).tree(yaml, depth + 1));
            return list;
        } else if (yaml.currentToken() == JsonToken.START_OBJECT) {
            ObjectNode mapping = JsonNodeFactory.instance.objectNode();
            while (yaml.nextToken() == JsonToken.FIELD_NAME) {
                String name = yaml.currentName();
                lines.put(at(name).path, yaml.currentTokenLocation().getLineNr());
                if (mapping.has(name)) throw at(name).wrong("is given twice; keep one");
                yaml.nextToken();
                mapping.set(name, at(name).tree(yaml, depth + 1));
            }
            return mapping;
        }
        if (yaml.currentToken() == JsonToken.VALUE_NULL) throw wrong("has no value; give it one, or remove it");
        if (yaml.getTextLength() > TEXT_MAX) throw wrong("is longer than 1,000 characters; shorten it");
        return TextNode.valueOf(yaml.getText());
    }

    public ProfileException wrong(String what) {
        String line = path.isEmpty() || !lines.containsKey(path) ? "" : " line " + lines.get(path);
        return new ProfileException(file + line + ": " + (path.isEmpty() ? "the profile" : path) + " " + what);
    }

    public ProfileNode at(String name) {
        return new ProfileNode(value.path(name), path.isEmpty() ? name : path + "." + name, file, lines);
    }

    private ProfileNode at(int index) {
        return new ProfileNode(value.path(index), path + "[" + index + "]", file, lines);
    }

    public boolean has(String name) {
        return value.has(name);
    }

    /** Returns this mapping, which may be missing, and may have only these fields. */
    public ProfileNode withOnly(String... fields) {
        for (String name : map(Function.identity()).keySet()) {
            if (!lines.isEmpty() && !List.of(fields).contains(name)) {
                throw at(name).wrong("is not a field; allowed are " + String.join(", ", fields));
            }
        }
        return this;
    }

    ProfileNode required(String name) {
        if (!has(name)) throw wrong("lacks " + name + "; add it");
        return at(name);
    }

    public <T> Map<String, T> map(Function<ProfileNode, T> reader) {
        if (!value.isMissingNode() && !value.isObject()) throw wrong("must be a mapping");
        Map<String, T> map = new LinkedHashMap<>();
        value.fieldNames().forEachRemaining(name -> map.put(name, reader.apply(at(name))));
        return Collections.unmodifiableMap(map);
    }

    public <T> List<T> list(Function<ProfileNode, T> reader) {
        if (!value.isMissingNode() && !value.isArray()) throw wrong("must be a list, such as [a, b]");
        return IntStream.range(0, value.size()).mapToObj(this::at).map(reader).toList();
    }

    public <T> Optional<T> optional(Function<ProfileNode, T> reader) {
        return value.isMissingNode() ? Optional.empty() : Optional.of(reader.apply(this));
    }

    /** Returns the text, which is empty if the value is missing. */
    public String text() {
        if (value.isContainerNode()) throw wrong("must be text; put it in single quotes");
        return value.asText();
    }

    public <T> T oneOf(Collection<T> allowed, Function<T, String> name) {
        return allowed.stream().filter(one -> name.apply(one).equals(text())).findFirst()
                .orElseThrow(() -> wrong("cannot be \"" + text() + "\"; allowed are "
                        + allowed.stream().map(name).collect(Collectors.joining(", "))));
    }

    String oneOf(String... allowed) {
        return oneOf(List.of(allowed), Function.identity());
    }

    public boolean truth(boolean otherwise) {
        return value.isMissingNode() ? otherwise : oneOf("true", "false").equals("true");
    }

    public Duration duration() {
        Matcher duration = DURATION.matcher(text());
        if (!duration.matches()) throw wrong("must be a duration, such as 500ms, 2s or 1m");
        long amount = Long.parseLong(duration.group(1));
        return duration.group(2).equals("ms") ? Duration.ofMillis(amount)
                : duration.group(2).equals("s") ? Duration.ofSeconds(amount) : Duration.ofMinutes(amount);
    }

    FaultTrait trait() {
        return oneOf(List.of(FaultTrait.values()), FaultTrait::text);
    }

    /** Returns a regular expression that has these named groups. */
    LogPattern pattern(String... groups) {
        try {
            for (String group : groups) {
                if (!LogPattern.hasGroup(text(), group)) throw wrong("lacks a group; add (?<" + group + ">…)");
            }
            LogPattern pattern = new LogPattern(text());
            if (pattern.isSurelyIn("")) throw wrong("matches an empty line; name some words of the message");
            return pattern;
        } catch (PatternSyntaxException e) {
            throw wrong("is not a regular expression (" + e.getDescription() + "); correct it");
        }
    }
}
