package io.minos.scenarios.store.sql.jdbc;

import io.minos.checker.txn.ConsistencyModel;
import io.minos.scenarios.store.SettingRange;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The flags that say how clients use a database. All other flags are the server's.
 *
 * @param expected the model by which the run is judged in place of the documented one
 * @param lookups the columns by which rows are found
 * @param thinkMillis the longest pause before a statement of a transaction
 * @param rollbackPercent the share of the writing transactions that clients roll back
 */
public record ClientSettings(
        String isolation,
        Optional<ConsistencyModel> expected,
        int tables,
        List<String> lookups,
        List<String> upserts,
        int thinkMillis,
        int rollbackPercent,
        boolean replicaReads) {
    static final String UPDATE_INSERT = "update-insert";
    static final String INSERT_UPDATE = "insert-update";

    private static final String MIXED = "mixed";
    private static final Map<String, String> DEFAULTS = Map.of(
            "isolation",
            "serializable",
            "expect",
            "documented",
            "tables",
            "3",
            "lookup",
            MIXED,
            "upsert",
            MIXED,
            "think-ms",
            "3",
            "rollback-percent",
            "5",
            "replica-reads",
            "false");

    public static Map<String, String> defaults(Dialect dialect) {
        Map<String, String> defaults = new TreeMap<>(DEFAULTS);
        defaults.put("isolation", dialect.offered().get(dialect.offered().size() - 1));
        return defaults;
    }

    /** Returns the flags that are not for clients. */
    public static Map<String, String> serverFlags(Map<String, String> flags) {
        Map<String, String> others = new TreeMap<>(flags);
        others.keySet().removeAll(DEFAULTS.keySet());
        return others;
    }

    /** @throws IllegalArgumentException one line, if a flag has a wrong value */
    public static ClientSettings of(Map<String, String> given, Dialect dialect) {
        Map<String, String> flags = defaults(dialect);
        flags.putAll(given);
        flags.put("isolation", flags.get("isolation").toLowerCase(Locale.ROOT).replaceAll("[ _]", "-"));
        List<String> upserts = upserts(dialect);
        String upsert = oneOf(flags, "upsert", upserts);
        List<String> lookups = switch (oneOf(flags, "lookup", List.of(MIXED, "primary", "secondary"))) {
            case "primary" -> List.of("k");
            case "secondary" -> List.of("sk");
            default -> List.of("k", "sk");
        };
        return new ClientSettings(
                oneOf(flags, "isolation", dialect.offered()),
                Optional.of(flags.get("expect"))
                        .filter(model -> !model.equals(DEFAULTS.get("expect")))
                        .map(ConsistencyModel::named),
                number(flags, "tables", 1, 16),
                lookups,
                upsert.equals(MIXED) ? upserts.subList(1, upserts.size()) : List.of(upsert),
                number(flags, "think-ms", 0, 1000),
                number(flags, "rollback-percent", 0, 50),
                oneOf(flags, "replica-reads", List.of("false", "true")).equals("true"));
    }

    /** Returns what a hunt draws. */
    static List<SettingRange> ranges(Dialect dialect, List<String> levels) {
        return List.of(
                SettingRange.of(
                        "isolation",
                        levels.stream()
                                .sorted(Comparator.comparing(Dialect.LEVELS::indexOf)
                                        .reversed())
                                .toArray(String[]::new)),
                SettingRange.of("tables", "", "1"),
                SettingRange.of("lookup", "", "primary", "secondary"),
                SettingRange.of("upsert", upserts(dialect).toArray(String[]::new)),
                SettingRange.of("think-ms", "", "0", "10"));
    }

    private static List<String> upserts(Dialect dialect) {
        return Stream.concat(Stream.of(MIXED, UPDATE_INSERT, INSERT_UPDATE), dialect.upserts().keySet().stream())
                .toList();
    }

    private static String oneOf(Map<String, String> flags, String name, List<String> values) {
        if (!values.contains(flags.get(name))) {
            throw new IllegalArgumentException(
                    name + " cannot be \"" + flags.get(name) + "\"; allowed are " + String.join(", ", values));
        }
        return flags.get(name);
    }

    private static int number(Map<String, String> flags, String name, int min, int max) {
        int number = flags.get(name).matches("\\d{1,4}") ? Integer.parseInt(flags.get(name)) : -1;
        if (number < min || number > max) {
            throw new IllegalArgumentException(name + " must be a whole number from " + min + " to " + max);
        }
        return number;
    }
}
