package io.minos.scenarios.scenario;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Target;
import io.minos.nemesis.fault.Trigger;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.Stores;
import io.minos.scenarios.store.image.ImageBuild;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The programs that a scenario's nodes run after the first one. */
public final class Upgrades {
    private static final String TO = "to";
    /** Of the load, by when the last node has had its turn: clients are to see the whole cluster upgraded. */
    private static final double PART = 0.8;

    private Upgrades() {}

    /**
     * Adds the upgrade of one node after the other, spread over the load.
     *
     * @param targets as {@code --target} names them; the whole cluster runs one before the first node runs the next
     */
    public static Scenario over(Scenario scenario, List<String> targets) {
        int steps = targets.size() * scenario.cluster().nodes();
        Duration apart = Duration.ofMillis((long) (scenario.duration().toMillis() * PART / (steps + 1)));
        List<FaultSpec> faults = new ArrayList<>(scenario.faults());
        for (int step = 0; step < steps; step++) {
            String node = "n" + (step % scenario.cluster().nodes() + 1);
            String to = targets.get(step / scenario.cluster().nodes());
            faults.add(new FaultSpec(
                    FaultKind.UPGRADE,
                    new Target.Named(List.of(node)),
                    Map.of(TO, to),
                    new Trigger.After(apart.multipliedBy(step + 1)),
                    Duration.ZERO));
        }
        return scenario.withFaults(faults);
    }

    /** Their versions, in the order of the file. */
    public static List<String> versions(Scenario scenario) {
        return programs(scenario).map(to -> program(scenario, to).version()).toList();
    }

    /**
     * Returns the programs that the nodes run when the load ends, as {@code --target} names them: one, unless an
     * upgrade leaves some nodes behind. An upgrade that is rolled back during the load does not count.
     */
    public static Set<String> finalTargets(Scenario scenario) {
        Map<String, String> running = new TreeMap<>();
        IntStream.rangeClosed(1, scenario.cluster().nodes())
                .forEach(node ->
                        running.put("n" + node, scenario.cluster().target().toString()));
        List<FaultSpec> lasting = scenario.allFaults().stream()
                .filter(fault -> fault.kind() == FaultKind.UPGRADE && outlastsLoad(fault, scenario))
                .sorted(Comparator.comparing(fault -> fault.trigger().first()))
                .toList();
        for (FaultSpec upgrade : lasting) {
            String to = upgrade.parameters().get(TO);
            int nodes = scenario.cluster().nodes();
            if (upgrade.target() instanceof Target.All
                    || (upgrade.target().group().isPresent() && upgrade.target().nodesMax(nodes) == nodes)) {
                running.replaceAll((node, before) -> to);
            } else if (upgrade.target() instanceof Target.Named named) {
                named.nodes().forEach(node -> running.put(node, to));
            } else {
                running.put(running.size() == 1 ? "n1" : "a node that is chosen during the run", to);
            }
        }
        return new TreeSet<>(running.values());
    }

    private static boolean outlastsLoad(FaultSpec upgrade, Scenario scenario) {
        return "false".equals(upgrade.parameters().get("back"))
                || (scenario.faults().contains(upgrade)
                        && (upgrade.duration().isZero()
                                || upgrade.trigger()
                                                .first()
                                                .plus(upgrade.duration())
                                                .compareTo(scenario.duration())
                                        >= 0));
    }

    /** @throws ScenarioException one of them is not here; the message says what to do */
    public static void requirePrograms(Scenario scenario) {
        StoreTarget from = scenario.cluster().target();
        programs(scenario).forEach(to -> {
            program(scenario, to);
            if (kind(from).isPresent()
                    && kind(StoreTarget.parse(to))
                            .filter(other -> !other.equals(from.kind()))
                            .isPresent()) {
                throw new ScenarioException(from + " cannot be upgraded to " + to + ", which is another store;"
                        + " name another program of " + kind(from).get());
            }
        });
    }

    /** Returns the name of a target's store; empty for one that is named by its class. */
    private static Optional<String> kind(StoreTarget target) {
        return Stores.all().stream()
                .map(StoreKind::name)
                .filter(target.kind()::equals)
                .findFirst();
    }

    private static Stream<String> programs(Scenario scenario) {
        return scenario.allFaults().stream()
                .filter(fault -> fault.kind() == FaultKind.UPGRADE)
                .map(fault -> fault.parameters().get(TO))
                .distinct();
    }

    /** @throws ScenarioException it is not here; the message says what to do */
    public static StoreProgram program(String target) {
        try {
            return Stores.program(target);
        } catch (IOException | IllegalArgumentException e) {
            throw refusal(target, e);
        }
    }

    /**
     * Returns a version of the scenario's store, which is a target or, for a store in containers, an image.
     *
     * @throws ScenarioException it is not here; the message says what to do
     */
    public static StoreProgram program(Scenario scenario, String to) {
        StoreTarget from = scenario.cluster().target();
        if (!isImage(to) && !from.isProgram()) {
            return program(to);
        }
        try {
            return next(Stores.program(from.toString()), to);
        } catch (IOException | IllegalArgumentException e) {
            throw refusal(to, e);
        }
    }

    /** Returns the version that follows this program. */
    public static StoreProgram next(StoreProgram running, String to) throws IOException {
        if (running instanceof ImageBuild images) {
            if (!isImage(to)) {
                throw new IOException("the nodes are containers, so name an image, as in image:NAME:TAG");
            }
            return images.withImage(to.substring(ImageBuild.PREFIX.length()));
        } else if (isImage(to)) {
            throw new IOException("only the nodes of a Compose file run images; name a program, as --target does");
        }
        return Stores.program(to);
    }

    public static boolean isImage(String to) {
        return to.startsWith(ImageBuild.PREFIX);
    }

    /** Returns the name and the digest of each image that an upgrade names. */
    public static List<String> images(Scenario scenario) {
        return programs(scenario)
                .filter(Upgrades::isImage)
                .map(to -> {
                    String name = to.substring(ImageBuild.PREFIX.length());
                    return name + " (sha256:"
                            + ((ImageBuild) program(scenario, to)).images().get(name) + ")";
                })
                .toList();
    }

    private static ScenarioException refusal(String to, Exception why) {
        return new ScenarioException("nothing can be upgraded to " + to + ": " + why.getMessage());
    }
}
