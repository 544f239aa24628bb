package io.minos.scenarios.bench.detection;

import io.minos.scenarios.bench.detection.BugScore.ControlState;
import io.minos.scenarios.scenario.ScenarioException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What one invocation of the benchmark seeks, and which hunts that still takes. */
public final class DetectionPlan {
    /** A control gets at least this part of the time limit, however quickly its bugs were found. */
    private static final int CONTROL_SHARE = 5;
    /** A control may take so much longer than is needed, to finish its last run. */
    private static final Duration LAST_RUN_MAX = Duration.ofMinutes(5);

    private final SearchMethod method;
    private final Duration timeLimit;
    private final List<DetectionSubject> subjects = new ArrayList<>();
    /** For each bug that is sought, the title of the subject that is hunted for it. */
    private final Map<String, String> huntedOn = new LinkedHashMap<>();

    /**
     * @param given the reference node with each planted bug, and the releases
     * @param published the names of the published bugs to seek; if it is empty, all that the releases have
     * @param timeLimit for each bug
     * @throws ScenarioException no release has one of the published bugs, or two have the same version
     */
    public DetectionPlan(
            SearchMethod method, List<DetectionSubject> given, Collection<String> published, Duration timeLimit) {
        this.method = method;
        this.timeLimit = timeLimit;
        if (given.stream().anyMatch(DetectionSubject::hasPlantedBug)) {
            subjects.add(DetectionSubject.UNCHANGED_NODE);
        }
        for (DetectionSubject subject : new LinkedHashSet<>(given)) {
            if (subjects.stream().anyMatch(other -> other.title().equals(subject.title()))) {
                throw new ScenarioException(subject.title() + " is given twice; remove " + subject.target());
            }
            subjects.add(subject);
            if (subject.hasPlantedBug()) {
                huntedOn.put(subject.name(), subject.title());
            }
        }
        assign(
                subjects.stream()
                        .filter(subject -> subject.kind() == DetectionSubject.Kind.RELEASE)
                        .toList(),
                published);
    }

    /** Covers the bugs with few hunts: the release with the most bugs that are left comes next. */
    private void assign(List<DetectionSubject> releases, Collection<String> published) {
        Set<String> left = new LinkedHashSet<>(published);
        if (published.isEmpty()) {
            releases.forEach(release -> left.addAll(DetectionScores.bugsOf(release)));
        }
        while (!left.isEmpty()) {
            DetectionSubject best = releases.stream()
                    .filter(release -> !among(left, release).isEmpty())
                    .max(Comparator.comparingInt(release -> among(left, release).size()))
                    .orElseThrow(() -> new ScenarioException("no given release can show "
                            + left.iterator().next() + "; add one with --release or --releases"));
            for (String bug : among(left, best)) {
                huntedOn.put(bug, best.title());
                left.remove(bug);
            }
        }
    }

    private static List<String> among(Set<String> bugs, DetectionSubject release) {
        return DetectionScores.bugsOf(release).stream().filter(bugs::contains).toList();
    }

    SearchMethod method() {
        return method;
    }

    Duration timeLimit() {
        return timeLimit;
    }

    List<DetectionSubject> subjects() {
        return List.copyOf(subjects);
    }

    /**
     * Returns the ledgers whose hunts have to go on, in order. The unchanged node begins, since its findings are
     * discounted from all others; otherwise controls come last, when it is known how long they need.
     */
    List<HuntLedger> due(Collection<HuntLedger> all) {
        Map<String, HuntLedger> ledgers = new HashMap<>();
        all.stream()
                .filter(ledger -> ledger.method().equals(method))
                .forEach(ledger -> ledgers.put(ledger.subject().title(), ledger));
        long controlMillisMin = timeLimit.toMillis() / CONTROL_SHARE;
        Set<HuntLedger> hunts = new LinkedHashSet<>();
        Set<HuntLedger> controls = new LinkedHashSet<>();
        HuntLedger unchanged = ledgers.get(DetectionSubject.UNCHANGED_NODE.title());
        if (unchanged != null
                && subjects.contains(DetectionSubject.UNCHANGED_NODE)
                && fallsShort(unchanged, controlMillisMin)) {
            hunts.add(unchanged);
        }
        Map<String, BugScore> scores = new HashMap<>();
        new DetectionScores(method, all).all().forEach(score -> scores.put(score.bug(), score));
        huntedOn.forEach((bug, title) -> {
            BugScore score = scores.get(bug);
            HuntLedger ledger = ledgers.get(title);
            if (score == null || ledger == null) {
                throw new IllegalArgumentException("there is no ledger for " + title);
            } else if (score.found() == null && ledger.huntedMillis() < timeLimit.toMillis()) {
                hunts.add(ledger);
            } else if (score.found() != null
                    && score.control() != null
                    && !score.hasControl(ControlState.SHOWS_SYMPTOM)) {
                HuntLedger control = ledgers.get(score.control().subject());
                if (control != null
                        && fallsShort(control, Math.max(score.found().millis(), controlMillisMin))) {
                    controls.add(control);
                }
            }
        });
        hunts.addAll(controls);
        return List.copyOf(hunts);
    }

    private static boolean fallsShort(HuntLedger control, long millis) {
        return control.judgedMillis() < millis && control.huntedMillis() < millis + LAST_RUN_MAX.toMillis();
    }
}
