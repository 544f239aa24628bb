package io.minos.scenarios.identity.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.reports.runs.Provenance;
import io.minos.reports.runs.internal.SystemPrograms;
import io.minos.scenarios.files.FileTrees;
import io.minos.scenarios.files.Sha256;
import io.minos.scenarios.identity.internal.ProgramDirectory.Entry;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.internal.image.ImageBuild;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A build as it is now. It tells whether a run has tested it, by the files that the run has recorded. */
public final class CandidateBuild {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** How the build of a run relates to the candidate. */
    public enum Relation { SAME, UNKNOWN, OTHER }

    /** @param reason sentences on why the run is no evidence for the candidate; empty if it tested the same build */
    public record Match(Relation relation, String reason) {
        static final Match SAME = new Match(Relation.SAME, "");

        static Match other(String reason) {
            return new Match(Relation.OTHER, reason);
        }

        static Match unknown(String reason) {
            return new Match(Relation.UNKNOWN, reason);
        }
    }

    private final BuildSource source;
    private final NamedCode named;
    /** The digests under which a run without a record of its files has tested it. The present one comes first. */
    private final List<String> declaredDigests;
    private final Map<BuildFile, Optional<String>> digests = new HashMap<>();
    private final Map<ProgramDirectory, Map<String, Entry>> listings = new HashMap<>();
    private final Map<BuildFile, String> own = new LinkedHashMap<>();

    private CandidateBuild(BuildSource source, List<String> declaredDigests) {
        this.source = source;
        this.declaredDigests = declaredDigests;
        named = new NamedCode(source);
        Stream.concat(source.ownDeclared().stream(), named.files().stream())
                .forEach(file -> file.sha256().ifPresent(sha256 -> own.put(file, sha256)));
    }

    public static CandidateBuild of(BuildSource source) {
        return new CandidateBuild(source, List.of(source.declaredSha256()));
    }

    /** Returns the build that has this program, script, jar or directory. */
    public static CandidateBuild ofFile(Path file) {
        return of(BuildSource.ofFile(file));
    }

    public static CandidateBuild of(StoreProgram program) {
        if (program instanceof ImageBuild images) {
            Path here = Path.of("");
            return new CandidateBuild(new BuildSource(program.name(), here, List.of(), List.of(), List.of(), here, ""),
                    List.of(Sha256.factsOfBuild(program).getOrDefault(Provenance.SHA256, ""),
                            Sha256.combined(List.copyOf(images.images().values())),
                            Sha256.combined(List.copyOf(images.imageIds().values()))));
        }
        return of(BuildSource.of(program, () -> command(program)));
    }

    /**
     * Asks for the command of a node that is never started. The store may write files into its data directory.
     *
     * @return no words if the store has no command for such a node
     */
    private static List<String> command(StoreProgram program) {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        List<InetSocketAddress> peers = Collections.nCopies(Math.max(1, program.peerPorts()), address);
        try {
            Path place = Files.createTempDirectory("minos-candidate-");
            try {
                return program.command(new NodePlace("n1", Files.createDirectory(place.resolve("n1")), peers, address,
                        Map.of("n1", peers), OptionalLong.empty()), program.flagsWhenJudged()).stream()
                        .filter(word -> !word.contains(place.toString())).toList();
            } finally {
                FileTrees.delete(place);
            }
        } catch (IOException | RuntimeException e) {
            return List.of();
        }
    }

    /** Returns the store's name; an empty text if only a file of the build is known. */
    public String store() {
        return source.store();
    }

    /** Returns a declared file that cannot be read. */
    public Optional<Path> unreadable() {
        return source.declared().stream().filter(file -> Sha256.of(file).isEmpty()).findFirst();
    }

    /** Returns a digest of the files that are known without a run. */
    public String sha256() {
        List<String> declared = source.ownDeclared().stream().map(own::get).toList();
        List<String> others = new ArrayList<>(own.values());
        others.removeAll(declared);
        String sha256 = ObservedBuild.combined(declaredDigests.get(0), others);
        return sha256.isEmpty() ? named.commandSha256() : sha256;
    }

    /** Compares it with the build that a run began with. */
    public Match compareInitial(Provenance run) {
        return compare(run, run.fact(Provenance.SHA256), run.facts().get(Provenance.BUILD));
    }

    /** Compares it with the build that an upgrade ended on. */
    public Match compareFinal(Provenance run) {
        return compare(run, run.fact(Provenance.FINAL_SHA256), run.facts().get(Provenance.FINAL_BUILD));
    }

