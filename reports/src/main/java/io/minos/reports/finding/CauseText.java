package io.minos.reports.finding;

import io.minos.checker.measure.logs.Clue;
import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Judgement.FaultRecord;
import io.minos.checker.verdict.Origin;
import io.minos.reports.document.Markup;
import io.minos.reports.plot.Units;
import io.minos.reports.text.Sighting;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says how far a finding goes, and under which circumstances one of its violations arose. */
public final class CauseText {
    private static final int FAULTS_MAX = 4;

    private final Judgement judgement;
    private final AnomalyGroup finding;
    private final Origin origin;

    CauseText(Judgement judgement, AnomalyGroup finding, Origin origin) {
        this.judgement = judgement;
        this.finding = finding;
        this.origin = origin;
    }

    /** Returns "335 of 971 acknowledged messages were lost; …", if the finding loses writes. */
    public Optional<String> extent() {
        return finding.extent().map(loss -> {
            String noun = switch (loss.operation()) {
                case "send", "enqueue", "broadcast" -> "message";
                case "add" -> "addition";
                default -> "write";
            };
            String during = Optional.ofNullable(loss.fault())
                    .flatMap(this::fault)
                    .filter(any -> loss.node() != null && !loss.node().isEmpty())
                    .map(fault -> "; " + loss.node() + " acknowledged "
                            + (loss.lost() == 1 ? "it" : Units.count(loss.duringFault()) + " of them") + " while "
                            + Sighting.hit(judgement, fault))
                    .orElse("");
            return (loss.complete() ? "" : "At least ") + Units.count(loss.lost()) + " of "
                    + Units.count(loss.acknowledged(), "acknowledged " + noun) + (loss.lost() == 1 ? " was" : " were")
                    + " lost" + during + ".";
        });
    }

    /** Returns sentences about the span. Only an experiment can make one of its faults a cause. */
    private String span() {
        Origin onset = finding.onset().orElse(origin);
        if (judgement.injectedFaults().stream().allMatch(fault -> fault.injectedNanos() > onset.wrongNanos())) {
            return onset.equals(origin)
                    ? "No fault had been injected when it first showed."
                    : "The finding first showed at " + Units.moment(onset.wrongNanos())
                            + ", before any fault. This violation showed at " + Units.moment(origin.wrongNanos()) + ".";
        }
        return (onset.wrongNanos() < origin.rightNanos()
                        ? "The finding first showed at " + Units.moment(onset.wrongNanos()) + ". "
                        : "")
                + "This violation arose "
                + (origin.rightNanos() == 0 ? "before " : "between " + Units.moment(origin.rightNanos()) + " and ")
                + Units.moment(origin.wrongNanos())
                + (origin.suspects().isEmpty()
                        ? ", with no fault in force." + lastFault()
                        : effective().isEmpty() ? "." : ". The faults in that time, which need not be the cause:");
    }

    /** Damage may show long after its cause. */
    private String lastFault() {
        return judgement.injectedFaults().stream()
                .filter(fault -> fault.effective() && fault.effectNanos() <= origin.wrongNanos())
                .max(Comparator.comparingLong(FaultRecord::effectNanos))
                .map(fault -> " Before that, " + words(fault) + ".")
                .orElse("");
    }

    private List<Origin.Suspect> effective() {
        return origin.suspects().stream()
                .filter(one -> fault(one.fault()).map(Sighting::mayMatter).orElse(true))
                .toList();
    }

    /** Returns a clause for each of a few faults of the span, and one that counts the others. */
    private List<String> suspects() {
        if (!span().endsWith(":")) return List.of();
        // The clues of a crash list the files of its own node.
        boolean listsFiles = ClueText.of(
                        judgement, finding.head().check(), finding.head().anomaly())
                .about(Clue.Topic.FILES)
                .clues()
                .isEmpty();
        List<Origin.Suspect> shown = shown(effective());
        List<String> clauses = new ArrayList<>();
        for (Origin.Suspect one : shown) {
            clauses.add(fault(one.fault()).map(this::words).orElse(one.fault())
                    + (one.dropped().isEmpty() || !listsFiles
                            ? ""
                            : ", which dropped " + String.join(", ", one.dropped())));
        }
        List<Origin.Suspect> others =
                effective().stream().filter(one -> !shown.contains(one)).toList();
        if (!others.isEmpty()) {
            clauses.add(others.stream()
                    .collect(Collectors.groupingBy(this::kind, TreeMap::new, Collectors.counting()))
                    .entrySet()
                    .stream()
                    .map(kind -> Units.count(kind.getValue()) + " × " + kind.getKey())
                    .collect(Collectors.joining(", ", "and " + Units.count(others.size(), "other fault") + " (", ")")));
        }
        return clauses;
    }

    /** Prefers the last fault of each kind, so that frequent faults do not hide a rare one. */
    private List<Origin.Suspect> shown(List<Origin.Suspect> all) {
        List<Origin.Suspect> lastFirst = new ArrayList<>(all);
        Collections.reverse(lastFirst);
        Map<String, Origin.Suspect> lastOfKind = new LinkedHashMap<>();
        lastFirst.forEach(one -> lastOfKind.putIfAbsent(kind(one), one));
        List<Origin.Suspect> chosen = Stream.concat(lastOfKind.values().stream(), lastFirst.stream())
                .distinct()
                .limit(FAULTS_MAX)
                .toList();
        return all.stream().filter(chosen::contains).toList();
    }

    private String kind(Origin.Suspect suspect) {
        return fault(suspect.fault()).map(FaultRecord::kind).orElse("unknown");
    }

    private String origin() {
        return span() + (suspects().isEmpty() ? "" : " " + String.join("; ", suspects()) + ".");
    }

    /** Writes the span, and several suspects as a list. */
    public void writeOrigin(Markup page) {
        List<String> suspects = suspects();
        page.styled("seen", suspects.size() < 2 ? origin() : span());
        if (suspects.size() > 1) page.list("suspects", suspects);
    }

    private String words(FaultRecord fault) {
        // A client may feel a fault before the nemesis has its evidence.
        long nanos = fault.effectNanos() <= origin.wrongNanos() ? fault.effectNanos() : fault.injectedNanos();
        return "at " + Units.moment(nanos)
                + PlayedEpisode.in(judgement.run()).stream()
                        .filter(one ->
                                one.beganNanos() <= fault.injectedNanos() && fault.injectedNanos() <= one.endedNanos())
                        .findFirst()
                        .map(episode -> ", in the episode “" + episode.name() + "”")
                        .orElse("")
                + ", " + Sighting.hit(judgement, fault);
    }

    private Optional<FaultRecord> fault(String id) {
        return judgement.faults().stream()
                .filter(fault -> fault.id().equals(id))
                .findFirst();
    }

    /** Returns the extent, and the origin if the run has faults. */
    public List<String> sentences() {
        return Stream.concat(extent().stream(), judgement.faults().isEmpty() ? Stream.empty() : Stream.of(origin()))
                .toList();
    }
}
