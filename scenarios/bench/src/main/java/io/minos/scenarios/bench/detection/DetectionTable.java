package io.minos.scenarios.bench.detection;

import io.minos.checker.history.Quantity;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Verdict;
import io.minos.scenarios.bench.detection.BugScore.ControlHunt;
import io.minos.scenarios.bench.detection.BugScore.ControlState;
import io.minos.scenarios.bench.detection.BugScore.FirstFinding;
import io.minos.scenarios.bench.detection.BugScore.MissedHunt;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The benchmark's result. As it stands it is {@code detection.json}; it also renders as text and as Markdown. */
record DetectionTable(int formatVersion, List<BugScore> bugs, List<HuntTotals> hunts) {
    private static final List<String> HEADINGS =
            List.of("bug", "group", "method", "minutes", "runs", "check", "control", "remarks");
    private static final List<String> GROUPS = Arrays.stream(DetectionSubject.Kind.values())
            .map(kind -> kind.group)
            .toList();

    /** @param unexplained violations that no planted or known bug accounts for, each with its first run */
    record HuntTotals(
            String method,
            String subject,
            long millis,
            int runs,
            long invalid,
            long unknown,
            Map<String, String> unexplained,
            String problem) {}

    static DetectionTable of(Collection<HuntLedger> ledgers) {
        List<BugScore> bugs = ledgers.stream()
                .map(HuntLedger::method)
                .distinct()
                .flatMap(method -> new DetectionScores(method, ledgers).all().stream())
                .sorted(Comparator.comparingInt((BugScore score) -> GROUPS.indexOf(score.group()))
                        .thenComparing(BugScore::bug)
                        .thenComparing(BugScore::method))
                .toList();
        return new DetectionTable(
                1, bugs, ledgers.stream().map(DetectionTable::totals).toList());
    }

    private static HuntTotals totals(HuntLedger ledger) {
        Map<String, String> unexplained = new LinkedHashMap<>();
        for (ObservedRun run : ledger.subject().hasPlantedBug() ? List.<ObservedRun>of() : ledger.runs()) {
            run.unexplained().stream()
                    .map(Fingerprint::toString)
                    .forEach(what -> unexplained.putIfAbsent(what, run.directory()));
        }
        return new HuntTotals(
                ledger.method().title(),
                ledger.subject().title(),
                ledger.huntedMillis(),
                ledger.runs().size(),
                count(ledger, Verdict.INVALID),
                count(ledger, Verdict.UNKNOWN),
                unexplained,
                ledger.problem());
    }

    private static long count(HuntLedger ledger, Verdict verdict) {
        return ledger.runs().stream().filter(run -> run.verdict() == verdict).count();
    }

    List<String> consoleLines() {
        List<List<String>> rows = Stream.concat(
                        Stream.of(HEADINGS), bugs.stream().map(DetectionTable::cells))
                .toList();
        int[] widths = IntStream.range(0, HEADINGS.size())
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElseThrow())
                .toArray();
        List<String> lines = new ArrayList<>();
        for (List<String> row : rows) {
            lines.add(IntStream.range(0, row.size())
                    .mapToObj(
                            i -> row.get(i) + " ".repeat(widths[i] - row.get(i).length()))
                    .collect(Collectors.joining("  "))
                    .stripTrailing());
        }
        lines.add("");
        lines.addAll(summary());
        return lines;
    }

    String markdown() {
        StringBuilder text = new StringBuilder("# Track record\n\n| " + String.join(" | ", HEADINGS) + " |\n");
        text.append("|---".repeat(HEADINGS.size())).append("|\n");
        bugs.forEach(score -> text.append(
                cells(score).stream().map(DetectionTable::escaped).collect(Collectors.joining(" | ", "| ", " |\n"))));
        text.append('\n');
        summary().forEach(line -> text.append("- ").append(escaped(line)).append('\n'));
        return text.toString();
    }

    private static String escaped(String text) {
        return text.replaceAll("\\p{Cntrl}", " ").replaceAll("[\\\\`*_\\[\\]<>|&~]", "\\\\$0");
    }

    private static List<String> cells(BugScore score) {
        FirstFinding found = score.found();
        boolean isPublished = score.group().equals(DetectionSubject.Kind.RELEASE.group);
        List<String> remarks = new ArrayList<>();
        if (found != null && isPublished) {
            remarks.add("found in " + found.subject());
        }
        if (isPublished) {
            score.missed()
                    .forEach(miss -> remarks.add("not in " + minutes(miss.millis()) + " min of " + miss.subject()));
        }
        if (score.apart() != null && (found == null || score.apart().millis() < found.millis())) {
            remarks.add("by " + score.apart().check() + " after "
                    + minutes(score.apart().millis()) + " min, which does not count");
        }
        List<String> result = found != null
                ? List.of(
                        minutes(found.millis()),
                        Integer.toString(found.runs()),
                        found.check(),
                        control(score.control()))
                : score.missed().stream()
                        .max(Comparator.comparingLong(MissedHunt::millis))
                        .map(miss -> List.of("> " + minutes(miss.millis()), "> " + miss.runs(), "not found", ""))
                        .orElse(List.of("", "", "not hunted", ""));
        return Stream.of(
                        List.of(score.bug(), score.group(), score.method()),
                        result,
                        List.of(String.join("; ", remarks)))
                .flatMap(List::stream)
                .toList();
    }

    private static String control(@Nullable ControlHunt control) {
        if (control == null) {
            return "no fixed release given";
        }
        String extent = minutes(control.millis()) + " min, " + Quantity.of(control.runs(), "run");
        return control.subject()
                + switch (control.state()) {
                    case CLEAN -> ": clean in " + extent;
                    case INCOMPLETE -> ": incomplete, " + extent;
                    case SHOWS_SYMPTOM -> ": SHOWS IT TOO";
                };
    }

    private static String notHunted(List<BugScore> scores) {
        long count = scores.stream()
                .filter(score -> score.found() == null && score.missed().isEmpty())
                .count();
        return count == 0 ? "" : " Not hunted yet: " + count + ".";
    }

    private List<String> summary() {
        List<String> lines = new ArrayList<>();
        bugs.stream()
                .collect(Collectors.groupingBy(
                        score -> score.group() + ", " + score.method(), LinkedHashMap::new, Collectors.toList()))
                .forEach((title, scores) -> lines.add(
                        title + ": " + scores.stream().filter(BugScore::counts).count() + " of "
                                + scores.size() + " found, "
                                + scores.stream()
                                        .filter(score -> score.hasControl(ControlState.CLEAN))
                                        .count()
                                + " with a clean control." + notHunted(scores)));
        for (BugScore score : bugs) {
            if (score.control() != null && score.control().run() != null) {
                lines.add(score.bug() + " does not count: " + score.control().run() + " has its symptom too.");
            }
        }
        for (HuntTotals hunt : hunts) {
            String title = hunt.subject() + ", " + hunt.method();
            hunt.unexplained()
                    .forEach((what, run) -> lines.add(title + ": no known bug explains " + what + " in " + run + "."));
            if (!hunt.problem().isEmpty()) {
                lines.add(title + ": given up, because " + hunt.problem());
            }
        }
        return lines;
    }

    static String minutes(long millis) {
        return String.format(Locale.ROOT, "%.1f", millis / 60_000.0);
    }
}
