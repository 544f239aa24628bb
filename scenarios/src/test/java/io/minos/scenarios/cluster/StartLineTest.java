package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.scenarios.store.NodePlace;
import io.minos.scenarios.store.Stores;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class StartLineTest {
    @Test
    void etcds_assertions_are_set_among_the_flags_and_reach_it_as_a_variable() throws Exception {
        var address = new InetSocketAddress("127.0.0.1", 12_345);
        var place = new NodePlace("n1", Path.of("/data"), List.of(address), address, Map.of("n1", List.of(address)),
                OptionalLong.empty());
        List<String> words = new StartLine(place, Stores.program("etcd"), Map.of("ETCD_VERIFY", "all")).untied();
        assertThat(words).startsWith("env").contains("ETCD_VERIFY=all").noneMatch(word -> word.startsWith("--ETCD"));
    }
}
