package io.minos.scenarios.job.internal;

import com.fasterxml.jackson.databind.node.TextNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * The files of a Job, in ConfigMaps. kubectl apply copies each resource into an annotation of at most 256 KiB, so the
 * first ConfigMap has the texts that fit, and every other file is cut into parts, which job.sh joins.
 */
final class JobFiles {
    private static final int TOTAL_BYTES_MAX = 8 << 20;
    private static final int TEXT_BYTES_MAX = 240 << 10;
    /** Base64 makes this as long as the texts may be. */
    private static final int PART_BYTES = TEXT_BYTES_MAX / 4 * 3;
    private static final YAMLMapper YAML = YAMLMapper.builder().disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .enable(YAMLGenerator.Feature.LITERAL_BLOCK_STYLE).build();

    private final Set<String> names = new HashSet<>();
    private final Map<String, String> texts = new LinkedHashMap<>();
    private final Map<String, byte[]> parts = new LinkedHashMap<>();
    private int textBytes;
    private int totalBytes;

    boolean has(String name) {
        return names.contains(name);
    }

    /** Adds a text, unless there is a file of this name already. */
    void add(String name, String text) {
        if (has(name)) return;
        byte[] content = text.getBytes(StandardCharsets.UTF_8);
        int annotated = annotatedBytes(name) + annotatedBytes(text);
        if (textBytes + annotated > TEXT_BYTES_MAX) {
            addInParts(name, content);
        } else {
            count(name, content.length);
            textBytes += annotated;
            texts.put(name, text);
        }
    }

    /** Adds a file of the user's, which may be binary, and returns its content as text. */
    String copy(Path file) {
        String name = String.valueOf(file.getFileName());
        String text;
        try {
            text = ScenarioFile.text(file);
        } catch (ScenarioException binaryOrLarge) {
            byte[] content = read(file);
            addInParts(name, content);
            return new String(content, StandardCharsets.UTF_8);
        }
        add(name, text);
        return text;
    }

    private static byte[] read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(TOTAL_BYTES_MAX + 1);
        } catch (IOException e) {
            throw new ScenarioException(file + " cannot be read: " + e.getMessage());
        }
    }

    /** Returns the length of a string in kubectl's JSON, which has six bytes for each of five more characters. */
    private static int annotatedBytes(String text) {
        String json = TextNode.valueOf(text).toString().replaceAll("[<>&\\u2028\\u2029]|\\\\[bf]", "escape");
        return json.getBytes(StandardCharsets.UTF_8).length + 1;
    }

    private void addInParts(String name, byte[] content) {
        count(name, content.length);
        for (int part = 0; part == 0 || part * PART_BYTES < content.length; part++) {
            parts.put(String.format(Locale.ROOT, "-%03d-%s", part + 1, name),
                    Arrays.copyOfRange(content, part * PART_BYTES, Math.min(content.length, (part + 1) * PART_BYTES)));
        }
    }

    private void count(String name, int bytes) {
        names.add(name);
        totalBytes += bytes;
        if (totalBytes > TOTAL_BYTES_MAX) {
            throw new ScenarioException("with " + name + ", the Job's files exceed the limit of "
                    + (TOTAL_BYTES_MAX >> 20) + " MiB; put the large ones into the image");
        }
    }

    /** Returns the data of each ConfigMap as YAML, by the ConfigMap's name. */
    Map<String, String> configMaps(String job) {
        List<String> contents = new ArrayList<>();
        try {
            contents.add(YAML.writeValueAsString(Map.of("data", texts)).replaceFirst("\\n\\z", ""));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
        parts.forEach((key, part) ->
                contents.add("binaryData:\n  \"" + key + "\": \"" + Base64.getEncoder().encodeToString(part) + "\""));
        Map<String, String> byName = new LinkedHashMap<>();
        contents.forEach(content -> byName.put(byName.isEmpty() ? job : job + ".part-" + byName.size(), content));
        return byName;
    }
}
