package io.minos.scenarios.launch.internal;

import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.console.internal.Conclusion;
import io.minos.scenarios.console.internal.ProgressLine;
import io.minos.scenarios.runner.Progress;
import io.minos.scenarios.runner.Run;
import io.minos.scenarios.sweep.internal.RecoverySweep;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.function.Function;

/** Shows a sweep on the console. */
record SweepConsole(PrintWriter terminal) implements RecoverySweep.Display {
    @Override
    public Judgement follow(Function<Progress, Run> run) throws IOException, InterruptedException {
        var progress = ProgressLine.withNotices(terminal);
        try (var printer = ProgressLine.printer(progress::line, terminal)) {
            return run.apply(progress).perform();
        }
    }

    @Override
    public void conclude(Judgement judgement, Path run) {
        Conclusion.print(terminal, judgement, run);
    }

    @Override
    public void print(String line) {
        ProgressLine.clear();
        terminal.println(line);
    }
}
