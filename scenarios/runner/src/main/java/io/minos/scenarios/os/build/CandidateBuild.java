package io.minos.scenarios.os.build;

import io.minos.reports.runs.Provenance;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.os.build.RecordedBuild.Entry;
import io.minos.scenarios.os.build.RecordedBuild.Role;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.image.ImageBuild;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** A build as it is now. It tells whether a run has tested it, by hashing again the files that the run has recorded. */
public final class CandidateBuild {
    /** How the build of a run relates to the candidate. A later constant outweighs an earlier one. */
    public enum Relation {
        SAME,
        /** What is here is the same, but the run's files are not all here. */
        UNCHECKED,
        /** A pass is no evidence for the candidate, and the candidate may have the bug that a violation shows. */
        UNKNOWN,
        /** Something that the nodes have used has changed. */
        OTHER
    }

    /** @param reason sentences on why the run is no evidence for the candidate; empty if it tested the same build */
    public record Match(Relation relation, String reason) {
        public static final Match SAME = new Match(Relation.SAME, "");

        static Match unknown(String reason) {
            return new Match(Relation.UNKNOWN, reason + " Repeat the run.");
        }

        public boolean isSame() {
            return relation == Relation.SAME || relation == Relation.UNCHECKED;
        }

        /** Returns the weightier of the two, or else this one. */
        public Match and(Match other) {
            return other.relation.compareTo(relation) > 0 ? other : this;
        }
    }

    private final String store;
    private final Path home;
    private final List<Path> named;
    private final String declaredSha256;
    /** If the candidate is known only from a run, the states of its files, for those that are not on this machine. */
    private final Optional<Map<Path, String>> recorded;

    private final boolean isImage;
    private final Map<Path, String> states = new HashMap<>();
    /** The digests of the files that its runs have used. */
    private final Set<String> used = new HashSet<>();

    private CandidateBuild(
            String store,
            Path home,
            List<Path> named,
            String declaredSha256,
            Optional<Map<Path, String>> recorded,
            boolean isImage) {
        this.store = store;
        this.home = home;
        this.named = named;
        this.declaredSha256 = declaredSha256;
        this.recorded = recorded;
        this.isImage = isImage;
    }

    public static CandidateBuild of(BuildSource source) {
        return new CandidateBuild(
                source.store(),
                source.home(),
                source.named().stream()
                        .map(path -> source.home()
                                .resolve(RecordedBuild.key(path, source.home()))
                                .normalize())
                        .toList(),
                source.declaredSha256(),
                Optional.empty(),
                false);
    }

    public static CandidateBuild of(StoreProgram program) {
        return program instanceof ImageBuild
                ? new CandidateBuild(
                        program.name(),
                        BuildSource.of(program).home(),
                        List.of(),
                        Sha256.factsOfBuild(program).getOrDefault(Provenance.SHA256, ""),
                        Optional.empty(),
                        true)
                : of(BuildSource.of(program));
    }

    /** Returns the build that lies where a run has found it; nothing if the run has not recorded its files. */
    public static Optional<CandidateBuild> inPlace(TestedBuild tested) {
        return tested.files().map(files -> {
            Map<Path, String> states = new HashMap<>();
            files.entries().stream()
                    .filter(entry -> entry.role() != Role.LISTED)
                    .forEach(entry ->
                            states.put(files.home().resolve(entry.path()).normalize(), entry.state()));
            return new CandidateBuild(
                    tested.build().store(),
                    files.home(),
                    files.named().stream()
                            .map(path -> files.home().resolve(path).normalize())
                            .toList(),
                    files.declaredSha256(),
                    Optional.of(states),
                    false);
        });
    }

    /** Returns the build that has this program, script, jar or directory where the first of these runs had its like. */
    public static CandidateBuild ofFile(Path file, List<TestedBuild> runs) {
        Path given = MachineFiles.real(file.toAbsolutePath().resolveSibling("")).resolve(file.getFileName());
        String sha256 = FileState.whole(given);
        for (RecordedBuild files :
                runs.stream().flatMap(tested -> tested.files().stream()).toList()) {
            Optional<String> same = files.entries().stream()
                    .filter(entry -> entry.state().equals(sha256))
                    .map(Entry::path)
                    .min(Comparator.comparing(path -> !files.named().contains(path)));
            if (same.isPresent()) {
                Path old = files.home().resolve(same.get()).normalize();
                Path moved = given.resolveSibling(old.resolveSibling("").relativize(files.home()))
                        .normalize();
                Path home = Path.of(same.get()).isAbsolute() && !Files.isDirectory(moved) ? files.home() : moved;
                return new CandidateBuild(
                        "",
                        home,
                        files.named().stream()
                                .map(path -> path.equals(same.get())
                                        ? given
                                        : home.resolve(path).normalize())
                                .toList(),
                        files.declaredSha256(),
                        Optional.empty(),
                        false);
            }
        }
        return new CandidateBuild("", given.resolveSibling(""), List.of(given), sha256, Optional.empty(), false);
    }

