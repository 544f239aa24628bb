package io.minos.nemesis.fault;

import io.minos.nemesis.cluster.Messages;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.Injection;
import io.minos.nemesis.fault.definition.Turns;
import io.minos.nemesis.threads.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

/** A network fault on a cluster with {@link Messages}. Its evidence is how many of the cluster's messages it hit. */
public final class MessageFault implements Fault {
    /** How much longer a fault stays if no message has run into it. */
    private static final Duration FIRST_WITHIN = Duration.ofSeconds(3);
    /** How long {@code reorder} holds a message back. */
    private static final Duration HELD_BACK = Duration.ofMillis(100);

    private static final Kind CUT = new Kind("dropped", spec -> copies(1, 0));
    private static final Kind DELAY = new Kind(
            "delayed",
            spec -> new Messages.Effect(
                    1, 1, spec.value("latency", Duration.class), spec.value("jitter", Duration.class)));
    private static final Map<FaultKind, Kind> KINDS = Map.of(
            FaultKind.PARTITION, CUT,
            FaultKind.PARTITION_ONE_WAY, CUT,
            FaultKind.CLIENT_PARTITION, CUT,
            FaultKind.FLAPPING, CUT,
            FaultKind.LOSS, new Kind("dropped", spec -> copies(rate(spec), 0)),
            FaultKind.DUPLICATE, new Kind("duplicated", spec -> copies(rate(spec), 2)),
            FaultKind.REORDER,
                    new Kind("held back", spec -> new Messages.Effect(rate(spec), 1, HELD_BACK, Duration.ZERO)),
            FaultKind.LATENCY, DELAY,
            FaultKind.CLIENT_LATENCY, DELAY,
            FaultKind.RESPONSE_LOSS, CUT);

    private record Kind(String fate, Function<FaultSpec, Messages.Effect> effect) {}

    private final Injection injection;
    private final FaultSpec spec;
    private final Kind kind;
    /** The last one is in force; flapping has one for each time that the links were down. */
    private final List<Messages.Rule> rules = new CopyOnWriteArrayList<>();

    private Optional<Turns> flapping = Optional.empty();

    MessageFault(FaultSpec spec, Injection injection) {
        this.spec = spec;
        this.injection = injection;
        this.kind = KINDS.get(spec.kind());
    }

    /** Returns whether a cluster with {@link Messages} can have faults of this kind through them. */
    public static boolean covers(FaultKind kind) {
        return KINDS.containsKey(kind);
    }

    private static Messages.Effect copies(double rate, int copies) {
        return new Messages.Effect(rate, copies, Duration.ZERO, Duration.ZERO);
    }

    private static double rate(FaultSpec spec) {
        return spec.value("rate", Double.class);
    }

    @Override
    public void inject(Consumer<Evidence> seen) {
        if (spec.kind() == FaultKind.FLAPPING) {
            flapping = Optional.of(Turns.begin(
                    spec.value("up", Duration.class), spec.value("down", Duration.class), this::apply, this::lift));
        } else {
            apply();
        }
    }

    private void apply() {
        rules.add(injection.cluster().get(Messages.class).apply(kind.effect().apply(spec), injection.ways()));
    }

    private void lift() {
        rules.forEach(Messages.Rule::lift);
    }

    private long hits() {
        return rules.stream().mapToLong(Messages.Rule::hits).sum();
    }

    @Override
    public void heal(Consumer<Evidence> seen) {
        Deadline.await(FIRST_WITHIN, () -> hits() > 0);
        flapping.ifPresent(turns -> turns.end(note -> {}));
        lift();
        long hits = hits();
        seen.accept(
                hits > 0
                        ? Evidence.proof("messages", hits + (hits == 1 ? " message " : " messages ") + kind.fate())
                        : Evidence.against(
                                "messages", "no message was " + kind.fate() + "; aim the fault at links in use"));
    }
}
