package io.minos.junit;

import io.minos.junit.port.Judged;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What Minos decided. It is there when the test method begins. */
public final class Verdict {
    private final boolean unknownAllowed;
    private volatile @Nullable Judged judged;

    /** Not known yet: JUnit wants the method's arguments before the run that some of them decide. */
    Verdict(boolean unknownAllowed) {
        this.unknownAllowed = unknownAllowed;
    }

    void settle(Judged outcome) {
        judged = outcome;
    }

    private Judged judged() {
        Judged known = judged;
        if (known == null) {
            throw new IllegalStateException("there is no verdict yet: the run begins after @BeforeEach");
        }
        return known;
    }

    /** Every promise checked held, and every fault took effect. */
    public boolean isValid() {
        return judged().outcome() == Judged.Outcome.VALID;
    }

    /** The store broke a promise. */
    public boolean isInvalid() {
        return judged().outcome() == Judged.Outcome.INVALID;
    }

    /** Something could not be judged: no pass, and no accusation. */
    public boolean isUnknown() {
        return judged().outcome() == Judged.Outcome.UNKNOWN;
    }

    Judged.Outcome withoutAccepted() {
        return judged().withoutAccepted();
    }

    boolean unknownAllowed() {
        return unknownAllowed;
    }

    public long seed() {
        return judged().seed();
    }

    /** With the history ({@code history.jsonl}) and the reports; empty after a simulation in which nothing failed. */
    public Optional<Path> directory() {
        return judged().directory();
    }

    /** The verdict, why, and how to see it again: what a failed test says. */
    @Override
    public String toString() {
        Judged known = judged;
        return known == null ? "no verdict yet" : known.text();
    }
}
