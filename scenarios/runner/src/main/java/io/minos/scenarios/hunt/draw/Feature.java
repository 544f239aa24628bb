package io.minos.scenarios.hunt.draw;

import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.Moment;
import io.minos.scenarios.scenario.Connections;
import io.minos.scenarios.scenario.Scenario;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;

/**
 * One thing that a drawn scenario may have, such as the fault {@code kill} or the setting {@code snapshot-count=50}.
 * A hunt's coverage counts features.
 */
public record Feature(String dimension, String value) implements Comparable<Feature> {
    public static final String PROFILE = "profile";
    public static final String NODES = "nodes";
    public static final String WORKLOAD = "workload";
    public static final String FAULT = "fault";
    public static final String MOMENT = "moment";
    public static final String SETTING = "setting";
    public static final String CONNECTION = "connection";

    /** Returns the features of a scenario, in order. */
    public static Set<Feature> of(Scenario scenario) {
        Set<Feature> features = new TreeSet<>();
        features.add(new Feature(NODES, Integer.toString(scenario.cluster().nodes())));
        scenario.workloads().forEach(workload -> features.add(new Feature(WORKLOAD, workload.kind())));
        scenario.cluster().flags().forEach((name, value) -> features.add(setting(name, value)));
        for (FaultSpec fault : scenario.allFaults()) {
            features.add(of(fault.kind()));
            fault.trigger().moment().ifPresent(moment -> features.add(of(moment)));
        }
        if (scenario.cluster().connections().tls()) {
            features.add(new Feature(CONNECTION, Connections.TLS));
        }
        if (scenario.cluster().connections().gatewayPercent().orElse(0) > 0) {
            features.add(new Feature(CONNECTION, Connections.GATEWAY));
        }
        return features;
    }

    public static Feature of(FaultKind kind) {
        return new Feature(FAULT, kind.text());
    }

    public static Feature of(Moment moment) {
        return new Feature(MOMENT, moment.name());
    }

    static Feature setting(String name, String value) {
        return new Feature(SETTING, name + "=" + value);
    }

    @Override
    public int compareTo(Feature other) {
        return Comparator.comparing(Feature::dimension)
                .thenComparing(Feature::value)
                .compare(this, other);
    }

    @Override
    public String toString() {
        return dimension + " " + value;
    }
}
