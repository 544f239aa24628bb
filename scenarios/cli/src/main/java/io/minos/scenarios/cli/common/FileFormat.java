package io.minos.scenarios.cli.common;

import io.minos.format.FormatSchema;
import io.minos.format.Section;
import io.minos.scenarios.campaign.SuiteKeys;
import io.minos.scenarios.gate.PolicyForm;
import io.minos.scenarios.gate.baseline.BaselineFile;
import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.sim.SimulatedScenarioFile;
import io.minos.scenarios.store.profile.ProfileKeys;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.Optional;

/**
 * The YAML files that users write, each with its JSON Schema. A file that Minos writes points to a copy of its schema
 * in the same directory. That pointer needs no network, and still works in a colleague's checkout.
 */
public enum FileFormat {
    SCENARIO,
    SUITE,
    PROFILE,
    POLICY,
    BASELINE;

    /** The directory of the schemas, in a checkout and in a package alike. */
    public static final String SHIPPED = "docs/reference/schemas";

    private static final String POINTER = "# yaml-language-server: $schema=";

    /** Returns the declarations of the format's keys. */
    public Section<?> keys() {
        return switch (this) {
            case SCENARIO -> SimulatedScenarioFile.format();
            case SUITE -> SuiteKeys.SECTION;
            case PROFILE -> ProfileKeys.SECTION;
            case POLICY -> PolicyForm.SECTION;
            case BASELINE -> BaselineFile.SECTION;
        };
    }

    public String schema() {
        return FormatSchema.of("Minos " + this, keys(), this == SCENARIO);
    }

    public String schemaName() {
        return "minos-" + this + ".schema.json";
    }

    /** Returns the first line of a file that has its schema beside it. */
    public String pointer() {
        return POINTER + schemaName() + "\n";
    }

    /** Returns the first line of a text whose directory is not known, which points to the schema of this Minos. */
    public String pointerToInstallation() {
        return Optional.ofNullable(System.getProperty(Launcher.HOME_PROPERTY))
                .map(home -> POINTER
                        + Path.of(home, SHIPPED, schemaName()).normalize().toUri() + "\n")
                .orElse(pointer());
    }

    /** Returns where the schema of a file belongs, or nothing if that place is taken: no file is ever replaced. */
    public Optional<Path> missingSchema(Path file) {
        return Optional.of(file.resolveSibling(schemaName()))
                .filter(schema -> !Files.exists(schema, LinkOption.NOFOLLOW_LINKS));
    }

    /** Writes the schema beside a file if it is missing there, and tells the user so. */
    public void writeSchemaBeside(Path file, PrintWriter terminal) throws IOException {
        for (Path schema : missingSchema(file).stream().toList()) {
            Files.writeString(schema, schema(), StandardOpenOption.CREATE_NEW);
            terminal.println("wrote " + schema + " for editors; commit it with the " + this);
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
