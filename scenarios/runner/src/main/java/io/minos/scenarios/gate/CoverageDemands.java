package io.minos.scenarios.gate;

import io.minos.checker.verdict.ApiCoverage;
import io.minos.client.coverage.CoverageRows;
import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.Typos;
import io.minos.format.ValueType;
import io.minos.nemesis.fault.FaultKind;
import io.minos.reports.gate.CoverageDemand;
import java.util.Arrays;
import java.util.List;

/** Declares the entries of {@code coverage} in a policy. */
final class CoverageDemands {
    private static final String ALL = "all";
    private static final String ALL_BELOW = ".*";
    private static final ValueType<CoverageDemand> REQUEST =
            Types.TEXT.map(CoverageDemands::demand, CoverageDemand::subject);
    private static final Section<List<CoverageDemand>> DEMAND = new Section<>("coverage", CoverageDemands::read);
    private static final Key<List<CoverageDemand>> ANSWERED = DEMAND.key(
                    "answered", Types.oneOrMore(REQUEST), "The entry is about each of these requests.")
            .required();
    private static final Key<Long> TIMES = DEMAND.key(
                    "times",
                    Types.atLeast(1).wanted("a whole number of at least 1"),
                    "The store must have answered each request this many times, in all counted runs together.")
            .orElse(1L)
            .needsValue();
    private static final Key<List<String>> UNDER = DEMAND.key(
                    "under",
                    Types.oneOrMore(Types.TEXT.map(CoverageDemands::kind)),
                    "The store must have answered that often under each of these [fault kinds](faults.md#kinds).")
            .byDefault("at any time");

    /** An entry is a name, or a mapping that says how often and under which faults. Only names are written. */
    static final ValueType<List<CoverageDemand>> TYPE = Types.list(
                    Types.either(REQUEST.map(one -> List.of(one), all -> all.get(0)), any -> true, DEMAND))
            .map(
                    entries -> entries.stream().flatMap(List::stream).distinct().toList(),
                    demands -> demands.stream().map(one -> List.of(one)).toList());

    private CoverageDemands() {}

    private static List<CoverageDemand> read(Mapping entry) {
        long times = entry.get(TIMES);
        List<String> kinds =
                entry.has(UNDER) ? entry.get(UNDER).stream().distinct().toList() : List.of();
        return entry.get(ANSWERED).stream()
                .map(one -> new CoverageDemand(one.subject(), one.rows(), times, kinds))
                .toList();
    }

    private static String kind(String given) {
        List<String> kinds =
                Arrays.stream(FaultKind.values()).map(FaultKind::text).toList();
        return kinds.stream()
                .filter(given::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("cannot be \"" + given
                        + "\": there is no such fault kind" + Typos.hint(given, kinds) + "; minos faults lists them"));
    }

    private static CoverageDemand demand(String given) {
        if (given.equalsIgnoreCase(ALL)) {
            return new CoverageDemand(ALL, answerable(CoverageRows.names()), 1, List.of());
        }
        if (!given.endsWith(ALL_BELOW)) {
            String name = row(given, given);
            return new CoverageDemand(name, List.of(name), 1, List.of());
        }
        String top = row(given, given.substring(0, given.length() - ALL_BELOW.length()));
        List<String> rows = answerable(
                CoverageRows.names().stream().filter(name -> isBelow(name, top)).toList());
        return new CoverageDemand(top + ALL_BELOW, rows.isEmpty() ? List.of(top) : rows, 1, List.of());
    }

    private static boolean isBelow(String name, String top) {
        return name.equals(top) || (!name.isEmpty() && isBelow(ApiCoverage.parentOf(name), top));
    }

    private static List<String> answerable(List<String> names) {
        return names.stream().filter(CoverageRows::isAnswerable).toList();
    }

    private static String row(String written, String given) {
        return CoverageRows.names().stream()
                .filter(given::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("cannot be \"" + written + "\": " + CoverageRows.NO_SUCH_ROW
                                + hint(given) + "; write a name such as Range.limit, as result.json has them"));
    }

    /** Someone who leaves out the RPC, or puts the service before it, has written the end of a name. */
    private static String hint(String given) {
        String last = given.substring(Math.max(given.lastIndexOf('.'), given.lastIndexOf('/')) + 1);
        String alike = Typos.hint(given, CoverageRows.names());
        return CoverageRows.names().stream()
                .filter(name -> alike.isEmpty() && (name.equalsIgnoreCase(last) || name.endsWith("." + last)))
                .findFirst()
                .map(name -> " (did you mean " + name + "?)")
                .orElse(alike);
    }
}
