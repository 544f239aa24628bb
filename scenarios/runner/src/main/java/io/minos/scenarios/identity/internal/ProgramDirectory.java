package io.minos.scenarios.identity.internal;

import io.minos.reports.Reports;
import io.minos.scenarios.files.Sha256;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A directory from which a node may load any file. An interpreter closes a module once it has read it, and computes
 * names as it likes, so neither its process nor its source text tells which files those are.
 */
record ProgramDirectory(Path path, Scope scope) {
    static final int FILES_MAX = 20_000;
    static final int ENTRIES_MAX = 200_000;
    static final int PARENT_FILES_MAX = 500;
    static final long BYTES_MAX = 1L << 30;
    private static final int PROGRAM_BYTES_MAX = 1 << 20;
    private static final int DIGITS = 32;
    private static final Pattern CACHE =
            Pattern.compile("__pycache__|\\.(git|hg|svn|minos|gradle|m2|npm|tox|idea|.*cache)");
    private static final Pattern BUILD_OUTPUT = Pattern.compile("(.*/)?(target|build|dist|out)/.*");
    private static final Pattern REPORTS =
            Pattern.compile("(.*/)?(([\\w.]+-)?(reports?|results|status)"
                    + "|runs|artifacts|coverage|htmlcov|logs?|cache|tmp)/.*");
    private static final Pattern SHARED = Pattern.compile("/(|tmp|var|var/tmp|opt|srv|home|mnt|etc|run|usr|usr/local)");

    /** Which files of a directory count. */
    enum Scope {
        /** The program lies or runs in it, and all files count. */
        WHOLE,
        /** It surrounds the program, as a checkout does, and its scripts, libraries and configuration count. */
        AROUND,
        /** It may surround a program that has no checkout, or hold other projects. It counts only if it is small. */
        PARENT,
        /** It holds a program's packages, each of which has one digest. */
        PACKAGES,
        /** It holds the machine's Python packages, for each of which the installer's list of digests stands. */
        INSTALLED
    }

    /** A file, a package, or a link to another place in the directory. */
    record Entry(FileKind kind, String sha256, List<Path> files) {}

    ProgramDirectory {
        path = new BuildFile(path).path();
    }

    /** Returns the directory and the checkout around it. A directory such as {@code /tmp} is no program's. */
    static List<ProgramDirectory> withCheckout(Path directory) {
        List<ProgramDirectory> all = new ArrayList<>();
        if (!isShared(directory) && ancestors(BuildFile.real(directory)).noneMatch(ProgramDirectory::isRun)) {
            all.add(new ProgramDirectory(directory, Scope.WHOLE));
            around(BuildFile.real(directory)).ifPresent(all::add);
        }
        return all;
    }

    /** A checkout without Git's files is known only as the place where the job runs Minos. */
    private static Optional<ProgramDirectory> around(Path directory) {
        Optional<Path> checkout = ancestors(directory).filter(top -> Files.exists(top.resolve(".git"))).findFirst();
        if (checkout.equals(Optional.of(directory))) {
            return Optional.empty();
        }
        Path job = BuildFile.real(Path.of("").toAbsolutePath());
        return Stream.concat(checkout.stream(), Stream.of(job))
                .filter(top -> directory.startsWith(top) && !directory.equals(top) && !isShared(top)).findFirst()
                .map(top -> new ProgramDirectory(top, Scope.AROUND))
                .or(() -> Optional.ofNullable(directory.getParent()).filter(parent -> !isShared(parent))
                        .map(parent -> new ProgramDirectory(parent, Scope.PARENT)));
    }

    static Stream<Path> ancestors(Path path) {
        return Stream.iterate(path, parent -> parent != null, Path::getParent);
    }

