package io.minos.scenarios.sim;

import io.minos.checker.history.Action;
import io.minos.checker.history.Action.Administration;
import io.minos.client.operation.Operation;
import io.minos.etcd.api.AlarmType;
import io.minos.node.sim.SimulatedMember;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Does what etcd's operators do about the alarm NOSPACE: it compacts, defragments every member, and disarms. Before and
 * after that it probes the members, because the load may not send each of them the requests that show a full store's
 * behaviour. All requests are recorded, so that a cancelled watch and a refused write have their causes in the history.
 */
final class SpaceKeeper {
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final long STEP_NANOS = Duration.ofMillis(250).toNanos();
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final int PROBE_ROUNDS_MAX = 20;

    private final SimulatedSystem system;
    private final String probePrefix;
    /** The members that were seen to refuse a write. */
    private final Set<Long> refusing = new TreeSet<>();

    private int probes;
    private boolean working;
    private boolean owesWrite;

    /** Starts to look for the alarm. */
    SpaceKeeper(SimulatedSystem system, String probePrefix) {
        this.system = system;
        this.probePrefix = probePrefix;
        system.agenda().after(PERIOD.toNanos(), this::look);
    }

    /** Returns whether the alarm is raised, or no probe was written since it was disarmed. */
    boolean hasWork() {
        return working
                || owesWrite
                || system.cluster().leader().filter(SpaceKeeper::hasNoSpace).isPresent();
    }

    private void look() {
        system.cluster().leader().filter(leader -> !working).ifPresent(leader -> {
            if (hasNoSpace(leader)) {
                listAlarms(leader);
            } else if (owesWrite) {
                system.perform(
                        leader.id(),
                        TIMEOUT,
                        Operation.request(newWrite()),
                        outcome -> owesWrite &= outcome.success().isEmpty());
            }
        });
        system.agenda().after(PERIOD.toNanos(), this::look);
    }

    private static boolean hasNoSpace(SimulatedMember leader) {
        return leader.published().alarms().stream().anyMatch(alarm -> alarm.getAlarm() == AlarmType.NOSPACE);
    }

    private void listAlarms(SimulatedMember leader) {
        working = true;
        system.perform(leader.id(), TIMEOUT, Operation.request(new Administration.Alarms()), outcome -> {
            List<Action.Alarm> alarms = outcome.success()
                    .map(answer -> ((Administration.Alarms) answer.told()).alarms())
                    .orElse(List.of());
            if (alarms.isEmpty()) {
                working = false;
            } else {
                probeAll(alarms, 1);
            }
        });
    }

    private void probeAll(List<Action.Alarm> alarms, int round) {
        List<Long> due = system.members().stream()
                .filter(member -> round == 1 || !refusing.contains(member))
                .toList();
        if (due.isEmpty() || round > PROBE_ROUNDS_MAX) {
            nextAtLeader(leader -> compact(leader, alarms));
        } else {
            due.forEach(this::probe);
            system.agenda().after(STEP_NANOS, () -> probeAll(alarms, round + 1));
        }
    }

    /** A full store must refuse writes, and serve reads and deletions. */
    private void probe(long member) {
        Action.Write write = newWrite();
        system.perform(member, TIMEOUT, Operation.request(write), outcome -> {
            if (outcome.problem()
                    .filter(error -> error.name().equals(Settling.NO_SPACE))
                    .isPresent()) {
                refusing.add(member);
                send(member, new Action.Read(write.key()));
                send(member, new Action.Delete(write.key()));
            }
        });
    }

    private Action.Write newWrite() {
        String name = "space-" + probes++;
        return new Action.Write(probePrefix + name, name);
    }

    private void compact(SimulatedMember leader, List<Action.Alarm> alarms) {
        Action compaction = new Action.Compact(leader.published().revision());
        system.perform(leader.id(), TIMEOUT, Operation.request(compaction), outcome -> {
            system.cluster().up().forEach(member -> send(member.id(), new Administration.Defragment()));
            nextAtLeader(current -> disarm(current, alarms));
        });
    }

    private void disarm(SimulatedMember leader, List<Action.Alarm> alarms) {
        alarms.forEach(alarm -> send(leader.id(), new Administration.Disarm(alarm)));
        owesWrite = true;
        working = false;
    }

    private void nextAtLeader(Consumer<SimulatedMember> step) {
        system.agenda()
                .after(STEP_NANOS, () -> system.cluster().leader().ifPresentOrElse(step, () -> nextAtLeader(step)));
    }

    private void send(long member, Action request) {
        system.perform(member, TIMEOUT, Operation.request(request), outcome -> {});
    }
}
