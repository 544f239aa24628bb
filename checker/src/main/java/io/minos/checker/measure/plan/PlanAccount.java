package io.minos.checker.measure.plan;

import com.fasterxml.jackson.core.type.TypeReference;
import io.minos.checker.history.FactJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What a run planned, beside what happened. The console, the reports and the gate read this record.
 *
 * @param episodes an episode has happened if all its steps have
 * @param injections by kind of fault; an injection has happened if there is evidence of its effect
 * @param stretched how many faults lasted far longer than planned
 * @param mostStretched the worst of those
 * @param recoveries those after the episodes, and that at the end of a run with faults
 * @param loadMillis the load after the episodes
 * @param unshownNodes the nodes that were not shown to have caught up, although their clients were served
 */
public record PlanAccount(
        Tally episodes,
        Map<String, Tally> injections,
        long stretched,
        List<Stretch> mostStretched,
        Tally recoveries,
        Tally loadMillis,
        List<String> unshownNodes) {

    /** The fact of a run that holds this record. */
    public static final String FACT = "planAccount";

    private static final int STRETCHES_MAX = 3;
    /** More than was planned does not count, so that one part of a sum cannot make up for another. */
    public record Tally(long planned, long happened) {

        public Tally {
            happened = Math.min(happened, planned);
        }

        public long missing() {
            return planned - happened;
        }

        Tally plus(Tally other) {
            return new Tally(planned + other.planned, happened + other.happened);
        }
    }

    /** @param fault as in {@code f1 (kill of n1)} */
    public record Stretch(String fault, long plannedMillis, long millis) {}

    public PlanAccount {
        Stream.of(episodes, recoveries, loadMillis).forEach(Objects::requireNonNull);
        injections = Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(injections)));
        mostStretched = mostStretched.stream()
                .sorted(Comparator.comparingLong(one -> one.plannedMillis() - one.millis()))
                .limit(STRETCHES_MAX)
                .toList();
        unshownNodes = List.copyOf(unshownNodes);
    }

    /** Reads the facts of a run. Older runs and other tools' histories have no such record. */
    public static Optional<PlanAccount> in(Map<String, Object> run) {
        try {
            return Optional.ofNullable(run.get(FACT))
                    .map(fact -> FactJson.MAPPER.convertValue(fact, PlanAccount.class));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** Adds {@link #FACT} as it would be read from a file. */
    public void addTo(Map<String, Object> run) {
        try {
            run.put(
                    FACT,
                    FactJson.MAPPER.readValue(
                            FactJson.MAPPER.writeValueAsString(this), new TypeReference<Map<String, Object>>() {}));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public Tally allInjections() {
        return injections.values().stream().reduce(new Tally(0, 0), Tally::plus);
    }

    /**
     * Returns the account of both segments of a long run.
     *
     * @param laterHadFault whether the later segment had a fault, without which it shows nothing about any member
     */
    public PlanAccount plus(PlanAccount later, boolean laterHadFault) {
        Map<String, Tally> both = new TreeMap<>(injections);
        later.injections.forEach((kind, tally) -> both.merge(kind, tally, Tally::plus));
        return new PlanAccount(
                episodes.plus(later.episodes),
                both,
                stretched + later.stretched,
                Stream.concat(mostStretched.stream(), later.mostStretched.stream())
                        .toList(),
                recoveries.plus(later.recoveries),
                loadMillis.plus(later.loadMillis),
                laterHadFault || !later.unshownNodes.isEmpty() ? later.unshownNodes : unshownNodes);
    }
}
