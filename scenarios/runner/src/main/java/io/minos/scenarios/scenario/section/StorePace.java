package io.minos.scenarios.scenario.section;

import java.time.Duration;
import java.util.stream.LongStream;

/**
 * What the first run of a hunt has measured of its store. A figure is 0 if it was not measured.
 *
 * @param throughput successful operations a second, with every client busy
 * @param electionMillis from a pause of the leader to the next acknowledged write
 * @param restartMillis from the start of a killed node to its first response
 * @param connectMillis what one more client takes, such as the start of its adapter
 */
public record StorePace(long throughput, long electionMillis, long restartMillis, long connectMillis) {
    public static final StorePace UNKNOWN = new StorePace(0, 0, 0, 0);

    private static final long MILLIS_MAX = Duration.ofMinutes(2).toMillis();

    /** Returns whether a run can have measured this. */
    public boolean plausible() {
        return throughput >= 0
                && LongStream.of(electionMillis, restartMillis, connectMillis)
                        .allMatch(time -> time >= 0 && time <= MILLIS_MAX);
    }
}
