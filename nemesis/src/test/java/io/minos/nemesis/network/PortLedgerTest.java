package io.minos.nemesis.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PortLedgerTest {
    @Test
    void wanted_ports_come_first_and_in_order_also_through_an_inner_ledger() throws IOException {
        try (var outer = new PortLedger(List.of(5, 6));
                var inner = new PortLedger(List.of())) {
            assertThat(PortLedger.nextWanted()).contains(5);
            int port = Ports.free(); // No node may have the port 6.
            assertThat(inner.given())
                    .containsExactly(port)
                    .isEqualTo(outer.given())
                    .doesNotContain(6);
            assertThat(PortLedger.nextWanted()).isEmpty();
        }
    }
}
