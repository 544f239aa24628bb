package io.minos.checker.certificate;

import io.minos.checker.history.HarnessFailure;
import io.minos.checker.history.History;
import io.minos.checker.history.SavedText;
import io.minos.verifier.history.HistoryParser;
import io.minos.verifier.history.JsonLines;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.Rejection;
import io.minos.verifier.replay.Allowances;
import io.minos.verifier.replay.CertificateFile;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.replay.RunCertificate;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The certificate that the last judgement of a history has verified, until it is stored beside that history. */
public final class StoredCertificate {
    public static final String FILE = CertificateFile.NAME;

    private volatile @Nullable RunCertificate certificate;

    private StoredCertificate() {}

    private static StoredCertificate of(History history) {
        return history.derived(StoredCertificate.class, any -> new StoredCertificate());
    }

    public static void keep(History history, @Nullable RunCertificate certificate) {
        of(history).certificate = certificate;
    }

    /**
     * Returns whether a run directory has a certificate that leaves nothing out, and that needs no accepted bug.
     *
     * @throws HarnessFailure if the verifier rejects the stored certificate, or a file cannot be read
     */
    public static boolean provesAllOf(Path history, Path directory) {
        Path file = directory.resolve(FILE);
        if (!Files.exists(file)) return false;
        try (JsonLines lines = new JsonLines(SavedText.open(history), "the history")) {
            ParsedHistory parsed = HistoryParser.parse(lines);
            RunCertificate certificate = CertificateFile.read(file, parsed);
            var guaranteed = new Allowances(parsed, List.of());
            boolean needsAcceptedBug = certificate.steps().stream()
                    .anyMatch(
                            step -> step instanceof CertificateStep.Deviate one && !guaranteed.allows(one.deviation()));
            return certificate.claim().isWhole()
                    && !needsAcceptedBug
                    && CertificateFile.verify(file, parsed, List.of())
                            .filter(proof -> proof.isWhole() && proof.replayed() > 0)
                            .isPresent();
        } catch (Rejection | IOException | UncheckedIOException e) {
            throw new HarnessFailure(
                    "the stored " + FILE + " proves nothing, because " + e.getMessage() + "; recheck the run", e);
        }
    }

    /**
     * Writes the certificate into a run directory. If the history has none, that of an earlier judgement is deleted.
     */
    public static void write(History judged, Path directory) throws IOException {
        RunCertificate certificate = of(judged).certificate;
        if (certificate == null) {
            Files.deleteIfExists(directory.resolve(FILE));
            return;
        }
        Path aside = directory.resolve("." + FILE + ".new");
        try {
            CertificateFile.write(certificate, aside);
            Files.move(aside, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(aside);
        }
    }
}
