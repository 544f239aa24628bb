package io.minos.junit;

import io.minos.junit.port.Judged;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** {@code assertThat(verdict).isValid()}, beside AssertJ's if that is there. */
public final class VerdictAssert {
    private final Verdict verdict;

    private VerdictAssert(Verdict verdict) {
        this.verdict = verdict;
    }

    public static VerdictAssert assertThat(Verdict verdict) {
        return new VerdictAssert(verdict);
    }

    /**
     * The store kept its promises.
     *
     * @throws AssertionFailedError it broke one; the message has the counterexample
     * @throws UndecidedException it could not be judged, and the test does not allow that
     * @throws TestAbortedException likewise, and the test does: it is skipped
     */
    public VerdictAssert isValid() {
        if (verdict.isInvalid()) {
            throw new AssertionFailedError(verdict
                    + (verdict.withoutAccepted() == Judged.Outcome.INVALID
                            ? ""
                            : "\n\nisValid() ignores the baseline; assert hasNothingNew() to apply it."));
        }
        return decided();
    }

    /** As {@link #isValid}, but the findings that the test's baseline accepts do not count. */
    public VerdictAssert hasNothingNew() {
        if (verdict.withoutAccepted() == Judged.Outcome.INVALID) {
            throw new AssertionFailedError(verdict.toString());
        }
        return decided();
    }

    /** The store broke a promise: for a test of a test, with a planted bug. */
    public VerdictAssert isInvalid() {
        if (verdict.isValid()) {
            throw new AssertionFailedError("The store should have violated a guarantee, and the verdict is " + verdict);
        }
        return verdict.isInvalid() ? this : decided();
    }

    private VerdictAssert decided() {
        if (verdict.withoutAccepted() == Judged.Outcome.UNKNOWN) {
            throw verdict.unknownAllowed()
                    ? new TestAbortedException(verdict.toString())
                    : new UndecidedException(verdict.toString());
        }
        return this;
    }
}
