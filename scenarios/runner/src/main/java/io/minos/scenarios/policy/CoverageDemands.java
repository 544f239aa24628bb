package io.minos.scenarios.policy;

import com.fasterxml.jackson.databind.node.TextNode;
import io.minos.checker.verdict.ApiCoverage;
import io.minos.client.coverage.CoverageRows;
import io.minos.nemesis.fault.FaultKind;
import io.minos.reports.gate.CoverageDemand;
import io.minos.scenarios.scenario.Fields;
import io.minos.scenarios.scenario.Spelling;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/** Reads the field {@code coverage} of a policy. */
final class CoverageDemands {
    private static final String ANSWERED = "answered";
    private static final String TIMES = "times";
    private static final String UNDER = "under";
    private static final String ALL = "all";
    private static final String ALL_BELOW = ".*";

    private CoverageDemands() {}

    static List<CoverageDemand> read(Fields top) {
        return top.list(CoverageDemand.RULE, CoverageDemands::demands).stream().flatMap(List::stream).distinct()
                .toList();
    }

    /** An element is a name, or a mapping that says how often and under which faults. */
    private static List<CoverageDemand> demands(Fields.Element element) {
        if (element.node().isValueNode()) {
            return List.of(demand(element, 1, List.of()));
        }
        Fields fields = Fields.of(element.file(), element.path(), element.node(), List.of(ANSWERED, TIMES, UNDER));
        PolicyFile.requireValue(fields, TIMES);
        long times = fields.optional(TIMES, PolicyFile.COUNT, PolicyFile::count).orElse(1L);
        List<String> kinds = fields.has(UNDER) ? oneOrMore(element, fields, UNDER, CoverageDemands::kind) : List.of();
        return oneOrMore(element, fields, ANSWERED, name -> demand(name, times, kinds));
    }

    private static <T> List<T> oneOrMore(Fields.Element element, Fields fields, String name,
            Function<Fields.Element, T> read) {
        List<T> values = fields.isList(name) ? fields.list(name, read) : List.of(read.apply(
                new Fields.Element(element.file(), fields.pathOf(name), TextNode.valueOf(fields.text(name)))));
        if (values.isEmpty()) {
            throw fields.complaint(fields.pathOf(name), "is empty; give at least one name");
        }
        return values.stream().distinct().toList();
    }

    private static String kind(Fields.Element element) {
        String given = element.text();
        List<String> kinds = Arrays.stream(FaultKind.values()).map(FaultKind::text).toList();
        return kinds.stream().filter(given::equalsIgnoreCase).findFirst().orElseThrow(() -> element.complaint(
                "cannot be \"" + given + "\": there is no such fault kind" + Spelling.hint(given, kinds)
                        + "; minos faults lists them"));
    }

    private static CoverageDemand demand(Fields.Element element, long times, List<String> kinds) {
        String given = element.text();
        if (given.equalsIgnoreCase(ALL)) {
            return new CoverageDemand(ALL, answerable(CoverageRows.names()), times, kinds);
        }
        if (!given.endsWith(ALL_BELOW)) {
            String name = row(element, given);
            return new CoverageDemand(name, List.of(name), times, kinds);
        }
        String top = row(element, given.substring(0, given.length() - ALL_BELOW.length()));
        List<String> rows = answerable(CoverageRows.names().stream().filter(name -> isBelow(name, top)).toList());
        return new CoverageDemand(top + ALL_BELOW, rows.isEmpty() ? List.of(top) : rows, times, kinds);
    }

    private static boolean isBelow(String name, String top) {
        return name.equals(top) || (!name.isEmpty() && isBelow(ApiCoverage.parentOf(name), top));
    }

    private static List<String> answerable(List<String> names) {
        return names.stream().filter(CoverageRows::isAnswerable).toList();
    }

    private static String row(Fields.Element element, String given) {
        return CoverageRows.names().stream().filter(given::equalsIgnoreCase).findFirst().orElseThrow(
                () -> element.complaint("cannot be \"" + element.text() + "\": " + CoverageRows.NO_SUCH_ROW + hint(given)
                        + "; write a name such as Range.limit, as result.json has them"));
    }

    /** Someone who leaves out the RPC, or puts the service before it, has written the end of a name. */
    private static String hint(String given) {
        String last = given.substring(Math.max(given.lastIndexOf('.'), given.lastIndexOf('/')) + 1);
        String alike = Spelling.hint(given, CoverageRows.names());
        return CoverageRows.names().stream().filter(name -> alike.isEmpty() && (name.equalsIgnoreCase(last)
                || name.endsWith("." + last))).findFirst().map(name -> " (did you mean " + name + "?)").orElse(alike);
    }
}
