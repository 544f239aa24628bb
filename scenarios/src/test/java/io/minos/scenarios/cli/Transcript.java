package io.minos.scenarios.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Executes many commands in one JVM. It uses only {@link Main#execute}, so it also runs on another commit's jars. */
public final class Transcript {
    private Transcript() {}

    /** Prints each line of the file that the argument names, what that command prints, and its exit code. */
    public static void main(String[] arguments) throws IOException {
        var out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
        for (String line : Files.readAllLines(Path.of(arguments[0]))) {
            out.println("$ minos " + line);
            out.println("exit code " + Main.execute(line.split(" "), out, out));
        }
        System.exit(0);
    }
}
