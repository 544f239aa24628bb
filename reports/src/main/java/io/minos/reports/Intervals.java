package io.minos.reports;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.checker.verdict.Impasse;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.reports.document.Markup;
import io.minos.reports.plot.StretchedTime;
import io.minos.reports.plot.Units;
import io.minos.reports.text.Abridgement;
import io.minos.reports.text.Sighting;
import io.minos.reports.text.ViolationHeadline;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

/**
 * The operations of an anomaly on one axis of time, each beside its node: the impossible one marked, what was possible in its
 * place, and the faults in force behind them all. Each opens to its lines of the history. Its places are shares of the width,
 * so that it fits a phone.
 */
final class Intervals {
    /** More are not taken in at a glance. */
    private static final int SHOWN_MAX = 8;

    private static final int FAULTS_MAX = 3;
    /** A fault that began longer before is drawn as if it had always been there. */
    private static final long BEFORE_NANOS = 10_000_000_000L;

    private static final int ONE_LINE_MAX = 120;
    private static final double FULL = 100;
    private static final double LEAST = 0.8;

    private final Markup page;
    private final Exhibit exhibit;
    private final Anomaly anomaly;
    private final Abridgement abridgement;
    private final HistoryLines lines;
    /** If so, the indices of events stand in for their times. */
    private final boolean lacksTimes;

    private final List<Call> shown;
    private final List<FaultRecord> faults;
    private final long fromNanos;
    private final long toNanos;
    private final StretchedTime time;

    Intervals(Markup page, RunReport report, Exhibit exhibit) {
        this.page = page;
        this.exhibit = exhibit;
        this.anomaly = exhibit.anomaly();
        this.lines = report.lines();
        this.lacksTimes = report.lacksTimes();
        this.shown = shown(exhibit);
        this.abridgement = new Abridgement(anomaly);
        long seen = report.momentNanos(exhibit);
        long first = shown.stream().mapToLong(this::startNanos).min().orElse(Math.max(0, seen - BEFORE_NANOS));
        this.toNanos =
                Math.max(first, shown.stream().mapToLong(this::endNanos).max().orElse(seen));
        this.faults = report.judgement().faults().stream()
                .filter(fault -> Sighting.mayMatter(fault)
                        && fault.effectNanos() <= toNanos
                        && (fault.healedNanos() == null || fault.healedNanos() >= first))
                .toList();
        this.fromNanos = faults.stream()
                .mapToLong(FaultRecord::effectNanos)
                .filter(nanos -> nanos > first - BEFORE_NANOS)
                .reduce(first, Math::min);
        this.time = new StretchedTime(moments(), 0, FULL);
    }

    private static List<Call> shown(Exhibit exhibit) {
        List<Call> calls = exhibit.anomaly().calls();
        if (calls.size() <= SHOWN_MAX) {
            return calls;
        }
        Impasse impasse = exhibit.anomaly().impasse();
        Set<Long> decide = impasse == null ? Set.of() : Set.copyOf(impasse.decide());
        List<Call> deciding = calls.stream()
                .filter(call -> decide.contains(call.index())
                        || exhibit.culprit().filter(call::equals).isPresent())
                .toList();
        return deciding.size() > 1
                ? deciding.subList(0, Math.min(SHOWN_MAX, deciding.size()))
                : calls.subList(calls.size() - SHOWN_MAX, calls.size());
    }

    private List<Long> moments() {
        List<Long> moments = new ArrayList<>(List.of(fromNanos, toNanos));
        shown.forEach(call -> moments.addAll(List.of(startNanos(call), endNanos(call))));
        faults.forEach(fault -> moments.addAll(List.of(within(fault.effectNanos()), within(healedNanos(fault)))));
        lines.seenNanos(anomaly).ifPresent(nanos -> moments.add(within(nanos)));
        return moments;
    }

    private long startNanos(Call call) {
        return lacksTimes ? call.index() : call.invokedNanos();
    }

    private long endNanos(Call call) {
        return Objects.requireNonNullElse(lacksTimes ? call.completed() : call.completedNanos(), startNanos(call));
    }

    private long healedNanos(FaultRecord fault) {
        return fault.healedNanos() == null ? toNanos : fault.healedNanos();
    }

    private long within(long nanos) {
        return Math.max(fromNanos, Math.min(toNanos, nanos));
    }

