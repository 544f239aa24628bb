package io.minos.scenarios.hunt;

import io.minos.checker.certificate.StoredCertificate;
import io.minos.checker.measure.assertion.TestCommandsWorkload;
import io.minos.reports.Reports;
import io.minos.reports.document.Markup;
import io.minos.reports.document.Page;
import io.minos.reports.finding.Triage;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.os.PrunedHistory;
import io.minos.scenarios.pool.Ending;
import io.minos.scenarios.run.composer.CommandLauncher;
import io.minos.scenarios.scenario.ScenarioCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Deletes what a hunt does not need of a run, so that a long hunt does not fill the disk. */
final class RunPruning {
    /** So many runs with the same finding, or UNKNOWN for the same cause, keep their histories and logs. */
    static final int EXAMPLES_MAX = 10;

    private static final String NODES = "nodes";

    private RunPruning() {}

    /** @param others the hunt's other runs */
    static void prune(Path directory, HuntedRun run, List<HuntedRun> others, boolean keepHistory) throws IOException {
        if (!run.needsConfirmation() && !(run.outcome() == Ending.INVALID && isExample(run, others))) {
            ScenarioCopy.dropState(directory);
        }
        if (!keepHistory && !run.needsConfirmation() && !isExample(run, others)) {
            FileTrees.delete(directory.resolve(NODES));
            FileTrees.delete(directory.resolve(TestCommandsWorkload.KIND));
            PrunedHistory.mark(directory);
            Files.deleteIfExists(directory.resolve(Reports.HISTORY));
            Files.deleteIfExists(directory.resolve(StoredCertificate.FILE));
            if (Files.exists(directory.resolve(Reports.TIMELINE))) {
                Reports.replace(directory.resolve(Reports.TIMELINE), noTimeline());
            }
        } else if (!hasNewFinding(run, others) && Files.isDirectory(directory.resolve(NODES))) {
            FileTrees.delete(directory.resolve(CommandLauncher.WORK));
            try (Stream<Path> entries = Files.list(directory.resolve(NODES))) {
                for (Path data : entries.filter(each -> Files.isDirectory(each, LinkOption.NOFOLLOW_LINKS))
                        .toList()) {
                    FileTrees.delete(data);
                }
            }
        }
    }

    /** The run's report links to its timeline, so a page in its place says where it went. */
    private static String noTimeline() {
        var main = new Markup();
        main.section(
                "No timeline",
                () -> main.paragraph(
                        "The hunt deleted the history of this run to save space; --keep-histories keeps it. The ",
                        Markup.link("report", Reports.HTML),
                        " has the command that repeats the run."));
        return Page.html("No timeline", "", Markup.of("main", main));
    }

    private static boolean isExample(HuntedRun run, List<HuntedRun> others) {
        Triage triage = run.triage();
        List<Triage.Item> unaccepted = triage.baseline().given() ? triage.fresh() : triage.all();
        if (hasNewSymptom(run, others)
                || unaccepted.stream()
                        .anyMatch(item -> isRare(
                                others, other -> !other.symptoms(item.id()).isEmpty()))) {
            return true;
        }
        return run.outcome() != Ending.VALID
                && run.outcome() != Ending.INVALID
                && isRare(
                        others,
                        other -> other.outcome() == run.outcome()
                                && other.cause().equals(run.cause()));
    }

    /** Such a run can still be shrunk if a later baseline no longer accepts the symptom. */
    private static boolean hasNewSymptom(HuntedRun run, List<HuntedRun> others) {
        return run.triage().all().stream()
                .anyMatch(item -> item.finding().symptoms().stream()
                        .anyMatch(sign -> others.stream()
                                .flatMap(other -> other.symptoms(item.id()).stream())
                                .noneMatch(seen -> seen.cause().equals(sign.cause())
                                        && seen.withoutFault() == sign.withoutFault())));
    }

    private static boolean isRare(List<HuntedRun> others, Predicate<HuntedRun> alike) {
        return others.stream().filter(alike).count() < EXAMPLES_MAX;
    }

    private static boolean hasNewFinding(HuntedRun run, List<HuntedRun> others) {
        return run.triage().fresh().stream()
                .anyMatch(item -> others.stream()
                        .allMatch(other -> other.symptoms(item.id()).isEmpty()));
    }
}
