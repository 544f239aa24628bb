package io.minos.scenarios.os.build;

import io.minos.nemesis.process.FileWatch.Use;
import io.minos.nemesis.process.Host;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.os.build.RecordedBuild.Entry;
import io.minos.scenarios.os.build.RecordedBuild.Role;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The files of one build, as the nodes of a run have used them so far. It is not thread-safe. */
final class ObservedBuild {
    private static final int NAMES_MAX = 6;
    private static final int PATHS_MAX = 100_000;
    private static final Path MINOS = Path.of("").toAbsolutePath();
    private static final Path ABOVE_MINOS = MINOS.resolve("..").normalize();
    /** Python reads such a file in place of its source, and writes it anew when that has changed (PEP 3147). */
    private static final Pattern BYTECODE = Pattern.compile("(.*)/__pycache__(?:/([^/.]+)\\.[^/]*\\.pyc|/.*)?");

    private final BuildSource source;
    private final Instant began;
    private final List<Path> output;
    private final String declaredSha256;
    /** The states of the named files before the first start. A listed directory counts with all its files. */
    private final Map<Path, String> named = new LinkedHashMap<>();

    private final NavigableMap<Path, SeenFile> files = new TreeMap<>();
    /** How the record spells each of them. */
    private final Map<Path, String> spellings = new HashMap<>();

    /** Each start of a node reports the same uses again, and only the first report of a use tells anything. */
    private final Set<Map.Entry<Use, String>> reported = new HashSet<>();

    private final Set<Path> tools = new HashSet<>();
    private final Set<Path> generatedPrograms = new TreeSet<>();
    private String unseen = "";
    private String doubt = "";
    private String changed = "";
    private boolean hasServer;
    private boolean isSealed;
    /** The names of the undeclared files that the digest covers, by their digests. */
    private @Nullable Map<String, String> covered;

    /** @param output the directories in which the nodes keep their data, and Minos its files for them */
    ObservedBuild(BuildSource source, Instant began, List<Path> output) {
        this.source = source;
        this.began = began;
        this.output = output;
        declaredSha256 = source.declaredSha256();
        for (Path path : source.named()) {
            boolean isListed = source.listed().stream()
                    .anyMatch(listed -> listed.toAbsolutePath().equals(path));
            named.put(path, isListed ? FileState.whole(path) : FileState.of(path));
            if (isListed && !FileState.isDigest(named.get(path))) {
                doubt = "The declared file " + path + " is missing, unreadable or too large a directory. Correct the "
                        + "declaration.";
            }
        }
    }

    void add(Use use, String text) {
        if (reported.size() > PATHS_MAX) reported.clear();
        if (!reported.add(Map.entry(use, text))) return;
        Matcher bytecode = BYTECODE.matcher(text);
        if (use == Use.UNSEEN) {
            unseen = text;
        } else if (files.size() > PATHS_MAX) {
            unseen = "they use too many";
        } else if (bytecode.matches()) {
            if (use == Use.READ && bytecode.group(2) != null) {
                add(use, bytecode.group(1) + "/" + bytecode.group(2) + ".py");
            }
        } else {
            try {
                add(use, Path.of(text.replaceFirst(" \\(deleted\\)$", "")), text.indexOf('\uFFFD') < 0);
            } catch (InvalidPathException e) {
                unseen = "the locale cannot express the name of one";
            }
        }
    }

    private void add(Use use, Path given, boolean isLegible) {
        String spelling = RecordedBuild.key(given, source.home());
        Path path = source.home().resolve(spelling).normalize();
        Path real = MachineFiles.real(path);
        hasServer |= use == Use.BIND;
        if (output.stream().anyMatch(directory -> path.startsWith(directory) || real.startsWith(directory))) {
            if (use == Use.EXECUTE) {
                generatedPrograms.add(path);
            }
        } else if (!MachineFiles.isIgnored(path) && !JavaClassPath.isList(path) && !isOfGetcwd(use, path)) {
            if (!isLegible) {
                unseen = "the name of one is not in UTF-8";
            }
            boolean isTool = MachineFiles.isTool(path, source.home());
            boolean isOwn = named.containsKey(path)
                    || (use == Use.BIND && !isTool)
                    || (source.hasOwnHome() && path.startsWith(source.home()) && !isTool);
            SeenFile file = files.computeIfAbsent(path, first -> new SeenFile(path, !isSealed));
            boolean isFirstStart = use == Use.EXECUTE && !file.uses.contains(use);
            file.add(
                    use == Use.BIND ? Use.EXECUTE : use,
                    MachineFiles.isSystem(path)
                            || (isTool && use != Use.READ && !Files.isDirectory(path))
                            || tools.stream().anyMatch(tool -> MachineFiles.isOfRuntime(real, tool)),
                    isOwn);
            if (isTool && isFirstStart && Files.exists(real)) {
                tools.add(real);
            }
            spellings.putIfAbsent(path, spelling);
            if (isFirstStart) {
                addInterpreter(path);
            }
        }
    }

