package io.minos.scenarios.cluster.attach;

import io.grpc.netty.shaded.io.netty.handler.ssl.JdkSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.netty.shaded.io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.minos.scenarios.scenario.ScenarioException;
import java.io.File;
import java.security.NoSuchAlgorithmException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

/**
 * How a cluster lets a client in.
 *
 * @param tls whom to trust, and the client's own certificate
 * @param user empty: nobody has to say who he is
 */
public record Access(SSLContext tls, String user, String password) {
    /** Leaves out the password, which a record would print. */
    @Override
    public String toString() {
        return "Access[user=" + user + "]";
    }

    /**
     * Certificates as etcdctl 3 takes them, in PEM files; an empty name stands for none.
     *
     * @param cacert whom to trust; without it, whom Java trusts
     * @param cert the client's own, with its {@code key}
     * @param verifies false: whoever answers is taken for the member
     * @throws ScenarioException one of them is none; one line
     */
    public static SSLContext tls(String cacert, String cert, String key, boolean verifies) {
        if (cert.isEmpty() != key.isEmpty()) {
            throw new ScenarioException("--cert and --key belong together");
        }
        try {
            if (verifies && cacert.isEmpty() && cert.isEmpty()) {
                return SSLContext.getDefault();
            }
            SslContextBuilder client = SslContextBuilder.forClient().sslProvider(SslProvider.JDK);
            if (!verifies) {
                client.trustManager(InsecureTrustManagerFactory.INSTANCE);
            } else if (!cacert.isEmpty()) {
                client.trustManager(new File(cacert));
            }
            if (!cert.isEmpty()) {
                client.keyManager(new File(cert), new File(key));
            }
            return ((JdkSslContext) client.build()).context();
        } catch (IllegalArgumentException | SSLException e) {
            boolean isKey = !key.isEmpty() && String.valueOf(e.getMessage()).endsWith(key);
            String hint = isKey ? "; it must be a PEM file without a password" : "";
            throw new ScenarioException("--cacert, --cert or --key: " + e.getMessage() + hint);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java has no TLS", e);
        }
    }
}
