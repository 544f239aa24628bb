package io.minos.scenarios.store;

import java.nio.file.Path;
import javax.net.ssl.SSLContext;

/**
 * What a node needs for TLS with clients and peers. The files are in PEM format, on the node's own machine.
 *
 * @param authority the certificate of the authority that has signed all others of this cluster
 * @param certificate the node's, for serving and for dialing
 * @param key the node's private key
 */
public record NodeTls(Path authority, Path certificate, Path key, ClientCertificates clients) {
    /** Issues certificates that the cluster's nodes accept from clients. Thread-safe. */
    public interface ClientCertificates {
        /**
         * Returns a context that trusts the nodes and shows a certificate with this common name, which etcd takes for
         * the user's name. The same name gives the same context.
         *
         * @param commonName empty for a certificate that names no user
         */
        SSLContext named(String commonName);
    }
}
