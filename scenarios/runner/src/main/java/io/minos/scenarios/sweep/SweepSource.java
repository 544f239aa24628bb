package io.minos.scenarios.sweep;

import io.minos.scenarios.pool.PooledRun;
import io.minos.scenarios.pool.RunOutcome;
import io.minos.scenarios.pool.RunSource;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/** Gives a pool the first job of a sweep, and further jobs beside it while that is allowed and pays. */
final class SweepSource implements RunSource {
    /** Tries the states of one recorded run. All jobs but number 1 first record a run on a cluster of their own. */
    interface Job {
        void perform(int number) throws Exception;
    }

    private final IntPredicate allowsBeside;
    private final Duration recordingTime;
    private final StateLedger ledger;
    private final Job job;
    private int begun;
    private @Nullable Throwable failure;

    /**
     * @param allowsBeside takes the number of clusters that run
     * @param recordingTime how long a further job takes before its first state
     */
    SweepSource(IntPredicate allowsBeside, Duration recordingTime, StateLedger ledger, Job job) {
        this.allowsBeside = allowsBeside;
        this.recordingTime = recordingTime;
        this.ledger = ledger;
        this.job = job;
    }

    @Override
    public Optional<PooledRun<?>> next(int running) throws IOException {
        if (running == 0 && failure != null) {
            throw new IOException(
                    "a further cluster of the sweep failed: " + failure.getMessage()
                            + "; if clusters of this store disturb each other, give --jobs 1",
                    failure);
        }
        boolean mayBegin = begun == 0
                || (running == begun
                        && !ledger.isOver()
                        && ledger.timeLeft().compareTo(recordingTime) > 0
                        && allowsBeside.test(running));
        return mayBegin ? Optional.of(new Begun(++begun)) : Optional.empty();
    }

    private final class Begun implements PooledRun<Integer> {
        private final int number;

        Begun(int number) {
            this.number = number;
        }

        @Override
        public Integer perform() throws Exception {
            job.perform(number);
            return number;
        }

        @Override
        public void record(RunOutcome<Integer> outcome) throws IOException {
            if (outcome.failure().isEmpty() || outcome.cancellation().endsPool()) return;
            ledger.stop();
            if (number == 1) outcome.orThrow();
            if (failure == null) failure = outcome.failure().get();
        }
    }
}
