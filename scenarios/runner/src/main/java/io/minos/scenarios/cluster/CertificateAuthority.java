package io.minos.scenarios.cluster;

import io.minos.scenarios.store.NodeTls;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/** Issues the certificates of one cluster. Its own key is never written anywhere. Thread-safe. */
final class CertificateAuthority implements NodeTls.ClientCertificates {
    /** In both directions, because faults set the nodes' clocks back and ahead. */
    private static final Duration VALIDITY = Duration.ofDays(20 * 365);

    private static final char[] NO_PASSWORD = {};
    private static final X500Name ISSUER = name("authority", "");

    /** A certificate with its private key. */
    record Issued(X509Certificate certificate, PrivateKey key) {
        String certificatePem() {
            try {
                return pem("CERTIFICATE", certificate.getEncoded());
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("a certificate that Minos made cannot be encoded", e);
            }
        }

        String keyPem() {
            return pem("PRIVATE KEY", key.getEncoded());
        }

        private static String pem(String label, byte[] der) {
            String lines = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                    .encodeToString(der);
            return "-----BEGIN " + label + "-----\n" + lines + "\n-----END " + label + "-----\n";
        }
    }

    private final AtomicLong serial = new AtomicLong();
    private final Map<String, SSLContext> clients = new ConcurrentHashMap<>();
    private final Issued own;

    CertificateAuthority() {
        try {
            KeyPair keys = newKeys();
            var builder = builder(ISSUER, keys)
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign));
            own = new Issued(signed(builder, keys.getPrivate()), keys.getPrivate());
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw unsupported(e);
        }
    }

    String certificatePem() {
        return own.certificatePem();
    }

    /**
     * Issues a node's certificate. It has no common name: etcd's gateway dials its own server with it, and must not
     * become a user by that.
     *
     * @param hosts the addresses and names at which the node is reached, or from which it dials
     */
    Issued forNode(String node, Collection<String> hosts) {
        return issue(name(node, ""), hosts, KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth);
    }

    @Override
    public SSLContext named(String commonName) {
        return clients.computeIfAbsent(
                commonName, user -> context(issue(name("client", user), List.of(), KeyPurposeId.id_kp_clientAuth)));
    }

    private Issued issue(X500Name subject, Collection<String> hosts, KeyPurposeId... purposes) {
        try {
            KeyPair keys = newKeys();
            var builder = builder(subject, keys)
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes));
            if (!hosts.isEmpty()) {
                builder.addExtension(
                        Extension.subjectAlternativeName,
                        false,
                        new GeneralNames(hosts.stream()
                                .map(host -> new GeneralName(
                                        IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host))
                                .toArray(GeneralName[]::new)));
            }
            return new Issued(signed(builder, own.key()), keys.getPrivate());
        } catch (GeneralSecurityException | IOException | OperatorCreationException e) {
            throw unsupported(e);
        }
    }

    private SSLContext context(Issued client) {
        try {
            KeyStore store = KeyStore.getInstance("JKS"); // PKCS12 would derive a key from the password, slowly
            store.load(null, null);
            store.setCertificateEntry("authority", own.certificate());
            store.setKeyEntry("client", client.key(), NO_PASSWORD, new X509Certificate[] {client.certificate()});
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(store, NO_PASSWORD);
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(store);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw unsupported(e);
        }
    }

    private X509v3CertificateBuilder builder(X500Name subject, KeyPair keys) {
        Instant now = Instant.now();
        return new JcaX509v3CertificateBuilder(
                ISSUER,
                BigInteger.valueOf(serial.incrementAndGet()),
                Date.from(now.minus(VALIDITY)),
                Date.from(now.plus(VALIDITY)),
                subject,
                keys.getPublic());
    }

    private static X509Certificate signed(X509v3CertificateBuilder builder, PrivateKey key)
            throws GeneralSecurityException, OperatorCreationException {
        return new JcaX509CertificateConverter()
                .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(key)));
    }

    private static X500Name name(String unit, String commonName) {
        var name = new X500NameBuilder().addRDN(BCStyle.O, "Minos").addRDN(BCStyle.OU, unit);
        return (commonName.isEmpty() ? name : name.addRDN(BCStyle.CN, new DERUTF8String(commonName))).build();
    }

    private static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    private static IllegalStateException unsupported(Exception cause) {
        return new IllegalStateException("this Java cannot make certificates: " + cause.getMessage(), cause);
    }
}
