package io.minos.reports.runs;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.JudgementFile;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.FileProblem;
import io.minos.reports.LongRunReports;
import io.minos.reports.Reports;
import io.minos.reports.text.NextCommands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The runs in some directories, in the order of their paths. Copies of one run count once.
 *
 * @param unusable runs that have no judgement that can be read: none is left out without a word
 * @param copies how many were there already
 * @param copied those of them that lie in another directory than the run that counts
 */
public record RecordedRuns(List<RecordedRun> runs, List<Unusable> unusable, int copies, List<RecordedRun> copied) {
    /** Copies differ if one was judged again. The graver judgement counts, so that no copy hides a violation. */
    private static final Comparator<RecordedRun> GRAVITY = Comparator.<RecordedRun, Verdict>comparing(
                    run -> run.judgement().verdict())
            .thenComparing(run -> Violation.of(run.judgement()).size());
    /** The directory of a run with the nodes' logs and data. */
    private static final String NODES = "nodes";

    private static final Provenance UNKNOWN_PROVENANCE = new Provenance(Map.of());
    private static final ObjectMapper JSON = new ObjectMapper();

    /**
     * @param why a sentence
     * @param isRun false for a given directory that holds no run at all, or that lacks a run with a violation
     * @param provenance what the first line of its history says; without facts if that cannot be read either
     */
    public record Unusable(Path directory, String why, boolean isRun, Provenance provenance) {
        public Unusable(Path directory, String why) {
            this(directory, why, true, UNKNOWN_PROVENANCE);
        }
    }

    public RecordedRuns {
        runs = List.copyOf(runs);
        unusable = List.copyOf(unusable);
        copied = List.copyOf(copied);
    }

    public RecordedRuns(List<RecordedRun> runs, List<Unusable> unusable, int copies) {
        this(runs, unusable, copies, List.of());
    }

    /**
     * @param directories of runs, or with such below them
     * @throws HarnessFailure one line: a directory cannot be read, or there is no run in it
     */
    public static RecordedRuns in(List<Path> directories) {
        RecordedRuns found = asFound(directories);
        found.unusable().stream().filter(each -> !each.isRun()).findFirst().ifPresent(none -> {
            throw new HarnessFailure(none.why());
        });
        return found;
    }

    /** The same, where a directory without any run is one more that is unusable. */
    public static RecordedRuns asFound(List<Path> directories) {
        Map<String, RecordedRun> runs = new LinkedHashMap<>();
        List<Unusable> unusable = new ArrayList<>();
        List<RecordedRun> copied = new ArrayList<>();
        Map<Path, Verdict> verdicts = new HashMap<>();
        int copies = 0;
        for (Path directory : directories) {
            List<Path> found = directoriesIn(directory).stream()
                    .filter(each -> !isNone(each))
                    .toList();
            if (found.isEmpty()) {
                unusable.add(new Unusable(
                        directory,
                        "There is no run in " + directory + ": a run's directory holds " + Reports.HISTORY + " or "
                                + Reports.RESULT + ".",
                        false,
                        UNKNOWN_PROVENANCE));
            }
            for (Path run : found) {
                if (!Files.exists(run.resolve(Reports.RESULT))) {
                    unusable.add(unusable(
                            run,
                            "It has no " + Reports.RESULT + ": the run was not checked." + " Check it with "
                                    + NextCommands.recheck(run, Reports.history(run))));
                    continue;
                }
                try {
                    RecordedRun read = new RecordedRun(run, JudgementFile.read(run.resolve(Reports.RESULT)));
                    if (LongRunReports.isSegment(read.judgement()) && !countsByItself(read, verdicts, unusable)) {
                        continue;
                    }
                    verdicts.put(absolute(run), read.judgement().verdict());
                    RecordedRun first = runs.putIfAbsent(read.identity(), read);
                    if (first != null) {
                        copies++;
                        boolean graver = GRAVITY.compare(read, first) > 0;
                        runs.put(read.identity(), graver ? read : first);
                        if (!absolute(run).equals(absolute(first.directory()))) {
                            copied.add(graver ? first : read);
                        }
                    }
                } catch (HarnessFailure unreadable) {
                    unusable.add(unusable(run, String.valueOf(unreadable.getMessage())));
                }
            }
        }
        return new RecordedRuns(List.copyOf(runs.values()), unusable, copies, copied);
    }

    /**
     * A segment belongs to its long run, and is no evidence without it. It counts by itself only if it shows something
     * worse than that run's result does, as it may after it was checked again.
     *
     * @param verdicts of the runs that have been found so far, by directory; a long run comes before its segments
     */
    private static boolean countsByItself(RecordedRun segment, Map<Path, Verdict> verdicts, List<Unusable> unusable) {
        Verdict own = segment.judgement().verdict();
        Optional<Verdict> whole = Optional.ofNullable(
                        absolute(segment.directory()).getParent())
                .map(Path::getParent)
                .map(verdicts::get);
        if (whole.isEmpty() && own == Verdict.VALID) {
            unusable.add(new Unusable(
                    segment.directory(),
                    "It is only one segment of a long run. Give that run's directory.",
                    true,
                    new Provenance(segment.judgement().run())));
        }
        return own.compareTo(whole.orElse(Verdict.VALID)) > 0;
    }

    private static Unusable unusable(Path run, String why) {
        return new Unusable(
                run,
                why,
                true,
                HistoryReader.run(run.resolve(Reports.HISTORY))
                        .filter(JsonNode::isObject)
                        .map(facts ->
                                new Provenance(JSON.convertValue(facts, new TypeReference<Map<String, Object>>() {})))
                        .orElse(UNKNOWN_PROVENANCE));
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private static boolean isNone(Path directory) {
        return !Files.exists(directory.resolve(Reports.RESULT)) && !Files.exists(directory.resolve(Reports.HISTORY));
    }

    /**
     * Returns a directory and all below it, however deep, each before its entries. It follows links, enters no
     * directory twice, and skips only the nodes' files. It looks within runs too: after {@code run --out runs}, every
     * later run lies in the directory of the first.
     *
     * @throws HarnessFailure one line, if a directory cannot be read
     */
    public static List<Path> directoriesIn(Path top) {
        Map<Path, Path> byRealPath = new LinkedHashMap<>();
        Deque<Path> left = new ArrayDeque<>(List.of(top));
        while (!left.isEmpty()) {
            Path directory = left.pop();
            try (Stream<Path> entries = Files.list(directory)) {
                if (byRealPath.putIfAbsent(directory.toRealPath(), directory) == null) {
                    entries.filter(below -> Files.isDirectory(below) && (!below.endsWith(NODES) || isNone(directory)))
                            .sorted(Comparator.reverseOrder())
                            .forEach(left::push);
                }
            } catch (IOException e) {
                throw new HarnessFailure(
                        FileProblem.in(e).orElseGet(() -> directory + " cannot be read: " + e.getMessage()), e);
            }
        }
        return List.copyOf(byRealPath.values());
    }
}
