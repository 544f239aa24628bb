package io.minos.scenarios.run.load;

import io.minos.format.Quantities;
import io.minos.scenarios.scenario.section.Abort;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/** Whether a load meets its scenario's abort condition, seen from how many operations ended well and how many badly. */
public final class AbortWatch {
    private static final int LOOKS_PER_WINDOW = 50;

    private record Look(long nanos, long ok, long errors) {}

    private final Abort condition;
    /** Within the window. */
    private final Deque<Look> looks = new ArrayDeque<>();
    /** The newest that is as old as the window; the first, as long as none is. */
    private Look before;

    private Look lastSuccess;

    /** The load begins now. */
    public AbortWatch(Abort condition, long nowNanos) {
        this.condition = condition;
        lastSuccess = new Look(nowNanos, 0, 0);
        before = lastSuccess;
    }

    /**
     * To be called many times a second.
     *
     * @param ok operations that have succeeded so far
     * @param errors those that were errors
     * @return what has gone too far; empty: nothing has
     */
    public Optional<String> met(long nowNanos, long ok, long errors) {
        Look now = new Look(nowNanos, ok, errors);
        if (ok > lastSuccess.ok()) {
            lastSuccess = now;
        }
        long limit = condition.withoutSuccess().toNanos();
        if (limit > 0 && nowNanos - lastSuccess.nanos() >= limit) {
            return Optional.of("no operation had succeeded for " + Quantities.duration(condition.withoutSuccess()));
        }
        return condition.errorsPercent() > 0 ? tooManyErrors(now) : Optional.empty();
    }

    private Optional<String> tooManyErrors(Look now) {
        long window = condition.errorsFor().toNanos();
        while (!looks.isEmpty() && now.nanos() - looks.getFirst().nanos() >= window) {
            before = looks.removeFirst();
        }
        if (looks.isEmpty() || now.nanos() - looks.getLast().nanos() >= window / LOOKS_PER_WINDOW) {
            looks.add(now);
        }
        long errors = now.errors() - before.errors();
        long ended = now.ok() - before.ok() + errors;
        boolean whole = now.nanos() - before.nanos() >= window;
        return whole && ended > 0 && errors * 100 >= ended * condition.errorsPercent()
                ? Optional.of(errors * 100 / ended + "% of the operations within "
                        + Quantities.duration(condition.errorsFor()) + " were errors")
                : Optional.empty();
    }
}
