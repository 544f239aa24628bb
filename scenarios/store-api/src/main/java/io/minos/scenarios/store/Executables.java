package io.minos.scenarios.store;

import io.minos.nemesis.disk.IoTracer;
import io.minos.nemesis.process.Exec;
import io.minos.nemesis.process.ShellScripts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the programs of stores. */
public final class Executables {
    private Executables() {}

    /**
     * @param usual its name on the PATH
     * @param given a path, or a name on the PATH; empty: the usual one
     * @throws IOException there is none; with {@code missing} if it is the usual one
     */
    public static Path find(String usual, String given, String missing) throws IOException {
        return find(given.isEmpty() ? usual : given)
                .orElseThrow(() -> new IOException(given.isEmpty() ? missing : given + " is not an executable file"));
    }

    /** Returns what a program prints within 5 s for one argument, such as {@code --version}; empty if it is missing. */
    public static String output(Path program, String argument) {
        return Exec.answer(List.of(program.toString()), argument);
    }

    /**
     * Returns the command that runs a shell script which prepares a node's files and then executes the store. Faults
     * at I/O points spare the script.
     *
     * @param resource the script's name in the owner's package
     */
    public static List<String> startScript(Class<?> owner, String resource, List<String> arguments) {
        return Stream.concat(
                        Stream.of("sh", "-c", IoTracer.START_SCRIPT + ShellScripts.read(owner, resource), resource),
                        arguments.stream())
                .toList();
    }

    /** Returns whether a word is neither a path nor the name of a program, so that its user meant something else. */
    public static boolean isUnknownName(String word) {
        return word.matches("\\w+") && find(word).isEmpty();
    }

    /**
     * Returns the executable of a command and every file that its arguments name, such as an interpreter's script.
     *
     * @param directory where the command is run
     */
    public static List<Path> filesOf(List<String> command, Path directory) {
        String program = command.get(0);
        Optional<Path> executable = program.contains(File.separator) ? file(program, directory) : find(program);
        Stream<Path> named = command.stream()
                .skip(1)
                .flatMap(word -> file(word.substring(word.indexOf('=') + 1), directory).stream());
        return Stream.concat(executable.stream(), named).distinct().toList();
    }

    /**
     * Returns why a command cannot be started. One whose first word is filled in later is not judged.
     *
     * @param field names the command in the sentence
     * @param directory where the command is run
     */
    public static Optional<String> missing(String field, List<String> command, Path directory) {
        String program = command.get(0);
        boolean found = program.contains("{")
                || (program.contains(File.separator)
                                ? file(program, directory).filter(Files::isExecutable)
                                : find(program))
                        .isPresent();
        return found
                ? Optional.empty()
                : Optional.of(field + " runs " + program + ", which is "
                        + (program.contains(File.separator) ? "not an executable file" : "not on the PATH")
                        + "; install it, or correct the command");
    }

    /** Unlike a {@link Path}, a {@link File} can be made of any word. */
    private static Optional<Path> file(String word, Path directory) {
        File file = new File(word).isAbsolute() ? new File(word) : new File(directory.toFile(), word);
        return file.isFile() ? Optional.of(file.toPath()) : Optional.empty();
    }

    private static Optional<Path> find(String program) {
        if (program.contains(File.separator)) {
            return Optional.of(Path.of(program).toAbsolutePath()).filter(Files::isExecutable);
        }
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .filter(directory -> !directory.isEmpty())
                .map(directory -> Path.of(directory, program))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }
}
