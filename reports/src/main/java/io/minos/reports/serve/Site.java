package io.minos.reports.serve;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.JudgementFile;
import io.minos.reports.Reports;
import io.minos.reports.compare.Comparison;
import io.minos.reports.compare.ComparisonPage;
import io.minos.reports.compare.Pair;
import io.minos.reports.document.Page;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.serve.page.Filter;
import io.minos.reports.serve.page.Frame;
import io.minos.reports.serve.page.Links;
import io.minos.reports.serve.page.LivePage;
import io.minos.reports.serve.page.ProblemPage;
import io.minos.reports.serve.page.RunPage;
import io.minos.reports.serve.page.RunsPage;
import io.minos.reports.serve.page.TrendsPage;
import io.minos.reports.serve.shelf.JudgedRun;
import io.minos.reports.serve.shelf.Shelf;
import io.minos.reports.serve.shelf.Shelved;
import io.minos.reports.serve.shelf.UnderWay;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What is at which address. It knows nothing of HTTP but addresses and their parameters. */
final class Site {
    private static final int OK = 200;
    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;

    private final Path root;
    private final Shelf shelf;

    /** @param root as {@link Path#toRealPath} has it */
    Site(Path root, InstantSource clock) {
        this.root = root;
        this.shelf = new Shelf(root, clock);
    }

    Shelf shelf() {
        return shelf;
    }

    /** @param path as the browser sent it, with its escapes */
    Answer answer(String path, Map<String, List<String>> query) throws IOException {
        try {
            return switch (path) {
                case "/" -> page(new RunsPage(shelf.contents(), Filter.of(query), served()).html());
                case Links.TRENDS -> page(new TrendsPage(shelf.contents().runs(), Filter.of(query)).html());
                case Links.COMPARE -> compared(query.getOrDefault("run", List.of()));
                case Links.SCRIPT -> new Answer.Script(Frame.script());
                default ->
                    path.startsWith(Links.RUNS)
                            ? below(path)
                            : path.startsWith(Links.ZIP) ? zipped(path) : missing(path);
            };
        } catch (IllegalArgumentException wrong) {
            return problem(BAD_REQUEST, String.valueOf(wrong.getMessage()));
        } catch (HarnessFailure unreadable) {
            return problem(NOT_FOUND, String.valueOf(unreadable.getMessage()));
        }
    }

    private String served() {
        return String.valueOf(root.getFileName() == null ? root : root.getFileName());
    }

    private static Answer page(String html) {
        return new Answer.Page(OK, html);
    }

    static Answer problem(int status, String sentence) {
        return new Answer.Page(status, new ProblemPage(sentence).html());
    }

    private static Answer missing(String what) {
        return problem(NOT_FOUND, "There is nothing at " + what + ".");
    }

    private Answer compared(List<String> paths) {
        if (paths.size() != 2) {
            return problem(
                    BAD_REQUEST,
                    "Two runs can be compared, and "
                            + (paths.isEmpty() ? "none was" : paths.size() == 1 ? "one was" : paths.size() + " were")
                            + " chosen: tick two in the list.");
        }
        List<RecordedRun> runs = paths.stream()
                .map(this::judged)
                .sorted(Comparator.comparing(JudgedRun::began))
                .map(run -> new RecordedRun(
                        Path.of(run.path()),
                        JudgementFile.read(root.resolve(run.path()).resolve(Reports.RESULT))))
                .toList();
        return page(ComparisonPage.html(
                Comparison.of(new Pair(runs.get(0), runs.get(1))), file -> Links.RUNS + Page.address(file.toString())));
    }

    private JudgedRun judged(String path) {
        Path directory = place(path).orElseThrow(() -> new HarnessFailure("There is no run " + path + "."));
        if (shelf.run(directory).orElse(null) instanceof JudgedRun run) {
            return run;
        }
        throw new HarnessFailure(path + " has no readable result, so it cannot be compared.");
    }

    private Answer below(String path) throws IOException {
        String name = decoded(path.substring(Links.RUNS.length()));
        Optional<Path> found = place(name);
        if (found.isEmpty()) {
            return missing(name);
        }
        if (Files.isRegularFile(found.get())) {
            return new Answer.Whole(found.get());
        }
        Optional<Shelved> run = shelf.run(found.get());
        if (run.isEmpty()) {
            return new Answer.Moved("/?q=" + Links.word(name)); // a directory of runs
        }
        if (!path.endsWith("/")) {
            return new Answer.Moved(Links.run(name));
        }
        return page(
                run.get() instanceof UnderWay underWay
                        ? new LivePage(underWay).html()
                        : new RunPage(
                                        run.get(),
                                        RunFiles.of(found.get()).listed(),
                                        run.filter(JudgedRun.class::isInstance)
                                                .flatMap(judged -> before((JudgedRun) judged)))
                                .html());
    }

    private Optional<JudgedRun> before(JudgedRun run) {
        return shelf.contents().runs().stream()
                .filter(other -> other.began().isBefore(run.began())
                        && other.subject().kind().equals(run.subject().kind()))
                .findFirst();
    }

    private Answer zipped(String path) {
        String name = decoded(path.substring(Links.ZIP.length()));
        Optional<Path> found =
                place(name).filter(directory -> shelf.run(directory).isPresent());
        return found.isPresent()
                ? new Answer.Zipped(found.get())
                : problem(NOT_FOUND, "There is no run in " + name + ".");
    }

    /** A plus is a plus in a path. */
    private static String decoded(String path) {
        return URLDecoder.decode(path.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    /** The file or directory of this name below the one that is served; empty: there is none, or it lies elsewhere, be it by dots or by a link. */
    private Optional<Path> place(String name) {
        if (name.startsWith("/") || name.indexOf('\0') >= 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(root.resolve(name).toRealPath()).filter(real -> real.startsWith(root));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
