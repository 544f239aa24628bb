package io.minos.scenarios.scenario;

import io.minos.nemesis.fault.Moment;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reads and writes the {@code when} of a fault. */
final class MomentForm {
    private static final String DURING = "during";
    private static final String AFTER = "after";
    private static final String LOG_LINE = "logLine";
    private static final String DELAY = "delay";
    private static final String SNAPSHOT = "snapshotOnItsWay";
    private static final String RECOVERED = "recovered";
    private static final List<String> MOMENTS =
            List.of("leaderElected", "followerLags", "leaseEnds", SNAPSHOT, RECOVERED, DURING, AFTER, LOG_LINE);

    private MomentForm() {}

    static Moment read(Fields fault) {
        Fields when = fault.mapping("when", Stream.concat(MOMENTS.stream(), Stream.of(DELAY)).toList());
        if (MOMENTS.stream().filter(when::has).count() != 1) {
            throw fault.complaint(fault.pathOf("when"), "must name one of " + String.join(", ", MOMENTS));
        }
        if (Stream.of(DURING, AFTER, LOG_LINE).anyMatch(when::has)) {
            return when.made(MomentForm::onEvent);
        }
        if (when.has(DELAY)) {
            throw when.complaint(when.pathOf(DELAY), "is only for during, after and logLine");
        }
        if (when.has(SNAPSHOT) || when.has(RECOVERED)) {
            String field = when.has(SNAPSHOT) ? SNAPSHOT : RECOVERED;
            if (!when.truth(field, true)) {
                throw when.complaint(when.pathOf(field), "can only be true; a fault without when does not wait");
            }
            return when.has(SNAPSHOT) ? new Moment.SnapshotOnItsWay() : new Moment.Recovered();
        }
        return when.made(one -> one.has("followerLags") ? new Moment.FollowerLags(one.whole("followerLags").orElse(0L))
                : one.has("leaseEnds") ? new Moment.LeaseEnds(one.duration("leaseEnds", Duration.ZERO))
                : new Moment.LeaderElected(one.duration("leaderElected", Duration.ZERO)));
    }

    private static Moment onEvent(Fields when) {
        Duration delay = when.duration(DELAY, Duration.ZERO);
        if (when.has(LOG_LINE)) {
            return new Moment.LogLine(when.text(LOG_LINE), delay);
        }
        return when.has(DURING) ? new Moment.During(work(when, DURING), delay)
                : new Moment.After(work(when, AFTER), delay);
    }

    private static Moment.Work work(Fields when, String field) {
        return when.oneOf(field, when.text(field), List.of(Moment.Work.values()), Moment.Work::text);
    }

    static Map<String, String> written(Moment moment) {
        Map<String, String> fields = new LinkedHashMap<>();
        if (moment instanceof Moment.LeaderElected elected) {
            fields.put("leaderElected", YamlText.duration(elected.within()));
        } else if (moment instanceof Moment.FollowerLags lags) {
            fields.put("followerLags", Long.toString(lags.entries()));
        } else if (moment instanceof Moment.LeaseEnds ends) {
            fields.put("leaseEnds", YamlText.duration(ends.within()));
        } else if (moment instanceof Moment.During during) {
            fields.put(DURING, during.work().text());
        } else if (moment instanceof Moment.After after) {
            fields.put(AFTER, after.work().text());
        } else if (moment instanceof Moment.LogLine line) {
            fields.put(LOG_LINE, line.regex());
        } else {
            fields.put(moment instanceof Moment.Recovered ? RECOVERED : SNAPSHOT, "true");
        }
        if (moment instanceof Moment.OnEvent event && !event.delay().isZero()) {
            fields.put(DELAY, YamlText.duration(event.delay()));
        }
        return fields;
    }
}
