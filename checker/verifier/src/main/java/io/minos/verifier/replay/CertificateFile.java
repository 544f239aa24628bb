package io.minos.verifier.replay;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.verifier.history.JsonLines;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.Rejection;
import io.minos.verifier.replay.CertificateStep.Advance;
import io.minos.verifier.replay.CertificateStep.BeginPart;
import io.minos.verifier.replay.CertificateStep.BeginPeriod;
import io.minos.verifier.replay.CertificateStep.Commit;
import io.minos.verifier.replay.CertificateStep.Deviate;
import io.minos.verifier.replay.CertificateStep.Expire;
import io.minos.verifier.replay.CertificateStep.Perform;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file of a certificate, in JSON Lines: a header, and then one step on each line. See
 * docs/reference/certificate.md.
 */
public final class CertificateFile {
    public static final String NAME = "certificate.jsonl";

    private static final int VERSION = 2;
    /** An operation has two lines. It may be performed, repeated and lost, and come again in a period, after an advance. */
    private static final int STEPS_PER_LINE_MAX = 4;

    private static final int BYTES_PER_LINE_MAX = 2048;

    private CertificateFile() {}

    public static void write(RunCertificate certificate, Path file) throws IOException {
        RunCertificate.Claim claim = certificate.claim();
        ObjectNode header = JsonNodeFactory.instance
                .objectNode()
                .put("certificateVersion", VERSION)
                .put("history", certificate.history())
                .put("steps", certificate.steps().size());
        claim.withoutFamilies().stream()
                .sorted()
                .map(CertificateFile::name)
                .forEach(header.putArray("withoutFamilies")::add);
        claim.withoutOperations().stream().sorted().forEach(header.putArray("withoutOperations")::add);
        try (Writer out = Files.newBufferedWriter(file)) {
            out.write(header + "\n");
            for (CertificateStep step : certificate.steps()) out.write(line(step) + "\n");
        }
    }

    private static String name(OperationFamily family) {
        return family.name().toLowerCase(Locale.ROOT);
    }

    private static String line(CertificateStep step) {
        if (step instanceof Perform perform) return Long.toString(perform.operation());
        ObjectNode line = JsonNodeFactory.instance.objectNode();
        if (step instanceof Expire expire) {
            line.put("expire", expire.lease());
            if (expire.key() != null) line.put("key", expire.key());
        } else if (step instanceof Advance advance) {
            line.put("advance", advance.revision());
        } else if (step instanceof BeginPart begin) {
            line.put("part", begin.part().toString());
        } else if (step instanceof BeginPeriod begin) {
            line.put("period", begin.fault());
        } else if (step instanceof Commit commit) {
            line.put("commit", commit.operation()).put("snapshot", commit.snapshot());
            commit.reads()
                    .forEach(read -> line.withArrayProperty("reads")
                            .addArray()
                            .add(read.key())
                            .add(read.step()));
        } else if (step instanceof Deviate deviate) {
            line.put("deviation", deviate.deviation().toString())
                    .put("operation", deviate.operation())
                    .put("fault", deviate.fault());
            if (deviate.step() != 0) line.put("step", deviate.step());
        }
        return line.toString();
    }

    /** @throws Rejection if the file is no certificate, is cut off, or is larger than one of this history can be */
    public static RunCertificate read(Path file, ParsedHistory history) throws IOException {
        Rejection.unless(history.lines() > 0, "the history is empty");
        if (Files.size(file) > BYTES_PER_LINE_MAX * (history.lines() + 1)) {
            throw new Rejection("the certificate is too large for a history of " + history.lines() + " lines");
        }
        try (JsonLines lines = JsonLines.open(file, "the certificate")) {
            JsonNode header = lines.hasNext() ? lines.next() : JsonNodeFactory.instance.missingNode();
            int version = header.path("certificateVersion").asInt();
            Rejection.unless(
                    version >= 1 && version <= VERSION, "the file is no certificate of a version up to " + VERSION);
            if (!header.path("history").asText().equals(history.fingerprint())) {
                throw new Rejection("the certificate belongs to another history");
            }
            long count = number(header.path("steps"));
            if (count > STEPS_PER_LINE_MAX * history.lines()) {
                throw new Rejection("the certificate has too many steps for its history");
            }
            List<CertificateStep> steps = new ArrayList<>();
            while (steps.size() < count && lines.hasNext()) steps.add(step(lines.next()));
            if (steps.size() < count) {
                throw new Rejection("the certificate is cut off after " + steps.size() + " of its " + count + " steps");
            }
            if (lines.hasNext()) throw new Rejection("the certificate goes on after its " + count + " steps");
            return new RunCertificate(history.fingerprint(), claim(header), steps);
        }
    }

    /**
     * Verifies a stored certificate. Returns nothing for one of version 1 that lacks steps which are due now: those
     * had none for elections, nor for leases, locks and watches beside lost writes.
     *
     * @throws Rejection as {@link #read} and {@link Proof#verify} do
     */
    public static Optional<Proof> verify(Path file, ParsedHistory history, Collection<Allowances.AcceptedBug> accepted)
            throws IOException {
        RunCertificate certificate = read(file, history);
        try {
            return Optional.of(Proof.verify(history, certificate, accepted));
        } catch (Rejection e) {
            try (JsonLines lines = JsonLines.open(file, "the certificate")) {
                if (lines.next().path("certificateVersion").asInt() == VERSION) throw e;
            }
            return Optional.empty();
        }
    }

    private static RunCertificate.Claim claim(JsonNode header) {
        Stream<OperationFamily> families =
                header.path("withoutFamilies").valueStream().map(CertificateFile::family);
        Stream<Long> operations = header.path("withoutOperations").valueStream().map(CertificateFile::number);
        return new RunCertificate.Claim(families.collect(Collectors.toSet()), operations.collect(Collectors.toSet()));
    }

    private static OperationFamily family(JsonNode name) {
        return Stream.of(OperationFamily.values())
                .filter(family -> name(family).equals(name.asText()))
                .findFirst()
                .orElseThrow(
                        () -> new Rejection("the certificate leaves out a family of operations that does not exist"));
    }

    private static WeakScope.Part part(JsonNode name) {
        return Stream.of(WeakScope.Part.values())
                .filter(part -> part.toString().equals(name.asText()))
                .findFirst()
                .orElseThrow(() -> new Rejection("the certificate has a part that does not exist"));
    }

    private static CertificateStep step(JsonNode line) {
        if (line.has("expire")) {
            return new Expire(number(line.path("expire")), line.path("key").textValue());
        }
        if (line.has("advance")) return new Advance(number(line.path("advance")));
        if (line.has("part")) return new BeginPart(part(line.path("part")));
        if (line.has("period")) return new BeginPeriod(number(line.path("period")));
        if (line.has("commit")) {
            return new Commit(
                    number(line.path("commit")),
                    line.path("snapshot").asInt(),
                    line.path("reads")
                            .valueStream()
                            .map(read -> new Commit.Read(
                                    read.path(0).asText(), read.path(1).asInt()))
                            .toList());
        }
        if (!line.has("deviation")) return new Perform(number(line));
        Deviation deviation = Deviation.named(line.path("deviation").asText())
                .orElseThrow(() -> new Rejection("the certificate has a deviation that does not exist"));
        return new Deviate(
                deviation,
                number(line.path("operation")),
                number(line.path("fault")),
                line.path("step").asInt());
    }

    private static long number(JsonNode value) {
        if (!value.isIntegralNumber() || !value.canConvertToLong()) {
            throw new Rejection("the certificate has something else where an integer must be");
        }
        return value.asLong();
    }
}