    /** On a disk in a mount namespace, getcwd(3) lists each directory above Minos's own, and examines its entries. */
    private boolean isOfGetcwd(Use use, Path path) {
        Path directory = path.resolveSibling("");
        return use == Use.EXAMINE
                && ABOVE_MINOS.startsWith(directory)
                && files.containsKey(directory)
                && files.get(directory).wasListed();
    }

    /** The kernel opens a script's interpreter without a call that the filter could see. */
    private void addInterpreter(Path program) {
        try (InputStream in =
                Files.isRegularFile(program) ? Files.newInputStream(program) : InputStream.nullInputStream()) {
            String start = new String(in.readNBytes(256), StandardCharsets.UTF_8);
            Matcher interpreter = Pattern.compile("#![ \t]*(/\\S+)").matcher(start);
            if (interpreter.lookingAt()) {
                add(Use.EXECUTE, interpreter.group(1));
            } else if (start.startsWith("\177ELF\1")) {
                unseen = program + " is a 32-bit program";
            }
        } catch (IOException unreadable) {
            // Its state says so.
        }
    }

    /** The gate reads the files of its own machine, so those of another host must be copies of them. */
    void addHost(String node, Host host) {
        unseen = "they run on other hosts";
        List<Path> paths = named.keySet().stream()
                .flatMap(path -> Sha256.filesIn(path, "").orElse(List.of(path)).stream())
                .toList();
        try {
            Map<Path, String> there = RemoteDigests.of(host, paths);
            paths.stream()
                    .filter(path -> !FileState.of(path).equals(there.get(path)))
                    .findFirst()
                    .ifPresent(path ->
                            doubt = node + " has another " + path + " than this machine. Copy the build to its host.");
        } catch (IOException e) {
            doubt = "Minos cannot hash the files on the host of " + node + ": " + e.getMessage() + ".";
        }
    }

    /** Notes that the nodes serve. What they load from now on depends on the workload and the faults. */
    void seal() {
        isSealed = true;
    }

    private boolean isWritten(SeenFile file) {
        for (Path above = file.path; above != null; above = above.getParent()) {
            if (files.containsKey(above) && files.get(above).uses.contains(Use.RENAME)) {
                return true;
            }
        }
        return file.uses.contains(Use.WRITE)
                && (!file.wasOpened()
                        || !FileState.isDigest(file.state())
                        || file.hasChanged()
                        || file.has("unix:ctime", began));
    }

    private boolean isWritten(Path path) {
        return files.containsKey(path) && isWritten(files.get(path));
    }

