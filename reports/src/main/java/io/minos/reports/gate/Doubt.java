package io.minos.reports.gate;

import io.minos.checker.judge.Judge;
import io.minos.checker.measure.plan.PlanAccount;
import io.minos.checker.verdict.Judgement;
import io.minos.checker.verdict.Performance;
import io.minos.checker.verdict.Verdict;
import io.minos.reports.gate.Finding.Place;
import io.minos.reports.gate.Policy.Waiver;
import io.minos.reports.plot.Units;
import io.minos.reports.runs.Provenance;
import io.minos.reports.text.PlanText;
import io.minos.reports.text.RunBacking;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A reason why runs that passed may not vouch for their build. It keeps the release back unless a waiver names it. */
public enum Doubt {
    UNCHECKED_BUILD(
            "the build may have changed since its runs",
            "Files of the build of %s are not here, so the gate cannot hash them again. Give --candidate the build "
                    + "that ships, or its digest."),
    EXISTING_CLUSTER(
            "the build is known only by its version",
            "Minos cannot read the program of the existing cluster in %s, so the build is known only by the version "
                    + "that it reports."),
    OLDER_MINOS(
            "the runs do not record the whole build",
            "The record of %s lacks the files that the nodes opened, or their settings, as that of an older Minos "
                    + "does. Repeat the runs."),
    MISSING_HISTORY(
            "a result cannot be confirmed", "The history of %s is gone, so the stored result cannot be confirmed."),
    IMPORTED_HISTORY(
            "a result cannot be confirmed", "Another tool recorded %s, so the stored result cannot be confirmed."),
    OLD_RUNS("the runs are old", "The policy has no maxAge, and %s began more than 30 days ago."),
    DEGRADED(
            "the store stayed much worse after a fault",
            "The store stayed much slower or less reliable after its faults in %s. To make that a violation, set "
                    + "limits.after in the scenario."),
    LOST_WRITES("the store lost writes", "The store lost writes in %s, which its guarantees allow."),
    WEAKER_GUARANTEES(
            "the store was checked against weaker guarantees",
            "The store states weaker guarantees in %s, and was checked against those."),
    DEPARTED_FROM_PLAN("a run did not go as planned", "Faults or load that were planned are missing in %s."),
    UNPROVED_RECOVERY(
            "members were not shown to have recovered",
            "In %s, it was not shown that all members caught up after the faults. The check recovery says why."),
    SKIPPED_FAULTS("faults were skipped", "The cluster cannot have some faults of %s, so they were skipped."),
    WEAKENED_SCENARIO("a scenario was not played in full", "Less than the scenario asks for was played in %s."),
    UNSUPPORTED_REQUESTS(
            "the store does not support a request",
            "The store refused a request of its workloads as not supported in %s, so that request was not tested."),
    UNLISTED_CHECKS("checks were turned off", "The scenario of %s does not list all checks that apply."),
    UNFINISHED_SEARCH(
            "a check confirmed only the sums",
            "In %s, a check could not finish its search for a legal order, and confirmed only that the sums are "
                    + "possible."),
    WEAK_REGRESSION("a regression test had too few runs", "A regression test may have missed its bug in %s."),
    OWN_BASELINE(
            "the build was compared with itself",
            "The performance baseline has runs of the candidate itself, beside its %s.");

    static final String RULE = "doubt";
    private static final String NOT_SUPPORTED = "not-supported";
    private static final Duration OLD = Duration.ofDays(30);

    private final String gist;
    private final String sentences;

    Doubt(String gist, String sentences) {
        this.gist = gist;
        this.sentences = sentences;
    }

    /** Returns its name in a policy. */
    public String text() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Doubt of(String text) {
        return valueOf(text.toUpperCase(Locale.ROOT).replace('-', '_'));
    }

    /** Returns a clause for the decision's sentence. */
    String gist() {
        return gist;
    }

    /** What the doubts about one candidate are found from. */
    record Grounds(CandidateRuns runs, Policy policy, Evidence evidence, Instant now) {
        /** Returns whether Minos has chosen the run's scenario, and not a user. */
        private boolean isOfMinos(WeighedRun run) {
            return HuntDemand.isDrawn(run)
                    || run.provenance().isSimulated()
                    || evidence.builtIn().values().stream()
                            .anyMatch(scenario ->
                                    scenario.sha256().equals(run.provenance().scenarioSha256()));
        }
    }

    /** Returns the runs that raise it. A hunt draws weaker settings and odd faults on purpose. */
    List<Place> places(Grounds grounds) {
        List<WeighedRun> counted = grounds.runs().counted();
        Function<WeighedRun, Optional<String>> raises = raisedBy(grounds);
        boolean skipsDrawn = this == DEPARTED_FROM_PLAN
                || this == SKIPPED_FAULTS
                || this == WEAKENED_SCENARIO
                || ((this == WEAKER_GUARANTEES || this == LOST_WRITES)
                        && counted.stream()
                                .filter(HuntDemand::isDrawn)
                                .anyMatch(run -> this == LOST_WRITES
                                        ? run.run().fact(Judge.WEAKER_PROMISES).isEmpty()
                                        : undocumentedWeaknesses(run).isEmpty()));
        // A repeated seed adds no evidence, but what its run has shown of the store still holds.
        boolean isOfStore = this == DEGRADED || this == LOST_WRITES;
        return (isOfStore
                        ? grounds.runs().own().stream()
                                .filter(run -> run.match().otherSettings().isEmpty())
                        : counted.stream())
                .filter(run -> !skipsDrawn || !HuntDemand.isDrawn(run))
                .flatMap(run -> raises.apply(run).map(run::place).stream())
                .toList();
    }

