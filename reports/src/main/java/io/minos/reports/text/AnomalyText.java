package io.minos.reports.text;

import io.minos.checker.finding.relaxation.Relaxation;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.Impasse;
import io.minos.checker.verdict.Origin;
import io.minos.reports.document.Markup;
import io.minos.reports.plot.Units;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An anomaly in plain text of fixed width, complete enough for a bug report: its operations on an axis of time, each in full,
 * and either how far an order of them gets and why no further, or the steps of the explanation.
 */
public final class AnomalyText {
    /** As wide as an issue tracker shows without scrolling. */
    public static final int WIDTH = 100;

    private static final int CALLS_MAX = 16;
    /** So many are seen at a glance. */
    private static final int FEW = 8;
    private static final int OTHERS_MAX = 6;
    private static final int REASONS_MAX = 2;
    private static final int LABEL_MAX = 48;

    /** A write that is repeated at any later time explains almost any history, so it is not worth a mention. */
    private static final Map<String, String> RIVALS = Map.of("stale-read", "reads had been stale",
            "dirty-read", "reads had shown writes that were later undone",
            "lost-write", "acknowledged writes had been lost", "failed-write-applied", "failed writes had taken effect",
            "lost-update", "a compare-and-set had not been atomic", "duplicate-write", "writes had taken effect twice");

    private final Anomaly anomaly;
    /** What of each operation plays a part. */
    private final Map<Long, String> says = new LinkedHashMap<>();
    private final Map<Long, Boolean> unanswered = new LinkedHashMap<>();

    private AnomalyText(Anomaly anomaly) {
        this.anomaly = anomaly;
        if (anomaly.impasse() == null) return;
        for (Impasse.Part part : anomaly.impasse().parts()) {
            says.merge(part.operation(), line(part.says()), (one, other) -> one + "; " + other);
            unanswered.merge(part.operation(), part.unanswered(), Boolean::logicalAnd);
        }
    }

    /**
     * The lines; none for an anomaly of no operation. Nothing in them breaks a line or turns the direction of a text. Bars get
     * by with the numbers of the operations where words would make a row of them wider than {@code width} columns.
     */
    public static List<String> of(Anomaly anomaly, int width) {
        return anomaly.calls().isEmpty() ? List.of() : new AnomalyText(anomaly).lines(width);
    }

    /** Returns the sentences that belong under a picture: how its sums came about, and what else would explain it. */
    public static List<String> caption(Anomaly anomaly) {
        var text = new AnomalyText(anomaly);
        boolean hasSums = anomaly.impossible() != null && !anomaly.impossible().context().isEmpty();
        return Stream.concat(hasSums ? text.stepsBeyond(anomaly.calls()).stream() : Stream.empty(), text.rivals().stream())
                .toList();
    }

    private List<String> lines(int width) {
        boolean few = anomaly.calls().size() <= FEW;
        List<String> lines = few || anomaly.impasse() == null ? all(width) : decisive(width, anomaly.impasse());
        lines.addAll(rivals());
        return lines;
    }

    /** Returns a sentence if one other kind of bug than the anomaly's name, if it has one, would explain the history. */
    private List<String> rivals() {
        Origin origin = anomaly.prelude() == null ? null : anomaly.prelude().origin();
        if (origin == null) return List.of();
        String others = origin.explanations().stream()
                .map(facts -> facts.stream().map(fact -> fact.split(" ", 2)[0]).distinct().toList())
                .filter(names -> names.size() == 1 && !names.contains(origin.name()))
                // A repeated write can imitate most other bugs, and is seldom the true one.
                .filter(names -> !Relaxation.isName(origin.name()) || !names.contains("duplicate-write"))
                .flatMap(names -> Stream.ofNullable(RIVALS.get(names.get(0)))).distinct()
                .collect(Collectors.joining(", or if "));
        return others.isEmpty() ? List.of() : List.of("The clients would have seen the same if " + others + ".");
    }

    /** Those that decide by themselves, and then what else is needed, the latest first. */
    private List<String> decisive(int width, Impasse impasse) {
        List<Call> decide = anomaly.calls().stream().filter(call -> impasse.decide().contains(call.index())).toList();
        List<String> lines = new ArrayList<>(drawing(decide, width));
        lines.add("");
        decide.forEach(call -> lines.add(call(call)));
        lines.add("");
        lines.addAll(why(impasse));
        anomaly.calls().stream().filter(call -> answerPlaysNoPart(call) && shownOrder(impasse).contains(call.index()))
                .forEach(call -> lines.add(number(call.index()) + " (" + says(call) + ") is placed as if it were"
                        + " indeterminate, since the violation holds even without its response."));
        lines.add("");
        List<Call> others = new ArrayList<>(anomaly.calls());
        others.removeAll(decide);
        Collections.reverse(others);
        // The judge may have left out more than it gives.
        long needed = impasse.parts().stream().map(Impasse.Part::operation).distinct().count() - decide.size();
        lines.add(Units.count(needed, "other operation") + " are needed to know that, the latest first:");
        others.stream().limit(OTHERS_MAX).forEach(call -> lines.add(call(call)));
        if (needed > OTHERS_MAX) lines.add("and " + Units.count(needed - OTHERS_MAX, "more operation") + ".");
        return lines;
    }