    static boolean isShared(Path directory) {
        Path real = BuildFile.real(directory.toAbsolutePath());
        Path user = BuildFile.real(Path.of(System.getProperty("user.home")));
        return SHARED.matcher(real.toString()).matches() || real.equals(user) || real.equals(user.resolve(".local"))
                || real.equals(BuildFile.real(Path.of(System.getProperty("java.io.tmpdir"))))
                || real.toString().matches("(/usr)?/(s?bin|lib\\w*)|/(dev|proc|sys)(/.*)?");
    }

    /** Returns whether Minos has written a run, or a series of runs, to this directory. */
    private static boolean isRun(Path directory) {
        if (Files.exists(directory.resolve(Reports.SUMMARY))
                && Stream.of("campaign.json", Reports.RESULT).map(directory::resolve).anyMatch(Files::exists)) {
            return true;
        }
        if (Files.exists(directory.resolve("shrink.json")) && Files.exists(directory.resolve("scenario.yaml"))) {
            return true;
        }
        return Stream.of(directory, directory.resolve("recording")).map(Reports::history).filter(Files::exists)
                .anyMatch(history -> Files.exists(history.resolveSibling(Reports.RESULT)) || isHistory(history));
    }

    private static boolean isHistory(Path file) {
        String text = BuildFile.text(file);
        return text.isEmpty() || text.contains("\"historyVersion\"");
    }

    /** Returns whether this relative path lies where jobs write their products and reports. */
    static boolean isOutput(String name) {
        return BUILD_OUTPUT.matcher(name).matches() || REPORTS.matcher(name).matches();
    }

    /** Returns whether it has all the files that the other has. */
    boolean includes(ProgramDirectory other) {
        Path top = BuildFile.real(path);
        Path inner = BuildFile.real(other.path);
        if (top.equals(inner)) {
            return scope == other.scope || scope == Scope.WHOLE;
        }
        return scope == Scope.WHOLE && inner.startsWith(top) && !isOutput(top.relativize(inner) + "/")
                && ancestors(inner).takeWhile(each -> !each.equals(top)).noneMatch(this::isSkipped);
    }

    private boolean isSkipped(Path directory) {
        String name = BuildFile.nameOf(directory);
        // A Python process shows which virtual environment it uses.
        return CACHE.matcher(name).matches()
                || ((scope == Scope.AROUND || scope == Scope.PARENT) && name.matches("target|node_modules"))
                || Files.exists(directory.resolve("CACHEDIR.TAG")) || Files.exists(directory.resolve("pyvenv.cfg"))
                || isRun(directory);
    }

    /**
     * Returns what it holds now, by relative path.
     *
     * @throws IOException with the rest of a sentence, if it is too large or cannot be read
     */
    Map<String, Entry> list() throws IOException {
        Walk walk = walk();
        Map<String, Entry> entries = new TreeMap<>(walk.links);
        walk.files.forEach((name, entry) -> entries.put(name, new Entry(entry.kind(), sha256(entry), entry.files())));
        return entries;
    }

    /** Returns its code and configuration, and reads no content. */
    List<String> names() throws IOException {
        return walk().files.entrySet().stream().filter(each -> each.getValue().kind() != FileKind.DATA)
                .map(Map.Entry::getKey).toList();
    }

    private Walk walk() throws IOException {
        var walk = new Walk();
        try {
            if (scope == Scope.INSTALLED) {
                BuildFile.entries(path).stream().map(each -> each.resolve("RECORD")).filter(Files::isRegularFile)
                        .forEach(list -> walk.add(path.relativize(list).toString(), FileKind.DATA, list));
            } else {
                walk.enter(path);
            }
        } catch (UncheckedIOException | InvalidPathException e) {
            throw new IOException("cannot be read", e);
        }
        return walk;
    }

    private String sha256(Entry entry) {
        List<Path> files = entry.files();
        return files.size() == 1 ? sha256(files.get(0)) : shortened(Sha256.ofText(files.stream()
                .map(file -> sha256(file) + " " + path.relativize(file)).toList().toString()));
    }

