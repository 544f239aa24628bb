package io.minos.verifier;

import io.minos.verifier.history.HistoryParser;
import io.minos.verifier.history.JsonLines;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.Rejection;
import io.minos.verifier.replay.Allowances.AcceptedBug;
import io.minos.verifier.replay.CertificateFile;
import io.minos.verifier.replay.Deviation;
import io.minos.verifier.replay.Proof;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The command with which an auditor verifies the certificate of a run, or that of each segment of a long run. */
final class CertificateVerifier {
    static final int PROVED = 0;
    static final int REJECTED = 1;
    static final int NOT_PROVED = 2;
    static final int USAGE = 254;

    private static final String HISTORY = "history.jsonl";
    private static final String ACCEPT = "--accept=";

    private CertificateVerifier() {}

    public static void main(String[] arguments) {
        System.exit(run(List.of(arguments), System.out));
    }

    static int run(List<String> arguments, PrintStream out) {
        List<AcceptedBug> accepted = new ArrayList<>();
        List<String> directories = new ArrayList<>();
        for (String argument : arguments) {
            String step = argument.startsWith(ACCEPT) ? argument.substring(ACCEPT.length()) : "";
            Optional<Deviation> bug = Deviation.named(step);
            if (bug.isPresent()) accepted.add(AcceptedBug.always(bug.get()));
            else directories.add(argument);
        }
        if (directories.size() != 1 || directories.get(0).startsWith("-")) {
            out.println("Usage: java -jar verifier.jar RUN_DIRECTORY [--accept=STEP]..., where STEP is one of "
                    + List.of(Deviation.values()));
            return USAGE;
        }
        int worst = PROVED;
        for (Path part : parts(Path.of(directories.get(0)))) {
            int code = verify(part, accepted, out);
            worst = worst == REJECTED || code == PROVED ? worst : code;
        }
        return worst;
    }

    /** Returns the segments of a long run, or else the run itself. */
    private static List<Path> parts(Path run) {
        try (Stream<Path> segments = Files.list(run.resolve("segments"))) {
            List<Path> all = segments.filter(Files::isDirectory).sorted().toList();
            return all.isEmpty() ? List.of(run) : all;
        } catch (IOException e) {
            return List.of(run);
        }
    }

    private static int verify(Path directory, List<AcceptedBug> accepted, PrintStream out) {
        Path plain = directory.resolve(HISTORY);
        Path history = Files.exists(plain) ? plain : directory.resolve(HISTORY + ".gz");
        Path certificate = directory.resolve(CertificateFile.NAME);
        if (!Files.exists(history) || !Files.exists(certificate)) {
            String lack = !Files.exists(history)
                    ? HISTORY + "; name a run directory"
                    : CertificateFile.NAME + ", which 'minos recheck' writes if the history has a certificate";
            out.println("NOT PROVED " + directory + ": it has no " + lack + ".");
            return NOT_PROVED;
        }
        try (JsonLines lines = JsonLines.open(history, "the history")) {
            ParsedHistory parsed = HistoryParser.parse(lines);
            Proof proof = CertificateFile.verify(certificate, parsed, accepted).orElse(null);
            if (proof == null) {
                out.println("NOT PROVED " + directory + ": its certificate is of version 1, and does not explain all"
                        + " that is replayed now; 'minos recheck' writes a new one.");
                return NOT_PROVED;
            }
            boolean isProved = proof.isWhole() && proof.replayed() > 0;
            out.println((isProved ? "PROVED " : "PROVED IN PART ") + directory + ": "
                    + proof.describe(Integer.MAX_VALUE) + ".");
            return isProved ? PROVED : NOT_PROVED;
        } catch (Rejection e) {
            out.println("REJECTED " + directory + ": " + e.getMessage().replaceAll("\\p{Cntrl}", "?") + ".");
            return REJECTED;
        } catch (IOException | UncheckedIOException e) {
            out.println("NOT PROVED " + directory + ": a file cannot be read: " + e.getMessage() + ".");
            return NOT_PROVED;
        }
    }
}
