package io.minos.scenarios.os;

import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Judgement;
import io.minos.reports.Reports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Tells a history that a hunt has deleted from one that was lost. The hunt notes the verdict that it got from the
 * history, so a gate can rely on a result of that run with that verdict.
 */
public final class PrunedHistory {
    private static final String FILE = "pruned.txt";

    private PrunedHistory() {}

    /** Call it before the history is deleted. */
    public static void mark(Path run) throws IOException {
        if (Files.exists(run.resolve(Reports.RESULT))) {
            Reports.replace(run.resolve(FILE), line(JudgementFile.read(run.resolve(Reports.RESULT))));
        }
    }

    public static boolean isMarked(Path run, Judgement result) {
        try {
            return Files.readString(run.resolve(FILE)).equals(line(result));
        } catch (IOException missing) {
            return false;
        }
    }

    private static String line(Judgement result) {
        return "The history of the run that started at " + result.run().get("started") + " was " + result.verdict()
                + ", and has been deleted.\n";
    }
}
