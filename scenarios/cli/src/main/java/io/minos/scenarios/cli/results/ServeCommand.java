package io.minos.scenarios.cli.results;

import io.minos.reports.plot.Units;
import io.minos.reports.serve.ReportServer;
import io.minos.reports.serve.shelf.Contents;
import io.minos.reports.text.NextCommands;
import io.minos.scenarios.cli.common.Subcommand;
import io.minos.scenarios.launch.console.LauncherProcess;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "serve",
        description = {
            "Serves a web UI for finished and ongoing runs.",
            "The server is read-only and listens only on 127.0.0.1. Press Ctrl-C to stop it."
        },
        footer = {
            "  minos serve",
            "  minos serve nightly --port 0    # pick a free port and print the URL",
            "",
            "Exit codes: 0 stopped by Ctrl-C, 254 usage error, 255 harness error."
        })
public final class ServeCommand extends Subcommand {
    private static final int PORT_MAX = 65_535;

    @Parameters(
            index = "0",
            arity = "0..1",
            defaultValue = "runs",
            paramLabel = "DIR",
            description = "Directory to search for runs, recursively (default: ${DEFAULT-VALUE}).")
    private Path directory;

    @Option(
            names = "--port",
            paramLabel = "N",
            defaultValue = "8640",
            description = "Port to listen on; 0 picks a free port (default: ${DEFAULT-VALUE}).")
    private int port;

    @Override
    public Integer call() throws Exception {
        if (port < 0 || port > PORT_MAX) {
            throw new ScenarioException("--port " + port + " is not a port; give a number from 0 to " + PORT_MAX);
        }
        if (!Files.isDirectory(directory)) {
            throw new ScenarioException("there is no directory " + directory + "; " + NextCommands.launcher()
                    + " run makes the first run in runs");
        }
        Thread ending = new Thread(
                () -> Runtime.getRuntime().halt(LauncherProcess.exitCode(0)),
                "ending"); // a signal is how it is meant to end
        try (ReportServer server = started()) {
            Runtime.getRuntime().addShutdownHook(ending);
            PrintWriter out = terminal();
            out.println(server.uri());
            Contents contents = server.contents();
            out.println(Units.count(contents.runs().size(), "checked run") + " in " + directory + "; Ctrl-C ends this");
            server.join();
            return 0;
        } finally {
            Runtime.getRuntime().removeShutdownHook(ending);
        }
    }

    private ReportServer started() throws IOException {
        try {
            return ReportServer.start(directory, port);
        } catch (IOException e) {
            if (e.getCause() instanceof BindException taken) {
                throw new ScenarioException("port " + port + " cannot be had: " + taken.getMessage()
                        + "; give another --port, or 0 for any free one");
            }
            throw e;
        }
    }
}
