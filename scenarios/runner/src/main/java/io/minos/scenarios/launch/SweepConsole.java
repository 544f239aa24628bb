package io.minos.scenarios.launch;

import io.minos.checker.verdict.Judgement;
import io.minos.scenarios.launch.console.Conclusion;
import io.minos.scenarios.launch.console.ProgressLine;
import io.minos.scenarios.launch.console.Screen;
import io.minos.scenarios.os.terminal.Brief;
import io.minos.scenarios.run.Progress;
import io.minos.scenarios.run.Run;
import io.minos.scenarios.sweep.RecoverySweep;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Shows a sweep on the console. */
final class SweepConsole implements RecoverySweep.Display, AutoCloseable {
    private final PrintWriter terminal;
    private final ProgressLine states;

    SweepConsole(PrintWriter terminal) {
        this.terminal = terminal;
        states = ProgressLine.of("", terminal);
    }

    @Override
    public Judgement follow(Function<Progress, Run> run) throws IOException, InterruptedException {
        var progress = ProgressLine.withNotices(terminal);
        try (var printer = ProgressLine.of(progress, terminal)) {
            return run.apply(progress).perform();
        }
    }

    @Override
    public void conclude(Judgement judgement, Path run) {
        close();
        Conclusion.print(terminal, judgement, run);
    }

    @Override
    public void conclude(List<String> lines, Consumer<Brief> briefly) {
        close();
        Screen.brief(terminal).ifPresentOrElse(screen -> screen.show(briefly), () -> lines.forEach(terminal::println));
    }

    @Override
    public void print(String line) {
        terminal.println(line);
    }

    @Override
    public void step(String activity, String line) {
        states.step(activity, line);
    }

    @Override
    public void close() {
        states.close();
    }
}
