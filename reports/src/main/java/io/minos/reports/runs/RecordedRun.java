package io.minos.reports.runs;

import io.minos.checker.verdict.Judgement;
import java.nio.file.Path;

/** A run that was judged, and where it lies. */
public record RecordedRun(Path directory, Judgement judgement) {
    /** What was run: a scenario's name. */
    public String scenario() {
        return fact("scenario");
    }

    /** What it ran on, with its version: {@code etcd 3.5.36}. */
    public String store() {
        return (fact("target") + " " + fact("targetVersion")).strip();
    }

    public String seed() {
        return fact("seed");
    }

    /** As the history's first line has it; empty if it says nothing of it. */
    public String fact(String name) {
        return String.valueOf(judgement.run().getOrDefault(name, ""));
    }

    /** The same for copies of one run, wherever they lie: no two runs of a seed begin in the same nanosecond. */
    public String identity() {
        return judgement.run().containsKey("started")
                ? String.join("\n", scenario(), store(), seed(), fact("started"))
                : directory.toAbsolutePath().normalize().toString();
    }
}
