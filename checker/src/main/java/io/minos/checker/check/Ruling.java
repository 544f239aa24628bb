package io.minos.checker.check;

import io.minos.checker.check.excuse.UnexcusedExamples;
import io.minos.checker.check.origin.LostWrites;
import io.minos.checker.history.Action;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.RunHeader;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.AnomalyKind;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Extent;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Impasse;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.verdict.Violations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A result in the making: anomalies make it INVALID, else doubts make it UNKNOWN, else it is VALID. */
public final class Ruling {
    /** The fact of a check whose budget ran out. */
    public static final String UNFINISHED = "unfinished";

    /** The fact of a check with a doubt that a longer load would remove. The load of a run then goes on. */
    public static final String TOO_LITTLE_LOAD = "tooLittleLoad";
    /** The fact of an INVALID result with the reason for which it would be UNKNOWN without its violations. */
    public static final String ALSO_UNKNOWN = "alsoUnknown";

    /** The fact of a VALID result that says how it passed: {@link #PROVED} or {@link #NO_ANOMALY_FOUND}. */
    public static final String PASSED = "passed";
    public static final String PROVED = "proved";
    public static final String NO_ANOMALY_FOUND = "no anomaly found";
    /** The fact with the first of the writes that faults must have undone, each in words. */
    public static final String LOST_WRITES = "lostWrites";
    /** The fact with the number of all writes that faults must have undone. */
    public static final String LOST_WRITE_COUNT = "lostWriteCount";
    private static final int LOST_WRITES_SHOWN_MAX = 100;
    private static final int ANOMALIES_MAX = 20;
    private static final int DOUBTS_SHOWN_MAX = 3;
    private static final Comparator<Anomaly> BEST_EXAMPLE = Comparator.comparing(Anomaly::onProbeKey).thenComparing(Ruling::lacksPremises)
            .thenComparingInt(anomaly -> anomaly.operations().size())
            // Of equally small examples, the earliest is the nearest to the cause.
            .thenComparingLong(anomaly -> anomaly.operations().stream().reduce(0L, Math::max))
            .thenComparingLong(anomaly -> anomaly.operations().stream().reduce(Long.MAX_VALUE, Math::min));

    private final String check;
    private final String promise;
    private final History history;
    private final List<Anomaly> anomalies = new ArrayList<>();
    private final Map<Fingerprint, Alike> alike = new LinkedHashMap<>();
    private final VariedExamples varied = new VariedExamples();
    private final Set<String> doubts = new LinkedHashSet<>();
    private final Set<String> suspicions = new LinkedHashSet<>();
    private final Map<String, Object> facts = new LinkedHashMap<>();
    private final Set<Long> lostWrites = new TreeSet<>();
    private @Nullable String passed;
    private long anomalyCount;
    /** Null until there is an anomaly. */
    private @Nullable UnexcusedExamples unexcused;

    /** A counterexample that was not shrunk lists only what could not come next, so it looks smaller than any that was. */
    private static boolean lacksPremises(Anomaly anomaly) {
        Impasse impasse = anomaly.impasse();
        return impasse != null && !impasse.parts().stream().map(Impasse.Part::operation).toList().containsAll(impasse.order());
    }

    /** Anomalies of one fingerprint. */
    private static final class Alike {
        private long count;
        private @Nullable Anomaly smallest;
        private final LostWrites lost = new LostWrites();
        /** That of an included result, which has counted more anomalies than it lists. */
        private @Nullable Extent included;

        void add(Anomaly anomaly, History history) {
            lost.add(anomaly, history);
            count++;
            if (smallest == null || BEST_EXAMPLE.compare(anomaly, smallest) < 0) smallest = anomaly;
        }
    }

    public Ruling(String check, String promise, History history) {
        this.check = check;
        this.promise = promise;
        this.history = history;
    }

