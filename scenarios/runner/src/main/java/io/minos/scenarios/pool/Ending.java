package io.minos.scenarios.pool;

import com.fasterxml.jackson.annotation.JsonValue;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.Baseline;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** How one of several runs has ended. The later ones here dominate: a series ends as the worst of its runs. */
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

    /** Returns how such a run counts without the findings that the baseline accepts. */
    public static Ending of(Judgement judgement, Baseline baseline) {
        Verdict rest = baseline.verdict(judgement);
        if (rest == judgement.verdict()) return of(judgement);
        return judgement.harnessFailures().isEmpty() ? valueOf(rest.name()) : FAILED;
    }

    /** Returns nothing if there is no ending. */
    public static Optional<Ending> worst(Stream<Ending> endings) {
        return endings.max(Comparator.naturalOrder());
    }

    public int exitCode() {
        return exitCode;
    }

    @JsonValue
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
