package io.minos.scenarios.shrink;

import java.time.Duration;
import java.util.Optional;

/**
 * Says where a run of a shrink may stop before a plain run would.
 *
 * @param failFast whether the load may end at the first violation
 * @param recoveryBound replaces the time that the store has to recover. An outage of this length is only the first
 *     sign of a violation, so such a run is never shown as one.
 */
public record EarlyEnd(boolean failFast, Optional<Duration> recoveryBound) {}
