package io.minos.checker.verdict;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a run was to show, how much of the cluster it broke for that, and how busy its clients were.
 *
 * @param hypothesis null: none was stated
 * @param abort null: the run went to its end
 * @param blastRadius null: no node was under a fault
 * @param driver null: nobody measured it
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Experiment(
        @Nullable Hypothesis hypothesis,
        @Nullable Abort abort,
        @Nullable BlastRadius blastRadius,
        @Nullable Driver driver) {
    /** Of a history that says nothing of it. */
    public static final Experiment NONE = new Experiment(null, null, null, null);

    /** What there is to say besides the outcome. */
    public List<String> sentences() {
        return Stream.of(
                        Stream.ofNullable(abort).map(Abort::sentence),
                        Stream.ofNullable(blastRadius).map(BlastRadius::sentence),
                        Stream.ofNullable(driver).map(Driver::sentence))
                .flatMap(each -> each)
                .toList();
    }

    /**
     * What was to stay true.
     *
     * @param text in the words of whoever ran it
     * @param outcome VALID: it held; INVALID: it did not
     * @param why by which measure, or why nobody knows
     */
    public record Hypothesis(String text, Verdict outcome, String why) {
        /** {@code held}, {@code did not hold} or {@code is undecided}. */
        public String ended() {
            return switch (outcome) {
                case VALID -> "held";
                case INVALID -> "did not hold";
                case UNKNOWN -> "is undecided";
            };
        }
    }

    /** The run had gone too far, and all faults were healed then. */
    public record Abort(long timeNanos, String reason) {
        public String sentence() {
            return String.format(Locale.ROOT, "The run was aborted after %.1f s: %s.", timeNanos / 1e9, reason);
        }
    }

    /**
     * @param nodes most that were under faults, or down, at a time
     * @param operations of the load that were sent to a node while it was under a fault
     * @param down the members that were down at some time although no fault had hit them
     */
    public record BlastRadius(
            int nodes,
            int ofNodes,
            long operations,
            long ofOperations,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> down) {
        public BlastRadius {
            down = Parts.list(down);
        }

        public BlastRadius(int nodes, int ofNodes, long operations, long ofOperations) {
            this(nodes, ofNodes, operations, ofOperations, List.of());
        }

        public String sentence() {
            if (!down.isEmpty()) {
                return "At most " + nodes + " of " + ofNodes + " nodes " + (nodes == 1 ? "was" : "were")
                        + " under faults or down at a time; " + String.join(" and ", down)
                        + " went down without a fault.";
            }
            return "At most " + nodes + " of " + ofNodes + (ofNodes == 1 ? " node " : " nodes ")
                    + (nodes == 1 ? "was" : "were") + " under faults at a time, and "
                    + percent((double) operations / Math.max(1, ofOperations)) + " of the load went to them meanwhile.";
        }
    }

    /** What kept the load from being faster. */
    public enum Bound {
        @JsonProperty("none")
        NONE,
        @JsonProperty("store")
        STORE,
        @JsonProperty("machine")
        MACHINE,
        @JsonProperty("driver")
        DRIVER
    }

    /**
     * How busy the clients of the load were, and their JVM.
     *
     * @param asked operations a second; 0 if the rate was {@code max}
     * @param reached of them
     * @param waiting part of the clients' time in which they waited for answers; from 0 to 1, as all parts
     * @param resting the part in which they rested, as they do after an error
     * @param processors that the JVM kept busy; the built-in Toxiproxy is in it
     * @param ofProcessors that this machine has
     * @param machine part of these that was busy, whoever with
     */
    public record Driver(
            double asked,
            double reached,
            double waiting,
            double resting,
            double processors,
            int ofProcessors,
            double machine) {
        /** Less than this part of what was asked for is worth a word. */
        private static final double ENOUGH = 0.8;

        private static final double BUSY = 0.9;
        /** A client that has an answer must be told what to do next. */
        private static final double OCCUPIED = 0.8;
        /** One thread tells them. If it has time left, a client without work had none to do, since operations are spread over time. */
        private static final double A_THREAD = 0.9;

        @JsonProperty(access = JsonProperty.Access.READ_ONLY)
        public Bound bound() {
            if (asked > 0 && reached >= asked * ENOUGH) return Bound.NONE;
            if (processors >= ofProcessors * BUSY) return Bound.DRIVER;
            if (machine >= BUSY) return Bound.MACHINE;
            return waiting + resting >= OCCUPIED || processors < A_THREAD ? Bound.STORE : Bound.DRIVER;
        }

        public String sentence() {
            String busy = String.format(Locale.ROOT, "%.1f of %d processors", processors, ofProcessors);
            String clients = "its clients waited for responses " + percent(waiting) + " of the time"
                    + (resting < 0.005 ? "" : " and backed off after errors " + percent(resting));
            String rates = asked > 0
                    ? String.format(
                            Locale.ROOT, "%,.0f operations a second were requested, and %,.0f reached", asked, reached)
                    : String.format(Locale.ROOT, "At rate max, %,.0f operations a second were reached", reached);
            return rates
                    + switch (bound()) {
                        case NONE -> "; the driver took " + busy + ", and " + clients + ".";
                        case STORE ->
                            ". The store was the bottleneck: " + clients.replaceFirst("its", "the")
                                    + ", and the driver took " + busy + ". More clients may reach more.";
                        case MACHINE ->
                            ". This machine was the bottleneck: its processors were busy " + percent(machine)
                                    + " of the time, and the driver took " + busy + ".";
                        case DRIVER -> ". The driver was the bottleneck: it took " + busy + ", and " + clients + ".";
                    };
        }
    }

    private static String percent(double part) {
        return Math.round(part * 100) + "%";
    }
}
