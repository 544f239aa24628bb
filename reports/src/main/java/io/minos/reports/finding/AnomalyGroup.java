package io.minos.reports.finding;

import io.minos.checker.finding.relaxation.Relaxation;
import io.minos.checker.history.F;
import io.minos.checker.measure.logs.NodeLogs;
import io.minos.checker.verdict.Extent;
import io.minos.checker.verdict.Origin;
import io.minos.checker.verdict.Violations;
import io.minos.reports.document.Markup;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Anomalies that belong together: those of one symptom, or of one finding.
 *
 * @param members at least one, the gravest first
 */
record AnomalyGroup(List<ListedAnomaly> members) {
    static final String LOSS = "lost-write";
    /** Two checks see one event within this time. */
    private static final long NEAR_NANOS = Duration.ofSeconds(2).toNanos();

    /** Returns the file whose lost data has caused its crash; empty if none is known. */
    String file() {
        return members.stream()
                .map(each -> CrashText.file(each.anomaly()))
                .filter(file -> !file.isEmpty())
                .findFirst()
                .orElse("");
    }

    ListedAnomaly head() {
        return members.get(0);
    }

    AnomalyGroup and(AnomalyGroup other) {
        return new AnomalyGroup(
                Stream.concat(members.stream(), other.members.stream()).toList());
    }

    Stream<Origin> origins() {
        return members.stream().flatMap(each -> each.origin().stream());
    }

    /** Returns the origin of what was wrong first. The later anomalies may only show that the damage has stayed. */
    Optional<Origin> onset() {
        return origins().min(Comparator.comparingLong(Origin::wrongNanos).thenComparingLong(Origin::rightNanos));
    }

    /** Returns the largest loss that a check has counted. */
    Optional<Extent> extent() {
        return members.stream()
                .flatMap(each -> each.check().violations().stream()
                        .filter(counted -> counted.fingerprint().equals(each.fingerprint())))
                .map(Violations::extent)
                .filter(Objects::nonNull)
                .max(Comparator.comparing(Extent::complete).thenComparingLong(Extent::lost));
    }

    /** Returns the operations that went wrong, in the order in which they did. */
    List<String> operations() {
        return origins()
                .sorted(Comparator.comparingLong(Origin::wrongNanos))
                .map(Origin::operation)
                .map(name -> name.equals(F.FINAL_READ) || name.equals(F.RANGE)
                        ? F.READ
                        : Markup.visible(name).strip())
                .filter(name -> !name.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns whether a symptom belongs to this finding. What a search has named is no consequence of another name. */
    boolean explains(AnomalyGroup symptom, List<ListedAnomaly> all) {
        ListedAnomaly other = symptom.head();
        if (head().anomaly().crash() != null && other.anomaly().crash() != null) {
            return members.stream()
                            .map(ListedAnomaly::anomaly)
                            .map(CrashText::identity)
                            .anyMatch(CrashText.identity(other.anomaly())::equals)
                    && (head().anomaly().looksLike() != null
                            || file().isEmpty()
                            || symptom.file().isEmpty()
                            || file().equals(symptom.file()));
        }
        if (head().anomaly().looksLike() != null
                || onset().isEmpty()
                || symptom.onset().isEmpty()) {
            return mayExplain(symptom, all);
        }
        if (other.cause().equals(head().cause())) return true;
        if (symptom.members.stream().allMatch(ListedAnomaly::isUnnamedConsequence)) {
            return Relaxation.isName(head().cause()) && !other.rule().damages();
        }
        boolean isOwnDamage = other.rule().damages()
                && !other.isAmong(head().rule().explains())
                && members.stream().noneMatch(each -> each.rule().lasts());
        long seenNanos = symptom.onset().orElseThrow().wrongNanos();
        return other.relaxations().isEmpty()
                && !isOwnDamage
                && mayExplain(symptom, all)
                && origins().anyMatch(own -> own.suspects().isEmpty() || own.rightNanos() - NEAR_NANOS <= seenNanos);
    }

    /** Returns whether {@code causes.txt} allows it, by which the first baselines grouped all anomalies. */
    boolean mayExplain(AnomalyGroup symptom, List<ListedAnomaly> all) {
        ListedAnomaly head = head();
        // A known bug is folded away, so it only takes what another kind of anomaly shows of the same moments.
        List<ListedAnomaly> named = members.stream()
                .filter(each -> each.anomaly().looksLike() != null)
                .toList();
        return symptom.members.stream()
                .allMatch(each -> (each.released().equals(head.released()) || mayFollow(each, all))
                        && (named.isEmpty()
                                || (each.rule().rank() >= head.rule().rank()
                                        && (head.isCrash()
                                                ? each.isCrash() || each.kind().endsWith(NodeLogs.STACK_TRACE)
                                                : named.stream().anyMatch(own -> coincide(own, each))
                                                        && named.stream()
                                                                .noneMatch(own -> own.kind()
                                                                        .equals(each.kind()))))));
    }

    private static boolean coincide(ListedAnomaly one, ListedAnomaly other) {
        return one.seenNanos() != ListedAnomaly.NO_TIME && Math.abs(one.seenNanos() - other.seenNanos()) <= NEAR_NANOS;
    }

    private boolean mayFollow(ListedAnomaly other, List<ListedAnomaly> all) {
        CauseRule rule = head().rule();
        return other.isAmong(rule.explains())
                || (rule.damages()
                        && (CauseRule.isOfData(other.kind())
                                || members.stream()
                                        .anyMatch(own -> own.rule().damages()
                                                && own.check().equals(other.check()))
                                || (CauseRule.isDerived(other.kind())
                                        && all.stream()
                                                .anyMatch(damage -> CauseRule.isOfData(damage.kind())
                                                        && damage.seenNanos() - NEAR_NANOS <= other.seenNanos()))));
    }
}
