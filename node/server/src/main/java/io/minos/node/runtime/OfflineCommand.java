package io.minos.node.runtime;

import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A command of {@code minos node} that starts no member: its arguments in the manner of etcd's tools, and how it ends.
 *
 * @param name after {@code minos node}
 * @param files how many arguments are no flags
 * @param values flags with a value, {@code --name=value} or {@code --name value}
 * @param required those of them without which it is misused
 * @param switches flags that are {@code --name}, {@code --name=true} or {@code --name=false}
 */
record OfflineCommand(
        String name, String usage, int files, Set<String> values, Set<String> required, Set<String> switches) {
    private static final int DONE = 0;
    private static final int FAILED = 1;
    private static final int MISUSED = 254;

    /** @param switches those that are on */
    record Given(List<String> files, Map<String, String> values, Set<String> switches) {}

    interface Work {
        /** An exception's message is the line for the operator. */
        void carryOut(Given given) throws IOException, StartException;
    }

    /** @return 0 if it is done, 1 if not, 254 for misuse; why is on {@code err} */
    int run(List<String> args, PrintStream out, PrintStream err, Work work) {
        if (args.contains("--help") || args.contains("-h")) {
            out.println(usage);
            return DONE;
        }
        Given given = new Given(new ArrayList<>(), new LinkedHashMap<>(), new HashSet<>());
        Optional<String> misuse = read(args, given);
        if (misuse.isPresent()) {
            err.println(misuse.get() + ". See 'minos node " + name + " --help'.");
            return MISUSED;
        }
        try {
            work.carryOut(given);
            return DONE;
        } catch (StartException | IOException refused) {
            err.println("Error: " + (refused.getMessage() == null ? refused.toString() : refused.getMessage()));
            return FAILED;
        }
    }

    /** @return what is wrong with the arguments */
    private Optional<String> read(List<String> args, Given given) {
        for (int i = 0; i < args.size(); i++) {
            String[] arg = args.get(i).split("=", 2);
            String flag = arg[0].replaceFirst("^--", "");
            if (!arg[0].startsWith("-")) {
                given.files().add(args.get(i));
            } else if (values.contains(flag) && (arg.length == 2 || i + 1 < args.size())) {
                given.values().put(flag, arg.length == 2 ? arg[1] : args.get(++i));
            } else if (values.contains(flag)) {
                return Optional.of(arg[0] + " needs a value");
            } else if (!switches.contains(flag)) {
                return Optional.of("unknown flag " + arg[0]);
            } else if (arg.length == 1 || arg[1].equals("true")) {
                given.switches().add(flag);
            } else if (arg[1].equals("false")) {
                given.switches().remove(flag);
            } else {
                return Optional.of(arg[0] + " is true or false, not \"" + arg[1] + "\"");
            }
        }
        if (given.files().size() > files) {
            return Optional.of("\"" + given.files().get(files) + "\" is one argument too many");
        }
        return given.files().size() < files
                ? Optional.of("FILE is missing")
                : required.stream()
                        .sorted()
                        .filter(flag -> !given.values().containsKey(flag))
                        .findFirst()
                        .map(flag -> "--" + flag + " is missing");
    }
}
