package io.minos.scenarios.store.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class EtcdImageTest {
    private static Optional<String> joining(String flags) {
        ObjectNode service = JsonNodeFactory.instance.objectNode();
        Stream.of(flags.split(" ")).forEach(service.putArray("command")::add);
        return EtcdImage.joining(service, "/d").map(ObjectNode::toString);
    }

    @Test
    void a_member_joins_by_its_flag_or_else_by_a_variable() {
        String flags = "--data-dir=/d --initial-cluster a=http://a:2380";

        assertThat(joining(flags).orElseThrow()).contains("\"ETCD_INITIAL_CLUSTER_STATE\":\"existing\"");
        assertThat(joining(flags + " --initial-cluster-state new").orElseThrow())
                .contains("existing")
                .doesNotContain("ETCD_", "new");
    }

    @Test
    void a_member_whose_data_is_outside_its_volume_cannot_be_replaced() {
        assertThat(joining("--data-dir=/other --initial-cluster a=http://a:2380"))
                .isEmpty();
    }
}
