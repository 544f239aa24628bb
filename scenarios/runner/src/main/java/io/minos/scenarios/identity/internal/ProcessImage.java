package io.minos.scenarios.identity.internal;

import io.minos.nemesis.internal.shell.ShellScripts;
import io.minos.nemesis.process.Host;
import io.minos.nemesis.process.NodeThreads;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What proc(5) shows of the program that one process runs.
 *
 * @param executable its real path
 * @param arguments its command line, including the name by which it was started
 * @param loaded the real paths of the libraries that it has mapped, and of the jars that it has open
 */
record ProcessImage(Path executable, Path directory, List<String> arguments, Map<String, String> variables,
        List<Path> loaded) {
    private static final String DESCRIBE = ShellScripts.read(ProcessImage.class, "describe-processes.sh");

    /** Returns the images of a node's processes, without those that have ended or may not be inspected. */
    static List<ProcessImage> ofNode(Host host, long pid) throws IOException {
        List<Long> pids = NodeThreads.of(host, pid).pids();
        Stream<List<String>> described = host.equals(Host.HERE) ? pids.stream().map(ProcessImage::describe)
                : Stream.of(host.run(DESCRIBE, pids.stream().map(String::valueOf).toArray(String[]::new))
                        .split("(?m)^process ")).map(text -> text.lines().toList());
        try {
            return described.filter(lines -> !values(lines, "exe").isEmpty() && !values(lines, "argument").isEmpty())
                    .map(ProcessImage::parse).toList();
        } catch (InvalidPathException e) {
            throw new IOException("a process has a path that this locale cannot express", e);
        }
    }

    /** Returns the lines that the script prints on another host, and spares its processes. */
    private static List<String> describe(long pid) {
        Path proc = Path.of("/proc", Long.toString(pid));
        List<String> lines = new ArrayList<>();
        try {
            lines.add("exe " + Files.readSymbolicLink(proc.resolve("exe")));
            lines.add("cwd " + Files.readSymbolicLink(proc.resolve("cwd")));
            split(proc.resolve("cmdline"), "\0").forEach(word -> lines.add("argument " + word));
            split(proc.resolve("environ"), "\0").forEach(variable -> lines.add("variable " + variable));
            split(proc.resolve("maps"), "\n").filter(map -> map.contains("xp ") && map.contains("/"))
                    .forEach(map -> lines.add("mapped " + map.substring(map.indexOf('/'))));
        } catch (IOException ended) {
            return List.of();
        }
        if (lines.get(0).endsWith("/java")) {
            BuildFile.entries(proc.resolve("fd")).stream().map(open -> "mapped " + BuildFile.real(open))
                    .filter(line -> line.endsWith(".jar")).forEach(lines::add);
        }
        return lines;
    }

    private static Stream<String> split(Path file, String separator) throws IOException {
        return Stream.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8).split(separator));
    }

    private static List<String> values(List<String> lines, String kind) {
        return lines.stream().filter(line -> line.startsWith(kind + " ") && line.length() > kind.length() + 1)
                .map(line -> line.substring(kind.length() + 1)).toList();
    }

    private static ProcessImage parse(List<String> lines) {
        Map<String, String> variables = new HashMap<>();
        values(lines, "variable").stream().map(variable -> variable.split("=", 2)).filter(pair -> pair.length == 2)
                .forEach(pair -> variables.put(pair[0], pair[1]));
        return new ProcessImage(path(values(lines, "exe").get(0)),
                path(values(lines, "cwd").stream().findFirst().orElse("/")), values(lines, "argument"), variables,
                values(lines, "mapped").stream().map(ProcessImage::path)
                        .filter(path -> path.toString().matches(".*\\.(so(\\.[\\d.]+)?|node|jar)")).distinct().sorted()
                        .toList());
    }

    private static Path path(String link) {
        return Path.of(link.replaceFirst(" \\(deleted\\)$", ""));
    }

    String name() {
        return BuildFile.nameOf(executable);
    }

    String variable(String name) {
        return variables.getOrDefault(name, "");
    }

    /**
     * Returns where its relative paths may lead. A shell's {@code PWD} keeps symbolic links, and outlasts a process's
     * own change of directory.
     */
    List<Path> bases(Path started) {
        List<Path> logical = BuildFile.findAll(variable("PWD"), List.of(directory));
        return Stream.of(logical.stream().filter(path -> BuildFile.real(path).equals(directory)), Stream.of(directory),
                logical.stream(), Stream.of(started)).flatMap(paths -> paths).distinct().toList();
    }
}