    public void anomaly(Anomaly anomaly) {
        anomalyCount++;
        Anomaly known = Culprits.withSymptom(withProbeKey(anomaly.impossible() == null ? anomaly.with(Culprits.of(anomaly, history)) : anomaly), history);
        alike.computeIfAbsent(Culprits.fingerprint(check, known, history), absent -> new Alike()).add(known, history);
        if (unexcused == null) {
            unexcused = new UnexcusedExamples(history);
        }
        unexcused.offer(known);
        varied.offer(known);
        int at = anomalies.size();
        while (at > 0 && !known.onProbeKey() && anomalies.get(at - 1).onProbeKey()) at--;
        anomalies.add(at, known);
        if (anomalies.size() > ANOMALIES_MAX) anomalies.remove(ANOMALIES_MAX);
    }

    /** An anomaly about revisions names no key, although the response that shows it may be to a probe. */
    private Anomaly withProbeKey(Anomaly anomaly) {
        Impossible impossible = anomaly.impossible();
        if (anomaly.key() != null || impossible == null) return anomaly;
        Action action = history.operation(impossible.operation()).map(Operation::action).orElse(null);
        return action instanceof Action.OfKey one && one.key().startsWith(Anomaly.PROBE_PREFIX) ? anomaly.about(one.key()) : anomaly;
    }

    /** @param operations the indices of their invocations, in any order */
    public void anomaly(String kind, String summary, @Nullable String key, List<Long> operations, List<String> steps) {
        anomaly(new Anomaly(kind, summary, key, List.copyOf(new TreeSet<>(operations)), steps));
    }

    /** @param operations that show it, each by itself */
    public void anomaly(String kind, String summary, @Nullable String key, Operation... operations) {
        anomaly(kind, summary, key, Stream.of(operations).map(Operation::index).toList(), Stream.of(operations).map(operation -> operation.describe() + ".").toList());
    }

    /** Adds an anomaly of a kind that the check states itself, with the operations that show it. */
    public void anomaly(AnomalyKind kind, String summary, @Nullable String key, Operation... operations) {
        anomaly(new Anomaly(kind, summary, key, Stream.of(operations).map(Operation::index).distinct().sorted().toList(),
                Stream.of(operations).map(operation -> operation.describe() + ".").toList()));
    }

    /** @param impossible what of it cannot be, where more is known than that the last of the operations is wrong */
    public void anomaly(String kind, String summary, @Nullable String key, List<Long> operations, List<String> steps, Impossible impossible) {
        anomaly(new Anomaly(kind, summary, key, List.copyOf(new TreeSet<>(operations)), steps).with(impossible));
    }

    /** Adds the anomalies of a part of the check that has its own result, and whether that part was finished. */
    public void include(CheckResult part) {
        Map<Fingerprint, Long> before = new LinkedHashMap<>();
        alike.forEach((fingerprint, each) -> before.put(fingerprint, each.count));
        part.anomalies().forEach(this::anomaly);
        for (Violations group : part.violations()) {
            var own = new Fingerprint(check, group.fingerprint().operation(), group.fingerprint().what());
            Alike each = alike.get(own);
            if (each == null) continue;
            each.count = before.getOrDefault(own, 0L) + group.count();
            each.included = before.containsKey(own) ? null : group.extent();
        }
        anomalyCount += part.anomalyCount() - part.anomalies().size();
        part.whySearchGaveUp().ifPresent(this::searchGaveUp);
        if (part.facts().get(UNFINISHED) instanceof String reason) {
            unfinished(reason);
        }
    }

    /** Something that keeps the promise from being judged. */
    public void doubt(String reason) {
        doubts.add(reason);
    }

    /** A doubt about something that the store did, and that may be a bug. Other runs that pass do not outweigh it. */
    public void suspect(String reason) {
        doubt(reason);
        if (suspicions.size() < ANOMALIES_MAX && suspicions.add(reason)) {
            fact(CheckResult.TO_CONFIRM, List.copyOf(suspicions));
        }
    }

    /** A doubt that a longer load would remove. A sweep asks that of its recorded run, and not of each crash state. */
    public void tooLittleLoad(String reason) {
        if (RunHeader.isCrashState(history)) return;
        doubt(reason);
        fact(TOO_LITTLE_LOAD, true);
    }

    /** States that a verifier has replayed an order, or that the guarantee was compared in full, for a part or all. */
    public void proved() {
        if (passed == null) passed = PROVED;
    }

    /** States that some part was only searched for anomalies, which outweighs the proofs of other parts. */
    public void noAnomalyFound() {
        passed = NO_ANOMALY_FOUND;
    }

