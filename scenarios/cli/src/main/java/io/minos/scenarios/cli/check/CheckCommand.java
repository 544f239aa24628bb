package io.minos.scenarios.cli.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.minos.checker.check.Check;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.history.HistoryWriter;
import io.minos.checker.history.imported.DeclaredModel;
import io.minos.checker.history.imported.Export;
import io.minos.checker.history.imported.Format;
import io.minos.checker.history.imported.HistoryFile;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.history.imported.TxnFile;
import io.minos.checker.judge.Judge;
import io.minos.checker.judge.ModelSpec;
import io.minos.checker.judge.QuotedScalars;
import io.minos.checker.judge.custom.CustomCheck;
import io.minos.checker.judge.levels.LevelTable;
import io.minos.checker.judge.levels.TxnFileJudge;
import io.minos.checker.linear.Engine;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Linearization;
import io.minos.checker.verdict.Verdict;
import io.minos.checker.workload.WorkloadDefinition;
import io.minos.reports.ForeignHistory;
import io.minos.reports.Reports;
import io.minos.reports.finding.Baseline;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.cli.common.BaselineOption;
import io.minos.scenarios.cli.common.StoreCommand;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.launch.Destination;
import io.minos.scenarios.launch.console.Conclusion;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.run.ProgressPrinter;
import io.minos.scenarios.run.Workers;
import io.minos.scenarios.run.judge.InstalledKnossos;
import io.minos.scenarios.run.maelstrom.MaelstromHistory;
import io.minos.scenarios.run.maelstrom.MaelstromJudge;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "check",
        description = {
            "Checks recorded histories against a consistency model.",
            "It reads Jepsen histories (EDN, JSON or log files) and Minos's own format, plain or gzipped. Minos's "
                    + "format does not need --model. The command line of elle-cli works too."
        },
        footer = {
            "  minos check history.edn --model cas-register",
            "  minos check history.jsonl     # Minos's format: the same checks as in a run",
            "  minos check store/latest      # a Minos, Maelstrom or etcd robustness run",
            "  minos check runs/mine --consistency-model causal    # a run at another level",
            "  minos check store/*/history.edn.gz --model list-append",
            "  minos check history.edn --model register --out report    # write HTML reports",
            "  minos check jepsen.log --model cas-register --cross-check knossos",
            "  minos check --to json history.edn > history.json",
            "  minos check --models",
            "",
            "Exit codes: 0 valid, 1 invalid, 2 unknown, 254 usage error, 255 harness error.",
            "With several files, the exit code is that of the worst result."
        })
public final class CheckCommand extends StoreCommand {
    private static final int LONG_FILE_BYTES = 1 << 20;
    private static final Map<String, Format> WRITTEN = Map.of("edn", Format.EDN, "json", Format.JSON);

    @Parameters(arity = "0..*", paramLabel = "FILE", description = "History files or run directories.")
    private List<Path> files = List.of();

    @Option(names = "--models", description = "List the models and their operations.")
    private boolean list;

    @Option(names = {"--format", "-f"}, paramLabel = "F",
            description = "Input format: edn, json, jepsen-log or minos (default: detected from the file).")
    private @Nullable String format;

    @Option(names = "--to", paramLabel = "F",
            description = "Convert one history to edn or json and print it, without checking it.")
    private @Nullable String to;

    @Option(names = "--out", paramLabel = "DIR",
            description = "Write reports to this new or empty directory, with one subdirectory per history if there "
                    + "are several (default: no reports).")
    private @Nullable Path out;

    @Option(names = "--json", description = "Print the verdicts as JSON.")
    private boolean json;

    @Mixin
    private SubjectOptions subject;

    @Mixin
    private GuaranteeOptions guarantees;

    @Mixin
    private JudgeOptions options;

    @Mixin
    private ElleOptions elle;

    @Mixin
    private BaselineOption accepted;

    /** The directories with the reports, by the positions of their files. */
    private final Map<Integer, Path> reports = new HashMap<>();
    private final List<CheckedFile> checked = new ArrayList<>();
    private Baseline baseline = Baseline.NONE;

