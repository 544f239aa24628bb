package io.minos.scenarios.scenario;

import io.minos.format.Key;
import io.minos.format.Mapping;
import io.minos.format.Section;
import io.minos.format.Types;
import io.minos.format.ValueType;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import io.minos.scenarios.scenario.section.EpisodeStep.Await;
import io.minos.scenarios.scenario.section.EpisodeStep.Heal;
import io.minos.scenarios.scenario.section.EpisodeStep.Inject;
import io.minos.scenarios.scenario.section.EpisodeStep.Pacing;
import io.minos.scenarios.scenario.section.EpisodeStep.Padding;
import io.minos.scenarios.scenario.section.EpisodeStep.Wait;
import io.minos.scenarios.scenario.section.EpisodeStep.Writes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Declares an episode of a scenario file, and its steps. */
final class EpisodeForm {
    private static final int STEPS_MAX = 100;
    private static final ValueType<Duration> TIME =
            Types.DURATION.within("at most 300s", time -> time.compareTo(Duration.ofMinutes(5)) <= 0);
    private static final String NO_COMMAND = "cannot be command in an episode; list it under faults";

    private static final Section<Inject> INJECT =
            new Section<>("inject", EpisodeForm::inject).rules(FaultForm::parameterRules);

    static {
        INJECT.key(FaultForm.KIND)
                .meaning("The step injects a fault of this kind, which must not be `command`.")
                .from(step -> step.fault().kind());
        INJECT.key(
                        FaultForm.TARGET.name(),
                        FaultForm.TARGETS,
                        "The fault hits the episode's `node`, one `peer` of it,"
                                + " all its `peers`, or any [target](faults.md#targets).")
                .orElse(Episode.NODE)
                .from(step -> step.fault().target());
        INJECT.key(FaultForm.PARAMETERS).from(step -> step.fault().parameters());
    }

    private static final Key<Duration> FOR = INJECT.key("for", TIME, "Minos heals the fault after this time.")
            .orElse(Duration.ZERO, "until a `heal` or the episode's end")
            .from(step -> step.fault().duration());

    private static final Section<Heal> HEAL = new Section<>("heal", step -> new Heal(step.get(EpisodeForm.HEALED)));
    private static final Key<Optional<FaultKind>> HEALED = HEAL.key(
                    "heal",
                    Types.choice(
                                    Stream.concat(
                                                    Stream.of(FaultKind.values())
                                                            .map(Optional::of),
                                                    Stream.of(Optional.<FaultKind>empty()))
                                            .toList(),
                                    kind -> kind.map(FaultKind::text).orElse("all"))
                            .described("kind of fault, or `all`", Map.of())
                            .check(kind -> !kind.equals(Optional.of(FaultKind.COMMAND)), NO_COMMAND),
                    "The step heals the earliest fault of this kind that is still in force, or all faults.")
            .required()
            .from(Heal::kind);

    private static final Section<Await> AWAIT = new Section<>("await", EpisodeForm::await);
    private static final Key<String> STATE = AWAIT.key(
                    "await",
                    Types.TEXT,
                    "The step waits until a node is in this"
                            + " [situation](profile.md#situations). That node then becomes the episode's `node`.")
            .required()
            .from(Await::state);
    private static final Key<Target> AMONG = AWAIT.key(
                    "target",
                    Types.choice("node", "peer", "peers", "all").map(Target::parse, ScenarioText::target),
                    "Only these nodes are watched for the situation.")
            .orElse(new Target.All())
            .from(Await::among);
    private static final Key<String> LOG_LINE = AWAIT.key(
                    "logLine",
                    Types.TEXT,
                    "The step waits for a log line in"
                            + " which this Java regular expression is found, and `await` is then only its name in reports.")
            .fromOptional(Await::logLine);
    private static final Key<Duration> WITHIN = AWAIT.key(
                    "within", TIME, "The step misses if it has not finished" + " after this time.")
            .orElse(Duration.ofSeconds(10))
            .from(Await::within)
            .always();

    private static final Section<Wait> WAIT =
            new Section<>("wait", step -> new Wait(step.find(EpisodeForm.PAUSE).orElse(Duration.ZERO)));
    private static final Key<Duration> PAUSE = WAIT.key("wait", TIME, "The step lets this much time pass.")
            .required()
            .from(Wait::time);

