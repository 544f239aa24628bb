package io.minos.checker.finding;

import io.minos.checker.certificate.search.CertificateSearch;
import io.minos.checker.certificate.search.SearchResult;
import io.minos.checker.linear.Budget;
import io.minos.verifier.history.HistoryParser;
import io.minos.verifier.history.JsonLines;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.replay.Allowances;
import io.minos.verifier.replay.Proof;
import io.minos.verifier.replay.ReplayScope;
import io.minos.verifier.replay.RunCertificate;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** How long the three stages of an exact certificate take, for {@code minos bench witness}. */
public record CertificateTiming(long readNanos, long searchNanos, long replayNanos, boolean isProved) {
    private static final long WORDS_MAX = 1L << 27;

    public static CertificateTiming of(Path file) throws IOException {
        long start = System.nanoTime();
        ParsedHistory history;
        try (JsonLines lines = JsonLines.open(file, "the history")) {
            history = HistoryParser.parse(lines);
        }
        long read = System.nanoTime();
        SearchResult result = CertificateSearch.search(
                new ReplayScope(history, RunCertificate.Claim.WHOLE, Allowances.NONE),
                new Budget(System::nanoTime, Duration.ofMinutes(10).toNanos(), WORDS_MAX),
                Long.MAX_VALUE);
        long searched = System.nanoTime();
        boolean isProved = result instanceof SearchResult.Found found
                && Proof.verify(
                                history,
                                new RunCertificate(history.fingerprint(), RunCertificate.Claim.WHOLE, found.steps()),
                                List.of())
                        .isWhole();
        return new CertificateTiming(read - start, searched - read, System.nanoTime() - searched, isProved);
    }
}