    /** @param servesClients whether one of the nodes' processes must have bound a socket */
    RecordedBuild recorded(boolean servesClients) {
        Map<Path, Entry> entries = new TreeMap<>();
        List<Entry> listings = new ArrayList<>();
        Set<Path> opened = files.values().stream()
                .filter(SeenFile::wasOpened)
                .map(file -> MachineFiles.real(file.path))
                .collect(Collectors.toSet());
        for (SeenFile file : files.values()) {
            entry(file).ifPresent(entry -> entries.put(file.path, entry));
            if (file.wasListed() && !file.isSystem()) {
                Optional.of(listing(file, opened))
                        .filter(entry -> !entry.state().startsWith(":"))
                        .ifPresent(listings::add);
            }
        }
        addLinkedNames(entries);
        String blind = whyBlind(servesClients, entries.values());
        named.forEach((path, state) -> addNamed(path, state, !blind.isEmpty(), entries));
        boolean hasClassPath = !source.classPath().isEmpty()
                && source.classPath().stream().noneMatch(entry -> source.home().startsWith(MachineFiles.real(entry)));
        String problem = !changed.isEmpty()
                ? changed
                : !doubt.isEmpty()
                        ? doubt
                        : blind.isEmpty() || !source.listed().isEmpty() || hasClassPath
                                ? ""
                                : "Minos cannot see all files that the nodes use, because " + blind + ". "
                                        + source.remedy();
        List<Path> directories = Stream.of(
                        System.getenv().getOrDefault("PATH", "").split(":", -1))
                .map(entry -> Path.of(entry).toAbsolutePath().normalize())
                .toList();
        return new RecordedBuild(
                source.home(),
                MachineFiles.ID,
                declaredSha256,
                named.keySet().stream().map(this::key).toList(),
                files.values().stream()
                        .filter(file -> file.uses.contains(Use.EXECUTE)
                                && !file.isSystem()
                                && FileState.isDigest(file.state())
                                && directories.contains(file.path.getParent()))
                        .map(file -> key(file.path))
                        .toList(),
                Stream.concat(entries.values().stream(), listings.stream()).toList(),
                problem);
    }

    private String key(Path path) {
        String known = spellings.get(path);
        return known != null ? known : RecordedBuild.key(path, source.home());
    }

    private Optional<Entry> entry(SeenFile file) {
        String key = key(file.path);
        String state = file.state();
        if (isWritten(file)) {
            // A gate needs to know of it only to tell it from a new file of the build.
            return Optional.of(new Entry(Role.EXAMINED, key, FileState.WRITTEN))
                    .filter(entry -> file.path.startsWith(source.home()) && Files.exists(file.path));
        } else if (state.equals(FileState.SPECIAL) || (state.equals(FileState.DIRECTORY) && !matters(file))) {
            return Optional.empty();
        } else if (file.isSystem()) {
            return Optional.of(new Entry(Role.SYSTEM, key, state));
        }
        boolean wasThere = FileState.isDigest(state);
        if (file.hasChanged() || file.has("lastModifiedTime", began)) {
            if (changed.isEmpty()
                    && ((wasThere && file.hasChanged()) || source.listed().isEmpty())) {
                changed = file.path + " changed during the run. Repeat the run, and leave the build alone meanwhile. "
                        + "If the run itself makes that file: " + source.remedy();
            }
            return Optional.empty();
        }
        return Optional.of(new Entry(wasThere && file.wasOpened() ? Role.USED : Role.EXAMINED, key, state));
    }

    /** A directory says nothing if it only leads to something else. */
    private boolean matters(SeenFile directory) {
        Path next = files.higherKey(directory.path.resolve("\1"));
        return !directory.isSystem()
                && Stream.concat(output.stream(), Stream.of(source.home(), MINOS, next))
                        .noneMatch(path -> path != null && path.startsWith(directory.path));
    }

    private Entry listing(SeenFile directory, Set<Path> opened) {
        Path path = directory.path;
        boolean isForImport = !directory.uses.contains(Use.LIST)
                && opened.stream().anyMatch(file -> file.toString().endsWith(".py"))
                && (path.equals(source.home()) || DirectoryListing.hasModules(path));
        boolean getsOutput = ABOVE_MINOS.startsWith(path)
                || output.stream().anyMatch(place -> place.startsWith(path))
                || files.values().stream().anyMatch(file -> path.equals(file.path.getParent()) && isWritten(file));
        return new Entry(
                Role.LISTED,
                key(path),
                DirectoryListing.describe(
                        directory.entries().stream()
                                .filter(entry -> !isWritten(entry))
                                .toList(),
                        entry -> opened.contains(MachineFiles.real(entry)),
                        isForImport,
                        getsOutput));
    }