    private Match compare(Provenance run, String sha256, @Nullable Object record) {
        if (record == null) {
            Match match = compareDigest(run, sha256);
            return match.equals(Match.SAME) ? compareTimes(run, source.ownDeclared()) : match;
        }
        JsonNode json = JSON.valueToTree(record);
        try {
            RecordedBuild tested = RecordedBuild.of(json);
            boolean hasChanged = run.isMixed() && !tested.doubt().isEmpty();
            Match match = hasChanged || !json.has("files") ? Match.unknown(tested.doubt()) : compareFiles(tested);
            return match.equals(Match.SAME) && !json.has(RecordedBuild.DIRECTORIES)
                    ? compareTimes(run, tested.files().keySet()) : match;
        } catch (IllegalArgumentException damaged) {
            return Match.unknown("Its record of the build's files is damaged. Repeat the run.");
        }
    }

    /** An older Minos hashed only the declared files. */
    private Match compareDigest(Provenance run, String sha256) {
        Optional<String> doubt = run.buildDoubt();
        if (sha256.isEmpty() || doubt.isPresent()) {
            return Match.unknown(doubt.orElse("It has no digest of its build. Repeat the run."));
        } else if (!declaredDigests.contains(sha256)) {
            return Match.other("");
        }
        List<BuildFile> declared = source.ownDeclared().stream()
                .filter(file -> !SystemPrograms.isConfiguration(file.name())).toList();
        boolean onlyWrappers = !declared.isEmpty() && declared.stream().allMatch(named::isShellScript);
        return onlyWrappers && (named.startsInterpreter() || !declared.containsAll(named.files()))
                ? Match.unknown("Its digest covers " + declared.get(0).name() + ", and not what that script starts. "
                        + "Repeat the run.") : Match.SAME;
    }

    /** An older Minos hashed no directory, so only their times show that the other files there are unchanged. */
    private Match compareTimes(Provenance run, Collection<BuildFile> hashed) {
        Instant started = run.started().orElse(Instant.MAX);
        Set<Path> known = hashed.stream().flatMap(file -> file.members().stream()).collect(Collectors.toSet());
        for (ProgramDirectory directory : source.directories()) {
            if (source.isVouchedFor() || directory.scope() == ProgramDirectory.Scope.PARENT) {
                continue;
            }
            try {
                for (String name : directory.names()) {
                    Path file = directory.path().resolve(name);
                    if (!known.contains(file) && Files.getLastModifiedTime(file).toInstant().isAfter(started)) {
                        return Match.unknown("An older Minos made it, and did not hash " + file + ", which has been "
                                + "written since. Repeat the run.");
                    }
                }
            } catch (IOException e) {
                return Match.unknown(directory.path() + " " + e.getMessage() + ". " + source.remedy());
            }
        }
        return Match.SAME;
    }

    private Match compareFiles(RecordedBuild tested) {
        Path home = tested.home();
        if (store().isEmpty()) {
            Optional<BuildFile> same = tested.files().keySet().stream()
                    .filter(file -> declaredDigests.contains(tested.files().get(file))).findFirst();
            if (same.isEmpty()) {
                return Match.other("");
            }
            home = same.get().path().resolveSibling(".").normalize();
        }
        List<Match> differences = new ArrayList<>();
        Map<Path, Path> moves = moves(tested);
        for (Map.Entry<BuildFile, String> file : tested.files().entrySet()) {
            difference(file.getKey(), file.getValue(), home, moves).ifPresent(differences::add);
        }
        for (TestedDirectory directory : tested.directories()) {
            differences.addAll(differences(directory, place(directory, home, moves), tested.isVouchedFor()));
        }
        differences.addAll(additions(tested));
        return differences.stream().filter(match -> match.relation() == Relation.OTHER).findFirst()
                .or(() -> differences.stream().findFirst()).orElse(Match.SAME);
    }

    /**
     * Returns the directories that the commands have left, each with the one to which they lead now, as when a link or
     * the PATH has changed. A program that has moved loads the libraries beside its new place.
     */
    private Map<Path, Path> moves(RecordedBuild tested) {
        Map<Path, Path> moves = new TreeMap<>(Comparator.<Path>naturalOrder().reversed());
        named.places().forEach((name, now) -> {
            Path from = tested.places().getOrDefault(name, now);
            for (Path to = now; !from.equals(to) && from.getParent() != null && to.getParent() != null;) {
                moves.put(from, to);
                if (!Objects.equals(from.getFileName(), to.getFileName())) break;
                from = from.getParent();
                to = to.getParent();
            }
        });
        return moves;
    }

