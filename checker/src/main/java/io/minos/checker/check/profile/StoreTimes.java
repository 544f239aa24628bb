package io.minos.checker.check.profile;

import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import java.time.Duration;
import java.util.Optional;

/** How long a store takes for its own work: the section {@code time} of a profile. */
public record StoreTimes(
        Duration start,
        Optional<Duration> electionTimeout,
        String electionTimeoutFlag,
        Optional<Duration> catchUp,
        Duration recovery) {
    public static final Duration USUAL_RECOVERY = Duration.ofSeconds(60);
    /** It leaves room for an election and a few requests that time out. */
    public static final Duration RECOVERY_MIN = Duration.ofSeconds(10);

    static final Section<StoreTimes> SECTION = new Section<>("time", StoreTimes::read);
    private static final Key<Duration> START = SECTION.key(
                    "start",
                    Types.DURATION,
                    "A node needs this long to start. A hunt scales its load and its faults by this time.")
            .orElse(Duration.ZERO, "a hunt measures it");
    private static final Key<Duration> ELECTION_TIMEOUT = SECTION.key(
                    "electionTimeout",
                    Types.DURATION,
                    "Nodes wait this long for a silent leader before they elect another. Hunts and storms scale their faults"
                            + " by this time.")
            .byDefault("a hunt measures it");
    private static final Key<String> FLAG = SECTION.key(
                    "electionTimeoutFlag",
                    Types.TEXT,
                    "This setting is the election timeout in milliseconds. If a run has the setting, its value replaces"
                            + " `electionTimeout`.")
            .orElse("");
    private static final Key<Duration> CATCH_UP = SECTION.key(
                    "catchUp",
                    Types.DURATION,
                    "With no fault in force, a node may fail one kind of request for this long while it serves others. A"
                            + " longer partial outage is a violation.")
            .byDefault("three times `electionTimeout`, and at least `3s`");

    static final Key<Duration> RECOVERY = SECTION.key(
                    "recovery",
                    Types.duration(RECOVERY_MIN, Duration.ofMinutes(5)),
                    "Once every fault is healed, every node must serve again within this time. A run waits so long for a"
                            + " cluster that hangs.")
            .orElse(USUAL_RECOVERY);

    private static StoreTimes read(Mapping time) {
        return new StoreTimes(
                time.get(START), time.find(ELECTION_TIMEOUT), time.get(FLAG), time.find(CATCH_UP), time.get(RECOVERY));
    }
}
