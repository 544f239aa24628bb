package io.minos.scenarios.sim;

import io.minos.node.Invariants;
import java.util.Arrays;

/** Tells a crash of the simulated node from an exception of Minos's own. */
final class Crashes {
    private static final String OURS = "io.minos.";
    private static final String NODE = "io.minos.node.";
    private static final String SIMULATOR = "io.minos.node.sim.";
    private static final String CHECKS_IN_THE_LOOP = "io.minos.node.sim.promise.";

    private Crashes() {}

    /**
     * Returns whether the node's own code threw it while a simulated member ran that code, as when it writes its log
     * or restores a snapshot. The same code, called by a fault or a check, fails for Minos.
     */
    static boolean isOfNode(Throwable failure) {
        boolean inNode = false;
        for (String type : Arrays.stream(failure.getStackTrace())
                .map(StackTraceElement::getClassName)
                .toList()) {
            if (!type.startsWith(OURS) || type.equals(Invariants.class.getName())) {
                continue;
            }
            if (!type.startsWith(NODE) || type.startsWith(SIMULATOR)) {
                boolean byMember = type.startsWith(SIMULATOR) && !type.startsWith(CHECKS_IN_THE_LOOP);
                return (inNode && byMember) || (failure.getCause() != null && isOfNode(failure.getCause()));
            }
            inNode = true;
        }
        return false;
    }
}
