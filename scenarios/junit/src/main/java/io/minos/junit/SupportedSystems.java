package io.minos.junit;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;

/** Skips a test that this operating system cannot run. Such a test writes no run, so a gate has nothing to count. */
enum SupportedSystems {
    CLUSTER("Linux", "Minos needs Linux to start a cluster"),
    SIMULATION("Linux|Mac.*", "Minos needs Linux or macOS to simulate a cluster");

    private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

    private final String names;
    private final String need;

    SupportedSystems(String names, String need) {
        this.names = names;
        this.need = need;
    }

    /** Decides before the test's own setup runs. */
    ConditionEvaluationResult condition() {
        return skipReason()
                .map(ConditionEvaluationResult::disabled)
                .orElseGet(() -> ConditionEvaluationResult.enabled("Minos supports this system"));
    }

    /** Skips a test that has begun, because conditions are deactivated or an argument has changed what it needs. */
    void assume() {
        skipReason().ifPresent(Assumptions::abort);
    }

    private Optional<String> skipReason() {
        String system = System.getProperty("os.name");
        if (system.matches(names)) {
            return Optional.empty();
        }
        String reason = need + ", and this is " + system + "; run such tests in a Linux container or in CI";
        if (!HAS_WARNED.getAndSet(true)) { // Maven's console only counts skipped tests.
            System.err.println("minos: Tests are skipped. " + reason + ".");
        }
        return Optional.of(reason);
    }
}
