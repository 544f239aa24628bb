package io.minos.scenarios.scenario.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.client.CallError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorCodeTest {
    /** As Maelstrom's resources/errors.edn has them; a program's own are always indefinite. */
    @ParameterizedTest
    @CsvSource({
        "0, timeout, false",
        "1, node-not-found, true",
        "10, not-supported, true",
        "11, temporarily-unavailable, true",
        "12, malformed-request, true",
        "13, crash, false",
        "14, abort, true",
        "20, key-does-not-exist, true",
        "21, key-already-exists, true",
        "22, precondition-failed, true",
        "30, txn-conflict, true",
        "1001, error-1001, false"
    })
    void a_code_says_whether_it_certainly_did_not_happen(int code, String name, boolean definite) {
        Message answer = Message.parse("{\"src\":\"n1\",\"dest\":\"c1\",\"body\":{\"type\":\"error\",\"code\":" + code
                + ",\"text\":\"why\"}}");

        assertThat(ErrorCode.of(answer)).isEqualTo(new CallError(name, definite, "why"));
    }
}
