package io.minos.scenarios.run.storm;

import io.minos.nemesis.fault.FaultSpec;
import io.minos.nemesis.fault.definition.DrawRule;
import java.util.List;

/** A fault that the storm has injected, as the last signs have shown it. */
record StormFault(int number, FaultSpec spec, List<String> targets, boolean isInjected) {
    static StormFault of(int number, FaultSpec aimed) {
        List<String> targets = aimed.namesItsNodes()
                ? aimed.namedNodes()
                : aimed.target().named().toList();
        return new StormFault(number, aimed, targets, false);
    }

    StormFault updated(StormSigns signs) {
        StormSigns.Progress progress = signs.faults().get(number);
        return progress == null ? this : new StormFault(number, spec, progress.targets(), progress.isInjected());
    }

    DrawRule.Role role() {
        return FaultRoles.role(spec);
    }
}
