package io.minos.checker.judge;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.excuse.Excuse;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.SegmentEnd;
import io.minos.checker.measure.assertion.AssertionCoverage;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.rule.linear.CrossCheck;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Crash;
import io.minos.checker.verdict.Fingerprint;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.Prelude;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.verdict.Violations;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The results of one check in the segments of a long run. It keeps one example for each fingerprint. */
final class SegmentedCheck {
    private static final int EXCUSED_MAX = 1_000;
    private static final int LOGGED_MAX = 20;
    private static final int DISTINCT_MAX = 100;
    private static final int LOST_WRITES_MAX = 100;

    private final List<Anomaly> anomalies = new ArrayList<>();
    private final Map<Fingerprint, Violations> violations = new LinkedHashMap<>();
    private final List<String> excusedCrashes = new ArrayList<>();
    private final List<Map<Object, Object>> excuses = new ArrayList<>();
    /** The first result with the gravest verdict, or the last one while all are VALID. */
    private CheckResult shown;

    private int shownSegment;
    /** The first reason for an UNKNOWN, which a violation must not hide from a gate that waives it; or empty. */
    private String doubt = "";

    private final List<String> lostWrites = new ArrayList<>();
    private final AssertionCoverage assertions = new AssertionCoverage();
    private Optional<CrossCheck> crossCheck = Optional.empty();
    private long lostWriteCount;
    private boolean allProved = true;
    private final Set<CheckResult.Basis> bases = EnumSet.noneOf(CheckResult.Basis.class);
    private String gaveUp = "";
    private int alike;
    private int segments;
    private long anomalyCount;
    private long millis;

    SegmentedCheck(CheckResult first) {
        shown = first;
    }

    void add(int segment, CheckResult result) {
        int gravity = result.verdict().compareTo(shown.verdict());
        alike = gravity > 0 ? 1 : gravity == 0 ? alike + 1 : alike;
        if (segments++ == 0 || gravity > 0 || shown.verdict() == Verdict.VALID) {
            shown = result;
            shownSegment = segment;
        }
        Object unknown = result.verdict() == Verdict.UNKNOWN
                ? result.reason()
                : result.facts().get(Ruling.ALSO_UNKNOWN);
        if (unknown != null && doubt.isEmpty()) {
            doubt = "In segment " + segment + ": " + unknown;
        }
        anomalyCount += result.anomalyCount();
        millis += result.millis();
        assertions.add(result);
        CrossCheck.of(result)
                .ifPresent(next -> crossCheck =
                        Optional.of(crossCheck.map(sum -> sum.plus(next)).orElse(next)));
        allProved &= result.proved();
        result.basis().ifPresent(bases::add);
        result.whySearchGaveUp().ifPresent(why -> gaveUp = why + " in segment " + segment);
        lostWriteCount += result.lostWriteCount();
        result.lostWrites().stream()
                .limit(LOST_WRITES_MAX - lostWrites.size())
                .forEach(write -> lostWrites.add("segment " + segment + ": " + write));
        if (anomalies.isEmpty()) {
            anomalies.addAll(result.anomalies());
            result.violations()
                    .forEach(group -> violations.put(
                            group.fingerprint(), // An extent is of one segment.
                            new Violations(group.fingerprint(), group.count(), group.smallest())));
        } else {
            int before = anomalies.size();
            result.violations().forEach(group -> add(group, result.anomalies().get(group.smallest())));
            if (result.check().equals(NodeLogs.NAME)) {
                // Panics share a fingerprint whatever their cause, so one example does not stand for the others.
                List<Anomaly> examples = List.copyOf(anomalies.subList(before, anomalies.size()));
                result.anomalies().stream()
                        .filter(anomaly -> !examples.contains(anomaly))
                        .limit(Math.max(0, LOGGED_MAX - anomalies.size()))
                        .forEach(anomalies::add);
            }
        }
        // A bug that first shows in a later segment may share its fingerprint with an earlier one.
        for (Anomaly anomaly : result.anomalies()) {
            if (anomalies.size() < DISTINCT_MAX && anomalies.stream().noneMatch(listed -> isSameBug(listed, anomaly))) {
                anomalies.add(anomaly);
            }
        }
        if (result.facts().get(Excuse.FACT) instanceof Collection<?> granted) {
            granted.stream()
                    .filter(Map.class::isInstance)
                    .limit(EXCUSED_MAX - excuses.size())
                    .forEach(excuse -> {
                        Map<Object, Object> fields = new LinkedHashMap<>((Map<?, ?>) excuse);
                        fields.put(SegmentEnd.SEGMENT, segment);
                        excuses.add(fields);
                    });
        }
        if (result.facts().get(NodeLogs.EXCUSED) instanceof Collection<?> crashes
                && result.check().equals(NodeLogs.NAME)) {
            crashes.stream()
                    .limit(EXCUSED_MAX - excusedCrashes.size())
                    .forEach(crash -> excusedCrashes.add("segment " + segment + ": " + crash));
        }
    }

