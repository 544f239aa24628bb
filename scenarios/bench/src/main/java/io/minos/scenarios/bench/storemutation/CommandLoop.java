package io.minos.scenarios.bench.storemutation;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Performs one command of Minos after another in this JVM. It runs beside the jars of any version, and so uses only the
 * JDK and reflection. A line of input has a file for the output and the arguments, with NUL between them. A line of
 * output has the exit code.
 */
final class CommandLoop {
    private CommandLoop() {}

    public static void main(String[] args) throws IOException, ReflectiveOperationException {
        ProcessHandle.current().parent().ifPresent(parent -> parent.onExit().thenRun(() -> System.exit(0)));
        PrintStream codes = System.out;
        System.setOut(System.err);
        Class<?> main = Class.forName("io.minos.scenarios.cli.Main");
        Method prepare = main.getDeclaredMethod("prepare");
        Method execute = main.getDeclaredMethod("execute", String[].class, PrintWriter.class, PrintWriter.class);
        prepare.setAccessible(true);
        execute.setAccessible(true);
        prepare.invoke(null);
        var in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split("\0", -1);
            try (var out = new PrintWriter(Files.newBufferedWriter(Path.of(words[0])), true)) {
                codes.println(execute.invoke(null, Arrays.copyOfRange(words, 1, words.length), out, out));
            }
        }
        System.exit(0);
    }
}
