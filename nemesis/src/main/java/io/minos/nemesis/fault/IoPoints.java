package io.minos.nemesis.fault;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.nemesis.disk.IoTrace;
import io.minos.nemesis.fault.definition.IoPointSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The distinct places at which a store does I/O, as faults with the action {@code record} have seen them. */
public record IoPoints(List<Point> points) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern WORD = Pattern.compile("[A-Za-z0-9]+");
    private static final Pattern HEXADECIMAL = Pattern.compile("(?=.*\\d)\\p{XDigit}+|\\p{XDigit}{8,}");
    private static final Pattern RANDOM = Pattern.compile(IoPointSpec.RANDOM_WORD);
    private static final Pattern TEMPORARY = Pattern.compile("(.+)([._-])[A-Za-z0-9]{6}");
    private static final Comparator<Point> ORDER =
            Comparator.comparing(Point::activity).thenComparing(Point::file).thenComparing(Point::call);

    public static final IoPoints NONE = new IoPoints(List.of());

    /**
     * @param file a pattern, as the parameter {@code file} takes it
     * @param count how often the call was made during the activity, on the node that made it most often
     */
    public record Point(IoActivity activity, String call, String file, int count) {}

    public IoPoints {
        points = points.stream().sorted(ORDER).toList();
    }

    public static String traceName(String fault, String node, IoActivity activity) {
        return fault + "-" + node + traceSuffix(activity);
    }

    private static String traceSuffix(IoActivity activity) {
        return "-" + activity.text() + ".calls";
    }

    /** Collects the points from the traces in a run's directory for the output of commands. */
    public static IoPoints ofTraces(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            return NONE;
        }
        Map<Point, Integer> most = new TreeMap<>(ORDER);
        for (IoActivity activity : IoActivity.values()) {
            try (Stream<Path> files = Files.list(directory)) {
                for (Path file : files.filter(one -> one.toString().endsWith(traceSuffix(activity)))
                        .toList()) {
                    Map<Point, Integer> counts = new TreeMap<>(ORDER);
                    List<IoTrace.Call> calls = IoTrace.read(file).calls();
                    UnaryOperator<String> patterns = patterns(calls);
                    calls.forEach(call -> counts.merge(
                            new Point(activity, call.name(), patterns.apply(call.file()), 0), 1, Integer::sum));
                    counts.forEach((point, count) -> most.merge(point, count, Math::max));
                }
            }
        }
        return new IoPoints(most.entrySet().stream()
                .map(entry -> new Point(
                        entry.getKey().activity(),
                        entry.getKey().call(),
                        entry.getKey().file(),
                        entry.getValue()))
                .toList());
    }

    /**
     * Returns what makes patterns of the files in these calls. The six characters of mkstemp(3) can look like a word, so
     * such an ending counts as random if it follows the name of another file, and its own file is renamed.
     */
    private static UnaryOperator<String> patterns(List<IoTrace.Call> calls) {
        Set<String> files = calls.stream().map(IoTrace.Call::file).collect(Collectors.toSet());
        Map<String, String> temporary = new HashMap<>();
        calls.stream()
                .filter(call -> call.name().equals("rename"))
                .map(call -> TEMPORARY.matcher(call.file()))
                .filter(name -> name.matches() && files.contains(name.group(1)))
                .forEach(name -> temporary.put(name.group(), name.group(1) + name.group(2) + "*"));
        return file -> pattern(temporary.getOrDefault(file, file));
    }

    /** Replaces the numbers and random words in a path, which differ from run to run, by {@code *}. */
    static String pattern(String file) {
        return WORD.matcher(file)
                .replaceAll(word -> HEXADECIMAL.matcher(word.group()).matches()
                                || RANDOM.matcher(word.group()).matches()
                        ? "*"
                        : word.group().replaceAll("\\d{2,}", "*"));
    }

    /** Writes the file wholly or not at all. */
    public void write(Path file) throws IOException {
        ObjectNode root = JSON.createObjectNode();
        ArrayNode array = root.putArray("points");
        points.forEach(point -> array.addObject()
                .put("during", point.activity().text())
                .put("call", point.call())
                .put("file", point.file())
                .put("count", point.count()));
        // A temporary file would be readable only by its owner, unlike the other files of a hunt.
        Path partial = file.resolveSibling(file.getFileName() + "." + UUID.randomUUID() + ".partial");
        Files.writeString(partial, root.toPrettyString() + "\n");
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** @throws IOException if the file cannot be read, or is not one that {@link #write} has written */
    public static IoPoints read(Path file) throws IOException {
        var damaged = new IOException(file + " is not a list of I/O points; delete it, and they are learned again");
        JsonNode array;
        try {
            array = JSON.readTree(Files.readAllBytes(file)).path("points");
        } catch (JsonProcessingException e) {
            damaged.initCause(e);
            throw damaged;
        }
        if (!array.isArray()) {
            throw damaged;
        }
        List<Point> points = new ArrayList<>();
        for (JsonNode entry : array) {
            points.add(point(entry).orElseThrow(() -> damaged));
        }
        return new IoPoints(points);
    }

    private static Optional<Point> point(JsonNode entry) {
        return Stream.of(IoActivity.values())
                .filter(activity -> activity.text().equals(entry.path("during").asText()))
                .map(activity -> new Point(
                        activity,
                        entry.path("call").asText(),
                        entry.path("file").asText(),
                        entry.path("count").asInt()))
                .filter(point -> IoPointSpec.ALL_CALLS.contains(point.call()))
                .filter(point -> !point.file().isBlank() && point.count() > 0)
                .findFirst();
    }
}
