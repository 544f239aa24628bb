package io.minos.scenarios.run.episode;

import io.minos.checker.measure.state.GeneralState;
import io.minos.checker.measure.state.PlayedEpisode;
import io.minos.format.Quantities;
import io.minos.nemesis.cluster.Capability;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.run.schedule.FaultScheduler;
import io.minos.scenarios.run.schedule.ScheduledFault;
import io.minos.scenarios.run.schedule.Sensor;
import io.minos.scenarios.run.schedule.StateSensors;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Carries out the steps of one episode, on one lane. */
public final class EpisodePlay {
    private static final long POLL_MILLIS = 2;
    private static final long QUERY_MILLIS = 20;
    private static final Duration TARGET_WITHIN = Duration.ofSeconds(30);
    private static final Duration OPTIONAL_TARGET_WITHIN = Duration.ofSeconds(1);
    /** A longer injection or heal may need the heal of another fault, so the episode goes on beside it. */
    private static final Duration STEP_WITHIN = Duration.ofSeconds(5);
    /** At this many operations a second for each write that is due, one write comes alone, and hundreds in a burst. */
    private static final double RATE_PER_WRITE = 20;

    /** A step has not come about, so the later steps are pointless. */
    private static final class Missed extends Exception {
        private static final long serialVersionUID = 1;

        Missed(String why) {
            super(why);
        }
    }

    private final Episode episode;
    private final EpisodeStage stage;
    private final FaultScheduler scheduler;
    private final RandomGenerator random;
    private final List<ScheduledFault> faults = new ArrayList<>();
    private final List<PlayedEpisode.Sighting> signs = new ArrayList<>();
    private Optional<String> leader = Optional.empty();
    private List<String> leaders = List.of();
    private String node = "";
    private String state = "";
    private OptionalDouble pace = OptionalDouble.empty();

    public EpisodePlay(Episode episode, EpisodeStage stage, RandomGenerator random) {
        this.episode = episode;
        this.stage = stage;
        this.scheduler = stage.scheduler();
        this.random = random;
    }

    public List<PlayedEpisode.Sighting> signs() {
        return signs;
    }

    public String node() {
        return node;
    }

    /** Plays the steps and heals their faults. Returns why a step has missed, or the empty string. */
    public String perform() {
        try {
            chooseNode();
            Deque<EpisodeStep> steps = new ArrayDeque<>(episode.steps());
            while (!steps.isEmpty()) {
                require(true, "");
                EpisodeStep step = steps.remove();
                if (step instanceof EpisodeStep.Await await) {
                    await(await, new EpisodeStep.Wait(Duration.ZERO));
                } else if (steps.peek() instanceof EpisodeStep.Await await) {
                    steps.remove();
                    await(await, step);
                } else {
                    perform(step, Optional.empty());
                }
            }
            return "";
        } catch (Missed e) {
            return String.valueOf(e.getMessage());
        } finally {
            stage.clients().pace(OptionalDouble.empty());
            healAll();
        }
    }

    private void chooseNode() throws Missed {
        require(
                scheduler.until(TARGET_WITHIN, QUERY_MILLIS, () -> {
                    leaders = stage.cluster().leadingNodes();
                    leader = leaders.stream().findFirst();
                    return leader.isPresent() || !episode.node().needsLeader();
                }),
                "no node was the leader");
        List<String> tier =
                stage.tierOf(episode.node().named().findFirst().or(() -> leader).orElse(""));
        try {
            node = episode.node().chooseAmong(tier, leaders, random).get(0);
            if (leaders.contains(node)) leader = Optional.of(node);
        } catch (IllegalStateException e) {
            throw new Missed(String.valueOf(e.getMessage()));
        }
    }

    /** @param sign is present if the next step waits for a sign, which then also ends this step */
    private void perform(EpisodeStep step, Optional<BooleanSupplier> sign) throws Missed {
        BooleanSupplier shown = sign.orElse(() -> false);
        if (step instanceof EpisodeStep.Inject inject) {
            ScheduledFault fault = inject(inject.fault());
            // A planned restart starts its nodes whatever other faults do to them, so none may come meanwhile.
            if (fault.kind().needs().contains(Capability.RESTARTS)
                    && !inject.fault().stopsAtOnce()) {
                scheduler.until(FaultScheduler.HEALED_WITHIN, POLL_MILLIS, fault::isInjected);
            } else if (sign.isEmpty()) {
                settle(fault::isInjected);
            }
        } else if (step instanceof EpisodeStep.Heal heal) {
            List<ScheduledFault> due = heal.kind()
                    .map(kind -> faults.stream()
                            .filter(fault -> fault.kind() == kind && !fault.isReleased())
                            .limit(1)
                            .toList())
                    .orElse(faults);
            due.forEach(ScheduledFault::release);
            if (sign.isEmpty() && heal.kind().isEmpty()) {
                healAll();
                state = "";
            } else if (sign.isEmpty()) {
                settle(() -> due.stream().allMatch(ScheduledFault::isHealed));
            }
        } else if (step instanceof EpisodeStep.Wait wait) {
            scheduler.until(wait.time(), POLL_MILLIS, shown);
        } else if (step instanceof EpisodeStep.Writes writes) {
            long goal = stage.clients().writes() + writes.count();
            stage.clients().pace(OptionalDouble.of(RATE_PER_WRITE * writes.count()));
            boolean done = scheduler.until(
                    writes.within(),
                    POLL_MILLIS,
                    () -> shown.getAsBoolean() || stage.clients().writes() >= goal);
            stage.clients().pace(pace);
            require(done || episode.optional(), "fewer than " + writes.count() + " writes were acknowledged in time");
        } else if (step instanceof EpisodeStep.Padding padding) {
            require(pad(padding, shown) || episode.optional(), "the store did not take the padding in time");
        } else if (step instanceof EpisodeStep.Pacing pacing) {
            pace = pacing.paused() ? OptionalDouble.of(0) : OptionalDouble.empty();
            stage.clients().pace(pace);
        }
    }

