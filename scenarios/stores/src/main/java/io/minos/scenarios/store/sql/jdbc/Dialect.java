package io.minos.scenarios.store.sql.jdbc;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.checker.txn.ConsistencyModel;
import io.minos.client.CallError;
import java.io.ByteArrayInputStream;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.RecordComponent;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * What differs between databases. {@code standard.yaml} explains each field, and a dialect's file has only those in
 * which it differs.
 */
public record Dialect(
        Map<String, String> levels,
        Map<String, String> replicaLevels,
        String isReplica,
        List<String> create,
        String append,
        Map<String, String> upserts,
        List<String> session,
        List<String> begin,
        boolean abort,
        Map<String, String> properties,
        Map<String, String> refusedUrls,
        Map<String, String> failed,
        Map<String, String> indeterminate) {
    static final String LEVEL = "{level}";
    /** JDBC's isolation levels. The constant of each is 2 to the power of its index. */
    static final List<String> LEVELS = List.of("read-uncommitted", "read-committed", "repeatable-read", "serializable");

    private static final int BYTES_MAX = 64 << 10;
    private static final ObjectMapper YAML = new YAMLMapper()
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY);

    public Dialect {
        if (levels.isEmpty() || !LEVELS.containsAll(levels.keySet()) || !LEVELS.containsAll(replicaLevels.keySet())) {
            throw new IllegalArgumentException("the levels must be among " + String.join(", ", LEVELS));
        } else if (create.isEmpty()
                || !Stream.concat(create.stream(), upserts.values().stream())
                        .allMatch(statement -> statement.contains("{table}") || statement.contains("{insert}"))) {
            throw new IllegalArgumentException("each statement of create and upserts must name {table}");
        }
        Stream.concat(levels.values().stream(), replicaLevels.values().stream()).forEach(ConsistencyModel::named);
        refusedUrls.keySet().forEach(Pattern::compile);
    }

    /** Returns the dialect for the word after {@code jdbc:} in a URL, or the standard one if Minos has no other. */
    public static Dialect builtIn(String name) {
        try {
            return of(name, "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param file the user's changes to the built-in dialect; empty for none */
    public static Dialect of(String name, String file) throws IOException {
        try (InputStream standard = Dialect.class.getResourceAsStream("standard.yaml");
                InputStream builtIn = Dialect.class.getResourceAsStream("dialects/" + name + ".yaml");
                InputStream own = file.isEmpty() ? null : new FileInputStream(file)) {
            ObjectNode fields = YAML.createObjectNode();
            for (InputStream layer :
                    Stream.of(standard, builtIn, own).filter(Objects::nonNull).toList()) {
                merge(read(layer), fields);
            }
            return YAML.treeToValue(fields, Dialect.class);
        } catch (IOException e) {
            throw new IOException("the dialect " + (file.isEmpty() ? name : file) + " cannot be used: " + flaw(e), e);
        }
    }

    private static JsonNode read(InputStream file) throws IOException {
        byte[] bytes = file.readNBytes(BYTES_MAX + 1);
        if (bytes.length > BYTES_MAX) {
            throw new IOException("it may have at most " + (BYTES_MAX >> 10) + " KiB");
        }
        JsonNode top = YAML.readTree(new UnicodeReader(new ByteArrayInputStream(bytes)));
        if (!top.isObject()) {
            throw new IOException("it must have fields, such as levels or upserts");
        }
        return top;
    }

    /** Errors and the rules for connections add up, and every other field replaces the earlier one. */
    private static void merge(JsonNode layer, ObjectNode fields) throws IOException {
        if (layer.has("session") && fields.get("begin") instanceof ArrayNode inherited) {
            // The inherited settings of each transaction would override the file's own for the session.
            inherited.removeIf(statement -> !statement.asText().contains(LEVEL));
        }
        for (Map.Entry<String, JsonNode> field : layer.properties()) {
            if (field.getValue().isNull() || field.getValue().valueStream().anyMatch(JsonNode::isNull)) {
                throw new IOException(field.getKey() + " lacks a value");
            } else if (field.getKey().matches("failed|indeterminate|properties|refusedUrls")
                    && field.getValue() instanceof ObjectNode more) {
                fields.withObjectProperty(field.getKey()).setAll(more);
            } else {
                fields.set(field.getKey(), field.getValue());
            }
        }
    }

    private static String flaw(IOException e) {
        if (e instanceof UnrecognizedPropertyException unknown) {
            return "there is no field " + unknown.getPropertyName() + "; there are "
                    + Stream.of(Dialect.class.getRecordComponents())
                            .map(RecordComponent::getName)
                            .toList();
        } else if (e instanceof JsonMappingException wrong && !wrong.getPath().isEmpty()) {
            return wrong.getPath().get(0).getFieldName() + " has the wrong form; see docs/reference/sql.md";
        } else if (e.getCause() instanceof IllegalArgumentException wrong) {
            return String.valueOf(wrong.getMessage()).lines().findFirst().orElse("");
        } else if (e instanceof JsonProcessingException syntax && syntax.getLocation() != null) {
            return "line " + syntax.getLocation().getLineNr()
                    + " or the next is not valid YAML; look for a tab, an open quote or a repeated name";
        }
        return String.valueOf(e.getMessage());
    }

    /** Returns the levels that the database offers, the weakest first. */
    List<String> offered() {
        return LEVELS.stream().filter(levels::containsKey).toList();
    }

    /** Returns the strongest level that replicas offer and that is no stronger than this one. */
    String atReplica(String level) {
        return LEVELS.subList(0, LEVELS.indexOf(level) + 1).stream()
                .filter(replicaLevels::containsKey)
                .reduce((weaker, stronger) -> stronger)
                .orElse(level);
    }

    /** Names an error by its vendor's code, its SQLSTATE or its class, and says whether a COMMIT with it has failed. */
    CallError classify(SQLException error) {
        String state = Objects.requireNonNullElse(error.getSQLState(), "");
        String text = (state + " "
                        + String.valueOf(error.getMessage()).lines().findFirst().orElse(""))
                .strip();
        return Stream.of("code " + error.getErrorCode(), state, state.substring(0, Math.min(2, state.length())))
                .filter(code -> indeterminate.containsKey(code) || failed.containsKey(code))
                .findFirst()
                .map(code -> new CallError(
                        indeterminate.getOrDefault(code, failed.get(code)), !indeterminate.containsKey(code), text))
                .orElseGet(() -> new CallError("sql-error", false, text));
    }
}
