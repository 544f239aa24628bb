package io.minos.nemesis.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.internal.events.OlderHistories;
import java.util.EnumSet;
import java.util.stream.Stream;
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
        Stream<FaultSpec> points = Stream.of(IoAction.values()).flatMap(action -> Stream.of(IoActivity.values())
                .map(during -> point.with("action", action.text()).with("during", during.text())));
        return Stream.of(plain, damage, Stream.of(point), points).flatMap(faults -> faults);
    }

    @ParameterizedTest
    @MethodSource("olderFaults")
    void a_fault_states_the_traits_that_are_derived_for_older_histories(FaultSpec fault) {
        assertThat(fault.facts()).isEqualTo(OlderHistories.fault(fault.kind().text(), fault.parameters()));
    }
}