    /** States that a search ended without a decision, so that the check passes only if the certificate proves it. */
    public void searchGaveUp(String reason) {
        fact(CheckResult.SEARCH_GAVE_UP, reason);
        noAnomalyFound();
    }

    /**
     * States that the explanation of the history has faults undo these writes, which the guarantees allow.
     *
     * @param writes the indices of their invocations
     */
    public void lost(Collection<Long> writes) {
        lostWrites.addAll(writes);
    }

    public boolean hasAnomalies() {
        return anomalyCount > 0;
    }

    /** A doubt that more time or memory might have removed. */
    public void unfinished(String reason) {
        doubt(reason);
        fact(UNFINISHED, reason);
    }

    public void fact(String name, Object value) {
        facts.put(name, value);
    }

    /** @param whenValid the reason of a VALID */
    public CheckResult result(String whenValid) {
        if (!lostWrites.isEmpty()) {
            fact(LOST_WRITE_COUNT, lostWrites.size());
            fact(LOST_WRITES, lostWrites.stream().limit(LOST_WRITES_SHOWN_MAX)
                    .map(index -> history.operation(index).map(Operation::describe).orElse("#" + index)).toList());
        }
        if (anomalyCount > 0) {
            String more = anomalyCount == 1 ? "" : " (and " + (anomalyCount - 1) + " more)";
            String reason = anomalies.get(0).summary() + more;
            List<Violations> violations = violations();
            if (!doubts.isEmpty()) fact(ALSO_UNKNOWN, shownDoubts());
            return new CheckResult(check, promise, Verdict.INVALID, reason, anomalies, anomalyCount, violations, facts, 0);
        }
        if (!doubts.isEmpty()) return new CheckResult(check, promise, Verdict.UNKNOWN, shownDoubts(), List.of(), 0, facts, 0);
        if (passed != null) fact(PASSED, passed);
        return new CheckResult(check, promise, Verdict.VALID, whenValid, List.of(), 0, facts, 0);
    }

    /** Returns an INVALID result with the fact {@link #ALSO_UNKNOWN}, which keeps its reason if it has one already. */
    static CheckResult alsoUnknown(CheckResult invalid, String reason) {
        Map<String, Object> facts = new LinkedHashMap<>(invalid.facts());
        facts.putIfAbsent(ALSO_UNKNOWN, reason);
        return new CheckResult(invalid.check(), invalid.promise(), invalid.verdict(), invalid.reason(), invalid.anomalies(),
                invalid.anomalyCount(), invalid.violations(), facts, invalid.millis());
    }

    private String shownDoubts() {
        String more = doubts.size() > DOUBTS_SHOWN_MAX ? "; and " + (doubts.size() - DOUBTS_SHOWN_MAX) + " more" : "";
        return String.join("; ", doubts.stream().limit(DOUBTS_SHOWN_MAX).toList()) + more;
    }

    /** Sees to it that the smallest of each fingerprint, the {@link UnexcusedExamples} and some {@link VariedExamples} are listed, in place of the last anomalies. */
    private List<Violations> violations() {
        List<Violations> violations = new ArrayList<>();
        List<Anomaly> required = Stream.concat(alike.values().stream().map(each -> Objects.requireNonNull(each.smallest)),
                Objects.requireNonNull(unexcused).examples().stream()).distinct().toList();
        List<Anomaly> needed = Stream.of(required, anomalies.subList(0, 1), varied.examples()).flatMap(List::stream).distinct()
                .limit(Math.max(ANOMALIES_MAX, required.size())).toList();
        List<Anomaly> missing = needed.stream().filter(each -> !anomalies.contains(each)).toList();
        for (int i = anomalies.size() - 1; i > 0 && anomalies.size() + missing.size() > ANOMALIES_MAX; i--) {
            if (!needed.contains(anomalies.get(i))) anomalies.remove(i);
        }
        anomalies.addAll(missing);
        alike.forEach((fingerprint, each) -> violations.add(new Violations(fingerprint, each.count, anomalies.indexOf(each.smallest),
                each.included != null ? each.included : each.lost.extent(history))));
        return violations;
    }
}
