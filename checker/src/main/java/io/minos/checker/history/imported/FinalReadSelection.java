package io.minos.checker.history.imported;

import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The final reads of a set or a counter: those that began after the last acknowledged write, and so must show it.
 *
 * @param reads at most one for each node, or for each process where nodes are not known
 * @param missing why these reads are not enough for a VALID, a sentence each
 */
public record FinalReadSelection(List<Recorded> reads, List<String> missing) {
    public FinalReadSelection {
        reads = List.copyOf(reads);
        missing = List.copyOf(missing);
    }

    /**
     * Selects the reads that the history marks as final. Without marks it selects the last read of each node.
     *
     * @param everyProcess what counts where there are neither marks nor nodes: the last operation of every process, as
     *     in Maelstrom's workloads, or only the last read of all
     */
    public static FinalReadSelection of(Recording object, boolean everyProcess) {
        long quiet = object.operations().stream()
                .filter(operation -> operation.ok() && Accesses.writes(operation))
                .mapToLong(Recorded::returned)
                .max()
                .orElse(Long.MIN_VALUE);
        boolean marked = object.operations().stream().anyMatch(Recorded::finalPhase);
        List<Recorded> attempts = object.operations().stream()
                .filter(read -> read.f().equals("read") && read.invoked() > quiet && (read.finalPhase() || !marked))
                .toList();
        List<Recorded> answered = attempts.stream().filter(Recorded::ok).toList();
        if (answered.isEmpty()) {
            return new FinalReadSelection(
                    List.of(), List.of("there is no final read: none began after the last write and succeeded"));
        } else if (!object.nodes().isEmpty()) {
            Map<String, Recorded> last = lastBy(answered, read -> String.valueOf(read.node()));
            return new FinalReadSelection(List.copyOf(last.values()), unread(object.nodes(), last.keySet()));
        } else if (!marked && !everyProcess) {
            return new FinalReadSelection(List.of(answered.get(answered.size() - 1)), List.of());
        }
        Collection<Recorded> last = lastBy(attempts, Recorded::process).values();
        return new FinalReadSelection(last.stream().filter(Recorded::ok).toList(), unanswered(last, object));
    }

    /** Returns a sentence that names the nodes without a final read; none if all have one. */
    public static List<String> unread(List<String> nodes, Set<String> read) {
        List<String> unread =
                nodes.stream().filter(node -> !read.contains(node)).toList();
        return unread.isEmpty() ? List.of() : List.of("there is no final read of " + String.join(", ", unread));
    }

    private static Map<String, Recorded> lastBy(List<Recorded> reads, Function<Recorded, String> reader) {
        Map<String, Recorded> last = new LinkedHashMap<>();
        for (Recorded read : reads) last.put(reader.apply(read), read);
        return last;
    }

    /** After an indeterminate read its client goes on as a new process, whose read then stands in for it. */
    private static List<String> unanswered(Collection<Recorded> last, Recording object) {
        Map<String, Long> firstInvoked = new HashMap<>();
        for (Recorded operation : object.operations()) {
            firstInvoked.putIfAbsent(operation.process(), operation.invoked());
        }
        long newest = last.stream()
                .filter(Recorded::ok)
                .mapToLong(read -> firstInvoked.get(read.process()))
                .max()
                .orElse(Long.MIN_VALUE);
        return last.stream()
                .filter(read -> read.failed() || !read.ok() && newest < read.invoked())
                .map(read -> "the final read of process " + read.process() + " (#" + read.index() + ") did not succeed")
                .toList();
    }
}
