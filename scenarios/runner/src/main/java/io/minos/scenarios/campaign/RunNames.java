package io.minos.scenarios.campaign;

import io.minos.checker.history.HarnessFailure;
import io.minos.scenarios.scenario.Components;
import io.minos.scenarios.scenario.ScenarioException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells the builds of one store apart in the names of a campaign's runs, by the words in which their targets differ:
 * {@code 1-kills-etcd-old-7} and {@code 2-kills-etcd-new-7} for {@code etcd:old/etcd} and {@code etcd:new/etcd}. The
 * names depend on the suite alone, so all shards agree on them.
 */
final class RunNames {
    private static final int LABEL_LENGTH_MAX = 40;

    private RunNames() {}

    /** Returns the suite with such names, unless the campaign in the directory was begun without them. */
    static Suite withBuilds(Suite suite, Path directory) {
        if (wasBegunAs(suite, directory.resolve(CampaignState.FILE))) {
            return suite;
        }
        Map<List<String>, Set<String>> builds = suite.runs().stream()
                .collect(Collectors.groupingBy(
                        RunNames::subject,
                        Collectors.mapping(SuiteRun::target, Collectors.toCollection(LinkedHashSet::new))));
        Map<List<String>, Map<String, String>> labels = new HashMap<>();
        builds.forEach((subject, targets) -> labels.put(subject, labels(List.copyOf(targets))));
        return new Suite(
                suite.name(),
                suite.runs().stream()
                        .map(run -> labelled(run, labels.get(subject(run)).get(run.target())))
                        .toList(),
                suite.repeatRates());
    }

    private static boolean wasBegunAs(Suite suite, Path file) {
        try {
            return Files.exists(file)
                    && CampaignState.read(file).runs().stream()
                            .map(CampaignRun::name)
                            .toList()
                            .equals(suite.runs().stream().map(SuiteRun::name).toList());
        } catch (HarnessFailure e) {
            throw new ScenarioException(e.getMessage());
        }
    }

    private static List<String> subject(SuiteRun run) {
        return List.of(
                run.scenario().name(),
                run.scenario().cluster().target().kind(),
                run.set().toString());
    }

    /** The targets are numbered if their words do not tell them apart briefly. */
    private static Map<String, String> labels(List<String> targets) {
        List<List<String>> words = targets.stream()
                .map(target -> Stream.of(target.replaceAll("\\.ya?ml\\b", "").split("[^A-Za-z0-9.]+"))
                        .filter(word -> !word.matches("\\.*"))
                        .toList())
                .toList();
        List<String> labels = words.stream()
                .map(own -> own.stream()
                        .filter(word -> !words.stream().allMatch(other -> other.contains(word)))
                        .collect(Collectors.joining("-")))
                .toList();
        boolean areUsable = Set.copyOf(labels).size() == labels.size()
                && labels.stream().allMatch(label -> label.length() <= LABEL_LENGTH_MAX);
        return IntStream.range(0, targets.size())
                .boxed()
                .collect(Collectors.toMap(targets::get, i -> areUsable ? labels.get(i) : "build" + (i + 1)));
    }

    private static SuiteRun labelled(SuiteRun run, String label) {
        String name = label.isEmpty() ? run.name() : run.name().replaceFirst("-\\d+$", "-" + label + "$0");
        return Components.changed(run, (component, value) -> component.equals("name") ? name : value);
    }
}