    private static final Section<Writes> WRITES =
            new Section<>("writes", step -> new Writes(step.get(EpisodeForm.COUNT), step.get(WITHIN)));
    private static final Key<Integer> COUNT = WRITES.key(
                    "writes",
                    Types.integer(1, 100_000),
                    "The step waits until the store has acknowledged this many further writes.")
            .required()
            .from(Writes::count);

    private static final Section<Padding> PADDING =
            new Section<>("padding", step -> new Padding(step.get(EpisodeForm.BYTES), step.get(WITHIN)));
    private static final Key<Long> BYTES = PADDING.key(
                    "padding",
                    Types.size(1, 256L << 20),
                    "The step writes this"
                            + " much to the key `minos/padding`, so that the store's files roll over and its buffers fill up.")
            .required()
            .from(Padding::bytes);

    static {
        WRITES.key(WITHIN).from(Writes::within).always();
        PADDING.key(WITHIN).from(Padding::within).always();
    }

    private static final Section<Pacing> LOAD = new Section<>("load", step -> new Pacing(step.get(EpisodeForm.PAUSED)));
    private static final Key<Boolean> PAUSED = LOAD.key(
                    "load",
                    Types.toggle("running", "paused"),
                    "The step pauses or"
                            + " resumes the workloads, apart from readers and watches. A step `writes` works during a pause too.")
            .required()
            .from(Pacing::paused);

    /** The first key of each section tells the kinds of step apart. */
    private static final List<Section<? extends EpisodeStep>> STEP_FORMS =
            List.of(INJECT, HEAL, AWAIT, WAIT, WRITES, PADDING, LOAD);

    private static final List<Class<?>> STEP_CLASSES =
            List.of(Inject.class, Heal.class, Await.class, Wait.class, Writes.class, Padding.class, Pacing.class);

    static final Section<Episode> EPISODE = new Section<>("episode", EpisodeForm::episode);
    private static final Key<String> NAME = EPISODE.key("name", Types.TEXT, "Reports call the episode by this name.")
            .required()
            .from(Episode::name);
    private static final Key<Target> NODE = EPISODE.key(
                    "node",
                    FaultForm.ONE_TARGET,
                    "The steps call this node `node`. It is `leader`, `follower`, `random` or a name such as `n2`.")
            .orElse(new Target.Any())
            .from(Episode::node)
            .always();
    private static final Key<Boolean> OPTIONAL = EPISODE.key(
                    "optional",
                    Types.BOOLEAN,
                    "With `true`, the run can be VALID even if a step of this episode misses.")
            .orElse(false)
            .from(Episode::optional);
    private static final Key<Integer> REPEAT = EPISODE.key(
                    "repeat", Types.integer(1, Episode.REPEAT_MAX), "Minos plays the episode this many times in a row.")
            .orElse(1)
            .from(Episode::repeat);
    private static final Key<List<EpisodeStep>> STEPS = EPISODE.key(
                    "steps",
                    Types.list(Types.<EpisodeStep>variants(
                                    () -> STEP_FORMS,
                                    step -> Section.<EpisodeStep>byFirstKey(step, STEP_FORMS),
                                    step -> STEP_FORMS.get(STEP_CLASSES.indexOf(step.getClass()))))
                            .inLines()
                            .check(
                                    steps -> !steps.isEmpty() && steps.size() <= STEPS_MAX,
                                    "must list 1 to " + STEPS_MAX + " steps"),
                    "Minos takes these steps in order, at most 100. Each has exactly one of the keys `kind`, `heal`, `await`,"
                            + " `wait`, `writes`, `padding` and `load`, which says what kind of step it is.")
            .required()
            .from(Episode::steps);

    private EpisodeForm() {}

    private static Episode episode(Mapping episode) {
        return new Episode(
                episode.get(NAME), episode.get(NODE), episode.get(STEPS), episode.get(OPTIONAL), episode.get(REPEAT));
    }

    private static Inject inject(Mapping step) {
        if (step.get(FaultForm.KIND) == FaultKind.COMMAND) throw step.wrong(FaultForm.KIND, NO_COMMAND);
        return new Inject(
                step.get(FaultForm.KIND),
                step.get(FaultForm.TARGET),
                FaultForm.parameters(step, List.of()),
                step.get(FOR));
    }

    private static Await await(Mapping step) {
        return new Await(
                step.get(STATE),
                step.get(AMONG),
                step.get(WITHIN),
                step.find(LOG_LINE).map(regex -> new Moment.LogLine(regex, Duration.ZERO).regex()));
    }
}
