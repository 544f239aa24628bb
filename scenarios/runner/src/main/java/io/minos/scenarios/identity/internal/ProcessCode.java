package io.minos.scenarios.identity.internal;

import io.minos.reports.runs.internal.SystemPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The store's code in one process. Shells, interpreters and the system's libraries are not among it.
 *
 * @param programs its executable, or the scripts or the class path that its interpreter runs
 * @param libraries what it has loaded besides
 * @param directories those from which it may load any file
 * @param isComplete false if it is an interpreter whose program was not found, or has no directory of its own
 */
record ProcessCode(Set<BuildFile> programs, Set<BuildFile> libraries, Set<ProgramDirectory> directories,
        boolean isComplete) {
    private static final Pattern SEARCH_PATH = Pattern.compile("PYTHONPATH|NODE_PATH|PERL5?LIB|RUBYLIB|GEM_HOME");
    /** Shells, version managers and package managers set these. */
    private static final Pattern NO_SEARCH_PATH = Pattern.compile("PATH|HOME|(OLD)?PWD|TMPDIR|JAVA_HOME|VIRTUAL_ENV"
            + "|_?(PYENV|RBENV|NODENV|ASDF|MISE|NVM|CONDA|UV|MINOS|npm)_.*");

    static ProcessCode of(ProcessImage process, BuildSource source) {
        List<Path> bases = process.bases(source.directory());
        Set<BuildFile> libraries = libraries(process, source, bases);
        Set<ProgramDirectory> directories = new LinkedHashSet<>(named(process, source, bases));
        if (!source.isSystemProgram(process.executable())) {
            return new ProcessCode(Set.of(executable(process, bases)), libraries, directories, true);
        } else if (process.name().equals("java")) {
            Set<BuildFile> code = JavaCommand.codeOf(process, bases);
            Set<Path> onPath = new LinkedHashSet<>();
            code.forEach(file -> file.members().forEach(member -> onPath.add(BuildFile.real(member))));
            libraries.removeIf(library -> library.listsTestClassPath()
                    || onPath.contains(BuildFile.real(library.path())));
            return new ProcessCode(code, libraries, directories, !onPath.isEmpty());
        } else if (SystemPrograms.isInterpreter(process.name())) {
            var command = new ScriptCommand(process, bases);
            directories.addAll(command.directories());
            return new ProcessCode(command.files(), libraries, directories, command.isCovered());
        }
        return SystemPrograms.isShell(process.name())
                ? new ProcessCode(script(process, bases), Set.of(), directories, true)
                : new ProcessCode(Set.of(), Set.of(), Set.of(), true);
    }

    /** Returns the directory that it has changed to, and those that its arguments and its own variables name. */
    private static List<ProgramDirectory> named(ProcessImage process, BuildSource source, List<Path> bases) {
        Stream<String> values = process.variables().entrySet().stream().filter(variable ->
                        SEARCH_PATH.matcher(variable.getKey()).matches()
                                || !(variable.getValue().equals(System.getenv(variable.getKey()))
                                        || NO_SEARCH_PATH.matcher(variable.getKey()).matches()))
                .map(Map.Entry::getValue);
        // A JVM's class path is hashed as a whole already.
        Stream<String> words = process.arguments().stream().skip(1)
                .filter(word -> !process.name().equals("java") || word.matches("(-D|--)[^=]+=.*"))
                .map(word -> word.replaceFirst("^-I|^-[^=]*=", ""));
        Stream<Path> changedTo = Stream.of(bases.get(0))
                .filter(directory -> !BuildFile.real(directory).equals(BuildFile.real(source.directory())));
        return Stream.concat(changedTo, Stream.concat(values.sorted(), words)
                        .flatMap(list -> BuildFile.findAll(list, bases).stream()))
                .filter(Files::isDirectory)
                .flatMap(directory -> ProgramDirectory.withCheckout(directory).stream().limit(1)).toList();
    }

    /** Returns it by the name that started it, if that name leads to it. */
    private static BuildFile executable(ProcessImage process, List<Path> bases) {
        String called = process.arguments().get(0);
        return new BuildFile(BuildFile.find(called, called.contains("/") ? bases
                        : BuildFile.findAll(process.variable("PATH"), bases))
                .filter(file -> BuildFile.real(file).equals(process.executable())).orElse(process.executable()));
    }

    private static Set<BuildFile> script(ProcessImage shell, List<Path> bases) {
        return shell.arguments().stream().skip(1).takeWhile(word -> !word.matches("-[a-z]*c[a-z]*"))
                .flatMap(word -> BuildFile.find(word, bases).stream()).filter(Files::isRegularFile).findFirst()
                .map(file -> Set.of(new BuildFile(file))).orElse(Set.of());
    }

    private static Set<BuildFile> libraries(ProcessImage process, BuildSource source, List<Path> bases) {
        Path runtime = process.executable().resolveSibling("../lib").normalize();
        boolean isInterpreter = source.isSystemProgram(process.executable());
        Set<BuildFile> libraries = new LinkedHashSet<>();
        for (Path library : process.loaded()) {
            if (!NamedCode.isOfSystem(library) && !(isInterpreter && library.startsWith(runtime))) {
                namesOf(library, process, bases).forEach(name -> libraries.add(new BuildFile(name)));
            }
        }
        return libraries;
    }

    /** The loader follows links such as {@code libkv.so.1}, which the next build points to another file. */
    private static List<Path> namesOf(Path library, ProcessImage process, List<Path> bases) {
        if (library.toString().endsWith(".jar")) {
            return List.of(library);
        }
        Stream<Path> searched = Stream.concat(BuildFile.findAll(process.variable("LD_LIBRARY_PATH"), bases).stream(),
                Stream.ofNullable(library.getParent())).flatMap(directory -> BuildFile.entries(directory).stream());
        String stem = BuildFile.nameOf(library).replaceFirst("[-.].*", "");
        List<Path> links = Stream.concat(BuildFile.findAll(process.variable("LD_PRELOAD"), bases).stream(), searched)
                .filter(name -> BuildFile.nameOf(name).startsWith(stem) && !name.equals(library)
                        && BuildFile.real(name).equals(library)).toList();
        return links.isEmpty() ? List.of(library) : links;
    }
}
