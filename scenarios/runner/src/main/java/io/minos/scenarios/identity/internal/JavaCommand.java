package io.minos.scenarios.identity.internal;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the code of a JVM by the rules of the java(1) launcher. */
final class JavaCommand {
    /** What a wildcard in a class path stands for. */
    static final String JARS = "*.{jar,JAR}";
    private static final Pattern WORD = Pattern.compile("#.*|(?:[^\\s\"'#]++|\"[^\"\n]*+\"|'[^'\n]*+')++");
    private static final Set<String> WITH_VALUE = Set.of("--add-modules", "--add-opens", "--add-exports", "--add-reads",
            "--limit-modules", "--source", "--enable-native-access");
    private static final int ARGUMENT_FILES_MAX = 50;

    private final List<Path> bases;
    private final Set<BuildFile> files = new LinkedHashSet<>();
    private final Set<Path> opened = new LinkedHashSet<>();

    private JavaCommand(List<Path> bases) {
        this.bases = bases;
    }

    static Set<BuildFile> codeOf(ProcessImage jvm, List<Path> bases) {
        var command = new JavaCommand(bases);
        Deque<String> words = new ArrayDeque<>(words(jvm.variable("JDK_JAVA_OPTIONS")));
        words.addAll(jvm.arguments().subList(1, jvm.arguments().size()));
        command.read(words, jvm.variable("CLASSPATH"));
        return command.files;
    }

    /** Returns the jars and directories that a jar's manifest adds to the class path. */
    static Set<BuildFile> listedBy(Path jar, Path directory) {
        var command = new JavaCommand(List.of(directory));
        command.addManifestPath(jar);
        return command.files;
    }

    /** Reads the options up to the main class. Only the last class path counts, and none beside a jar or a module. */
    private void read(Deque<String> words, String inherited) {
        String classPath = inherited.isEmpty() ? "." : inherited;
        while (!words.isEmpty()) {
            String word = words.remove();
            if (word.startsWith("@")) {
                expand(word.substring(1), words);
            } else if (word.matches("-cp|-classpath|--class-path(=.*)?|-Djava\\.class\\.path=.*")) {
                classPath = value(word, words);
            } else if (word.matches("-p|--(upgrade-)?module-path(=.*)?|--patch-module(=.*)?")) {
                addPath(value(word, words).replaceFirst("^[\\w.]+=", ""));
            } else if (word.matches("-javaagent:.*|-Xbootclasspath/a:.*")) {
                addPath(word.substring(word.indexOf(':') + 1).replaceFirst("=.*", ""));
            } else if (word.equals("-jar")) {
                classPath = words.stream().filter(next -> !next.startsWith("-")).findFirst().orElse("");
                break;
            } else if (word.matches("-m|--module(=.*)?") || word.endsWith(".java")) {
                addPath(word.endsWith(".java") ? word : "");
                classPath = classPath.equals(".") ? "" : classPath;
                break;
            } else if (WITH_VALUE.contains(word)) {
                words.poll();
            } else if (!word.startsWith("-")) {
                break;
            }
        }
        addPath(classPath);
    }

    private static String value(String option, Deque<String> words) {
        return option.contains("=") ? option.substring(option.indexOf('=') + 1) : words.isEmpty() ? "" : words.remove();
    }

    private void expand(String name, Deque<String> words) {
        BuildFile.find(name, bases).filter(file -> files.size() < ARGUMENT_FILES_MAX && files.add(new BuildFile(file)))
                .ifPresent(file -> new ArrayDeque<>(words(BuildFile.text(file).replaceAll("\\\\\r?\n\\s*", "")))
                        .descendingIterator().forEachRemaining(words::addFirst));
    }

    private static List<String> words(String text) {
        return WORD.matcher(text).results().map(MatchResult::group).filter(word -> !word.startsWith("#"))
                .map(word -> word.replaceAll("[\"']", "")).toList();
    }

    private void addPath(String list) {
        for (String entry : list.isEmpty() ? new String[0] : list.split(":", -1)) {
            if (entry.equals("*") || entry.endsWith("/*")) {
                BuildFile.find(entry.substring(0, entry.length() - 1) + ".", bases).ifPresent(directory -> {
                    var jars = new BuildFile(directory, JARS);
                    files.add(jars);
                    jars.members().forEach(this::addManifestPath);
                });
            } else {
                BuildFile.find(entry.isEmpty() ? "." : entry, bases).ifPresent(this::add);
            }
        }
    }

    /** A working directory on the class path also has logs and runs, so only its classes count. */
    private void add(Path entry) {
        if (Files.isDirectory(entry)) {
            boolean isShared = bases.stream().anyMatch(base -> BuildFile.real(base).startsWith(BuildFile.real(entry)));
            files.add(new BuildFile(entry, isShared ? "**.class" : ""));
        } else if (addManifestPath(entry)) {
            files.add(new BuildFile(entry));
        }
    }

    /** Returns false for a jar that only carries a class path, as the temporary ones of test runners do. */
    private boolean addManifestPath(Path jar) {
        if (!opened.add(BuildFile.real(jar))) {
            return false;
        }
        List<Path> listed = new ArrayList<>();
        boolean hasContent;
        try (var file = new JarFile(jar.toFile(), false)) {
            hasContent = file.stream().anyMatch(entry -> !entry.getName().matches("META-INF/(MANIFEST\\.MF)?"));
            Manifest manifest = file.getManifest();
            String urls = manifest == null ? null : manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            for (String url : urls == null ? List.<String>of() : words(urls)) {
                BuildFile.find(String.valueOf(URI.create(url).getPath()),
                        List.of(BuildFile.real(jar).resolveSibling("."))).ifPresent(listed::add);
            }
        } catch (IOException | IllegalArgumentException unreadable) {
            hasContent = true;
        }
        listed.forEach(this::add);
        return hasContent;
    }
}