    /** Returns the store's name; an empty text if only a file of the build is known. */
    public String store() {
        return store;
    }

    public Path home() {
        return home;
    }

    /** Returns a named file that cannot be read. */
    public Optional<Path> unreadable() {
        return named.stream()
                .filter(file -> state(file).matches(FileState.ABSENT + "|" + FileState.UNREADABLE))
                .findFirst();
    }

    /** Returns a digest of the files that are known without a run. */
    public String sha256() {
        return Sha256.ofText(declaredSha256 + named.stream().map(this::state).toList());
    }

    /** Takes note of the files that a run of this build has used. */
    public void learnFrom(TestedBuild tested) {
        tested.files().ifPresent(files -> files.usedDigests().forEach(used::add));
    }

    /** Returns whether a run has used a file that the runs of this build use too. */
    public boolean sharesFileWith(TestedBuild tested) {
        return tested.files().stream().flatMap(RecordedBuild::usedDigests).anyMatch(used::contains);
    }

    public Match compare(TestedBuild tested) {
        Optional<RecordedBuild> files = tested.files();
        if (files.isEmpty()) {
            return tested.hasFiles() ? Match.unknown("Its record of the build's files is damaged.") : byDigest(tested);
        } else if (isImage) {
            return new Match(Relation.OTHER, "It did not run the candidate's images.");
        } else if (tested.run().isMixed() && !files.get().doubt().isEmpty()) {
            return new Match(Relation.UNKNOWN, files.get().doubt());
        }
        return compare(files.get());
    }

    private Match byDigest(TestedBuild tested) {
        String sha256 = tested.build().sha256();
        if (sha256.isEmpty() || tested.run().buildDoubt().isPresent()) {
            return new Match(
                    Relation.UNKNOWN,
                    tested.run().buildDoubt().orElse("It has no digest of its build. Repeat the run."));
        } else if (sha256.equals(declaredSha256)) {
            return recorded.isPresent() ? new Match(Relation.UNCHECKED, "") : Match.SAME;
        }
        if (tested.run().endedBeforeBuild()) {
            return Match.unknown("It was killed before it had recorded the files that its nodes used.");
        }
        return isImage && !tested.run().facts().containsKey(Provenance.SETTINGS)
                ? Match.unknown("An older Minos made it, and hashed the mounted files in another way.")
                : new Match(Relation.OTHER, "");
    }

    private Match compare(RecordedBuild files) {
        Map<String, Path> places = pair(files);
        Set<Path> written = files.entries().stream()
                .filter(entry -> entry.state().equals(FileState.WRITTEN))
                .map(entry -> locate(entry.path(), files, places))
                .collect(Collectors.toSet());
        Match match = named.stream()
                .filter(path -> !places.containsValue(path) && !written.contains(path))
                .filter(files::wouldName)
                .findFirst()
                .map(path -> Match.unknown("Its command did not name " + path + "."))
                .orElse(Match.SAME);
        boolean isHere = files.machine().isEmpty() || files.machine().equals(MachineFiles.ID);
        boolean hasCompared = isHere;
        for (Entry entry : files.entries()) {
            Path place = entry.role() == Role.SYSTEM
                    ? files.home().resolve(entry.path())
                    : locate(entry.path(), files, places);
            // Another machine's system, and what it has installed outside the build's home, need not be here.
            boolean isOfMachine = entry.role() == Role.SYSTEM
                    || (Path.of(entry.path()).isAbsolute()
                            && !files.named().contains(entry.path())
                            && !Files.exists(place));
            if (!entry.state().equals(FileState.WRITTEN) && (isHere || !isOfMachine)) {
                hasCompared |= FileState.isDigest(entry.state());
                match = match.and(compare(entry, place, files, written));
            }
        }
        return hasCompared ? match : match.and(new Match(Relation.UNCHECKED, ""));
    }