    /** Returns a function that gives what a run shows of it, which may be an empty text. */
    private Function<WeighedRun, Optional<String>> raisedBy(Grounds grounds) {
        return switch (this) {
            case UNCHECKED_BUILD -> where(run -> run.match().isUnchecked() && run.backing() != RunBacking.IMPORTED);
            case EXISTING_CLUSTER -> by(run -> run.run().fact("attached"));
            case OLDER_MINOS -> where(run -> run.match().isOlder() && run.backing() != RunBacking.IMPORTED);
            case MISSING_HISTORY -> where(run -> run.backing() == RunBacking.RESULT_ALONE);
            case IMPORTED_HISTORY -> where(run -> run.backing() == RunBacking.IMPORTED);
            case OLD_RUNS ->
                where(run -> grounds.policy().runLimits().maxAge().isEmpty()
                        && run.provenance()
                                .started()
                                .orElse(Instant.MAX)
                                .isBefore(grounds.now().minus(OLD)));
            case DEGRADED ->
                run -> Optional.ofNullable(run.run().judgement().availability().service())
                        .flatMap(service -> service.degradation().stream().findFirst());
            case LOST_WRITES ->
                run -> run.run().judgement().checksWithLostWrites().stream()
                        .findFirst()
                        .filter(check -> grounds.policy().allowsLostWrites())
                        .map(check -> check.check() + ": " + Units.count(check.lostWriteCount(), "lost write"));
            case WEAKER_GUARANTEES -> by(Doubt::undocumentedWeaknesses);
            case DEPARTED_FROM_PLAN ->
                by(run -> PlanAccount.in(run.run().judgement().run())
                        .map(account -> String.join(", ", new PlanText(account).missing()))
                        .orElse(""));
            case UNPROVED_RECOVERY ->
                by(run -> PlanAccount.in(run.run().judgement().run())
                        .map(account -> String.join(", ", account.unshownNodes()))
                        .orElse(""));
            case SKIPPED_FAULTS -> by(run -> run.provenance().skippedFaults());
            case WEAKENED_SCENARIO ->
                by(run -> Stream.of(Provenance.LOWERED, Provenance.LEFT_OUT)
                        .filter(fact -> fact.equals(Provenance.LOWERED) || !grounds.isOfMinos(run))
                        .map(run.run()::fact)
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining("; ")));
            case UNSUPPORTED_REQUESTS -> by(Doubt::unsupportedRequests);
            case UNLISTED_CHECKS -> by(run -> grounds.isOfMinos(run) ? "" : String.join(", ", run.unlistedChecks()));
            case UNFINISHED_SEARCH -> by(run -> String.join(", ", run.checksByBoundsOnly()));
            case WEAK_REGRESSION -> {
                Set<String> weak = TestedText.regressions(grounds.runs(), true).keySet();
                yield where(run -> weak.contains(run.run().scenario()));
            }
            case OWN_BASELINE ->
                where(run -> !grounds.runs().candidate().sha256().isEmpty()
                        && grounds.evidence().baseline().stream()
                                .anyMatch(earlier -> grounds.runs().isOwn(new Provenance(earlier))
                                        && grounds.runs().own().stream()
                                                .noneMatch(own ->
                                                        own.run().identity().equals(earlier.identity()))));
        };
    }

    /** No scenario has lowered what a built-in store is documented to guarantee, so that is no doubt. */
    private static String undocumentedWeaknesses(WeighedRun run) {
        List<String> documented =
                List.of(run.run().fact(Provenance.DOCUMENTED_WEAKNESSES).split("; ", -1));
        return Stream.of(run.run().fact(Judge.WEAKER_PROMISES).split("; ", -1))
                .filter(weakness -> !documented.contains(weakness))
                .collect(Collectors.joining("; "));
    }

    private static String unsupportedRequests(WeighedRun run) {
        Judgement judgement = run.run().judgement();
        return !judgement.counts().byError().containsKey(NOT_SUPPORTED)
                ? ""
                : judgement.performance().stream()
                        .filter(kind -> kind.ok() == 0)
                        .map(Performance::f)
                        .collect(Collectors.joining(", "));
    }

    private static Function<WeighedRun, Optional<String>> where(Predicate<WeighedRun> applies) {
        return run -> applies.test(run) ? Optional.of("") : Optional.empty();
    }

    private static Function<WeighedRun, Optional<String>> by(Function<WeighedRun, String> detail) {
        return run -> Optional.of(detail.apply(run)).filter(text -> !text.isEmpty());
    }

    /** Returns a finding for each doubt that a run raises. That of a waived doubt is VALID. */
    static List<Finding> findings(Grounds grounds, LocalDate today) {
        List<Finding> findings = new ArrayList<>();
        for (Doubt doubt : values()) {
            List<Place> places = doubt.places(grounds);
            List<Waiver> waivers = grounds.policy().waivers().stream()
                    .filter(waiver -> waiver.doubt().equals(doubt.text()))
                    .toList();
            boolean isWaived =
                    waivers.stream().anyMatch(waiver -> !waiver.until().isBefore(today));
            String says = doubt.sentences.replace("%s", Units.count(places.size(), "run"))
                    + (doubt != WEAK_REGRESSION
                            ? ""
                            : " "
                                    + String.join(
                                            " ",
                                            TestedText.regressions(grounds.runs(), true)
                                                    .values()));
            if (!places.isEmpty()) {
                findings.add(new Finding(
                        RULE,
                        doubt.text(),
                        isWaived ? Verdict.VALID : Verdict.UNKNOWN,
                        isWaived
                                ? says
                                : says
                                        + (waivers.isEmpty()
                                                ? " To ship all the same, give the policy a waiver with doubt: "
                                                        + doubt.text() + "."
                                                : " Its waiver has expired."),
                        places));
            }
        }
        return findings;
    }
}
