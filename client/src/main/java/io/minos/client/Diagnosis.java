package io.minos.client;

import io.minos.etcd.api.RangeRequest;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * Says whether an endpoint serves etcd's API by a protocol, and if not, why. A failed call shows only a symptom, such
 * as a closed connection, so this also tries the other protocol and looks at what the port speaks.
 *
 * @param explanation words that follow the endpoint's name in a message; empty if it serves
 */
public record Diagnosis(Finding finding, String explanation) {
    /** What was found. */
    public enum Finding {
        /** etcd's API answers, if only with an error of its own. */
        SERVES,
        /** Only the other protocol answers. */
        OTHER_PROTOCOL,
        /** Something answers that will not serve however long one waits. */
        WRONG_SERVER,
        /** Nothing answers, as with a node that is still starting. */
        NO_ANSWER
    }

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(4);
    /** It has no key, so etcd refuses it without a leader, a login or a look at anybody's data. */
    private static final RangeRequest READ = RangeRequest.newBuilder().setSerializable(true).build();
    /** A server's refusal, except for the codes that gRPC itself and proxies give: timed out, unimplemented, unavailable. */
    private static final Pattern REFUSAL = Pattern.compile("etcdserver: |^(gRPC|HTTP \\d+), code (?!(4|12|14),)");
    /** How the JDK reports a certificate that it does not accept, and an alert of the other side. */
    private static final Pattern CERTIFICATES = Pattern.compile(
            "PKIX path|subject alternative|No name matching|alert: (certificate_|bad_certificate|unknown_ca)");

    /**
     * Examines an endpoint for each protocol that the clients use. This takes about eight seconds if it is silent, and
     * otherwise less than one.
     */
    public static Diagnosis of(EtcdConnector connector, String url, ClientMix clients) {
        Diagnosis own = of(connector, url, clients.own());
        return own.finding == Finding.SERVES && clients.needsGateway() && clients.own() != Protocol.GATEWAY
                ? of(connector, url, Protocol.GATEWAY) : own;
    }

    private static Diagnosis of(EtcdConnector connector, String url, Protocol protocol) {
        Optional<CallError> error = read(connector, url, protocol).join();
        if (error.isEmpty()) {
            return new Diagnosis(Finding.SERVES, "");
        }
        URI endpoint = URI.create(url);
        var other = read(connector, url, protocol == Protocol.GRPC ? Protocol.GATEWAY : Protocol.GRPC);
        PortProbe port = PortProbe.of(endpoint);
        if (other.join().isEmpty()) {
            // A node may have begun to serve between the two reads.
            return read(connector, url, protocol).join().map(again -> onlyOther(protocol, again))
                    .orElse(new Diagnosis(Finding.SERVES, ""));
        }
        Diagnosis found = explain(endpoint, protocol, error.get(), port);
        if (found.finding == Finding.WRONG_SERVER && read(connector, url, protocol).join().isEmpty()) {
            return new Diagnosis(Finding.SERVES, "");
        }
        return found;
    }

    /** Returns the error unless the read has reached etcd's KV service. */
    private static CompletableFuture<Optional<CallError>> read(EtcdConnector connector, String url, Protocol protocol) {
        EtcdClient client = connector.client(protocol, url, CALL_TIMEOUT);
        return client.call(Rpc.RANGE, READ).whenComplete((outcome, failure) -> client.close())
                .thenApply(outcome -> outcome.problem().filter(error -> !REFUSAL.matcher(error.detail()).find()));
    }

    private static Diagnosis onlyOther(Protocol wanted, CallError error) {
        if (error.name().endsWith("timeout") && wanted == Protocol.GATEWAY) {
            return new Diagnosis(Finding.NO_ANSWER, "serves gRPC, and its JSON gateway does not answer: " + error);
        }
        return new Diagnosis(Finding.OTHER_PROTOCOL, wanted == Protocol.GRPC
                ? "serves the JSON gateway and not gRPC (" + error.detail() + "): use --gateway 100%"
                : "serves gRPC and not the JSON gateway (" + error.detail() + "): use --gateway 0%");
    }

    private static Diagnosis explain(URI endpoint, Protocol protocol, CallError error, PortProbe port) {
        boolean secure = "https".equals(endpoint.getScheme());
        if (port.connectError().isPresent()) {
            return new Diagnosis(Finding.NO_ANSWER, port.connectError().get());
        } else if (port.speaksTls() && !secure) {
            return wrong("speaks TLS, and was addressed in plaintext: use https://");
        } else if (!port.speaksTls() && secure && port.speaksPlaintext()) {
            return wrong("speaks plaintext, and was addressed with TLS: use http://");
        } else if (CERTIFICATES.matcher(error.detail()).find()) {
            return wrong("fails the TLS handshake: " + error.detail());
        } else if (error.name().equals("unimplemented")) {
            return wrong("speaks gRPC, and does not implement etcd's KV service: " + error.detail());
        } else if (!secure && port.speaksAnotherProtocol()) {
            return wrong("speaks neither gRPC nor HTTP: it answers \"" + port.firstLine() + "\"");
        } else if (error.name().equals("no-such-path") || (port.speaksHttp() && isRejected(protocol, error))) {
            return wrong("speaks HTTP, and serves neither etcd's gRPC API nor its JSON gateway: " + error.detail());
        } else if (error.name().endsWith("timeout")) {
            return new Diagnosis(Finding.NO_ANSWER, "accepts connections and does not answer: " + error.detail());
        }
        return new Diagnosis(Finding.NO_ANSWER, "fails a read: " + error);
    }

    /** Returns whether an HTTP/1 server has answered HTTP/2's preface, which Netty reports in these words. */
    private static boolean isRejected(Protocol protocol, CallError error) {
        return protocol == Protocol.GRPC && error.detail().contains("First received frame was not SETTINGS");
    }

    private static Diagnosis wrong(String explanation) {
        return new Diagnosis(Finding.WRONG_SERVER, explanation);
    }
}
