package io.minos.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.F;
import io.minos.checker.history.index.EvidenceFacts;
import io.minos.checker.history.index.EvidenceKind;
import io.minos.checker.history.index.OlderHistories;
import io.minos.nemesis.testkit.ListRecorder;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FaultTraitsTest {
    /** Returns the faults that histories had before they had traits. A later kind needs no line in their reader. */
    static Stream<FaultSpec> olderFaults() {
        Stream<FaultSpec> plain = EnumSet.range(FaultKind.PARTITION, FaultKind.CPU_THROTTLE).stream()
                .map(FaultKind::example);
        Stream<FaultSpec> damage = Stream.of(FaultKind.BIT_FLIP, FaultKind.WIPE, FaultKind.TORN_END)
                .map(kind -> FaultSpec.of(kind, new Target.Any()))
                .flatMap(spec -> Stream.of(spec, spec.with("files", "*.wal"), spec.with("stays", "true")));
        FaultSpec point = FaultSpec.of(FaultKind.IO_POINT, new Target.Any());
        Stream<FaultSpec> points = Stream.of(IoAction.values())
                .flatMap(action -> Stream.of(IoActivity.values())
                        .map(during -> point.with("action", action.text()).with("during", during.text())));
        return Stream.of(plain, damage, Stream.of(point), points).flatMap(faults -> faults);
    }

    @ParameterizedTest
    @MethodSource("olderFaults")
    void a_fault_states_the_traits_that_are_derived_for_older_histories(FaultSpec fault) {
        assertThat(fault.facts()).isEqualTo(OlderHistories.fault(fault.kind().text(), fault.parameters()));
    }

    @Test
    void the_history_has_the_traits_of_a_fault_and_the_meaning_of_its_evidence() {
        var history = new ListRecorder();
        var journal = new FaultJournal(history);

        journal.injecting("f1", FaultSpec.of(FaultKind.WIPE, new Target.Any()).with("stays", "true"), List.of("n1"));
        journal.healed(
                "f1",
                List.of(Evidence.note("any", "words").stating(EvidenceFacts.of(EvidenceKind.DAMAGE_STAYS, "n1"))),
                true);

        assertThat(history.last(F.FAULT_INJECT).value().path("traits").toString())
                .isEqualTo("[\"ends-process\",\"damages-files\",\"erases-files\",\"leaves-damage\"]");
        assertThat(history.last(F.FAULT_HEALED).value().path("evidence").toString())
                .isEqualTo("[{\"what\":\"any\",\"detail\":\"words\",\"kind\":\"damage-stays\",\"node\":\"n1\"}]");
    }
}
