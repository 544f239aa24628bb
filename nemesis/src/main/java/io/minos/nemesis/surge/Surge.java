package io.minos.nemesis.surge;

import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.threads.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Multiplies the rate at which requests arrive at the targets. The load sends the extra requests, and reports here
 * what became of them.
 */
public final class Surge implements Fault {
    private static final Parameter<Integer> FACTOR =
            Parameters.whole("factor", "3", 2, 1_000).means("Requests arrive this many times as fast as usual.");
    public static final FaultDefinition DEFINITION = FaultDefinition.straining(
                    Part.CLIENTS,
                    it -> new Surge(it.cluster().get(Surges.class), it.targets(), FACTOR.in(it.parameters())),
                    FACTOR)
            .notDrawn("needs arrivals: open-loop, in a scenario file")
            .says("Requests arrive at the targets factor times as fast as usual.", """
                    The scenario needs arrivals: open-loop. By default, all nodes are targets. The extra requests \
                    come from the scenario's workloads, share its concurrency, and are retried like the others.
                    Evidence: the targets were sent at least 1.5 times their usual requests, and an extra request \
                    succeeded.
                    """);

    /** The targets must have been sent this many times their usual requests. The smallest factor plans twice as many. */
    private static final double GROWTH_MIN = 1.5;
    /** A surge may be shorter than the store's latency. */
    private static final Duration FIRST_RESPONSE_WITHIN = Duration.ofSeconds(3);

    private final Surges surges;
    private final List<String> targets;
    private final int factor;
    private final AtomicLong planned = new AtomicLong();
    private final AtomicLong skipped = new AtomicLong();
    private final AtomicLong sentInAll = new AtomicLong();
    private final AtomicLong sent = new AtomicLong();
    private final AtomicLong ended = new AtomicLong();
    private final AtomicLong succeeded = new AtomicLong();

    public Surge(Surges surges, List<String> targets, int factor) {
        this.surges = surges;
        this.targets = List.copyOf(targets);
        this.factor = factor;
    }

    public List<String> targets() {
        return targets;
    }

    public int factor() {
        return factor;
    }

    /** Counts extra requests whose time has come, whether or not they are sent. */
    public void countPlanned(long requests) {
        planned.addAndGet(requests);
    }

    /** Counts planned extra requests that Minos was too late to send. */
    public void countSkipped(long requests) {
        skipped.addAndGet(requests);
    }

    /** Counts any attempt that was sent to a target while this surge was in force. */
    public void countSent() {
        sentInAll.incrementAndGet();
    }

    /** Counts the first attempt of an extra request, which was sent. */
    public void countExtra() {
        sent.incrementAndGet();
    }

    /** Counts the end of the first attempt of an extra request. */
    public void countEnded(boolean ok) {
        if (ok) succeeded.incrementAndGet();
        ended.incrementAndGet();
    }

    @Override
    public void inject(Consumer<Evidence> seen) {
        surges.add(this);
    }

    @Override
    public void heal(Consumer<Evidence> seen) {
        surges.remove(this);
        Deadline.await(FIRST_RESPONSE_WITHIN, () -> succeeded.get() > 0 || ended.get() == sent.get());
        seen.accept(evidence());
    }

    /**
     * Only a success shows that the store received an extra request. The total shows that the extra requests did not
     * merely take the clients of the usual ones.
     */
    private Evidence evidence() {
        if (planned.get() == 0) {
            return Evidence.against(
                    "requests",
                    "no extra request arrived; a surge needs a load with open-loop arrivals,"
                            + " and must last longer than the interval between them");
        }
        double usual = (double) planned.get() / (factor - 1);
        String detail = String.format(
                Locale.ROOT,
                "%s got %,d attempts in place of about %,.0f; of %,d extra requests,"
                        + " %,d were sent and %,d had succeeded by the heal",
                String.join(", ", targets),
                sentInAll.get(),
                usual,
                planned.get(),
                sent.get(),
                succeeded.get());
        if (sentInAll.get() < GROWTH_MIN * usual) {
            return Evidence.against("requests", detail + "; " + remedy());
        }
        return succeeded.get() > 0 ? Evidence.proof("requests", detail) : Evidence.against("requests", detail);
    }

    /** Names the cause that has kept most of the unsent requests back. */
    private String remedy() {
        return 2 * skipped.get() > planned.get() - sent.get()
                ? "Minos was behind its schedule, so lower the rate or give Minos more processor time"
                : "raise concurrency, so that more requests can be open";
    }
}
