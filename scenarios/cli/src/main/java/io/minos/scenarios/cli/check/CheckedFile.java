package io.minos.scenarios.cli.check;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.minos.checker.history.imported.Format;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.rule.linear.CrossCheck;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.finding.Baseline;
import io.minos.reports.text.ViolationHeadline;
import io.minos.scenarios.launch.console.ExitCodes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What became of one file.
 *
 * @param result of the one check; null: there were several, or it could not be judged, for the reason in {@code error}
 * @param remarks what to know of the file; null: nothing
 * @param checks the results of several
 * @param withBaseline the verdict that the exit code follows, if a baseline was given
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record CheckedFile(String file, @Nullable String format, @Nullable Verdict verdict, @Nullable CheckResult result, @Nullable String error, @Nullable List<String> remarks,
        @Nullable List<CheckResult> checks, @Nullable Verdict withBaseline) {
    /** @param judgement by one check */
    static CheckedFile of(Recording recording, Judgement judgement, Optional<String> hint) {
        List<String> remarks = Stream.concat(recording.remarks().stream(), hint.stream()).toList();
        return new CheckedFile(recording.file(), recording.format().toString(), judgement.verdict(), judgement.checks().get(0), null, remarks.isEmpty() ? null : remarks, null, null);
    }

    /** One of our own, judged by all that it gives to judge. */
    static CheckedFile whole(Path file, Judgement judgement, Baseline baseline) {
        return new CheckedFile(file.toString(), Format.MINOS.toString(), judgement.verdict(), null, null, null, judgement.checks(),
                baseline.given() ? baseline.verdict(judgement) : null);
    }

    /** One of our own, judged by the check of its transactions alone. */
    static CheckedFile ofTransactions(Path file, Judgement judgement) {
        CheckResult result = judgement.checks().get(0);
        List<String> remarks = result.verdict() == judgement.verdict() ? null : List.of(judgement.reason());
        return new CheckedFile(file.toString(), Format.MINOS.toString(), judgement.verdict(), result, null, remarks, null, null);
    }

    static CheckedFile wrong(String file, String error) {
        return new CheckedFile(file, null, null, null, error, null, null, null);
    }

    /** Whether two engines said contrary things: then one of them is wrong. */
    boolean disputed() {
        return CrossCheck.in(checks != null ? checks : Stream.ofNullable(result).toList()).stream().anyMatch(CrossCheck::isDisputed);
    }

    /** Returns why it has its verdict, or none. */
    String reason() {
        if (error != null) return error;
        Stream<CheckResult> all = checks != null ? checks.stream() : Stream.ofNullable(result);
        return all.filter(check -> check.verdict() == verdict && (verdict != Verdict.VALID || checks == null)).findFirst()
                .map(check -> check.anomalies().isEmpty() ? check.passedAndReason()
                        : ViolationHeadline.of(check, check.anomalies().get(0)).sentence())
                .orElse(verdict == Verdict.VALID ? "Every check passed." : "The report says why.");
    }

    /** In a whole run, a violation stands beside a failure of Minos. */
    int exitCode() {
        Verdict counted = withBaseline != null ? withBaseline : verdict;
        boolean crashed = counted != Verdict.INVALID
                && (result != null ? result.crashed() : checks != null && checks.stream().anyMatch(CheckResult::crashed));
        return (disputed() && (result != null || counted != Verdict.INVALID)) || crashed ? ExitCodes.HARNESS_FAILED : counted == null ? ExitCodes.USAGE : counted.exitCode();
    }
}
