package io.minos.checker.rule.etcd.admin;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.NodeLives;
import io.minos.checker.check.facts.Told;
import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.History;
import io.minos.checker.history.MaintenanceAction.HashKv;
import io.minos.checker.history.MaintenanceAction.Status;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.EventIndex;
import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.rule.revision.CompactionRequests;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Checks the responses to {@code Status}, and all but the hash in those to {@code HashKV}. */
public final class MaintenanceResponses {
    private static final String NO_LEADER = "etcdserver: no leader";

    private final History history;
    private final Ruling ruling;

    public MaintenanceResponses(History history, Ruling ruling) {
        this.history = history;
        this.ruling = ruling;
    }

    public void check() {
        history.operations(HashKv.class).forEach(operation -> hash(operation, (HashKv) operation.action()));
        refusalsAsFuture();
        List<Operation> statuses =
                history.operations(Status.class).stream().filter(Operation::ok).toList();
        if (statuses.isEmpty()) {
            return;
        }
        Set<String> members = AlarmAnswers.members(history);
        Set<String> alarms = possibleAlarms();
        Optional<String> version = onlyVersion();
        Map<String, Operation> previous = new HashMap<>();
        for (Operation operation : statuses) {
            Status status = (Status) operation.action();
            problem(operation, status, members, alarms).ifPresent(what -> wrong("wrong-status", operation, what));
            version.filter(started -> !started.equals(status.version()))
                    .ifPresent(started -> wrong(
                            "wrong-status", operation, "has another version than its program, which is " + started));
            Operation before = previous.put(NodeLives.of(history).of(operation), operation);
            if (before != null && before.completed() < operation.index()) {
                regression((Status) before.action(), status)
                        .ifPresent(what -> ruling.anomaly(
                                "wrong-status",
                                "The " + what + " of " + operation.node() + " without a restart.",
                                null,
                                before,
                                operation));
            }
        }
    }

    /** Returns the kinds of alarm that a fault explains, or that an alarm list shows; {@link Quota} judges those lists. */
    private Set<String> possibleAlarms() {
        Set<String> kinds = new HashSet<>();
        history.operations(Administration.Alarms.class)
                .forEach(list -> AlarmTimeline.shown(list).forEach(alarm -> kinds.add(alarm.kind())));
        if (hasFault(FaultTrait.FILLS_DISK) || new Quota().concerns(history)) {
            kinds.add("NOSPACE");
        }
        if (hasFault(FaultTrait.DAMAGES_FILES)) {
            kinds.add("CORRUPT");
        }
        return kinds;
    }

    /** Returns what {@code etcd --version} printed, if all members ran that program all the time. */
    private Optional<String> onlyVersion() {
        boolean isOneEtcd = history.run().path("target").asText().equals("etcd")
                && !history.run().has("upgradedTo")
                && !hasFault(FaultTrait.CHANGES_VERSION);
        return Optional.of(history.run().path("targetVersion").asText())
                .filter(version -> isOneEtcd && version.matches("\\d\\S*"));
    }

    private boolean hasFault(FaultTrait trait) {
        return !EventIndex.of(history).faults(trait).isEmpty();
    }

    /** A member hashes its own state, which may lag behind the cluster, and starts at an older revision after a restart. */
    private void refusalsAsFuture() {
        NodeLives lives = NodeLives.of(history);
        long newest = history.operations(HashKv.class).isEmpty()
                ? 0
                : Told.of(history).newestBefore(Long.MAX_VALUE);
        for (Operation refused : history.operations(HashKv.class)) {
            long revision = ((HashKv) refused.action()).revision();
            if (!"future-revision".equals(refused.error()) || revision > newest) {
                continue;
            }
            String life = lives.of(refused);
            history.operations().stream()
                    .takeWhile(earlier -> earlier.index() < refused.index())
                    .filter(earlier -> earlier.ok()
                            && earlier.completed() < refused.index()
                            && earlier.revision() >= revision
                            && (earlier.action() instanceof Action.OfKey || earlier.action() instanceof HashKv)
                            && !earlier.redirected()
                            && lives.of(earlier).equals(life))
                    .findFirst()
                    .ifPresent(earlier -> ruling.anomaly(
                            "wrong-outcome",
                            "#" + refused.index() + " (" + refused.says()
                                    + ") was refused as a future revision, although " + refused.node()
                                    + " had already reported revision "
                                    + earlier.revision() + ".",
                            null,
                            earlier,
                            refused));
        }
    }