    private static Optional<List<?>> relaxations(Anomaly anomaly) {
        return Optional.ofNullable(anomaly.prelude())
                .map(Prelude::origin)
                .map(origin -> List.of(
                        origin.name(),
                        origin.relaxations(),
                        origin.explanations().stream().limit(1).toList()));
    }

    private static boolean isSameBug(Anomaly one, Anomaly other) {
        return one.kind().equals(other.kind())
                && Objects.equals(one.shape(), other.shape())
                && Objects.equals(one.looksLike(), other.looksLike())
                && relaxations(one).equals(relaxations(other))
                && Optional.ofNullable(one.crash())
                        .map(Crash::frame)
                        .equals(Optional.ofNullable(other.crash()).map(Crash::frame))
                && Optional.ofNullable(one.impossible())
                        .map(Impossible::symptom)
                        .equals(Optional.ofNullable(other.impossible()).map(Impossible::symptom))
                && (!one.operations().isEmpty()
                        || one.kind().equals(NodeLogs.STACK_TRACE)
                        || NodeLogs.withoutNumbers(one.summary()).equals(NodeLogs.withoutNumbers(other.summary())));
    }

    private void add(Violations group, Anomaly example) {
        Violations known = violations.get(group.fingerprint());
        if (known == null) {
            anomalies.add(example);
        }
        violations.put(
                group.fingerprint(),
                known == null
                        ? new Violations(group.fingerprint(), group.count(), anomalies.size() - 1)
                        : new Violations(group.fingerprint(), known.count() + group.count(), known.smallest()));
    }

    CheckResult result() {
        Map<String, Object> facts = new LinkedHashMap<>(Map.of(SegmentEnd.SEGMENTS, segments));
        facts.putAll(assertions.facts());
        crossCheck.ifPresent(sum -> facts.putAll(sum.facts()));
        if (!excuses.isEmpty()) {
            facts.put(Excuse.FACT, List.copyOf(excuses));
        }
        if (!excusedCrashes.isEmpty()) {
            facts.put(NodeLogs.EXCUSED, List.copyOf(excusedCrashes));
        }
        if (shown.verdict() == Verdict.INVALID && !doubt.isEmpty()) {
            facts.put(Ruling.ALSO_UNKNOWN, doubt);
        }
        if (lostWriteCount > 0) {
            facts.put(Ruling.LOST_WRITE_COUNT, lostWriteCount);
            facts.put(Ruling.LOST_WRITES, List.copyOf(lostWrites));
        }
        if (shown.verdict() == Verdict.VALID) {
            facts.put(Ruling.PASSED, allProved ? Ruling.PROVED : Ruling.NO_ANOMALY_FOUND);
            if (!gaveUp.isEmpty()) facts.put(CheckResult.SEARCH_GAVE_UP, gaveUp);
        }
        String reason = shown.verdict() == Verdict.VALID
                ? "held in " + Quantity.of(segments, "segment") + "; in the last: " + shown.reason()
                : "In segment " + shownSegment + (alike == 1 ? "" : " and " + (alike - 1) + " more") + ": "
                        + shown.reason();
        var whole = new CheckResult(
                shown.check(),
                shown.promise(),
                shown.verdict(),
                reason,
                anomalies,
                anomalyCount,
                List.copyOf(violations.values()),
                facts,
                millis);
        return bases.size() == 1 ? whole.resting(bases.iterator().next()) : whole;
    }
}