    private List<String> all(int width) {
        List<Call> shown = anomaly.calls().stream().limit(CALLS_MAX).toList();
        List<String> lines = new ArrayList<>(drawing(shown, width));
        legend(shown).ifPresent(lines::add);
        lines.add("");
        shown.forEach(call -> lines.add(call(call)));
        if (anomaly.calls().size() > shown.size()) lines.add("and " + Units.count(anomaly.calls().size() - shown.size(), "more operation") + ".");
        Impasse impasse = anomaly.impasse();
        List<String> steps = stepsBeyond(shown);
        if (impasse != null || !steps.isEmpty()) lines.add("");
        if (impasse == null) steps.forEach(step -> lines.add(line(step)));
        else lines.addAll(why(impasse));
        return lines;
    }

    /** Many checks give the operations as their steps, and those are shown already. */
    private List<String> stepsBeyond(List<Call> shown) {
        return anomaly.steps().stream().filter(step -> shown.stream().noneMatch(call -> step.equals(described(call) + "."))).toList();
    }

    private List<String> drawing(List<Call> shown, int width) {
        Drawing inWords = new Drawing(shown.stream().map(call -> bar(call, number(call.index()) + " " + cut(says(call)))).toList());
        List<String> lines = inWords.lines();
        if (lines.stream().allMatch(line -> line.length() <= width)) return lines;
        return new Drawing(shown.stream().map(call -> bar(call, number(call.index()))).toList()).lines();
    }

    private Bar bar(Call call, String label) {
        return new Bar(call, line(call.process()), label, answerPlaysNoPart(call));
    }

    /** It was answered, which takes no part in the contradiction. */
    private boolean answerPlaysNoPart(Call call) {
        return unanswered.getOrDefault(call.index(), false) && call.outcome() != Call.Outcome.INFO;
    }

    private Optional<String> legend(List<Call> shown) {
        List<String> marks = new ArrayList<>();
        if (shown.stream().anyMatch(call -> call.outcome() == Call.Outcome.INFO)) marks.add("▶ indeterminate: may take effect at any later time, or never");
        if (shown.stream().anyMatch(call -> call.outcome() == Call.Outcome.FAIL)) marks.add("✗ failed: definitely did not happen");
        if (shown.stream().anyMatch(this::answerPlaysNoPart)) marks.add("┄ the violation holds even without this response");
        return marks.isEmpty() ? Optional.empty() : Optional.of("(" + String.join("; ", marks) + ")");
    }

    private String call(Call call) {
        String until = call.completedNanos() == null ? "" : " to " + Units.moment(call.completedNanos());
        return described(call) + (Drawing.isTimed(anomaly.calls()) ? ", " + Units.moment(call.invokedNanos()) + until : "");
    }

    private static String described(Call call) {
        String outcome = call.outcome() == Call.Outcome.OK ? "ok" : call.outcome() == Call.Outcome.FAIL ? "failed" : "indeterminate";
        return number(call.index()) + " process " + line(call.process()) + (call.node().isEmpty() ? "" : " on " + line(call.node())) + ": " + line(call.says()) + ", " + outcome
                + (call.revision() == 0 ? "" : " at revision " + call.revision());
    }

    private static List<Long> shownOrder(Impasse impasse) {
        return impasse.order().subList(Math.max(0, impasse.order().size() - FEW), impasse.order().size());
    }

    private static List<String> why(Impasse impasse) {
        List<String> lines = new ArrayList<>();
        if (impasse.order().isEmpty()) lines.add("No operation can be linearized first.");
        else lines.add("A longest linearizable prefix" + (impasse.order().size() > FEW ? " ends with " : ": ")
                + shownOrder(impasse).stream()
                        .map(operation -> (impasse.next().stream().anyMatch(next -> next.operation() == operation) ? "a part of " : "") + number(operation)).collect(Collectors.joining(", ")) + ".");
        if (!impasse.states().isEmpty()) lines.add("Then " + impasse.states().stream().map(AnomalyText::line).collect(Collectors.joining("; or ")) + ".");
        if (!impasse.next().isEmpty()) lines.add("Next would be");
        Map<Long, List<Impasse.Next>> next = impasse.next().stream().collect(Collectors.groupingBy(Impasse.Next::operation, LinkedHashMap::new, Collectors.toList()));
        next.forEach((operation, reasons) -> {
            reasons.stream().limit(REASONS_MAX).forEach(reason -> lines.add("  " + number(operation) + ", but " + line(reason.why())));
            if (reasons.size() > REASONS_MAX) lines.add("  and so for " + Units.count(reasons.size() - REASONS_MAX, "other state"));
        });
        return lines;
    }

    private String says(Call call) {
        return says.getOrDefault(call.index(), line(call.says()));
    }

    private static String number(long operation) {
        return "#" + operation;
    }

    private static String cut(String text) {
        return text.length() <= LABEL_MAX ? text : text.substring(0, LABEL_MAX - 1) + "…";
    }

    private static String line(String text) {
        return Markup.oneLine(text);
    }
}
