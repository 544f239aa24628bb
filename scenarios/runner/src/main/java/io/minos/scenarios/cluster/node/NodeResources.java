package io.minos.scenarios.cluster.node;

import io.minos.checker.measure.liveness.ResourceSample;
import io.minos.nemesis.process.ShellScripts;
import io.minos.scenarios.store.profile.Diagnostics;
import io.minos.scenarios.store.profile.NodeQuery;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts a node's threads, descriptors and temporary files, and reads its gauges. */
public final class NodeResources {

    private static final String SCRIPT = ShellScripts.read(NodeResources.class, "resources.sh");
    private static final Pattern ANONYMOUS = Pattern.compile("RssAnon:\\s*(\\d+) kB");
    /** The JVM, .NET and V8. */
    private static final Pattern LAZY_RUNTIME =
            Pattern.compile("(?m)/(libjvm\\.so|libcoreclr\\.so|libnode\\.so|node$)");

    private static final Pattern CREATOR = Pattern.compile("(?m)^created by (?:\\S*/)?(\\S+)");

    private NodeResources() {}

    /** Returns the figures that can be read, and names the others. */
    public static ResourceSample.OfNode of(RunningNode node, Diagnostics profile) {
        Map<String, Long> figures = new TreeMap<>();
        List<String> missing = new ArrayList<>();
        int processors = 0;
        try {
            List<String> arguments = new ArrayList<>(List.of(
                    node.pids(), node.data().toString(), node.place().data().toString(), "-name", ""));
            profile.files().forEach(pattern -> arguments.addAll(List.of("-o", "-name", pattern)));
            List<String> lines = node.host()
                    .run(SCRIPT, arguments.toArray(String[]::new))
                    .lines()
                    .toList();
            processors = after("processors ", lines)
                    .filter(count -> count.matches("\\d{1,6}"))
                    .mapToInt(Integer::parseInt)
                    .sum();
            figures.put(ResourceSample.THREADS, after("thread", lines).count());
            figures.put(ResourceSample.FILES, after("file", lines).count());
            descriptors(lines)
                    .ifPresentOrElse(
                            count -> figures.put(ResourceSample.DESCRIPTORS, count),
                            () -> missing.add(ResourceSample.DESCRIPTORS));
            profile.ignored().forEach(figures::remove);
        } catch (IOException e) {
            missing.add("threads, descriptors and files (" + e.getMessage() + ")");
        }
        try {
            String metrics = profile.metrics().isEmpty()
                    ? ""
                    : NodeQueries.ask(node, profile.metrics().get());
            profile.gauges()
                    .forEach(name -> gauge(metrics, name)
                            .ifPresentOrElse(value -> figures.put(name, value), () -> missing.add(name)));
        } catch (IOException e) {
            missing.add("the gauges (" + e.getMessage() + ")");
        }
        profile.stacks()
                .filter(query -> query.method() == NodeQuery.Method.HTTP)
                .ifPresent(page -> figures.putAll(goroutines(node, page)));
        return new ResourceSample.OfNode(node.pid(), processors, figures, missing);
    }

    /**
     * Returns the memory of a process on this machine, or 0 if it has ended. Mapped files do not count, since the
     * kernel takes their pages back when it needs them.
     */
    public static long memoryBytes(long pid) {
        Matcher found = ANONYMOUS.matcher(procFile(pid, "status"));
        return found.find() ? Long.parseLong(found.group(1)) << 10 : 0;
    }

    /** Returns whether a process on this machine has a runtime that may fill its whole heap before it collects. */
    public static boolean mayKeepGarbage(long pid) {
        return LAZY_RUNTIME.matcher(procFile(pid, "maps")).find();
    }

    private static String procFile(long pid, String name) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(pid), name), StandardCharsets.ISO_8859_1);
        } catch (IOException ended) {
            return "";
        }
    }

    /** Reads one metric, which is 0 while the node does not list it. Returns nothing if the node does not respond. */
    public static OptionalLong metric(RunningNode node, Diagnostics profile, String name) {
        try {
            return profile.metrics().isEmpty()
                    ? OptionalLong.empty()
                    : OptionalLong.of(
                            gauge(NodeQueries.ask(node, profile.metrics().get()), name)
                                    .orElse(0));
        } catch (IOException notServed) {
            return OptionalLong.empty();
        }
    }

    private static Map<String, Long> goroutines(RunningNode node, NodeQuery page) {
        try {
            return goroutines(NodeQueries.ask(node, page));
        } catch (IOException notServed) {
            return Map.of();
        }
    }

    /** Counts goroutines by their creator, since a small leak drowns in the noise of their total. */
    static Map<String, Long> goroutines(String stacks) {
        return CREATOR.matcher(stacks)
                .results()
                .collect(Collectors.groupingBy(
                        found -> ResourceSample.GOROUTINES_OF + found.group(1).replaceAll("[(*)]", ""),
                        Collectors.counting()));
    }

    private static Stream<String> after(String prefix, List<String> lines) {
        return lines.stream().filter(line -> line.startsWith(prefix)).map(line -> line.substring(prefix.length()));
    }

    /** A store may keep each of its data files open for reading and for writing, and these grow with the data. */
    static OptionalLong descriptors(List<String> lines) {
        String data = " " + after("data ", lines).findFirst().orElse("") + "/";
        return after("descriptor ", lines)
                .collect(Collectors.groupingBy(target -> target, Collectors.counting()))
                .entrySet()
                .stream()
                .mapToLong(target ->
                        target.getKey().contains(data) && !target.getKey().endsWith(" (deleted)")
                                ? Math.max(0, target.getValue() - 2)
                                : target.getValue())
                .reduce(Long::sum);
    }

    /** Sums a gauge over its labels. The text is in Prometheus's format, is JSON, or has a name and a value a line. */
    static OptionalLong gauge(String metrics, String name) {
        String quoted = Pattern.quote(name);
        // The pattern is tried at every character, and a page of metrics has hundreds of kilobytes.
        String lines = metrics.lines().filter(line -> line.contains(name)).collect(Collectors.joining("\n"));
        return Pattern.compile("(?m)(?:^" + quoted + "(?:\\{.*})?|\"" + quoted + "\")[ \\t:=]++"
                        + "(-?\\d++(?:\\.\\d++)?(?:[eE][-+]?\\d++)?)")
                .matcher(lines)
                .results()
                .mapToLong(found -> Math.round(Double.parseDouble(found.group(1))))
                .reduce(Long::sum);
    }
}
