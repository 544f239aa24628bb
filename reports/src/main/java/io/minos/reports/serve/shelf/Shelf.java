package io.minos.reports.serve.shelf;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.judge.JudgementFile;
import io.minos.reports.FileProblem;
import io.minos.reports.LongRunReports;
import io.minos.reports.Reports;
import io.minos.reports.runs.RecordedRun;
import io.minos.reports.text.NextCommands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the runs below a directory and keeps what a list says of them: a judgement is read again only if its file changed. Links
 * are not followed. What lies within them is shown at its own place, and what lies outside is none of our business. Safe for
 * many threads.
 */
public final class Shelf {
    /** As far below as the gate and comparisons look. */
    private static final int DEPTH_MAX = 8;
    /** A run that is under way writes more often; only until its nodes are ready it may take so long, on a busy machine. */
    private static final Duration SILENCE_MAX = Duration.ofMinutes(2);

    private static final Duration JUDGING_MAX = Duration.ofMinutes(10);
    /** For so long at least what was found is taken for what is there. Where looking takes long, it is done less often. */
    private static final Duration FRESH = Duration.ofSeconds(1);

    private static final int REST = 10;

    private static final String LOG = "minos.log";
    private static final String HUNT = "hunt.html";

    /** What a file is known by as long as nobody writes it. */
    private record Stamp(
            FileTime changed, long size, @Nullable Object key) {
        /** Empty: there is no such file. */
        static Optional<Stamp> of(Path file) {
            try {
                BasicFileAttributes found =
                        Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
                return found.isRegularFile()
                        ? Optional.of(new Stamp(found.lastModifiedTime(), found.size(), found.fileKey()))
                        : Optional.empty();
            } catch (IOException e) {
                return Optional.empty();
            }
        }
    }

    private record Kept(Stamp stamp, Shelved read) {}

    /** @param key of the file: a campaign that goes on begins a run's history anew */
    private record Followed(@Nullable Object key, LiveHistory history) {}

    private final Path root;
    private final InstantSource clock;
    private final Map<Path, Kept> judged = new ConcurrentHashMap<>();
    private final Map<Path, Followed> followed = new ConcurrentHashMap<>();
    private Contents contents = new Contents(List.of(), List.of(), List.of(), List.of());
    private Instant stale = Instant.MIN;

    /** @param root as {@link Path#toRealPath} has it */
    public Shelf(Path root, InstantSource clock) {
        this.root = root;
        this.clock = clock;
    }

    /** What is there now, or was a moment ago. */
    public synchronized Contents contents() {
        Instant now = clock.instant();
        if (now.isAfter(stale)) {
            contents = look();
            Duration rest = Duration.between(now, clock.instant()).multipliedBy(REST);
            stale = clock.instant().plus(rest.compareTo(FRESH) > 0 ? rest : FRESH);
        }
        return contents;
    }

    private Contents look() {
        Search search = new Search();
        search.below(root, DEPTH_MAX);
        Set<Path> runs = new HashSet<>(search.runs);
        judged.keySet().retainAll(runs);
        followed.keySet().retainAll(runs);
        List<Shelved> read = search.runs.parallelStream().map(this::read).toList();
        return new Contents(
                of(JudgedRun.class, read)
                        .sorted(Comparator.comparing(JudgedRun::began)
                                .reversed()
                                .thenComparing(JudgedRun::path))
                        .toList(),
                of(UnderWay.class, read).toList(),
                Stream.concat(of(NoRun.class, read), search.others.stream())
                        .sorted(Comparator.comparing(NoRun::path))
                        .toList(),
                search.reports);
    }

    private static <T> Stream<T> of(Class<T> kind, List<Shelved> read) {
        return read.stream().filter(kind::isInstance).map(kind::cast);
    }

    /** The run in a directory, as it is now. Empty: there is none. */
    public Optional<Shelved> run(Path directory) {
        return isRun(directory) ? Optional.of(read(directory)) : Optional.empty();
    }

    private static boolean isRun(Path directory) {
        return Stream.of(Reports.RESULT, Reports.HISTORY)
                .anyMatch(file -> Files.isRegularFile(directory.resolve(file), LinkOption.NOFOLLOW_LINKS));
    }

    private Shelved read(Path run) {
        Optional<Stamp> result = Stamp.of(run.resolve(Reports.RESULT));
        if (result.isEmpty()) {
            return unjudged(run);
        }
        followed.remove(run);
        Kept kept = judged.get(run);
        if (kept == null || !kept.stamp().equals(result.get())) {
            kept = new Kept(result.get(), judged(run, result.get()));
            judged.put(run, kept);
        }
        return kept.read();
    }

