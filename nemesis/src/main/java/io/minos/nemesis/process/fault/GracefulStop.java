package io.minos.nemesis.process.fault;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Restarts;
import io.minos.nemesis.fault.definition.Attempts;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.network.Network;
import io.minos.nemesis.threads.Daemons;
import io.minos.nemesis.threads.Deadline;
import io.minos.nemesis.threads.Waits;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** A {@code rolling-restart} that does not wait: the targets are stopped in whatever state, and healing starts them. */
record GracefulStop(Capabilities cluster, List<String> targets) implements Fault {
    private static final Duration DRAINED_AFTER = Duration.ofMillis(700);

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        Attempts.each(targets, node -> {
            long pid = cluster.pid(node).orElseThrow(() -> new IOException(node + " was not running"));
            stop(node);
            seen.accept(
                    cluster.pid(node).isEmpty()
                            ? Evidence.proof("process", node + ": pid " + pid + " was asked to stop, and has ended")
                            : Evidence.against("process", node + " still runs"));
        });
    }

    /** A store may wait for its clients' streams to end, so the clients soon leave, as behind a load balancer. */
    private void stop(String node) throws IOException {
        var ended = new AtomicBoolean();
        Thread drain = Daemons.start(
                "drain-" + node,
                () -> cluster.find(Network.class)
                        .filter(any -> !Deadline.await(DRAINED_AFTER, ended::get))
                        .ifPresent(network -> new Attempts().attempt(() -> network.refuseClients(node))));
        try {
            cluster.get(Restarts.class).stop(node);
        } finally {
            ended.set(true);
            Waits.unlessInterrupted(() -> drain.join(Duration.ofMinutes(1).toMillis()));
        }
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        Attempts.each(targets, node -> {
            if (cluster.find(Network.class).isPresent()) Kill.acceptClients(cluster.get(Network.class), node);
            cluster.processes().start(node);
        });
    }
}
