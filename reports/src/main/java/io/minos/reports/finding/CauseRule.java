package io.minos.reports.finding;

import io.minos.reports.document.Resources;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A row of {@code causes.txt}: which anomalies show one cause, and which others are its consequences. */
record CauseRule(String name, int rank, Pattern shows, Pattern explains, boolean damages, boolean lasts) {

    private static final Map<String, CauseRule> ROWS = read();
    private static final CauseRule DATA = named("DATA");
    private static final CauseRule DERIVED = named("DERIVED");

    /** Returns the cause of the anomalies of this {@code check/what}. */
    static CauseRule of(String anomaly) {
        return ROWS.values().stream()
                .filter(row ->
                        row.rank > DERIVED.rank && row.shows.matcher(anomaly).matches())
                .findFirst()
                .orElseGet(() -> new CauseRule(anomaly, ROWS.size(), globs(""), globs(""), false, false));
    }

    static CauseRule named(String name) {
        return Objects.requireNonNull(ROWS.get(name));
    }

    /** Returns whether an anomaly is about the keys, values and revisions themselves. */
    static boolean isOfData(String anomaly) {
        return DATA.shows.matcher(anomaly).matches();
    }

    /** Returns whether an anomaly is about a service that wrong data can mislead. */
    static boolean isDerived(String anomaly) {
        return DERIVED.shows.matcher(anomaly).matches();
    }

    boolean isListed() {
        return rank < ROWS.size();
    }

    private static Map<String, CauseRule> read() {
        Map<String, CauseRule> rows = new LinkedHashMap<>();
        String table = Resources.text(CauseRule.class, "causes.txt")
                .replaceAll("(?m)^#.*\n", "")
                .strip();
        for (String row : table.split("\n(?=\\S)", -1)) {
            String name = row.lines().findFirst().orElseThrow();
            rows.put(
                    name,
                    new CauseRule(
                            name,
                            rows.size(),
                            column(row, "  shows "),
                            column(row, "  explains "),
                            row.lines().anyMatch("  damages"::equals),
                            row.lines().anyMatch("  lasts"::equals)));
        }
        return rows;
    }

    private static Pattern column(String row, String start) {
        return globs(row.lines()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()))
                .collect(Collectors.joining(" ")));
    }

    private static Pattern globs(String words) {
        return Pattern.compile(words.replace("*", "[^/]*").replace(' ', '|'));
    }
}
