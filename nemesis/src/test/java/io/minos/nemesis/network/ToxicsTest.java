package io.minos.nemesis.network;

import static io.minos.nemesis.Eventually.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import eu.rekawek.toxiproxy.model.ToxicDirection;
import io.minos.nemesis.testkit.EmbeddedToxiproxy;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The ports that proxies take, and how their toxics change. */
@Timeout(60)
final class ToxicsTest {
    /** Has just the port that a proxy would take. */
    private static final class FirstAsked extends HashSet<Integer> {
        private static final long serialVersionUID = 1;

        @Override
        public boolean contains(Object port) {
            return isEmpty() ? add((Integer) port) : super.contains(port);
        }
    }

    @Test
    void links_change_side_by_side_and_a_failure_stops_no_other_change() throws Exception {
        try (EmbeddedToxiproxy server = new EmbeddedToxiproxy(1); Toxics toxics = new Toxics(server.uri(), Set.of())) {
            var nowhere = new InetSocketAddress("127.0.0.1", 1);
            List<Lane> lanes = new ArrayList<>();
            for (String to : List.of("n2", "n3")) {
                var link = new Link("n1", to, toxics.open(to, nowhere), nowhere, new Meter());
                lanes.addAll(List.of(new Lane(link, ToxicDirection.UPSTREAM), new Lane(link, ToxicDirection.DOWNSTREAM)));
            }
            Set<Lane> begun = ConcurrentHashMap.newKeySet();

            assertThatThrownBy(() -> toxics.changeAll(lanes, lane -> {
                begun.add(lane);
                await().until(() -> begun.stream().map(Lane::link).distinct().count() == 2);
                throw new IOException("refused");
            })).hasMessage("refused").satisfies(failure -> assertThat(failure.getSuppressed()).hasSize(3));
        }
    }

    /** A node's port looks free while the node has not started. Taken by a proxy, it would never start. */
    @Test
    void a_proxy_leaves_the_nodes_ports_to_them() throws Exception {
        Set<Integer> nodes = new FirstAsked();
        try (EmbeddedToxiproxy server = new EmbeddedToxiproxy(1); Toxics toxics = new Toxics(server.uri(), nodes)) {
            String listen = toxics.open("proxy", new InetSocketAddress("127.0.0.1", 1)).getListen();
            assertThat(nodes).hasSize(1).doesNotContain(Integer.valueOf(listen.substring(listen.lastIndexOf(':') + 1)));
        }
    }
}
