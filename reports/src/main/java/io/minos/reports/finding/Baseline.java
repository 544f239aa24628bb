package io.minos.reports.finding;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.finding.relaxation.Relaxation;
import io.minos.checker.history.F;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The findings that a team has accepted. Together, their relaxations form a weaker guarantee.
 *
 * @param file what messages call it; empty for {@link #NONE}
 * @param today the day in UTC on which it is applied, such as 2026-12-31
 */
public record Baseline(String file, String today, List<Accepted> entries) {

    /** No baseline was given, so every violation fails a run. */
    public static final Baseline NONE = new Baseline("", "", List.of());
    /** The fact of a result that has the baseline with which its reports were written. */
    public static final String FACT = "baseline";
    /** A relaxation that is accepted in one of these operations holds for all registers, sets and counters. */
    private static final List<String> ON_KEYS =
            List.of(F.READ, F.WRITE, F.CAS, F.DELETE, F.ADD, F.MEMBERS, F.COUNTER_ADD, F.COUNTER_READ);

    /**
     * An entry of a baseline.
     *
     * @param store the store for which it holds; empty if it holds for all
     * @param with the finding's facts, and the consequences that are accepted in a run that has the finding
     * @param until the last day on which it holds; empty if it does not expire
     */
    public record Accepted(String finding, String store, List<String> with, String reason, String until) {

        public Accepted {
            Stream.of(finding, store, reason, until).forEach(Objects::requireNonNull);
            with = List.copyOf(with);
        }

        private boolean isOf(RunFinding found) {
            return store.isEmpty() || store.equals(found.store());
        }

        /** An entry without facts, as older ones are, accepts its finding after any fault. */
        boolean hasFacts() {
            return with.stream()
                    .anyMatch(label ->
                            label.startsWith(finding + Relaxation.AFTER) || label.startsWith(finding + RunFinding.IN));
        }

        /** A crash has no file in its name if several have lost data, so it may be the crash of any entry's file. */
        private boolean isCalled(String name) {
            return finding.equals(name) || RunFinding.addsFile(finding, name);
        }

        /** Returns whether the entry is about this finding, even if it does not accept all of it. */
        boolean names(RunFinding found) {
            RunFinding.Sign head = found.symptoms().get(0);
            return isOf(found)
                    && (isCalled(found.name())
                            || found.aliases().contains(finding)
                            || (hasFacts()
                                    ? head.facts().stream().anyMatch(with::contains)
                                    : finding.equals(head.olderFinding()) && covers(head)));
        }

        /** Returns whether the entry is about a consequence of another finding. */
        boolean names(RunFinding found, RunFinding.Sign sign) {
            return isOf(found)
                    && (sign.names().contains(finding) || sign.olderFinding().equals(finding));
        }

        /** What is accepted without a fault is also accepted under faults. */
        boolean lists(String fact) {
            return with.contains(fact)
                    || finding.equals(fact)
                    || with.contains(RunFinding.causeIn(fact) + Relaxation.WITHOUT_FAULT);
        }

        /** Returns whether the entry grants a fact of an explanation. A bare name holds after every fault. */
        boolean grants(String fact, RunFinding.Sign sign) {
            String name = RunFinding.causeIn(fact);
            boolean isBare =
                    finding.equals(name) ? !hasFacts() : with.contains(name) && finding.equals(sign.olderFinding());
            return lists(fact)
                    || ON_KEYS.stream().anyMatch(f -> lists(name + RunFinding.IN + f))
                    || (isBare && !fact.endsWith(Relaxation.WITHOUT_FAULT));
        }

        boolean covers(RunFinding.Sign sign) {
            boolean byName = !hasFacts() || (sign.facts().isEmpty() && with.contains(sign.inCheck()));
            return sign.facts().stream().anyMatch(this::lists)
                    || sign.names().stream()
                            .anyMatch(name -> with.contains(name + Relaxation.WITHOUT_FAULT)
                                    || (!sign.withoutFault() && (with.contains(name) || (byName && isCalled(name)))));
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
                    ? Json.MAPPER.convertValue(fact, Baseline.class)
                    : NONE;
        } catch (IllegalArgumentException e) {
            return NONE;
        }
    }

    /** Returns the judgement with this baseline among its facts. The verdict stays. */
    public Judgement recordIn(Judgement run) {
        Map<String, Object> facts = new LinkedHashMap<>(run.run());
        facts.compute(FACT, (name, earlier) -> given() ? Json.MAPPER.convertValue(this, Map.class) : null);
        return new Judgement(
                run.formatVersion(),
                run.verdict(),
                run.reason(),
                facts,
                run.checks(),
                run.faults(),
                run.availability(),
                run.counts(),
                run.performance(),
                run.experiment(),
                run.skipped(),
                run.coverage());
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
        List<Accepted> own = inForce(finding);
        return finding.symptoms().stream()
                .filter(sign -> own.isEmpty()
                        || (granting(finding, sign).isEmpty()
                                && valid(finding)
                                        .filter(entry -> own.contains(entry) || entry.names(finding, sign))
                                        .noneMatch(entry -> entry.covers(sign))))
                .toList();
    }

    private Stream<Accepted> valid(RunFinding finding) {
        return entries.stream().filter(entry -> entry.isOf(finding) && !hasExpired(entry));
    }

    /** Returns the entries that list a fact of the symptom, or that grant its relaxation or a whole explanation. */
    private List<Accepted> granting(RunFinding finding, RunFinding.Sign sign) {
        // A new version of a profile must not fail the runs that a team has accepted under another name.
        if (!sign.unrecognized().isEmpty() && sign.unrecognized().stream().allMatch(this::accepts)) {
            return sign.unrecognized().stream()
                    .flatMap(former -> inForce(former).stream())
                    .toList();
        }
        List<String> granted = Stream.concat(Stream.of(sign.needs()), sign.explanations().stream())
                .filter(facts -> !facts.isEmpty() && facts.stream().allMatch(fact -> isGranted(fact, finding, sign)))
                .findFirst()
                .orElse(List.of());
        return valid(finding)
                .filter(entry -> granted.stream().anyMatch(fact -> entry.grants(fact, sign))
                        || sign.facts().stream().anyMatch(entry.with()::contains))
                .toList();
    }

    private boolean isGranted(String fact, RunFinding finding, RunFinding.Sign sign) {
        return valid(finding).anyMatch(entry -> entry.grants(fact, sign));
    }

    List<Accepted> inForce(RunFinding finding) {
        return Stream.concat(
                        valid(finding).filter(entry -> entry.names(finding)),
                        granting(finding, finding.symptoms().get(0)).stream())
                .distinct()
                .toList();
    }

    /** Returns what the finding's entry lacks for a symptom. A fact would narrow an entry that has none. */
    String label(RunFinding finding, RunFinding.Sign sign) {
        return sign.needs().stream()
                .filter(fact -> !isGranted(fact, finding, sign))
                .findFirst()
                .orElse(inForce(finding).stream().limit(1).allMatch(Accepted::hasFacts) ? sign.fact() : sign.label());
    }

    /** Returns the verdict that a run has without its accepted findings. */
    public Verdict verdict(Judgement run) {
        if (run.verdict() != Verdict.INVALID
                || !given()
                || !RunFindings.of(run).stream().allMatch(this::accepts)) {
            return run.verdict();
        }
        return RunFindings.doubt(run).isPresent() ? Verdict.UNKNOWN : Verdict.VALID;
    }

    /** Returns the exit code that a run has without its accepted findings. */
    public int exitCode(Judgement run) {
        return new Judgement(
                        run.formatVersion(),
                        verdict(run),
                        run.reason(),
                        run.run(),
                        run.checks(),
                        run.faults(),
                        run.availability(),
                        run.counts())
                .exitCode();
    }

    /**
     * Returns the entries that this baseline lacks to accept these findings.
     *
     * @param until empty: further consequences of an accepted finding expire with it, and other entries never
     */
    public List<Accepted> missing(List<RunFinding> findings, String reason, String until) {
        Map<List<String>, Set<String>> labels = new LinkedHashMap<>();
        // Certain facts come first, since they may cover those in doubt. Findings without facts come last.
        for (RunFinding finding : findings.stream()
                .sorted(Comparator.comparingInt(each -> each.symptoms().get(0).choices()))
                .toList()) {
            Optional<Accepted> own = inForce(finding).stream().findFirst();
            List<String> key = List.of(
                    own.map(Accepted::finding).orElse(finding.name()),
                    finding.store(),
                    until.isEmpty() ? own.map(Accepted::until).orElse("") : until);
            for (RunFinding.Sign sign : unaccepted(finding).stream()
                    .sorted(Comparator.comparing(each -> each.needs().isEmpty()))
                    .toList()) {
                Set<String> seen = labels.computeIfAbsent(key, absent -> new TreeSet<>());
                if (sign.explanations().stream().anyMatch(seen::containsAll)) continue;
                if (!sign.needs().isEmpty()) {
                    seen.addAll(sign.needs());
                    continue;
                }
                // Where this becomes an entry of its own, the lack of facts would make it accept more.
                own.filter(Accepted::hasFacts)
                        .ifPresent(entry -> entry.with().stream()
                                .filter(finding.symptoms().get(0).facts()::contains)
                                .forEach(seen::add));
                var added = new Accepted(key.get(0), "", List.copyOf(seen), "", "");
                boolean narrow = own.orElse(added).hasFacts();
                if (narrow && sign.facts().isEmpty() && sign.cause().equals(key.get(0))) seen.add(sign.inCheck());
                if (sign.facts().stream().noneMatch(added::lists)) seen.add(label(finding, sign));
            }
        }
        List<Accepted> missing = new ArrayList<>();
        labels.forEach((key, seen) -> missing.add(new Accepted(
                key.get(0),
                key.get(1),
                seen.stream()
                        .filter(label -> !label.equals(key.get(0))
                                && (label.endsWith(Relaxation.WITHOUT_FAULT)
                                        || !seen.contains(RunFinding.causeIn(label) + Relaxation.WITHOUT_FAULT)))
                        .toList(),
                reason,
                key.get(2))));
        return missing;
    }

    /** Every command names {@link #NONE}, and most never need Jackson for it. */
    private static final class Json {
        static final ObjectMapper MAPPER = new ObjectMapper();
    }
}
