package io.minos.scenarios.store.program;

import io.minos.checker.internal.profile.ProfileNode;
import io.minos.nemesis.cluster.Capability;
import io.minos.scenarios.internal.parameters.ConfiguredFile;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import io.minos.scenarios.store.internal.ProgramProfile;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Stores that a scenario file describes by commands. */
public final class ProgramKind implements StoreKind {
    @Override
    public String name() {
        return "program";
    }

    @Override
    public List<String> targets() {
        return List.of("program:FILE");
    }

    @Override
    public StoreProgram program(String file) throws IOException {
        if (file.isEmpty()) {
            throw new IOException("any store, behind an adapter of yours: FILE is the scenario that starts both");
        }
        StoreProgram program = new DescribedProgram(ScenarioFile.programs(ConfiguredFile.parse(file)));
        ProfileNode settings = ProgramProfile.of(program.profile()).whole().at("settings");
        if (!settings.value().isMissingNode()) {
            throw settings.wrong("is not for a store that is described by start, which has its flags; remove it");
        }
        return program;
    }

    @Override
    public Set<Capability> capabilitiesOnceInstalled() {
        return Set.of(Capability.LEADER, Capability.CLOCKS, Capability.NAMES);
    }
}