    private void hash(Operation operation, HashKv hash) {
        CompactionRequests compactions = CompactionRequests.of(history);
        long revision = hash.revision() == 0 ? operation.revision() : hash.revision();
        if (operation.ok() && revision > operation.revision()) {
            wrong("wrong-outcome", operation, "hashes a revision that its member has not reached");
        } else if (hash.hashRevision() != 0 && hash.hashRevision() != revision) {
            wrong("wrong-outcome", operation, "reports a hash of revision " + hash.hashRevision());
        } else if (operation.ok() && hash.compactRevision() > revision) {
            wrong("wrong-outcome", operation, "hashes a revision below its own compact revision");
        } else if (operation.ok()
                && hash.compactRevision() > 0
                && !compactions.mayBeAt(hash.compactRevision(), operation.completed())) {
            wrong("wrong-outcome", operation, "reports a compaction that was never requested");
        } else if ("compacted".equals(operation.error())
                && !compactions.areUnrecorded()
                && (revision == 0 || !compactions.removed(revision - 1, operation.completed()))) {
            wrong("wrong-outcome", operation, "was refused as compacted, although no compaction reaches that revision");
        }
    }

    /** etcd reads the fields one after the other, without a lock, so only these relations hold between them. */
    private Optional<String> problem(Operation operation, Status status, Set<String> members, Set<String> alarms) {
        List<String> errors = Objects.requireNonNull(status.errors());
        boolean leaderless = "0".equals(status.leader());
        if (!leaderless && !members.isEmpty() && !members.contains(status.leader())) {
            return Optional.of("names a leader that has never been a member");
        } else if (leaderless != errors.contains(NO_LEADER)) {
            return Optional.of("has a leader field that contradicts its errors");
        } else if (errors.stream()
                .anyMatch(error -> !error.equals(NO_LEADER) && alarms.stream().noneMatch(error::contains))) {
            return Optional.of("has an error without a cause");
        } else if (status.dbSize() <= 0 || status.dbSizeInUse() <= 0) {
            return Optional.of("has a size that is not positive");
        } else if (operation.facts() != null
                && status.raftTerm() < operation.facts().raftTerm()) {
            return Optional.of("has a lower term than its own header");
        } else if (status.raftIndex() < operation.revision() - 1) {
            return Optional.of("has fewer committed entries than revisions");
        } else if (status.learner() && !mayBeLearner(operation)) {
            return Optional.of("comes from a learner, but that member was not added as one");
        }
        return Optional.empty();
    }

    private boolean mayBeLearner(Operation status) {
        String own = status.facts() == null ? null : status.facts().memberId();
        return history.operations(Administration.MemberAdd.class).stream()
                .anyMatch(operation -> !operation.failed()
                        && operation.action() instanceof Administration.MemberAdd add
                        && add.learner()
                        && (own == null || add.id() == null || add.id().equals(own)));
    }

    private static Optional<String> regression(Status before, Status after) {
        if (!Objects.equals(before.version(), after.version())) {
            return Optional.of("version changed in the status");
        } else if (after.raftTerm() < before.raftTerm()) {
            return Optional.of("term fell in the status");
        } else if (after.raftIndex() < Math.max(before.raftIndex(), before.raftAppliedIndex())) {
            return Optional.of("commit index fell below an earlier commit or applied index in the status");
        }
        return Optional.of("applied index fell in the status")
                .filter(what -> after.raftAppliedIndex() < before.raftAppliedIndex());
    }

    private void wrong(String kind, Operation operation, String what) {
        ruling.anomaly(kind, "#" + operation.index() + " (" + operation.says() + ") " + what + ".", null, operation);
    }
}
