package io.minos.reports.internal;

/** What a gate has held a run's result against. */
public enum RunBacking {
    /** The verifier has accepted the stored certificate again. */
    CERTIFICATE,
    /** The history was judged again. */
    HISTORY,
    /** The history was not kept, so the stored result counts as it is. */
    RESULT_ALONE,
    /** Another tool recorded the history, and the run has only a rendering of it. Its result counts as it is. */
    IMPORTED;

    /** The fact of a judgement that a gate has in memory. No result file has it. */
    public static final String FACT = "backing";
}
