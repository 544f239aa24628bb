package io.minos.scenarios.cluster.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.checker.history.Action;
import io.minos.client.operation.Operation;
import io.minos.nemesis.network.DirectAccess;
import io.minos.scenarios.scenario.ScenarioFile;
import io.minos.scenarios.scenario.section.ConfiguredFile;
import io.minos.scenarios.store.NodePlace;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class AdapterSessionTest {
    /** It responds to a read with its pid, and exits at a read of the key "exit". */
    private static final String ADAPTER = """
            while read -r line; do
              id=${line##*\\"msg_id\\":}; id=${id%%\\}*}
              client=$(echo "$line" | cut -d'"' -f4)
              case $line in *'"init"'*) type=init_ok ;; *'"exit"'*) exit ;; *) type=read_ok ;; esac
              printf '{"src":"n1","dest":"%s","body":{"type":"%s","value":%s,"in_reply_to":%s}}\\n' $client $type $$ $id
            done
            """;

    @Test
    void a_client_keeps_its_adapter_and_says_when_it_has_lost_it(@TempDir Path directory) throws IOException {
        Path script = Files.writeString(directory.resolve("adapter.sh"), ADAPTER);
        Path file = Files.writeString(
                directory.resolve("kv.yaml"), "name: kv\ncluster: {start: kv, adapter: sh " + script + "}\n");
        var programs = ScenarioFile.programs(ConfiguredFile.parse(file.toString()));
        var address = new InetSocketAddress("127.0.0.1", 1);
        var node = new NodePlace(
                "n1", directory, List.of(address), address, Map.of("n1", List.of(address)), OptionalLong.empty());
        try (var adapters = new Adapters(programs, directory)) {
            var one = new AdapterStore(
                    programs, adapters, new Written(), node, address, DirectAccess.UNWATCHED, Duration.ofSeconds(20));
            var other = new AdapterStore(
                    programs, adapters, new Written(), node, address, DirectAccess.UNWATCHED, Duration.ofSeconds(20));
            one.keepSession();

            Object own = pid(one);
            assertThat(pid(other)).isNotEqualTo(own);
            assertThat(pid(one)).isEqualTo(own);
            assertThat(one.lostSession()).isFalse();

            assertThat(one.perform(read("exit")).join().success()).isEmpty();
            assertThat(one.lostSession()).isTrue();
        }
    }

    private static Operation read(String key) {
        return Operation.request(new Action.Read(key, false, null));
    }

    private static Object pid(AdapterStore client) {
        return client.perform(read("pid")).join().success().orElseThrow().told();
    }
}
