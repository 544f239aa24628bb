package io.minos.checker.finding;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.certificate.HistoryLines;
import io.minos.checker.certificate.search.CertificateSearch;
import io.minos.checker.certificate.search.SearchResult;
import io.minos.checker.history.HistoryReader;
import io.minos.checker.linear.Budget;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.history.Rejection;
import io.minos.verifier.replay.Allowances;
import io.minos.verifier.replay.Allowances.AcceptedBug;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.replay.CertificateStep.Deviate;
import io.minos.verifier.replay.Deviation;
import io.minos.verifier.replay.Proof;
import io.minos.verifier.replay.Replay;
import io.minos.verifier.replay.ReplayScope;
import io.minos.verifier.replay.RunCertificate;
import io.minos.verifier.replay.RunCertificate.Claim;
import io.minos.verifier.store.Mismatch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Holds the verifier and the search against brute force, on seeded small histories. */
class CertificateOracleTest {
    private static final int HISTORIES = Integer.getInteger("minos.histories", 500);
    private static final long ATTEMPTS_MAX = 5_000_000;

    private static SearchResult search(ParsedHistory history, List<AcceptedBug> accepted) {
        return CertificateSearch.search(
                new ReplayScope(history, Claim.WHOLE, new Allowances(history, accepted)),
                Budget.unlimited(),
                ATTEMPTS_MAX);
    }

    private static boolean accepts(ParsedHistory history, List<CertificateStep> steps, List<AcceptedBug> accepted) {
        try {
            Proof.verify(history, new RunCertificate(history.fingerprint(), Claim.WHOLE, steps), accepted);
            return true;
        } catch (Rejection e) {
            return false;
        }
    }

    private static List<CertificateStep> certificate(SmallRun run) {
        SearchResult result = search(run.parsed(), List.of());
        assertThat(result).as(() -> result + "\n" + run).isInstanceOf(SearchResult.Found.class);
        return ((SearchResult.Found) result).steps();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_certificate_is_found_and_accepted_exactly_if_some_order_is_legal(boolean revisions) {
        int legal = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            var run = new SmallRun(seed, revisions, 8, true);
            SearchResult result = search(run.parsed(), List.of());

            assertThat(result instanceof SearchResult.Found)
                    .as("seed %d:%n%s", seed, run)
                    .isEqualTo(run.isLegal());
            if (result instanceof SearchResult.Found found) {
                assertThat(accepts(run.parsed(), found.steps(), List.of()))
                        .as("seed %d", seed)
                        .isTrue();
                legal++;
            }
        }
        assertThat(legal).isBetween(HISTORIES / 10, HISTORIES * 9 / 10);
    }

    /** A third of the writes time out, on two keys. That is far more than brute force can take, and than a real run has. */
    @ParameterizedTest
    @CsvSource({"true, false", "true, true", "false, false"})
    void a_longer_history_of_a_correct_store_has_a_certificate(boolean revisions, boolean isSparse) {
        for (int seed = 0; seed < HISTORIES; seed++) {
            var run = new SmallRun(seed, revisions, seed % 10 == 0 ? 60 : 12, false, isSparse);

            assertThat(accepts(run.parsed(), certificate(run), List.of()))
                    .as("seed %d", seed)
                    .isTrue();
        }
    }

    /** A leader that was cut off commits all that it was sent, and only the last read shows anything of that. */
    @Test
    void a_burst_of_writes_that_had_timed_out_has_a_certificate(@TempDir Path directory) {
        for (int seed = 0; seed < 5; seed++) {
            var random = new Random(seed);
            var store = new PlainStore(true);
            var script = new Script("'sparseRevisions':false").write("k/z", "first", 2);
            store.perform(
                    "write",
                    JsonNodeFactory.instance.objectNode().put("key", "k/z").put("value", "first"),
                    0);
            for (int i = 0; i < 80; i++) {
                String f = random.nextInt(6) == 0 ? "delete" : "write";
                ObjectNode request = JsonNodeFactory.instance.objectNode().put("key", "k/" + random.nextInt(8));
                if (f.equals("write")) request.put("value", "v" + i);
                store.perform(f, request, 0);
                script.timeOut(f, withoutBraces(request));
            }
            script.ok(
                    "range",
                    "'prefix':'k/'",
                    withoutBraces(store.perform("range", JsonNodeFactory.instance.objectNode(), 0)),
                    store.revision);
            ParsedHistory history = HistoryLines.parse(HistoryReader.read(script.writeTo(directory)));

            assertThat(search(history, List.of())).as("seed %d", seed).isInstanceOf(SearchResult.Found.class);
        }
    }

    private static String withoutBraces(ObjectNode value) {
        return value.toString().substring(1, value.toString().length() - 1);
    }

