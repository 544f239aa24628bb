package io.minos.client.coverage;

import io.minos.checker.verdict.ApiCoverage;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The rows of the coverage table, which are those of etcd's schema. */
public final class CoverageRows {
    public static final String NO_SUCH_ROW = "etcd's API has no such RPC, field or enum value";
    private static final Map<String, String> NOT_GENERATED = read("not-generated.txt");
    private static final Map<String, String> ALWAYS_REFUSED = read("always-refused.txt");
    private static final List<String> NAMES = ApiSchema.ETCD.names();

    private CoverageRows() {}

    /** Returns the name of every row, with each field below its RPC. */
    public static List<String> names() {
        return NAMES;
    }

    /** Returns why no workload sends what this row names, or an empty text if one does. */
    public static String reason(String name) {
        String listed = name;
        while (!NOT_GENERATED.containsKey(listed) && !listed.isEmpty()) {
            String parent = ApiCoverage.parentOf(listed);
            // An enum has its first value while the field is left out, so the field's reason does not apply to that.
            listed = ApiSchema.ETCD.isFirstValue(listed) ? ApiCoverage.parentOf(parent) : parent;
        }
        return NOT_GENERATED.getOrDefault(listed, "");
    }

    /** Returns whether some workload sends what this row names, and a healthy store answers it without an error. */
    public static boolean isAnswerable(String name) {
        return reason(name).isEmpty() && !ALWAYS_REFUSED.containsKey(ApiCoverage.rpcOf(name));
    }

    /** Returns the names that {@code not-generated.txt} lists. Each stands for the rows below it too. */
    public static List<String> notGenerated() {
        return List.copyOf(NOT_GENERATED.keySet());
    }

    /** A file has reasons, each on a line of its own and followed by indented lines with the names that it is for. */
    private static Map<String, String> read(String resource) {
        Map<String, String> reasons = new LinkedHashMap<>();
        try (InputStream in = Objects.requireNonNull(CoverageRows.class.getResourceAsStream(resource), resource)) {
            String reason = "";
            for (String line : new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList()) {
                if (line.startsWith(" ")) {
                    for (String name : line.strip().split(" +", -1)) {
                        reasons.put(name, reason);
                    }
                } else if (!line.isEmpty() && !line.startsWith("#")) {
                    reason = line;
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Collections.unmodifiableMap(reasons);
    }
}
