package io.minos.scenarios.os.build;

import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.os.Sha256;
import io.minos.scenarios.store.Executables;
import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URISyntaxException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What is known of a build before a node runs it.
 *
 * @param home the directory that moves with the build when it is copied or checked out elsewhere
 * @param declared the files and directories that the store names, which the history's first line has the digest of
 * @param listed those of them that the store's author has listed, which stand for what Minos cannot see
 * @param classPath that of its nodes, which stands for the same
 * @param settings how its nodes are started, such as the text of each command, by names that begin with "cluster."
 * @param defaults the flags that its nodes get unless a scenario sets them
 * @param remedy a sentence on how to declare the build
 */
public record BuildSource(
        String store,
        Path home,
        List<Path> declared,
        List<Path> listed,
        List<Path> classPath,
        Map<String, String> settings,
        Map<String, String> defaults,
        String remedy) {
    /** A store that knows its own source, because a scenario file describes it. */
    public interface Described {
        BuildSource source();
    }

    public BuildSource {
        home = MachineFiles.real(home);
        declared = List.copyOf(declared);
        listed = List.copyOf(listed);
        classPath = List.copyOf(classPath);
        settings = Map.copyOf(settings);
        defaults = Map.copyOf(defaults);
    }

    /** Returns the source of a store whose nodes these commands start in this directory. */
    public static BuildSource of(
            String store,
            Path directory,
            List<List<String>> starts,
            List<Path> listed,
            Map<String, String> settings,
            Map<String, String> defaults) {
        return new BuildSource(
                store,
                directory,
                Stream.concat(
                                starts.stream().flatMap(start -> Executables.filesOf(start, directory).stream()),
                                listed.stream())
                        .distinct()
                        .toList(),
                listed,
                starts.stream()
                        .flatMap(start -> JavaClassPath.of(start, directory).stream())
                        .toList(),
                settings,
                defaults,
                "List the files and directories of the build under cluster.build.");
    }

    /** Returns the source of a program that has nothing but its command, as those of Maelstrom do. */
    public static BuildSource of(String store, List<String> command, Path directory) {
        return new BuildSource(
                store,
                directory,
                Executables.filesOf(command, directory),
                List.of(),
                JavaClassPath.of(command, directory),
                Map.of("cluster.maelstrom.command", text(command, directory)),
                Map.of(),
                "Run it on a machine on which Minos can see that.");
    }

    public static BuildSource of(StoreProgram program) {
        if (program instanceof Described described) {
            return described.source();
        }
        List<Path> declared = program.files();
        Path home = (declared.isEmpty() ? location(program.getClass()) : declared.get(0))
                .toAbsolutePath()
                .resolveSibling("");
        List<String> command = isBuiltIn(program) && !declared.isEmpty() ? List.of() : stableCommand(program);
        int classPath = JavaClassPath.indexIn(command);
        List<String> others = IntStream.range(0, command.size())
                .filter(i -> i != classPath)
                .mapToObj(command::get)
                .toList();
        return new BuildSource(
                program.name(),
                home,
                declared,
                declared,
                JavaClassPath.of(command, Path.of("").toAbsolutePath()),
                command.isEmpty() ? Map.of() : Map.of("cluster.start", text(others, Path.of(""))),
                program.flagsWhenJudged(),
                "Return the files and directories of the build from the store's files().");
    }

    public static boolean isBuiltIn(StoreProgram program) {
        return !(program instanceof Described) && program.getClass().getName().startsWith("io.minos.scenarios.store.");
    }

    /**
     * Returns a command as one text, which is the same in a copy of its directory and on another machine.
     *
     * @param directory where it is run
     */
    public static String text(List<String> command, Path directory) {
        return command.stream()
                .map(word -> word.replaceFirst("^/\\S*/bin/java$", "java")
                        .replace(directory.toAbsolutePath().normalize() + "/", ""))
                .map(word -> word.matches("\\S+") ? word : "'" + word + "'")
                .collect(Collectors.joining(" "));
    }

    /** Masks the words that differ from one start to the next, such as a random id. */
    private static List<String> stableCommand(StoreProgram program) {
        List<String> first = command(program);
        List<String> second = command(program);
        return IntStream.range(0, first.size())
                .mapToObj(i -> i < second.size() && first.get(i).equals(second.get(i)) ? first.get(i) : "***")
                .toList();
    }

    /**
     * Asks for the variables and the command of a node that is never started. The store may write into its directory.
     *
     * @return no words if the store has no command for such a node
     */
    private static List<String> command(StoreProgram program) {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        List<InetSocketAddress> peers = Collections.nCopies(Math.max(1, program.peerPorts()), address);
        try {
            Path place = Files.createTempDirectory("minos-candidate-");
            try {
                var node = new NodePlace(
                        "n1",
                        Files.createDirectory(place.resolve("n1")),
                        peers,
                        address,
                        Map.of("n1", peers),
                        OptionalLong.empty());
                Map<String, String> flags = program.flagsWhenJudged();
                return Stream.concat(
                                new TreeMap<>(program.environment(node, flags))
                                        .entrySet().stream()
                                                .map(variable -> variable.getKey() + "=" + variable.getValue()),
                                program.command(node, flags).stream())
                        .map(word -> word.replace(place + "/", ""))
                        .toList();
            } finally {
                FileTrees.delete(place);
            }
        } catch (IOException | RuntimeException e) {
            return List.of();
        }
    }

    private static Path location(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        try {
            return source == null || source.getLocation() == null
                    ? Path.of(".")
                    : Path.of(source.getLocation().toURI());
        } catch (URISyntaxException | IllegalArgumentException | FileSystemNotFoundException noFile) {
            return Path.of(".");
        }
    }

    /** Returns whether its home is the store's alone, also below /usr/share. That of an installed program is not. */
    boolean hasOwnHome() {
        return !settings.isEmpty() && home.getNameCount() > 2;
    }

    /** Returns the digest of the declared files; an empty text if there are none, or one cannot be read. */
    String declaredSha256() {
        return Sha256.ofFiles(declared).orElse("");
    }

    /** Returns the declared files and the class path, without the shell or interpreter that runs them. */
    List<Path> named() {
        return Stream.concat(
                        declared.stream()
                                .filter(path -> listed.contains(path)
                                        || !(MachineFiles.isTool(path, home) || JavaClassPath.isList(path))),
                        classPath.stream())
                .map(Path::toAbsolutePath)
                .distinct()
                .toList();
    }
}