    private Match compare(Entry entry, Path place, RecordedBuild files, Set<Path> written) {
        String then = entry.state();
        boolean isElsewhere = recorded.isPresent() && !Files.exists(place) && !then.equals(FileState.ABSENT);
        String now = isElsewhere
                ? (entry.role() == Role.LISTED ? then : recorded.get().getOrDefault(place, then))
                : switch (entry.role()) {
                    case SYSTEM -> FileState.stamp(place);
                    case LISTED ->
                        DirectoryListing.describeAgain(
                                DirectoryListing.entries(place).stream()
                                        .filter(path -> !written.contains(path))
                                        .toList(),
                                then);
                    case USED, EXAMINED ->
                        FileState.isDigest(then) && Files.isDirectory(place) ? FileState.whole(place) : state(place);
                };
        if (now.equals(then) || (FileState.isDigest(then) && now.startsWith(then))) {
            return isElsewhere ? new Match(Relation.UNCHECKED, "") : Match.SAME;
        } else if (entry.role() == Role.LISTED) {
            return Match.unknown("The nodes listed " + place + ", which has other entries now.");
        } else if (then.equals(FileState.ABSENT)) {
            return Match.unknown("The nodes looked for " + place + ", which exists now.");
        } else if (now.equals(FileState.ABSENT) || now.equals(FileState.UNREADABLE)) {
            return Match.unknown(place + " cannot be read here.");
        }
        // A new wrapper may have taken the place of the program in the command, and still start that program.
        boolean isStillRun = files.named().contains(entry.path()) && used.contains(then);
        return entry.role() == Role.USED && FileState.isDigest(then) && !isStillRun
                ? new Match(Relation.OTHER, place + " has changed since.")
                : Match.unknown(place + " has changed since, which may or may not change the store.");
    }

    private String state(Path path) {
        return states.computeIfAbsent(path, FileState::of);
    }

    /** Finds the candidate's file for each that the run's command named: by place, content, name, and then order. */
    private Map<String, Path> pair(RecordedBuild files) {
        Map<String, String> contents = new HashMap<>();
        files.entries().stream()
                .filter(entry -> FileState.isDigest(entry.state()))
                .forEach(entry -> contents.put(entry.path(), entry.state()));
        List<BiPredicate<String, Path>> likenesses = List.of(
                (old, now) -> locate(old, files, Map.of()).equals(now),
                (old, now) -> state(now).equals(contents.get(old)),
                (old, now) -> contents.containsKey(old) && stem(Path.of(old)).equals(stem(now)),
                (old, now) -> files.named().size() == named.size() && contents.containsKey(old));
        Map<String, Path> places = new HashMap<>();
        for (BiPredicate<String, Path> isLike : likenesses) {
            for (String old : files.named()) {
                named.stream()
                        .filter(now -> !places.containsKey(old) && !places.containsValue(now) && isLike.test(old, now))
                        .findFirst()
                        .ifPresent(now -> places.put(old, now));
            }
        }
        return places;
    }

    /** Returns a file's name without its version. */
    private static String stem(Path file) {
        return String.valueOf(file.getFileName()).replaceAll("[\\d.]", "");
    }

    /** Returns where the candidate has a file of the run. One outside the home may have been copied along with it. */
    private Path locate(String key, RecordedBuild files, Map<String, Path> places) {
        Path old = Path.of(key);
        if (places.containsKey(key)) {
            return places.get(key);
        } else if (recorded.isEmpty() && files.onPath().contains(key) && old.isAbsolute()) {
            return Executables.filesOf(List.of(String.valueOf(old.getFileName())), home).stream()
                    .findFirst()
                    .orElse(old)
                    .toAbsolutePath()
                    .normalize();
        } else if (!old.isAbsolute() || home.equals(files.home())) {
            return home.resolve(old).normalize();
        }
        Path moved = home.resolve(files.home().relativize(old)).normalize();
        Path directory = moved.resolveSibling("");
        return Files.exists(moved) || (Files.isDirectory(directory) && !home.startsWith(directory)) ? moved : old;
    }

    /** Returns why a run of a campaign or hunt is no evidence for any of these builds. */
    public static Optional<String> objection(List<CandidateBuild> builds, Provenance run) {
        List<Match> matches = builds.stream()
                .map(build -> build.compare(new TestedBuild(run, false)))
                .toList();
        if (matches.isEmpty()) {
            return Optional.empty();
        } else if (matches.stream().anyMatch(Match::isSame)) {
            return run.buildDoubt();
        }
        Match first = matches.get(0);
        return Optional.of(
                first.relation() == Relation.OTHER
                        ? ("It tested another build. " + first.reason()).strip()
                        : first.reason());
    }
}
