package io.minos.checker.known;

import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.KnownBug;
import io.minos.checker.verdict.Shapes;
import java.lang.module.ModuleDescriptor.Version;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Documented bugs of real stores, as data. A judgement names the one that an anomaly looks like, so that nobody takes a fault of
 * the store for one of the judge. It changes no verdict: the promise was broken, known or not.
 *
 * <p>etcd's are from the track record of its robustness tests ({@code tests/robustness/README.md}); where each was mended, from
 * its changelogs and the tags that have the mending commit. ZooKeeper's are from its pull requests 2111 and 2254; the versions
 * follow the released sources, in which 3.8.4 still lacks the fix that its issue lists for it.
 */
public final class KnownBugs {
    /**
     * @param store as runs name their target
     * @param affected the versions that have it
     * @param checks whose anomalies look like it
     * @param looks the shapes of these anomalies, or their kinds, where kinds have no shapes
     * @param words a regular expression for a part of the anomaly's summary or steps; empty if any words fit
     * @param corruption how it shows if no single anomaly tells; {@code checks} and {@code looks} are empty then
     * @param trigger what must have happened in the run; null if the shape or the words include the bug's trigger
     */
    private record Row(String store, KnownBug bug, List<Span> affected, Set<String> checks, Set<String> looks,
            String words, @Nullable Corruption corruption, @Nullable BiPredicate<Circumstances, Anomaly> trigger) {
        Row saying(String regex) {
            return new Row(store, bug, affected, checks, looks, regex, corruption, trigger);
        }

        Row onlyIf(BiPredicate<Circumstances, Anomaly> happened) {
            return new Row(store, bug, affected, checks, looks, words, corruption, happened);
        }

        Row after(Circumstance circumstance) {
            return onlyIf((run, anomaly) -> run.mayPrecede(circumstance, anomaly));
        }

        Row corrupting(Circumstance circumstance, Set<String> symptoms) {
            return new Row(store, bug, affected, checks, looks, words, new Corruption(circumstance, symptoms), trigger);
        }

        /** @param run null if only the anomaly is known, which cannot show that a trigger happened */
        boolean fits(String check, Anomaly anomaly, @Nullable Circumstances run) {
            return resembles(check, anomaly) && (trigger == null || run != null && trigger.test(run, anomaly));
        }

        private boolean resembles(String check, Anomaly anomaly) {
            // A node that panics at every start does not recover, and that anomaly quotes the panic.
            boolean quotesPanic = check.equals(RECOVERY) && checks.contains(NODE_LOGS) && !words.isEmpty();
            return (quotesPanic || checks.contains(check) && looks.contains(KnownBugs.looks(anomaly))) && (words.isEmpty()
                    || Pattern.compile(words).matcher(anomaly.summary() + "\n" + String.join("\n", anomaly.steps())).find());
        }

        boolean showsLike(Row other) {
            return store.equals(other.store) && checks.equals(other.checks) && looks.equals(other.looks)
                    && words.equals(other.words) && Objects.equals(corruption, other.corruption);
        }
    }

    /**
     * Versions from one, up to the first without the bug: "3.5 until 3.5.22"; or up to the last that is known to have it: "3.5 to 3.5.36".
     *
     * @param isMended false if {@code end} still has it
     */
    private record Span(Version from, Version end, boolean isMended) {
        static Span of(String text) {
            boolean isMended = text.contains(" until ");
            String[] ends = text.split(isMended ? " until " : " to ");
            return new Span(Version.parse(ends[0]), Version.parse(ends[1]), isMended);
        }

        boolean holds(Version version) {
            return from.compareTo(version) <= 0 && version.compareTo(end) < (isMended ? 0 : 1);
        }
    }

    private static final String NODE_LOGS = "node-logs";
    private static final String RECOVERY = "recovery";