    /** What Minos may not read, its nodes may not read either. */
    static String sha256(Path file) {
        return Sha256.of(file).map(ProgramDirectory::shortened).orElse("unreadable");
    }

    static String shortened(String sha256) {
        return sha256.substring(0, Math.min(DIGITS, sha256.length()));
    }

    /** Finds the files before any is hashed, so that a directory which is too large costs little. */
    private final class Walk {
        private final Map<String, Entry> files = new TreeMap<>();
        private final Map<String, Entry> links = new TreeMap<>();
        /** By the directories to which links have led, the first such link. */
        private final Map<Path, String> followed = new HashMap<>(Map.of(BuildFile.real(path), ""));
        private int visited;
        private long bytes;

        private void enter(Path directory) throws IOException {
            for (Path entry : BuildFile.entries(directory)) {
                String name = path.relativize(entry).toString();
                if (Files.isRegularFile(entry)) {
                    visit(name, entry);
                } else if (Files.isDirectory(entry) && !isSkipped(entry)) {
                    if (!Files.isSymbolicLink(entry) || isFollowed(name, BuildFile.real(entry))) {
                        enter(entry);
                    }
                }
                if (++visited > ENTRIES_MAX || files.size() > FILES_MAX || bytes > BYTES_MAX
                        || (scope == Scope.PARENT && (files.size() > PARENT_FILES_MAX || visited > FILES_MAX))) {
                    throw new IOException(String.format(Locale.ROOT, "exceeds a limit of %,d files, %,d with those "
                            + "of packages, or %d GiB", FILES_MAX, ENTRIES_MAX, BYTES_MAX >> 30));
                }
            }
        }

        /** Where the files behind a link are found anyway, it notes only where the link leads. */
        private boolean isFollowed(String name, Path target) {
            String first = isShared(target) ? target.toString() : followed.putIfAbsent(target, name);
            if (first == null && scope == Scope.WHOLE && includes(new ProgramDirectory(target, scope))) {
                first = BuildFile.real(path).relativize(target).toString();
            }
            if (first != null) {
                links.put(name, new Entry(FileKind.CODE, shortened(Sha256.ofText(first)), List.of()));
            }
            return first == null;
        }

        private void visit(String name, Path file) {
            Optional<String> owner = packageOf(name);
            if (owner.isPresent()) {
                // An installer notes there the paths and the time of the installation.
                if (!owner.get().matches("(.*/)?\\.[^/]*\\.(json|yaml)|.*\\.(dist|egg)-info")) {
                    add(owner.get(), FileKind.CODE, file);
                }
                return;
            }
            FileKind kind = FileKind.of(file);
            if (counts(name, kind, file)) {
                add(name, kind, file);
            }
        }

        private Optional<String> packageOf(String name) {
            int at = scope == Scope.PACKAGES ? 0 : ("/" + name).indexOf("/node_modules/");
            int end = name.indexOf('/', scope == Scope.PACKAGES ? 0 : at + "node_modules/".length());
            return at < 0 ? Optional.empty() : Optional.of(end < 0 ? name : name.substring(0, end));
        }

        private boolean counts(String name, FileKind kind, Path file) {
            return switch (kind) {
                // A job packages its classes after the tests, and a JVM shows the jars that it has open.
                case CODE -> scope == Scope.WHOLE ? !(name.endsWith(".jar") && isOutput(name))
                        : BuildFile.nameOf(file).contains(".") ? !(name.matches(".*\\.(jar|class)") && isOutput(name))
                        : file.toFile().length() <= PROGRAM_BYTES_MAX;
                case CONFIGURATION -> !REPORTS.matcher(name).matches();
                case DATA -> scope == Scope.WHOLE && !isOutput(name);
                case UNRELATED -> false;
            };
        }

        private void add(String name, FileKind kind, Path file) {
            bytes += file.toFile().length();
            files.computeIfAbsent(name, first -> new Entry(kind, "", new ArrayList<>())).files().add(file);
        }
    }
}
