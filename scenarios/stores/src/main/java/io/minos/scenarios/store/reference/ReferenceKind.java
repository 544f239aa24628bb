package io.minos.scenarios.store.reference;

import io.minos.nemesis.cluster.Capability;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.store.StoreKind;
import io.minos.scenarios.store.StoreProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The node of this checkout, started by its launcher, or as property or environment say. */
public final class ReferenceKind implements StoreKind {
    /** Property or environment variable with the command that starts it, words separated by blanks. */
    public static final String COMMAND_PROPERTY = "minos.node.command";

    public static final String COMMAND_VARIABLE = "MINOS_NODE_COMMAND";

    @Override
    public String name() {
        return "reference";
    }

    @Override
    public List<String> targets() {
        return List.of("reference", "reference:COMMAND");
    }

    @Override
    public StoreProgram program(String detail) throws IOException {
        String told = detail.isBlank()
                ? System.getProperty(COMMAND_PROPERTY, System.getenv().getOrDefault(COMMAND_VARIABLE, ""))
                        .strip()
                : detail.strip();
        if (!told.isEmpty()) {
            return new ReferenceNode(List.of(told.split("\\s+")));
        }
        return new ReferenceNode(ownCommand()
                .orElseThrow(() -> new IOException(
                        "cannot find the reference node: start Minos with ./minos, set the system property minos.home, or set "
                                + COMMAND_VARIABLE)));
    }

    /** Empty: no launcher has started this JVM. */
    static Optional<List<String>> ownCommand() {
        return Optional.ofNullable(System.getProperty(Launcher.HOME_PROPERTY))
                .map(home -> List.of(Path.of(home, "minos").toString(), "node"));
    }

    @Override
    public Set<Capability> capabilitiesOnceInstalled() {
        return EnumSet.complementOf(
                EnumSet.of(Capability.FAILPOINTS, Capability.DECLARED_ACTIONS, Capability.DOWNGRADES));
    }
}
