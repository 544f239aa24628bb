package io.minos.scenarios.cli;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Takes what a run would print, its progress too, into a file of its directory. The terminal sees none of it. */
final class RunTranscript extends PrintWriter {
    static final String FILE = "console.log";

    RunTranscript(Path directory) throws IOException {
        super(PlainText.on(Console.on(Files.newOutputStream(directory.resolve(FILE)), StandardCharsets.UTF_8)), true);
    }
}