    private void settle(BooleanSupplier done) {
        boolean isAlone = faults.stream().filter(fault -> !fault.isHealed()).count() < 2;
        scheduler.until(isAlone ? FaultScheduler.HEALED_WITHIN : STEP_WITHIN, POLL_MILLIS, done);
    }

    private ScheduledFault inject(FaultSpec written) throws Missed {
        Target target = written.target();
        if (Episode.ROLES.contains(target)) {
            require(!nodes(target).isEmpty(), node + " has no peer");
            target = new Target.Named(nodes(target));
        }
        var spec = new FaultSpec(
                written.kind(),
                target,
                written.parameters(),
                new Trigger.When(new Moment.InEpisode(state), written.trigger()),
                written.duration(),
                episode.optional());
        require(
                scheduler.until(
                        episode.optional() ? OPTIONAL_TARGET_WITHIN : TARGET_WITHIN,
                        QUERY_MILLIS,
                        () -> scheduler.hasTarget(spec)),
                spec.kind().text() + " found no target that runs and is free of such faults");
        state = "";
        faults.add(stage.begin(spec));
        return faults.get(faults.size() - 1);
    }

    private boolean pad(EpisodeStep.Padding padding, BooleanSupplier shown) {
        String through = Stream.concat(leader.stream(), stage.cluster().nodes().stream())
                .filter(one -> stage.cluster().nodes().contains(one) && !isAway(one))
                .findFirst()
                .orElse(stage.cluster().nodes().get(0));
        var left = new AtomicLong(padding.bytes());
        try {
            return scheduler.until(
                    padding.within(),
                    POLL_MILLIS,
                    () -> left.addAndGet(-stage.clients().pad(through)) <= 0 || shown.getAsBoolean());
        } finally {
            stage.clients().endPadding();
        }
    }

    /** The sensor is set before the cause begins, because a short state may be over when the cause returns. */
    private void await(EpisodeStep.Await step, EpisodeStep cause) throws Missed {
        List<String> among = nodes(step.among());
        var situation = new StateSensors.Situation(faults, leader, leaders, stage.tierOf(leader.orElse(node)));
        int before = signs.size();
        try (Sensor sensor = stage.sensors()
                .of(step, among, situation)
                .orElseThrow(() -> new Missed("this store has no sign for " + step.state()))) {
            BooleanSupplier shown = () -> {
                if (signs.size() == before) {
                    sensor.look()
                            .ifPresent(sign -> sign.node()
                                    .filter(among::contains)
                                    .ifPresent(at -> signs.add(new PlayedEpisode.Sighting(
                                            step.state(),
                                            at,
                                            sign.detail(),
                                            stage.historyNanos().getAsLong()))));
                }
                return signs.size() > before;
            };
            perform(cause, Optional.of(shown));
            require(
                    scheduler.until(step.within(), POLL_MILLIS, shown),
                    "no sign of " + step.state() + " came within " + Quantities.duration(step.within()));
        }
        node = signs.get(before).node();
        state = step.state();
        if (state.equals(GeneralState.JUST_ELECTED.text())) {
            leaders = Stream.concat(leaders.stream().filter(one -> !leader.equals(Optional.of(one))), Stream.of(node))
                    .toList();
            leader = Optional.of(node);
            stage.clients().readAt(node);
        }
    }

    private List<String> nodes(Target role) {
        List<String> tier = stage.tierOf(node);
        if (role.equals(Episode.NODE)) return List.of(node);
        return role instanceof Target.All
                ? tier
                : tier.stream()
                        .filter(other -> !other.equals(node))
                        .sorted(Comparator.comparing(this::isAway)
                                .thenComparing(other -> !leader.equals(Optional.of(other))))
                        .limit(role.equals(Episode.PEER) ? 1 : tier.size())
                        .toList();
    }

    private boolean isAway(String one) {
        return faults.stream().anyMatch(fault -> fault.isOutageOf(one) && !fault.isHealed());
    }

    private void healAll() {
        faults.forEach(ScheduledFault::release);
        if (scheduler.awaitHeals(faults)) scheduler.healAll(); // This repeats a heal that another fault has failed.
    }

    private void require(boolean holds, String otherwise) throws Missed {
        if (scheduler.isStopped()) throw new Missed("the load was ended");
        if (!holds) throw new Missed(otherwise);
    }
}