    /** The first that fits is named, so the narrower of two comes first. */
    private static final List<Row> ROWS = List.of(
            row("etcd", "etcd pull request 22386", "https://github.com/etcd-io/etcd/pull/22386",
                    "under the alarm NOSPACE, deletions and changes of users and roles need no permission, except at a restarted member",
                    Set.of(), Set.of(), "3.4 to 3.4.99", "3.5 until 3.5.36")
                    .corrupting(Circumstance.ALARM_WITH_AUTH, Set.of("auth/unauthorized")),
            corruption(17780, "the revision goes back after a crash during a compaction, if the last revisions were deletions",
                    Circumstance.INTERRUPTED_COMPACTION,
                    Set.of("convergence/diverged", "convergence/behind", "revision/went-back", "revision/shared", "revision/not-new"),
                    "3.4 until 3.4.32", "3.5 until 3.5.14"),
            corruption(14685, "a member applies entries twice after a crash during a defragmentation",
                    Circumstance.CRASH_IN_DEFRAGMENTATION,
                    Set.of("convergence/diverged", "convergence/behind", "hash/diverged", "revision"), "3.5 until 3.5.6"),
            corruption(14571, "a member that installs a snapshot does not load the permissions in it, and refuses what the others apply",
                    Circumstance.SNAPSHOT_WITH_AUTH,
                    Set.of("auth/wrongly-denied", "auth/unauthorized", "convergence/diverged", "convergence/behind"),
                    "3.4.20 until 3.4.22", "3.5.5 until 3.5.6"),
            corruption(14370, "a single member acknowledges a write before it is in the WAL, and loses it in a crash",
                    Circumstance.CRASH_ALONE,
                    Set.of("durability/lost", "set/lost", "revision/went-back", "revision/shared", "revision/not-new"),
                    "3.4 until 3.4.21", "3.5 until 3.5.5"),
            corruption(13766, "a member saves its consistent index ahead of its data, and skips a write after a crash",
                    Circumstance.CRASH_AMONG_PEERS,
                    Set.of("convergence/diverged", "convergence/behind", "hash/diverged", "revision/shared"), "3.5 until 3.5.3"),
            etcd(18667, "a transaction that writes, and reads a compacted or future revision or a key without permission, is refused by one member and applied by the others",
                    Set.of("api", "held-back-requests", "hash"), Set.of(Shapes.REFUSED_TXN_APPLIED), "3.4 until 3.7.0"),
            etcd(22445, "a transaction that puts and deletes one key is accepted if the delete is open-ended or nested (also issue 16380)",
                    Set.of("api", "held-back-requests"), Set.of(Shapes.PUT_AND_DELETE_ACCEPTED), "3.4 to 3.7.99")
                    .saying("The delete is open-ended or nested"),
            etcd(20221, "a watch on a future revision receives older events",
                    Set.of("watch"), Set.of(Shapes.PROGRESS_BEFORE_START, Shapes.EVENT_BEFORE_START), "3.4 until 3.4.38", "3.5 until 3.5.22", "3.6 until 3.6.2")
                    .onlyIf(Circumstances::watchesFuture),
            row("etcd", "etcd pull request 20693", "https://github.com/etcd-io/etcd/pull/20693",
                    "a watch from revision -1 makes the other watches that are catching up on its member skip events",
                    Set.of("watch"), Set.of(Shapes.GAP_BESIDE_NEGATIVE_START), "3.4 to 3.4.37", "3.5 until 3.5.24", "3.6 until 3.6.6"),
            etcd(18089, "compacting at the revision of a deletion drops its event",
                    Set.of("watch"), Set.of(Shapes.DELETION_AT_COMPACTION), "3.4 until 3.4.34", "3.5 until 3.5.16"),
            etcd(19179, "a watch that is opened while its revision is compacted misses a deletion at that revision",
                    Set.of("watch"), Set.of(Shapes.DELETION_AT_COMPACTION), "3.4 until 3.4.36", "3.5 until 3.5.18"),
            etcd(17529, "a slow watch loses compacted events without being cancelled",
                    Set.of("watch"), Set.of(Shapes.GAP_BELOW_COMPACTION), "3.4 until 3.4.31", "3.5 until 3.5.13"),
            etcd(15271, "a watch goes back in time after its member caught up by a snapshot",
                    Set.of("watch"), Set.of(Shapes.BACK_IN_TIME), "3.4 until 3.4.25", "3.5 until 3.5.8")
                    .onlyIf((run, anomaly) -> run.precedesAtSameMember(Circumstance.SNAPSHOT, anomaly)),
            etcd(15220, "a requested progress notification overtakes events, or comes after them with an older revision",
                    Set.of("watch"), Set.of(Shapes.PROGRESS_OUT_OF_STEP), "3.4 until 3.4.25", "3.5 until 3.5.8")
                    .onlyIf(Circumstances::requestsProgress),
            etcd(15247, "a leader that was stuck, and deposed meanwhile, revokes leases that its successor has renewed",
                    Set.of("lease", "lock-service", "election"), Set.of("gone"), "3.4 until 3.4.31", "3.5 until 3.5.13")
                    .onlyIf(Circumstances::deposedStalledLeader),
            etcd(15247, "a leader that was paused, and deposed meanwhile, revokes leases that its successor has renewed",
                    Set.of("lease", "lock-service", "election"), Set.of("gone"), "3.4.31 to 3.4.99", "3.5.13 to 3.5.99", "3.6 to 3.7.99")
                    .onlyIf(Circumstances::deposedStalledLeader),
            etcd(12291, "a lease that is granted or renewed while its leader's wall clock is ahead outlives its time once that clock is set back",
                    Set.of("lease"), Set.of("outlives"), "3.4 until 3.5.0").after(Circumstance.CLOCK_FAULT),
            etcd(20418, "a member serves a stale read if the leader changes during ReadIndex",
                    Set.of("linearizable-register", "linearizable-txn"), Set.of(Shapes.STALE_READ), "3.4.20 until 3.4.42", "3.5 until 3.5.28", "3.6 until 3.6.9")
                    .onlyIf(Circumstances::leaderChanged),
            etcd(21694, "after MemberUpdate, a learner is listed as a voter",
                    Set.of("responses"), Set.of(Shapes.PROMOTED_BY_UPDATE), "3.4 to 3.4.99", "3.5 until 3.5.31", "3.6 until 3.6.12"),
            etcd(12385, "a watch with a token that is no longer valid is refused with \"permission denied\"",
                    Set.of("auth"), Set.of("wrongly-denied"), "3.4 until 3.4.22", "3.5 until 3.5.6").saying(": Watch .*, failed\\.\n"),
            row("etcd", "etcd pull request 14296", "https://github.com/etcd-io/etcd/pull/14296",
                    "a refused watch gets the id 0, so that clients close the watch that has this id",
                    Set.of("watch"), Set.of("watch-id"), "3.4 until 3.4.22", "3.5 until 3.5.6").saying("refuses the watch, and gives it the id"),
            etcd(14110, "a member panics if a read-only transaction is cancelled while it reads",
                    Set.of(NODE_LOGS), Set.of("panic"), "3.5 until 3.5.5")
                    .saying("\"unexpected error during txn\",\"error\":\"context "),
            etcd(18810, "a member panics after a defragmentation has failed",
                    Set.of(NODE_LOGS), Set.of("panic"), "3.4 until 3.4.35", "3.5 until 3.5.17")
                    .saying("nil pointer dereference(?s:.*)failed to defragment"),
            etcd(13119, "a member panics at every start when it replays the removal of a member that its database already lacks",
                    Set.of(NODE_LOGS), Set.of("panic"), "3.5 until 3.5.1")
                    .saying("unexpected removal of unknown remote peer"),
            row("etcd", "etcd pull request 13205", "https://github.com/etcd-io/etcd/pull/13205",
                    "a member that learns from a snapshot that authentication is on rejects every token",
                    Set.of("recovery"), Set.of("node-down", "no-writes"), "3.4 until 3.4.19", "3.5 until 3.5.5")
                    .saying("last error: invalid-token").after(Circumstance.SNAPSHOT),
            row("etcd", "etcd pull request 13435", "https://github.com/etcd-io/etcd/pull/13435",
                    "a read-only transaction is refused when the database exceeds its quota",
                    Set.of("quota"), Set.of("read-refused"), "3.4 until 3.4.20", "3.5 until 3.5.7").saying("^#[^:]*: txn "),
            etcd(20426, "a leader whose database is ahead of its commit index after a crash fails an assertion of ETCD_VERIFY when it sends a snapshot",
                    Set.of(NODE_LOGS), Set.of("panic"), "3.6 to 3.7.99")
                    .saying("consistent_index(\\(\\d+\\))? isn't equal to snapshot index").after(Circumstance.CRASH_AMONG_PEERS),
            advisory("CVE-2023-32082", "GHSA-3p4g-rcw5-8298", "the keys of a lease are listed for a user who may not read them",
                    Shapes.LISTED_LEASE_KEYS, "3.4 until 3.4.26", "3.5 until 3.5.9"),
            advisory("CVE-2026-33343", "GHSA-rfx7-8w68-q57q", "a transaction inside a transaction needs no permission",
                    Shapes.NESTED_TXN, "3.4 until 3.4.42", "3.5 until 3.5.28", "3.6 until 3.6.9"),
            advisory("CVE-2026-44283", "GHSA-x35m-3gp4-4fh5", "a put inside a transaction needs no permission for its prev_kv or its lease",
                    Shapes.PUT_OPTIONS_IN_TXN, "3.4 until 3.4.44", "3.5 until 3.5.30", "3.6 until 3.6.11"),
            advisory("GHSA-xg4h-6gfc-h4m8", "GHSA-xg4h-6gfc-h4m8", "a user who may read one key can watch all keys from that one on",
                    Shapes.OPEN_ENDED_WATCH, "3.4 to 3.4.99", "3.5 until 3.5.33", "3.6 until 3.6.14", "3.7 until 3.7.1"),
            row("zookeeper", "ZOOKEEPER-2354", "https://github.com/apache/zookeeper/pull/1110",
                    "a server that crashes after it has saved a leader's snapshot, and before it has saved the new epoch, exits at every start",
                    Set.of(RECOVERY), Set.of("node-down", "no-writes"), "3.6 to 3.10.99")
                    .saying("The current epoch, \\w+, is older than the last zxid").after(Circumstance.SNAPSHOT),
            row("redis", "Redis issue 5177", "https://github.com/redis/redis/issues/5177",
                    "after a power cut, the append-only file ends in zeros, and the server exits at every start",
                    Set.of(RECOVERY), Set.of("node-down", "no-writes"), "4.0 to 8.4.99")
                    .saying("Bad file format reading the append only file").after(Circumstance.POWER_CUT),
            zookeeper(4785, "a follower takes a new epoch before the transactions of its DIFF sync are on disk, and committed transactions are lost if it is then elected",
                    "3.6 until 3.8.5", "3.9 until 3.9.2"),
            zookeeper(4925, "a follower that caught up by a DIFF sync has a hole in its committed log, and passes the hole on when it leads", "3.9.3 until 3.9.4"));

