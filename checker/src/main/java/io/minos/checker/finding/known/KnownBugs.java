package io.minos.checker.finding.known;

import io.minos.checker.check.profile.BugDescription;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.History;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import io.minos.checker.verdict.KnownBug;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The bugs that a store's profile documents. A judgement names the one that an anomaly looks like, so that readers can
 * tell it from a new bug. That changes no verdict: the guarantee was violated, whether the bug is known or not.
 */
public final class KnownBugs {
    private static final String NODE_LOGS = "node-logs";
    private static final String RECOVERY = "recovery";
    private static final Set<String> DIVERGENCE = Set.of("revision/shared", "convergence/diverged", "hash/diverged");

    /** The store's bugs in all versions. */
    private final List<BugDescription> documented;
    /** The first that fits is named. */
    private final List<BugDescription> rows;

    private KnownBugs(List<BugDescription> documented, Predicate<BugDescription> isPresent) {
        this.documented = documented;
        this.rows = documented.stream().filter(isPresent).toList();
    }

    /** Of a built-in store in one version; none if the version is not known, or is none. */
    public static KnownBugs of(String store, String version) {
        return of(store, List.of(version));
    }

    /** Of a store that was upgraded meanwhile: those that any of its versions has. */
    public static KnownBugs of(String store, Collection<String> versions) {
        return among(documented(store), versions);
    }

    /** Returns those of a profile's bugs that any of these versions has. Only Minos's own modules call this. */
    public static KnownBugs among(List<BugDescription> documented, Collection<String> versions) {
        return new KnownBugs(documented, row -> versions.stream().anyMatch(row::isIn));
    }

    private static List<BugDescription> documented(String store) {
        return StoreProfile.bundled(store)
                .map(profile -> profile.knownBugs(store))
                .orElse(List.of());
    }

    /** Returns the names of these bugs, such as "etcd issue 18667". */
    public List<String> names() {
        return rows.stream().map(row -> row.bug().name()).distinct().toList();
    }

    /**
     * Returns the published ones that a report can name. Of two bugs that show in the same way, it always names the
     * first.
     */
    public List<KnownBug> distinguishable() {
        return rows.stream()
                .filter(row -> isPublished(row)
                        && lookingLike(row).findFirst().orElseThrow().equals(row))
                .map(row -> row.bug())
                .toList();
    }

    /** A benchmark must not score Minos by the bugs that it has found itself, which have no link. */
    private static boolean isPublished(BugDescription row) {
        return !row.bug().link().isEmpty();
    }

    /** Returns whether none of these bugs is the one of this name, or shows in the same way. */
    public boolean isFreeOf(String name) {
        return documented.stream()
                .filter(row -> row.bug().name().equals(name))
                .flatMap(this::lookingLike)
                .findAny()
                .isEmpty();
    }

    private Stream<BugDescription> lookingLike(BugDescription other) {
        return rows.stream()
                .filter(row -> row.symptoms().equals(other.symptoms())
                        && row.signature().toString().equals(other.signature().toString())
                        && corruption(row).equals(corruption(other)));
    }

    /**
     * Returns these bugs and the one of this name, whichever versions have it. This looks for a bug's symptom in a
     * release that should not have it.
     */
    public KnownBugs suspecting(String name) {
        return new KnownBugs(
                documented, row -> rows.contains(row) || row.bug().name().equals(name));
    }

    /** Returns the names of a store's published bugs, in whichever version. */
    public static List<String> namesOf(String store) {
        return new KnownBugs(documented(store), KnownBugs::isPublished).names();
    }

    /** The same result, each anomaly with the bug that it looks like by itself. A bug that needs a circumstance or certain operations is not named. */
    public CheckResult namedIn(CheckResult result) {
        return result.anomalies().isEmpty()
                ? result
                : result.with(result.anomalies().stream()
                        .map(anomaly -> named(result.check(), anomaly, null))
                        .toList());
    }

    /**
     * Returns the results of all checks of a run, each anomaly with the bug that it looks like in that run, or with
     * none. A bug that has damaged a member explains the later anomalies, except those whose signature
     * identifies another bug.
     */
    public List<CheckResult> namedIn(List<CheckResult> results, Circumstances run) {
        List<CheckResult> open = results.stream()
                .map(result -> result.with(result.anomalies().stream()
                        .filter(anomaly -> !isRecognisedBySignature(result.check(), anomaly, run))
                        .toList()))
                .toList();
        List<BugDescription> damaging = new ArrayList<>();
        for (BugDescription row : rows) {
            Corruption corruption = corruption(row).orElse(null);
            if (corruption != null && corruption.showsIn(open, run)) {
                damaging.add(row);
                // A broader bug needs a symptom of its own, or one damaged member would count as two bugs.
                open = open.stream()
                        .map(result -> result.with(result.anomalies().stream()
                                .filter(anomaly -> !corruption.explains(result.check(), anomaly, run))
                                .toList()))
                        .toList();
            }
        }
        List<CheckResult> named = results.stream()
                .map(result -> result.with(result.anomalies().stream()
                        .map(anomaly -> named(result.check(), anomaly, damaging, run))
                        .toList()))
                .map(result -> result.check().equals(NODE_LOGS) ? withCrashesNamed(result) : result)
                .toList();
        for (BugDescription row : rows) {
            if (!row.consequences().isEmpty()) named = withConsequences(row, named, run);
        }
        return unnamedAfterDivergence(named);
    }

