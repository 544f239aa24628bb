package io.minos.node.config;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A YAML file with etcd's own keys. Loaded, with all of YAML's classes, only when one is given. */
final class ConfigFile {
    /** What etcd puts before a flag's name for the keys of each section. */
    private static final Map<String, String> SECURITY =
            Map.of("client-transport-security", "", "peer-transport-security", "peer-");

    private final String path;
    private final JsonParser yaml;
    private final Settings settings;

    private ConfigFile(String path, JsonParser yaml, Settings settings) {
        this.path = path;
        this.yaml = yaml;
        this.settings = settings;
    }

    static Settings read(String path) throws ConfigException {
        Settings settings = new Settings();
        settings.notice("Loading server configuration from \"" + path
                + "\". Other configuration command line flags and environment variables will be ignored if provided.");
        try (JsonParser yaml = new YAMLFactory().createParser(Files.readString(Path.of(path)))) {
            new ConfigFile(path, yaml, settings).read();
        } catch (NoSuchFileException e) {
            throw new ConfigException(ConfigException.INVALID, "open " + path + ": no such file or directory");
        } catch (JsonProcessingException e) {
            String where =
                    e.getLocation() == null ? "" : " line " + e.getLocation().getLineNr() + ":";
            throw new ConfigException(
                    ConfigException.INVALID,
                    path + ":" + where + " "
                            + e.getOriginalMessage().lines().findFirst().orElse("not YAML"));
        } catch (IOException e) {
            throw new ConfigException(ConfigException.INVALID, "open " + path + ": " + e.getMessage());
        }
        return settings;
    }

    private void read() throws IOException, ConfigException {
        JsonToken first = yaml.nextToken();
        if (first != null && first != JsonToken.VALUE_NULL) {
            document(first);
        }
        while (yaml.nextToken() != null) {
            Optional<String> lost = skipValue("");
            if (lost.isPresent()) {
                throw SecuritySettings.notApplied(lost.get(), "only the file's first document counts", "move it there");
            }
        }
    }

    private void document(JsonToken first) throws IOException, ConfigException {
        if (first != JsonToken.START_OBJECT) {
            throw invalid("is not a map of settings");
        }
        while (yaml.nextToken() == JsonToken.FIELD_NAME) {
            String key = yaml.currentName();
            yaml.nextToken();
            if (SECURITY.containsKey(key)) {
                security(key);
            } else {
                setting(key);
            }
        }
    }

    private void setting(String key) throws IOException, ConfigException {
        Flag flag = Flags.named(key).orElse(null);
        if (flag == null) {
            Optional<String> lost = skipValue(key);
            if (lost.isPresent()) {
                throw SecuritySettings.unknown(lost.get());
            }
            settings.notice("unknown key \"" + key + "\" in " + path + ", ignored");
            return;
        }
        if (yaml.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        String value = value(key);
        if (flag.kind() == Kind.DURATION && yaml.currentToken() == JsonToken.VALUE_NUMBER_INT) {
            value += "ns"; // all that etcd takes here; people write 10s
        }
        String problem = flag.kind().problem(value).orElse("");
        if (!problem.isEmpty()) {
            throw invalid("invalid value \"" + value + "\" for " + key + ": " + problem);
        }
        // as in etcd, an empty text in the file leaves the default
        if (value.isEmpty()) {
            return;
        }
        String earlier = settings.isChanged(key) ? settings.text(key) : "";
        settings.set(flag, value, source(key));
        if (!earlier.isEmpty() && !earlier.equals(settings.text(key)) && SecuritySettings.isOne(key)) {
            throw SecuritySettings.notApplied(source(key), "a later key gives it another value", "remove one of them");
        }
    }

    /** Skips the current value, and stops at the first security setting in it that is not empty. */
    private Optional<String> skipValue(String key) throws IOException {
        JsonToken start = yaml.currentToken();
        if (start.isScalarValue()) {
            boolean isGiven = start != JsonToken.VALUE_NULL && !yaml.getText().isEmpty();
            return isGiven && SecuritySettings.isOne(key) ? Optional.of(source(key)) : Optional.empty();
        }
        while (!yaml.nextToken().isStructEnd()) {
            String inner = key;
            if (start == JsonToken.START_OBJECT) {
                inner = (key.isEmpty() ? "" : key + ".") + yaml.currentName();
                yaml.nextToken();
            }
            Optional<String> found = skipValue(inner);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private String source(String key) {
        return "the key " + key + " in " + path;
    }

    private String value(String key) throws IOException, ConfigException {
        if (yaml.currentToken() != JsonToken.START_ARRAY) {
            return scalar(key);
        }
        List<String> parts = new ArrayList<>();
        while (yaml.nextToken() != JsonToken.END_ARRAY) {
            parts.add(scalar(key));
        }
        return String.join(",", parts);
    }

    private String scalar(String key) throws IOException, ConfigException {
        if (!yaml.currentToken().isScalarValue()) {
            throw invalid(key + " is not a plain value");
        }
        return yaml.getText();
    }

    private void security(String section) throws IOException, ConfigException {
        if (yaml.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        if (yaml.currentToken() != JsonToken.START_OBJECT) {
            throw invalid(section + " is not a map");
        }
        while (yaml.nextToken() == JsonToken.FIELD_NAME) {
            String key = yaml.currentName();
            yaml.nextToken();
            if (Flags.named(SECURITY.get(section) + key).isPresent()) {
                setting(SECURITY.get(section) + key);
            } else if (skipValue(section + "." + key).isPresent()) {
                throw SecuritySettings.unknown(source(section + "." + key));
            }
        }
    }

    private ConfigException invalid(String what) {
        return new ConfigException(ConfigException.INVALID, path + ": " + what);
    }
}
