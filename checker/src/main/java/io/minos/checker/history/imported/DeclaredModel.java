package io.minos.checker.history.imported;

import io.minos.checker.history.imported.etcd.EtcdReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * What a run of another tool says about how its history is to be judged.
 *
 * @param model a name for {@code --model}
 * @param consistency the consistency models that the test was run with, separated by commas; null: the default
 */
public record DeclaredModel(String model, @Nullable String consistency) {
    /** Jepsen logs its command line at the beginning of jepsen.log. */
    private static final Pattern MAELSTROM_TEST = Pattern.compile("(?m)^lein run test (?=.*--bin[ =]).*$");

    private static final Pattern MAELSTROM_RUN = Pattern.compile(
            "/store/(echo|unique-ids|broadcast|g-set|g-counter|pn-counter|lin-kv|kafka)/\\d{8}T[^/]*/[^/]+$");
    private static final Pattern WORKLOAD = Pattern.compile(" (?:-w ?|--workload[ =])([\\w-]+)");
    private static final Pattern CONSISTENCY = Pattern.compile(" --consistency-models[ =]([\\w,-]+)");

    /** Returns the model of an etcd robustness report, or of a history in Maelstrom's store directory. */
    public static Optional<DeclaredModel> of(Path history) {
        if (EtcdReport.begins(HistoryFile.head(history))) return Optional.of(new DeclaredModel(EtcdReport.MODEL, null));
        Path log = history.resolveSibling("jepsen.log");
        Matcher command = MAELSTROM_TEST.matcher(Files.isRegularFile(log) ? HistoryFile.head(log) : "");
        if (!command.find()) return byDirectory(history);
        Matcher workload = WORKLOAD.matcher(command.group());
        Matcher consistency = CONSISTENCY.matcher(command.group());
        String model = workload.find() ? workload.group(1) : "lin-kv";
        return Optional.of(
                new DeclaredModel(model, model.startsWith("txn-") && consistency.find() ? consistency.group(1) : null));
    }

    /** Transactions are left out, since the directory does not say which consistency model they were tested for. */
    private static Optional<DeclaredModel> byDirectory(Path history) {
        try {
            Matcher run = MAELSTROM_RUN.matcher(history.toRealPath().toString());
            return run.find() ? Optional.of(new DeclaredModel(run.group(1), null)) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // whoever reads the history reports it
        }
    }
}
