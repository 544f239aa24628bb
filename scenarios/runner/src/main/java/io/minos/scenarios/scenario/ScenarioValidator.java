package io.minos.scenarios.scenario;

import io.minos.checker.history.index.FaultTrait;
import io.minos.checker.measure.service.AvailabilityCheck;
import io.minos.checker.measure.service.ServiceLimit;
import io.minos.checker.measure.service.ServiceLimits;
import io.minos.checker.measure.state.GeneralState;
import io.minos.checker.registry.CheckRegistry;
import io.minos.checker.workload.CustomWorkload;
import io.minos.checker.workload.PlannedWorkloads;
import io.minos.format.Quantities;
import io.minos.format.Typos;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.nemesis.fault.Target;
import io.minos.scenarios.scenario.section.Episode;
import io.minos.scenarios.scenario.section.EpisodeStep;
import io.minos.scenarios.scenario.section.Rate;
import io.minos.scenarios.store.Backends;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Finds the contradictions within a scenario for real processes. What a cluster lacks is for the plan to find. */
public final class ScenarioValidator {
    private final Scenario scenario;
    private final String file;
    private final List<String> nodes;

    private ScenarioValidator(Scenario scenario, String file) {
        this.scenario = scenario;
        this.file = file;
        this.nodes = IntStream.rangeClosed(1, scenario.cluster().nodes())
                .mapToObj(i -> "n" + i)
                .toList();
    }

    /**
     * @param file how complaints name it
     * @throws ScenarioException if a fault names no node of the cluster or comes after the load, or a check is unknown
     */
    public static Scenario checked(Scenario scenario, String file) {
        new ScenarioValidator(scenario, file).check();
        return scenario;
    }

    private void check() {
        for (FaultSpec fault : scenario.faults()) {
            check(fault, scenario.pathOf(fault));
            if (scenario.hasStorm()
                    && !fault.isOfStorm()
                    && !fault.facts().has(FaultTrait.CHANGES_VERSION)
                    && (fault.duration().isZero()
                            || fault.trigger().repetition().isPresent())) {
                throw new ScenarioException(
                        file,
                        scenario.pathOf(fault),
                        "must end before the storm can begin; give it"
                                + " a for and no every, or move it to storm.kinds");
            }
        }
        for (int i = 0; i < scenario.episodes().size(); i++) {
            check(scenario.episodes().get(i), "episodes[" + i + "]");
        }
        for (String node : scenario.clientNodes()) {
            if (!nodes.contains(node)) {
                throw new ScenarioException(
                        file,
                        AvailabilityCheck.CLIENT_NODES,
                        "cannot name \"" + node + "\"; allowed are " + String.join(", ", nodes));
            }
        }
        ServiceLimits limits = scenario.experiment().serviceLimits();
        check(limits.during(), "limits.");
        check(limits.after(), "limits.after.");
        if (!limits.within().isZero() && limits.within().compareTo(scenario.duration()) >= 0) {
            throw new ScenarioException(
                    file, "limits.after.within", "leaves no load to judge; shorten it, or raise duration");
        }
        if (!limits.after().isEmpty() && scenario.allFaults().isEmpty()) {
            throw new ScenarioException(file, "limits.after", "applies after a heal, and the scenario has no fault");
        }
        List<String> checks = new ArrayList<>(CheckRegistry.names());
        scenario.workloads().stream()
                .filter(CustomWorkload.class::isInstance)
                .forEach(workload -> checks.add(PlannedWorkloads.CHECK_PREFIX + workload.kind()));
        for (int i = 0; i < scenario.checks().size(); i++) {
            String name = scenario.checks().get(i);
            if (!checks.contains(name)) {
                throw new ScenarioException(
                        file,
                        "checks[" + i + "]",
                        "cannot be \"" + name + "\"; allowed are " + String.join(", ", checks)
                                + Typos.hint(name, checks));
            }
        }
    }