    /**
     * Looks for a file of the run among those that the candidate names, then beside a program that has moved, then in
     * the candidate's home, and then where it was.
     *
     * @param moves has each directory before its parent
     */
    private Optional<Match> difference(BuildFile file, String sha256, Path home, Map<Path, Path> moves) {
        if (own.entrySet().stream().anyMatch(each -> each.getValue().equals(sha256)
                && (each.getKey().name().equals(file.name()) || source.ownDeclared().contains(each.getKey())))) {
            return Optional.empty();
        }
        var moved = new BuildFile(source.home().resolve(home.relativize(file.path())), file.pattern());
        Optional<BuildFile> beside = moves.keySet().stream().filter(file.path()::startsWith).findFirst()
                .map(from -> new BuildFile(moves.get(from).resolve(from.relativize(file.path())), file.pattern()));
        BuildFile present = beside.orElse(Files.exists(moved.path()) ? moved : file);
        Optional<String> now = digests.computeIfAbsent(present, BuildFile::sha256);
        if (now.isEmpty()) {
            return Optional.of(Match.unknown("It ran " + file + ", and " + present + " cannot be read here. Restore "
                    + "that, or repeat the run."));
        }
        if (file.holdsTests() && !now.get().equals(sha256)) {
            return Optional.of(Match.unknown(present + " has changed since, which may or may not have changed the "
                    + "store. Repeat the run."));
        }
        return now.get().equals(sha256) ? Optional.empty() : Optional.of(Match.other(beside.isPresent()
                ? "It did not run " + present + "." : present + " has changed since."));
    }

    /** Looks for a directory of the run as for a file. It has moved if one of its files is at the new place. */
    private Path place(TestedDirectory tested, Path home, Map<Path, Path> moves) {
        Path old = tested.directory().path();
        Path moved = source.home().resolve(home.relativize(old)).normalize();
        if (old.equals(home) && !store().isEmpty()) {
            return moved;
        }
        return Optional.ofNullable(moves.get(old)).orElse(tested.files().keySet().stream()
                .anyMatch(name -> Files.exists(moved.resolve(name))) ? moved : old);
    }

    private List<Match> differences(TestedDirectory tested, Path place, boolean isDeclared) {
        var directory = new ProgramDirectory(place, tested.directory().scope());
        try {
            if (directory.scope() == ProgramDirectory.Scope.PARENT) {
                return tested.differences(place, tested.relisted(place), isDeclared);
            } else if (!listings.containsKey(directory)) {
                listings.put(directory, directory.list());
            }
            return tested.differences(place, listings.getOrDefault(directory, Map.of()), isDeclared);
        } catch (IOException e) {
            return List.of(Match.unknown(place + " " + e.getMessage() + " now. " + source.remedy()));
        }
    }

    /** Returns what the candidate has and the run had not. */
    private List<Match> additions(RecordedBuild tested) {
        List<Match> additions = new ArrayList<>();
        if (!source.isVouchedFor() && source.commands().contains(List.<String>of())) {
            additions.add(Match.unknown("Minos cannot tell what the store starts now. " + source.remedy()));
        }
        if (!store().isEmpty() && !declaredDigests.contains(tested.declaredSha256())) {
            additions.add(tested.isVouchedFor() == source.isVouchedFor() ? Match.other("")
                    : Match.unknown("It declared other files as its build. Repeat the run."));
        }
        for (BuildFile file : named.files()) {
            if (!tested.files().containsValue(own.get(file)) && !tested.unhashed().contains(file.name())) {
                additions.add(SystemPrograms.isConfiguration(file.name())
                        ? Match.unknown("It did not read " + file + ". Repeat the run.")
                        : Match.other("It did not run " + file + "."));
            }
        }
        for (BuildFile file : named.testClassPath()) {
            if (!tested.files().containsValue(digests.computeIfAbsent(file, BuildFile::sha256).orElse(""))) {
                additions.add(Match.unknown("It did not run " + file + ", which the tests have now. Repeat the run."));
            }
        }
        if (!store().isEmpty() && !source.commands().isEmpty()) {
            tested.places().keySet().stream().filter(name -> !named.places().containsKey(name)).findFirst()
                    .ifPresent(name -> additions.add(Match.unknown("It ran " + name + ", which the start command does "
                            + "not find now. Put it on the PATH, or where the command looks.")));
        }
        if (!store().isEmpty() && !named.commandSha256().equals(tested.commandSha256())) {
            named.directories().stream().filter(name -> !tested.hasDirectory(name)).findFirst().ifPresent(other ->
                    additions.add(Match.other("Its command did not name " + source.home().resolve(other) + ".")));
        }
        return additions;
    }

    /** Returns why a run of a campaign or hunt is no evidence for any of these builds. */
    public static Optional<String> objection(List<CandidateBuild> builds, Provenance run) {
        List<Match> matches = builds.stream().map(build -> build.compareInitial(run)).toList();
        if (matches.isEmpty()) {
            return Optional.empty();
        } else if (matches.contains(Match.SAME)) {
            return run.buildDoubt();
        }
        Match first = matches.get(0);
        return Optional.of(first.relation() == Relation.OTHER ? ("It tested another build. " + first.reason()).strip()
                : first.reason());
    }
}
