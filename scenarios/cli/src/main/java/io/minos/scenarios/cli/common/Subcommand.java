package io.minos.scenarios.cli.common;

import io.minos.scenarios.launch.RunEnvironment;
import io.minos.scenarios.os.terminal.PlainText;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** What all commands have: help with examples, an exit code, and somewhere to print. */
@Command(mixinStandardHelpOptions = true, footerHeading = "%nExamples:%n")
public abstract class Subcommand implements Callable<Integer> {
    public static final RunEnvironment ENVIRONMENT = CommandLineEnvironment.INSTANCE;
    public static final String TARGETS_HELP = "The built-in stores are reference (Minos's own node), etcd, kine, "
            + "kubernetes, mariadb, nats, postgres, redis, valkey and zookeeper; see 'minos targets'. Most accept a "
            + "path, as in etcd:PATH. Use program:FILE for a store that a scenario file describes.";

    @Spec
    public CommandSpec spec;

    /** A line is there when it is printed. What may be anybody's text comes out as text. */
    public final PrintWriter terminal() {
        return spec.commandLine().getOut();
    }

    /** Prints one line on standard error, about something that does not end the command. */
    public final void warn(String sentence) {
        spec.commandLine().getErr().println("minos: " + PlainText.line(sentence));
    }
}
