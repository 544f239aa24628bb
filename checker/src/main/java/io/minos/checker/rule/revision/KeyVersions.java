package io.minos.checker.rule.revision;

import io.minos.checker.check.Check;
import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.ForeignWrites;
import io.minos.checker.check.facts.RevisionOwners;
import io.minos.checker.check.facts.Told;
import io.minos.checker.check.facts.WrittenValues;
import io.minos.checker.history.ApiCall;
import io.minos.checker.history.History;
import io.minos.checker.history.Kv;
import io.minos.checker.history.Quantity;
import io.minos.checker.linear.Budget;
import io.minos.checker.rule.revision.KeyStep.Observation;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.CheckResult;
import io.minos.checker.verdict.Impossible;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks every field that any response reports of a key against the key's own history: value, lease, version, create
 * revision, mod revision, and absence. It takes linearizable and serializable reads, reads at old revisions, previous values,
 * comparisons, ranges and watch events alike, and judges each key alone, so no indeterminate write elsewhere can stop it.
 */
public final class KeyVersions implements Check {
    public static final String NAME = "versions";
    private static final int STATES_SHOWN_MAX = 3;

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean concerns(History history) {
        return Told.revisesEveryWrite(history)
                && !Told.of(history).answers().stream().allMatch(one -> one.action() instanceof ApiCall);
    }

    @Override
    public CheckResult check(History history, Budget budget) {
        Ruling ruling = new Ruling(
                NAME,
                "Every response shows each key exactly as the writes up to its revision left it: "
                        + "value, lease, version, create revision and mod revision.",
                history);
        RevisionOwners owners = RevisionOwners.of(history);
        ForeignWrites foreign = ForeignWrites.of(history);
        List<Anomaly> anomalies = new ArrayList<>();
        long keys = 0;
        long foreignKeys = 0;
        long observations = 0;
        for (Map.Entry<String, KeySteps.OfKey> key : KeySteps.of(history).entrySet()) {
            if (foreign.mayOwn(key.getKey())) {
                foreignKeys++;
                continue;
            }
            new KeyReplay(key.getValue(), owners, budget)
                    .run()
                    .ifPresent(mismatch -> anomalies.add(anomaly(key.getKey(), mismatch, history)));
            if (budget.exhausted()) {
                ruling.doubt("the time for this check ran out at key " + key.getKey() + ", after "
                        + Quantity.of(keys, "key"));
                break;
            }
            keys++;
            for (KeyStep step : key.getValue().steps()) {
                if (step instanceof Observation) observations++;
            }
        }
        anomalies.sort(Comparator.comparingLong(
                anomaly -> Objects.requireNonNull(anomaly.impossible()).operation()));
        anomalies.forEach(ruling::anomaly);
        RevisionCeiling.checkFromHighest(history, ruling);
        ruling.fact("keys", keys);
        ruling.fact("observations", observations);
        if (observations == 0 && anomalies.isEmpty()) ruling.doubt("no response with a revision shows a key");
        return ruling.result(Quantity.of(observations, "observation") + " of " + Quantity.of(keys, "key")
                + ", each exact in every field"
                + (foreignKeys == 0 ? "" : "; " + Quantity.of(foreignKeys, "key") + " of other writers not checked"));
    }

    private static Anomaly anomaly(String key, KeyReplay.Mismatch mismatch, History history) {
        Observation seen = mismatch.observation();
        RevisionOwners owners = RevisionOwners.of(history);
        Set<Long> operations = new TreeSet<>(List.of(seen.operation().index()));
        List<String> steps = new ArrayList<>();
        for (KeyStep cause : mismatch.causes()) {
            if (cause instanceof KeyStep.Change change) {
                operations.add(change.operation().index());
                steps.add(change.operation().describe() + ".");
                owners.of(change.operation()).ifPresent(owner -> proof(owner, operations, steps));
            } else if (cause instanceof Observation earlier) {
                operations.add(earlier.operation().index());
                steps.add(says(earlier, key) + ".");
            }
        }
        if (seen.claim() instanceof KeyStep.Is is) {
            owners.of(is.kv().mod())
                    .filter(owner -> operations.add(owner.operation().index()))
                    .ifPresent(owner -> {
                        steps.add(owner.operation().describe() + ".");
                        proof(owner, operations, steps);
                    });
            WrittenValues.of(history).failedWrite(is.kv()).ifPresent(failed -> {
                operations.add(failed.index());
                steps.add("That value was written by " + failed.describe() + ".");
            });
        }
        owners.of(seen.operation()).ifPresent(owner -> proof(owner, operations, steps));
        List<KeyState> states = mismatch.possible();
        String possible =
                states.stream().limit(STATES_SHOWN_MAX).map(KeyState::toString).collect(Collectors.joining(", or "))
                        + (states.size() > STATES_SHOWN_MAX
                                ? ", or one of " + (states.size() - STATES_SHOWN_MAX) + " other states"
                                : "");
        steps.add(says(seen, key) + ".");
        return new Anomaly(
                        kind(seen.claim(), states.get(0)),
                        says(seen, key) + ", but it was " + possible + ".",
                        key,
                        List.copyOf(operations),
                        steps)
                .with(new Impossible(seen.operation().index(), seen.line(), key + " = " + possible));
    }

    private static void proof(RevisionOwners.Owner owner, Set<Long> operations, List<String> steps) {
        if (owner.proof() == owner.operation().index()) return;
        operations.add(owner.proof());
        steps.add("#" + owner.proof() + " shows that #" + owner.operation().index() + " took effect at revision "
                + owner.revision() + ".");
    }

    private static String says(Observation seen, String key) {
        String who = "#" + seen.operation().index() + " (" + seen.operation().f()
                + (seen.line() == null ? "" : ", response #" + seen.line()) + ")";
        return "According to " + who + ", " + key + " " + seen.claim() + " at revision " + seen.revision();
    }

    /** Names the first field that differs. The names are part of fingerprints. */
    private static String kind(KeyStep.Claim claim, KeyState state) {
        if (claim instanceof KeyStep.Exists exists) return exists.exists() ? "wrong-presence" : "wrong-absence";
        if (!(claim instanceof KeyStep.Is is)) return "wrong-comparison";
        Kv kv = is.kv();
        if (!state.exists()) return "wrong-presence";
        if (!kv.value().equals(state.value())) return "wrong-value";
        if (kv.mod() != 0 && kv.mod() != state.mod()) return "wrong-mod";
        if (kv.create() != 0 && kv.create() != state.create()) return "wrong-create";
        return kv.version() != 0 && kv.version() != state.version() ? "wrong-version" : "wrong-lease";
    }
}
