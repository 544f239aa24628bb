package io.minos.reports.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.minos.checker.history.ApiCall;
import org.junit.jupiter.api.Test;

class ApiAccessesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String REQUEST = """
            {"compare": [{"key": "~/c"}],
             "success": [{"request_put": {"key": "~/a", "value": "1"}}],
             "failure": [{"request_txn": {"success": [{"request_range": {"key": "~/", "range_end": "~0"}}],
                                          "failure": [{"request_delete_range": {"key": "~/d"}}]}}]}""";
    private static final String RESPONSE = """
            {"responses": [{"response_txn": {"succeeded": true, "responses": [
                {"response_range": {"kvs": [{"key": "~/\\u0000", "value": "2", "mod_revision": 4}]}}]}}]}""";

    @Test
    void an_answered_transaction_shows_the_branches_that_it_took() throws JsonProcessingException {
        ApiCall call = new ApiCall("~/", "Txn", JSON.readTree(REQUEST), JSON.readTree(RESPONSE));

        assertThat(KeyAccesses.of(call, 9)).hasToString("[[k, ~/c, null, 0], [p, ~/, null, 0], [s, ~/\\x00, 2, 4]]");
        assertThat(call.says()).startsWith("txn if version(~/c) = 0 then {…} else {txn {range [~/, ~0)} else {…}} →");
    }

    @Test
    void a_transaction_without_a_response_may_have_taken_any_branch() throws JsonProcessingException {
        ApiCall call = new ApiCall("~/", "Txn", JSON.readTree(REQUEST));

        assertThat(KeyAccesses.of(call, 0))
                .hasToString("[[k, ~/c, null, 0], [a, ~/a, 1, 0], [p, ~/, null, 0], [a, ~/d, null, 0]]");
        assertThat(call.says()).contains("put ~/a=1", "delete ~/d");
    }
}