    @Override
    protected int perform() throws Exception {
        if (list) {
            SubjectOptions.list(terminal());
            return 0;
        }
        if (to != null) {
            return rewritten(to);
        }
        json |= elle.verbose();
        if (out != null && elle.directory().isPresent()) {
            throw new ScenarioException("give --out or --directory, not both");
        }
        boolean whole = areWhole();
        Map<Path, ModelSpec> specs = new LinkedHashMap<>();
        Optional<OwnModel> own = subject.ownModel(guarantees, options);
        baseline = accepted.read();
        if (baseline.given() && !whole && (own.isEmpty() || !files.stream().map(HistoryFile::in).allMatch(CheckCommand::isOwnRun))) {
            throw new ScenarioException("--baseline is for histories in Minos's format, checked without a built-in --model");
        }
        if (!whole && own.isEmpty()) {
            files.forEach(file -> specs.put(file, subject.spec(declared(file), guarantees, options)));
            specs.values().stream().filter(ModelSpec::hasConsistencyModels).forEach(each -> elle.requireForbiddenBy(each.consistency()));
        }
        Set<String> models = specs.values().stream().map(ModelSpec::model).collect(Collectors.toSet());
        String name = models.size() == 1 ? models.iterator().next()
                : own.map(OwnModel::name).orElse("");
        if (files.isEmpty()) {
            throw new ScenarioException("which history? give one FILE or more");
        }
        try (var workers = new Workers(options.jobs())) {
            Function<Path, CheckedFile> judging = whole ? file -> whole(file, Optional.empty())
                    : own.isPresent() ? file -> byOwnModel(file, own.get()) : byModel(specs, workers);
            try (var printer = new ProgressPrinter(() -> progress(checked.size(), workers), spec.commandLine().getErr(), false, false)) {
                for (Path file : files) {
                    checked.add(judging.apply(file));
                    told(checked.get(checked.size() - 1));
                }
            }
        }
        CheckText text = new CheckText(checked, name, options.engineName());
        if (out != null && files.size() > 1) {
            text.summarize(out, reports, this::warn);
        }
        if (!elle.printsLines()) PlainText.document(terminal(), json ? text.json(elle.verbose()) : text.total());
        terminal().flush();
        return text.exitCode();
    }

