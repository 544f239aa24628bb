package io.minos.scenarios.sweep.internal;

import io.minos.nemesis.internal.Deadline;
import io.minos.nemesis.internal.threads.Daemons;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntPredicate;

/** Starts the jobs that sweep beside the first one, while that is allowed and pays. */
final class FurtherJobs implements AutoCloseable {
    private static final long LOOK_MILLIS = 200;

    /** Records a run on a cluster of its own, and tries that run's states. */
    interface Job {
        void perform(int number) throws Exception;
    }

    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final StateLedger ledger;
    private final Thread starter;

    /**
     * @param allowsBeside takes the number of clusters that run
     * @param recordingTime how long a job takes before its first state
     */
    FurtherJobs(IntPredicate allowsBeside, Duration recordingTime, StateLedger ledger, Job job) {
        this.ledger = ledger;
        starter = Daemons.start("sweep-jobs", () -> {
            while (!ledger.isOver() && ledger.timeLeft().compareTo(recordingTime) > 0
                    && threads.stream().allMatch(Thread::isAlive)) {
                if (allowsBeside.test(threads.size() + 1)) start(job, threads.size() + 2);
                if (!Deadline.pause(LOOK_MILLIS)) return;
            }
        });
    }

    private void start(Job job, int number) {
        threads.add(Daemons.start("sweep-job-" + number, () -> {
            try {
                job.perform(number);
            } catch (Exception | Error e) {
                failures.add(e);
                ledger.stop();
            }
        }));
    }

    /** Starts no further job, and waits for those that run. */
    void await() throws IOException, InterruptedException {
        starter.interrupt();
        starter.join();
        for (Thread thread : threads) thread.join();
        Throwable failure = failures.peek();
        if (failure != null) {
            throw new IOException("a further cluster of the sweep failed: " + failure.getMessage()
                    + "; if clusters of this store disturb each other, give --jobs 1", failure);
        }
    }

    /** Ends the jobs of a sweep that has failed. */
    @Override
    public void close() {
        ledger.stop();
        starter.interrupt();
        threads.forEach(Thread::interrupt);
    }
}
