package io.minos.scenarios.scenario.plan;

import io.minos.nemesis.canary.Canary;
import io.minos.nemesis.fault.FaultKind;
import io.minos.nemesis.fault.definition.FaultDefinition;
import io.minos.nemesis.fault.definition.FaultDefinition.Mechanism;
import io.minos.scenarios.scenario.compose.ComposeProgram;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.profile.ProgramProfile;
import java.util.Optional;

/** What is left for a store that needs asynchronous I/O, and whose nodes the recorder therefore cannot run. */
record AsyncIoOffer(boolean isInContainers) implements Offer {
    private static final String REFUSED = "needs the recorder, which refuses the asynchronous I/O of this store";

    static Offer of(StoreProgram program) {
        return ProgramProfile.of(program.profile()).needsAsyncIo()
                ? new AsyncIoOffer(program instanceof ComposeProgram)
                : new Offer() {};
    }

    @Override
    public Optional<Lack> lacks(FaultKind kind) {
        FaultDefinition fault = kind.definition();
        if (fault.uses(Mechanism.FAILED_SYNCS)
                || (isInContainers && (fault.uses(Mechanism.RECORDER) || kind == FaultKind.IO_POINT))) {
            return Lack.byNature(REFUSED);
        }
        return fault.uses(Mechanism.RECORDER) ? Canary.SHUTDOWN.failure().map(Lack::of) : Optional.empty();
    }

    @Override
    public Optional<Lack> lacksSweeps() {
        return Lack.byNature(REFUSED);
    }
}