    /** A program that has resolved a symbolic link opens the target, and would open another after a change. */
    private void addLinkedNames(Map<Path, Entry> entries) {
        Map<Path, Entry> direct = Map.copyOf(entries);
        for (SeenFile link : files.values()) {
            Path target = MachineFiles.real(link.path);
            if (link.isSystem()
                    || target.equals(link.path)
                    || isWritten(link)
                    || source.home().startsWith(target)) {
                continue;
            }
            direct.forEach((path, entry) -> {
                if (entry.role() == Role.USED && path.startsWith(target)) {
                    Path name = link.path.resolve(target.relativize(path));
                    entries.put(name, new Entry(Role.USED, key(name), entry.state()));
                }
            });
        }
    }

    private String whyBlind(boolean servesClients, Collection<Entry> entries) {
        if (!unseen.isEmpty()) {
            return unseen;
        } else if (servesClients && !hasServer) {
            return "the server is no process that the node's command has started";
        }
        Set<String> known = entries.stream().map(Entry::state).collect(Collectors.toSet());
        for (SeenFile file : files.values()) {
            if (file.uses.contains(Use.FOREIGN) && !isWritten(file)) {
                return "they have a " + file.path + " of their own, as in a container";
            } else if (file.state().equals(FileState.UNREADABLE) && file.wasOpened()) {
                return "it cannot read " + file.path;
            } else if (file.uses.contains(Use.EXECUTE)
                    && isWritten(file)
                    && !(FileState.isDigest(file.state()) && known.contains(file.state()))) {
                generatedPrograms.add(file.path);
            }
        }
        return generatedPrograms.stream()
                .findFirst()
                .map(program -> "they ran " + program + ", which was written during the run")
                .orElse("");
    }

    /** Where Minos is blind, the named files stand for what the nodes have used. */
    private void addNamed(Path path, String state, boolean isBlind, Map<Path, Entry> entries) {
        Path seen = source.home().resolve(key(path)).normalize();
        if (isWritten(seen)) {
            entries.put(seen, new Entry(Role.EXAMINED, key(path), FileState.WRITTEN));
            return;
        }
        boolean isWhole =
                FileState.isDigest(state) || (isBlind && !source.home().startsWith(MachineFiles.real(path)));
        String now = isWhole ? FileState.whole(path) : FileState.of(path);
        if (changed.isEmpty() && FileState.isDigest(state) && !now.equals(state)) {
            changed = path + " changed during the run. Repeat the run, and leave the build alone meanwhile.";
        }
        boolean wasUsed = (isBlind && isWhole)
                || (entries.containsKey(seen) && entries.get(seen).role() == Role.USED);
        entries.put(seen, new Entry(wasUsed ? Role.USED : Role.EXAMINED, key(path), now));
    }

    boolean hasChanged() {
        return !changed.isEmpty();
    }

    /** Returns the digest of the declared files and of those that the nodes used at their start. It never changes. */
    String sha256(RecordedBuild recorded) {
        if (covered == null) {
            Set<String> declared =
                    source.declared().stream().map(FileState::whole).collect(Collectors.toSet());
            covered = recorded.entries().stream()
                    .filter(entry -> entry.role() == Role.USED && !declared.contains(entry.state()) && isEarly(entry))
                    .sorted(Comparator.comparing(entry -> Path.of(entry.path()).isAbsolute()))
                    .collect(Collectors.toMap(
                            Entry::state,
                            entry -> entry.path().replaceFirst(".*/", ""),
                            (first, copy) -> first,
                            LinkedHashMap::new));
        }
        return covered.isEmpty()
                ? declaredSha256
                : Sha256.ofText(declaredSha256 + "\n" + String.join("\n", new TreeSet<>(covered.keySet())) + "\n");
    }

    private boolean isEarly(Entry entry) {
        SeenFile file = files.get(source.home().resolve(entry.path()).normalize());
        return file == null ? named.keySet().stream().map(this::key).anyMatch(entry.path()::equals) : file.isEarly;
    }

    /** Returns the names of the first files that {@link #sha256} covers, for people. */
    String names() {
        List<String> names = Stream.concat(
                        source.declared().stream().map(file -> String.valueOf(file.getFileName())),
                        Objects.requireNonNull(covered).values().stream())
                .toList();
        int shown = Math.max(NAMES_MAX, source.declared().size());
        return names.stream().limit(shown).collect(Collectors.joining(", "))
                + (names.size() > shown ? " and " + (names.size() - shown) + " more" : "");
    }
}
