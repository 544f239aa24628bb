package io.minos.scenarios.scenario.section;

import java.io.File;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A scenario file with values for its parameters, as a target names it: {@code program:kv.yaml?level=serializable}.
 * Whatever keeps a run's target therefore also keeps the configuration of its store.
 */
public record ConfiguredFile(String file, Map<String, String> values) {
    private static final Pattern ASSIGNMENT = Pattern.compile(ScenarioParameters.NAME + "=([^%]++|%\\p{XDigit}{2})*+");

    public ConfiguredFile {
        values = Collections.unmodifiableMap(new TreeMap<>(values));
    }

    /** Reads what follows the colon in a target. */
    public static ConfiguredFile parse(String text) {
        int mark = text.lastIndexOf('?');
        List<String> assignments = List.of(text.substring(mark + 1).split("&", -1));
        if (mark < 0 || !assignments.stream().allMatch(ASSIGNMENT.asMatchPredicate()) || new File(text).exists()) {
            return new ConfiguredFile(text, Map.of());
        }
        return new ConfiguredFile(
                text.substring(0, mark),
                assignments.stream()
                        .map(each -> each.split("=", 2))
                        .collect(Collectors.toMap(
                                each -> each[0],
                                each -> URLDecoder.decode(each[1], StandardCharsets.UTF_8),
                                (earlier, later) -> later)));
    }

    public Path path() {
        return Path.of(file);
    }

    /** Returns what follows the file in a target; the empty string if there are no values. */
    public String query() {
        return values.isEmpty()
                ? ""
                : values.entrySet().stream()
                        .map(value ->
                                value.getKey() + "=" + URLEncoder.encode(value.getValue(), StandardCharsets.UTF_8))
                        .collect(Collectors.joining("&", "?", ""));
    }
}
