package io.minos.scenarios.attach;

import io.minos.client.CallError;
import java.util.List;
import java.util.regex.Pattern;

/** What to do when a cluster does not let Minos in. Java's and etcd's words for it name no option. */
final class Refusals {
    private record Advice(Pattern sign, String text) {
        Advice(String sign, String text) {
            this(Pattern.compile(sign), text);
        }
    }

    private static final List<Advice> ADVICE = List.of(
            new Advice("PKIX path", "name who signed the members' certificates, by --cacert"),
            new Advice("subject alternative|No name matching", "use a name that the member's certificate has, or --insecure-skip-tls-verify"),
            new Advice("certificate_required|bad_certificate|unknown_ca", "it wants a client certificate that it trusts, by --cert and --key"),
            new Advice("CommonName of client", "use a certificate without a common name, and --user"));

    private Refusals() {}

    static String explained(CallError error) {
        return error + ADVICE.stream().filter(advice -> advice.sign().matcher(error.detail()).find()).findFirst().map(advice -> ": " + advice.text()).orElse("");
    }
}
