package io.minos.verifier.replay;

import io.minos.verifier.action.Instruction;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.history.RecordedOperation.Outcome;
import io.minos.verifier.history.Rejection;
import io.minos.verifier.replay.Allowances.AcceptedBug;
import io.minos.verifier.replay.Allowances.Window;
import io.minos.verifier.replay.CertificateStep.BeginPart;
import io.minos.verifier.replay.CertificateStep.BeginPeriod;
import io.minos.verifier.replay.CertificateStep.Commit;
import io.minos.verifier.replay.CertificateStep.Deviate;
import io.minos.verifier.replay.CertificateStep.Perform;
import io.minos.verifier.replay.WeakScope.Part;
import io.minos.verifier.store.Mismatch;
import io.minos.verifier.store.StoreContract;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What an accepted certificate has shown. Only {@link #verify} makes one. */
public final class Proof {
    private final ParsedHistory history;
    private final Allowances allowances;
    private final List<CertificateStep> steps;
    private final long responses;
    private final Map<String, Long> notCovered;
    /** The operations that some order has replayed, by their places in the history's list. */
    private final BitSet replayed = new BitSet();

    private final Set<OperationFamily> wholeFamilies = EnumSet.noneOf(OperationFamily.class);
    private final Set<Part> wholeParts = EnumSet.noneOf(Part.class);
    private final Map<Deviation, Long> deviations = new EnumMap<>(Deviation.class);
    private final List<Window> gaps = new ArrayList<>();
    private final StoreContract contract;
    private final boolean isWhole;
    private boolean hasPeriods;
    /** The number of the steps that were taken. */
    private int taken;

    /**
     * Replays a certificate. This is the only way to a proof.
     *
     * @param accepted the bugs that may be steps, beside what the history's own guarantees allow
     * @throws Rejection if the certificate does not explain the history
     */
    public static Proof verify(ParsedHistory history, RunCertificate certificate, Collection<AcceptedBug> accepted) {
        Rejection.unless(
                certificate.history().equals(history.fingerprint()), "the certificate belongs to another history");
        return new Proof(history, certificate, new Allowances(history, accepted));
    }

    private Proof(ParsedHistory history, RunCertificate certificate, Allowances allowances) {
        this.history = history;
        this.allowances = allowances;
        steps = certificate.steps();
        responses =
                history.responses().values().stream().mapToLong(Long::longValue).sum();
        notCovered = new TreeMap<>(history.responses());
        boolean isExact = steps.stream()
                .takeWhile(step -> !(step instanceof BeginPart))
                .noneMatch(step -> step instanceof Deviate || step instanceof BeginPeriod);
        var scope = new ReplayScope(history, certificate.claim(), isExact ? Allowances.NONE : allowances);
        contract = scope.contract();
        replay(scope);
        replayPeriods(certificate.claim());
        noteWholeFamilies();
        isWhole = replayParts()
                && certificate.claim().isWhole()
                && (isExact || hasPeriods || !history.hasRevisions() || allowances.hasNoBounds());
        notCovered.values().removeIf(count -> count == 0);
    }

    private void replay(ReplayScope scope) {
        var replay = new Replay(scope);
        takeAll(
                step -> {
                    replay.take(step);
                    replay.store().journal().forget();
                },
                replay::missing);
        count(scope.operations());
    }

    private void replayPeriods(RunCertificate.Claim claim) {
        List<Long> faults = steps.stream()
                .filter(BeginPeriod.class::isInstance)
                .map(step -> ((BeginPeriod) step).fault())
                .toList();
        hasPeriods = !faults.isEmpty();
        if (!hasPeriods) return;
        Rejection.unless(
                history.hasRevisions() && faults.size() > 1 && faults.lastIndexOf(Window.NO_FAULT) == 0,
                "its periods do not begin with the history, or no fault divides them");
        faults.stream().skip(1).map(allowances::windowOf).forEach(gaps::add);
        for (int i = 0; i <= gaps.size(); i++) {
            long from = i == 0 ? Long.MIN_VALUE : gaps.get(i - 1).toNanos();
            Rejection.unless(i == gaps.size() || gaps.get(i).toNanos() > from, "its periods are out of order");
            Rejection.unless(steps.get(taken++) instanceof BeginPeriod, "a part comes before a period");
            replay(ReplayScope.ofPeriod(
                    history,
                    claim,
                    allowances,
                    from,
                    i == gaps.size() ? Long.MAX_VALUE : gaps.get(i).fromNanos()));
        }
    }

    /** Returns whether every weaker level has its part. */
    private boolean replayParts() {
        List<WeakScope> unproved = WeakScope.allOf(history);
        while (taken < steps.size()) {
            Part part = ((BeginPart) steps.get(taken++)).part();
            WeakScope weak = unproved.stream()
                    .filter(one -> one.part() == part)
                    .findFirst()
                    .orElseThrow(() -> new Rejection("the history has no further " + part + " with a weaker level"));
            var replay = new WeakReplay(weak, allowances);
            takeAll(replay::take, replay::missing);
            unproved.remove(weak);
            count(weak.operations());
            if (weak.isWhole()) wholeParts.add(part);
        }
        return unproved.isEmpty();
    }

    /** Takes the steps up to the next period or part. */
    private void takeAll(Consumer<CertificateStep> replay, Supplier<Optional<RecordedOperation>> missing) {
        while (taken < steps.size()
                && !(steps.get(taken) instanceof BeginPart || steps.get(taken) instanceof BeginPeriod)) {
            CertificateStep step = steps.get(taken++);
            try {
                replay.accept(step);
            } catch (Mismatch | Rejection e) {
                String operation = step instanceof Perform perform
                        ? ", operation #" + perform.operation() + ","
                        : step instanceof Commit commit ? ", operation #" + commit.operation() + "," : "";
                throw new Rejection("step " + taken + operation + " is impossible: " + e.getMessage());
            }
            if (step instanceof Deviate deviate) deviations.merge(deviate.deviation(), 1L, Long::sum);
        }
        missing.get().ifPresent(operation -> {
            throw new Rejection("the certificate has no step for operation " + operation);
        });
    }

    /** An operation may be replayed in several orders, and one with two steps has one response. */
    private void count(List<RecordedOperation> operations) {
        List<RecordedOperation> all = history.operations();
        int place = 0;
        for (RecordedOperation operation : operations) {
            while (all.get(place).id() < operation.id()) place++;
            if (replayed.get(place) || operation.outcome() != all.get(place).outcome()) continue;
            replayed.set(place);
            if (operation.outcome() == Outcome.ANSWERED
                    && !operation.instruction().contains(Instruction.Begin.class::isInstance)) {
                notCovered.merge(operation.f(), -1L, Long::sum);
            }
        }
    }

    /** Without revisions, a read of a member's own state is the subject of no guarantee that is proved here. */
    private void noteWholeFamilies() {
        Set<OperationFamily> partial = EnumSet.noneOf(OperationFamily.class);
        for (int place = 0; place < history.operations().size(); place++) {
            RecordedOperation operation = history.operations().get(place);
            if (replayed.get(place) && operation.outcome() == Outcome.ANSWERED) wholeFamilies.add(operation.family());
            if (!replayed.get(place) && !operation.serializable() && operation.mayTakeEffect()) {
                partial.add(operation.family());
            }
        }
        wholeFamilies.removeAll(partial);
    }

    /** Returns the number of all responses in the history. */
    public long responses() {
        return responses;
    }

    public long replayed() {
        return responses
                - notCovered.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Returns the number of the responses that were not replayed, by {@code f}. */
    public Map<String, Long> notCovered() {
        return Map.copyOf(notCovered);
    }

    public Map<Deviation, Long> deviations() {
        return new EnumMap<>(deviations);
    }

    /** Returns whether the family has operations, and all of them were replayed. */
    public boolean coversAllOf(OperationFamily family) {
        return wholeFamilies.contains(family);
    }

    /** Returns whether all operations of the part were replayed against its weaker level. */
    public boolean coversAllOf(Part part) {
        return wholeParts.contains(part);
    }

    public StoreContract contract() {
        return contract;
    }

    /** Returns whether the certificate has left out nothing that the verifier could have replayed. */
    public boolean isWhole() {
        return isWhole;
    }

    /** Returns a clause that says what was replayed, and what was not. It names so many kinds of response at most. */
    public String describe(int kindsMax) {
        List<Map.Entry<String, Long>> kinds = new ArrayList<>(notCovered.entrySet());
        kinds.sort(Map.Entry.<String, Long>comparingByValue().reversed());
        List<String> omitted = new ArrayList<>();
        kinds.stream()
                .limit(kindsMax)
                .forEach(kind -> omitted.add(String.format(Locale.ROOT, "%,d %s", kind.getValue(), kind.getKey())));
        long others =
                kinds.stream().skip(kindsMax).mapToLong(Map.Entry::getValue).sum();
        if (others > 0) omitted.add(String.format(Locale.ROOT, "%,d others", others));
        if (hasPeriods) {
            omitted.add("the revisions that " + (gaps.size() == 1 ? "1 fault has" : gaps.size() + " faults have")
                    + " disturbed");
        } else if (!(contract.revisions() && history.header().hasLinearizableReads())
                && history.operations().stream().anyMatch(one -> one.revision() != 0)) {
            omitted.add("all revisions");
        }
        if (coversAllOf(OperationFamily.WATCHES) && contract.skipsEvents()) omitted.add("the events that watches skip");
        String allowed = deviations.entrySet().stream()
                .map(one -> String.format(Locale.ROOT, "%,d %s", one.getValue(), one.getKey()))
                .collect(Collectors.joining(", "));
        return String.format(Locale.ROOT, "%,d of %,d responses replayed", replayed(), responses)
                + (allowed.isEmpty() ? "" : ", with the allowed steps " + allowed)
                + (omitted.isEmpty() ? "" : "; not covered: " + String.join(", ", omitted));
    }
}
