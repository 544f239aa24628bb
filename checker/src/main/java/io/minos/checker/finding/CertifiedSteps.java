package io.minos.checker.finding;

import io.minos.checker.certificate.DeadEnd;
import io.minos.checker.certificate.RunSearch;
import io.minos.checker.certificate.search.SearchResult;
import io.minos.checker.check.excuse.ViolationExcuses;
import io.minos.checker.history.History;
import io.minos.checker.linear.Budget;
import io.minos.checker.verdict.Anomaly;
import io.minos.verifier.replay.Allowances;
import io.minos.verifier.replay.CertificateStep;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the rules which faults have done something, by the steps of the certificate. */
public final class CertifiedSteps implements ViolationExcuses.Steps {
    private final Set<Long> faultNanos;
    private final Optional<DeadEnd> deadEnd;

    /** @param checked the history that the checks have judged */
    public CertifiedSteps(History checked, Budget budget) {
        RunSearch search = RunSearch.of(checked, budget).persisting(budget);
        deadEnd = search.deadEnd();
        Allowances allowances = search.guaranteed();
        Stream<CertificateStep> steps = search.result() instanceof SearchResult.Found found
                ? Stream.concat(found.steps().stream(), WeakSteps.of(search, checked).stream())
                : Stream.of();
        faultNanos = steps.map(step -> step instanceof CertificateStep.Deviate one
                        ? one.fault()
                        : step instanceof CertificateStep.BeginPeriod(long fault) ? fault : Allowances.Window.NO_FAULT)
                .filter(fault -> fault != Allowances.Window.NO_FAULT)
                .distinct()
                .map(fault -> allowances.windowOf(fault).fromNanos())
                .collect(Collectors.toSet());
    }

    @Override
    public boolean hasStepUnder(long injectedNanos) {
        return faultNanos.contains(injectedNanos);
    }

    @Override
    public boolean refutes(Anomaly anomaly) {
        return deadEnd.filter(one -> one.isShownBy(anomaly)).isPresent();
    }
}
