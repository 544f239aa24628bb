package io.minos.scenarios.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.minos.client.ClientMix;
import io.minos.client.Diagnosis;
import io.minos.client.EtcdConnector;
import io.minos.client.Protocol;
import io.minos.client.Rpc;
import io.minos.etcd.api.KVGrpc;
import io.minos.etcd.api.RangeRequest;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Against a server with a node's certificate, which refuses each call with the name of the client. */
@Timeout(120)
class CertificateAuthorityTest {
    private static final CertificateAuthority AUTHORITY = new CertificateAuthority();
    private static final EtcdConnector CONNECTOR = EtcdConnector.start("test");

    private static Server server;

    @BeforeAll
    static void start() throws IOException {
        CertificateAuthority.Issued node = AUTHORITY.forNode("n1", List.of("127.0.0.1"));
        var credentials = TlsServerCredentials.newBuilder()
                .keyManager(stream(node.certificatePem()), stream(node.keyPem()))
                .trustManager(stream(AUTHORITY.certificatePem()))
                .clientAuth(TlsServerCredentials.ClientAuth.REQUIRE)
                .build();
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), credentials)
                .addService(new KVGrpc.KVImplBase() {})
                .intercept(new NamingClients())
                .build()
                .start();
    }

    @AfterAll
    static void stop() {
        CONNECTOR.close();
        server.shutdownNow();
    }

    @Test
    void a_client_has_the_common_name_that_it_was_given_and_by_default_none() {
        assertThat(nameSeenByServer("alice")).endsWith("CN=alice,OU=client,O=Minos");
        assertThat(nameSeenByServer("#a,OU=b")).endsWith("CN=\\#a\\,OU\\=b,OU=client,O=Minos");
        assertThat(nameSeenByServer("")).endsWith(" OU=client,O=Minos");
    }

    @Test
    void another_authority_and_plaintext_are_diagnosed() {
        assertThat(diagnosis(CONNECTOR.withTls(new CertificateAuthority().named("")), "https"))
                .startsWith("fails the TLS handshake: ")
                .contains("PKIX path");
        assertThat(diagnosis(CONNECTOR, "http")).isEqualTo("speaks TLS, and was addressed in plaintext: use https://");
    }

    private static String nameSeenByServer(String commonName) {
        return CONNECTOR
                .withTls(AUTHORITY.named(commonName))
                .client(Protocol.GRPC, "https://127.0.0.1:" + server.getPort(), Duration.ofSeconds(60))
                .await(Rpc.RANGE, RangeRequest.getDefaultInstance())
                .problem()
                .orElseThrow()
                .detail();
    }

    /** Repeats while an overloaded machine lets the probes time out. */
    private static String diagnosis(EtcdConnector connector, String scheme) {
        return Stream.generate(
                        () -> Diagnosis.of(connector, scheme + "://127.0.0.1:" + server.getPort(), new ClientMix(0)))
                .limit(5)
                .filter(found -> found.finding() != Diagnosis.Finding.NO_ANSWER)
                .findFirst()
                .orElseThrow()
                .explanation();
    }

    private static InputStream stream(String pem) {
        return new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII));
    }

    private static final class NamingClients implements ServerInterceptor {
        @Override
        public <Q, R> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
            try {
                String name = call.getAttributes()
                        .get(Grpc.TRANSPORT_ATTR_SSL_SESSION)
                        .getPeerPrincipal()
                        .getName();
                call.close(Status.PERMISSION_DENIED.withDescription(name), new Metadata());
            } catch (SSLPeerUnverifiedException e) {
                call.close(Status.UNAUTHENTICATED, new Metadata());
            }
            return new ServerCall.Listener<Q>() {};
        }
    }
}