    void write() {
        page.open("figure", "class", "intervals");
        page.open("div", "class", "bands", "aria-hidden", "true");
        faults.forEach(fault -> bar(fault.effectNanos(), healedNanos(fault), "force"));
        page.close();
        faults.stream().skip(Math.max(0, faults.size() - FAULTS_MAX)).forEach(this::fault);
        shown.forEach(this::operation);
        if (shown.isEmpty()) {
            sighting();
        }
        page.leaf(
                "figcaption",
                "In the order of time, and not to scale."
                        + (faults.size() > FAULTS_MAX
                                ? " The last " + FAULTS_MAX + " of " + faults.size() + " faults have a row."
                                : "")
                        + (shown.isEmpty() ? "" : " Click an operation to see all of it."));
        if (anomaly.calls().size() > shown.size()) {
            page.note("It takes " + Units.count(anomaly.calls().size() - shown.size(), "more operation")
                    + " to know this; they are in the text below.");
        }
        page.close();
    }

    private void bar(long from, long to, String css) {
        double left = time.pixel(within(from));
        double width = Math.max(LEAST, time.pixel(within(to)) - left);
        page.leaf(
                "span",
                "",
                "class",
                css,
                "style",
                "left:" + Markup.string(Math.min(left, FULL - LEAST)) + "%;width:" + Markup.string(width) + "%");
    }

    private void beginRow(String node) {
        page.span("node", node).open("span", "class", "what");
    }

    private void beginTrack(String when) {
        page.span("when", when).close().open("span", "class", "track");
    }

    private void fault(FaultRecord fault) {
        page.open("div", "class", "row fault");
        beginRow("fault");
        page.leaf("b", fault.kind())
                .leaf("span", fault.target().isEmpty() ? "" : "of " + String.join(", ", fault.target()));
        String until = fault.healedNanos() == null ? ", never healed" : " to " + Units.moment(fault.healedNanos());
        beginTrack(Units.moment(fault.effectNanos()) + until);
        bar(fault.effectNanos(), healedNanos(fault), "fault-interval");
        page.close().close();
    }

    /** Marks when a violation without operations, such as a crash, was seen. */
    private void sighting() {
        page.open("div", "class", "row fault impossible");
        beginRow("✗");
        page.leaf("b", ViolationHeadline.of(exhibit.check(), anomaly).name());
        beginTrack(Units.moment(toNanos));
        bar(toNanos, toNanos, "seen");
        page.close().close();
    }

    private void operation(Call call) {
        boolean culprit = exhibit.culprit().filter(call::equals).isPresent();
        page.open("details", "class", culprit ? "row impossible" : "row").open("summary");
        beginRow(call.node().isEmpty() ? "–" : call.node());
        String abridged = abridgement.operation(call.says());
        says(abridged);
        page.leaf("span", outcome(call));
        String lasted = call.completedNanos() == null
                ? ""
                : " + " + Units.duration(call.completedNanos() - call.invokedNanos());
        beginTrack(
                lacksTimes
                        ? "#" + call.index() + ", process " + call.process()
                        : Units.moment(call.invokedNanos()) + lasted);
        long to = call.completedNanos() == null ? toNanos : endNanos(call);
        bar(startNanos(call), to, "interval " + call.outcome().name().toLowerCase(Locale.ROOT));
        if (culprit) {
            lines.seenNanos(anomaly).ifPresent(nanos -> bar(nanos, nanos, "seen"));
        }
        page.close();
        if (culprit) {
            possible();
        }
        page.close();
        if (!abridged.equals(call.says())) {
            page.paragraph(call.says());
        }
        raw(call);
        page.close();
    }

    /** A long response gets a line of its own, and is not bold. */
    private void says(String says) {
        int arrow = says.length() > ONE_LINE_MAX ? says.indexOf(" → ") : -1;
        if (arrow < 0) {
            page.leaf("b", says);
        } else {
            page.leaf("b", says.substring(0, arrow)).span("response", says.substring(arrow));
        }
    }

    private static String outcome(Call call) {
        return switch (call.outcome()) {
            case OK -> call.revision() == 0 ? "" : "at revision " + call.revision();
            case FAIL -> "failed";
            case INFO -> "was not answered: it may take effect later, or never";
        };
    }

    private void possible() {
        Impossible impossible = anomaly.impossible();
        page.open("span", "class", "possible")
                .leaf(
                        "strong",
                        "✗ impossible"
                                + lines.seenNanos(anomaly)
                                        .map(nanos -> " at " + Units.moment(nanos))
                                        .orElse(""));
        if (impossible != null && impossible.possible() != null) {
            page.text(" — possible was: ")
                    .leaf("b", abridgement.sentence(impossible.possible()), "title", impossible.possible());
        }
        page.close();
    }

    private void raw(Call call) {
        List<String> raw = lines.of(anomaly, call);
        page.note(
                raw.isEmpty()
                        ? "The history does not hold operation #" + call.index() + "."
                        : "Process " + call.process() + " in " + Reports.HISTORY + ":");
        if (!raw.isEmpty()) {
            page.leaf("pre", String.join("\n", raw), "class", "scroll");
        }
    }
}