    /** Refuses a throughput limit above the rate of the load, which no store could meet. */
    private void check(List<ServiceLimit> limits, String path) {
        if (scenario.faultKinds().contains(FaultKind.SURGE)) return;
        for (ServiceLimit limit : limits) {
            boolean exceeds = limit.relative() ? limit.value() > 1 : limit.value() > scenario.rate();
            if (limit.figure() == ServiceLimit.Figure.THROUGHPUT && exceeds && scenario.rate() != Rate.MAX) {
                throw new ScenarioException(
                        file,
                        path + limit.key(),
                        "is " + limit.text() + ", and the clients" + " send only " + Quantities.number(scenario.rate())
                                + " requests a second; lower it, or raise rate");
            }
        }
    }

    private void check(Episode episode, String path) {
        if (episode.node() instanceof Target.All
                || episode.node().group().isPresent()
                || episode.node().named().count() > 1) {
            throw new ScenarioException(file, path + ".node", "must be one node: leader, follower, random or a name");
        }
        episode.node().named().forEach(node -> requireNode(node, path + ".node", Target.WORDS.subList(0, 3)));
        List<FaultKind> open = new ArrayList<>();
        for (int i = 0; i < episode.steps().size(); i++) {
            String place = path + ".steps[" + i + "]";
            EpisodeStep step = episode.steps().get(i);
            if (step instanceof EpisodeStep.Inject inject) {
                FaultSpec fault = inject.fault();
                check(Episode.ROLES.contains(fault.target()) ? fault.withTarget(new Target.Any()) : fault, place);
                open.add(fault.kind());
            } else if (step instanceof EpisodeStep.Await await
                    && !episode.optional()
                    && await.state().equals(GeneralState.EXPIRING_LEASE.text())
                    && scenario.workloads().stream()
                            .allMatch(workload -> workload.leases().isZero())) {
                throw new ScenarioException(file, place + ".await", "needs leases: workloads must name lease or lock");
            } else if (step instanceof EpisodeStep.Heal heal) {
                if (heal.kind().isEmpty()) {
                    open.clear();
                } else if (!open.remove(heal.kind().get())) {
                    throw new ScenarioException(file, place + ".heal", "names no fault that is in force at this step");
                }
            }
        }
    }

    private void check(FaultSpec fault, String path) {
        if (fault.kind() == FaultKind.SURGE && !scenario.openLoop()) {
            throw new ScenarioException(file, path, "is a surge, which needs arrivals: open-loop");
        }
        fault.target().named().forEach(node -> requireNode(node, path + ".target", Target.WORDS));
        fault.namedNodes().forEach(node -> requireNode(node, path + ".parameters", List.of()));
        int hit = BlastRadius.nodes(fault, nodes.size());
        if (hit > scenario.experiment().nodesMax()) {
            throw new ScenarioException(
                    file,
                    path + ".target",
                    "may be " + hit + " nodes at a time, and blastRadius allows "
                            + scenario.experiment().nodesMax());
        }
        Duration first = fault.trigger().first();
        if (fault.trigger().repetition().isEmpty() && first.compareTo(scenario.duration()) >= 0) {
            throw new ScenarioException(
                    file,
                    path + ".at",
                    "is " + Quantities.duration(first) + ", and the load ends after "
                            + Quantities.duration(scenario.duration()));
        }
        boolean withLeases = scenario.workloads().stream()
                .anyMatch(workload -> !workload.leases().isZero());
        if (fault.trigger().moment().filter(Moment.LeaseEnds.class::isInstance).isPresent() && !withLeases) {
            throw new ScenarioException(
                    file,
                    path + ".when",
                    "waits for the end of a lease, and no client holds any: workloads must name lease or lock");
        }
    }

    private void requireNode(String node, String path, List<String> others) {
        if (!nodes.contains(node) && !Backends.includes(node)) { // Which backends there are is for the plan to say.
            List<String> allowed = new ArrayList<>(others);
            allowed.addAll(nodes);
            throw new ScenarioException(
                    file,
                    path,
                    "cannot name \"" + node + "\"; allowed are " + String.join(", ", allowed)
                            + Typos.hint(node, others));
        }
    }
}
