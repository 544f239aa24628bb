package io.minos.scenarios.cluster.attach.etcd;

import io.minos.client.CallError;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The options that help when a member refuses a TLS connection. */
final class TlsRemedies {
    /** Java's and etcd's messages for a refused connection name no option, so each gets its remedy. */
    private static final List<Map.Entry<String, String>> REMEDIES = List.of(
            Map.entry("PKIX path", "name who signed the members' certificates, by --cacert"),
            Map.entry(
                    "subject alternative|No name matching",
                    "use a name that the member's certificate has, or --insecure-skip-tls-verify"),
            Map.entry(
                    "certificate_required|bad_certificate|unknown_ca",
                    "it requires a trusted client certificate, given by --cert and --key"),
            Map.entry("CommonName of client", "use a certificate without a common name, and --user"));

    private TlsRemedies() {}

    /** Returns the error for a message, with the option that helps if there is one. */
    static String explained(CallError error) {
        return withRemedy(error.toString());
    }

    static String withRemedy(String problem) {
        return problem
                + REMEDIES.stream()
                        .filter(remedy -> Pattern.compile(remedy.getKey())
                                .matcher(problem)
                                .find())
                        .findFirst()
                        .map(remedy -> ": " + remedy.getValue())
                        .orElse("");
    }
}
