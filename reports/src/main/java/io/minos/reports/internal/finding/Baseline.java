package io.minos.reports.internal.finding;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The findings that a team has accepted.
 *
 * @param file what messages call it; empty for {@link #NONE}
 * @param today the day in UTC on which it is applied, such as 2026-12-31
 */
public record Baseline(String file, String today, List<Accepted> entries) {

    /** No baseline was given, so every violation fails a run. */
    public static final Baseline NONE = new Baseline("", "", List.of());
    /** The fact of a result that has the baseline with which its reports were written. */
    public static final String FACT = "baseline";


    /**
     * An entry of a baseline.
     *
     * @param store the store for which it holds; empty if it holds for all
     * @param with the consequences that are accepted in a run that has the finding
     * @param until the last day on which it holds; empty if it does not expire
     */
    public record Accepted(String finding, String store, List<String> with, String reason, String until) {

        public Accepted {
            Stream.of(finding, store, reason, until).forEach(Objects::requireNonNull);
            with = List.copyOf(with);
        }

        boolean names(String id, String inStore) {
            return finding.equals(id) && (store.isEmpty() || store.equals(inStore));
        }

        /** What is accepted without a fault is also accepted under faults. */
        boolean covers(RunFinding.Sign sign) {
            return finding.equals(sign.label()) || with.contains(sign.label())
                    || with.contains(sign.cause() + RunFinding.WITHOUT_FAULT);
        }
    }

    public Baseline {
        Stream.of(file, today).forEach(Objects::requireNonNull);
        entries = List.copyOf(entries);
    }

    /** Returns the baseline that a run was given. If that cannot be read, nothing is accepted. */
    public static Baseline recordedIn(Judgement judgement) {
        try {
            return judgement.run().get(FACT) instanceof Map<?, ?> fact
                    ? Json.MAPPER.convertValue(fact, Baseline.class) : NONE;
        } catch (IllegalArgumentException e) {
            return NONE;
        }
    }

    /** Returns the judgement with this baseline among its facts. The verdict stays. */
    public Judgement recordIn(Judgement run) {
        Map<String, Object> facts = new LinkedHashMap<>(run.run());
        facts.compute(FACT, (name, earlier) -> given() ? Json.MAPPER.convertValue(this, Map.class) : null);
        return new Judgement(run.formatVersion(), run.verdict(), run.reason(), facts, run.checks(), run.faults(),
                run.availability(), run.counts(), run.performance(), run.experiment(), run.skipped(), run.coverage());
    }

    public boolean given() {
        return !file.isEmpty();
    }

    public boolean hasExpired(Accepted entry) {
        return !entry.until().isEmpty() && entry.until().compareTo(today) < 0;
    }

    /** Returns whether the finding is accepted with all its symptoms. */
    public boolean accepts(RunFinding finding) {
        return unaccepted(finding).isEmpty();
    }

    /** Returns the symptoms that no entry accepts: all of them, if no entry names the finding. */
    public List<RunFinding.Sign> unaccepted(RunFinding finding) {
        List<Accepted> own = inForce(finding.id(), finding.store());
        return own.isEmpty() ? finding.symptoms() : finding.symptoms().stream()
                .filter(sign -> Stream.concat(own.stream(), inForce(sign.cause(), finding.store()).stream())
                        .noneMatch(entry -> entry.covers(sign))).toList();
    }

    List<Accepted> inForce(String id, String store) {
        return entries.stream().filter(entry -> entry.names(id, store) && !hasExpired(entry)).toList();
    }

    /** Returns the verdict that a run has without its accepted findings. */
    public Verdict verdict(Judgement run) {
        if (run.verdict() != Verdict.INVALID || !given() || !RunFindings.of(run).stream().allMatch(this::accepts)) {
            return run.verdict();
        }
        return RunFindings.doubt(run).isPresent() ? Verdict.UNKNOWN : Verdict.VALID;
    }

    /** Returns the exit code that a run has without its accepted findings. */
    public int exitCode(Judgement run) {
        return new Judgement(run.formatVersion(), verdict(run), run.reason(), run.run(), run.checks(), run.faults(),
                run.availability(), run.counts()).exitCode();
    }

    /**
     * Returns the entries that this baseline lacks to accept these findings.
     *
     * @param until empty: further consequences of an accepted finding expire with it, and other entries never
     */
    public List<Accepted> missing(List<RunFinding> findings, String reason, String until) {
        Map<List<String>, Set<String>> labels = new LinkedHashMap<>();
        findings.forEach(finding -> unaccepted(finding).forEach(sign -> labels
                .computeIfAbsent(List.of(finding.id(), finding.store()), absent -> new TreeSet<>()).add(sign.label())));
        List<Accepted> missing = new ArrayList<>();
        labels.forEach((key, seen) -> missing.add(new Accepted(key.get(0), key.get(1), seen.stream()
                .filter(label -> !label.equals(key.get(0)) && !seen.contains(label + RunFinding.WITHOUT_FAULT))
                .toList(), reason, !until.isEmpty() ? until
                        : inForce(key.get(0), key.get(1)).stream().findFirst().map(Accepted::until).orElse(""))));
        return missing;
    }

    /** Every command names {@link #NONE}, and most never need Jackson for it. */
    private static final class Json {
        static final ObjectMapper MAPPER = new ObjectMapper();
    }
}
