package io.minos.verifier.internal.replay;

import io.minos.verifier.internal.action.Instruction;
import io.minos.verifier.internal.history.OperationFamily;
import io.minos.verifier.internal.history.ParsedHistory;
import io.minos.verifier.internal.history.RecordedOperation;
import io.minos.verifier.internal.history.RecordedOperation.Outcome;
import io.minos.verifier.internal.history.Rejection;
import io.minos.verifier.internal.replay.Allowances.AcceptedBug;
import io.minos.verifier.internal.replay.CertificateStep.BeginPart;
import io.minos.verifier.internal.replay.CertificateStep.Commit;
import io.minos.verifier.internal.replay.CertificateStep.Deviate;
import io.minos.verifier.internal.replay.CertificateStep.Perform;
import io.minos.verifier.internal.replay.WeakScope.Part;
import io.minos.verifier.internal.store.Mismatch;
import io.minos.verifier.internal.store.StoreContract;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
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
    private final long responses;
    private final Map<String, Long> notCovered;
    private final Set<OperationFamily> wholeFamilies = EnumSet.noneOf(OperationFamily.class);
    private final Set<Part> wholeParts = EnumSet.noneOf(Part.class);
    private final Map<Deviation, Long> deviations = new EnumMap<>(Deviation.class);
    private final StoreContract contract;
    private final boolean isWhole;
    private final boolean ignoresRevisions;

    /**
     * Replays a certificate. This is the only way to a proof.
     *
     * @param accepted the bugs that may be steps, beside what the history's own guarantees allow
     * @throws Rejection if the certificate does not explain the history
     */
    public static Proof verify(ParsedHistory history, RunCertificate certificate, Collection<AcceptedBug> accepted) {
        if (!certificate.history().equals(history.fingerprint())) {
            throw new Rejection("the certificate belongs to another history");
        }
        var allowances = new Allowances(history, accepted);
        var scope = new ReplayScope(history, allowances, certificate.claim());
        var replay = new Replay(scope, allowances);
        List<CertificateStep> steps = certificate.steps();
        int end = takeAll(steps, 0, step -> {
            replay.take(step);
            replay.store().journal().forget();
        }, replay::missing);
        List<WeakScope> unproved = WeakScope.allOf(history);
        List<WeakScope> proved = new ArrayList<>();
        while (end < steps.size()) {
            Part part = ((BeginPart) steps.get(end)).part();
            WeakScope weak = unproved.stream().filter(one -> one.part() == part).findFirst()
                    .orElseThrow(() -> new Rejection("the history has no further " + part + " with a weaker level"));
            var weakReplay = new WeakReplay(weak, allowances);
            end = takeAll(steps, end + 1, weakReplay::take, weakReplay::missing);
            unproved.remove(weak);
            proved.add(weak);
        }
        return new Proof(history, scope, proved, certificate, certificate.claim().isWhole() && unproved.isEmpty());
    }

    /** Takes the steps up to the next part, and returns where that part begins. */
    private static int takeAll(List<CertificateStep> steps, int first, Consumer<CertificateStep> replay,
            Supplier<Optional<RecordedOperation>> missing) {
        int next = first;
        while (next < steps.size() && !(steps.get(next) instanceof BeginPart)) {
            CertificateStep step = steps.get(next++);
            try {
                replay.accept(step);
            } catch (Mismatch | Rejection e) {
                String operation = step instanceof Perform perform ? ", operation #" + perform.operation() + ","
                        : step instanceof Commit commit ? ", operation #" + commit.operation() + "," : "";
                throw new Rejection("step " + next + operation + " is impossible: " + e.getMessage());
            }
        }
        missing.get().ifPresent(operation -> {
            throw new Rejection("the certificate has no step for operation " + operation);
        });
        return next;
    }

    private Proof(ParsedHistory history, ReplayScope scope, List<WeakScope> parts, RunCertificate certificate,
            boolean isWhole) {
        contract = scope.contract();
        this.isWhole = isWhole;
        ignoresRevisions = !(contract.revisions() && history.header().hasLinearizableReads())
                && history.operations().stream().anyMatch(one -> one.revision() != 0);
        responses = history.responses().values().stream().mapToLong(Long::longValue).sum();
        notCovered = new TreeMap<>(history.responses());
        for (RecordedOperation operation : scope.operations()) {
            boolean isFirstOfTwo = operation.instruction().contains(Instruction.Begin.class::isInstance);
            if (operation.outcome() != Outcome.ANSWERED || isFirstOfTwo) continue;
            notCovered.merge(operation.f(), -1L, Long::sum);
            wholeFamilies.add(operation.family());
        }
        // A read of a prefix may be replayed in several parts, and counts once.
        Set<Long> counted = new HashSet<>();
        if (!parts.isEmpty()) scope.operations().forEach(operation -> counted.add(operation.id()));
        for (WeakScope part : parts) {
            part.operations().stream().filter(one -> one.outcome() == Outcome.ANSWERED && counted.add(one.id()))
                    .forEach(operation -> notCovered.merge(operation.f(), -1L, Long::sum));
            if (part.isWhole()) wholeParts.add(part.part());
        }
        notCovered.values().removeIf(count -> count == 0);
        // Without revisions, a read of a member's own state is the subject of no guarantee that is proved here.
        int next = 0;
        for (RecordedOperation operation : history.operations()) {
            if (next < scope.operations().size() && scope.operations().get(next).id() == operation.id()) next++;
            else if (!operation.serializable() && operation.mayTakeEffect()) wholeFamilies.remove(operation.family());
        }
        for (CertificateStep step : certificate.steps()) {
            if (step instanceof Deviate deviate) deviations.merge(deviate.deviation(), 1L, Long::sum);
        }
    }

    /** Returns the number of all responses in the history. */
    public long responses() {
        return responses;
    }

    public long replayed() {
        return responses - notCovered.values().stream().mapToLong(Long::longValue).sum();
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
        List<String> gaps = new ArrayList<>();
        kinds.stream().limit(kindsMax)
                .forEach(kind -> gaps.add(String.format(Locale.ROOT, "%,d %s", kind.getValue(), kind.getKey())));
        long others = kinds.stream().skip(kindsMax).mapToLong(Map.Entry::getValue).sum();
        if (others > 0) gaps.add(String.format(Locale.ROOT, "%,d others", others));
        if (ignoresRevisions) gaps.add("all revisions");
        if (coversAllOf(OperationFamily.WATCHES) && contract.skipsEvents()) gaps.add("the events that watches skip");
        String steps = deviations.entrySet().stream()
                .map(one -> String.format(Locale.ROOT, "%,d %s", one.getValue(), one.getKey()))
                .collect(Collectors.joining(", "));
        return String.format(Locale.ROOT, "%,d of %,d responses replayed", replayed(), responses)
                + (steps.isEmpty() ? "" : ", with the allowed steps " + steps)
                + (gaps.isEmpty() ? "" : "; not covered: " + String.join(", ", gaps));
    }
}
