package io.minos.node.tls;

import io.minos.node.config.TlsOptions;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.eclipse.jetty.util.ssl.SslContextFactory;

/** Which protocols and cipher suites are spoken, on either side. */
final class TlsVersions {
    private TlsVersions() {}

    static void set(SslContextFactory factory, TlsOptions options) {
        factory.setIncludeProtocols(options.protocols().toArray(String[]::new));
        factory.setExcludeProtocols();
        if (!options.cipherSuites().isEmpty()) {
            factory.setIncludeCipherSuites(CipherSuites.forJvm(options.cipherSuites()));
            factory.setExcludeCipherSuites(); // what is asked for by name is had, old or not
        }
    }

    /** Returns the same restrictions for a client that does not use Jetty. */
    static SSLParameters parameters(SSLContext context, TlsOptions options) {
        SSLParameters parameters = context.getDefaultSSLParameters();
        parameters.setProtocols(options.protocols().toArray(String[]::new));
        if (!options.cipherSuites().isEmpty()) {
            List<String> supported = List.of(context.getSupportedSSLParameters().getCipherSuites());
            parameters.setCipherSuites(Stream.of(CipherSuites.forJvm(options.cipherSuites()))
                    .filter(supported::contains)
                    .toArray(String[]::new));
        }
        return parameters;
    }
}
