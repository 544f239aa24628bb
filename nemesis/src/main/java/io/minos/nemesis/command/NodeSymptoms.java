package io.minos.nemesis.command;

import io.minos.nemesis.cluster.Capabilities;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Finds out whether a node was hit by something that Minos knows nothing about, such as a user's command. */
final class NodeSymptoms {
    private static final Duration ANSWERS_BEFORE_WITHIN = Duration.ofSeconds(2);
    /** So many times as long as its answer took before, and at least this: a late answer is not a missing one. */
    private static final int TIMES_AS_LONG = 4;

    private static final Duration ANSWERS_WITHIN_MIN = Duration.ofMillis(500);

    /**
     * A sign that the node was hit.
     *
     * @param words the end of a sentence about the node
     * @param isSilence whether the node does not answer, which is the only symptom that ends with the fault
     */
    record Symptom(String words, boolean isSilence) {}

    private final Capabilities cluster;
    private final String node;
    private final OptionalLong pid;
    private final boolean led;
    private final boolean answered;
    private final Duration answersWithin;

    /** Must be created before the node is hit. */
    NodeSymptoms(Capabilities cluster, String node) {
        this.cluster = cluster;
        this.node = node;
        pid = cluster.pid(node);
        led = cluster.leader().filter(node::equals).isPresent();
        long askedNanos = System.nanoTime();
        answered = cluster.nodes().answers(node, ANSWERS_BEFORE_WITHIN);
        long nanos = TIMES_AS_LONG * (System.nanoTime() - askedNanos);
        answersWithin = Duration.ofNanos(Math.max(ANSWERS_WITHIN_MIN.toNanos(), nanos));
    }

    /** Returns whether the node responded before and does not now, although Minos has not seen its process end. */
    boolean isSilent() {
        boolean ended = pid.isPresent()
                && (cluster.processes().hasCrashed(node) || !cluster.pid(node).equals(pid));
        return answered && !ended && !answers();
    }

    boolean answers() {
        return cluster.nodes().answers(node, answersWithin);
    }

    /** Returns what has happened to the node since. */
    Optional<Symptom> look() {
        if (pid.isPresent() && cluster.processes().hasCrashed(node)) {
            return Optional.of(new Symptom("has ended", false));
        }
        boolean sameProcess = cluster.pid(node).equals(pid); // if it is not, another fault has killed it
        if (answered && sameProcess && !answers() && !answers()) {
            return Optional.of(
                    new Symptom("answered before, and does not within " + answersWithin.toMillis() + " ms now", true));
        }
        return cluster.leader()
                .filter(leader -> led && sameProcess && !leader.equals(node))
                .map(leader -> new Symptom("led before, and " + leader + " does now", false));
    }
}