    private final List<Row> rows;

    private KnownBugs(List<Row> rows) {
        this.rows = rows;
    }

    /** Of a store in one version; none if the version is not known, or is none. */
    public static KnownBugs of(String store, String version) {
        return of(store, List.of(version));
    }

    /** Of a store that was upgraded meanwhile: those that any of its versions has. */
    public static KnownBugs of(String store, Collection<String> versions) {
        List<Version> parsed = versions.stream().flatMap(version -> parsed(version).stream()).toList();
        return new KnownBugs(ROWS.stream().filter(row -> row.store.equals(store) && row.affected.stream().anyMatch(span -> parsed.stream().anyMatch(span::holds))).toList());
    }

    private static Optional<Version> parsed(String version) {
        try {
            return Optional.of(Version.parse(version));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Returns the names of these bugs, such as "etcd issue 18667". */
    public List<String> names() {
        return rows.stream().map(row -> row.bug.name()).distinct().toList();
    }

    static List<KnownBug> all() {
        return ROWS.stream().map(row -> row.bug).toList();
    }

    /**
     * Returns those of these bugs that a report can name. Of two bugs that show in the same way, it always names the
     * first.
     */
    public List<KnownBug> distinguishable() {
        return rows.stream().filter(row -> rows.stream().filter(row::showsLike).findFirst().orElseThrow().equals(row))
                .map(row -> row.bug).toList();
    }

    /** Returns whether none of these bugs is the one of this name, or shows in the same way. */
    public boolean isFreeOf(String name) {
        return ROWS.stream().filter(row -> row.bug.name().equals(name))
                .noneMatch(row -> rows.stream().anyMatch(row::showsLike));
    }

    /**
     * Returns these bugs and the one of this name, whichever versions have it. This looks for a bug's symptom in a
     * release that should not have it.
     */
    public KnownBugs suspecting(String name) {
        return new KnownBugs(ROWS.stream().filter(row -> rows.contains(row) || row.bug.name().equals(name)).toList());
    }

    /** Returns the names of a store's bugs, in whichever version. */
    public static List<String> namesOf(String store) {
        return new KnownBugs(ROWS.stream().filter(row -> row.store.equals(store)).toList()).names();
    }

    /** The same result, each anomaly with the bug that it looks like by itself. A bug that needs a circumstance is not named. */
    public CheckResult namedIn(CheckResult result) {
        return result.anomalies().isEmpty() ? result
                : result.with(result.anomalies().stream().map(anomaly -> named(result.check(), anomaly, null)).toList());
    }

    /**
     * Returns the results of all checks of a run, each anomaly with the bug that it looks like in that run, or with
     * none. A bug that has damaged a member explains the later anomalies, except those whose very words
     * identify another bug.
     */
    public List<CheckResult> namedIn(List<CheckResult> results, Circumstances run) {
        List<CheckResult> open = results.stream().map(result -> result.with(result.anomalies().stream()
                .filter(anomaly -> !isRecognisedByWords(result.check(), anomaly, run)).toList())).toList();
        List<Row> damaging = new ArrayList<>();
        for (Row row : rows) {
            Corruption corruption = row.corruption;
            if (corruption != null && corruption.showsIn(open, run)) {
                damaging.add(row);
                // A broader bug needs a symptom of its own, or one damaged member would count as two bugs.
                open = open.stream().map(result -> result.with(result.anomalies().stream()
                        .filter(anomaly -> !corruption.explains(result.check(), anomaly, run)).toList())).toList();
            }
        }
        return results.stream().map(result -> result.with(result.anomalies().stream()
                .map(anomaly -> named(result.check(), anomaly, damaging, run)).toList()))
                .map(result -> result.check().equals(NODE_LOGS) ? withTracesNamed(result) : result).toList();
    }

    /** After the entry with the cause, Go repeats the panic's message and prints a stack trace. These get its name. */
    private static CheckResult withTracesNamed(CheckResult logs) {
        List<Anomaly> anomalies = new ArrayList<>(logs.anomalies());
        for (int i = 1; i < anomalies.size(); i++) {
            Anomaly before = anomalies.get(i - 1);
            Anomaly next = anomalies.get(i);
            String[] nodeAndLine = next.summary().split(" logged: ", 2);
            boolean goesOn = nodeAndLine.length == 2 && before.summary().startsWith(nodeAndLine[0] + " ")
                    && (next.kind().equals("stack-trace")
                            || before.summary().contains("\"msg\":\"" + nodeAndLine[1].replaceFirst("^panic: ", "") + "\""));
            if (goesOn && next.looksLike() == null) {
                anomalies.set(i, next.like(before.looksLike()));
            }
        }
        return logs.with(anomalies);
    }

    private boolean isRecognisedByWords(String check, Anomaly anomaly, Circumstances run) {
        return rows.stream().anyMatch(row -> !row.words.isEmpty() && row.fits(check, anomaly, run));
    }

    private Anomaly named(String check, Anomaly anomaly, List<Row> damaging, Circumstances run) {
        return damaging.stream().filter(row -> row.corruption != null && row.corruption.explains(check, anomaly, run))
                .filter(row -> !isRecognisedByWords(check, anomaly, run)).findFirst()
                .map(row -> anomaly.like(row.bug)).orElseGet(() -> named(check, anomaly, run));
    }

    private Anomaly named(String check, Anomaly anomaly, @Nullable Circumstances run) {
        return anomaly.like(rows.stream().filter(row -> row.fits(check, anomaly, run))
                .findFirst().map(row -> row.bug).orElse(null));
    }

    /** Returns the anomaly's shape, or its kind if it has none. */
    static String looks(Anomaly anomaly) {
        return anomaly.shape() == null ? anomaly.kind() : anomaly.shape();
    }

    private static Row corruption(int issue, String what, Circumstance circumstance, Set<String> symptoms, String... affected) {
        return etcd(issue, what, Set.of(), Set.of(), affected).corrupting(circumstance, symptoms);
    }

    private static Row etcd(int issue, String what, Set<String> checks, Set<String> looks, String... affected) {
        return row("etcd", "etcd issue " + issue, "https://github.com/etcd-io/etcd/issues/" + issue, what, checks, looks, affected);
    }

    private static Row advisory(String name, String id, String what, String shape, String... affected) {
        return row("etcd", name, "https://github.com/etcd-io/etcd/security/advisories/" + id, what, Set.of("auth"), Set.of(shape), affected);
    }

    /** Both of ZooKeeper's lose committed transactions, on all nodes or on some. */
    private static Row zookeeper(int issue, String what, String... affected) {
        return row("zookeeper", "ZOOKEEPER-" + issue, "https://issues.apache.org/jira/browse/ZOOKEEPER-" + issue, what,
                Set.of(), Set.of(), affected)
                .corrupting(Circumstance.LEADER_AFTER_DIFF, Set.of("durability/lost", "set/lost", "convergence/diverged",
                        "linearizable-register/lost-write", "linearizable-txn/lost-write", "lease/unrevoked"));
    }

    private static Row row(String store, String name, String link, String what, Set<String> checks, Set<String> looks, String... affected) {
        List<Span> spans = Arrays.stream(affected).map(Span::of).toList();
        List<String> mendedIn = spans.stream().filter(Span::isMended).map(span -> span.end.toString()).toList();
        return new Row(store, new KnownBug(name, what, mendedIn, link), spans, checks, looks, "", null, null);
    }
}
