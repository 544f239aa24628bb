package io.minos.scenarios.runner.internal.episode;

import io.minos.checker.internal.profile.LogPattern;
import io.minos.checker.internal.profile.StateSign;
import io.minos.checker.internal.profile.StoreProfile;
import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.internal.trigger.LogWatch;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.cluster.internal.NodeInspection;
import io.minos.scenarios.cluster.internal.NodeResources;
import io.minos.scenarios.scenario.Passwords;
import io.minos.scenarios.scenario.internal.EpisodeStep;
import io.minos.scenarios.store.internal.Diagnostics;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes sensors for the signs that a profile or a step declares: log lines, new files and rising metrics. */
final class DeclaredSigns {
    private static final long FILES_MILLIS = 10;
    private static final long METRICS_MILLIS = 50;

    private final ClusterLifecycle cluster;
    private final StoreProfile profile;
    private final Map<String, StateSign> signs;

    DeclaredSigns(ClusterLifecycle cluster) {
        this.cluster = cluster;
        profile = cluster.profile().map(StoreProfile::ofCopy).orElse(StoreProfile.EMPTY);
        signs = profile.states(cluster.facts().getOrDefault("target", ""));
    }

    Optional<StateSensor> sensor(EpisodeStep.Await step, List<String> among) {
        return cluster.capability(NodeInspection.class).flatMap(nodes -> step.logLine()
                .map(regex -> logs(nodes, among, LogWatch.Sign.of(Pattern.compile(regex))))
                .or(() -> Optional.ofNullable(signs.get(step.state())).map(sign -> sensor(nodes, among, sign))));
    }

    private StateSensor sensor(NodeInspection nodes, List<String> among, StateSign sign) {
        if (sign.from().isPresent()) {
            LogPattern from = sign.from().get();
            return logs(nodes, among, line -> from.isSurelyIn(line) ? from.find(line) : Optional.empty());
        } else if (sign.file().isPresent()) {
            return StateSensor.ofEach(among, node -> {
                Set<String> before = new HashSet<>(files(nodes, node));
                return () -> files(nodes, node).stream().filter(before::add).filter(sign.file().get()::isSurelyIn)
                        .findFirst().map(file -> "it created " + file);
            }).resting(FILES_MILLIS);
        }
        String metric = sign.metric().orElseThrow();
        return StateSensor.ofEach(among, node -> {
            var last = new AtomicLong(metric(nodes, node, metric).orElse(Long.MAX_VALUE));
            return () -> metric(nodes, node, metric).filter(now -> now > last.getAndSet(now))
                    .map(now -> metric + " rose to " + now);
        }).resting(METRICS_MILLIS);
    }

    private static StateSensor logs(NodeInspection nodes, List<String> among, LogWatch.Sign sign) {
        return StateSensor.ofEach(among, node -> {
            var log = new LogWatch(nodes.capabilities(), node, sign);
            return () -> log.look().map(line -> "it logged "
                    + Passwords.masked(sign.in(line).map(MatchResult::group).orElse(line)));
        });
    }

    /** Lists the files of a node on this machine. Unlike a walk of the tree, this survives files that vanish. */
    private static List<String> files(NodeInspection nodes, String node) {
        return nodes.capabilities().find(NodeDisks.class).stream()
                .flatMap(disks -> below(disks.dataDirFromHere(node).toFile(), "")).toList();
    }

    private static Stream<String> below(File directory, String prefix) {
        return Stream.ofNullable(directory.listFiles()).flatMap(Stream::of).flatMap(file ->
                Files.isDirectory(file.toPath(), LinkOption.NOFOLLOW_LINKS)
                        ? below(file, prefix + file.getName() + "/") : Stream.of(prefix + file.getName()));
    }

    private Optional<Long> metric(NodeInspection nodes, String node, String name) {
        return nodes.runningNodes().stream().filter(running -> running.name().equals(node))
                .flatMapToLong(running -> NodeResources.metric(running, Diagnostics.of(profile), name).stream())
                .boxed().findFirst();
    }
}