    /** Whatever bug a search has, it can only produce another list of steps. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void the_verifier_rejects_every_mutated_certificate_that_the_definition_rejects(boolean revisions) {
        int illegal = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            var run = new SmallRun(seed, revisions, 8, false);
            var random = new Random(seed);
            ParsedHistory history = run.parsed();
            List<CertificateStep> right = certificate(run);
            for (int copy = 0; copy < 10; copy++) {
                List<CertificateStep> steps = mutated(right, run, random);
                if (run.isLegal(steps)) continue;
                illegal++;
                assertThat(accepts(history, steps, List.of()))
                        .as("seed %d, %s:%n%s", seed, steps, run)
                        .isFalse();
            }
        }
        assertThat(illegal).isGreaterThan(HISTORIES * 5);
    }

    private static List<CertificateStep> mutated(List<CertificateStep> right, SmallRun run, Random random) {
        List<CertificateStep> steps = new ArrayList<>(right);
        int at = random.nextInt(steps.size() - 1);
        switch (random.nextInt(7)) {
            case 0 -> steps.remove(at + 1);
            case 1 -> Collections.swap(steps, at, at + 1);
            case 2 -> steps.add(random.nextInt(steps.size()), steps.remove(at));
            case 3 ->
                steps.add(
                        at,
                        new CertificateStep.Perform(
                                run.calls.get(random.nextInt(run.calls.size())).id()));
            case 4 -> steps.add(at, new CertificateStep.Expire(1 + random.nextInt(2), null));
            case 5 -> steps.add(at + 1, new CertificateStep.Advance(3 + random.nextInt(6)));
            default ->
                steps.set(
                        at,
                        new Deviate(
                                Deviation.values()[random.nextInt(Deviation.values().length)],
                                run.calls.get(at % run.calls.size()).id(),
                                0,
                                1));
        }
        return steps;
    }

    @Test
    void the_verifier_rejects_the_certificate_of_a_history_in_which_a_response_was_changed() {
        int changed = 0;
        for (int seed = 0; seed < 4 * HISTORIES; seed++) {
            var run = new SmallRun(seed, seed % 2 == 0, 8, false);
            List<CertificateStep> steps = certificate(run);
            if (!run.corrupt(new Random(seed)) || run.isLegal(steps)) continue;
            changed++;
            assertThat(accepts(run.parsed(), steps, List.of()))
                    .as("seed %d:%n%s", seed, run)
                    .isFalse();
        }
        assertThat(changed).isGreaterThan(HISTORIES);
    }

    /** An exhausted search makes a run INVALID, so the search must not miss a certificate that the verifier would accept. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "durable",
                "except",
                "stale-read",
                "lost-update",
                "wrong-refusal",
                "duplicate-write",
                "failed-write-applied",
                "lost-write",
                "dirty-read"
            })
    void a_search_with_deviations_is_exhausted_only_if_no_list_of_steps_is_accepted(String allowed) {
        ObjectNode promises = JsonNodeFactory.instance.objectNode().put("durable", !allowed.equals("durable"));
        if (allowed.equals("except")) promises.putArray("except").add("kill");
        int needingDeviations = 0;
        int exhausted = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            var run = new SmallRun(seed, false, allowed.equals("except") ? 3 : 5, true).withFault(promises);
            ParsedHistory history = run.parsed();
            List<AcceptedBug> accepted =
                    Deviation.named(allowed).map(bug -> AcceptedBug.whenDisturbed(bug, history)).stream()
                            .toList();
            SearchResult result = search(history, accepted);
            if (result instanceof SearchResult.Found found) {
                assertThat(accepts(history, found.steps(), accepted))
                        .as("seed %d", seed)
                        .isTrue();
                if (!run.isLegal()) needingDeviations++;
            } else if (((SearchResult.Failed) result).isExhausted()) {
                exhausted++;
                var allowances = new Allowances(history, accepted);
                var scope = new ReplayScope(history, Claim.WHOLE, allowances);
                List<CertificateStep> steps = new ArrayList<>();
                assertThat(completes(new Replay(scope), scope, allowances, steps, 2))
                        .as("seed %d, %s:%n%s", seed, steps, run)
                        .isFalse();
            }
        }
        assertThat(needingDeviations).isPositive();
        assertThat(exhausted).isPositive();
    }

    /** Tries every list of steps with so many deviations at most. */
    private static boolean completes(
            Replay replay, ReplayScope scope, Allowances allowances, List<CertificateStep> taken, int deviations) {
        RecordedOperation missing = replay.missing().orElse(null);
        if (missing == null) return true;
        if (missing.completed().index() < replay.clock().index()
                || missing.completed().nanos() < replay.clock().nanos()) return false;
        for (CertificateStep step : everyStep(replay, scope, allowances, deviations > 0)) {
            if (taken.contains(step)) continue;
            int mark = replay.store().journal().mark();
            try {
                replay.take(step);
                taken.add(step);
                if (completes(replay, scope, allowances, taken, deviations - (step instanceof Deviate ? 1 : 0))) {
                    return true;
                }
                taken.remove(taken.size() - 1);
            } catch (Mismatch | Rejection e) {
                // The next step may be possible.
            }
            replay.store().journal().undoTo(mark);
        }
        return false;
    }

    private static List<CertificateStep> everyStep(
            Replay replay, ReplayScope scope, Allowances allowances, boolean mayDeviate) {
        List<CertificateStep> steps = new ArrayList<>();
        for (RecordedOperation operation : scope.operations()) {
            steps.add(new CertificateStep.Perform(operation.id()));
            for (Deviation deviation : mayDeviate ? Deviation.values() : new Deviation[0]) {
                boolean namesStep = Set.of(
                                Deviation.STALE_READ, Deviation.LOST_UPDATE, Deviation.LOST_WRITE, Deviation.DIRTY_READ)
                        .contains(deviation);
                for (int step = 1; step <= (namesStep ? replay.position() + 1 : 1); step++) {
                    for (Allowances.Window window : allowances.windows(deviation)) {
                        steps.add(new Deviate(deviation, operation.id(), window.fault(), step));
                    }
                }
            }
        }
        return steps;
    }
}
