package io.minos.scenarios.identity.internal;

import io.minos.reports.runs.internal.SystemPrograms;
import io.minos.scenarios.files.Sha256;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.StoreProgram;
import java.net.URISyntaxException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What is known of a build before a node runs it.
 *
 * @param home the directory that moves with the build when it is copied or checked out elsewhere
 * @param declared the files and directories that the store names as its build
 * @param listed those of them that the store's author has listed, which stand for code that Minos cannot see
 * @param commands those that start its nodes
 * @param directory where they are run
 * @param remedy a sentence on how to declare the build
 */
public record BuildSource(String store, Path home, List<Path> declared, List<Path> listed,
        List<List<String>> commands, Path directory, String remedy) {
    /** A store that knows its own source, because a scenario file describes it. */
    public interface Described {
        BuildSource source();
    }

    public BuildSource {
        home = home.toAbsolutePath().normalize();
        directory = directory.toAbsolutePath().normalize();
        declared = List.copyOf(declared);
        listed = List.copyOf(listed);
        commands = List.copyOf(commands);
    }

    /** @param command returns a node's command; a built-in store that declares its files is not asked */
    public static BuildSource of(StoreProgram program, Supplier<List<String>> command) {
        if (program instanceof Described described) {
            return described.source();
        }
        List<Path> declared = program.files();
        Path inHome = declared.isEmpty() ? location(program.getClass()) : declared.get(0);
        boolean isBuiltIn = program.getClass().getName().matches("io\\.minos\\.(scenarios\\.store|sql)\\..*");
        return new BuildSource(program.name(), parent(inHome), declared, declared,
                isBuiltIn && !declared.isEmpty() ? List.of() : List.of(command.get()), Path.of(""),
                "Return the files and directories of the build from the store's method files().");
    }

    /** Returns the source of a program that has nothing but its command, as those of Maelstrom do. */
    public static BuildSource of(String store, List<String> command, Path directory) {
        return new BuildSource(store, directory, Executables.filesOf(command, directory), List.of(),
                List.of(command), directory, "Name each file of the build in the program's command.");
    }

    static BuildSource ofFile(Path file) {
        return new BuildSource("", parent(file), List.of(file), List.of(file), List.of(), Path.of(""),
                "Give --candidate the scenario file or the target.");
    }

    private static Path parent(Path path) {
        return Optional.ofNullable(path.toAbsolutePath().getParent()).orElse(path);
    }

    private static Path location(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        try {
            return source == null || source.getLocation() == null ? Path.of(".")
                    : Path.of(source.getLocation().toURI());
        } catch (URISyntaxException | IllegalArgumentException | FileSystemNotFoundException noFile) {
            return Path.of(".");
        }
    }

    /** Returns the directory of its scenario with the checkout around that. A store in Java has no such directory. */
    List<ProgramDirectory> directories() {
        return hasCommands() && home.equals(directory) ? ProgramDirectory.withCheckout(directory) : List.of();
    }

    /** A built-in store has none, and its declared files are its build. */
    boolean hasCommands() {
        return !commands.isEmpty();
    }

    boolean isVouchedFor() {
        return !listed.isEmpty();
    }

    /** Returns the digest of the declared files; an empty text if there are none, or one cannot be read. */
    String declaredSha256() {
        return Sha256.ofFiles(declared).orElse("");
    }

    /** Returns the declared files without the shell or interpreter that runs them. */
    List<BuildFile> ownDeclared() {
        return declared.stream().filter(path -> listed.contains(path) || !isSystemProgram(path))
                .map(BuildFile::new).toList();
    }

    /** A store may call its own program {@code node}. Node.js has {@code npm} beside it. */
    boolean isSystemProgram(Path executable) {
        String name = BuildFile.nameOf(executable);
        boolean isOwnNode = name.equals("node") && !NamedCode.isOfSystem(executable)
                && !Files.exists(BuildFile.real(executable).resolveSibling("npm"))
                && executable.toAbsolutePath().startsWith(home);
        return SystemPrograms.includes(name) && !isOwnNode;
    }
}
