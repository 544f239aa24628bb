package io.minos.client;

import io.minos.etcd.api.RangeRequest;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    /** The explanation may quote a server, so it is made one printable line. */
    public Diagnosis {
        explanation = explanation.replaceAll("[\\s\\p{Cntrl}]+", " ");
    }

    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(4);
    /** It has no key, so etcd refuses it without a leader, a login or a look at anybody's data. */
    private static final RangeRequest READ =
            RangeRequest.newBuilder().setSerializable(true).build();
    /** A server's refusal, but not with a code that gRPC and proxies give: timed out, unimplemented, unavailable. */
    private static final Pattern REFUSAL = Pattern.compile("etcdserver: |^(gRPC|HTTP \\d+), code (?!(4|12|14),)");
    /** How the JDK reports a certificate that it does not accept, and an alert of the other side. */
    private static final Pattern CERTIFICATES = Pattern.compile(
            "PKIX path|subject alternative|No name matching|alert: (certificate_|bad_certificate|unknown_ca)");

    /**
     * Examines an endpoint for each protocol that the clients use. This takes about seven seconds if it is silent, and
     * otherwise less than one.
     */
    public static Diagnosis of(EtcdConnector connector, String url, ClientMix clients) {
        Diagnosis own = of(connector, url, clients.own());
        return own.finding == Finding.SERVES && clients.needsGateway() && clients.own() != Protocol.GATEWAY
                ? of(connector, url, Protocol.GATEWAY)
                : own;
    }

    private static Diagnosis of(EtcdConnector connector, String url, Protocol protocol) {
        Optional<CallError> error = read(connector, url, protocol);
        if (error.isEmpty()) {
            return new Diagnosis(Finding.SERVES, "");
        }
        URI endpoint = URI.create(url);
        PortProbe port = PortProbe.of(endpoint);
        if (port.connectError().isPresent()) {
            return new Diagnosis(Finding.NO_ANSWER, port.connectError().get());
        } else if (isTimeout(error.get()) && !port.speaksPlaintext() && !port.speaksTls()) {
            return silent(error.get());
        }
        boolean wantsGrpc = protocol == Protocol.GRPC;
        Optional<CallError> other = read(connector, url, wantsGrpc ? Protocol.GATEWAY : Protocol.GRPC);
        // A node that is starting may have begun to serve meanwhile.
        Optional<CallError> again = read(connector, url, protocol);
        if (again.isEmpty()) {
            return new Diagnosis(Finding.SERVES, "");
        } else if (other.isEmpty()) {
            return onlyOther(protocol, again.get());
        }
        return wantsGrpc
                ? explain(endpoint, port, again.get(), other.get())
                : explain(endpoint, port, other.get(), again.get());
    }

    /** Returns the error unless the read has reached etcd's KV service. */
    private static Optional<CallError> read(EtcdConnector connector, String url, Protocol protocol) {
        EtcdClient client = connector.client(protocol, url, CALL_TIMEOUT);
        try {
            return client.await(Rpc.RANGE, READ)
                    .problem()
                    .filter(error -> !REFUSAL.matcher(error.detail()).find());
        } finally {
            client.close();
        }
    }

    private static Diagnosis onlyOther(Protocol wanted, CallError error) {
        if (isTimeout(error) && wanted == Protocol.GATEWAY) {
            return new Diagnosis(Finding.NO_ANSWER, "serves gRPC, and its JSON gateway does not answer: " + error);
        }
        return new Diagnosis(
                Finding.OTHER_PROTOCOL,
                wanted == Protocol.GRPC
                        ? "serves the JSON gateway and not gRPC (" + error.detail() + "): use --gateway 100%"
                        : "serves gRPC and not the JSON gateway (" + error.detail() + "): use --gateway 0%");
    }

    private static Diagnosis explain(URI endpoint, PortProbe port, CallError grpc, CallError gateway) {
        boolean secure = "https".equals(endpoint.getScheme());
        Optional<CallError> handshake = Stream.of(grpc, gateway)
                .filter(error -> CERTIFICATES.matcher(error.detail()).find())
                .findFirst();
        if (port.speaksTls() && !secure) {
            return wrong("speaks TLS, and was addressed in plaintext: use https://");
        } else if (!port.speaksTls() && secure && port.speaksPlaintext()) {
            return wrong("speaks plaintext, and was addressed with TLS: use http://");
        } else if (handshake.isPresent()) {
            return wrong("fails the TLS handshake: " + handshake.get().detail());
        } else if (grpc.name().equals("unimplemented")) {
            return wrong("speaks gRPC, and does not implement etcd's KV service: " + grpc.detail());
        } else if (!secure && port.speaksAnotherProtocol()) {
            return wrong("speaks neither gRPC nor HTTP: it answers \"" + port.firstLine() + "\"");
        } else if (isTimeout(grpc) && isTimeout(gateway)) {
            return silent(grpc);
        }
        String both = "serves neither etcd's gRPC API (" + grpc.detail() + ") nor its JSON gateway (" + gateway.detail()
                + ")";
        // A proxy answers 5xx while the node behind it is starting.
        return gateway.detail().matches("(?s)HTTP [234].*") && !isTimeout(grpc)
                ? wrong(both)
                : new Diagnosis(Finding.NO_ANSWER, both);
    }

    private static boolean isTimeout(CallError error) {
        return error.name().equals("timeout") || error.name().equals("connect-timeout");
    }

    private static Diagnosis silent(CallError error) {
        return new Diagnosis(Finding.NO_ANSWER, "accepts connections and does not answer: " + error.detail());
    }

    private static Diagnosis wrong(String explanation) {
        return new Diagnosis(Finding.WRONG_SERVER, explanation);
    }
}
