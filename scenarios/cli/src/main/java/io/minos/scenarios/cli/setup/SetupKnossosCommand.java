package io.minos.scenarios.cli.setup;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.linear.Budget;
import io.minos.checker.linear.Finding;
import io.minos.checker.linear.knossos.Knossos;
import io.minos.checker.model.Cell;
import io.minos.checker.model.Register;
import io.minos.checker.model.Span;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.os.FileTrees;
import io.minos.scenarios.run.judge.InstalledKnossos;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "setup-knossos",
        description = {
            "Installs Jepsen's checker Knossos, which then cross-checks every run.",
            "It downloads Knossos, Clojure and their libraries into ~/.local/share/minos-knossos, or into the "
                    + "directory that the variable MINOS_KNOSSOS names. MINOS_KNOSSOS=off turns the cross-check off."
        },
        footer = {"  minos setup-knossos", "  minos setup-knossos --repository https://mirror.example.com/maven"})
public final class SetupKnossosCommand extends Subcommand {
    /** What Knossos's two searches load. Its command line and its pictures need more. */
    static final List<String> JARS = List.of(
            "org.clojure:clojure:1.12.4",
            "org.clojure:spec.alpha:0.5.238",
            "org.clojure:core.specs.alpha:0.4.74",
            "org.clojure:tools.logging:1.3.1",
            "org.clojure:math.combinatorics:0.3.2",
            "com.boundary:high-scale-lib:1.0.6",
            "potemkin:potemkin:0.4.9",
            "riddley:riddley:0.1.12",
            "slingshot:slingshot:0.12.2",
            "knossos:knossos:" + InstalledKnossos.VERSION);

    private static final List<URI> PUBLIC_REPOSITORIES =
            List.of(URI.create("https://repo.maven.apache.org/maven2"), URI.create("https://repo.clojars.org"));
    private static final Duration TIME_PER_FILE = Duration.ofMinutes(5);
    private static final Duration TIME_PER_TRIAL = Duration.ofSeconds(30);
    private static final int PORT_MAX = 65_535;

    @Option(
            names = "--repository",
            paramLabel = "URL",
            description = "Download from this Maven repository. Repeat the option for several, which are asked in "
                    + "order (default: Maven Central and Clojars).")
    private List<URI> repositories = List.of();

    @Override
    public Integer call() throws IOException, InterruptedException {
        repositories.forEach(SetupKnossosCommand::requirePlainUrl);
        InstalledKnossos place = InstalledKnossos.of(System.getenv())
                .orElseThrow(() -> new ScenarioException(InstalledKnossos.whyMissing()));
        install(place);
        terminal().println("Installed Knossos " + InstalledKnossos.VERSION + " in " + place.directory() + ".");
        terminal()
                .println("Runs now cross-check their small register histories with it"
                        + (place.isNamed()
                                ? ", while " + InstalledKnossos.VARIABLE + " names " + place.home() + "."
                                : "."));
        return 0;
    }

    private static void requirePlainUrl(URI url) {
        if (!("https".equals(url.getScheme()) || "http".equals(url.getScheme()))
                || url.getHost() == null
                || url.getPort() > PORT_MAX
                || url.getUserInfo() != null
                || url.getQuery() != null
                || url.getFragment() != null) {
            throw new ScenarioException("--repository takes a URL such as https://mirror.example.com/maven, "
                    + "without a user or a query");
        }
    }

    /** An earlier installation stays until the new one is complete and has been seen to work. */
    private void install(InstalledKnossos place) throws IOException, InterruptedException {
        Path staging = staging(place.home());
        try {
            Path jars = Files.createDirectory(staging.resolve("new"));
            var downloads =
                    new MavenDownloads(repositories.isEmpty() ? PUBLIC_REPOSITORIES : repositories, TIME_PER_FILE);
            for (String jar : JARS) {
                terminal().println("downloaded " + downloads.download(jar, jars));
            }
            requireWorking(jars);
            if (Files.exists(place.directory())) Files.move(place.directory(), staging.resolve("old"));
            Files.move(jars, place.directory());
        } catch (HarnessFailure e) {
            throw new HarnessFailure("nothing was installed: " + e.getMessage(), e);
        } finally {
            FileTrees.delete(staging);
        }
    }

    private static Path staging(Path home) {
        String advice = "; name another directory in the variable " + InstalledKnossos.VARIABLE;
        if (home.toString().contains(File.pathSeparator)) {
            throw new ScenarioException("Java cannot load classes from " + home + ", which has a colon in it" + advice);
        }
        try {
            return Files.createTempDirectory(Files.createDirectories(home), ".download-");
        } catch (IOException e) {
            throw new ScenarioException("cannot install Knossos in " + home + ": " + FailureLog.line(e) + advice);
        }
    }

    private static void requireWorking(Path jars) {
        Knossos knossos;
        try {
            knossos = Knossos.load(jars + File.separator + "*", Knossos.Algorithm.WGL);
        } catch (HarnessFailure e) { // Its own advice is to run this command.
            Throwable cause = e;
            while (cause.getCause() != null) cause = cause.getCause();
            throw new HarnessFailure(
                    "the downloaded jars cannot be loaded (" + cause + "); name another --repository", e);
        }
        if (!(readAfterWrite(knossos, "written") instanceof Finding.Linearizable
                && readAfterWrite(knossos, "never written") instanceof Finding.NotLinearizable)) {
            throw new HarnessFailure("the downloaded Knossos does not tell a valid history from an invalid one; "
                    + "name another --repository");
        }
    }

    private static Finding readAfterWrite(Knossos knossos, String read) {
        List<Span<Register.Action>> history = List.of(
                new Span<>(0, 0, 1, new Register.Action.Write("written", null)),
                new Span<>(2, 2, 3, new Register.Action.Read(new Cell(read))));
        return knossos.check(history, new Register("x"), new Budget(System::nanoTime, TIME_PER_TRIAL.toNanos(), 1));
    }
}
