package io.minos.scenarios.maelstrom.run;

import io.minos.checker.history.Quantity;
import io.minos.checker.history.Recorder;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.FaultJournal;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.maelstrom.network.Network;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Partitions the cluster, again and again. To the nodes, a partition that drops no message is the same as none; so a partition is recorded
 * when it drops its first one, and a load in which none did is recorded as a fault without effect.
 */
final class Partitions implements Runnable {
    /** After this time without a drop, Maelstrom's nemesis tries another shape: this one may miss all links in use. */
    private static final Duration REDRAW_AFTER = Duration.ofSeconds(1);

    private final Network network;
    private final Plan plan;
    private final FaultJournal journal;
    private final Random random;
    /** Made before the load: the first fault loads the classes of all, which would delay the first partition. */
    private final FaultSpec withoutEffect;
    private final long sentBeforeLoad;
    private int recorded;

    Partitions(Network network, Plan plan, Recorder recorder, Random random) {
        this.network = network;
        this.plan = plan;
        this.journal = new FaultJournal(recorder);
        this.random = random;
        this.sentBeforeLoad = network.toOtherNodes();
        this.withoutEffect = FaultSpec.of(FaultKind.PARTITION, new Target.Named(plan.names()));
    }

    /** Until it is interrupted; all ways are open then. */
    @Override
    public void run() {
        try {
            while (true) {
                if (!plan.maelstromNemesis()) {
                    Thread.sleep(plan.partitions().toMillis());
                    cut(PartitionShape.halves(plan.names(), random), plan.partitions(), plan.partitions());
                } else if (cut(PartitionShape.ofMaelstrom(plan.names(), random), REDRAW_AFTER, staggered())) {
                    Thread.sleep(staggered().toMillis());
                }
            }
        } catch (InterruptedException e) {
            if (recorded == 0 && network.toOtherNodes() > sentBeforeLoad) {
                journal.injecting("partition-1", withoutEffect, List.of());
                journal.healed("partition-1", List.of(Evidence.against("messages", "the load ended before a partition dropped a message")), false);
            }
        }
    }

    private Duration staggered() {
        return Duration.ofNanos((long) (2 * random.nextDouble() * plan.partitions().toNanos()));
    }

    /** @return whether it dropped a message within {@code patience}, and so was held for its {@code length} */
    private boolean cut(PartitionShape shape, Duration patience, Duration length) throws InterruptedException {
        long before = network.cutOff();
        long endNanos = System.nanoTime() + length.toNanos();
        String id = "partition-" + (recorded + 1);
        boolean active = false;
        network.cut(shape.ways());
        try {
            active = network.awaitDrop(patience);
            if (active) {
                begin(id, shape);
                TimeUnit.NANOSECONDS.sleep(endNanos - System.nanoTime());
            }
            return active;
        } finally {
            network.cut(List.of());
            long dropped = network.cutOff() - before;
            if (dropped > 0) {
                if (!active) {
                    begin(id, shape);
                }
                journal.healing(id);
                journal.healed(id, List.of(Evidence.proof("messages", Quantity.of(dropped, "message") + " dropped (" + shape.name() + ")")), true);
            }
        }
    }

    private void begin(String id, PartitionShape shape) {
        recorded++;
        journal.injecting(id, FaultSpec.of(shape.kind(), new Target.Named(shape.targets())), shape.targets());
        journal.active(id, List.of());
    }
}
