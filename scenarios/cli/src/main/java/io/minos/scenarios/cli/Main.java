package io.minos.scenarios.cli;

import io.minos.checker.verdict.Verdict;
import io.minos.format.Typos;
import io.minos.format.output.Artifacts;
import io.minos.format.output.Secrets;
import io.minos.nemesis.process.DescriptorLimit;
import io.minos.scenarios.cli.check.CheckCommand;
import io.minos.scenarios.cli.check.LevelsCommand;
import io.minos.scenarios.cli.common.VerboseOption;
import io.minos.scenarios.cli.maelstrom.MaelstromCommand;
import io.minos.scenarios.cli.results.AcceptCommand;
import io.minos.scenarios.cli.results.CompareCommand;
import io.minos.scenarios.cli.results.GateCommand;
import io.minos.scenarios.cli.results.ServeCommand;
import io.minos.scenarios.cli.run.CampaignCommand;
import io.minos.scenarios.cli.run.HuntCommand;
import io.minos.scenarios.cli.run.MergeCommand;
import io.minos.scenarios.cli.run.RecheckCommand;
import io.minos.scenarios.cli.run.RecoverCommand;
import io.minos.scenarios.cli.run.RegressionCommand;
import io.minos.scenarios.cli.run.RunCommand;
import io.minos.scenarios.cli.run.ShrinkRunCommand;
import io.minos.scenarios.cli.run.SweepCommand;
import io.minos.scenarios.cli.setup.DoctorCommand;
import io.minos.scenarios.cli.setup.FaultsCommand;
import io.minos.scenarios.cli.setup.InitCommand;
import io.minos.scenarios.cli.setup.ScenariosCommand;
import io.minos.scenarios.cli.setup.SetupKnossosCommand;
import io.minos.scenarios.cli.setup.TargetsCommand;
import io.minos.scenarios.cli.sim.SimCommand;
import io.minos.scenarios.installation.Version;
import io.minos.scenarios.launch.console.Console;
import io.minos.scenarios.launch.console.ExitCodes;
import io.minos.scenarios.launch.console.FailureLog;
import io.minos.scenarios.launch.console.LauncherProcess;
import io.minos.scenarios.launch.console.Screen;
import io.minos.scenarios.os.terminal.PlainText;
import io.minos.scenarios.process.GracePeriod;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code minos}: judges key-value stores from the command line. */
@Command(name = "minos",
        mixinStandardHelpOptions = true,
        versionProvider = Main.MinosVersion.class,
        subcommands = {RunCommand.class, CampaignCommand.class, HuntCommand.class, SweepCommand.class, RecoverCommand.class, SimCommand.class, ScenariosCommand.class, FaultsCommand.class, TargetsCommand.class, InitCommand.class, DoctorCommand.class, SetupKnossosCommand.class, MergeCommand.class, RecheckCommand.class, ShrinkRunCommand.class, RegressionCommand.class, CheckCommand.class, LevelsCommand.class, MaelstromCommand.class, CompareCommand.class, AcceptCommand.class, GateCommand.class, ServeCommand.class, Overview.class},
        modelTransformer = Benchmarks.class)
public final class Main implements Runnable {
    static final int USAGE = ExitCodes.USAGE;
    static final int HARNESS_FAILED = ExitCodes.HARNESS_FAILED;

    @Spec
    private CommandSpec spec;

    static final class MinosVersion implements CommandLine.IVersionProvider {
        @Override
        public String[] getVersion() {
            return new String[] {"minos " + Version.withCommit()};
        }
    }

