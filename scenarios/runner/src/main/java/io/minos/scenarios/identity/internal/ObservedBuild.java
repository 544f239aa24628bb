package io.minos.scenarios.identity.internal;

import io.minos.nemesis.process.Host;
import io.minos.reports.runs.internal.SystemPrograms;
import io.minos.scenarios.files.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The files of one build, as the nodes of a run have shown them so far. It is not thread-safe. */
final class ObservedBuild {
    private static final int NAMES_MAX = 6;

    private final BuildSource source;
    private final Instant began;
    private final Map<BuildFile, String> files = new LinkedHashMap<>();
    /**
     * The undeclared files that the digest covers: those of the first look. What nodes load later depends on the
     * workload and the faults, and would give the runs of one build different digests.
     */
    private final Map<String, String> namesByDigest = new LinkedHashMap<>();
    private final ObservedDirectories directories;
    /** The digests of the code in the directories of the first look. */
    private final Set<String> directoryDigests = new TreeSet<>();
    private final Set<Host> comparedHosts = new HashSet<>();
    private final Set<String> unhashed = new TreeSet<>();
    private final Map<String, Path> places = new TreeMap<>();
    private final Set<ProcessImage> examined = new HashSet<>();
    private final List<String> doubts = new ArrayList<>();
    private final String declaredSha256;
    private String commandSha256 = "";
    private String changed = "";
    private boolean isSealed;
    /** Whether an interpreter has its program in its command line, and code in a directory. */
    private boolean runsInlineCode;

    /** @param began a file that was written after this time is a product of the run */
    ObservedBuild(BuildSource source, Instant began) {
        this.source = source;
        this.began = began;
        declaredSha256 = source.declaredSha256();
        for (BuildFile file : source.ownDeclared()) {
            file.sha256().ifPresentOrElse(sha256 -> files.put(file, sha256), () -> doubts.add("The declared file "
                    + file + " is missing, unreadable or too large a directory. Correct the declaration."));
        }
        directories = new ObservedDirectories(source.isVouchedFor(), this::isWritten, this::undeclared);
        source.directories().forEach(this::add);
    }

    private void add(ProgramDirectory directory) {
        List<String> code = source.hasCommands() ? directories.add(directory) : List.of();
        if (!isSealed && !code.isEmpty()) {
            directoryDigests.add(Sha256.ofText(code.toString()));
        }
    }

    /** Adds what the commands name, once they have run. */
    private void addNamed() {
        if (commandSha256.isEmpty()) {
            var named = new NamedCode(source);
            commandSha256 = named.commandSha256();
            unhashed.addAll(named.directories());
            places.putAll(named.places());
            named.scriptDirectories().forEach(this::add);
            for (BuildFile file : named.files()) {
                if (isGenerated(file)) {
                    unhashed.add(file.name());
                    places.remove(file.name());
                } else {
                    add(file);
                }
            }
        }
    }

    void examine(String node, Host host, List<ProcessImage> processes) {
        addNamed();
        for (ProcessImage process : processes) {
            if (!examined.add(process) && host.equals(Host.HERE)) {
                continue;
            }
            ProcessCode code = ProcessCode.of(process, source);
            Set<BuildFile> all = new LinkedHashSet<>(code.programs());
            // An interpreter unpacks native libraries from its jars and archives, under a new name each time.
            code.libraries().stream()
                    .filter(library -> !source.isSystemProgram(process.executable()) || !isGenerated(library))
                    .forEach(all::add);
            if (!code.isComplete()) {
                undeclared("Minos cannot tell which code " + process.name() + " runs on " + node + ".");
            }
            code.directories().forEach(this::add);
            runsInlineCode |= SystemPrograms.isInterpreter(process.name()) && directories.hasCode();
            if (host.equals(Host.HERE)) {
                all.forEach(this::addRunning);
            } else {
                addRemote(node, host, all);
            }
        }
    }

    private void addRunning(BuildFile file) {
        if (files.containsKey(file) || !isGenerated(file)) {
            add(file);
        } else if (file.sha256().filter(files::containsValue).isEmpty()) {
            undeclared("The nodes ran " + file + ", which was written during the run.");
        }
    }