    /** Whether no model was named and none is needed: our own format says what the operations were done to. */
    private boolean areWhole() {
        try {
            Format given = given();
            if (!subject.isEmpty() || options.namesEngine() || elle.namesAnomalies()) return false;
            List<Path> readable = files.stream().filter(file -> given != null || hasFormat(file)).toList();
            return !readable.isEmpty()
                    && readable.stream().allMatch(file -> (given == null ? HistoryFile.format(file) : given) == Format.MINOS)
                    && (guarantees.isEmpty() || readable.stream().allMatch(file -> maelstromRun(HistoryFile.in(file)).isEmpty()));
        } catch (HarnessFailure e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    /** A file without one gets its error in its turn, so that it hides no verdict of another file. */
    private static boolean hasFormat(Path file) {
        try {
            HistoryFile.format(file);
            return true;
        } catch (HarnessFailure e) {
            return false;
        }
    }

    /** What the run that recorded a history says about its model. */
    private Optional<DeclaredModel> declared(Path path) {
        try {
            Path file = HistoryFile.in(path);
            return maelstromRun(file).map(run -> new DeclaredModel(run.path(MaelstromHistory.WORKLOAD).asText(), run.path(MaelstromJudge.CONSISTENCY_MODELS).textValue()))
                    .or(() -> DeclaredModel.of(file));
        } catch (HarnessFailure e) {
            if (!subject.namesModel()) {
                throw new ScenarioException(e.getMessage());
            }
            return Optional.empty(); // it is told when the file is judged
        }
    }

    private static Optional<JsonNode> maelstromRun(Path file) {
        return HistoryFile.format(file) == Format.MINOS ? HistoryReader.run(file).filter(MaelstromHistory::isDescribedBy) : Optional.empty();
    }

    /** Returns whether Minos recorded this history with its own workloads. */
    static boolean isOwnRun(Path file) {
        return HistoryFile.format(file) == Format.MINOS && maelstromRun(file).isEmpty();
    }

    static Recording read(Path path, @Nullable Format given) {
        Path file = HistoryFile.in(path);
        boolean maelstrom = (given == null || given == Format.MINOS) && maelstromRun(file).isPresent();
        return maelstrom ? MaelstromHistory.of(file.toString(), HistoryReader.read(file).events()).recording() : HistoryFile.read(file, given);
    }

    private @Nullable Format given() {
        try {
            return format == null ? null : Format.named(format);
        } catch (HarnessFailure e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    private int rewritten(String format) throws IOException {
        if (!WRITTEN.containsKey(format)) {
            throw new ScenarioException("--to cannot be \"" + format + "\"; allowed are edn and json");
        }
        if (files.size() != 1) {
            throw new ScenarioException("--to writes one history: give one FILE");
        }
        try {
            Recording recording = read(files.get(0), given());
            recording.remarks().forEach(remark -> warn(recording.file(), remark));
            var exported = new StringWriter();
            Export.write(recording, WRITTEN.get(format), exported);
            PlainText.document(terminal(), exported.toString());
            terminal().flush();
            return 0;
        } catch (HarnessFailure e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    /** By every check that it gives something to judge, as a run is. */
    private CheckedFile whole(Path path, Optional<OwnModel> model) {
        PrintWriter terminal = terminal();
        var threads = new ForkJoinPool(options.jobs());
        Judge judge = InstalledKnossos.addTo(options.judge(threads)).requiringProofs(options.proofs(Optional.empty()));
        try {
            if (given() == null) HistoryFile.format(path); // It says best why a file is no history.
            RunHistory run = new RunHistory(path, guarantees);
            Path file = run.file();
            List<WorkloadDefinition> workloads = model.map(own -> own.workloadsOf(run.history(), file)).orElse(List.of());
            Judgement judgement = baseline.recordIn(run.judge(judge.withWorkloads(workloads)));
            if (printsProse()) {
                if (files.size() > 1) {
                    terminal.println(file);
                }
                Conclusion.print(terminal, judgement);
            }
            warnIfCutOff(file, judgement);
            if (isReported(judgement)) {
                Path report = destination(path);
                run.report(report, judgement);
                reported(report);
            }
            return CheckedFile.whole(file, judgement, baseline);
        } catch (HarnessFailure e) {
            return CheckedFile.wrong(path.toString(), FailureLog.line(e));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            threads.shutdown();
        }
    }

    private boolean isReported(Judgement judgement) {
        return out != null || elle.directory().isPresent() && judgement.verdict() != Verdict.VALID;
    }

    private Path destination(Path file) {
        Path directory = out != null ? out : elle.directory().orElseThrow();
        return out != null && files.size() == 1 ? Destination.empty(directory) : Destination.fresh(directory, String.valueOf(file.getFileName()));
    }

    private Function<Path, CheckedFile> byModel(Map<Path, ModelSpec> specs, Workers workers) {
        given(); // a wrong name is refused before any file is read
        Judge judge = options.judge();
        Engine engine = options.engine();
        Optional<Engine> second = options.second();
        return file -> judged(file, specs.get(file), judge, recording -> specs.get(file).check(recording, engine, second, workers));
    }

    private CheckedFile judged(Path file, ModelSpec model, Judge judge, Function<Recording, Check> checker) {
        try {
            Optional<CheckedFile> ofRun = transactionsOfRun(file, model, judge);
            if (ofRun.isPresent()) return ofRun.get();
            Optional<CheckedFile> plain = plainTransactions(HistoryFile.in(file), model, judge);
            if (plain.isPresent()) return plain.get();
            Recording whole = read(file, given());
            boolean asText = subject.comparesAsText();
            Recording recording = model.prepare(asText ? QuotedScalars.equated(whole) : whole);
            Judgement judgement = judge(file, recording, checker.apply(recording), judge);
            Optional<String> text = model.ambiguousScalar(whole);
            if (text.isPresent()) {
                String other = verdict(file, () -> model.prepare(asText ? whole : QuotedScalars.equated(whole)),
                        checker, judge);
                if (!other.equals(judgement.verdict().name())) {
                    recording = recording.withRemark(PlainText.line("the verdict depends on whether \"" + text.get()
                            + "\" equals " + text.get() + ": " + (asText ? "without" : "with")
                            + " --compare-as-text the history is " + other));
                }
            }
            if (isReported(judgement)) report(file, recording, judgement, model.orders(recording));
            return CheckedFile.of(recording, judgement, files.size() == 1 ? SubjectOptions.hint(model, judgement) : Optional.empty());
        } catch (HarnessFailure e) {
            return CheckedFile.wrong(file.toString(), FailureLog.line(e));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String verdict(Path file, Supplier<Recording> prepared, Function<Recording, Check> checker, Judge judge) {
        try {
            Recording recording = prepared.get();
            return judge(file, recording, checker.apply(recording), judge).verdict().name();
        } catch (HarnessFailure unreadable) {
            return "refused";
        }
    }

    /** A report draws every operation, so it needs the general reader. */
    private Optional<CheckedFile> plainTransactions(Path file, ModelSpec model, Judge judge) throws IOException {
        List<String> proofs = options.proofs(Optional.of(model.model()));
        if (!proofs.stream().allMatch(model.model()::equals)) return Optional.empty();
        if (!model.hasConsistencyModels() || model.initial() != null || model.keys() == Recording.Keys.TUPLES
                || out != null || !Files.isRegularFile(file) || Files.size(file) < LONG_FILE_BYTES) {
            return Optional.empty();
        }
        Format written = Objects.requireNonNullElseGet(given(), () -> HistoryFile.format(file));
        Optional<TxnFile> txns = TxnFile.read(file, written, model.model().equals("list-append"));
        if (txns.isEmpty()) return Optional.empty();
        CheckResult result = TxnFileJudge.judge(txns.get(), model, judge.requiringProofs(proofs));
        return elle.directory().isPresent() && result.verdict() != Verdict.VALID ? Optional.empty() : Optional.of(
                new CheckedFile(file.toString(), written.toString(), result.verdict(), result, null, null, null, null));
    }

    private CheckedFile byOwnModel(Path file, OwnModel model) {
        try {
            if (isOwnRun(HistoryFile.in(file))) return whole(file, Optional.of(model));
            Recording keyed = read(file, given()).by(subject.keys());
            Recording recording = new QuotedScalars(keyed, "", () -> false).example().map(text -> keyed.withRemark(
                    PlainText.line("your model gets \"" + text + "\" and " + text + " as one value"))).orElse(keyed);
            Check check = CustomCheck.of(model.name(), recording, model.specifications(), options.time());
            Judgement judgement = judge(file, recording, check, options.judge());
            if (isReported(judgement)) report(file, recording, judgement, List.of());
            return CheckedFile.of(recording, judgement, Optional.empty());
        } catch (HarnessFailure e) {
            return CheckedFile.wrong(file.toString(), FailureLog.line(e));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Judgement judge(Path file, Recording recording, Check check, Judge judge) {
        return judge.requiringProofs(options.proofs(Optional.of(check.name())))
                .judge(history(file, recording), List.of(check));
    }

    private History history(Path file, Recording recording) {
        return recording.history(Map.of("file", file.toString(), "command", again()));
    }

    private void report(Path file, Recording recording, Judgement judgement, List<Linearization> orders)
            throws IOException {
        Path report = destination(file);
        HistoryWriter.write(report.resolve(Reports.HISTORY), history(file, recording).events());
        Reports.write(report, judgement, new ForeignHistory(recording, orders));
        reported(report);
    }

    /** A run's own checks know what a recording lacks: its lists, its final reads, and what its faults may have undone. */
    private Optional<CheckedFile> transactionsOfRun(Path path, ModelSpec model, Judge judge) throws IOException {
        Path file = HistoryFile.in(path);
        boolean readAsRun = given() == null || given() == Format.MINOS;
        if (!model.hasConsistencyModels() || model.initial() != null || !readAsRun || !isOwnRun(file)) return Optional.empty();
        RunHistory run = new RunHistory(file);
        Optional<Check> check = LevelTable.transactionsOf(run.history(), model.model()).map(all -> all.at(model.consistency()));
        if (check.isEmpty()) return Optional.empty();
        Judgement judgement = judge.requiringProofs(options.proofs(Optional.of(check.get().name()))).judge(run.history(), List.of(check.get()));
        if (isReported(judgement)) {
            Path report = destination(path);
            run.report(report, judgement);
            reported(report);
        }
        warnIfCutOff(file, judgement);
        return Optional.of(CheckedFile.ofTransactions(file, judgement));
    }

    private void reported(Path directory) {
        reports.put(checked.size(), directory);
        if (printsProse()) {
            terminal().println("report " + directory.resolve(Reports.HTML));
        }
    }

    /** The command line that does this again; where its reports went does not matter to it. */
    private String again() {
        List<String> arguments = new ArrayList<>(spec.root().commandLine().getParseResult().originalArgs());
        int place = arguments.indexOf("--out");
        if (place >= 0) {
            arguments.subList(place, place + 2).clear();
        }
        arguments.removeIf(argument -> argument.startsWith("--out="));
        return Launcher.command("") + arguments.stream().map(NextCommands::quoted).collect(Collectors.joining(" "));
    }

    private boolean printsProse() {
        return !json && !elle.printsLines();
    }

    private void told(CheckedFile checked) {
        if (checked.error() != null) {
            warn(checked.error());
        } else if (elle.printsLines()) {
            terminal().println(checked.file() + " \t " + CheckText.validity(checked.exitCode()));
            Objects.requireNonNullElse(checked.remarks(), List.<String>of())
                    .forEach(note -> warn(checked.file(), note));
        } else if (printsProse()) {
            CheckText.lines(checked, files.size() == 1).forEach(terminal()::println);
        }
    }

    private void warnIfCutOff(Path file, Judgement judgement) {
        if (!printsProse() && judgement.run().containsKey(HistoryReader.CUT_OFF_LINE)) {
            warn(file.toString(), "its last line is cut off and was not checked");
        }
    }

    private void warn(String file, String remark) {
        warn(file + ": " + remark);
    }

    private String progress(int judged, Workers workers) {
        String file = judged < files.size() ? " " + files.get(judged) : "";
        return String.format(Locale.ROOT, "file %d of %d%s  %s", Math.min(judged + 1, files.size()), files.size(), file, workers.progress()).stripTrailing();
    }
}
