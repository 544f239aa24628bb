package io.minos.scenarios.cli;

import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** What all commands have: help with examples, an exit code, and somewhere to print. */
@Command(mixinStandardHelpOptions = true, footerHeading = "%nExamples:%n")
abstract class Subcommand implements Callable<Integer> {
    @Spec
    CommandSpec spec;

    /** A line is there when it is printed. What may be anybody's text comes out as text. */
    final PrintWriter terminal() {
        return spec.commandLine().getOut();
    }
}