    public static void main(String[] args) {
        new Preload(args).start();
        prepare();
        PrintWriter out = Console.on(System.out);
        PrintWriter err = Console.on(System.err);
        Screen screen = Screen.ofProcess(out).orElse(null);
        GracePeriod.extendToExit(() -> (screen == null ? out : screen.above(out))
                .println("interrupted; healing, and judging what was recorded"));
        LauncherProcess.follow();
        int code = screen == null ? execute(args, out, err) : execute(args, screen.above(out), screen.above(err));
        Artifacts.release(Path.of("/"));
        out.flush();
        if (isCutOff()) {
            err.println("minos: not all could be written to the file that the output goes to: its disk may be full");
            code = code == 0 ? HARNESS_FAILED : code;
        }
        if (GracePeriod.hasBegun()) { // The JVM is shutting down already, and would end with the signal's code.
            if (screen != null) screen.end();
            Runtime.getRuntime().halt(LauncherProcess.exitCode(
                    code == Verdict.INVALID.exitCode() ? code : HARNESS_FAILED));
        }
        System.exit(LauncherProcess.exitCode(code));
    }

    static void prepare() {
        System.setProperty("logback.configurationFile", "minos-logback.xml");
        Locale.setDefault(Locale.US); // some libraries on --classpath need a locale with a name
        Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT); // figures and names are the same everywhere, those of the libraries too
        System.setProperty("picocli.converters.excludes", "java\\.sql\\..*");
        System.setProperty("picocli.disable.closures", "true"); // It would search all jars for Groovy.
        System.setProperty("io.grpc.netty.shaded.io.netty.jfr.enabled", "false"); // It would load the flight recorder.
    }

    /** Who reads a pipe may have had enough; who reads a file later takes it for whole. */
    private static boolean isCutOff() {
        return System.out.checkError() && Files.isRegularFile(Path.of("/dev/stdout"));
    }

    /** The exit code. Whatever goes wrong, a person sees one line and no stack trace. */
    static int execute(String[] args, PrintWriter out, PrintWriter err) {
        CommandLine command = commandLine(args)
                .setHelpFactory(OptionHelp::new)
                .setOut(out)
                .setErr(PlainText.on(err))
                .setParameterExceptionHandler((e, given) -> {
                    if (e.getCommandLine().getCommandSpec().userObject() instanceof GateCommand) {
                        GateCommand.withdraw(List.of(given));
                    }
                    return usage(e.getCommandLine(), withSubcommand(complaint(e) + meant(e), e.getCommandLine()));
                })
                .setExecutionExceptionHandler((e, failing, result) -> failed(e, failing))
                .setExecutionStrategy(Main::run)
                .setCaseInsensitiveEnumValuesAllowed(true);
        for (CommandLine each : subcommands(command)) {
            each.getCommandSpec().versionProvider(new MinosVersion());
        }
        try {
            List<String> words = Stream.of(args).map(word -> Secrets.restored(word,
                    missing -> new ScenarioException("the command line " + missing))).toList();
            Secrets.learn(words);
            return command.execute(words.toArray(String[]::new));
        } catch (Throwable e) { // errors too: a JVM that ends by itself ends with 1, and that is a verdict
            return failed(e, command);
        }
    }

    /** Builds only the command that is named, since reading the options of all takes longer than a small check. */
    private static CommandLine commandLine(String[] args) {
        for (Class<?> type : Main.class.getAnnotation(Command.class).subcommands()) {
            if (args.length > 0 && type.getSimpleName().regionMatches(true, 0, args[0], 0, 3)
                    && type.getAnnotation(Command.class).name().equals(args[0])) {
                return new CommandLine(CommandSpec.create().name("minos")).addSubcommand(type);
            }
        }
        var minos = new CommandLine(new Main());
        minos.getCommandSpec().usageMessage().sectionKeys(List.of("overview"))
                .sectionMap(Map.of("overview", help -> Overview.brief(help.commandSpec())));
        return minos;
    }

    private static List<CommandLine> subcommands(CommandLine command) {
        return command.getSubcommands().values().stream().flatMap(each -> Stream.concat(Stream.of(each), subcommands(each).stream())).toList();
    }

    /** Help is ours and may have colours; what a command says may hold anybody's text. */
    private static int run(CommandLine.ParseResult parsed) {
        // picocli ignores unknown words beside --help, and would answer a misspelt command with the list of all.
        if (!parsed.unmatched().isEmpty()) {
            throw new CommandLine.UnmatchedArgumentException(parsed.commandSpec().commandLine(), parsed.unmatched());
        }
        Integer helped = CommandLine.executeHelpRequest(parsed);
        if (helped != null) {
            return helped;
        }
        CommandLine command = parsed.commandSpec().commandLine();
        command.setOut(PlainText.on(command.getOut()));
        List<CommandLine> named = parsed.asCommandLineList();
        if (VerboseOption.allowsBrevity(named.get(named.size() - 1).getCommandSpec())) {
            Screen.beBrief(command.getOut());
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    /** Of words that nothing takes, only the first is named, and without its value: a misspelt option may carry a password. */
    private static String complaint(CommandLine.ParameterException e) {
        if (!(e instanceof CommandLine.UnmatchedArgumentException unmatched) || unmatched.getUnmatched().isEmpty()) {
            return e.getMessage();
        }
        String first = unmatched.getUnmatched().get(0);
        if (first.startsWith("-")) {
            return "Unknown option: '" + first.split("=", 2)[0] + "'";
        }
        if (e.getCommandLine().getParent() == null) {
            return "Unknown command: '" + first + "'";
        }
        return unmatched.getUnmatched().size() == 1 ? e.getMessage() : "Unmatched arguments, from '" + first + "' on";
    }

    /** What there is that is spelt like it. */
    private static String meant(CommandLine.ParameterException e) {
        if (!(e instanceof CommandLine.UnmatchedArgumentException unmatched) || unmatched.getUnmatched().isEmpty()) {
            return "";
        }
        String word = unmatched.getUnmatched().get(0).split("=", 2)[0];
        CommandSpec command = e.getCommandLine().getCommandSpec();
        Stream<String> known = word.startsWith("-") ? command.optionsMap().keySet().stream().filter(name -> name.startsWith("--"))
                : Stream.concat(command.subcommands().keySet().stream(), command.parent() == null ? Overview.launcherCommands() : Stream.empty());
        return Typos.hint(word, known.toList());
    }

    private static int usage(CommandLine command, String message) {
        return ended(command, message + " (see " + command.getCommandSpec().qualifiedName() + " --help)", USAGE);
    }

    private static int ended(CommandLine command, String message, int code) {
        command.getErr().println("minos: " + PlainText.line(message));
        return code;
    }

    /** Puts the option's name before a complaint that begins by quoting the value of exactly one option. */
    private static String withOption(String complaint, CommandLine command) {
        List<String> options = command.getCommandSpec().options().stream()
                .filter(option -> option.originalStringValues().stream().anyMatch(value -> complaint.startsWith("\"" + value + "\" ")))
                .map(CommandLine.Model.OptionSpec::longestName).toList();
        return options.size() == 1 ? options.get(0) + ": " + complaint : complaint;
    }

    /** A misspelt subcommand is taken for the first parameter of its parent, which then refuses it. */
    private static String withSubcommand(String complaint, CommandLine command) {
        return complaint + command.getCommandSpec().positionalParameters().stream()
                .flatMap(parameter -> parameter.originalStringValues().stream()).findFirst()
                .filter(word -> !complaint.endsWith("?)"))
                .map(word -> Typos.hint(word, command.getSubcommands().keySet())).orElse("")
                .replace("mean ", "mean " + command.getCommandSpec().qualifiedName() + " ");
    }

    private static int failed(Throwable e, CommandLine command) {
        if (GracePeriod.hasBegun()) return HARNESS_FAILED; // The command has said that it was interrupted.
        if (DescriptorLimit.explains(e)) return ended(command, DescriptorLimit.advice(), HARNESS_FAILED);
        return e instanceof ScenarioException ? ended(command, withSubcommand(withOption(e.getMessage(), command), command), USAGE)
                : ended(command, FailureLog.complaint(e), HARNESS_FAILED);
    }

    @Override
    public void run() {
        PlainText.document(spec.commandLine().getOut(), spec.commandLine().getUsageMessage(CommandLine.Help.Ansi.OFF));
    }
}
