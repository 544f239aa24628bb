package io.minos.scenarios.campaign;

import com.fasterxml.jackson.annotation.JsonValue;
import io.minos.checker.verdict.Judgement;
import java.util.Locale;

/** How a run of a campaign ended. The later ones here dominate: a campaign ends as the worst of its runs. */
public enum Ending {
    /** It is another shard's. */
    ELSEWHERE(0),
    VALID(0),
    UNKNOWN(2),
    /** Not yet, or its record is lost. */
    MISSING(2),
    /** Minos itself failed, which says nothing about the store. */
    FAILED(255),
    INVALID(1);

    private final int exitCode;

    Ending(int exitCode) {
        this.exitCode = exitCode;
    }

    /** Returns how a run with this judgement has ended. */
    public static Ending of(Judgement judgement) {
        return judgement.failed() ? FAILED : valueOf(judgement.verdict().name());
    }

    public int exitCode() {
        return exitCode;
    }

    @JsonValue
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
