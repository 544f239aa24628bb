package io.minos.scenarios.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.nemesis.process.Exec;
import io.minos.scenarios.manual.Manual;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A package lists the classes for the node's class-data archive. That list is checked in, because the one that a build
 * records differs from run to run. A class that it lacks only makes the node start more slowly.
 */
@Tag("builds")
class NodeClassListTest {
    private static final Path SHIPPED = Manual.ROOT.resolve("scenarios/distribution/node.classes");
    /** The JDK's own classes and the lambdas depend on the version of Java. */
    private static final String OF_THE_JDK = "(@|javax?/|jdk/|sun/|com/sun/).*";

    @Test
    void the_package_lists_nine_tenths_of_the_classes_that_a_node_loads() throws IOException {
        Exec.Result built = Exec.ask(List.of(Manual.ROOT + "/minos", "build"), Duration.ofMinutes(20));
        assertThat(built.status()).as(built.text()).hasValue(0);
        List<String> recorded = Files.readAllLines(Manual.ROOT.resolve("target/node.classes")).stream()
                // A line with @cp has indexes into a constant pool, which any change to its class shifts.
                .filter(line -> !line.startsWith("#") && !line.startsWith("@cp "))
                .map(line -> line.replaceFirst(" id: \\d+$", ""))
                .distinct()
                .sorted()
                .toList();
        if (Boolean.getBoolean("rewrite")) {
            Files.write(SHIPPED, recorded);
        }

        Set<String> shipped = Set.copyOf(Files.readAllLines(SHIPPED));
        List<String> loaded =
                recorded.stream().filter(line -> !line.matches(OF_THE_JDK)).toList();
        assertThat(loaded.stream().filter(name -> !shipped.contains(name)).count())
                .as("classes that %s lacks; run this test on JDK 25 with -Drewrite=true", SHIPPED)
                .isLessThan(loaded.size() / 10);
    }
}
