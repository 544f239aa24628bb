package io.minos.checker.rule.weak;

import io.minos.checker.check.Ruling;
import io.minos.checker.check.facts.FinalValues;
import io.minos.checker.check.facts.RegisterAccess;
import io.minos.checker.history.F;
import io.minos.checker.history.Operation;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** Compares what the final reads show of one key, by values alone. */
public final class FinalAgreement {
    private FinalAgreement() {}

    /** @param isDue whether the store had to show the key's last write to a read */
    public static void judge(String key, List<FinalValues.Shown> shown, Predicate<Operation> isDue, Ruling ruling) {
        FinalValues.Shown one = shown.get(0);
        shown.stream()
                .filter(other -> !Objects.equals(one.value(), other.value()))
                .findFirst()
                .ifPresent(other -> {
                    String difference = source(one.read()) + " and " + source(other.read()) + " differ on " + key;
                    if (isDue.test(one.read()) && isDue.test(other.read())) {
                        ruling.anomaly(
                                "diverged",
                                "After the store had had time to catch up, " + difference + ": "
                                        + RegisterAccess.inWords(one.value()) + " and "
                                        + RegisterAccess.inWords(other.value()) + ".",
                                key,
                                one.read(),
                                other.read());
                    } else {
                        ruling.doubt(difference
                                + ", but the final reads came while the store was still allowed to catch up");
                    }
                });
    }

    private static String source(Operation read) {
        return read.f().equals(F.FINAL_READ) && read.answeredBy() != null ? read.answeredBy() : "#" + read.index();
    }
}
