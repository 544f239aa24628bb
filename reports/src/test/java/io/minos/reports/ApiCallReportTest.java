package io.minos.reports;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.minos.checker.verdict.Anomaly;
import io.minos.checker.verdict.Call;
import io.minos.reports.text.Sighting;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Calls of the whole API are long and nested, and have any bytes in their keys. */
class ApiCallReportTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    private static String sighting(String summary) {
        return Sighting.of(new Anomaly("refused-write", summary, null, List.of(1L, 5L), List.of())
                .with(List.of(
                        new Call(
                                1, 2L, "0", "n3", "txn if " + "mod(k) = 0 and ".repeat(9), Call.Outcome.FAIL, 0, 1L, 0),
                        new Call(5, 6L, "1", "n1", "range [a, z) → []", Call.Outcome.OK, 2, 3L, 7))));
    }

    @Test
    void the_head_of_the_page_names_a_call_by_its_rpc_and_its_node_once() {
        assertThat(sighting("#1 (Txn) was refused on n3 with the error compacted, but #5 on n1 shows k."))
                .isEqualTo("A Txn was refused on n3 with the error compacted, but a range on n1 shows k.");
        assertThat(sighting("In the response to #5 (Range), count is 1."))
                .isEqualTo("In the response to a Range on n1, count is 1.");
    }

    @Test
    void indented_json_has_the_same_content_in_short_lines() throws JsonProcessingException {
        ObjectNode response = JSON.createObjectNode().put("count", 30);
        for (int i = 0; i < 30; i++) {
            response.withArray("kvs").addObject().put("key", "k\0\n" + i).put("lease", Long.MAX_VALUE);
        }
        String text = IndentedJson.of(response);

        assertThat((Object) JSON.readTree(text)).isEqualTo(response);
        assertThat(text.lines()).hasSize(35).allMatch(line -> line.length() <= 120);
    }

    @Test
    void indented_json_says_what_it_cuts() {
        JsonNode json = JSON.valueToTree(Collections.nCopies(200, "x".repeat(1000)));

        assertThat(IndentedJson.of(json)).contains("… (1005 characters)").endsWith("… (82 more lines)");
    }
}
