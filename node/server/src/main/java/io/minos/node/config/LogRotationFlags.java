package io.minos.node.config;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Reads etcd 3.5's flags for log rotation (server/embed/config_logging.go). */
final class LogRotationFlags {
    private static final int MEBIBYTES_DEFAULT = 100;

    /** Go matches the names of fields in any case. */
    private final Map<String, JsonNode> unread = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    private LogRotationFlags(JsonNode json) {
        json.properties().forEach(field -> unread.put(field.getKey(), field.getValue()));
    }

    static LogRotation read(Settings settings, List<String> outputs) throws ConfigException {
        Set<String> streams = Set.of(LogOptions.STDERR, LogOptions.STDOUT, LogOptions.JOURNAL);
        if (outputs.stream().filter(output -> !streams.contains(output)).count() != 1) {
            throw needsOneFile();
        }
        var fields = new LogRotationFlags(parse(settings.text("log-rotation-config-json")));
        long mebibytes = fields.number("maxsize");
        var rotation = new LogRotation(
                (mebibytes == 0 ? MEBIBYTES_DEFAULT : mebibytes) << 20,
                fields.number("maxage"),
                fields.number("maxbackups"),
                fields.isTrue("localtime"),
                fields.isTrue("compress"));
        for (String name : fields.unread.keySet()) {
            settings.notice("unknown key \"" + name + "\" in --log-rotation-config-json, ignored");
        }
        return rotation;
    }

    static ConfigException needsOneFile() {
        return new ConfigException(
                ConfigException.INVALID,
                "--enable-log-rotation requires --logger=zap and a single file path in --log-outputs");
    }

    private static JsonNode parse(String text) throws ConfigException {
        try {
            JsonNode json = new ObjectMapper()
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .readTree(text);
            if (!json.isObject()) {
                throw invalid("--log-rotation-config-json must be a JSON object");
            }
            return json;
        } catch (JsonProcessingException malformed) {
            throw new ConfigException(
                    ConfigException.INVALID,
                    "improperly formatted log rotation config: --log-rotation-config-json is not JSON");
        }
    }

    private int number(String name) throws ConfigException {
        JsonNode value = unread.remove(name);
        if (value == null || value.isNull()) {
            return 0;
        }
        if (!value.isInt() || value.intValue() < 0) {
            throw invalid(name + " must be a whole number from 0 to " + Integer.MAX_VALUE + " (got " + value + ")");
        }
        return value.intValue();
    }

    private boolean isTrue(String name) throws ConfigException {
        JsonNode value = unread.remove(name);
        if (value == null || value.isNull()) {
            return false;
        }
        if (!value.isBoolean()) {
            throw invalid(name + " must be true or false (got " + value + ")");
        }
        return value.booleanValue();
    }

    private static ConfigException invalid(String why) {
        return new ConfigException(ConfigException.INVALID, "invalid log rotation config: " + why);
    }
}
