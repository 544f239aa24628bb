package io.minos.scenarios.identity.internal;

import io.minos.scenarios.files.Sha256;
import io.minos.scenarios.identity.internal.ProgramDirectory.Scope;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Identifies what a container may read through a bind mount, by the rules for a program's directory. */
public final class MountedFiles {
    private MountedFiles() {}

    /**
     * Returns the digest of the code and configuration in the source of a mount; empty if it has none, exceeds a limit,
     * or is a directory of the system.
     */
    public static Optional<String> sha256(Path source) {
        if (Files.isRegularFile(source)) {
            return FileKind.of(source) == FileKind.CONFIGURATION ? Sha256.of(source) : Optional.empty();
        } else if (!Files.isDirectory(source) || ProgramDirectory.isShared(source)) {
            return Optional.empty();
        }
        try {
            List<String> lines = new ProgramDirectory(source, Scope.AROUND).list().entrySet().stream()
                    .map(each -> each.getKey() + " " + each.getValue().sha256()).toList();
            return lines.isEmpty() ? Optional.empty() : Optional.of(Sha256.ofText(lines.toString()));
        } catch (IOException tooLarge) {
            return Optional.empty();
        }
    }
}
