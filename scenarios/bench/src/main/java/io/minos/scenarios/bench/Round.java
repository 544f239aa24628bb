package io.minos.scenarios.bench;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * One round: every client sends its next request as soon as the last is answered, until the time is over. An error counts,
 * and is no answer: its latency is not recorded.
 */
public final class Round {
    private static final Duration LATENCY_MAX = Duration.ofSeconds(60);
    private static final Duration LAST_ANSWER_WITHIN = Duration.ofSeconds(30);

    private final long endNanos;
    private final Histogram latencies = new ConcurrentHistogram(LATENCY_MAX.toNanos(), 3);
    private final AtomicLong errors = new AtomicLong();
    private final CountDownLatch running;
    private volatile @Nullable String firstError;

    /** Who has one request under way at a time. */
    public interface Client {
        /** @param answered to be told once, on any thread: null for an answer, or what went wrong */
        void send(SplittableRandom random, Consumer<@Nullable String> answered);
    }

    /**
     * What a round gave.
     *
     * @param seconds as they went by, from the first request to the last answer
     * @param firstError of them, for a person
     */
    public record Result(Histogram latencyNanos, long errors, double seconds, @Nullable String firstError) {}

    private Round(int clients, long endNanos) {
        this.running = new CountDownLatch(clients);
        this.endNanos = endNanos;
    }

    public static Result run(List<? extends Client> clients, Duration duration, long seed) throws InterruptedException {
        long start = System.nanoTime();
        var round = new Round(clients.size(), start + duration.toNanos());
        var random = new SplittableRandom(seed);
        clients.forEach(client -> round.next(client, random.split()));
        if (!round.running.await(duration.plus(LAST_ANSWER_WITHIN).toMillis(), TimeUnit.MILLISECONDS)) {
            throw new IllegalStateException("answers are missing " + LAST_ANSWER_WITHIN.toSeconds() + " s after the end of a round");
        }
        return new Result(round.latencies, round.errors.get(), (System.nanoTime() - start) / 1e9, round.firstError);
    }

    private void next(Client client, SplittableRandom random) {
        long begin = System.nanoTime();
        if (begin >= endNanos) {
            running.countDown();
            return;
        }
        // the answer arrives on a thread of the transport, and the next request goes out from there
        client.send(random, problem -> {
            if (problem == null) {
                latencies.recordValue(Math.min(System.nanoTime() - begin, LATENCY_MAX.toNanos()));
            } else if (errors.getAndIncrement() == 0) {
                firstError = problem;
            }
            next(client, random);
        });
    }
}
