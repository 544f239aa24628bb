package io.minos.node.config;

import java.util.List;
import java.util.stream.Stream;

/**
 * What the flags ask for on one side, clients or peers. Texts are empty where a flag is not given.
 *
 * @param trustedCaFile if given, the other side must have a certificate of these CAs, whatever {@code clientCertAuth} says
 * @param allowedCn the one common name that is admitted
 * @param allowedHostname the one name that an admitted certificate must be for
 * @param checkAddress whether the name in a certificate must be that of the address it comes from
 * @param auto make a certificate if there is none
 * @param cipherSuites as Go spells them; empty: the defaults
 * @param clientCertFile the certificate to present when dialing, in place of {@code certFile}
 * @param caFile etcd's older name for {@code trustedCaFile}; if both are given, the CAs of both are trusted
 * @param protocols the allowed TLS versions, as the JVM spells them
 */
public record TlsOptions(
        String certFile,
        String keyFile,
        String trustedCaFile,
        String crlFile,
        boolean clientCertAuth,
        String allowedCn,
        String allowedHostname,
        boolean checkAddress,
        boolean auto,
        List<String> cipherSuites,
        String clientCertFile,
        String clientKeyFile,
        String caFile,
        List<String> protocols) {
    static final List<String> PROTOCOLS = List.of("TLSv1.2", "TLSv1.3");
    public static final TlsOptions NONE = new TlsOptions("", "", "", "", false, "", "", false, false, List.of());

    public TlsOptions {
        cipherSuites = List.copyOf(cipherSuites);
        protocols = List.copyOf(protocols);
        if (protocols.isEmpty() || !PROTOCOLS.containsAll(protocols)) {
            throw new IllegalArgumentException("protocols " + protocols);
        }
    }

    /** Creates options with one file of CAs, which allow TLS 1.2 and 1.3. */
    public TlsOptions(
            String certFile,
            String keyFile,
            String trustedCaFile,
            String crlFile,
            boolean clientCertAuth,
            String allowedCn,
            String allowedHostname,
            boolean checkAddress,
            boolean auto,
            List<String> cipherSuites,
            String clientCertFile,
            String clientKeyFile) {
        this(
                certFile,
                keyFile,
                trustedCaFile,
                crlFile,
                clientCertAuth,
                allowedCn,
                allowedHostname,
                checkAddress,
                auto,
                cipherSuites,
                clientCertFile,
                clientKeyFile,
                "",
                PROTOCOLS);
    }

    /** Creates options with one certificate for both listening and dialing. */
    public TlsOptions(
            String certFile,
            String keyFile,
            String trustedCaFile,
            String crlFile,
            boolean clientCertAuth,
            String allowedCn,
            String allowedHostname,
            boolean checkAddress,
            boolean auto,
            List<String> cipherSuites) {
        this(
                certFile,
                keyFile,
                trustedCaFile,
                crlFile,
                clientCertAuth,
                allowedCn,
                allowedHostname,
                checkAddress,
                auto,
                cipherSuites,
                "",
                "");
    }

    /** Neither a certificate nor a key, as etcd counts it. */
    public boolean isEmpty() {
        return certFile.isEmpty() && keyFile.isEmpty();
    }

    /** Nothing at all is asked for that could matter to cleartext. */
    public boolean isUnset() {
        return isEmpty()
                && caFiles().isEmpty()
                && !auto
                && cipherSuites.isEmpty()
                && clientCertFile.isEmpty()
                && protocols.equals(PROTOCOLS);
    }

    /** Returns the files whose CAs are trusted. Without any, the JVM's CAs are trusted. */
    public List<String> caFiles() {
        return Stream.of(trustedCaFile, caFile).filter(file -> !file.isEmpty()).toList();
    }

    public boolean isCertificateRequired() {
        return clientCertAuth || !caFiles().isEmpty();
    }

    /** The same with the certificate and key that were made for it. */
    public TlsOptions with(String madeCertFile, String madeKeyFile) {
        return new TlsOptions(
                madeCertFile,
                madeKeyFile,
                trustedCaFile,
                crlFile,
                clientCertAuth,
                allowedCn,
                allowedHostname,
                checkAddress,
                auto,
                cipherSuites,
                clientCertFile,
                clientKeyFile,
                caFile,
                protocols);
    }

    /** What etcd 3.4 says of options that do nothing where they are (embed/etcd.go). */
    List<String> ignoredAt(List<String> urls, boolean ofPeers) {
        List<String> notices = new java.util.ArrayList<>();
        String side = ofPeers ? "peer" : "client";
        if (auto && !isEmpty()) {
            notices.add("ignoring " + side + " auto TLS since certs given");
        }
        for (String url : urls) {
            if (url.startsWith("http:") && (auto || !isEmpty())) {
                notices.add("The scheme of " + side + " url " + url
                        + " is HTTP while peer key/cert files are presented. Ignored " + (ofPeers ? "peer " : "")
                        + "key/cert files.");
            }
            if (url.startsWith("http:") && isCertificateRequired()) {
                notices.add("The scheme of " + side + " url " + url + " is HTTP while client cert auth (--"
                        + (ofPeers ? "peer-" : "")
                        + "client-cert-auth) is enabled. Ignored client cert auth for this url.");
            }
        }
        if (clientCertAuth && caFiles().isEmpty() && urls.stream().anyMatch(url -> url.startsWith("https:"))) {
            String prefix = ofPeers ? "--peer-" : "--";
            notices.add(prefix + "client-cert-auth without " + prefix
                    + "trusted-ca-file: every CA that the JVM trusts may vouch for a " + side);
        }
        return notices;
    }
}
