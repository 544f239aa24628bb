package io.minos.checker.rule.counter;

import io.minos.checker.check.Ruling;
import io.minos.checker.history.Quantity;
import io.minos.checker.history.imported.FinalReadSelection;
import io.minos.checker.history.imported.Format;
import io.minos.checker.history.imported.Recorded;
import io.minos.checker.history.imported.Recording;
import io.minos.checker.rule.ledger.SumEvidence;
import io.minos.checker.rule.ledger.SumEvidence.Term;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.workload.Promise;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * A read is at least what had certainly been added before it began, and at most what may have been by its end; what was subtracted the
 * other way round.
 */
public final class Counter implements Promise {
    private static final int UNREAD_ONE_IN = 10;

    /** Whether the test meant to end with final reads. */
    private final boolean planned;

    private final List<Addition> additions;
    private final List<Reading> readings;
    private final FinalReadSelection finals;
    /** Null if the history has one counter, without a name. */
    private final @Nullable String key;

    public Counter(Recording recording) {
        finals = FinalReadSelection.of(recording, false);
        key = recording.operations().isEmpty()
                ? null
                : recording.operations().get(0).key();
        planned = recording.format() == Format.MINOS
                || recording.operations().stream().anyMatch(Recorded::finalPhase);
        additions = Addition.of(recording);
        readings = Reading.of(recording);
    }

    @Override
    public String judge(Ruling ruling) {
        Sums certainUp = Sums.of(additions, Addition::returned, 1);
        Sums perhapsDown = Sums.of(additions, Addition::invoked, -1);
        Sums certainDown = Sums.of(additions, Addition::returned, -1);
        Sums perhapsUp = Sums.of(additions, Addition::invoked, 1);
        SumEvidence evidence = evidence(additions, readings);
        for (Reading read : readings) {
            long least = certainUp.before(read.invoked()) + perhapsDown.before(read.returned());
            long most = perhapsUp.before(read.returned()) + certainDown.before(read.invoked());
            if (read.value() >= least && read.value() <= most) continue;
            String possible =
                    least == most ? "only " + least + " was possible" : least + " to " + most + " were possible";
            String summary = read.isNil() || perhapsDown.before(read.returned()) < 0
                    ? "#" + read.operation() + " read " + read.shown() + (key == null ? "" : " in " + key) + ", where "
                            + possible + "."
                    : SumEvidence.outOfBounds(key, read.operation(), false, read.value(), least, most);
            ruling.anomaly(evidence.addedToFirst(
                    new Anomaly("out-of-bounds", summary, key, List.of(read.operation()), List.of())));
        }
        // Jepsen's counter test has no final read, so its last few additions are always unread.
        long lastRead = readings.stream().mapToLong(Reading::invoked).max().orElse(Long.MIN_VALUE);
        List<Addition> certain = additions.stream().filter(Addition::certain).toList();
        long unread = certain.stream()
                .filter(addition -> addition.returned() > lastRead)
                .count();
        boolean endsInLoad = !planned && unread > 0 && UNREAD_ONE_IN * unread <= certain.size();
        if (!endsInLoad) finals.missing().forEach(ruling::doubt);
        return Quantity.of(readings.size(), "read") + " of " + Quantity.of(additions.size(), "addition")
                + ", each within its bounds"
                + (endsInLoad ? ", with " + Quantity.of(unread, "addition") + " after the last read" : "");
    }

    static SumEvidence evidence(List<Addition> additions, List<Reading> readings) {
        return new SumEvidence(
                "addition",
                0,
                additions.stream()
                        .map(one -> new Term(one.operation(), one.invoked(), one.returned(), one.amount()))
                        .toList(),
                readings.stream()
                        .map(one -> new Term(one.operation(), one.invoked(), one.returned(), one.value()))
                        .toList());
    }

    /** How much had been added by a moment, of one sign. */
    private record Sums(NavigableMap<Long, Long> byTime) {
        static Sums of(List<Addition> additions, ToLongFunction<Addition> time, int sign) {
            NavigableMap<Long, Long> sums = new TreeMap<>();
            long sum = 0;
            for (Addition addition :
                    additions.stream().sorted(Comparator.comparingLong(time)).toList()) {
                if (Long.signum(addition.amount()) == sign) sum = Math.addExact(sum, addition.amount());
                sums.put(time.applyAsLong(addition), sum);
            }
            return new Sums(sums);
        }

        long before(long time) {
            var last = byTime.lowerEntry(time);
            return last == null ? 0 : last.getValue();
        }
    }
}
