package io.minos.scenarios.identity.internal;

import io.minos.nemesis.process.Host;
import io.minos.scenarios.identity.internal.ProgramDirectory.Entry;
import io.minos.scenarios.identity.internal.ProgramDirectory.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The directories of one build, and what a run has written into them. It is not thread-safe. */
final class ObservedDirectories {
    private static final Duration PIPELINE_AGE_MAX = Duration.ofSeconds(30);
    private static final List<Path> OWN_OUTPUT =
            Stream.of("/proc/self/fd/1", "/proc/self/fd/2").map(Path::of).map(BuildFile::real).toList();

    private final boolean isDeclared;
    private final Predicate<Path> isWritten;
    private final Consumer<String> undeclared;
    private final Set<ProgramDirectory> offered = new HashSet<>();
    private final Map<ProgramDirectory, Map<String, Entry>> found = new LinkedHashMap<>();
    private final Set<Path> written = new HashSet<>();

    /**
     * @param isDeclared whether a list says which other files than code belong to the build
     * @param isWritten tells whether a file was written since the run began
     * @param undeclared takes a sentence on what only a declaration can cover
     */
    ObservedDirectories(boolean isDeclared, Predicate<Path> isWritten, Consumer<String> undeclared) {
        this.isDeclared = isDeclared;
        this.isWritten = isWritten;
        this.undeclared = undeclared;
    }

    /** Hashes a directory unless it is known, and returns the digests of its code. */
    List<String> add(ProgramDirectory directory) {
        boolean isParent = directory.scope() == Scope.PARENT;
        if ((isParent && isDeclared) || !offered.add(directory)
                || found.keySet().stream().anyMatch(known -> known.includes(directory))) {
            return List.of();
        }
        Map<String, Entry> entries;
        try {
            entries = directory.list();
        } catch (IOException e) {
            if (!isParent) {
                undeclared.accept("The nodes may load any file in " + directory.path() + ", which " + e.getMessage()
                        + ".");
            }
            return List.of();
        }
        entries.values().removeIf(entry -> isDeclared && entry.kind() != FileKind.CODE);
        found.put(directory, entries);
        List<String> code = new ArrayList<>();
        entries.forEach((name, entry) -> {
            Path file = directory.path().resolve(name);
            if (entry.files().stream().anyMatch(isWritten) || (entry.kind() == FileKind.DATA && isJobOutput(file))) {
                written.add(file);
                if (entry.kind() == FileKind.CODE && !isParent && !isProduct(file)) {
                    undeclared.accept("The nodes may load " + file + ", which was written during the run.");
                }
            } else if (entry.kind() == FileKind.CODE && !isParent) {
                code.add(name + " " + entry.sha256());
            }
        });
        return code;
    }

    /** A job may send the output of Minos to any file, also through {@code tee}, which has just emptied it. */
    private static boolean isJobOutput(Path file) {
        return OWN_OUTPUT.contains(BuildFile.real(file)) || (file.toFile().length() == 0
                && file.toFile().lastModified() > System.currentTimeMillis() - PIPELINE_AGE_MAX.toMillis());
    }

    /** Returns whether the file lies in a directory that was hashed without it, so that its sources are known. */
    private boolean isProduct(Path file) {
        Path real = BuildFile.real(file);
        return found.entrySet().stream().anyMatch(each -> {
            Path top = BuildFile.real(each.getKey().path());
            return each.getKey().scope() == Scope.WHOLE && real.startsWith(top)
                    && !each.getValue().containsKey(top.relativize(real).toString());
        });
    }

    boolean hasCode() {
        return found.values().stream().flatMap(entries -> entries.values().stream())
                .anyMatch(entry -> entry.kind() == FileKind.CODE);
    }

    /** Returns code or configuration that is no longer what it was. Other files that change are the run's products. */
    Optional<Path> changed() {
        List<Path> changed = new ArrayList<>();
        found.forEach((directory, entries) -> entries.forEach((name, entry) -> {
            Path file = directory.path().resolve(name);
            boolean isGoneNeighbour = directory.scope() == Scope.PARENT && Files.notExists(file);
            if (entry.files().equals(List.of(file)) && !isGoneNeighbour && !written.contains(file)
                    && !ProgramDirectory.sha256(file).equals(entry.sha256())) {
                if (entry.kind() == FileKind.DATA || (isDeclared && ProgramDirectory.isOutput(name))) {
                    written.add(file);
                } else {
                    changed.add(file);
                }
            }
        }));
        return changed.stream().findFirst();
    }

    /** Returns a file of which another host has another version. It need not have every file, such as the adapter. */
    Optional<Path> otherOn(Host host) throws IOException {
        Map<Path, String> here = new LinkedHashMap<>();
        found.forEach((directory, entries) -> entries.values().stream().filter(entry -> entry.kind() != FileKind.DATA)
                .flatMap(entry -> entry.files().stream()).filter(isWritten.negate())
                .forEach(file -> here.put(file, ProgramDirectory.sha256(file))));
        Map<Path, String> there = RemoteDigests.of(host, List.copyOf(here.keySet()));
        return here.keySet().stream().filter(file -> {
            String sha256 = there.getOrDefault(file, "-");
            return !sha256.equals("-") && !ProgramDirectory.shortened(sha256).equals(here.get(file));
        }).findFirst();
    }

    /** Returns the directories as they were found, and marks what has been written since. */
    List<TestedDirectory> tested() {
        List<TestedDirectory> tested = new ArrayList<>();
        found.forEach((directory, entries) -> {
            Map<String, String> files = new TreeMap<>();
            if (!isDeclared && directory.scope() != Scope.PARENT) {
                created(directory).forEach(name -> files.put(name, TestedDirectory.WRITTEN));
            }
            entries.forEach((name, entry) -> {
                boolean isProduct = written.contains(directory.path().resolve(name))
                        || (entry.kind() == FileKind.DATA && entry.files().stream().anyMatch(isWritten));
                files.put(name, isProduct ? TestedDirectory.WRITTEN : entry.sha256());
            });
            tested.add(new TestedDirectory(directory, files));
        });
        return tested;
    }

    private static List<String> created(ProgramDirectory directory) {
        try {
            return directory.names();
        } catch (IOException grown) {
            return List.of(); // The gate cannot list it either, and says so.
        }
    }
}
