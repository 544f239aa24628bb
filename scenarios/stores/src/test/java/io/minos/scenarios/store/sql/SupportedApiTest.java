package io.minos.scenarios.store.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The plug-in proves that the supported API is enough for a store. */
class SupportedApiTest {
    @Test
    void the_plug_in_uses_only_supported_types() throws IOException {
        String tests = SupportedApiTest.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
        JavaClasses plugIn = new ClassFileImporter()
                .withImportOption(location -> !location.contains(tests))
                .importPackages("io.minos.scenarios.store.sql");

        Set<String> used = plugIn.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .map(use ->
                        use.getTargetClass().getBaseComponentType().getName().replaceFirst("\\$.*", ""))
                .filter(name -> name.startsWith("io.minos.") && !name.startsWith("io.minos.scenarios.store.sql."))
                .collect(Collectors.toCollection(TreeSet::new));

        assertThat(used).contains("io.minos.scenarios.store.SimpleStore");
        Files.readAllLines(Path.of("../../docs/supported-types.txt")).forEach(used::remove);
        assertThat(used).isEmpty();
    }
}
