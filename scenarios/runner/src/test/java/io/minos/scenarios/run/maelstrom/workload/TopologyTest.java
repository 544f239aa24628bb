package io.minos.scenarios.run.maelstrom.workload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopologyTest {
    /** As Maelstrom arranges five nodes. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\'',
            value = {
                "GRID  | {\"a\":[\"b\",\"d\"],\"b\":[\"a\",\"c\",\"e\"],\"c\":[\"b\"],\"d\":[\"a\",\"e\"],\"e\":[\"b\",\"d\"]}",
                "LINE  | {\"a\":[\"b\"],\"b\":[\"a\",\"c\"],\"c\":[\"b\",\"d\"],\"d\":[\"c\",\"e\"],\"e\":[\"d\"]}",
                "TREE2 | {\"a\":[\"b\",\"c\"],\"b\":[\"a\",\"d\",\"e\"],\"c\":[\"a\"],\"d\":[\"b\"],\"e\":[\"b\"]}",
                "TREE4 | {\"a\":[\"b\",\"c\",\"d\",\"e\"],\"b\":[\"a\"],\"c\":[\"a\"],\"d\":[\"a\"],\"e\":[\"a\"]}",
                "TOTAL | {\"a\":[\"b\",\"c\",\"d\",\"e\"],\"b\":[\"a\",\"c\",\"d\",\"e\"],\"c\":[\"a\",\"b\",\"d\",\"e\"],\"d\":[\"a\",\"b\",\"c\",\"e\"],\"e\":[\"a\",\"b\",\"c\",\"d\"]}"
            })
    void each_node_is_told_its_neighbours(Topology topology, String told) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();

        topology.tell(List.of("a", "b", "c", "d", "e"), body);

        assertThat(body).hasToString(told);
    }
}
