package io.minos.checker.txn;

import static io.minos.checker.model.Phenomenon.*;

import io.minos.checker.model.Phenomenon;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a store may promise of its transactions, each with the weaker models it contains and what it forbids beyond them.
 * From Adya (PL-1 to PL-3, PL-2+, PL-SI), Bailis et al. (monotonic atomic view, cursor stability), Cerone et al. (read atomic,
 * parallel snapshot isolation, prefix) and Daudjee and Salem (strong session), as Elle puts them together.
 */
public enum ConsistencyModel {
    READ_UNCOMMITTED(of(), EnumSet.of(G0, DUPLICATE_ELEMENTS, CYCLIC_VERSIONS)),
    READ_COMMITTED(of(READ_UNCOMMITTED), EnumSet.of(G1A, G1B, G1C)),
    MONOTONIC_ATOMIC_VIEW(of(READ_COMMITTED), none()),
    READ_ATOMIC(of(MONOTONIC_ATOMIC_VIEW), EnumSet.of(INTERNAL, FUTURE_READ)),
    UPDATE_ATOMIC(of(READ_ATOMIC), EnumSet.of(LOST_UPDATE)),
    CURSOR_STABILITY(of(READ_COMMITTED), EnumSet.of(LOST_UPDATE)),
    /** Causal consistency without a client's own order, as Cerone et al. define it. */
    CAUSAL_CERONE(of(READ_ATOMIC), none()),
    CONSISTENT_VIEW(of(CURSOR_STABILITY), EnumSet.of(G_SINGLE)),
    PARALLEL_SNAPSHOT_ISOLATION(of(CAUSAL_CERONE, UPDATE_ATOMIC, CONSISTENT_VIEW), none()),
    PREFIX(of(CAUSAL_CERONE), none()),
    REPEATABLE_READ(of(CURSOR_STABILITY, MONOTONIC_ATOMIC_VIEW), EnumSet.of(G2_ITEM)),
    SNAPSHOT_ISOLATION(of(CONSISTENT_VIEW, PARALLEL_SNAPSHOT_ISOLATION, PREFIX), EnumSet.of(G_NONADJACENT)),
    SERIALIZABLE(of(REPEATABLE_READ, SNAPSHOT_ISOLATION), none()),
    STRONG_SESSION_READ_UNCOMMITTED(of(READ_UNCOMMITTED), EnumSet.of(G0_PROCESS)),
    STRONG_SESSION_READ_COMMITTED(of(READ_COMMITTED, STRONG_SESSION_READ_UNCOMMITTED), EnumSet.of(G1C_PROCESS)),
    STRONG_SESSION_MONOTONIC_ATOMIC_VIEW(of(MONOTONIC_ATOMIC_VIEW, STRONG_SESSION_READ_COMMITTED), none()),
    STRONG_SESSION_READ_ATOMIC(of(READ_ATOMIC, STRONG_SESSION_MONOTONIC_ATOMIC_VIEW), none()),
    /** Causal consistency with a client's own order, as Biswas and Enea define it. */
    CAUSAL(of(CAUSAL_CERONE, STRONG_SESSION_READ_ATOMIC), none()),
    STRONG_SESSION_PARALLEL_SNAPSHOT_ISOLATION(of(PARALLEL_SNAPSHOT_ISOLATION, CAUSAL), EnumSet.of(G_SINGLE_PROCESS)),
    STRONG_SESSION_PREFIX(of(PREFIX, CAUSAL), none()),
    STRONG_SESSION_SNAPSHOT_ISOLATION(of(SNAPSHOT_ISOLATION, STRONG_SESSION_PARALLEL_SNAPSHOT_ISOLATION, STRONG_SESSION_PREFIX),
            EnumSet.of(G_NONADJACENT_PROCESS)),
    STRONG_SESSION_SERIALIZABLE(of(SERIALIZABLE, STRONG_SESSION_SNAPSHOT_ISOLATION), EnumSet.of(G2_ITEM_PROCESS)),
    STRONG_READ_UNCOMMITTED(of(STRONG_SESSION_READ_UNCOMMITTED), EnumSet.of(G0_REALTIME)),
    STRONG_READ_COMMITTED(of(STRONG_SESSION_READ_COMMITTED, STRONG_READ_UNCOMMITTED), EnumSet.of(G1C_REALTIME)),
    STRONG_SNAPSHOT_ISOLATION(of(STRONG_SESSION_SNAPSHOT_ISOLATION, STRONG_READ_COMMITTED), EnumSet.of(G_NONADJACENT_REALTIME)),
    STRICT_SERIALIZABLE(of(STRONG_SESSION_SERIALIZABLE, STRONG_SNAPSHOT_ISOLATION), EnumSet.of(G2_ITEM_REALTIME));

    /** Elle's other names. */
    private static final Map<ConsistencyModel, Set<String>> OTHER_NAMES = Map.ofEntries(
            Map.entry(READ_UNCOMMITTED, Set.of("pl-1")),
            Map.entry(CURSOR_STABILITY, Set.of("pl-cs")),
            Map.entry(UPDATE_ATOMIC, Set.of("rola")),
            Map.entry(REPEATABLE_READ, Set.of("pl-2.99")),
            Map.entry(SNAPSHOT_ISOLATION, Set.of("pl-si")),
            Map.entry(SERIALIZABLE, Set.of("pl-3", "conflict-serializable", "view-serializable", "1sr")),
            Map.entry(STRONG_SESSION_READ_UNCOMMITTED, Set.of("strong-session-pl-1")),
            Map.entry(STRONG_SESSION_READ_COMMITTED, Set.of("strong-session-pl-2")),
            Map.entry(STRONG_SESSION_SERIALIZABLE, Set.of("sequential", "session-serializable")),
            Map.entry(STRONG_READ_UNCOMMITTED, Set.of("strong-pl-1")),
            Map.entry(STRONG_READ_COMMITTED, Set.of("strong-pl-2")),
            Map.entry(STRICT_SERIALIZABLE, Set.of("pl-ss", "strong-serializable", "linearizable")),
            Map.entry(READ_COMMITTED, Set.of("pl-2")),
            Map.entry(CONSISTENT_VIEW, Set.of("pl-2+")));

