package io.minos.scenarios.cluster.program;

import io.minos.checker.check.profile.ProfileException;
import io.minos.nemesis.cluster.Capability;
import io.minos.scenarios.scenario.ScenarioException;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.compose.ComposeProgram;
import io.minos.scenarios.scenario.compose.ComposeSection;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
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
        try {
            var described = new DescribedProgram(ScenarioFile.programs(ConfiguredFile.parse(file)));
            Optional<ComposeSection> compose = ComposeSection.in(ConfiguredFile.parse(file));
            return compose.isPresent() ? new ComposeProgram(compose.get(), described) : described;
        } catch (ScenarioException e) {
            throw e.getCause() instanceof ProfileException wrong ? wrong : e; // Stores reports these for all kinds.
        }
    }

    @Override
    public Set<Capability> capabilitiesOnceInstalled() {
        return Set.of(
                Capability.LEADER,
                Capability.CLOCKS,
                Capability.NAMES,
                Capability.MEMBERS,
                Capability.OPERATORS,
                Capability.STANDBYS,
                Capability.DECLARED_ACTIONS);
    }
}
