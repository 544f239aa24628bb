package io.minos.checker.definitions;

import io.minos.checker.history.imported.Format;
import io.minos.checker.history.imported.HistoryFile;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.invariant.NamedCheck;
import io.minos.checker.verdict.CheckResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Judges a text in EDN as {@code minos check} judges a file. */
final class ImportedVerdicts {
    private ImportedVerdicts() {}

    static CheckResult of(String model, String edn, Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("history.edn"), edn);
        var spec = new ModelSpec(model, null, List.of(), NamedCheck.Terms.NONE, Recording.Keys.NONE, null);
        Recording prepared = spec.prepare(HistoryFile.read(file, Format.EDN));
        // Some file systems flush a file that is overwritten.
        Files.delete(file);
        return spec.check(prepared).check(prepared.history(), Budget.unlimited());
    }
}