    /** Adya's levels that have no search here, each with a level that implies it and one that it implies. */
    private static final Map<Set<String>, List<ConsistencyModel>> UNDECIDED = Map.of(
            Set.of("monotonic-view", "pl-2l"), List.of(CONSISTENT_VIEW, READ_COMMITTED),
            Set.of("monotonic-snapshot-read", "pl-msr"), List.of(SNAPSHOT_ISOLATION, READ_COMMITTED),
            Set.of("forward-consistent-view", "pl-fcv"), List.of(SNAPSHOT_ISOLATION, CONSISTENT_VIEW),
            Set.of("update-serializable", "pl-3u"), List.of(SERIALIZABLE, CONSISTENT_VIEW));

    private final Set<ConsistencyModel> weaker;
    private final Set<Phenomenon> forbids;

    ConsistencyModel(Set<ConsistencyModel> contains, Set<Phenomenon> adds) {
        weaker = contains.stream().flatMap(model -> model.andWeaker().stream()).collect(Collectors.toCollection(TreeSet::new));
        forbids = EnumSet.copyOf(adds);
        for (ConsistencyModel model : weaker) forbids.addAll(model.forbids);
    }

    private static Set<ConsistencyModel> of(ConsistencyModel... models) {
        return Set.of(models);
    }

    private static EnumSet<Phenomenon> none() {
        return EnumSet.noneOf(Phenomenon.class);
    }

    private Set<ConsistencyModel> andWeaker() {
        Set<ConsistencyModel> models = new TreeSet<>(weaker);
        models.add(this);
        return models;
    }

    /**
     * By its name, or another one that papers and Elle have for it.
     *
     * @throws IllegalArgumentException in one line, which names those there are
     */
    public static ConsistencyModel named(String name) {
        String wanted = name.toLowerCase(Locale.ROOT).replaceFirst("^:", "");
        UNDECIDED.forEach((names, bounds) -> {
            if (names.contains(wanted)) {
                throw new IllegalArgumentException("Minos cannot decide " + wanted + "; name " + bounds.get(0)
                        + ", which implies it, or " + bounds.get(1) + ", which is weaker");
            }
        });
        return Stream.of(values()).filter(model -> model.toString().equals(wanted) || OTHER_NAMES.getOrDefault(model, Set.of()).contains(wanted))
                .findFirst().orElseThrow(() -> new IllegalArgumentException(
                "there is no consistency model " + name + "; there are " + Stream.of(values()).map(ConsistencyModel::toString).collect(Collectors.joining(", "))));
    }

    /**
     * By their names, separated by commas.
     *
     * @throws IllegalArgumentException as {@link #named}
     */
    public static List<ConsistencyModel> allNamed(String names) {
        return Stream.of(names.strip().split("\\s*,\\s*", -1)).map(ConsistencyModel::named).distinct().toList();
    }

    /** What may be taken for granted of each key by itself, to look for a contradiction to this model. */
    public Options grants() {
        return new Options(contains(STRONG_SESSION_SNAPSHOT_ISOLATION), contains(STRONG_SNAPSHOT_ISOLATION));
    }

    /** Whether whatever keeps this model keeps the other. */
    public boolean contains(ConsistencyModel other) {
        return this == other || weaker.contains(other);
    }

    /** Whether a history that shows the phenomenon breaks the model. */
    public boolean forbids(Phenomenon phenomenon) {
        return phenomenon.implied().stream().anyMatch(forbids::contains);
    }

    /** The weakest models that a history which shows these cannot have kept; every model that contains one is ruled out too. */
    public static Set<ConsistencyModel> ruledOut(Set<Phenomenon> shown) {
        Set<ConsistencyModel> broken = broken(shown);
        return kept(broken, model -> broken.stream().noneMatch(other -> other != model && model.contains(other)));
    }

    /** The strongest models that the history may still have kept. */
    public static Set<ConsistencyModel> mayHold(Set<Phenomenon> shown) {
        Set<ConsistencyModel> possible = EnumSet.complementOf(broken(shown));
        return kept(possible, model -> possible.stream().noneMatch(other -> other != model && other.contains(model)));
    }

    private static EnumSet<ConsistencyModel> broken(Set<Phenomenon> shown) {
        EnumSet<ConsistencyModel> broken = EnumSet.noneOf(ConsistencyModel.class);
        for (ConsistencyModel model : values()) if (shown.stream().anyMatch(model::forbids)) broken.add(model);
        return broken;
    }

    private static Set<ConsistencyModel> kept(Set<ConsistencyModel> models, Predicate<ConsistencyModel> condition) {
        EnumSet<ConsistencyModel> kept = EnumSet.noneOf(ConsistencyModel.class);
        for (ConsistencyModel model : models) if (condition.test(model)) kept.add(model);
        return kept;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
