package io.minos.scenarios.run.storm;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.definition.DrawRule;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.section.StormTable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Interprets a storm on a model of a cluster, in virtual time and without threads. The model elects a leader, takes
 * writes while a majority is there, and logs a state now and then. Its delays come from a seed.
 */
final class VirtualStorm {
    static final List<String> NODES = List.of("n1", "n2", "n3", "n4", "n5");
    static final long MILLI = 1_000_000;
    static final long ELECTION_NANOS = 150 * MILLI;
    private static final int CALLS_MAX = 1_000_000;

    /** One call of the schedule. */
    record Call(StormState before, StormSigns signs, StormSchedule.Transition result) {
        <T extends StormStep> Stream<T> steps(Class<T> type) {
            return result.steps().stream().filter(type::isInstance).map(type::cast);
        }
    }

    /** A fault from its step until the end of its restart. */
    final class Life {
        final FaultSpec spec;
        final List<String> targets;
        final long begunNanos = now;
        final long injectedNanos = now + world.nextLong(5 * MILLI);
        final long restartNanos;
        long healNanos;

        Life(FaultSpec spec) {
            this.spec = spec;
            targets = StormFault.of(0, spec).targets();
            restartNanos = spec.kind() == FaultKind.KILL ? world.nextLong(200 * MILLI) : 0;
            healNanos = injectedNanos + (spec.duration().isZero() ? Duration.ofDays(1) : spec.duration()).toNanos();
        }

        boolean isInForceAt(long nanos) {
            return begunNanos <= nanos && nanos < healNanos + restartNanos;
        }

        List<String> away() {
            return FaultRoles.role(spec) == DrawRule.Role.OUTAGE
                    ? spec.target().named().toList()
                    : List.of();
        }
    }

    /** The faults by their numbers. */
    final List<Life> lives = new ArrayList<>();

    final List<Call> calls = new ArrayList<>();
    /** At each calm, the numbers of the faults that were still in force. */
    final List<List<Integer>> inForceAtCalms = new ArrayList<>();

    long now;
    long stopNanos = Long.MAX_VALUE;
    long askNanos;
    boolean serves = true;
    boolean logsState = true;
    double load = 1;
    private final RandomGenerator world;
    private final List<Life> open = new ArrayList<>();
    private StormState state;
    private String leader = "n2";
    private long leaderSeenNanos;
    private double writes;

    VirtualStorm(StormSetup setup, long seed, long worldSeed) {
        state = StormSchedule.initial(setup, seed);
        world = new SplittableRandom(worldSeed);
    }

    static StormSetup setup(String storm, boolean mayLoseMajority, boolean seesElections) {
        var table = new StormTable(ScenarioFile.parse("s", "name: s\nworkloads: [{kind: set}]\nstorm: " + storm)
                .faults());
        return new StormSetup(
                table, NODES, List.of(), mayLoseMajority, seesElections, List.of("saving"), List.of("saving"));
    }

    <T extends StormStep> Stream<T> steps(Class<T> type) {
        return calls.stream().flatMap(call -> call.steps(type));
    }

    /** Plays a round, and then heals the outage that it has kept. */
    VirtualStorm round(Duration length, boolean keepsOutage) {
        state = StormSchedule.beginRound(state, now, length, keepsOutage);
        StormSigns signs = look(List.of());
        while (calls.size() < CALLS_MAX) {
            StormSchedule.Transition result = StormSchedule.next(state, signs);
            calls.add(new Call(state, signs, result));
            state = result.state();
            for (StormStep step : result.steps()) {
                if (step instanceof StormStep.BeginCalm calm) {
                    inForceAtCalms.add(IntStream.range(0, lives.size())
                            .filter(one -> lives.get(one).isInForceAt(now))
                            .boxed()
                            .toList());
                    calm.kept().map(lives::get).ifPresent(kept -> kept.healNanos = now);
                    pass(300 * MILLI);
                    return this;
                }
                signs = perform(step, signs);
            }
        }
        throw new AssertionError("the round does not end; it is in " + state.phase());
    }

    private StormSigns perform(StormStep step, StormSigns signs) {
        if (step instanceof StormStep.Wait wait) {
            pass(wait.time().toNanos());
            return look(wait.watches());
        } else if (step instanceof StormStep.AskLeaders) {
            pass(askNanos);
            return signs.answered(now, false, StormSigns.Answers.ofLeaders(List.of(leader)));
        } else if (step instanceof StormStep.AskTarget ask) {
            return signs.answered(now, false, signs.answers().withTarget(ask.fault(), hasTarget(ask.fault())));
        } else if (step instanceof StormStep.Inject inject) {
            assertThat(inject.number()).isEqualTo(lives.size());
            lives.add(new Life(inject.fault()));
            open.add(lives.get(inject.number()));
        } else if (step instanceof StormStep.Heal heal) {
            Life life = lives.get(heal.number());
            life.healNanos = Math.min(life.healNanos, Math.max(now, life.injectedNanos));
        } else if (step instanceof StormStep.AwaitHeals heals) {
            pass(heals.numbers().stream()
                    .map(lives::get)
                    .mapToLong(life -> life.healNanos + life.restartNanos - now)
                    .reduce(0, Math::max));
        } else if (step instanceof StormStep.ScaleWrites scale) {
            load = scale.factor();
        } else if (step instanceof StormStep.RestoreWrites) {
            load = 1;
        }
        return signs;
    }

    /** Like the nemesis, the model refuses a second fault of a kind at a node, unless that fault names its links. */
    private boolean hasTarget(FaultSpec spec) {
        return spec.namesItsNodes()
                || open.stream()
                        .noneMatch(other -> other.isInForceAt(now)
                                && other.spec.kind() == spec.kind()
                                && spec.target().named().anyMatch(other.targets::contains));
    }

    private List<String> away() {
        return open.stream()
                .filter(life -> life.injectedNanos <= now && life.isInForceAt(now))
                .flatMap(life -> life.away().stream())
                .distinct()
                .toList();
    }

    private void pass(long nanos) {
        if (serves && away().size() < 3) writes += 50 * load * nanos / 1e9;
        now += nanos;
    }

    private StormSigns look(List<StormStep.Watch> watches) {
        Map<Integer, StormSigns.Progress> progress = new TreeMap<>();
        for (Life life : open) {
            progress.put(
                    lives.indexOf(life),
                    new StormSigns.Progress(
                            life.targets,
                            life.away(),
                            now >= life.injectedNanos,
                            !life.isInForceAt(now),
                            Duration.ofNanos(life.restartNanos)));
        }
        open.removeIf(life -> !life.isInForceAt(now));
        Map<StormStep.Watch, String> sightings = new HashMap<>();
        if (logsState && world.nextInt(20) == 0) watches.forEach(watch -> sightings.put(watch, "n5"));
        Optional<String> elected = elect().filter(node -> state.setup().seesElections());
        return new StormSigns(
                now, (long) writes, now >= stopNanos, false, progress, elected, sightings, StormSigns.Answers.NONE);
    }

    private Optional<String> elect() {
        List<String> away = away();
        if (!away.contains(leader)) leaderSeenNanos = now;
        if (now - leaderSeenNanos < ELECTION_NANOS || away.size() > 2) return Optional.empty();
        List<String> candidates =
                NODES.stream().filter(node -> !away.contains(node)).toList();
        leader = candidates.get(world.nextInt(candidates.size()));
        leaderSeenNanos = now;
        return Optional.of(leader);
    }
}
