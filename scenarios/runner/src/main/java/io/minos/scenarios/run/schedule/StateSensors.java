package io.minos.scenarios.run.schedule;

import io.minos.checker.check.profile.LogPattern;
import io.minos.checker.check.profile.StateCause.Approach;
import io.minos.checker.check.profile.StateSign;
import io.minos.checker.check.profile.StoreProfile;
import io.minos.checker.history.Quantity;
import io.minos.checker.measure.state.GeneralState;
import io.minos.nemesis.cluster.Processes;
import io.minos.nemesis.disk.NodeDisks;
import io.minos.nemesis.fault.ClusterState;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.trigger.LogWatch;
import io.minos.scenarios.cluster.ClusterLifecycle;
import io.minos.scenarios.cluster.node.NodeInspection;
import io.minos.scenarios.cluster.node.NodeResources;
import io.minos.scenarios.scenario.section.EpisodeStep;
import io.minos.scenarios.store.profile.Diagnostics;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes the sensors for the states of nodes. A sign that the store's profile declares replaces the general one. */
public final class StateSensors {
    private static final long FILES_MILLIS = 10;
    private static final long LEADER_MILLIS = 25;
    private static final long METRICS_MILLIS = 50;
    private static final Duration LEASE_LEFT = Duration.ofMillis(500);
    /** The approaches that a storm takes by itself. */
    public static final Set<Approach> OF_STORMS =
            Set.of(Approach.LOAD, Approach.LAG, Approach.LAG_AND_RESTART, Approach.ISOLATION);

    /**
     * What the general signs are relative to.
     *
     * @param leader the node that led when the caller last knew
     * @param leaders that node, and the leaders of the other shards
     */
    public record Situation(
            List<ScheduledFault> faults, Optional<String> leader, List<String> leaders, List<String> tier) {
        private Stream<ScheduledFault> outages(String node) {
            return faults.stream().filter(fault -> fault.isOutageOf(node) && fault.missedWrites() > 0);
        }

        private boolean isOnlyFollower(String node) {
            return leader.isPresent()
                    && List.of(node)
                            .equals(tier.stream()
                                    .filter(one -> !one.equals(leader.get())
                                            && outages(one).allMatch(ScheduledFault::isHealed))
                                    .toList());
        }
    }

    private final ClusterLifecycle cluster;
    private final ClusterState state;
    private final FaultScheduler scheduler;
    private final StoreProfile profile;
    private final Map<String, StateSign> signs;

    public StateSensors(ClusterLifecycle cluster, ClusterState state, FaultScheduler scheduler) {
        this.cluster = cluster;
        this.state = state;
        this.scheduler = scheduler;
        profile = cluster.profile().map(StoreProfile::ofCopy).orElse(StoreProfile.EMPTY);
        signs = profile.states(cluster.facts().getOrDefault("target", ""));
    }

    /** Returns a sensor that is set from now on, unless the store has no sign for the step's state. */
    public Optional<Sensor> of(EpisodeStep.Await step, List<String> among, Situation now) {
        return cluster.capability(NodeInspection.class)
                .flatMap(nodes ->
                        step.logLine().map(regex -> logs(nodes, among, LogWatch.Sign.of(Pattern.compile(regex)))))
                .or(() -> declared(step.state(), among))
                .or(() -> GeneralState.named(step.state()).map(general -> general(general, among, now)));
    }

    /** Returns the states that begin with a log line, and that outages and a plain load can bring about. */
    public List<String> loggedInStorms() {
        return logged(OF_STORMS);
    }

    /** Returns those of them that need no outage. */
    public List<String> loggedUnderLoad() {
        return logged(Set.of(Approach.LOAD));
    }

