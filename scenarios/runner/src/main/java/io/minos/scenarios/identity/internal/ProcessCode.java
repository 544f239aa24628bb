package io.minos.scenarios.identity.internal;

import io.minos.reports.runs.internal.SystemPrograms;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The store's code in one process. Shells, interpreters and the system's libraries are not among it.
 *
 * @param programs its executable, or the scripts or the class path that its interpreter runs
 * @param libraries what it has loaded besides
 * @param isComplete false if it is an interpreter that runs code which was not found
 */
record ProcessCode(Set<BuildFile> programs, Set<BuildFile> libraries, boolean isComplete) {
    static ProcessCode of(ProcessImage process, BuildSource source) {
        List<Path> bases = process.bases(source.directory());
        Set<BuildFile> libraries = libraries(process, source, bases);
        if (!source.isSystemProgram(process.executable())) {
            return new ProcessCode(Set.of(executable(process, bases)), libraries, true);
        } else if (process.name().equals("java")) {
            Set<BuildFile> code = JavaCommand.codeOf(process, bases);
            Set<Path> onPath = new LinkedHashSet<>();
            code.forEach(file -> file.members().forEach(member -> onPath.add(BuildFile.real(member))));
            libraries.removeIf(library -> library.listsTestClassPath()
                    || onPath.contains(BuildFile.real(library.path())));
            return new ProcessCode(code, libraries, !onPath.isEmpty());
        } else if (SystemPrograms.isInterpreter(process.name())) {
            var imports = new ScriptImports(process, bases);
            return new ProcessCode(imports.files(), libraries, imports.isComplete());
        }
        return new ProcessCode(SystemPrograms.isShell(process.name()) ? script(process, bases) : Set.of(), Set.of(),
                true);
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
