package io.minos.scenarios.launch.job;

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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The files of a Job. They are in Secrets, since any of the user's may hold a password or a key. kubectl apply copies
 * each resource into an annotation of at most 256 KiB, so a larger file is cut into parts, which job.sh joins.
 */
final class JobFiles {
    private static final int TOTAL_BYTES_MAX = 8 << 20;
    private static final int DATA_CHARACTERS_MAX = 240 << 10;
    /** Base64 makes this as long as a Secret's data may be. */
    private static final int PART_BYTES = DATA_CHARACTERS_MAX / 4 * 3;

    private final Map<String, byte[]> files = new LinkedHashMap<>();
    private int totalBytes;

    boolean has(String name) {
        return files.containsKey(name);
    }

    /** Adds a text, unless there is a file of this name already. */
    void add(String name, String text) {
        if (!has(name)) add(name, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Adds a file of the user's, which may be binary, and returns its content as text. */
    String copy(Path file) {
        byte[] content;
        try {
            content = ScenarioFile.text(file).getBytes(StandardCharsets.UTF_8);
        } catch (ScenarioException binaryOrLarge) {
            content = read(file);
        }
        add(String.valueOf(file.getFileName()), content);
        return new String(content, StandardCharsets.UTF_8);
    }

    private static byte[] read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(TOTAL_BYTES_MAX + 1);
        } catch (IOException e) {
            throw new ScenarioException(file + " cannot be read: " + e.getMessage());
        }
    }

    private void add(String name, byte[] content) {
        files.put(name, content);
        totalBytes += content.length;
        if (totalBytes > TOTAL_BYTES_MAX) {
            throw new ScenarioException("with " + name + ", the Job's files exceed the limit of "
                    + (TOTAL_BYTES_MAX >> 20) + " MiB; put the large ones into the image");
        }
    }

    /** Returns the entries of each Secret's data as YAML. */
    List<String> secrets() {
        List<String> secrets = new ArrayList<>(List.of(""));
        files.forEach((name, content) -> {
            for (int part = 0; part == 0 || part * PART_BYTES < content.length; part++) {
                String key =
                        content.length > PART_BYTES ? String.format(Locale.ROOT, "-%03d-%s", part + 1, name) : name;
                // A value on a line of its own is not taken for a password by the name of its file, and masked.
                String entry = "\n  \"" + key + "\":\n    \""
                        + Base64.getEncoder()
                                .encodeToString(Arrays.copyOfRange(
                                        content, part * PART_BYTES, Math.min(content.length, (part + 1) * PART_BYTES)))
                        + "\"";
                String last = secrets.get(secrets.size() - 1);
                if (last.length() + entry.length() > DATA_CHARACTERS_MAX) secrets.add(entry);
                else secrets.set(secrets.size() - 1, last + entry);
            }
        });
        return secrets;
    }
}
