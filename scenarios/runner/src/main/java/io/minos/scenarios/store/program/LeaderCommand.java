package io.minos.scenarios.store.program;

import io.minos.nemesis.network.DirectAccess;
import io.minos.scenarios.process.Question;
import io.minos.scenarios.store.Leader;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Learns from the nodes who leads, by a command, at most once a second: it is asked for much more often, and starting programs is dear. Thread-safe. */
final class LeaderCommand {
    private static final long AGE_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final List<String> nodes;
    private final Predicate<String> runs;
    private final Function<String, Optional<List<String>>> command;
    private final Supplier<DirectAccess> direct;
    private volatile Optional<Leader> last = Optional.empty();
    private long askedNanos = System.nanoTime() - AGE_NANOS_MAX;
    private long term;

    /**
     * @param command to ask a node; empty: there is none
     * @param direct where it is announced, since it may dial the node
     */
    LeaderCommand(List<String> nodes, Predicate<String> runs, Function<String, Optional<List<String>>> command, Supplier<DirectAccess> direct) {
        this.nodes = nodes;
        this.runs = runs;
        this.command = command;
        this.direct = direct;
    }

    /** Returns the last answer without asking again. */
    Optional<Leader> last() {
        return last;
    }

    /** Whom most nodes name. The term is a count of the changes that were seen. */
    synchronized Optional<Leader> ask() {
        if (System.nanoTime() - askedNanos < AGE_NANOS_MAX) {
            return last;
        }
        Map<String, Integer> votes = new HashMap<>();
        direct.get().during(() -> nodes.stream().filter(runs).flatMap(node -> named(node).stream()).toList()).forEach(named -> votes.merge(named, 1, Integer::sum));
        Optional<String> leader = votes.entrySet().stream().max(Map.Entry.comparingByValue()).map(Map.Entry::getKey);
        if (leader.isPresent() && !leader.equals(last.map(Leader::node))) {
            term++;
        }
        last = leader.map(node -> new Leader(node, term));
        askedNanos = System.nanoTime();
        return last;
    }

    private Optional<String> named(String node) {
        return command.apply(node).map(words -> Question.ask(words, 1)).filter(Question.Said::succeeded).map(said -> said.text().strip()).filter(nodes::contains);
    }
}
