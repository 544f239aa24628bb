package io.minos.scenarios.cluster.attach.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsParameters;
import com.sun.net.httpserver.HttpsServer;
import io.minos.client.CallError;
import io.minos.scenarios.cluster.attach.Access;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Date;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.openssl.jcajce.JcaPKCS8Generator;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class AccessTest {
    private static final int ANSWERED = 204;

    @TempDir
    Path directory;

    /** Files: a certificate that signs itself, and its key. */
    private record Identity(String cert, String key) {}

    @ParameterizedTest
    @CsvSource({
        "RSA, 1024, RSA PRIVATE KEY",
        "EC, 256, EC PRIVATE KEY",
        "RSA, 1024, PRIVATE KEY",
        "EC, 256, PRIVATE KEY"
    })
    @Tag("long")
    void a_client_is_known_by_a_key_in_any_form_that_etcdctl_takes(String algorithm, int bits, String form)
            throws Exception {
        Identity member = identity("localhost", "EC", 256, true);
        Identity client = identity("client", algorithm, bits, form.equals("PRIVATE KEY"));

        assertThat(Path.of(client.key())).content().startsWith("-----BEGIN " + form + "-----");
        assertThat(ask(member, client, Access.tls(member.cert(), client.cert(), client.key(), true)))
                .isEqualTo(ANSWERED);
    }

    @Test
    void a_member_with_the_certificate_of_another_name_is_refused_unless_nothing_is_verified() throws Exception {
        Identity member = identity("elsewhere", "EC", 256, true);
        Identity client = identity("client", "EC", 256, true);

        assertThatThrownBy(() -> ask(member, client, Access.tls(member.cert(), client.cert(), client.key(), true)))
                .isInstanceOf(SSLHandshakeException.class);
        assertThat(ask(member, client, Access.tls("", client.cert(), client.key(), false)))
                .isEqualTo(ANSWERED);
    }

    @Test
    void what_is_no_key_is_named() throws Exception {
        String cert = identity("client", "EC", 256, true).cert();

        assertThatThrownBy(() -> Access.tls("", cert, cert, true))
                .isInstanceOf(ScenarioException.class)
                .hasMessageEndingWith(cert + "; it must be a PEM file without a password");
    }

    /** The status of a server that lets only this client in. */
    private static int ask(Identity member, Identity client, SSLContext tls) throws Exception {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getByName("localhost"), 0), 0);
        server.setHttpsConfigurator(
                new HttpsConfigurator(Access.tls(client.cert(), member.cert(), member.key(), true)) {
                    @Override
                    public void configure(HttpsParameters connection) {
                        var demanding = getSSLContext().getDefaultSSLParameters();
                        demanding.setNeedClientAuth(true);
                        connection.setSSLParameters(demanding);
                    }
                });
        server.createContext("/", exchange -> exchange.sendResponseHeaders(ANSWERED, -1));
        server.start();
        try {
            HttpRequest request = HttpRequest.newBuilder(URI.create(
                            "https://localhost:" + server.getAddress().getPort()))
                    .build();
            return HttpClient.newBuilder()
                    .sslContext(tls)
                    .build()
                    .send(request, HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        } finally {
            server.stop(0);
        }
    }

    private Identity identity(String name, String algorithm, int bits, boolean pkcs8) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(
                algorithm, new BouncyCastleProvider()); // the JDK's EC keys do not name their curve in SEC1
        generator.initialize(bits);
        KeyPair keys = generator.generateKeyPair();
        var subject = new X500Name("CN=" + name);
        var cert = new JcaX509v3CertificateBuilder(
                        subject,
                        BigInteger.ONE,
                        Date.from(Instant.EPOCH),
                        Date.from(Instant.now().plusSeconds(3600)),
                        subject,
                        keys.getPublic())
                .build(new JcaContentSignerBuilder(algorithm.equals("EC") ? "SHA256withECDSA" : "SHA256withRSA")
                        .build(keys.getPrivate()));
        return new Identity(
                pem(name + ".pem", cert),
                pem(name + "-key.pem", pkcs8 ? new JcaPKCS8Generator(keys.getPrivate(), null) : keys.getPrivate()));
    }

    private String pem(String file, Object content) throws IOException {
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            writer.writeObject(content);
        }
        return Files.writeString(directory.resolve(file), text.toString()).toString();
    }

    /** The details are those of JDK 17 and etcd 3.6. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "PKIX path building failed: unable to find valid certification path to requested target | by --cacert",
                "No subject alternative names matching IP address 127.0.0.2 found | or --insecure-skip-tls-verify",
                "Received fatal alert: certificate_required | by --cert and --key",
                "HTTP 400: CommonName of client sending a request against gateway will be ignored and not used as expected | without a common name, and --user",
                "Connection refused | (Connection refused)"
            })
    void the_option_that_helps_is_named_if_there_is_one(String detail, String end) {
        assertThat(TlsRemedies.explained(new CallError("connection-lost", false, detail)))
                .contains(detail)
                .endsWith(end);
    }
}
