package io.minos.reports.text;

/** What a gate has held a run's result against. */
public enum RunBacking {
    /** The verifier has accepted the stored certificate again. */
    CERTIFICATE,
    /** The history was judged again. */
    HISTORY,
    /** A hunt has deleted the history after judging it, and the result is the one that it got. */
    PRUNED,
    /** The history is gone. */
    RESULT_ALONE,
    /** Another tool recorded the history, and the run has only a rendering of it. */
    IMPORTED;

    /** The fact of a judgement that a gate has in memory. No result file has it. */
    public static final String FACT = "backing";
}