    private Shelved judged(Path run, Stamp result) {
        try {
            return JudgedRun.of(
                    name(run),
                    result.changed().toInstant(),
                    new RecordedRun(run, JudgementFile.read(run.resolve(Reports.RESULT))));
        } catch (HarnessFailure unreadable) {
            return new NoRun(name(run), String.valueOf(unreadable.getMessage()), false);
        } catch (RuntimeException odd) { // one file that nobody expected must not hide all others
            return new NoRun(name(run), "Its " + Reports.RESULT + " has an impossible value: " + odd, false);
        }
    }

    private Shelved unjudged(Path run) {
        Optional<Stamp> history = Stamp.of(run.resolve(Reports.HISTORY));
        Duration silence = history.map(stamp -> Duration.between(stamp.changed().toInstant(), clock.instant()))
                .orElse(JUDGING_MAX);
        if (silence.compareTo(JUDGING_MAX) >= 0) {
            followed.remove(run);
        } else {
            try {
                Object key = history.get().key();
                Progress progress = followed.compute(
                                run,
                                (same, before) -> before != null && Objects.equals(before.key(), key)
                                        ? before
                                        : new Followed(key, new LiveHistory(run.resolve(Reports.HISTORY))))
                        .history()
                        .readOn();
                if (silence.compareTo(SILENCE_MAX) < 0 || progress.phase().equals("done")) {
                    return new UnderWay(name(run), progress);
                }
            } catch (HarnessFailure unreadable) {
                return new NoRun(name(run), String.valueOf(unreadable.getMessage()), false);
            }
        }
        return new NoRun(
                name(run),
                "It was not checked: the run was interrupted, or Minos failed." + " Check what was recorded with "
                        + NextCommands.recheck(run, Reports.history(run)),
                true);
    }

    /** From the directory that is served. */
    private String name(Path path) {
        return root.relativize(path).toString();
    }

    /** One walk through the directories. */
    private final class Search {
        private final List<Path> runs = new ArrayList<>();
        private final List<NoRun> others = new ArrayList<>();
        private final List<ManyRuns> reports = new ArrayList<>();

        /** Whether anything is there. Of directories with nothing in them the topmost is named, by whoever has something else. */
        private boolean below(Path directory, int depth) {
            if (isRun(directory)) {
                runs.add(directory); // and what lies in it belongs to it
                segmentUnderWay(directory).ifPresent(runs::add);
                return true;
            }
            List<Path> entries;
            try (Stream<Path> listed = Files.list(directory)) {
                entries = listed.sorted().toList();
            } catch (IOException | UncheckedIOException e) {
                return other(
                        directory, "It cannot be read: " + FileProblem.in(e).orElseGet(e::toString));
            }
            List<Path> barren = new ArrayList<>();
            boolean any = directory.equals(root);
            for (Path entry : entries) {
                if (Files.isSymbolicLink(entry)) {
                    any |= link(entry);
                } else if (Files.isDirectory(entry)) {
                    boolean found = depth > 0 && below(entry, depth - 1);
                    any |= found;
                    // A hunt's findings and its own runs may be none yet, and its page shows them.
                    if (!found && !Files.exists(directory.resolve(HUNT))) {
                        barren.add(entry);
                    }
                } else if (ManyRuns.PAGES.get(entry.getFileName().toString()) instanceof String page) {
                    any = reports.add(ManyRuns.read(entry, name(entry.resolveSibling(page))));
                }
            }
            if (any) {
                barren.forEach(each -> other(
                        each,
                        Files.exists(each.resolve(LOG))
                                ? "The run has not begun yet, or ended before it did; its " + LOG + " may say why."
                                : "There is no run in it."));
            }
            return any;
        }

        /** The segment that a long run is recording is listed too, because the run's own result is an interim one. */
        private Optional<Path> segmentUnderWay(Path run) {
            try {
                return !LongRunReports.isLongRun(run)
                        ? Optional.empty()
                        : Optional.of(LongRunReports.segment(run, LongRunReports.lastSegment(run)))
                                .filter(last -> !Files.isSymbolicLink(last)
                                        && isRun(last)
                                        && !Files.exists(last.resolve(Reports.RESULT)));
            } catch (IOException | UncheckedIOException e) {
                return Optional.empty();
            }
        }

        private boolean other(Path path, String why) {
            return others.add(new NoRun(name(path), why, false));
        }

        private boolean link(Path link) {
            try {
                Path real = link.toRealPath();
                return real.startsWith(root) || !Files.isDirectory(real)
                        ? Files.isDirectory(real)
                        : other(link, "It leads out of the directory that is served: serve its target by itself.");
            } catch (IOException e) {
                return other(link, "It is a broken link.");
            }
        }
    }
}