    /** The gate reads the files of its own machine, so those of another host must be copies of them. */
    private void addRemote(String node, Host host, Set<BuildFile> running) {
        running.stream().filter(file -> !isGenerated(file)).forEach(this::add);
        List<Path> paths = running.stream().flatMap(file -> file.members().stream()).toList();
        try {
            Map<Path, String> there = RemoteDigests.of(host, paths);
            for (Path path : paths) {
                String sha256 = there.getOrDefault(path, "");
                if (isGenerated(new BuildFile(path)) && !files.containsValue(sha256)) {
                    undeclared(node + " runs " + path + ", which this machine did not have before the run.");
                } else if (!files.containsValue(sha256) && !Sha256.of(path).orElse("?").equals(sha256)) {
                    doubts.add(node + " runs another " + path + " than this machine has. Copy the build to its host.");
                }
            }
            if (comparedHosts.add(host)) {
                directories.otherOn(host).ifPresent(path -> doubts.add(node + " has another " + path
                        + " than this machine. Copy the build to its host."));
            }
        } catch (IOException e) {
            undeclared("Minos cannot hash the files on the host of " + node + ": " + e.getMessage() + ".");
        }
    }

    private void add(BuildFile file) {
        if (files.containsKey(file)) {
            return;
        }
        Optional<String> sha256 = file.sha256();
        if (sha256.isEmpty()) {
            undeclared(file + " is unreadable or too large a directory.");
            return;
        }
        if (!isSealed && !files.containsValue(sha256.get())) {
            namesByDigest.put(sha256.get(), file.name());
        }
        files.put(file, sha256.get());
    }

    private boolean isGenerated(BuildFile file) {
        return file.members().stream().anyMatch(this::isWritten);
    }

    private boolean isWritten(Path file) {
        try {
            Instant written = Files.getLastModifiedTime(file).toInstant();
            return written.isAfter(began) && !written.isAfter(Instant.now());
        } catch (IOException deleted) {
            return true;
        }
    }

    private void undeclared(String problem) {
        if (!source.isVouchedFor()) {
            doubts.add(problem + " " + source.remedy());
        }
    }

    /** Ends the first look. */
    void seal() {
        isSealed |= !examined.isEmpty();
    }

    /** Notes whether a file is no longer what it was, since a node that starts now runs another build. */
    void verify() {
        files.forEach((file, sha256) -> {
            if (changed.isEmpty() && !file.sha256().orElse("").equals(sha256)) {
                changed = file + " changed during the run. Repeat the run, and leave the build alone meanwhile.";
            }
        });
        if (changed.isEmpty()) {
            directories.changed().ifPresent(file -> changed = file + " changed during the run, and the nodes may read "
                    + "it. Repeat the run. If the run itself writes that file: " + source.remedy());
        }
    }

    boolean hasChanged() {
        return !changed.isEmpty();
    }

    /** Returns the digest of the declared files if the nodes run nothing else; an empty text if it has no files. */
    String sha256() {
        return combined(declaredSha256,
                Stream.concat(namesByDigest.keySet().stream(), directoryDigests.stream()).toList());
    }

    static String combined(String declaredSha256, Collection<String> others) {
        return others.isEmpty() ? declaredSha256
                : Sha256.ofText(declaredSha256 + "\n" + String.join("\n", new TreeSet<>(others)) + "\n");
    }

    /** Returns the names of the first files that the digest covers, for people. */
    String names() {
        List<String> names = new ArrayList<>(source.declared().stream().map(BuildFile::nameOf).toList());
        names.addAll(namesByDigest.values());
        int shown = Math.max(NAMES_MAX, source.declared().size());
        return names.stream().limit(shown).collect(Collectors.joining(", "))
                + (names.size() > shown ? " and " + (names.size() - shown) + " more" : "");
    }

    RecordedBuild recorded() {
        addNamed();
        return new RecordedBuild(source.home(), declaredSha256, hasProgram(source.ownDeclared()),
                source.isVouchedFor(), commandSha256, files, directories.tested(), places, unhashed, doubt());
    }

    private String doubt() {
        if (hasChanged() || !doubts.isEmpty()) {
            return hasChanged() ? changed : doubts.get(0);
        } else if (source.isVouchedFor()) {
            return "";
        } else if (examined.isEmpty()) {
            return "Minos could not inspect the process of any node. " + source.remedy();
        }
        return hasProgram(files.keySet()) || runsInlineCode ? ""
                : "Minos saw no program of the store in its nodes. " + source.remedy();
    }

    private static boolean hasProgram(Collection<BuildFile> files) {
        return files.stream().anyMatch(file -> !SystemPrograms.isConfiguration(file.name()));
    }
}
