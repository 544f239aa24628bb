package io.minos.scenarios.attach;

import static org.assertj.core.api.Assertions.assertThat;

import io.minos.client.CallError;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RefusalsTest {
    /** The details are those of JDK 17 and etcd 3.6. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "PKIX path building failed: unable to find valid certification path to requested target | by --cacert",
        "No subject alternative names matching IP address 127.0.0.2 found | or --insecure-skip-tls-verify",
        "Received fatal alert: certificate_required | by --cert and --key",
        "HTTP 400: CommonName of client sending a request against gateway will be ignored and not used as expected | without a common name, and --user",
        "Connection refused | (Connection refused)"})
    void the_option_that_helps_is_named_if_there_is_one(String detail, String end) {
        assertThat(Refusals.explained(new CallError("connection-lost", false, detail))).contains(detail).endsWith(end);
    }
}
