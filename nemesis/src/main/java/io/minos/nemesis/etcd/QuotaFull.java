package io.minos.nemesis.etcd;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.fault.Evidence;
import io.minos.nemesis.fault.Restarts;
import io.minos.nemesis.fault.definition.Fault;
import io.minos.nemesis.process.fault.Kill;
import io.minos.nemesis.threads.Deadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * The store is filled up to its quota by writing, until it raises the alarm NOSPACE. This is also the stand-in for a
 * full disk where nodes have no file system of their own.
 */
public final class QuotaFull implements Fault {
    private static final String PREFIX = "minos/disk-full/ballast/";
    private static final int VALUE_BYTES = 512 * 1024;
    /** Stores count more than values against their quota, never less. */
    private static final int QUOTAS_MAX = 2;
    /** Large values take their time on a busy machine, and leaders change: a put that fails for another reason is followed by the next. */
    private static final int OTHER_REFUSALS_MAX = 20;

    private static final Duration ALARM_WITHIN = Duration.ofSeconds(10);
    private static final Duration SERVES_WITHIN = Duration.ofSeconds(60);
    private static final int RECOVERIES_MAX = 3;

    private final Capabilities cluster;
    private final List<String> targets;
    private final Optional<Kill> restart;
    private final String node;
    private final long quotaBytes;
    private boolean written;

    /** @param restart of the targets while the alarm stands, which must survive it */
    public QuotaFull(Capabilities cluster, List<String> targets, long quotaBytes, Optional<Kill> restart) {
        this.cluster = cluster;
        this.targets = List.copyOf(targets);
        this.restart = restart;
        node = targets.get(0);
        this.quotaBytes = quotaBytes;
    }

    @Override
    public void inject(Consumer<Evidence> seen) throws IOException {
        if (fill(seen) && awaitAlarm(seen) && restart.isPresent()) {
            restart.get().inject(seen);
            restart.get().heal(seen);
            targets.forEach(target -> seen.accept(awaitService(target)));
            observe(seen);
        }
    }

    private boolean fill(Consumer<Evidence> seen) {
        byte[] value = new byte[VALUE_BYTES];
        long puts = QUOTAS_MAX * quotaBytes / VALUE_BYTES + 1;
        written = true;
        Optional<String> refusal = Optional.empty();
        int others = 0;
        for (long i = 0; i < puts && !isForSpace(refusal) && others < OTHER_REFUSALS_MAX; i++) {
            refusal = cluster.writes().put(node, PREFIX + i, value);
            others += refusal.isPresent() ? 1 : 0;
        }
        String detail = node + ": " + refusal.orElse("every put was accepted");
        seen.accept(isForSpace(refusal) ? Evidence.proof("put-refused", detail) : Evidence.against("put-refused", detail));
        return isForSpace(refusal);
    }

    private boolean awaitAlarm(Consumer<Evidence> seen) {
        Set<String> alarms = new TreeSet<>();
        boolean raised = Deadline.await(ALARM_WITHIN, () -> alarms.addAll(cluster.writes().noSpaceAlarms()));
        seen.accept(raised ? Evidence.proof("alarm", "NOSPACE is raised for " + String.join(", ", alarms))
                : Evidence.against("alarm", "the store refuses a put for lack of space, and lists no alarm NOSPACE"));
        return raised;
    }

    private Evidence awaitService(String target) {
        return Deadline.await(SERVES_WITHIN, () -> cluster.get(Restarts.class).serves(target))
                ? Evidence.note("restart", target + " was restarted under the alarm, and serves reads")
                : Evidence.against("restart", target + " was restarted under the alarm, and serves no read, so its alarm cannot be checked");
    }

    /** Asking for the alarms has each node list them and try a read, a write and a deletion, for the check {@code quota}. */
    @Override
    public void observe(Consumer<Evidence> seen) {
        cluster.writes().noSpaceAlarms();
    }

    /** By etcd's text, which is in English whatever the language of the machine. */
    private static boolean isForSpace(Optional<String> refusal) {
        return refusal.filter(text -> text.contains("database space exceeded")).isPresent();
    }

    @Override
    public void heal(Consumer<Evidence> seen) throws IOException {
        if (restart.isPresent()) {
            restart.get().heal(seen);
        }
        // A put that was under way while the store was full may raise the alarm again after it was disarmed.
        for (int recovery = 1; written; recovery++) {
            cluster.writes().recoverSpace(PREFIX);
            // A member that is still over its quota raises the alarm only at its next write.
            cluster.names().stream().filter(name -> cluster.pid(name).isPresent()).forEach(cluster.writes()::takesWrites);
            written = !cluster.writes().noSpaceAlarms().isEmpty();
            if (written && recovery == RECOVERIES_MAX) {
                throw new IOException("NOSPACE comes back although space was freed " + recovery + " times");
            }
        }
    }
}
