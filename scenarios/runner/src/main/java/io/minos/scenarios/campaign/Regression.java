package io.minos.scenarios.campaign;

import io.minos.scenarios.scenario.RunOption;
import io.minos.scenarios.scenario.RunOptions;
import io.minos.scenarios.scenario.Scenario;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.StoreTarget;
import io.minos.scenarios.scenario.catalogue.Catalogue;
import io.minos.scenarios.shrink.RepeatRate;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A scenario of a suite's {@code regressions}. It keeps the load and the settings with which it showed its bug. */
record Regression(String source, Scenario scenario, int repeat, Optional<RepeatRate> rate) {
    /** Returns it for each of the suite's targets that is a build of its store, or else for its own target. */
    static List<Regression> read(Path file, List<String> targets) {
        String source = file.toString();
        int repeat = ScenarioFile.repeat(source, ScenarioFile.text(file));
        Optional<RepeatRate> rate = ScenarioFile.repeatRate(source, ScenarioFile.text(file), RepeatRate::new);
        String own = ScenarioFile.read(file).cluster().target().toString();
        List<String> builds = targets.stream()
                .filter(target -> store(target).equals(store(own)))
                .toList();
        return (builds.isEmpty() ? List.of(own) : builds)
                .stream()
                        .map(target -> RunOptions.NONE.with(RunOption.TARGET, target.equals(own) ? null : target))
                        .map(overrides -> new Regression(source, Catalogue.find(source, overrides), repeat, rate))
                        .toList();
    }

    /** Returns a target without the paths of its programs. A file that describes a store is part of its identity. */
    private static List<String> store(String target) {
        List<String> parts = List.of(target.split("[:+]", -1));
        return StoreTarget.parse(target).file().isPresent()
                ? parts
                : Stream.concat(
                                parts.stream().limit(1),
                                parts.stream().skip(1).filter(part -> !part.contains("/") && !new File(part).isFile()))
                        .toList();
    }
}
