package io.minos.nemesis.process.fault;

import io.minos.checker.history.index.FaultTrait;
import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Parameter;
import io.minos.nemesis.fault.Restarts;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Part;
import io.minos.nemesis.fault.definition.Parameters;
import io.minos.nemesis.fault.definition.SharedHelp;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Each target in turn is stopped gently, started with another program on the same data, and serves before the next. Healing is the way back, where there is one. */
public final class Upgrade implements Fault {
    private static final Parameter<String> TO = new Parameter<>(
                    "to",
                    "",
                    "name the program that takes over, as --target does",
                    "STORE:/opt/new/PROGRAM",
                    given -> Optional.ofNullable(given.get("to"))
                            .filter(target -> !target.isBlank())
                            .orElseThrow(() -> new IllegalArgumentException(
                                    "upgrade needs to, the program that takes over, such as STORE:/opt/new/PROGRAM")))
            .means("The nodes restart with this program, or with `image:NAME:TAG` if they are containers of a Compose"
                    + " file.");
    private static final Parameter<Boolean> BACK = Parameters.flag("back", "true")
            .means("With `true`, the heal restarts the nodes with their old program. With `false`, they stay"
                    + " upgraded.");
    public static final FaultDefinition DEFINITION = FaultDefinition.straining(
                    Part.PROCESS,
                    it -> new Upgrade(it.cluster(), it.targets(), TO.in(it.parameters()), BACK.in(it.parameters())),
                    TO,
                    BACK)
            .needs(Capability.RESTARTS)
            .traits(FaultTrait.ENDS_PROCESS, FaultTrait.CHANGES_VERSION)
            .notDrawn("needs several versions in --target")
            .says(
                    "Each target in turn is restarted with another program on the same data; healing rolls it back.",
                    """
                    The parameter to names the other program as --target does. With back: false, the nodes stay \
                    upgraded.
                    For the nodes of a Compose file, to names an image, as in image:NAME:TAG. The container is then \
                    created anew, and only its volumes stay.
                    """,
                    SharedHelp.RESTART_EVIDENCE);

    /** Before data can go back, the store may have to write them in their old form. */
    private static final Duration BACK_WITHIN = Duration.ofSeconds(60);

    private static final long LOOK_MILLIS = 500;

    private final Capabilities cluster;
    private final RollingRestart forth;
    private final boolean goesBack;
    private Optional<RollingRestart> back = Optional.empty();

    public Upgrade(Capabilities cluster, List<String> targets, String to, boolean goesBack) {
        this.cluster = cluster;
        this.forth = new RollingRestart(
                cluster, targets, node -> cluster.get(Restarts.class).upgrade(node, to));
        this.goesBack = goesBack;
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        observe(seen);
    }

    @Override
    public void observe(Consumer<Evidence> seen) throws IOException {
        forth.goOn(seen);
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        forth.heal(seen);
        if (back.isEmpty()) {
            back = Optional.of(new RollingRestart(
                    cluster, goesBack ? returning(seen) : List.of(), cluster.get(Restarts.class)::goBack));
        }
        goBack(back.get(), seen);
    }

    /** The last first. */
    private List<String> returning(Consumer<Evidence> seen) throws IOException {
        List<String> returning = new ArrayList<>();
        for (String node : forth.restarted()) {
            Optional<String> none = cluster.get(Restarts.class).noWayBack(node);
            none.ifPresent(why -> seen.accept(Evidence.note("no-way-back", node + " stays upgraded: " + why)));
            if (none.isEmpty()) {
                returning.add(node);
            }
        }
        Collections.reverse(returning);
        return returning;
    }

    private static void goBack(RollingRestart back, Consumer<Evidence> seen) throws IOException {
        Deadline deadline = Deadline.after(BACK_WITHIN);
        while (!back.goOn(one -> seen.accept(Evidence.note("way-back", one.detail())))) {
            if (deadline.hasPassed() || !Deadline.pause(LOOK_MILLIS)) {
                throw new IOException("the rollback is incomplete: " + back.obstacle());
            }
        }
    }
}
