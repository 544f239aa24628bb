package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.minos.junit.MinosCluster;
import io.minos.junit.Nemesis;
import io.minos.junit.StoreClient;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RestartTest {
    @RegisterExtension
    final MinosCluster cluster = MinosCluster.of(1);

    @Test
    void keeps_a_value_when_the_node_is_killed(StoreClient client, Nemesis nemesis) {
        client.put("k", "before");

        nemesis.inject("kill", "n1").close();

        assertEquals(Optional.of("before"), client.get("k"));
    }
}
