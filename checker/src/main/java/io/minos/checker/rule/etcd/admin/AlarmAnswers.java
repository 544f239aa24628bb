package io.minos.checker.rule.etcd.admin;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Action.Administration;
import io.minos.checker.history.Action.Alarm;
import io.minos.checker.history.History;
import io.minos.checker.history.Operation;
import io.minos.checker.history.index.FaultTrait;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks every field of the answers to {@code alarms} and {@code disarm}. */
final class AlarmAnswers {
    private static final String CORRUPT = "CORRUPT";

    private final History history;
    private final AlarmTimeline timeline;
    private final Ruling ruling;
    private final Set<String> members;
    private final List<Operation> answers;

    AlarmAnswers(History history, AlarmTimeline timeline, Ruling ruling) {
        this.history = history;
        this.timeline = timeline;
        this.ruling = ruling;
        members = members(history);
        answers = Stream.concat(
                        timeline.listings().stream(),
                        timeline.disarmings().stream().filter(Operation::ok))
                .sorted(Comparator.comparingLong(Operation::index))
                .toList();
    }

    /** Returns the ids of all that have ever been members; none if no answer lists them. */
    static Set<String> members(History history) {
        Set<String> members = new HashSet<>();
        boolean listed = false;
        for (Operation operation : history.operations()) {
            if (operation.action() instanceof Administration.MemberList list && list.members() != null) {
                listed = true;
                list.members().forEach(member -> members.add(member.id()));
            } else if (operation.action() instanceof Administration.MemberRemove removal) {
                members.add(removal.id());
            }
            if (operation.facts() != null && operation.facts().memberId() != null) {
                members.add(operation.facts().memberId());
            }
        }
        members.remove("0"); // of an answer without a header
        return listed ? members : Set.of();
    }

    void check() {
        for (Operation answer : answers) {
            List<Alarm> shown = AlarmTimeline.shown(answer);
            Optional<String> nonsense = shown.stream()
                    .flatMap(alarm -> nonsense(answer, alarm).stream())
                    .findFirst();
            if (nonsense.isPresent()) {
                report("alarm-invented", answer, nonsense.get(), answer);
            } else {
                shown.forEach(alarm -> requireCause(answer, alarm));
                timeline.standings().stream()
                        .filter(standing -> isLost(standing, answer))
                        .findFirst()
                        .ifPresent(lost -> report(
                                "alarm-lost",
                                answer,
                                lost.alarm() + " is gone, although #"
                                        + lost.listed().index() + " listed it and no request disarmed it",
                                lost.listed()));
            }
        }
    }

    private Optional<String> nonsense(Operation answer, Alarm alarm) {
        if (Collections.frequency(AlarmTimeline.shown(answer), alarm) > 1) {
            return Optional.of("it has " + alarm + " twice");
        } else if (answer.action() instanceof Administration.Disarm disarm
                && !disarm.alarm().equals(alarm)) {
            return Optional.of("no request disarmed " + alarm);
        } else if (!AlarmTimeline.isNoSpace(alarm) && !alarm.kind().equals(CORRUPT)) {
            return Optional.of("there is no alarm " + alarm.kind());
        } else if (!members.isEmpty() && !members.contains(alarm.member())) {
            return Optional.of(alarm.member() + " has never been a member");
        }
        return Optional.empty();
    }

    private boolean isLost(AlarmTimeline.Standing standing, Operation answer) {
        if (AlarmTimeline.shown(answer).contains(standing.alarm())) {
            return false;
        }
        if (answer.action() instanceof Administration.Disarm disarm) {
            return disarm.disarmed() != null
                    && standing.to() == answer.index()
                    && timeline.disarmingsAfter(standing.listed(), standing.alarm())
                            .noneMatch(other -> other.index() != answer.index() && other.index() < answer.completed());
        }
        return standing.covers(answer);
    }

    private void requireCause(Operation answer, Alarm alarm) {
        if (!AlarmTimeline.isNoSpace(alarm)) {
            if (timeline.healedNanos(FaultTrait.DAMAGES_FILES, answer).findAny().isEmpty()) {
                report(
                        "corrupt",
                        answer,
                        "the store finds its data corrupt, and no fault has damaged any file",
                        answer);
            }
            return;
        }
        answers.stream()
                .filter(before -> before.completed() < answer.index() && showsAbsence(before, alarm))
                .reduce((earlier, later) -> later)
                .filter(absent -> !mayHaveRunOutOfSpace(absent, answer, alarm))
                .ifPresent(absent -> report(
                        "alarm-without-cause",
                        answer,
                        alarm + " was not raised after #" + absent.index()
                                + ", and since then no disk was full and no write was refused",
                        absent));
    }

    private static boolean showsAbsence(Operation answer, Alarm alarm) {
        return answer.action() instanceof Administration.Disarm disarm
                ? disarm.alarm().equals(alarm)
                : !AlarmTimeline.shown(answer).contains(alarm);
    }

    /** A store may raise the alarm before it refuses anything, so the refusals until its disarming count too. */
    private boolean mayHaveRunOutOfSpace(Operation absent, Operation answer, Alarm alarm) {
        long disarmed = timeline.disarmingsAfter(answer, alarm)
                .filter(Operation::ok)
                .mapToLong(Operation::completed)
                .min()
                .orElse(Long.MAX_VALUE);
        return timeline.healedNanos(FaultTrait.FILLS_DISK, answer)
                        .anyMatch(healed -> !timeline.hasSettled(healed, absent))
                || history.operations().stream()
                        .anyMatch(write -> write.index() < disarmed
                                && mayHaveBeenRefused(write)
                                && !timeline.hasSettled(write.completedNanos(), absent));
    }

    private static boolean mayHaveBeenRefused(Operation operation) {
        return AlarmTimeline.NO_SPACE.equals(operation.error()) || (operation.indefinite() && Quota.writes(operation));
    }

    private void report(String kind, Operation answer, String why, Operation before) {
        List<Operation> shown = Stream.of(before, answer).distinct().toList();
        ruling.anomaly(kind, answer.describe() + ": " + why + ".", null, shown.toArray(Operation[]::new));
    }
}
