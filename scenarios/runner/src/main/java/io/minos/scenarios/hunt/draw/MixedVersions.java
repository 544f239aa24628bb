package io.minos.scenarios.hunt.draw;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.Upgrades;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import io.minos.scenarios.scenario.section.Odds;
import io.minos.scenarios.store.SettingRange;
import io.minos.scenarios.store.StoreProgram;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The other versions of a store that a hunt mixes in. In half of the runs, some nodes are upgraded to one of them
 * when the load begins, and stay so.
 */
record MixedVersions(List<String> targets, List<StoreProgram> programs) {
    private static final Pattern VERSION = Pattern.compile("(\\d{1,6})\\.(\\d{1,6})(\\..*)?");

    /** @throws ScenarioException if a version is not here, or cannot be in a cluster with the first */
    static MixedVersions of(Subject subject, List<String> targets) {
        List<StoreProgram> programs = targets.stream()
                .map(to -> Upgrades.program(subject.scenario(), to))
                .toList();
        for (StoreProgram other : programs) {
            StoreProgram first = subject.program()
                    .filter(program -> program.name().equals(other.name()))
                    .orElseThrow(() ->
                            new ScenarioException(subject.scenario().cluster().target() + " cannot be mixed with "
                                    + other.name() + "; name versions of one store"));
            if (!mayFollow(first.version(), other.version())) {
                throw new ScenarioException(first.name() + " " + first.version() + " cannot be upgraded to "
                        + other.version() + "; name the oldest first, and none that is more than one minor version"
                        + " after it");
            }
        }
        return new MixedVersions(List.copyOf(targets), programs);
    }

    /** Stores support a cluster of two neighbouring minor versions, and no way back without a procedure. */
    static boolean mayFollow(String first, String next) {
        Matcher from = VERSION.matcher(first);
        Matcher to = VERSION.matcher(next);
        if (!from.matches() || !to.matches()) {
            return true;
        }
        int minors = Integer.parseInt(to.group(2)) - Integer.parseInt(from.group(2));
        return from.group(1).equals(to.group(1)) && (minors == 0 || minors == 1);
    }

    boolean areSeveral() {
        return !targets.isEmpty();
    }

    /** Returns the ranges that every version declares, since all nodes get the same flags. */
    List<SettingRange> common(List<SettingRange> ranges) {
        return ranges.stream()
                .filter(range -> programs.stream()
                        .allMatch(program -> program.settingRanges().contains(range)))
                .toList();
    }

    List<Episode> upgrades(Dice dice, Setup setup) {
        if (targets.isEmpty() || dice.chance(Odds.RUN_ON_ONE_VERSION)) {
            return List.of();
        }
        var nodes = new Target.Named(dice.some(setup.names(), dice.between(1, Math.max(1, setup.nodes() - 1))));
        return List.of(new Episode(
                "upgrade",
                new Target.Any(),
                List.of(new EpisodeStep.Inject(
                        FaultKind.UPGRADE,
                        nodes,
                        Map.of("to", dice.pick(targets), "back", "false"),
                        Duration.ofSeconds(5))),
                true));
    }
}