    private static List<CheckResult> withConsequences(
            BugDescription row, List<CheckResult> results, Circumstances run) {
        List<Anomaly> causes = results.stream()
                .flatMap(result ->
                        result.anomalies().stream().filter(anomaly -> fits(row, result.check(), anomaly, run)))
                .toList();
        return renamed(
                results,
                row.bug(),
                (check, anomaly) -> anomaly.looksLike() == null
                        && isAmong(row.consequences(), check, anomaly)
                        && causes.stream().anyMatch(cause -> sharesKeyOrRequest(cause, anomaly)));
    }

    private static boolean sharesKeyOrRequest(Anomaly cause, Anomaly other) {
        Impossible culprit = cause.impossible();
        return (cause.key() != null && cause.key().equals(other.key()))
                || (culprit != null && other.operations().contains(culprit.operation()));
    }

    /**
     * Members that have diverged for an unknown reason serve stale reads, lose leases and skip events. From then on
     * such a symptom is no sign of a known bug, unless that has a signature or requests of its own.
     */
    private List<CheckResult> unnamedAfterDivergence(List<CheckResult> results) {
        long divergedNanos = results.stream()
                .flatMap(result -> result.anomalies().stream()
                        .filter(anomaly -> anomaly.looksLike() == null && isAmong(DIVERGENCE, result.check(), anomaly)))
                .mapToLong(Circumstances::seenNanos)
                .min()
                .orElse(Long.MAX_VALUE);
        List<KnownBug> bySymptom = rows.stream()
                .filter(row -> row.signature().isEmpty() && !row.heldBack())
                .map(BugDescription::bug)
                .toList();
        return renamed(
                results,
                null,
                (check, anomaly) -> anomaly.looksLike() != null
                        && Corruption.canViolate(check)
                        && bySymptom.contains(anomaly.looksLike())
                        && Circumstances.seenNanos(anomaly) >= divergedNanos);
    }

    private static List<CheckResult> renamed(
            List<CheckResult> results, @Nullable KnownBug bug, BiPredicate<String, Anomaly> chosen) {
        return results.stream()
                .map(result -> result.with(result.anomalies().stream()
                        .map(anomaly -> chosen.test(result.check(), anomaly) ? anomaly.like(bug) : anomaly)
                        .toList()))
                .toList();
    }

    /** A bug that is named for one line of a crash is named for its other lines too. */
    private static CheckResult withCrashesNamed(CheckResult logs) {
        return logs.with(logs.anomalies().stream()
                .map(anomaly -> logs.anomalies().stream()
                        .filter(other -> anomaly.looksLike() == null
                                && other.looksLike() != null
                                && other.crash() != null
                                && other.crash().equals(anomaly.crash())
                                && other.nodes().equals(anomaly.nodes()))
                        .findFirst()
                        .map(other -> anomaly.like(other.looksLike()))
                        .orElse(anomaly))
                .toList());
    }

    private boolean isRecognisedBySignature(String check, Anomaly anomaly, Circumstances run) {
        return rows.stream().anyMatch(row -> !row.signature().isEmpty() && fits(row, check, anomaly, run));
    }

    private Anomaly named(String check, Anomaly anomaly, List<BugDescription> damaging, Circumstances run) {
        return damaging.stream()
                .filter(row -> corruption(row).orElseThrow().explains(check, anomaly, run))
                .filter(row -> !isRecognisedBySignature(check, anomaly, run))
                .findFirst()
                .map(row -> anomaly.like(row.bug()))
                .orElseGet(() -> named(check, anomaly, run));
    }

    private Anomaly named(String check, Anomaly anomaly, @Nullable Circumstances run) {
        return anomaly.like(rows.stream()
                .filter(row -> fits(row, check, anomaly, run))
                .findFirst()
                .map(row -> row.bug())
                .orElse(null));
    }

    private static Optional<Corruption> corruption(BugDescription row) {
        return row.after().filter(after -> row.corrupts()).map(after -> new Corruption(after, row.symptoms()));
    }

    /** @param run null if only the anomaly is known, which cannot show that a circumstance was met */
    private static boolean fits(BugDescription row, String check, Anomaly anomaly, @Nullable Circumstances run) {
        boolean quotesLog =
                row.signature().isOfCrash() || row.signature().words().isPresent();
        // A node that panics at every start does not recover, and that anomaly quotes the panic.
        boolean quotesPanic = check.equals(RECOVERY)
                && quotesLog
                && row.symptoms().stream().anyMatch(symptom -> symptom.startsWith(NODE_LOGS));
        // Each exit of a node that does not recover is a crash with the same words.
        boolean exitsWithWords = check.equals(NODE_LOGS)
                && anomaly.kind().equals("crash")
                && quotesLog
                && row.symptoms().stream().anyMatch(symptom -> symptom.startsWith(RECOVERY));
        return !row.corrupts()
                && (quotesPanic || exitsWithWords || isAmong(row.symptoms(), check, anomaly))
                && SignatureMatch.fits(
                        row.signature(), anomaly, run == null ? () -> History.of(List.of()) : run::history)
                && row.after().stream()
                        .allMatch(after -> run != null
                                && (row.atSameMember()
                                        ? run.precedesAtSameMember(after, anomaly)
                                        : run.mayPrecede(after, anomaly)));
    }

    /** Returns whether the symptoms name the check, or the anomaly's shape or, if it has none, its kind. */
    static boolean isAmong(Set<String> symptoms, String check, Anomaly anomaly) {
        return symptoms.contains(check)
                || symptoms.contains(check + "/" + Objects.requireNonNullElse(anomaly.shape(), anomaly.kind()));
    }
}
