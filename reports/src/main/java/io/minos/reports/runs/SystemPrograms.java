package io.minos.reports.runs;

import java.util.List;
import java.util.regex.Pattern;

/** Recognises, by its file name, a program that runs or accompanies a store and is the same for all of its builds. */
public final class SystemPrograms {
    private static final Pattern SHELL = Pattern.compile("(ba|da|a|k|mk|z)?sh|busybox");
    private static final Pattern INTERPRETER = Pattern.compile(
            "(java|python|pypy|node|nodejs|deno|bun|ruby|perl|php|lua|luajit|dotnet|mono|beam\\.smp|erl|escript|elixir"
                    + "|bb)[\\d.]*t?");
    private static final Pattern UTILITY = Pattern.compile("env|nice|ionice|nohup|setsid|setpriv|stdbuf|taskset|chrt"
            + "|numactl|prlimit|timeout|time|flock|sudo|su|runuser|unshare|nsenter|tini|dumb-init|strace|faketime"
            + "|sleep|tee|cat|tail|grep|sed|[gm]?awk|logger|rsync|socat|go|cargo|make|mvn|gradle|npm|npx|uv|poetry");
    private static final Pattern CONFIGURATION =
            Pattern.compile(".*\\.(conf|config|cfg|cnf|ini|json|properties|toml|ya?ml|xml|env|txt|log|pem)");

    private SystemPrograms() {}

    private static boolean isShell(String name) {
        return SHELL.matcher(name).matches();
    }

    private static boolean isInterpreter(String name) {
        return INTERPRETER.matcher(name).matches();
    }

    private static boolean isConfiguration(String name) {
        return CONFIGURATION.matcher(name).matches();
    }

    /** Returns whether it is a shell, an interpreter, or a utility such as {@code env} and {@code tee}. */
    public static boolean includes(String name) {
        return isShell(name) || isInterpreter(name) || UTILITY.matcher(name).matches();
    }

    /** Returns whether none of these files is a store's program, since each is a system program or configuration. */
    public static boolean lackStore(List<String> names) {
        return names.stream().allMatch(name -> includes(name) || isConfiguration(name));
    }
}
