package io.minos.verifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.minos.verifier.action.Instruction;
import io.minos.verifier.action.ObjectInstructions.Add;
import io.minos.verifier.action.ObjectInstructions.Sum;
import io.minos.verifier.history.HistoryHeader;
import io.minos.verifier.history.OperationFamily;
import io.minos.verifier.history.ParsedHistory;
import io.minos.verifier.history.RecordedOperation;
import io.minos.verifier.history.RecordedOperation.Moment;
import io.minos.verifier.replay.Allowances.AcceptedBug;
import io.minos.verifier.replay.CertificateStep;
import io.minos.verifier.replay.CertificateStep.Deviate;
import io.minos.verifier.replay.CertificateStep.Perform;
import io.minos.verifier.replay.Deviation;
import io.minos.verifier.replay.Proof;
import io.minos.verifier.replay.RunCertificate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LostAdditionTest {
    private static RecordedOperation operation(long index, Instruction instruction) {
        return new RecordedOperation(
                index,
                "f",
                OperationFamily.REGISTERS,
                RecordedOperation.Outcome.ANSWERED,
                new Moment(index, index),
                new Moment(index + 1, index + 1),
                0,
                false,
                null,
                instruction);
    }

    /** Adds 5 and 20, loses the given steps as those of the first addition, and reads the sum. */
    private static Proof verify(long sum, int... lostSteps) {
        var history = new ParsedHistory(
                new HistoryHeader(JsonNodeFactory.instance.objectNode()),
                "",
                6,
                List.of(operation(1, new Add("n", 5)), operation(3, new Add("n", 20)), operation(5, new Sum("n", sum))),
                List.of(),
                Map.of());
        Stream.Builder<CertificateStep> steps = Stream.builder();
        steps.add(new Perform(1)).add(new Perform(3));
        for (int step : lostSteps) steps.add(new Deviate(Deviation.LOST_WRITE, 1, 0, step));
        return Proof.verify(
                history,
                new RunCertificate(
                        "",
                        RunCertificate.Claim.WHOLE,
                        steps.add(new Perform(5)).build().toList()),
                List.of(AcceptedBug.always(Deviation.LOST_WRITE)));
    }

    @Test
    void a_lost_addition_leaves_the_later_ones_in_the_sum() {
        assertThat(verify(20, 1).deviations()).containsOnlyKeys(Deviation.LOST_WRITE);
        assertThatThrownBy(() -> verify(25, 1)).hasMessageContaining("the sum is 20");
    }

    @Test
    void an_addition_is_lost_only_once_and_only_at_its_own_step() {
        assertThatThrownBy(() -> verify(15, 1, 1)).hasMessageContaining("no addition of that operation");
        assertThatThrownBy(() -> verify(15, 1, 3)).hasMessageContaining("no addition of that operation");
        assertThatThrownBy(() -> verify(20, 2)).hasMessageContaining("no addition of that operation");
    }
}
