package io.minos.scenarios.scenario;

import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.ValueType;
import io.minos.nemesis.fault.Moment;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Declares the {@code when} of a fault. */
final class TriggerForm {
    private static final ValueType<Moment.Work> WORK = Types.choice(List.of(Moment.Work.values()), Moment.Work::text);
    private static final ValueType<Boolean> ONLY_TRUE = Types.BOOLEAN
            .check(given -> given, "can only be true; a fault without when does not wait")
            .described("`true`", Map.of());

    static final Section<Moment> WHEN = new Section<>("when", TriggerForm::read);
    private static final Key<Duration> LEADER_ELECTED = trigger(
            "leaderElected",
            Types.DURATION,
            "A leader was elected less than this long ago.",
            Moment.LeaderElected.class,
            Moment.LeaderElected::within);
    private static final Key<Long> FOLLOWER_LAGS = trigger(
            "followerLags",
            Types.atLeast(1).checkedLater(),
            "A follower has at least this many entries to apply.",
            Moment.FollowerLags.class,
            Moment.FollowerLags::entries);
    private static final Key<Duration> LEASE_ENDS = trigger(
            "leaseEnds",
            Types.DURATION,
            "A lease of the workload `lease` or `lock` expires within this time, unless it is renewed.",
            Moment.LeaseEnds.class,
            Moment.LeaseEnds::within);
    private static final Key<Boolean> SNAPSHOT = trigger(
            "snapshotOnItsWay",
            ONLY_TRUE,
            "The leader is sending a snapshot to a follower.",
            Moment.SnapshotOnItsWay.class,
            any -> true);
    private static final Key<Boolean> RECOVERED =
            trigger("recovered", ONLY_TRUE, "Every node serves writes and reads.", Moment.Recovered.class, any -> true);
    private static final Key<Moment.Work> DURING = trigger(
            "during",
            WORK,
            "A request of this kind is in flight. A workload or another fault must send it.",
            Moment.During.class,
            Moment.During::work);
    private static final Key<Moment.Work> AFTER = trigger(
            "after", WORK, "A request of this kind has just succeeded.", Moment.After.class, Moment.After::work);
    private static final Key<String> LOG_LINE = trigger(
            "logLine",
            Types.TEXT,
            "A node has logged a line in which this Java regular expression is found.",
            Moment.LogLine.class,
            Moment.LogLine::regex);
    private static final List<Key<?>> TRIGGERS = WHEN.keys();
    private static final Key<Duration> DELAY = WHEN.key(
                    "delay",
                    Types.duration(Duration.ZERO, Duration.ofSeconds(2)).checkedLater(),
                    "The fault comes this long after the event that `during`, `after` or `logLine` names.")
            .orElse(Duration.ZERO)
            .from(moment -> moment instanceof Moment.OnEvent event ? event.delay() : Duration.ZERO);

    private TriggerForm() {}

    private static <M extends Moment, V> Key<V> trigger(
            String name, ValueType<V> type, String meaning, Class<M> kind, Function<M, V> value) {
        return WHEN.key(name, type, meaning)
                .fromOptional(moment -> Optional.of(moment)
                        .filter(kind::isInstance)
                        .map(kind::cast)
                        .map(value));
    }

    private static Moment read(Mapping when) {
        if (TRIGGERS.stream().filter(when::has).count() != 1) {
            throw when.wrong(
                    "must name one of " + TRIGGERS.stream().map(Key::name).collect(Collectors.joining(", ")));
        }
        if (when.has(DURING)) return new Moment.During(when.get(DURING), when.get(DELAY));
        if (when.has(AFTER)) return new Moment.After(when.get(AFTER), when.get(DELAY));
        if (when.has(LOG_LINE)) return new Moment.LogLine(when.get(LOG_LINE), when.get(DELAY));
        if (when.has(DELAY)) throw when.wrong(DELAY, "is only for during, after and logLine");
        if (when.has(LEADER_ELECTED)) return new Moment.LeaderElected(when.get(LEADER_ELECTED));
        if (when.has(FOLLOWER_LAGS)) return new Moment.FollowerLags(when.get(FOLLOWER_LAGS));
        if (when.has(LEASE_ENDS)) return new Moment.LeaseEnds(when.get(LEASE_ENDS));
        when.find(when.has(SNAPSHOT) ? SNAPSHOT : RECOVERED); // Reading the value refuses false.
        return when.has(SNAPSHOT) ? new Moment.SnapshotOnItsWay() : new Moment.Recovered();
    }
}
