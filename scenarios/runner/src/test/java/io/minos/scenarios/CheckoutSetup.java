package io.minos.scenarios;

import io.minos.nemesis.process.JavaCommand;
import io.minos.scenarios.installation.Launcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/** Tells the tests what the launcher tells Minos, whether the launcher, Maven or an IDE has started them. */
public final class CheckoutSetup implements LauncherSessionListener {
    @Override
    public void launcherSessionOpened(LauncherSession session) {
        Path home = Stream.iterate(Path.of("").toAbsolutePath(), directory -> directory != null, Path::getParent)
                .filter(directory -> Files.isRegularFile(directory.resolve("minos")))
                .findFirst()
                .orElseThrow();
        System.setProperty(Launcher.HOME_PROPERTY, home.toString());
        // Without this variable, ./minos node would build the checkout again while the tests use its classes.
        if (System.getenv("MINOS_BUILT") == null) System.setProperty("minos.node.command", nodeOnClassPath());
    }

    private static String nodeOnClassPath() {
        try {
            // The file is part of the node's build, so its directory must not change while the tests run.
            Path directory = Files.createTempDirectory("minos-node");
            Path arguments = directory.resolve("java.args");
            Stream.of(directory, arguments).forEach(path -> path.toFile().deleteOnExit());
            Stream<String> modules = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                    .filter(flag -> flag.startsWith("--") || flag.startsWith("-Dchronicle."));
            Files.write(
                    arguments,
                    Stream.concat(
                                    modules,
                                    Stream.of(
                                            "-XX:-UsePerfData",
                                            "-XX:TieredStopAtLevel=1",
                                            "-cp",
                                            '"' + System.getProperty("java.class.path") + '"',
                                            "io.minos.node.runtime.Main"))
                            .toList());
            return JavaCommand.PROGRAM + " @" + arguments;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
