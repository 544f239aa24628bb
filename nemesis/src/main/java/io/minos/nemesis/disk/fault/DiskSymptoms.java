package io.minos.nemesis.disk.fault;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.trigger.LogWatch;
import io.minos.nemesis.fault.trigger.LogWatch.Sign;
import io.minos.nemesis.threads.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds out whether a node has run into its broken disk. That a write of Minos's own fails does not show it: the node
 * may live on space that it allocated before, or keep its data elsewhere.
 */
final class DiskSymptoms {
    /** How much longer a fault stays if the node has not noticed it. */
    private static final Duration NOTICED_WITHIN = Duration.ofSeconds(5);

    private static final long LOOK_MILLIS = 20;
    /** On a busy machine a single write may time out. */
    private static final int REFUSALS_MIN = 3;

    private static final String WHAT = "node";

    private final Capabilities cluster;
    private final String node;
    private final Sign error;
    private final Supplier<Optional<String>> write;
    private final BooleanSupplier overlapped;
    private final LogWatch log;
    private final boolean ranBefore;
    private final boolean wroteBefore;
    private int refusals;
    private boolean reported;

    /**
     * Must be created before the disk is broken.
     *
     * @param error how stores name what is wrong with the disk
     * @param write asks the node for a write, and returns its refusal
     * @param overlapped whether another fault may explain a refusal that does not name the disk
     */
    DiskSymptoms(
            Capabilities cluster,
            String node,
            Sign error,
            Supplier<Optional<String>> write,
            BooleanSupplier overlapped) {
        this.overlapped = overlapped;
        this.cluster = cluster;
        this.node = node;
        this.error = error;
        this.write = write;
        ranBefore = !cluster.processes().hasCrashed(node);
        wroteBefore = write.get().isEmpty();
        log = new LogWatch(cluster, node, error);
    }

    /** Reports the first symptom, once. */
    void observe(Consumer<Evidence> seen) {
        if (!reported) {
            symptom().ifPresent(symptom -> found(symptom, seen));
        }
    }

    /** Reports a symptom that the caller has seen, unless there was one before. */
    void found(String symptom, Consumer<Evidence> seen) {
        if (!reported) {
            reported = true;
            seen.accept(Evidence.proof(WHAT, node + " " + symptom));
        }
    }

    private Optional<String> symptom() {
        return log.look()
                .map("logged: "::concat)
                .or(() -> ranBefore && cluster.processes().hasCrashed(node)
                        ? Optional.of("has crashed")
                        : Optional.empty())
                .or(this::refusal);
    }

    private Optional<String> refusal() {
        Optional<String> refusal = cluster.pid(node).isPresent() ? write.get() : Optional.empty();
        refusals = refusal.isPresent() && !overlapped.getAsBoolean() ? refusals + 1 : 0;
        return refusal.filter(why -> wroteBefore && (error.in(why).isPresent() || refusals >= REFUSALS_MIN))
                .map("accepted writes before, and refuses them now: "::concat);
    }

    /** Gives the last word; to be called while the disk is still broken. */
    void conclude(Consumer<Evidence> seen) {
        Deadline deadline = Deadline.after(NOTICED_WITHIN);
        do {
            observe(seen);
        } while (!reported && !deadline.hasPassed() && Deadline.pause(LOOK_MILLIS));
        if (!reported) {
            reported = true;
            seen.accept(
                    Evidence.against(
                            WHAT,
                            node + " did not notice its disk: it logged no such error, did not crash"
                                    + " and refused no write because of it; it must keep its data in the directory that Minos gives it"));
        }
    }
}
