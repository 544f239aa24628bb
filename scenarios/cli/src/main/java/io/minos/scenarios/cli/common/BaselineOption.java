package io.minos.scenarios.cli.common;

import io.minos.reports.finding.Baseline;
import io.minos.scenarios.gate.baseline.BaselineFile;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The findings that do not fail a command. */
public final class BaselineOption {

    @Option(
            names = "--baseline",
            paramLabel = "FILE",
            description = "Exit with 1 only for a finding that this file does not accept (see 'minos accept').")
    private @Nullable Path file;

    /** Returns {@link Baseline#NONE} if the option was not given. */
    public Baseline read() {
        return file == null ? Baseline.NONE : BaselineFile.read(file);
    }
}
