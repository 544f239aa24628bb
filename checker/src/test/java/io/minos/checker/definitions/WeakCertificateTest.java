package io.minos.checker.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.certificate.StoredCertificate;
import io.minos.checker.definitions.GuaranteeCell.LossKind;
import io.minos.checker.definitions.LevelRow.Respects;
import io.minos.checker.definitions.LevelRow.Rule;
import io.minos.checker.history.History;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.judge.Judge;
import io.minos.checker.registry.CheckContext;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Verdict;
import io.minos.verifier.history.HistoryParser;
import io.minos.verifier.history.JsonLines;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.history.Rejection;
import io.minos.verifier.replay.CertificateFile;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.replay.CertificateStep.Commit;
import io.minos.verifier.replay.CertificateStep.Deviate;
import io.minos.verifier.replay.CertificateStep.Perform;
import io.minos.verifier.replay.Deviation;
import io.minos.verifier.replay.Proof;
import io.minos.verifier.replay.RunCertificate;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Holds the verifier's weaker levels against {@link EveryExplanation}, on pairs that differ in one response.
 * {@code -Dminos.draws=100 -Dminos.mutations=300} looks harder; the seed and the cells are as in {@link DefinitionsTest}.
 */
class WeakCertificateTest {
    private static final int DRAWS_PER_CELL = Integer.getInteger("minos.draws", 2);
    private static final int MUTATIONS = Integer.getInteger("minos.mutations", 60);
    private static final Set<Rule> COVERED = EnumSet.of(
            Rule.COMMITTED, Rule.CURSOR, Rule.EVENTUAL, Rule.OWN_WRITES, Rule.PREFIX, Rule.SNAPSHOT, Rule.SERIAL);
    private static final Set<SmallWorkload> WORKLOADS =
            EnumSet.of(SmallWorkload.REGISTER, SmallWorkload.SET, SmallWorkload.TXN, SmallWorkload.LIST_APPEND);
    private static final int ACCEPTED = Integer.MAX_VALUE;

    @TempDir
    Path directory;

    private static boolean isCovered(GuaranteeCell cell) {
        boolean mayLose =
                cell.workload() != SmallWorkload.LIST_APPEND && cell.level().respects() != Respects.REAL_TIME;
        return WORKLOADS.contains(cell.workload())
                && COVERED.contains(cell.level().rule())
                && !cell.level().equals(LevelRow.STRICT)
                && cell.toString().matches(System.getProperty("minos.cells", ".*"))
                && (cell.loss() == LossKind.DURABLE || (mayLose && cell.loss() != LossKind.NO_FAULT));
    }

    @Test
    void a_legal_history_is_proved_and_no_mutated_certificate_proves_its_impossible_twin() throws IOException {
        List<GuaranteeCell> cells = GuaranteeCell.all().stream()
                .filter(WeakCertificateTest::isCovered)
                .toList();
        int twins = 0;
        for (GuaranteeCell cell : cells) {
            var random = new SplittableRandom(
                    Long.getLong("minos.seed", 1) << 32 ^ cell.toString().hashCode());
            for (int draw = 0; draw < DRAWS_PER_CELL; draw++) {
                List<SmallHistory> pair = cell.draw(random);
                if (!cell.isLegal(pair.get(0)) || !isProved(cell, pair.get(0)) || pair.size() == 1) continue;
                twins++;
                ParsedHistory legal = parse(cell, pair.get(0));
                RunCertificate certificate = CertificateFile.read(directory.resolve(CertificateFile.NAME), legal);
                assertThat(reach(legal, certificate.steps())).isEqualTo(ACCEPTED);
                assertNoMutationProves(cell, pair.get(1), certificate.steps(), random);
            }
        }
        assertThat(twins).isGreaterThan(cells.size() * DRAWS_PER_CELL / 2);
    }

