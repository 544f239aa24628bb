package io.minos.scenarios.scenario.section;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Steps that bring a cluster into a state and act on it there. Then all faults are healed, and every node must serve
 * before the next episode begins.
 *
 * @param node chooses the node that the steps call {@link #NODE}
 * @param optional whether its signs and faults may miss without making the run UNKNOWN
 * @param repeat how often it is played in a row
 */
public record Episode(String name, Target node, List<EpisodeStep> steps, boolean optional, int repeat) {
    public static final int REPEAT_MAX = 100;
    public static final Target NODE = Target.parse("node");
    /** One other node: the leader of the episode's beginning, unless that is the episode's node. */
    public static final Target PEER = Target.parse("peer");

    public static final Target PEERS = Target.parse("peers");
    public static final List<Target> ROLES = List.of(NODE, PEER, PEERS);
    /** About what a step takes beyond its stated times. */
    private static final Duration STEP = Duration.ofMillis(600);

    public Episode {
        steps = List.copyOf(steps);
    }

    public Episode(String name, Target node, List<EpisodeStep> steps, boolean optional) {
        this(name, node, steps, optional, 1);
    }

    public <S extends EpisodeStep> Stream<S> steps(Class<S> type) {
        return steps.stream().filter(type::isInstance).map(type::cast);
    }

    public Stream<FaultSpec> faults() {
        return steps(EpisodeStep.Inject.class).map(EpisodeStep.Inject::fault);
    }

    public List<String> states() {
        return steps(EpisodeStep.Await.class).map(EpisodeStep.Await::state).toList();
    }

    /** Returns about how long all its repetitions take. */
    public Duration expectedTime() {
        return Stream.concat(
                        faults().map(FaultSpec::duration),
                        steps(EpisodeStep.Wait.class).map(EpisodeStep.Wait::time))
                .reduce(STEP.multipliedBy(steps.size() + 1L), Duration::plus)
                .multipliedBy(repeat);
    }

    public Episode with(List<EpisodeStep> others) {
        return new Episode(name, node, others, optional, repeat);
    }

    public Episode repeated(int times) {
        return new Episode(name, node, steps, optional, times);
    }

    /** Returns the same episode with each of its targets changed. */
    public Episode retargeted(UnaryOperator<Target> change) {
        return new Episode(
                name,
                change.apply(node),
                steps.stream()
                        .map(step -> step instanceof EpisodeStep.Inject one
                                ? new EpisodeStep.Inject(one.fault()
                                        .withTarget(change.apply(one.fault().target())))
                                : step)
                        .toList(),
                optional,
                repeat);
    }
}
