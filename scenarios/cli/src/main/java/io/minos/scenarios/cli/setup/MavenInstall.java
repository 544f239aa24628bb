package io.minos.scenarios.cli.setup;

import io.minos.scenarios.installation.Launcher;
import io.minos.scenarios.installation.Version;
import io.minos.scenarios.launch.console.ExitCodes;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** A package's {@code minos install}, which needs no Maven. In a checkout, the launcher lets Maven do the same. */
public final class MavenInstall {
    private static final String OPTION = "-Dmaven.repo.local=";
    private static final String USAGE = """
            Usage: %s [-Dmaven.repo.local=DIR]

            Puts the jars of Minos into the local Maven repository, where Maven and Gradle's mavenLocal() find them.
            Their groupId is io.minos. DIR is the localRepository of ~/.m2/settings.xml, or else ~/.m2/repository.""";

    private final Path home;
    private final String version;

    /** Writes the content of one file. */
    private interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    MavenInstall(Path home, String version) {
        this.home = home;
        this.version = version;
    }

    public static void main(String[] arguments) {
        var install = new MavenInstall(Path.of(System.getProperty(Launcher.HOME_PROPERTY)), Version.MINOS);
        System.exit(install.run(List.of(arguments), System.out, System.err));
    }

    /** Returns the exit code. */
    int run(List<String> arguments, PrintStream out, PrintStream err) {
        if (arguments.contains("--help") || arguments.contains("-h")) {
            out.println(USAGE.formatted(Launcher.command("install")));
            return 0;
        }
        try {
            Path repository = repository(arguments);
            installInto(repository);
            out.println("Installed io.minos:minos-junit:" + version + " and the other jars of Minos in " + repository
                    + ".");
            return 0;
        } catch (ScenarioException e) {
            err.println("minos: " + e.getMessage());
            return ExitCodes.USAGE;
        } catch (IOException e) {
            err.println("minos: cannot install the jars: " + FailureLog.line(e) + "; fix that, or give another "
                    + OPTION + "DIR");
            return ExitCodes.HARNESS_FAILED;
        }
    }

    private static Path repository(List<String> arguments) {
        if (arguments.isEmpty()) {
            return MavenSettings.localRepository(Path.of(System.getProperty("user.home")), System.getenv());
        } else if (arguments.size() > 1
                || !arguments.get(0).startsWith(OPTION)
                || arguments.get(0).equals(OPTION)) {
            throw new ScenarioException(
                    "install takes only " + OPTION + "DIR (got " + String.join(" ", arguments) + ")");
        }
        return Path.of(arguments.get(0).substring(OPTION.length())).toAbsolutePath();
    }

    private void installInto(Path repository) throws IOException {
        if (!Files.isRegularFile(home.resolve(JunitJar.CLASSES))) {
            throw new ScenarioException(home + " has no " + JunitJar.CLASSES + ": install the whole package of Minos");
        }
        List<Path> poms;
        try (Stream<Path> files = Files.list(home.resolve("maven"))) {
            poms = files.filter(file -> file.toString().endsWith(".pom"))
                    .sorted()
                    .toList();
        }
        for (Path pom : poms) {
            String artifact = pom.getFileName().toString().replaceFirst("\\.pom$", "");
            String name = artifact + "-" + version;
            Path directory = Files.createDirectories(repository.resolve(Path.of("io", "minos", artifact, version)));
            if (artifact.equals("minos-junit")) {
                replace(directory.resolve(name + ".jar"), out -> JunitJar.write(home, out));
            } else if (!Files.readString(pom).contains("<packaging>pom</packaging>")) {
                Path jar = home.resolve("lib").resolve(name + ".jar");
                replace(directory.resolve(name + ".jar"), out -> Files.copy(jar, out));
            }
            replace(directory.resolve(name + ".pom"), out -> Files.copy(pom, out));
            // Maven hides a file from projects that lack the remote repository which this one names as its origin.
            Files.deleteIfExists(directory.resolve("_remote.repositories"));
        }
    }

    /** A build that runs meanwhile reads the old file or the new one, and never a part. */
    private static void replace(Path file, Content content) throws IOException {
        Path partial = file.resolveSibling(
                file.getFileName() + "." + ProcessHandle.current().pid() + ".part");
        try {
            try (OutputStream out = Files.newOutputStream(partial)) {
                content.writeTo(out);
            }
            Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}