    private List<String> logged(Set<Approach> approaches) {
        return signs.entrySet().stream()
                .filter(sign -> sign.getValue().from().isPresent()
                        && sign.getValue().cause().stream()
                                .allMatch(cause -> cause.mebibytes() == 0 && approaches.contains(cause.by())))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Returns a sensor for a state's log line, new file or rising metric, if the profile has one. */
    public Optional<Sensor> declared(String name, List<String> among) {
        StateSign sign = signs.get(name);
        return sign == null
                ? Optional.empty()
                : cluster.capability(NodeInspection.class).map(nodes -> declared(nodes, among, sign));
    }

    private Sensor declared(NodeInspection nodes, List<String> among, StateSign sign) {
        if (sign.from().isPresent()) {
            LogPattern from = sign.from().get();
            return logs(nodes, among, line -> from.isSurelyIn(line) ? from.find(line) : Optional.empty());
        } else if (sign.file().isPresent()) {
            return resting(FILES_MILLIS, ofEach(among, node -> {
                Set<String> before = new HashSet<>(files(nodes, node));
                return () -> files(nodes, node).stream()
                        .filter(before::add)
                        .filter(sign.file().get()::isSurelyIn)
                        .findFirst()
                        .map(file -> "it created " + file);
            }));
        }
        String metric = sign.metric().orElseThrow();
        return resting(METRICS_MILLIS, ofEach(among, node -> {
            var last = new AtomicLong(metric(nodes, node, metric).orElse(Long.MAX_VALUE));
            return () -> metric(nodes, node, metric)
                    .filter(now -> now > last.getAndSet(now))
                    .map(now -> metric + " rose to " + now);
        }));
    }

    private Sensor general(GeneralState general, List<String> among, Situation now) {
        return switch (general) {
            case STARTING ->
                ofEach(among, node -> {
                    Optional<Long> before = pid(node);
                    return () -> pid(node)
                            .filter(pid -> !before.equals(Optional.of(pid)))
                            .map(pid -> "its new process has pid " + pid);
                });
            case CATCHING_UP ->
                ofEach(
                        among,
                        node -> () -> now.outages(node)
                                .filter(ScheduledFault::isHealed)
                                .findFirst()
                                .map(outage -> "it has missed " + Quantity.of(outage.missedWrites(), "write")));
            case CARRYING_QUORUM ->
                ofEach(
                        among,
                        node -> () -> now.isOnlyFollower(node)
                                ? Optional.of("no other follower has the latest writes")
                                : Optional.empty());
            case JUST_ELECTED, JUST_DEPOSED ->
                resting(
                        LEADER_MILLIS,
                        () -> cluster.leadingNodes().stream()
                                .filter(next -> !now.leaders().contains(next))
                                .findFirst()
                                .map(next -> seen(
                                        general == GeneralState.JUST_ELECTED
                                                ? next
                                                : now.leader().orElse(""),
                                        next + " leads now")));
            case EXPIRING_LEASE ->
                ofEach(
                        now.leader().map(List::of).orElse(among),
                        node -> () -> new Moment.LeaseEnds(LEASE_LEFT).in(state).map(Moment.Seen::detail));
            case COMPACTING -> request(Moment.Work.COMPACTION);
            case DEFRAGMENTING -> request(Moment.Work.DEFRAGMENTATION);
            case BACKING_UP -> request(Moment.Work.SNAPSHOT);
            case TAKING_OVER -> request(Moment.Work.LEADERSHIP_TRANSFER);
            case CHANGING_MEMBERS -> request(Moment.Work.MEMBERSHIP_CHANGE);
        };
    }

    private static Moment.Seen seen(String node, String detail) {
        return new Moment.Seen(Optional.empty(), detail, Optional.of(node));
    }

    private static Sensor ofEach(List<String> nodes, Function<String, Supplier<Optional<String>>> watch) {
        List<Supplier<Optional<String>>> watches = nodes.stream().map(watch).toList();
        return () -> IntStream.range(0, nodes.size())
                .boxed()
                .flatMap(index -> watches.get(index).get().map(detail -> seen(nodes.get(index), detail)).stream())
                .findFirst();
    }

    /** Returns a sensor that rests after each look in vain, because a look costs the nodes a request. */
    private Sensor resting(long millis, Sensor sensor) {
        return () -> {
            Optional<Moment.Seen> sign = sensor.look();
            if (sign.isEmpty()) scheduler.rest(Duration.ofMillis(millis));
            return sign;
        };
    }

    private Sensor request(Moment.Work work) {
        Sensor requests =
                Sensor.of(new Moment.During(work, Duration.ZERO), scheduler).orElse(Optional::empty);
        requests.look();
        return requests;
    }

    private static Sensor logs(NodeInspection nodes, List<String> among, LogWatch.Sign sign) {
        return ofEach(among, node -> {
            var log = new LogWatch(nodes.capabilities(), node, sign);
            return () -> log.take()
                    .map(line ->
                            "it logged " + sign.in(line).map(MatchResult::group).orElse(line));
        });
    }

    private Optional<Long> pid(String node) {
        return cluster.capability(Processes.class).stream()
                .flatMapToLong(all -> all.pid(node).stream())
                .boxed()
                .findFirst();
    }

    /** Lists the files of a node on this machine. Unlike a walk of the tree, this survives files that vanish. */
    private static List<String> files(NodeInspection nodes, String node) {
        return nodes.capabilities().find(NodeDisks.class).stream()
                .flatMap(disks -> below(disks.dataDirFromHere(node).toFile(), ""))
                .toList();
    }

    private static Stream<String> below(File directory, String prefix) {
        return Stream.ofNullable(directory.listFiles())
                .flatMap(Stream::of)
                .flatMap(file -> Files.isDirectory(file.toPath(), LinkOption.NOFOLLOW_LINKS)
                        ? below(file, prefix + file.getName() + "/")
                        : Stream.of(prefix + file.getName()));
    }

    private Optional<Long> metric(NodeInspection nodes, String node, String name) {
        return nodes.runningNodes().stream()
                .filter(running -> running.name().equals(node))
                .flatMapToLong(running -> NodeResources.metric(running, Diagnostics.of(profile), name).stream())
                .boxed()
                .findFirst();
    }
}
