package io.minos.nemesis.fault;

import io.minos.nemesis.cluster.Capabilities;
import io.minos.nemesis.cluster.WallClocks;
import io.minos.nemesis.cluster.WriteProbe;
import io.minos.nemesis.process.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Implements {@link ClusterControl} on top of a cluster's capabilities, for the classes that used to implement it.
 *
 * @deprecated Use the {@link Capabilities} themselves.
 */
@Deprecated
public interface ForwardingClusterControl extends ClusterControl {

    @Override
    Capabilities capabilities();

    @Override
    default boolean answers(String node, Duration deadline) {
        return capabilities().nodes().answers(node, deadline);
    }

    @Override
    default Optional<String> spare() {
        return capabilities().nodes().spare();
    }

    @Override
    default String host(String node) {
        return capabilities().nodes().host(node);
    }

    @Override
    default Host machine(String node) {
        return capabilities().nodes().machine(node);
    }

    @Override
    default Path commandOutputs() {
        return capabilities().nodes().commandOutputs();
    }

    @Override
    default OptionalLong pid(String node) {
        return capabilities().pid(node);
    }

    @Override
    default Optional<String> leader() {
        return capabilities().leader();
    }

    @Override
    default int kill(String node) throws IOException {
        return capabilities().processes().kill(node);
    }

    @Override
    default void start(String node) throws IOException {
        capabilities().processes().start(node);
    }

    @Override
    default void join(String node) throws IOException {
        capabilities().processes().join(node);
    }

    @Override
    default boolean takesWrites(String node) {
        return capabilities().writes().takesWrites(node);
    }

    @Override
    default Optional<String> put(String node, String key, byte[] value) {
        return capabilities().writes().put(node, key, value);
    }

    @Override
    default Set<String> noSpaceAlarms() {
        return capabilities().find(WriteProbe.class).map(WriteProbe::noSpaceAlarms).orElse(Set.of());
    }

    @Override
    default void recoverSpace(String ballastPrefix) throws IOException {
        capabilities().writes().recoverSpace(ballastPrefix);
    }

    @Override
    default OptionalLong wallClock(String node) {
        return capabilities().find(WallClocks.class).map(clocks -> clocks.wallClock(node)).orElse(OptionalLong.empty());
    }

    @Override
    default Optional<Membership> membership() {
        return capabilities().find(Membership.class);
    }

    @Override
    default Operators operators() {
        return capabilities().find(Operators.class).orElse(Operators.NONE);
    }

    @Override
    default Restarts restarts() {
        return capabilities().find(Restarts.class).orElse(Restarts.NONE);
    }

    @Override
    default Contents.Restored restoreBeside(String node) throws IOException {
        return capabilities().get(BackupRestorer.class).restoreBeside(node);
    }
}