    /** Stores the certificate, unless the check of the level has a doubt about the history. */
    private boolean isProved(GuaranteeCell cell, SmallHistory small) throws IOException {
        History history = HistoryReader.read(Path.of("history.jsonl"), text(cell, small));
        List<CheckResult> results = new Judge(Runnable::run, Duration.ofSeconds(60))
                .judgeRun(history, CheckContext.NONE)
                .checks();
        assertThat(results.stream().filter(CheckResult::crashed).map(CheckResult::reason))
                .as("%s%n%s", cell, small)
                .isEmpty();
        String name = cell.workload().followsReads()
                ? "read-your-writes|(sequential|eventual)-reads"
                : cell.workload().hasLists() ? "list-append" : "isolation";
        CheckResult own = results.stream()
                .filter(result -> result.check().matches(name))
                .findFirst()
                .orElseThrow();
        if (results.stream().anyMatch(result -> result.verdict() == Verdict.INVALID)
                || own.verdict() != Verdict.VALID) {
            return false;
        }
        assertThat(own.basis()).as("%s%n%s", cell, small).contains(CheckResult.Basis.PROVED);
        StoredCertificate.write(history, directory);
        return true;
    }

    private static InputStream text(GuaranteeCell cell, SmallHistory history) {
        return new ByteArrayInputStream(cell.text(history).getBytes(StandardCharsets.UTF_8));
    }

    private static ParsedHistory parse(GuaranteeCell cell, SmallHistory history) throws IOException {
        try (var lines = new JsonLines(text(cell, history), "the history")) {
            return HistoryParser.parse(lines);
        }
    }

    /** Returns the step at which the verifier rejects a certificate; 0 if it names none. */
    private static int reach(ParsedHistory history, List<CertificateStep> steps) {
        try {
            var certificate = new RunCertificate(history.fingerprint(), RunCertificate.Claim.WHOLE, steps);
            return Proof.verify(history, certificate, List.of()).isWhole() ? ACCEPTED : 0;
        } catch (Rejection e) {
            return e.getMessage().startsWith("step ")
                    ? Integer.parseInt(e.getMessage().split("[ ,]", -1)[1])
                    : 0;
        }
    }

    /** Keeps the mutations that bring the verifier further, so that they add up to whatever it would accept. */
    private static void assertNoMutationProves(
            GuaranteeCell cell, SmallHistory impossible, List<CertificateStep> start, SplittableRandom random)
            throws IOException {
        ParsedHistory history = parse(cell, impossible);
        List<CertificateStep> best = start;
        int bestLeft = Integer.MAX_VALUE;
        for (int i = 0; i < MUTATIONS; i++) {
            List<CertificateStep> steps = i == 0 ? start : mutated(best, history, random);
            int reach = reach(history, steps);
            assertThat(reach).as("%s%n%s%n%s", cell, impossible, steps).isNotEqualTo(ACCEPTED);
            if (reach == 0 || steps.size() - reach > bestLeft) continue;
            best = steps;
            bestLeft = steps.size() - reach;
        }
    }

    private static List<CertificateStep> mutated(
            List<CertificateStep> right, ParsedHistory history, SplittableRandom random) {
        List<CertificateStep> steps = new ArrayList<>(right);
        int at = random.nextInt(steps.size());
        RecordedOperation any =
                history.operations().get(random.nextInt(history.operations().size()));
        long id = steps.get(at) instanceof Perform perform
                ? perform.operation()
                : steps.get(at) instanceof Commit commit ? commit.operation() : any.id();
        switch (random.nextInt(8)) {
            case 0 -> steps.remove(at);
            case 1 -> steps.add(at, new Perform(any.id()));
            case 2 -> steps.set(at, new Perform(id));
            case 3 -> steps.set(at, new Commit(id, random.nextInt(at + 2), List.of()));
            case 4 -> steps.set(at, new Commit(id, at - partStart(steps), anyReads(history, id, at, random)));
            case 5 ->
                history.disturbances().stream()
                        .skip(random.nextInt(2))
                        .limit(1)
                        .forEach(fault -> steps.add(at, new Deviate(Deviation.LOST_WRITE, any.id(), fault.line(), 0)));
            default -> steps.add(random.nextInt(steps.size()), steps.remove(at));
        }
        return steps;
    }

    private static int partStart(List<CertificateStep> steps) {
        return (int) steps.stream()
                .takeWhile(step -> !(step instanceof CertificateStep.BeginPart))
                .count();
    }

    private static List<Commit.Read> anyReads(ParsedHistory history, long id, int at, SplittableRandom random) {
        List<Commit.Read> reads = new ArrayList<>();
        history.operations().stream()
                .filter(one -> one.id() == id)
                .forEach(one -> one.instruction().visit(part -> {
                    if (part.keys() != null && !part.writes()) {
                        reads.add(new Commit.Read(part.keys().first(), random.nextInt(at + 2)));
                    }
                }));
        return reads;
    }
}
